// What a row shows, and where its faults stand, so that none lies on another. The picture and the grips both use this.

import { widthOf } from "../labels.js";

/** @import {Deadline, Mark, Run, Span} from "./types.js" */
/** @import {Box} from "../labels.js" */
/** @typedef {{left: number, right: number, xOf: (at: number, order?: number) => number}} Axis */

export const MARK = 8; // px, the radius
export const TRACK = 18; // px: the height of a fault, on a line or below it
export const GRIP = 6; // px: half the width of the grip at a fault's end

/** @type {Record<string, string>} the look of a node's fault; any other is one of links */
export const TROUBLES = { crash: "down", pause: "paused", wipe: "wiped", partition: "apart", isolate: "apart" };

/**
 * isUnfolded says whether a plan has its rows and its moves in the picture.
 * @param {Run} run
 * @param {string | undefined} chosen
 * @param {string | undefined} plan
 */
export const isUnfolded = (run, chosen, plan) => plan === chosen || run.plans.size <= 2;

/**
 * marksOf returns the moves on the unfolded plans, the hindered ones on any, and what belongs to no plan. Without a plan, it returns all.
 * @param {Run} run
 * @param {string | undefined} plan
 * @returns {Mark[]}
 */
export function marksOf(run, plan) {
  const hasNoBar = (/** @type {Mark} */ mark) => !run.plans.has(mark.plan); // nobody could choose its plan
  const isHindered = (/** @type {Mark} */ mark) => mark.refused || mark.kind !== "move"; // or its maker would seem silent
  return run.course.marks.filter((mark) => isHindered(mark) || isUnfolded(run, plan, mark.plan) || hasNoBar(mark));
}

/**
 * deadlinesOf returns those at which a vote on a plan closed, and that of its last vote.
 * @param {Run} run
 * @param {string | undefined} plan
 * @returns {Deadline[]}
 */
export function deadlinesOf(run, plan) {
  const last = run.live ? run.end : Infinity; // or the rows would show how a cluster's nodes are in the future
  return run.course.deadlines.filter((deadline) => deadline.plan === plan && !deadline.superseded && deadline.at <= last);
}

/** @param {Span} span */
export const isFault = (span) => !span.plan && !["leader", "stalled", "expelled"].includes(span.kind);

/**
 * faultsOf returns the faults in a capital's row, the earliest first.
 * @param {Run} run
 * @param {number} capital
 * @returns {Span[]}
 */
export function faultsOf(run, capital) {
  return run.course.spans.filter((span) => isFault(span) && span.lanes?.includes(capital)).sort((a, b) => a.from - b.from);
}

/**
 * bandsOf returns the times in which a capital's copy of a plan differs from the bar.
 * @param {Run} run
 * @param {string | undefined} plan
 * @param {number} capital
 * @returns {Span[]}
 */
export function bandsOf(run, plan, capital) {
  return run.course.bands.filter((band) => band.plan === plan && band.lane === capital);
}

/**
 * extentOf returns where a span begins and ends. One that still lasts goes on to the edge.
 * @param {Span} span
 * @param {Axis} axis
 */
export function extentOf(span, axis) {
  return { left: axis.xOf(span.from, span.fromOrder), right: span.open ? axis.right : axis.xOf(span.to, span.toOrder) };
}

/**
 * endsOf returns the middles of a fault's two grips. Those of a short one leave room between them.
 * @param {{left: number, right: number}} extent
 */
export function endsOf({ left, right }) {
  const middle = (left + right) / 2;
  return [Math.min(left, middle - 2 * GRIP), Math.max(right, middle + 2 * GRIP)];
}

/**
 * tracksOf gives each fault the first track in which it touches no other. Track 0 is the line, which is for faults of the node.
 * @param {Span[]} faults the earliest first
 * @param {Axis} axis
 */
export function tracksOf(faults, axis) {
  /** @type {number[]} */
  const takenUntil = [-Infinity];
  return faults.map((span) => {
    const [start, end] = endsOf(extentOf(span, axis));
    const free = takenUntil.findIndex((x, i) => x <= start - GRIP && (i > 0 || span.kind in TROUBLES));
    const track = free < 0 ? takenUntil.length : free;
    takenUntil[track] = end + GRIP;
    return track;
  });
}

/**
 * areSame says whether two marks show the same move, by whichever capital.
 * @param {Mark} a
 * @param {Mark} b
 */
export const areSame = (a, b) => a.plan === b.plan && a.kind === b.kind && a.words[0] === b.words[0];

/**
 * place puts an element over a box of the picture.
 * @param {HTMLElement} el
 * @param {Box} box
 */
export function place(el, { left, top, right, bottom }) {
  Object.assign(el.style, { left: `${left}px`, top: `${top}px`, width: `${right - left}px`, height: `${bottom - top}px` });
}

/**
 * placesIn returns the places for a label inside a box, from the left.
 * @param {{left: number, right: number}} box
 * @param {number} y
 * @param {string[]} texts
 * @param {number} size
 */
export function placesIn({ left, right }, y, texts, size) {
  return texts.flatMap((text) => {
    const length = Math.ceil((right - left - widthOf(text, size) - MARK) / GRIP);
    return Array.from({ length }, (_, i) => ({ text, x: left + (i + 1) * GRIP, y, isInside: true }));
  });
}

/**
 * rectOf returns the attributes of a box. A span without a length can still be seen.
 * @param {Box} box
 */
export function rectOf({ left, right, top, bottom }) {
  return { x: left, y: top, width: Math.max(right - left, 2), height: bottom - top };
}
