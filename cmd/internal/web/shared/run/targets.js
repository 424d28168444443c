// The moves and faults that can be selected in the timeline. Each has a button for the keyboard, which the pointer passes through.

import { h } from "../dom.js";
import { when } from "../time.js";
import { rowOfMark, rowsOfFault } from "./details.js";
import { place } from "./layout.js";

/** @import {Geometry} from "./drawing.js" */
/** @import {Run, Step} from "./types.js" */
/**
 * @typedef {{box: import("../labels.js").Box, rows: import("./details.js").Row[], at: number, seenBy?: number,
 *   told?: Step, isMark?: boolean, count?: number}} Target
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
    const inOrder = others.length ? run.course.marks.filter((one) => one === mark || others.includes(one)) : [mark];
    const rows = [...inOrder, ...halves].map(rowOfMark);
    return { box, rows, at: mark.at, told: mark.told, isMark: true, count: inOrder.length };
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
    const { at, rows, count = 1 } = target;
    const first = `${when(at, run)}: ${rows[0].text}`;
    button.setAttribute("aria-label", count > 1 ? `${count} moves, beginning with: ${rows[0].text}` : first);
    button.onclick = () => select(target);
    place(button, target.box);
  });
  for (const button of [...el.children].slice(targets.length)) button.remove();
}
