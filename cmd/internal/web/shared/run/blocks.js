// The upper part of the frame: a block for each plan, with its bar and the rows of what is at stake.

import { count } from "../dom.js";
import { widthOf, wrap } from "../labels.js";
import { plansOf } from "./folding.js";
import { extentOf, isUnfolded } from "./layout.js";

/** @import {Frame} from "./frame.js" */
/** @import {Run, Span, Stake, StakeRow} from "./types.js" */
/** @typedef {{key: string, name: string[], head: number, top: number, bottom: number}} Slot head is the top of its name */
/** @typedef {{plan: string, bar: Slot, rows: Slot[], others?: Slot, bottom: number}} Block */

export const BAR = 22; // px
export const LINE = 15; // px
export const PLAIN = 12; // the size of bold letters that are as wide as plain ones
export const BOLD = 13;
export const INDENT = 12; // px
export const PAD = 6; // px, at each end of a box
const STAIRS = 36; // px
const MOST_LINES = 3;
const WIDEST = 300; // px that a value can ask of the axis

/**
 * @param {Run} run
 * @param {string | undefined} plan
 * @returns {Stake | undefined}
 */
export const stakeOf = (run, plan) => run.course.stakes.find((stake) => stake.plan === plan);

/**
 * versionsOf returns the parts of a bar. The stages of a version share one.
 * @param {Run} run
 * @param {string} plan
 */
export function versionsOf(run, plan) {
  /** @type {Span[][]} */
  const groups = [];
  for (const span of run.course.spans.filter((one) => one.plan === plan)) {
    const last = groups.at(-1);
    if (last && last[0].kind === span.kind && last[0].version === span.version) last.push(span);
    else groups.push([span]);
  }
  return groups.map((stages) => {
    const [{ kind, version, from, fromOrder, words }] = stages;
    const { stage, words: latest } = stages[stages.length - 1];
    const reached = latest.slice(0, -1).map((state) => `· ${stage === stages[0].stage ? "" : "up to "}${state}`);
    const labels = kind === "open" ? [...[...reached, "open"].map((state) => `v${version} ${state}`), `v${version}`] : words;
    return { stages, span: { ...stages[stages.length - 1], from, fromOrder, words: labels } };
  });
}

/**
 * wantsOf says how wide the words need their spans to be.
 * @param {Run} run
 * @param {string | undefined} chosen
 * @param {number} room of the axis
 */
export function wantsOf(run, chosen, room) {
  const want = (/** @type {Span} */ span, text = "") => ({ span, px: Math.min(widthOf(text, BOLD), WIDEST, room / 3) + 2 * PAD + 2 });
  const rows = run.course.stakes.filter(({ plan }) => isUnfolded(run, chosen, plan)).flatMap((stake) => stake.rows);
  const parts = [...run.plans.keys()].flatMap((plan) => versionsOf(run, plan).map(({ span }) => span));
  const bands = run.course.bands.filter((band) => band.plan === chosen);
  const spans = [...parts, ...bands, ...rows.flatMap((row) => row.pieces ?? [])];
  const flags = rows.flatMap((row) => row.flags ?? []);
  return [...spans.map((span) => want(span, span.words.at(bands.includes(span) && room >= 2 * WIDEST ? -2 : -1))),
    ...flags.map((flag) => want(flag, flag.words.at(room < 2 * WIDEST ? -1 : 0)))];
}

/**
 * leftOfOthers returns where the terms without a row begin: at the proposal.
 * @param {Run} run
 * @param {string} plan
 * @param {import("./layout.js").Axis} axis
 */
export function leftOfOthers(run, plan, axis) {
  const first = run.course.spans.find((span) => span.plan === plan);
  return axis.xOf(first?.from ?? run.start, first?.fromOrder);
}

/**
 * othersOf returns the line of the terms without a row: as many as fit, and a count of the rest.
 * @param {Stake} stake
 * @param {number} width
 * @param {number} most lines
 */
export function othersOf({ others = [], more }, width, most) {
  const linesWith = (/** @type {number} */ n) => {
    const rest = n < others.length && count(others.length - n, more ? "unchanged term" : "more term");
    return wrap([...others.slice(0, n), rest, more && `${more} more that differ or are vetoed`].filter(Boolean).join(" · "), width, PLAIN);
  };
  let n = Math.min(others.length, 12);
  while (n > 0 && linesWith(n).length > most) n--;
  return linesWith(n);
}

/**
 * @param {StakeRow} row
 * @param {Frame} frame
 */
function heightOf({ pieces = [], flags, needed }, frame) {
  if (needed) return STAIRS;
  const lines = pieces.map((piece) => {
    const { left, right } = extentOf(piece, frame);
    return wrap(piece.words.at(-1) ?? "", right - left - 2 * PAD, BOLD).length;
  });
  const ofValues = Math.max(Math.min(pieces.length, 1), ...lines.filter((n) => n <= MOST_LINES));
  return (ofValues + (flags ? 1 : 0)) * LINE + 4;
}

/**
 * @param {Run} run
 * @param {Frame} frame
 * @param {number} y where the first begins
 * @returns {Block[]}
 */
export function blocksOf(run, frame, y) {
  const room = frame.isNarrow ? frame.width - INDENT : frame.left - 2 * INDENT;
  const slot = (/** @type {string} */ key, /** @type {string[]} */ name, /** @type {number} */ height) => {
    const head = y;
    const top = head + (frame.isNarrow ? name.length * LINE + 3 : 0);
    y = Math.max(top + height, head + name.length * LINE) + 2;
    return { key, name, head, top, bottom: y - 2 };
  };
  return plansOf(run, frame.plan, frame.isUnfolded).map(({ plan, title }) => {
    const stake = isUnfolded(run, frame.plan, plan) ? stakeOf(run, plan) : undefined;
    const bar = slot(plan, wrap(title, room, BOLD), BAR);
    const mostIfWide = stake?.more ? 1 : 2;
    const width = frame.width - leftOfOthers(run, plan, frame);
    const lines = stake ? othersOf(stake, width, frame.isNarrow ? MOST_LINES : mostIfWide).length : 0;
    const name = stake?.rows.some(({ key }) => key.startsWith("term ")) && !stake.more ? "Other terms" : "Terms";
    const others = lines ? slot("others", [name], lines * LINE) : undefined;
    const rows = (stake?.rows ?? []).map((row) => slot(row.key, wrap(row.name, room, PLAIN), heightOf(row, frame)));
    y += 3;
    return { plan, bar, rows, others, bottom: y };
  });
}
