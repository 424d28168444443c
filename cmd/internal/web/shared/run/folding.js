// Which capitals and plans have a row of their own, which share one, and which have none until a click.

import { marksOf } from "./layout.js";

/** @import {Plan, Run} from "./types.js" */

export const FEW_ROWS = 8;
const CROWD = 30;
const FEW_PLANS = 4;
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

/**
 * plansOf returns the plans that have a bar. Of many rounds, such as aid-1 to aid-20, these are the first few, the last,
 * the first with each outcome, and the chosen one.
 * @param {Run} run
 * @param {string | undefined} chosen
 * @param {boolean} showsAll
 * @returns {Plan[]}
 */
export function plansOf(run, chosen, showsAll) {
  /** @type {Plan[]} */
  const all = run.plansAt(Infinity);
  if (showsAll || all.length <= FEW_PLANS + 1) return all;
  /** @type {Map<string, Plan[]>} */
  const series = new Map();
  for (const one of all) {
    const name = one.plan.replace(/-\d+$/, "-");
    if (!series.has(name)) series.set(name, []);
    series.get(name)?.push(one);
  }
  const shown = new Set([...series.values()].flatMap((rounds) => {
    const outcomes = rounds.map(({ badge, byFault }) => `${badge} ${byFault}`);
    const firsts = [...new Set(outcomes)].map((outcome) => rounds[outcomes.indexOf(outcome)]);
    const most = Math.max(firsts.length, Math.floor(FEW_PLANS / series.size));
    return [...new Set([...firsts, ...rounds.slice(-1), ...rounds])].slice(0, most);
  }));
  return all.filter((one) => shown.has(one) || one.plan === chosen);
}
