// The signs on the lines of the network, and their legend. A line has no room for words.

import { h, s } from "./dom.js";

/** @typedef {{cut?: boolean, held?: boolean, entries?: boolean, drop?: number, slow?: number, jitter?: number}} Faults */
/** @typedef {Exclude<keyof Faults, "jitter">} Kind */
/** @typedef {{shape: string, words: (lines: Faults[]) => string}} Sign */

const range = (/** @type {number[]} */ all) => [...new Set([Math.min(...all), Math.max(...all)])].join(" to ");

/**
 * SIGNS has a sign for each fault of a line (see filmLine in package page), the worst first.
 * @type {Record<Kind, Sign>}
 */
const SIGNS = {
  cut: { shape: "M-4.5 -4.5l9 9m0 -9l-9 9", words: () => "cut" },
  held: { shape: "M-3 -5v10M3 -5v10", words: () => "holds messages back" },
  entries: { shape: "M-4 -4h8v8h-8z", words: () => "loses log entries" },
  drop: {
    shape: "M0 -6v11M-4.5 1L0 5.5 4.5 1",
    words: (lines) => `loses ${range(lines.map((line) => Math.round((line.drop ?? 0) * 100)))}% of messages`,
  },
  slow: { shape: "M0 -6V0.5H5", words: (lines) => `${range(lines.flatMap(({ slow = 0, jitter = 0 }) => [slow - jitter, slow]))} ms slower` },
};

const KINDS = /** @type {Kind[]} */ (Object.keys(SIGNS));

/** @param {Faults} line */
export const hasFault = (line) => KINDS.some((kind) => line[kind]);

/**
 * kindOf returns the worst fault of a line.
 * @param {Faults} line
 */
export function kindOf(line) {
  return KINDS.find((kind) => line[kind]) ?? "slow";
}

/**
 * @param {Kind} kind
 * @param {{x: number, y: number}} place
 */
export function faultSign(kind, { x, y }) {
  return s(`g.fault-sign.${kind}`, { transform: `translate(${x} ${y})` }, s("circle", { r: 11 }), s("path", { d: SIGNS[kind].shape }));
}

/**
 * legendOf returns an item for each sign that the lines have.
 * @param {Faults[]} lines
 */
export function legendOf(lines) {
  return [...new Set(lines.map(kindOf))].map((kind) => h("li", {},
    s("svg", { viewBox: "-12 -12 24 24", "aria-hidden": "true" }, faultSign(kind, { x: 0, y: 0 })),
    SIGNS[kind].words(lines.filter((line) => kindOf(line) === kind))));
}
