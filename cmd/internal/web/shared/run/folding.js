// Which capitals have a row of their own, which share one, and which have none until a click.

import { marksOf } from "./layout.js";

/** @import {Plan, Run} from "./types.js" */

export const FEW_ROWS = 8;
const CROWD = 30;
const USUAL = ["consent", "abstain", "object", "pledge"];

/**
 * rowsOf returns the capitals of each row, in the order of the file. Of a crowd, only those that the last headline names have one.
 * @param {Run} run
 * @param {string | undefined} plan
 * @param {boolean} showsAll
 * @returns {number[][]}
 */
export function rowsOf(run, plan, showsAll) {
  const all = [...run.capitals.keys()];
  /** @type {Plan | undefined} */
  const last = run.plans.get(plan)?.at(Infinity);
  const isNamed = (/** @type {number} */ c) => last?.named?.includes(run.capitals[c].id);
  if (all.length > CROWD && !showsAll) return all.filter(isNamed).slice(0, CROWD).map((c) => [c]);
  if (all.length <= FEW_ROWS || showsAll || !last) return all.map((c) => [c]);
  const marks = marksOf(run, plan);
  const rows = new Map();
  for (const c of all) {
    const answer = last.parties.find(({ id }) => id === run.capitals[c].id)?.word;
    const own = marks.filter((mark) => mark.lane === c);
    const spans = run.course.spans.filter((span) => span.lanes?.includes(c));
    const ofNode = [...spans, ...run.course.bands.filter((band) => band.lane === c)].map(({ from, to, words }) => [from, to, words]);
    if (!answer && !own.length && !ofNode.length) continue;
    const isUsual = own.every((mark) => mark.kind === "move" && USUAL.includes(mark.verb ?? "") && !mark.conditional && !mark.refused);
    const key = isUsual ? JSON.stringify([answer, ofNode, own.map((mark) => `${mark.verb} ${mark.plan} ${mark.words}`).sort()]) : c;
    rows.set(key, [...rows.get(key) ?? [], c]);
  }
  return [...rows.values()];
}
