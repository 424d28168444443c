// Where the text is kept: in a file for `parley edit`, and otherwise in the browser. A store touches no element.
// It calls onchange, and the page then draws its state and its notice.

/** @import {Notice} from "./notices.js" */
/**
 * @typedef {object} Store
 * @property {() => void | Promise<void>} keep stores the present text
 * @property {() => boolean} leave stores it at once, since the tab may close, and says whether nothing would then be lost
 * @property {(text: string) => void} [downloaded] notes that the user has a copy of a text
 * @property {string} state a few words for the bar
 * @property {Notice | undefined} notice what keeps the text from being stored
 */
/**
 * @typedef {{text: string, before: string, orBefore?: string}} Save
 * @typedef {object} DiskHooks
 * @property {{text: string, replace: (text: string) => void}} editor
 * @property {(save: Save) => Promise<unknown>} save
 * @property {(save: Save) => boolean} saveAtLast
 * @property {() => void} onchange
 */

/** @implements {Store} */
export class DiskStore {
  #name;
  #hooks;
  #isNew; // the first save creates the file
  #isGone = false;
  #saved; // the text that the file had when it was last read or saved
  /** @type {string | undefined} the text that is being saved */
  #saving;
  /** @type {string | undefined} another program's text; nothing is saved until the user has chosen one */
  #theirs;
  #failure = ""; // why the last save failed

  /**
   * @param {{file: string, unsaved?: boolean}} opening
   * @param {DiskHooks} hooks
   */
  constructor({ file, unsaved = false }, hooks) {
    this.#name = file;
    this.#isNew = unsaved;
    this.#hooks = hooks;
    this.#saved = hooks.editor.text;
  }

  get #isSaved() {
    return this.#hooks.editor.text === this.#saved;
  }

  get state() {
    if (this.#isGone) return `${this.#name} no longer exists; your next edit will recreate it`;
    if (!this.#isSaved) return `not yet saved to ${this.#name}`;
    return this.#isNew ? `your first edit will create ${this.#name}` : `saved to ${this.#name}`;
  }

  get notice() {
    if (this.#theirs !== undefined) {
      return { words: "Another program has changed the file.",
        buttons: { "Reload the file": () => this.#useTheirs(), "Keep my version": () => this.#useMine() } };
    }
    return this.#failure && !this.#isSaved ? { words: this.#failure } : undefined;
  }

  async keep() {
    if (this.#theirs !== undefined || this.#saving !== undefined || this.#isSaved) return;
    const { text } = this.#hooks.editor;
    this.#saving = text;
    try {
      await this.#hooks.save({ text, before: this.#saved });
      this.#saved = text;
      this.#isNew = this.#isGone = false;
      this.#failure = "";
    } catch (err) {
      this.#failure = err.message;
    }
    this.#saving = undefined;
    this.#hooks.onchange();
    if (!this.#failure) this.keep(); // saves what was typed meanwhile
  }

  leave() {
    if (this.#isSaved && this.#saving === undefined) return true;
    if (this.#theirs !== undefined) return false;
    const isSent = this.#hooks.saveAtLast({ text: this.#hooks.editor.text, before: this.#saved, orBefore: this.#saving });
    return isSent && !this.#failure;
  }

  fileGone() {
    if (this.#isGone) return;
    this.#isGone = true;
    this.#hooks.onchange();
  }

  /** @param {string} text what the file now has */
  fileChanged(text) {
    this.#isGone = false;
    if (this.#theirs !== undefined || text !== this.#saved) {
      this.#theirs = text; // this can be the saved text again, if the other program has undone its change
      if (this.#isSaved || this.#hooks.editor.text === text) return this.#useTheirs();
    }
    this.#hooks.onchange();
  }

  #endConflict() {
    this.#saved = this.#theirs;
    this.#theirs = undefined;
  }

  #useTheirs() {
    this.#endConflict();
    this.#failure = "";
    this.#hooks.editor.replace(this.#saved);
    this.#hooks.onchange();
  }

  #useMine() {
    this.#endConflict();
    this.#hooks.onchange();
    this.keep();
  }
}

const NEWER = "This browser has work from a newer version of Parley. To protect it, this page will not store your changes. " +
  "Use the newer page, or click Save.";

/** @implements {Store} */
export class BrowserStore {
  #kept;
  #hooks;
  #hasFailed = false;
  /** @type {string | undefined} */
  #downloaded;

  /**
   * @param {import("./keep.js").Kept} kept
   * @param {{file: () => {text: string, from: string}, isFirstVisit: () => boolean, onchange: () => void}} hooks
   */
  constructor(kept, hooks) {
    this.#kept = kept;
    this.#hooks = hooks;
  }

  get state() {
    const { text, from } = this.#hooks.file();
    if (text === from) return "";
    return this.#hasFailed ? "changed, but this browser cannot store it" : "changed, kept in this browser";
  }

  get notice() {
    return this.#kept.newer ? { words: NEWER } : undefined;
  }

  keep() {
    if (this.#hooks.isFirstVisit()) return; // until the user has chosen where to begin, each visit is the first
    this.#hasFailed = !this.#kept.keep(this.#hooks.file());
    this.#hooks.onchange();
  }

  leave() {
    this.keep();
    const { text, from } = this.#hooks.file();
    return !this.#hasFailed || text === from || text === this.#downloaded;
  }

  /** @param {string} text */
  downloaded(text) {
    this.#downloaded = text;
  }
}
