// The ruler of the timeline: it names each day on which something happens or, in a short run, each time.
// Where there is room, it also names the days between them.

import { s } from "../dom.js";
import { boxOf, crosses, widthOf } from "../labels.js";
import { DATES, DAY, clock, day, midnight, shortDate, yearOf } from "../time.js";
import { RULER, SIZE } from "./frame.js";

/** @typedef {import("./types.js").Run} Run */

const GAP = 4; // px between a label and the next tick
const IDLE_DAY = 100; // px that a day needs to be named although nothing happens on it

/**
 * rulerOf returns the ticks and their labels. A date without a year has that of the nearest label with one to its left.
 * @param {import("./frame.js").Frame} frame
 * @param {Run} run
 * @param {number[]} decisions the times whose labels must not give way to others
 */
export function rulerOf(frame, run, decisions) {
  const { knots, opening } = frame.scale;
  const [first, last] = [knots[0].at, knots[knots.length - 1].at];
  const isShort = last - first < DAY;
  const shortUnit = run.seconds ? 1 : 60000; // ms
  const unitOf = (/** @type {number} */ at) => (isShort ? Math.floor(Math.round(at * 1000) / shortUnit) : midnight(at, run));
  const events = knots.map((knot) => knot.at).filter((at, i, all) => i === 0 || unitOf(at) !== unitOf(all[i - 1]));
  // A day's tick is at its midnight, because the axis stands still while a change moves the events.
  const times = isShort ? events : events.map((at) => Math.max(first, midnight(at, run)));
  const decided = new Set(decisions.map(unitOf));
  const ticks = times.map((at, i) => {
    const beginsYear = run.dating > 0 && i > 0 && yearOf(at, run) !== yearOf(times[i - 1], run);
    const beginsDay = i === 0 || midnight(at, run) !== midnight(times[i - 1], run);
    const isOpeningDay = beginsDay && midnight(at, run) === midnight(opening, run);
    const rank = [isOpeningDay, beginsYear, decided.has(unitOf(at)), i === times.length - 1, true].indexOf(true);
    return { at, beginsDay, rank };
  });
  if (!isShort) ticks.push(...idleDays(frame, times, run).map((at) => ({ at, beginsDay: true, rank: 5 })));

  /** @type {Map<number, number>} by year: the earliest time whose label has it */
  const written = new Map(yearOf(first, run) === yearOf(last, run) ? [[yearOf(first, run), first]] : []);
  /** @type {import("../labels.js").Box[]} */
  const taken = [];
  const note = { text: "Not to scale", x: 0, y: SIZE, size: SIZE, anchor: "start" };
  if (!frame.isNarrow) taken.push(boxOf(note));
  const spaced = ticks.map((tick) => {
    const next = times.find((other) => other > tick.at);
    return { ...tick, room: (next === undefined ? frame.width : frame.xOf(next)) - frame.xOf(tick.at) - GAP };
  });
  // A wide day comes first, or the label of a narrow one before it would stand over its moves.
  const labels = spaced.sort((a, b) => a.rank - b.rank || b.room - a.room).flatMap(({ at, beginsDay, room }) => {
    const year = yearOf(at, run);
    const needsYear = !((written.get(year) ?? Infinity) <= at);
    const forms = beginsDay ? formsOf(at, run, needsYear) : [{ text: clock(at, run), hasYear: false }];
    const x = frame.xOf(at);
    const days = forms.filter(({ text }) => text !== String(year));
    const fitting = days.filter(({ text }, i) => i === days.length - 1 || widthOf(text, SIZE) <= room);
    // A day lies to the right of its tick. Only the edge of the picture can push its label back.
    const anchor = x + widthOf(fitting[0].text, SIZE) > frame.width ? "middle" : "start";
    const form = [...fitting, ...forms].map((one) => ({ ...one, anchor, x, y: SIZE, size: SIZE })).find((one) => {
      const box = boxOf(one);
      return box.left >= 0 && box.right <= frame.width && !taken.some((other) => crosses(box, other));
    });
    if (!form) return [];
    taken.push(boxOf(form));
    if (form.hasYear && needsYear) written.set(year, at);
    return [s("text.faint", { x: form.x, y: form.y, "text-anchor": form.anchor }, form.text)];
  });

  return [s("path.tick", { d: ticks.map(({ at }) => `M${frame.xOf(at)} ${RULER - 4}V${frame.height}`).join("") }), labels,
    !frame.isNarrow && s("text.faint", { y: SIZE }, note.text)];
}

/**
 * idleDays returns the beginnings of the days between some times, where each is wide enough for a label.
 * @param {import("./frame.js").Frame} frame
 * @param {number[]} times
 * @param {Run} run
 */
function idleDays(frame, times, run) {
  return times.slice(1).flatMap((to, i) => {
    const first = midnight(times[i], run) + DAY;
    const length = Math.round((midnight(to, run) - first) / DAY);
    const hasRoom = frame.xOf(to) - frame.xOf(times[i]) >= (length + 1) * IDLE_DAY;
    return hasRoom ? Array.from({ length }, (_, n) => first + n * DAY) : [];
  });
}

/**
 * formsOf returns the ways to write a day, the longest first.
 * @param {number} at
 * @param {Run} run
 * @param {boolean} needsYear
 */
function formsOf(at, run, needsYear) {
  const [date, year] = [shortDate(at, run), String(yearOf(at, run))];
  const withYear = (/** @type {string[]} */ ...texts) => texts.map((text) => ({ text, hasYear: true }));
  const without = (/** @type {string[]} */ ...texts) => texts.map((text) => ({ text, hasYear: false }));
  if (!run.dating) return without(day(at, run));
  if (run.dating === DATES) return [...withYear(day(at, run), `${date} ${year}`), ...(needsYear ? withYear(year) : without(date))];
  if (needsYear) return withYear(`${day(at, run)} · ${date} ${year}`, `${date} ${year}`, year);
  return without(`${day(at, run)} · ${date}`, day(at, run));
}
