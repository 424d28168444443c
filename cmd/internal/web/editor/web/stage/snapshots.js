// Snapshots: the box that replaces the first entries of a log, and the click that takes one.

import { and, h } from "../../../shared/dom.js";
import { at } from "../../../shared/logrows.js";
import { wordsOfState } from "./client.js";

/** @typedef {import("./stage.js").Frame} Frame */
/**
 * @typedef {{index: number, term: number, holds?: import("./client.js").Truce, members?: number[],
 *   serials?: {client: number, highest: number}[], why?: string, givesMembers?: boolean}} Snapshot
 */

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
 * contentsOf lists what a snapshot has besides its last index and term.
 * @param {Snapshot} snapshot
 * @param {Frame} frame
 */
export function contentsOf({ holds, members = [], serials = [] }, { nodes }) {
  const numbers = serials.map(({ client, highest }) => `${nodes[client].name} ${highest}`);
  return `State: ${wordsOfState(holds)}. Members: ${and(members.map((c) => nodes[c].name))}. ` +
    `Clients' highest serial numbers: ${numbers.join(", ") || "none"}.`;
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
 * The box has neither the colour nor the large number of a term, which mark an entry.
 * @param {Snapshot} snapshot
 * @param {number} first the index of the first column
 * @param {number} columns
 */
export function snapshotBox({ index, term, holds }, first, columns) {
  const covered = Math.min(index - first + 1, columns);
  const state = wordsOfState(holds);
  const label = `Snapshot up to entry ${index}, term ${term}: ${state}`;
  const spec = "span.box.compacted";
  const props = { role: "img", "aria-label": label, title: label };
  if (covered < 1) return h(`${spec}.earlier`, props, h("b", {}, `≤${index}`));
  const name = h("b", {}, covered > 1 ? `snapshot of 1–${index}` : "snapshot");
  const box = covered > 2
    ? h(`${spec}.roomy`, props, h("i", {}, `term ${term}`), name, h("span", {}, state))
    : h(spec, props, name, h("span", {}, `term ${term}`));
  return at(box, 0, covered);
}
