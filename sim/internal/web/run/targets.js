// The moves and faults that can be selected in the timeline. Each has a button for the keyboard, which the pointer passes through.

import { h } from "../dom.js";
import { when } from "../time.js";
import { rowOfMark, rowsOfFault } from "./details.js";
import { place } from "./layout.js";

/** @import {Geometry} from "./drawing.js" */
/** @import {Run, Step} from "./types.js" */
/**
 * @typedef {{box: import("../labels.js").Box, rows: import("./details.js").Row[], at: number, seenBy?: number,
 *   told?: Step, isMark?: boolean}} Target
 */

const NEAR = 12; // px: a click so near to a mark selects it

/**
 * @param {Run} run
 * @param {Geometry} geometry
 * @returns {Target[]}
 */
export function targetsOf(run, { marks, spans }) {
  const moves = marks.map(({ mark, others, box }) => {
    const halves = run.course.marks.filter((other) => mark.wait && other.wait === mark.wait);
    return { box, rows: [mark, ...halves, ...others].map(rowOfMark), at: mark.at, told: mark.told, isMark: true };
  });
  const faults = spans.filter(({ span, lane }) => lane && span.kind !== "leader")
    .map(({ span, box }) => ({ box, rows: rowsOfFault(run, span), at: span.from, seenBy: span.seenBy }));
  return [...moves, ...faults].sort((a, b) => a.at - b.at);
}

/**
 * targetAt returns the move nearest to a point, or else the fault under it.
 * @param {Target[]} targets
 * @param {number} x
 * @param {number} y
 * @returns {Target | undefined}
 */
export function targetAt(targets, x, y) {
  const distance = (/** @type {Target} */ { box }) => Math.hypot((box.left + box.right) / 2 - x, (box.top + box.bottom) / 2 - y);
  const [nearest] = targets.filter((one) => one.isMark && distance(one) < NEAR).sort((a, b) => distance(a) - distance(b));
  return nearest ?? targets.find(({ box }) => box.left - 2 <= x && x <= box.right + 4 && box.top <= y && y <= box.bottom);
}

/**
 * drawButtons reuses the buttons in an element, so that one keeps the focus while a cluster runs.
 * @param {HTMLElement} el
 * @param {Run} run
 * @param {Target[]} targets
 * @param {(target: Target) => void} select
 */
export function drawButtons(el, run, targets, select) {
  targets.forEach((target, i) => {
    const button = el.children[i] ?? el.appendChild(h("button.selects", { type: "button" }));
    button.setAttribute("aria-label", `${when(target.at, run)}: ${target.rows[0].text}`);
    button.onclick = () => select(target);
    place(button, target.box);
  });
  for (const button of [...el.children].slice(targets.length)) button.remove();
}
