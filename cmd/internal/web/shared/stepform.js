// The form in the side panel of the editor. It shows one subject at a time, such as a move.

import { h, put, setText } from "./dom.js";

/** @import {Run} from "./run/types.js" */
/** @import {Gesture, Played} from "../editor/web/types.js" */
/**
 * @typedef {object} Subject
 * @property {string} name
 * @property {(played: Played, run: Run) => unknown[] | undefined} rows none if the file no longer has it
 * @property {(played: Played) => void} [written] its gesture is in the file
 * @property {() => void} [refused]
 * @property {number} [step]
 */
/**
 * @typedef {object} Hooks
 * @property {(gesture: Gesture) => void} commit
 * @property {(line: number) => void} showLine
 * @property {(opener: HTMLElement | null) => void} onclose opener is null unless the panel had the focus
 */

export class StepForm {
  /** @param {Hooks} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    /** @type {Subject | undefined} */
    this.subject = undefined;
    /** @type {HTMLElement | null} */
    this.opener = null;
    this.redraw = () => {};
    this.isPressed = false;
    this.body = h("div");
    this.message = h("p.why-not", { role: "status" });
    const onkeydown = (/** @type {KeyboardEvent} */ e) => this.key(e);
    const onpointerdown = (/** @type {PointerEvent} */ e) => this.press(e);
    this.el = h("div.step-form", { role: "group", tabindex: -1, hidden: true, onkeydown, onpointerdown }, this.body, this.message);
  }

  /**
   * key lets Delete remove the step after a click on it, as on its grip.
   * @param {KeyboardEvent} e
   */
  key(e) {
    const isDelete = e.key === "Delete" || e.key === "Backspace";
    const step = this.subject?.step;
    if (isDelete && e.target === this.el && step !== undefined) this.hooks.commit({ do: "remove", step });
  }

  /**
   * press keeps a button until it is released. If it were drawn again meanwhile, the click would be lost.
   * @param {PointerEvent} e
   */
  press(e) {
    if (!(e.target instanceof HTMLButtonElement)) return;
    this.isPressed = true;
    const pressing = new AbortController();
    const release = () => {
      pressing.abort();
      this.isPressed = false;
      this.redraw();
    };
    for (const type of ["click", "pointercancel", "keydown"]) addEventListener(type, release, { signal: pressing.signal });
  }

  get isOpen() {
    return Boolean(this.subject);
  }

  /** @param {Subject} subject */
  open(subject) {
    this.subject = subject;
    this.opener = /** @type {HTMLElement} */ (document.activeElement);
    this.el.setAttribute("aria-label", subject.name);
    this.el.hidden = false;
    put(this.body);
    this.say("");
    this.el.focus({ preventScroll: true });
  }

  /** close says whether it was open. */
  close() {
    if (!this.isOpen) return false;
    const hasFocus = this.el.closest(".panel")?.contains(document.activeElement);
    this.hooks.onclose(hasFocus ? this.opener : null);
    this.subject = undefined;
    this.el.hidden = true;
    return true;
  }

  /** cancel closes the form, and forgets what is being typed. */
  cancel() {
    this.takeTyped();
    return this.close();
  }

  /** takeTyped returns what is being typed, and takes it out, so that it does not count when its field goes. */
  takeTyped() {
    const input = document.activeElement;
    const isTyped = input instanceof HTMLInputElement && this.el.contains(input) && input.value !== input.defaultValue;
    if (!isTyped) return undefined;
    const typed = input.value;
    input.value = input.defaultValue;
    return typed;
  }

  /**
   * @param {string} words
   * @param {boolean} [isError]
   */
  say(words, isError = false) {
    this.message.classList.toggle("sub", !isError);
    setText(this.message, words);
    if (isError) this.message.scrollIntoView({ block: "nearest" });
  }

  /** @param {number} line */
  lineLink(line) {
    return h("button.link", { type: "button", name: "line", onclick: () => this.hooks.showLine(line) }, `Line ${line}`);
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  show(played, run) {
    this.redraw = () => this.show(played, run);
    if (!this.subject || this.isPressed) return;
    const rows = this.subject.rows(played, run);
    if (!rows) {
      this.cancel();
      return;
    }
    const focused = this.body.contains(document.activeElement) && document.activeElement?.getAttribute("name");
    const typed = this.takeTyped();
    const scrolled = this.body.querySelector(".term-sheet")?.scrollTop ?? 0;
    const hadSheet = Boolean(this.body.querySelector(".term-sheet"));
    put(this.body, rows);
    if (!hadSheet && this.body.querySelector(".term-sheet")) this.el.scrollIntoView({ block: "nearest" });
    this.body.querySelector(".term-sheet")?.scrollTo(0, scrolled);
    if (!focused) return;
    const successor = this.body.querySelector(`[name="${CSS.escape(focused)}"]:enabled`);
    (successor ?? this.el).focus({ preventScroll: true });
    if (!(successor instanceof HTMLInputElement)) return;
    if (typed === undefined) successor.select();
    else successor.value = typed;
  }
}
