// The file of exercises that a student saves for her teacher, and can open again.

import { h } from "../../shared/dom.js";
import { LIST } from "./puzzles/attempts.js";
import { StudentForm } from "./students.js";

/** @import {Opened} from "./students.js" */
/** @typedef {{lesson: string, first_answers?: Record<string, string>}} Work */
/**
 * @typedef {object} Hooks
 * @property {(work: Work) => Promise<unknown>} verify fails for work that this page cannot continue
 * @property {() => Promise<void>} leave closes the open exercise
 * @property {(words: string) => void} list shows the list of exercises with a message
 */

/** @param {Work} work */
export function predicted(work) {
  return Object.keys(work.first_answers ?? {}).length > 0;
}

/** @param {Event} click */
export function openPuzzles({ target }) {
  /** @type {Element} */ (target).closest("dialog")?.close();
  location.hash = LIST;
}

export class HandIn {
  /**
   * @param {import("./roster.js").BrowserRoster} roster
   * @param {Hooks} hooks
   */
  constructor(roster, hooks) {
    this.roster = roster;
    this.kept = roster.kept;
    this.hooks = hooks;
  }

  /**
   * begun is the work that the student hands in.
   * @returns {Work[]}
   */
  get begun() {
    return Object.values(this.kept.exercises).filter(predicted);
  }

  /** form returns a new form, since several places show one. */
  form() {
    const link = h("button.link", { type: "button", onclick: (/** @type {Event} */ e) => form.mayBegin() && openPuzzles(e) }, "Save your puzzles too");
    /** @type {StudentForm} */
    const form = new StudentForm(this.roster, { kind: "exercises", mostBytes: 16 << 20, isEmpty: () => !this.begun.length,
      content: async () => ({ exercises: this.begun }), ownerOf: async (file) => (await this.read(file)).student,
      add: (file) => this.add(file), onchange: this.hooks.list, link });
    const showLink = () => (link.hidden = !this.kept.own.puzzles.length);
    form.el.addEventListener("focusin", showLink); // the form can be older than the first puzzle
    showLink();
    return form;
  }

  /**
   * read returns the content of a saved file, or fails if any of it cannot be used.
   * @param {Opened} file
   * @returns {Promise<{student: string, exercises: Work[]}>}
   */
  async read({ text }) {
    let saved;
    try {
      saved = JSON.parse(text);
    } catch {
      saved = null;
    }
    if (!Array.isArray(saved?.exercises) || !saved.exercises.length) throw new Error("it is not a file from “Save for your teacher”");
    for (const work of saved.exercises) await this.hooks.verify(work);
    return { student: String(saved.student ?? "").trim(), exercises: saved.exercises };
  }

  /** @param {Opened} file */
  async add(file) {
    const saved = await this.read(file);
    await this.hooks.leave();
    const skipped = this.kept.addSaved(saved.exercises);
    const except = skipped.length ? ` Not added, because you have started another version here: ${skipped.join(", ")}.` : "";
    return `${file.name} was added to your work.${except}`;
  }
}
