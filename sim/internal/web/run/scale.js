// The axis of the timeline, before it has a size. Each scenario time has one place, from 0 to 1.

import { DAY } from "../time.js";
import { countUpTo } from "../track.js";
import { deadlinesOf, marksOf } from "./layout.js";

/** @typedef {{at: number, x: number, isShortened: boolean}} Knot a time at which something happens; isShortened is said of the time before it */

// The width of the time between two knots, if the usual time between them has the width 1.
const SHORTEST = 0.45;
const LONGEST = 2.5;
const TAIL = 0.1; // the share of the axis that shows the state at the end

export class Scale {
  /**
   * @param {import("./types.js").Run} run
   * @param {string | undefined} plan
   */
  constructor(run, plan) {
    const spans = run.course.spans.filter((span) => !span.plan || span.plan === plan);
    const marks = marksOf(run, plan);
    const points = [...marks, ...deadlinesOf(run, plan)].map(({ at }) => at);
    const all = [run.start, run.end, ...spans.flatMap((span) => [span.from, span.to]), ...points];
    const crowds = crowdsOf(marks);
    /** @type {number[]} */
    const times = [...new Set(all)].sort((a, b) => a - b);
    const gaps = times.map((at, i) => at - (times[i - 1] ?? at));
    const usual = gaps.slice(1).sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? DAY;
    let width = 0;
    const places = gaps.map((gap, i) => {
      const least = SHORTEST * (crowds.get(times[i - 1]) ?? 1);
      width += gap && Math.min(Math.max(gap / usual, least), LONGEST);
      return width;
    });
    /** @type {Knot[]} */
    this.knots = times.map((at, i) => ({ at, x: (places[i] * (1 - TAIL)) / (width || 1), isShortened: gaps[i] > LONGEST * usual }));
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
