// The details pane shows the rows of `parley run` for the selected move, fault or log entry. While it is open,
// it replaces the network diagram beside the logs.

import { h, put } from "../dom.js";
import { when } from "../time.js";

/** @import {Mark, Run, Span, Step} from "./types.js" */
/** @typedef {{at: number, text: string} & Partial<Step>} Row */

export class Details {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    /** @type {(() => void) | undefined} tells the owner of the content that it is no longer shown */
    this.onleave = undefined;
    /** @type {HTMLElement | null} */
    this.opener = null;
    this.rows = h("div.told-rows", { role: "status" });
    const close = h("button.btn.plain.close", { type: "button", "aria-label": "Close", onclick: () => this.close() }, "✕");
    const onkeydown = (/** @type {KeyboardEvent} */ e) => e.key === "Escape" && this.close() && e.stopPropagation();
    const props = { role: "group", "aria-label": "Details", tabindex: 0, hidden: true, onkeydown };
    this.el = h("div.details-pane", props, close, this.rows);
  }

  /**
   * setRun replaces the run. The pane closes, since its rows were selected in the old run.
   * @param {Run} run
   */
  setRun(run) {
    this.run = run;
    this.close();
  }

  /**
   * show opens the pane with some rows, and gives it the focus.
   * @param {Row[]} rows
   * @param {string} [note] stands below them
   * @param {() => void} [onleave]
   */
  show(rows, note, onleave) {
    this.clear();
    this.opener = /** @type {HTMLElement} */ (document.activeElement);
    this.onleave = onleave;
    this.setOpen(true);
    this.write(rows, note);
    this.el.focus({ preventScroll: true });
    (this.rows.offsetHeight < this.el.clientHeight ? this.rows : this.el).scrollIntoView({ block: "nearest" });
  }

  /**
   * @param {Row[]} rows
   * @param {string} [note]
   */
  write(rows, note) {
    put(this.rows, listOf(this.run, rows), note && h("p.log-told", {}, note));
  }

  /** close says whether the pane was open. */
  close() {
    if (this.el.hidden) return false;
    if (this.el.contains(document.activeElement)) this.opener?.focus();
    this.clear();
    this.setOpen(false);
    return true;
  }

  clear() {
    const { onleave } = this;
    this.onleave = undefined;
    this.opener = null;
    onleave?.();
    put(this.rows);
  }

  /** @param {boolean} isOpen */
  setOpen(isOpen) {
    this.el.hidden = !isOpen;
    this.el.parentElement?.classList.toggle("with-details", isOpen);
  }
}

/**
 * listOf lists some rows in order of time, if there are any.
 * @param {Run} run
 * @param {Row[]} rows
 */
export function listOf(run, rows) {
  const items = [...new Set(rows)].sort((a, b) => a.at - b.at).map((row) => itemOf(row, run));
  return items.length > 0 && h("ul", {}, items);
}

/**
 * rowsOfStep returns what a step of the script did.
 * @param {Run} run
 * @param {number} index
 * @returns {Row[]}
 */
export function rowsOfStep(run, index) {
  const { marks, spans } = run.course;
  const isOwn = (/** @type {Mark | Span} */ one) => one.step?.index === index;
  const faults = spans.filter((span) => span.lanes && isOwn(span));
  return [...marks.filter(isOwn).map(rowOfMark), ...faults.flatMap((span) => rowsOfFault(run, span))];
}

/**
 * @param {Mark} mark
 * @returns {Row}
 */
export function rowOfMark({ told, at, text }) {
  return told ?? { at, text: text ?? "" };
}

/**
 * rowsOfFault returns the rows that begin and end a fault. One that was only observed has none, so its label stands for them.
 * @param {Run} run
 * @param {Span} span
 * @returns {Row[]}
 */
export function rowsOfFault(run, { told, from, to, open, lanes = [], words }) {
  if (told) return run.steps.filter((step) => told.includes(step.id));
  const until = open ? "" : `, until ${when(to, run)}`;
  return [{ at: from, text: `${lanes.map((c) => run.name(c)).join(", ")}: ${words[0]}${until}.`, machine: true }];
}

/**
 * @param {Row} row
 * @param {Run} run
 */
function itemOf({ at, index, yes, row, text, lines = [], machine }, run) {
  const cells = [when(at, run), !run.political && index && `index ${index}`, yes && `consents:\u00a0${yes}`];
  return h(machine ? "li.technical" : "li", {}, h("p.sub", {}, cells.filter(Boolean).join(" · ")), h("p", {}, row ?? text),
    lines.map((line) => h("p.effect", {}, line.text)));
}
