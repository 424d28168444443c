// The arrows from a move to the steps that have waited for it.

import { s } from "../dom.js";
import { MARK } from "./layout.js";

/** @import {Geometry} from "./drawing.js" */
/** @typedef {{x: number, y: number}} Point */

const HEAD = 6; // px, the length of an arrow's head
const BOW = 22; // px: how far the control point of an arrow within one row lies below it

const movesOf = (/** @type {Geometry["marks"][number]} */ { mark, others }) => [mark, ...others];

/**
 * reactionsOf returns an arrow for each reaction that is in the picture with its cause.
 * @param {Geometry["marks"]} marks
 * @param {Geometry["spans"]} spans
 */
export function reactionsOf(marks, spans) {
  return marks.flatMap((cause) => movesOf(cause).flatMap((mark) => mark.setsOff ?? []).flatMap((step) => {
    const distance = (/** @type {Point} */ { x, y }) => Math.hypot(x - cause.x, y - cause.y);
    const [nearest] = pointsOf(step, marks, spans).sort((a, b) => distance(a) - distance(b));
    return nearest && nearest !== cause ? [arrow(cause, nearest)] : [];
  }));
}

/**
 * pointsOf returns where a step is drawn: as moves, or as the start or the end of faults.
 * @param {number} step
 * @param {Geometry["marks"]} marks
 * @param {Geometry["spans"]} spans
 * @returns {Point[]}
 */
function pointsOf(step, marks, spans) {
  const edges = spans.filter(({ lane }) => lane).flatMap(({ span, box }) => {
    const y = (box.top + box.bottom) / 2;
    if (span.step?.index === step) return [{ x: Math.min(box.left + MARK, box.right), y }];
    return span.endStep?.index === step ? [{ x: box.right, y }] : [];
  });
  const moves = marks.filter((one) => movesOf(one).some((mark) => mark.step?.index === step && mark.kind !== "arrival"));
  return [...moves, ...edges];
}

/**
 * arrow stops short of the mark at its end. Within a row it bends, or the row's line would hide it.
 * @param {Point} from
 * @param {Point} to
 */
function arrow(from, to) {
  const bow = Math.abs(from.y - to.y) < MARK ? BOW : 0;
  const via = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + bow };
  const back = Math.atan2(via.y - to.y, via.x - to.x);
  const tip = away(to, back, MARK + 1);
  const [left, right] = [-0.5, 0.5].map((turn) => away(tip, back + turn, HEAD));
  const shaft = `M${from.x} ${from.y}Q${via.x} ${via.y} ${tip.x} ${tip.y}`;
  return s("path.reaction", { d: `${shaft}M${left.x} ${left.y}L${tip.x} ${tip.y}L${right.x} ${right.y}` });
}

/**
 * @param {Point} point
 * @param {number} angle
 * @param {number} distance
 */
function away({ x, y }, angle, distance) {
  return { x: x + distance * Math.cos(angle), y: y + distance * Math.sin(angle) };
}
