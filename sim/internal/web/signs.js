// The signs on the lines of the network, and their legend. A line has no room for words.

import { h, s } from "./dom.js";

/** @typedef {{cut?: boolean, held?: boolean, entries?: boolean, drop?: number, slow?: number}} Faults */

/** @type {Record<string, string>} */
const SHAPES = {
  cut: "M-4.5 -4.5l9 9m0 -9l-9 9",
  held: "M-3 -5v10M3 -5v10",
  entries: "M-4 -4h8v8h-8z",
  drop: "M0 -6v11M-4.5 1L0 5.5 4.5 1",
  slow: "M0 -6V0.5H5",
};

/**
 * kindOf returns the worst fault of a line.
 * @param {Faults} line
 */
export function kindOf(line) {
  return /** @type {const} */ (["cut", "held", "entries", "drop"]).find((kind) => line[kind]) ?? "slow";
}

/**
 * @param {string} kind
 * @param {{x: number, y: number}} place
 */
export function faultSign(kind, { x, y }) {
  return s(`g.fault-sign.${kind}`, { transform: `translate(${x} ${y})` }, s("circle", { r: 11 }), s("path", { d: SHAPES[kind] }));
}

/**
 * legendOf returns an item for each sign that the lines have.
 * @param {Faults[]} lines
 */
export function legendOf(lines) {
  return [...new Set(lines.map(kindOf))].map((kind) => h("li", {},
    s("svg", { viewBox: "-12 -12 24 24", "aria-hidden": "true" }, faultSign(kind, { x: 0, y: 0 })), wordsOf(kind, lines.filter((line) => kindOf(line) === kind))));
}

/**
 * @param {string} kind
 * @param {Faults[]} lines
 */
function wordsOf(kind, lines) {
  const range = (/** @type {number[]} */ all) => [...new Set([Math.min(...all), Math.max(...all)])].join(" to ");
  if (kind === "drop") return `loses ${range(lines.map((line) => Math.round((line.drop ?? 0) * 100)))}% of messages`;
  if (kind === "slow") return `${range(lines.map((line) => line.slow ?? 0))} ms slower`;
  return { cut: "cut", held: "holds messages back", entries: "loses log entries" }[kind];
}
