// The logs of all machines, one below the other, so that an index is a column. The machine view and
// the stage put their own boxes into these rows.

import { h } from "./dom.js";

/**
 * termClass returns the class that gives an element the colour of a Raft term, as --term.
 * @param {number} term
 */
export function termClass(term) {
  return `term-${term % 5}`;
}

/**
 * indexRow returns the content of the row with the indexes.
 * @param {unknown} head
 * @param {number} first
 * @param {number} last
 * @param {(index: number) => unknown} [nameOf] returns what stands under an index
 */
export function indexRow(head, first, last, nameOf) {
  const indexes = Array.from({ length: Math.max(last - first + 1, 0) }, (_, i) => h("span", {}, String(first + i), nameOf?.(first + i)));
  return [h("span.log-head", {}, head), h("span.boxes", { "aria-hidden": "true" }, indexes)];
}

/**
 * logRow returns the row of a machine. Only a screen reader gets the summary.
 * @param {{name: string, status: string, summary: string, down: boolean}} machine
 * @param {unknown[]} boxes
 */
export function logRow({ name, status, summary, down }, boxes) {
  return h(down ? "li.down" : "li", {}, h("span.log-head", {}, h("b", {}, name), h("small", {}, status), h("span.sr", {}, `; ${summary}`)), h("span.boxes", {}, boxes));
}

/**
 * at puts an element into a column of its row, counted from 0, or into several.
 * @param {HTMLElement} el
 * @param {number} column
 */
export function at(el, column, span = 1) {
  el.style.gridColumn = `${column + 1} / span ${span}`;
  return el;
}
