// Changes of Raft's members. Each node takes its members from its own log, so nodes can disagree about them.

import { and, h } from "../../../shared/dom.js";

/** @typedef {import("./stage.js").Frame} Frame */
/** @typedef {{counts: number[], majority: number, change?: string, why?: string}} Membership */
/** @typedef {{leader: number, changed?: boolean, leaving?: number[], nodes: Membership[]}} Members */

export const ABOUT_MEMBERS = "hashicorp/raft changes one member at a time, without joint consensus. " +
  "Here, a removed follower is never told. Only Raft's members change: the plan still needs every capital's consent.";

/**
 * membershipOf returns whom a node counts. A puzzle that allows no changes has no members in its frames.
 * @param {Frame} frame
 * @param {number} c
 * @returns {Membership}
 */
export function membershipOf({ nodes, members }, c) {
  return members?.nodes[c] ?? { counts: [...nodes.keys()], majority: Math.floor(nodes.length / 2) + 1 };
}

/**
 * followersOf returns the nodes to which a leader sends its entries.
 * @param {Frame} frame
 * @param {number} leader
 */
export function followersOf(frame, leader) {
  return membershipOf(frame, leader).counts.filter((c) => c !== leader);
}

/**
 * removedAt labels the nodes that the leader does not count at a step. Without a leader, the last one decides.
 * @param {Frame[]} frames
 * @param {number} at
 * @returns {Map<number, string>}
 */
export function removedAt(frames, at) {
  const led = frames.findLast(({ members }, i) => i <= at && members?.leader >= 0);
  if (!led) return new Map();
  const { counts } = membershipOf(led, led.members.leader);
  const uncounted = [...led.nodes.keys()].filter((c) => !counts.includes(c));
  return new Map(uncounted.map((c) => [c, led.members.leaving?.includes(c) ? "being removed" : "removed"]));
}

/**
 * fittedColumns shares the width of the logs by the length of their labels, so that "−Washington" fits on one line.
 * @param {Frame} frame
 * @param {number} columns
 */
export function fittedColumns({ nodes, first, snapshots }, columns) {
  const shortest = 5;
  const widthOf = (label = "") => label.length + (/^[−+]/.test(label) ? 1.5 : 0); // signs and capitals are wide
  return Array.from({ length: columns }, (_, i) => {
    const labels = nodes.map((node, c) => (first + i <= snapshots?.[c].index ? "snapshot" : node.entries[i]?.what));
    const longest = Math.max(shortest, ...labels.map(widthOf));
    return `minmax(0, ${longest + 3}fr)`; // the term and the border take about three letters
  }).join(" ");
}

/**
 * countedBy returns the line of a log's row that says whom its node counts.
 * @param {Frame} frame
 * @param {number} c
 */
export function countedBy(frame, c) {
  const { counts, majority } = membershipOf(frame, c);
  const others = [...frame.nodes.keys()].filter((other) => !counts.includes(other));
  const list = (/** @type {number[]} */ some) => and(some.map((other) => frame.nodes[other].name));
  const some = others.length === 1 || counts.length > 3 ? `all but ${list(others)}` : list(counts);
  return h("span.stage-counts", {}, h("span", {}, `counts ${others.length ? some : "all"} · `),
    h("b", {}, `needs ${majority}`));
}

/**
 * changeOf returns the click that removes or adds a node, or else why none is possible.
 * @param {Frame} frame
 * @param {number} c
 */
export function changeOf(frame, c) {
  const { change, why = "" } = membershipOf(frame, c);
  return { press: change && { do: change, capital: frame.members.leader, other: c }, why };
}
