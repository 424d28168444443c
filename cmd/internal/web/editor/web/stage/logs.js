// The logs on the stage.

import { h } from "../../../shared/dom.js";
import { at, indexRow, logRow, termClass } from "../../../shared/logrows.js";
import { heldBy } from "./client.js";
import { countedBy, followersOf } from "./members.js";
import { snapshotBox, snapshotOf } from "./snapshots.js";

/** @typedef {import("./stage.js").Frame} Frame */
/** @typedef {import("./stage.js").StageNode} StageNode */

export const COLUMNS = 5; // see Columns in package stage

/**
 * leaderIn returns the chosen node if it leads, or else the leader of the latest term.
 * @param {Frame} frame
 * @param {number} chosen
 * @returns {StageNode | undefined}
 */
export function leaderIn({ nodes }, chosen) {
  return nodes[chosen].match ? nodes[chosen] : nodes.filter((n) => n.match).sort((a, b) => b.term - a.term)[0];
}

/**
 * @param {Frame} frame
 * @param {StageNode} [leader] whose nextIndex and matchIndex are drawn
 * @param {{columns?: number, midway?: Frame[], withCounts?: boolean}} [more] midway has skipped steps, whose deleted
 *   entries are drawn too; withCounts adds whom each node counts
 */
export function logsOf(frame, leader, { columns = COLUMNS, midway = [], withCounts = frame.members?.changed } = {}) {
  const { nodes, first } = frame;
  const followers = leader ? followersOf(frame, nodes.indexOf(leader)) : [];
  const last = first + columns - 1;
  return [
    h("div.indexes", {}, indexRow("Index", first, last), h("span.stage-holds", {}, "State")),
    h("ul", {}, nodes.map((node, c) => {
      const down = node.role === "down";
      const own = node.last > last ? `log ends at ${node.last}` : down ? "down" : `commit ${node.commit}`;
      const progress = followers.includes(c) ? { match: leader.match[c], next: leader.next[c] } : null;
      const status = progress ? `match ${progress.match} · next ${progress.next}` : own;
      const row = logRow({ name: node.role === "leader" ? `${node.name} ★` : node.name, status, summary: `${node.role} in term ${node.term}`, down },
        [boxesOf(frame, c, columns), progress && marksFor(progress, first, columns),
          midway.map((step) => deletedIn(step, c, first, last))]);
      if (frame.violation) markViolation(row, frame, c);
      row.append(heldBy(node));
      if (withCounts) row.append(countedBy(frame, c));
      return row;
    })),
  ];
}

/**
 * markViolation marks the row of a named node, and outlines the offending index, even where a log has no entry.
 * @param {HTMLElement} row
 * @param {Frame} frame
 * @param {number} c
 */
function markViolation(row, { violation, first, nodes }, c) {
  row.classList.toggle("named", violation.nodes.includes(c));
  if (!violation.index) return;
  const boxes = row.querySelector(".boxes");
  const column = violation.index - first;
  if (violation.index <= nodes[c].last) {
    boxes.children[column].classList.add("offending");
    return;
  }
  const end = /** @type {HTMLElement | null} */ (boxes.querySelector(".log-end"));
  const gap = end ?? h("span.log-end", {}, "no entry");
  gap.classList.add("offending");
  boxes.append(at(gap, column));
}

/**
 * boxesOf draws a node's snapshot, and the entries after it. A log that ends before the first column says where.
 * @param {Frame} frame
 * @param {number} c
 * @param {number} columns
 */
function boxesOf(frame, c, columns) {
  const { first } = frame;
  const node = frame.nodes[c];
  const snapshot = snapshotOf(frame, c);
  return [snapshot.index > 0 && snapshotBox(snapshot, first, columns),
    node.last < first && at(h("span.log-end", {}, `log ends at ${node.last}`), 0, columns),
    node.entries.map((entry, i) => first + i > snapshot.index && at(boxFor(node, first + i, entry), i))];
}

/**
 * deletedIn returns the entries between two indexes that a step deletes from a log.
 * @param {Frame} step
 * @param {number} c
 * @param {number} first
 * @param {number} last
 */
function deletedIn(step, c, first, last) {
  const node = step.nodes[c];
  const from = Math.max(node.goneFrom ?? Infinity, first);
  return node.entries.map((entry, i) => {
    const index = step.first + i;
    return index >= from && index <= last && at(boxFor(node, index, entry), index - first);
  });
}

/** @param {StageNode} [leader] see logsOf */
export function keyOf(leader) {
  return leader ? `Bar: ${leader.name}'s matchIndex. Arrow: its nextIndex.` : "Number: the term. Filled: the node knows that it is committed.";
}

/**
 * marksFor draws a bar under the entries up to matchIndex, and an arrow before the place of nextIndex.
 * @param {{match: number, next: number}} progress
 * @param {number} first
 * @param {number} columns
 */
function marksFor({ match, next }, first, columns) {
  const matched = Math.min(match - first + 1, columns);
  const column = next - first;
  return [
    matched > 0 && at(h("span.match-index"), 0, matched),
    column >= 0 && column <= columns && at(h(column === columns ? "span.next-index.beyond" : "span.next-index"), Math.min(column, columns - 1)),
  ];
}

/**
 * @param {StageNode} node
 * @param {number} index
 * @param {StageNode["entries"][number]} entry
 */
function boxFor({ commit, goneFrom = Infinity }, index, { term, what, by }) {
  const [look, state] = index >= goneFrom ? [".gone", "deleted"] : index <= commit ? [".sure", "committed"] : ["", "stored"];
  return h(`span.box.${termClass(term)}${look}`, { role: "img", "aria-label": `Entry ${index}, term ${term}: ${by ? `${by}'s ` : ""}${what}, ${state}` },
    h("i", {}, String(term)), h("b", {}, what), by && h("span", {}, by));
}
