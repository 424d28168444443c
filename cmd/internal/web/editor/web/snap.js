// The times to which a grip jumps.

/** @import {Geometry} from "../../shared/run/drawing.js" */
/** @import {Run} from "../../shared/run/types.js" */

const SECOND = 1;
const MINUTE = 60;
const HOUR = 3600;
const DAY = 86400;
const UNITS = [DAY, 6 * HOUR, HOUR, 10 * MINUTE, MINUTE, 10 * SECOND]; // a drop takes the roundest time that is under the hand
const ROOM = 8; // px that a unit needs, so that a hand can choose it
const ON = 4; // px: so near to a time is on it
const BESIDE = 14; // px: so near to a deadline is just before or after it

/**
 * finestUnit returns the smallest step of a drag, in seconds. The engine has the same rule in strip.go.
 * @param {Run} run
 */
export function finestUnit(run) {
  return run.seconds ? SECOND : MINUTE;
}

/**
 * unitAt returns the finest unit that can be chosen at a position.
 * @param {Geometry} geometry
 * @param {number} x
 * @param {number} finest see finestUnit
 */
export function unitAt(geometry, x, finest) {
  const from = Math.min(Math.max(x - ROOM / 2, geometry.left), geometry.right - ROOM);
  const seconds = geometry.timeAt(from + ROOM) - geometry.timeAt(from);
  if (seconds <= 10 * SECOND) return finest; // a second needs less room, since the next unit is 60 times as long
  return [MINUTE, HOUR].find((unit) => seconds <= unit) ?? DAY;
}

/**
 * onGrid rounds a time to whole units since the start, as a script writes them.
 * @param {number} at
 * @param {number} start
 * @param {number} unit
 */
export function onGrid(at, start, unit) {
  return start + Math.round((at - start) / unit) * unit;
}

/**
 * snap returns the time for a position. It is drawn to the edges of the strip, and stays on its side of them. Outcomes often
 * change at deadlines, so these attract it, too.
 * @param {Geometry} geometry
 * @param {number} x
 * @param {{start: number, finest: number, isFine?: boolean, edges?: number[][], isDeadline?: boolean}} how
 */
export function snap(geometry, x, { start, finest, isFine, edges = [], isDeadline }) {
  const at = geometry.timeAt(x);
  if (isFine) return onGrid(at, start, finest);
  const isPassed = (/** @type {number[]} */ [, after]) => geometry.xOf(after) + 1 < x;
  const earliest = edges.findLast(isPassed)?.[1] ?? -Infinity;
  const latest = edges.find((edge) => !isPassed(edge))?.[0] ?? Infinity;
  const away = (/** @type {number} */ time) => (Number.isFinite(time) ? Math.abs(geometry.xOf(time) - x) : Infinity);
  const nearest = away(earliest) < away(latest) ? earliest : latest;
  if (away(nearest) <= ROOM) return nearest;
  const isNear = (/** @type {number} */ time) => away(time) <= ROOM && time <= geometry.timeAt(Infinity);
  const units = UNITS.filter((unit) => unit > finest);
  const rounded = units.map((unit) => onGrid(at, start, unit)).find(isNear) ?? onGrid(at, start, finest);
  return Math.min(Math.max(isDeadline ? rounded : nearDeadline(geometry, x, rounded, finest), earliest), latest);
}

/**
 * @param {Geometry} geometry
 * @param {number} x
 * @param {number} rounded the time if no deadline is near
 * @param {number} finest see finestUnit
 */
function nearDeadline(geometry, x, rounded, finest) {
  const [deadline] = geometry.deadlines.filter((one) => Math.abs(one.x - x) <= BESIDE).sort((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x));
  if (!deadline) return rounded;
  const away = x - deadline.x;
  if (Math.abs(away) <= ON) return deadline.at;
  const isOnOtherUnit = Math.abs(geometry.xOf(rounded) - x) <= ON && Math.abs(away) > 2 * ON;
  return isOnOtherUnit ? rounded : deadline.at + Math.sign(away) * finest;
}
