// Where the marks and faults of a row stand, so that none lies on another. The picture and the grips both use this.

import { widthOf } from "../labels.js";

/** @import {Deadline, Mark, Run, Span} from "./types.js" */
/** @import {Box} from "../labels.js" */
/** @typedef {{left: number, right: number, xOf: (at: number) => number}} Axis */

export const MARK = 8; // px, the radius
export const TRACK = 18; // px: the height of a fault, on a line or below it
export const GRIP = 6; // px: half the width of the grip at a fault's end
const PITCH = 2 * MARK + 2; // px from one mark to the next
const FARTHEST = 5 * PITCH; // px that a mark may stand behind its time

/** @type {Record<string, string>} the look of a node's fault; any other is one of links */
export const TROUBLES = { crash: "down", wipe: "wiped", partition: "apart", isolate: "apart" };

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

/**
 * faultsOf returns the faults in a capital's row, the earliest first.
 * @param {Run} run
 * @param {number} capital
 * @returns {Span[]}
 */
export function faultsOf(run, capital) {
  const isFault = (/** @type {Span} */ span) => span.kind !== "leader" && span.kind !== "stalled";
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
  return { left: axis.xOf(span.from), right: span.open ? axis.right : axis.xOf(span.to) };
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
 * spread puts the marks of a row side by side, in order of time. Where there are too many, the one with the highest rank
 * stands for its neighbours, and lists them.
 * @param {{mark: Mark, rank: number, before: number}[]} ranked a mark stays left of the grip at before
 * @param {Axis} axis
 * @param {number[]} ends of the faults on the line, from the left; their grips stay free
 */
export function spread(ranked, axis, ends) {
  const most = Math.max(Math.floor((axis.right - axis.left) / PITCH), 1);
  /** @type {{mark: Mark, rank: number, x: number, others: Mark[], before: number}[]} */
  const placed = [];
  for (const { mark, rank, before } of ranked.toSorted((a, b) => a.mark.at - b.mark.at)) {
    const last = placed.at(-1);
    const exact = axis.xOf(mark.at);
    const least = (last?.x ?? -Infinity) + PITCH;
    let x = Math.max(exact, least);
    for (const end of ends) {
      const ahead = end - MARK - GRIP;
      if (Math.abs(x - end) < MARK + GRIP) x = x < end && ahead >= Math.max(least, axis.left) ? ahead : end + MARK + GRIP;
    }
    const hasRoom = x - exact <= FARTHEST && placed.length < most;
    if (hasRoom || !last) {
      placed.push({ mark, rank, x, others: [], before });
      continue;
    }
    last.others.push(rank > last.rank ? last.mark : mark);
    if (rank > last.rank) Object.assign(last, { mark, rank, before });
  }
  let limit = axis.right;
  for (const one of placed.toReversed()) {
    one.x = Math.min(one.x, limit, one.before - MARK - GRIP);
    limit = one.x - PITCH;
  }
  return placed;
}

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
