// Snapshots: the box that replaces the first entries of a log, and the click that takes one.

import { h } from "../../../internal/web/dom.js";
import { at, termClass } from "../../../internal/web/logrows.js";
import { wordsOfState } from "./client.js";

/** @typedef {import("./stage.js").Frame} Frame */
/** @typedef {{index: number, term: number, holds?: import("./client.js").Truce, why?: string}} Snapshot */

/**
 * snapshotOf returns a node's snapshot, whose index is 0 if it has none.
 * @param {Frame} frame
 * @param {number} c
 * @returns {Snapshot}
 */
export function snapshotOf({ snapshots }, c) {
  return snapshots?.[c] ?? { index: 0, term: 0 };
}

/**
 * compactionOf returns the click that takes a snapshot, or else why none is possible.
 * @param {Frame} frame
 * @param {number} capital
 */
export function compactionOf(frame, capital) {
  const { why = "" } = snapshotOf(frame, capital);
  return { press: !why && { do: "snapshot", capital }, why };
}

/**
 * snapshotBox draws a snapshot over the columns that it covers, or as a narrow box to their left.
 * @param {Snapshot} snapshot
 * @param {number} first the index of the first column
 * @param {number} columns
 */
export function snapshotBox({ index, term, holds }, first, columns) {
  const covered = Math.min(index - first + 1, columns);
  const state = wordsOfState(holds);
  const label = `Snapshot up to entry ${index}, term ${term}: ${state}`;
  const spec = `span.box.sure.compacted.${termClass(term)}`;
  const props = { role: "img", "aria-label": label, title: label };
  if (covered < 1) return h(`${spec}.earlier`, props, h("b", {}, `≤${index}`));
  const [what, saved] = covered > 1 ? [`snapshot of 1–${index}`, state] : ["snapshot", holds?.buffer];
  const box = h(covered > 2 ? `${spec}.roomy` : spec, props, h("i", {}, String(term)), h("b", {}, what), h("span", {}, saved));
  return at(box, 0, covered);
}
