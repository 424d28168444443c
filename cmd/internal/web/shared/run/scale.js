// The axis of the timeline, which yields to the words. Each scenario time has one place, from 0 to 1.

import { DAY } from "../time.js";
import { countUpTo } from "../track.js";
import { wantsOf } from "./blocks.js";
import { deadlinesOf, marksOf } from "./layout.js";

/** @typedef {{at: number, x: number}} Knot a time at which something happens */

// The width of the time between two knots, if the usual time between them has the width 1.
const SHORTEST = 0.45;
const LONGEST = 2.5;
const TAIL = 0.1; // the share of the axis that shows the state at the end
const LEAD_IN = 0.09; // the largest share of a cluster's axis for the time before the first move

export class Scale {
  /**
   * @param {import("./types.js").Run} run
   * @param {string | undefined} plan
   * @param {number} room in px
   */
  constructor(run, plan, room) {
    const wants = wantsOf(run, plan, room);
    const spans = [...run.course.spans, ...wants.map(({ span }) => span).filter((span) => !("lane" in span))];
    const marks = marksOf(run, plan);
    const points = [...marks, ...deadlinesOf(run, plan)].map(({ at }) => at);
    const all = [run.start, run.end, ...spans.flatMap((span) => [span.from, span.to]), ...points];
    const crowds = crowdsOf(marks);
    /** @type {number[]} */
    const times = [...new Set(all)].sort((a, b) => a - b);
    const gaps = times.map((at, i) => at - (times[i - 1] ?? at));
    const usual = gaps.slice(1).sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? DAY;
    const weights = gaps.slice(1).map((gap, i) => Math.min(Math.max(gap / usual, SHORTEST * (crowds.get(times[i]) ?? 1)), LONGEST));
    const width = sum(weights);
    weights.push(((width || 1) * TAIL) / (1 - TAIL));
    const least = leastWidths(times, weights, wants, room);
    const leadIn = leadInOf(run, times);
    const widths = shareWithLeadIn(room, weights, least, leadIn);
    this.opening = times[leadIn]; // the time of a cluster's first move, or else the start
    const whole = sum(widths);
    let x = 0;
    /** @type {Knot[]} */
    this.knots = times.map((at, i) => ({ at, x: (x += widths[i - 1] ?? 0) / whole }));
    this.times = [...times, times[times.length - 1] + (usual * (width || 1) * TAIL) / (1 - TAIL)];
    this.places = [...this.knots.map((knot) => knot.x), 1];
  }

  /** @param {number} at */
  xOf(at) {
    return convert(at, this.times, this.places);
  }

  /** @param {number} x */
  timeAt(x) {
    return convert(x, this.places, this.times);
  }
}

/** @param {number[]} all */
function sum(all) {
  return all.reduce((a, b) => a + b, 0);
}

/**
 * leastWidths returns the px that the words need after each time.
 * @param {number[]} times
 * @param {number[]} weights
 * @param {ReturnType<typeof wantsOf>} wants
 * @param {number} room
 */
function leastWidths(times, weights, wants, room) {
  const least = times.map(() => Math.max(Math.min(20, room / 3 / times.length), 0.01));
  const indexOf = (/** @type {number} */ at) => countUpTo(times, at) - 1;
  const ranges = wants.map(({ span, px }) => ({ px, from: indexOf(span.from), to: span.open ? times.length : indexOf(span.to) }));
  for (const { from, to, px } of ranges.sort((a, b) => a.to - a.from - (b.to - b.from))) {
    const lack = Math.max(px - sum(least.slice(from, to)), 0) / sum(weights.slice(from, to));
    for (let i = from; i < to; i++) least[i] += lack * weights[i];
  }
  return least;
}

/**
 * leadInOf counts the times before a cluster's first move. It returns 0 for a scenario's run, and without a move.
 * @param {import("./types.js").Run} run
 * @param {number[]} times
 */
function leadInOf(run, times) {
  /** @type {import("./types.js").Mark[]} */
  const marks = run.course.marks;
  const moves = marks.filter(({ kind }) => kind !== "fault");
  if (!run.live || moves.length === 0) return 0;
  const first = moves.reduce((earliest, { at }) => Math.min(earliest, at), Infinity);
  return countUpTo(times, first) - 1;
}

/**
 * shareWithLeadIn is like shareOut, but the first parts together get at most the share LEAD_IN.
 * @param {number} room
 * @param {number[]} weights
 * @param {number[]} least
 * @param {number} count how many parts come before the first move
 */
function shareWithLeadIn(room, weights, least, count) {
  const widths = shareOut(room, weights, least);
  const leadIn = widths.slice(0, count);
  if (sum(leadIn) <= LEAD_IN * sum(widths)) return widths;
  const rest = shareOut(room * (1 - LEAD_IN), weights.slice(count), least.slice(count));
  const allowed = (sum(rest) * LEAD_IN) / (1 - LEAD_IN); // the least widths can exceed the room
  const factor = allowed / sum(leadIn);
  return [...leadIn.map((width) => width * factor), ...rest];
}

/**
 * shareOut divides some room by weights, but gives each part its least width.
 * @param {number} room
 * @param {number[]} weights
 * @param {number[]} least
 */
function shareOut(room, weights, least) {
  const widthsAt = (/** @type {number} */ unit) => weights.map((weight, i) => Math.max(weight * unit, least[i]));
  let [low, high] = [0, room / sum(weights)];
  for (let i = 0; i < 20; i++) {
    const unit = (low + high) / 2;
    [low, high] = sum(widthsAt(unit)) > room ? [low, unit] : [unit, high];
  }
  return widthsAt(low);
}

/**
 * crowdsOf returns for each time the most marks that one row has then. They stand side by side, and need room.
 * @param {import("./types.js").Mark[]} marks
 * @returns {Map<number, number>}
 */
function crowdsOf(marks) {
  const [inRow, most] = [new Map(), new Map()];
  for (const { lane, at } of marks) {
    const n = (inRow.get(`${lane} ${at}`) ?? 0) + 1;
    inRow.set(`${lane} ${at}`, n);
    most.set(at, Math.max(n, most.get(at) ?? 0));
  }
  return most;
}

/**
 * convert maps a value from one rising list to another. Outside the list, it gives the nearest end.
 * @param {number} value
 * @param {number[]} from
 * @param {number[]} to
 */
function convert(value, from, to) {
  const i = countUpTo(from, value) - 1;
  if (i < 0 || i === from.length - 1) return to[Math.max(i, 0)];
  return to[i] + ((to[i + 1] - to[i]) * (value - from[i])) / (from[i + 1] - from[i]);
}
