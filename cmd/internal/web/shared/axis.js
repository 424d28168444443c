// The axis of a run has parts in which the machines run (moments), and idle parts that the run skips.
// The width of a part grows more slowly than its duration, so that short parts can be seen beside long ones.
//
// Each part has positions on the axis (x0 to x1, between 0 and 1), Raft times (t0 to t1) and
// scenario times (s0 to s1). A moment of a simulation stays at s0 until the Raft time "gap", if it has
// one. From there, its scenario time is as far after s0 as its Raft time is after "since".

import { countUpTo } from "./track.js";

const MOMENTS = 0.6; // the share of the width that the moments get, if there are idle parts

export class Axis {
  constructor(run) {
    const parts = run.live || run.still ? liveParts(run) : simulatedParts(run);
    const total = { moment: 0, idle: 0 };
    for (const p of parts) total[p.kind] += p.weight;
    const share = { moment: total.idle ? MOMENTS : 1, idle: total.moment ? 1 - MOMENTS : 1 };
    let x = 0;
    for (const p of parts) {
      p.x0 = x;
      x += total[p.kind] ? (share[p.kind] * p.weight) / total[p.kind] : 0;
      p.x1 = x;
    }
    for (const p of parts) {
      p.x0 /= x || 1;
      p.x1 /= x || 1;
    }
    this.parts = parts;
    this.t0s = parts.map((p) => p.t0);
    this.x0s = parts.map((p) => p.x0);
    this.s0s = parts.map((p) => p.s0);
    this.last = parts.at(-1);
  }

  /** x returns the position of a Raft time. */
  x(t) {
    // If several parts begin at this time, the last one counts: a moment, not the idle part before.
    const p = this.parts[Math.max(countUpTo(this.t0s, t) - 1, 0)];
    return p.x0 + (p.x1 - p.x0) * fraction(t, p.t0, p.t1);
  }

  /** xOf returns the position of a Raft time and a scenario time. It needs both, since several
      moments can begin at the same Raft time: in some of them, the machines have nothing to do. */
  xOf(t, s) {
    for (let i = countUpTo(this.t0s, t) - 1; i >= 0 && this.parts[i].t1 >= t - 1e-9; i--) {
      const p = this.parts[i];
      if (p.kind === "moment" && p.s0 === s) return p.x0 + (p.x1 - p.x0) * fraction(t, p.t0, p.t1) * (p.t1 > p.t0 ? 1 : 0.5);
    }
    return this.x(t);
  }

  /** at returns the Raft time t and the scenario time s at a position, and whether the machines are
      idle then. */
  at(x) {
    const p = this.parts[Math.max(countUpTo(this.x0s, x) - 1, 0)];
    const f = fraction(x, p.x0, p.x1);
    if (p.kind === "idle" && f >= 1 && p.next) return { t: p.next.t0, s: p.next.s0, idle: false };
    // In an idle part, the page must not show the events of the next moment yet. That moment begins
    // at p.t0, so t is just before p.t0.
    const t = p.kind === "idle" ? p.t0 - 1e-6 : p.t0 + (p.t1 - p.t0) * f;
    return { t, s: p.gap === undefined ? p.s0 + (p.s1 - p.s0) * f : timeIn(p, t), idle: p.kind === "idle" };
  }

  /**
   * timeAt returns the scenario time at a Raft time of a simulation.
   * @param {number} t
   * @returns {number}
   */
  timeAt(t) {
    return timeIn(this.parts[Math.max(countUpTo(this.t0s, t) - 1, 0)], t);
  }

  /** xOfScenario returns the position of a scenario time. */
  xOfScenario(s) {
    const p = this.parts[Math.max(countUpTo(this.s0s, s) - 1, 0)];
    if (p.kind === "moment" && p.s0 === p.s1) return p.x0;
    if (p.gap !== undefined) return p.x0 + (p.x1 - p.x0) * fraction(Math.max(p.gap, p.since + (s - p.s0) * 1000), p.t0, p.t1);
    return p.x0 + (p.x1 - p.x0) * fraction(s, p.s0, p.s1);
  }

  /** xOfFirst returns where a scenario time begins: before all moments that happen at it. */
  xOfFirst(s) {
    const p = this.parts[countUpTo(this.s0s, s - 1e-4)];
    return p?.s0 === s ? p.x0 : this.xOfScenario(s);
  }

  get moments() {
    return this.parts.filter((p) => p.kind === "moment");
  }
}

function fraction(v, from, to) {
  if (to <= from) return 1;
  return Math.min(Math.max((v - from) / (to - from), 0), 1);
}

/**
 * timeIn returns the scenario time at a Raft time of a moment, in whole ms.
 * @param {{s0: number, s1: number, gap?: number, since?: number}} moment
 * @param {number} t
 */
function timeIn({ s0, s1, gap = Infinity, since = 0 }, t) {
  return t > gap ? Math.min(Math.round(s0 * 1000 + Math.max(t - since, 0)) / 1000, s1) : s0;
}

function simulatedParts(run) {
  const gapTimes = run.gaps.map(([t]) => t);
  const clock = run.clock.length ? run.clock : [[0, run.start]];
  const parts = [];
  clock.forEach(([t0, s], i) => {
    const t1 = i + 1 < clock.length ? clock[i + 1][0] : Math.max(run.raftEnd, t0);
    const before = parts.at(-1);
    if (before && s > before.s1) {
      const idle = { kind: "idle", t0, t1: t0, s0: before.s1, s1: s, weight: Math.sqrt((s - before.s1) / 3600) };
      parts.push(idle);
    }
    const moment = { kind: "moment", t0, t1, s0: s, s1: s, weight: Math.sqrt(t1 - t0 + 4) };
    const [gap, since] = run.gaps[countUpTo(gapTimes, t0 - 1e-6)] ?? [];
    if (gap < t1) Object.assign(moment, { gap, since, s1: timeIn({ s0: s, s1: clock[i + 1]?.[1] ?? Infinity, gap, since }, t1) });
    if (parts.length) parts.at(-1).next = moment;
    parts.push(moment);
  });
  if (run.end > parts.at(-1).s1) {
    const t0 = parts.at(-1).t1;
    parts.push({ kind: "idle", t0, t1: t0, s0: parts.at(-1).s1, s1: run.end, weight: Math.sqrt((run.end - parts.at(-1).s1) / 3600) });
  }
  return parts;
}

// liveParts returns the parts for a running conference, in which both clocks run together, and for
// a run without machines, which has only one clock. Long times without events are drawn shorter
// than they are.
function liveParts(run) {
  const marks = new Set([0, run.raftEnd]);
  for (const list of [run.stepTimes, run.recordTimes, run.clock.map((c) => c[0])]) for (const t of list) marks.add(t);
  const times = [...marks].sort((a, b) => a - b);
  const parts = [];
  for (let i = 0; i + 1 < times.length; i++) {
    const [t0, t1] = [times[i], times[i + 1]];
    parts.push({ kind: "moment", t0, t1, s0: run.start + t0 / 1000, s1: run.start + t1 / 1000, weight: run.still ? Math.cbrt((t1 - t0) / 3.6e6) + 0.7 : Math.sqrt(Math.min(t1 - t0, 3.6e6) + 400) });
  }
  if (!parts.length) parts.push({ kind: "moment", t0: 0, t1: 1, s0: run.start, s1: run.start + 1, weight: 1 });
  return parts;
}
