// Where the marks and faults of a row stand, so that none lies on another. The picture and the grips both use this.

import { widthOf } from "../labels.js";

/** @import {Deadline, Mark, Run, Span} from "./types.js" */
/** @import {Box} from "../labels.js" */
/** @typedef {{left: number, right: number, xOf: (at: number) => number}} Axis */
/** @typedef {{at: number, index?: number, isOpen?: boolean}} Decision index is that of the entry that brought it about */
/** @typedef {{mark: Mark, rank: number, before: number}} Ranked its mark stays left of the grip at before */
/**
 * @typedef {Ranked & {others: Mark[], x: number, least: number, from: number, to: number}} Spot
 *   It lies between the decisions at from and to, and the marks before it leave it no place left of least.
 */

export const MARK = 8; // px, the radius
export const TRACK = 18; // px: the height of a fault, on a line or below it
export const GRIP = 6; // px: half the width of the grip at a fault's end
const PITCH = 2 * MARK + 2; // px from one mark to the next
const FARTHEST = 3 * PITCH; // px that a mark may stand behind its time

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
 * decisionsOf returns the times at which a bar changes, and the deadlines of the chosen plan.
 * @param {Run} run
 * @param {string | undefined} plan
 * @returns {Decision[]}
 */
export function decisionsOf(run, plan) {
  const changes = run.course.spans.filter((span, i, all) => span.plan && span.plan === all[i - 1]?.plan);
  const ofBars = changes.map(({ from, index, kind }) => ({ at: from, index, isOpen: kind === "open" }));
  return [...ofBars, ...deadlinesOf(run, plan)];
}

/**
 * placeDecisions gives each its place. It leaves out a new version or stage that is too near the change before it
 * for a mark to stand between them. An outcome is never left out.
 * @param {Decision[]} decisions
 * @param {Axis} axis
 */
export function placeDecisions(decisions, axis) {
  /** @type {(Decision & {x: number})[]} */
  const placed = [];
  for (const one of decisions.toSorted((a, b) => a.at - b.at)) {
    const x = axis.xOf(one.at);
    const gap = x - (placed.at(-1)?.x ?? -Infinity);
    const isCrowded = gap > 0 && gap < PITCH;
    if (!isCrowded || !one.isOpen) placed.push({ ...one, x });
  }
  return placed;
}

/**
 * sideOf is negative if a move came before a decision, positive if it came after it, and 0 if the record does not say.
 * @param {Mark} mark
 * @param {Decision} decision
 */
function sideOf({ at, kind, told, refused }, decision) {
  if (at !== decision.at) return at - decision.at;
  if (!told?.index || !decision.index || kind === "waiting") return 0;
  if (told.index === decision.index) return refused ? 1 : -1; // a late move can be the entry that closes the vote
  return told.index - decision.index;
}

/**
 * boundsOf returns the places of the decisions before and after a move.
 * @param {Mark} mark
 * @param {(Decision & {x: number})[]} decisions
 * @param {Axis} axis
 */
function boundsOf(mark, decisions, axis) {
  let [from, to] = [axis.left, axis.right];
  for (const decision of decisions) {
    const side = sideOf(mark, decision);
    if (side > 0) from = Math.max(from, decision.x);
    if (side < 0) to = Math.min(to, decision.x);
  }
  return { from, to };
}

/**
 * areSame says whether two marks show the same move, by whichever capital.
 * @param {Mark} a
 * @param {Mark} b
 */
export const areSame = (a, b) => a.plan === b.plan && a.kind === b.kind && a.words[0] === b.words[0];

/**
 * spread puts the marks of a row side by side, in order of time, and none beyond a decision. Those that do not fit
 * share the spot of the one with the highest rank. So do equal moves of several capitals that would touch.
 * @param {Ranked[]} ranked
 * @param {Axis} axis
 * @param {number[]} ends of the faults on the line, from the left; their grips stay free if there is room
 * @param {(Decision & {x: number})[]} decisions
 */
export function spread(ranked, axis, ends, decisions) {
  /** @type {Spot[]} */
  const spots = [];
  for (const one of ranked.toSorted((a, b) => a.mark.at - b.mark.at)) {
    const last = spots.at(-1);
    const exact = axis.xOf(one.mark.at);
    const { from, to } = boundsOf(one.mark, decisions, axis);
    const x = Math.max(exact, (last?.x ?? -Infinity) + PITCH);
    const least = Math.max(from, exact - PITCH, (last?.least ?? -Infinity) + PITCH);
    const hasRoom = least <= to && x - exact <= FARTHEST;
    const isInBloc = last?.to === to && x > exact && last.mark.lane !== one.mark.lane && areSame(last.mark, one.mark);
    const canShare = last && from <= last.to && last.from <= to;
    if (canShare && (isInBloc || !hasRoom)) {
      share(last, one, from, to);
      continue;
    }
    const clear = Math.min(clearOf(ends, x, Math.max(from, (last?.x ?? -Infinity) + PITCH)), to);
    spots.push({ ...one, others: [], x: clear, least: Math.min(least, to), from, to });
  }
  let limit = axis.right;
  for (const spot of spots.toReversed()) {
    spot.x = Math.max(Math.min(spot.x, spot.to, limit, spot.before - MARK - GRIP), spot.least);
    limit = spot.x - PITCH;
  }
  return spots;
}

/**
 * share adds a mark to a spot. If a decision lies between their moves, the spot can only be on that decision.
 * @param {Spot} spot
 * @param {Ranked} one
 * @param {number} from
 * @param {number} to
 */
function share(spot, one, from, to) {
  spot.others.push(one.rank > spot.rank ? spot.mark : one.mark);
  if (one.rank > spot.rank) Object.assign(spot, one);
  spot.from = Math.max(spot.from, from);
  spot.to = Math.min(spot.to, to);
  spot.least = Math.min(Math.max(spot.least, from), spot.to);
  spot.x = Math.max(spot.x, spot.least);
}

/**
 * clearOf returns a place near x that leaves the grips of faults free.
 * @param {number[]} ends
 * @param {number} x
 * @param {number} from
 */
function clearOf(ends, x, from) {
  for (const end of ends) {
    if (Math.abs(x - end) >= MARK + GRIP) continue;
    const [ahead, behind] = [end - MARK - GRIP, end + MARK + GRIP];
    const goesAhead = x < end && ahead >= from; // a move that a restart lets through never stands in the crash
    x = goesAhead ? ahead : behind;
  }
  return x;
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
