// What a node holds, and what its client has been told.

import { h } from "../../../shared/dom.js";
import { sign } from "../../../shared/outcome.js";

/** @typedef {{buffer: string, standing: string, answers: string[]}} Truce */
/** @typedef {{serial: number, what: string, fate: string, why?: string, value?: Truce}} Request */
/** @typedef {{holds?: Truce, move?: Request, read?: Request}} Local */

/** @type {Record<string, string>} */
const SIGNS = { open: "open", stopped: "no", adopted: "yes", consent: "yes", veto: "no" };

/** @param {Truce} [truce] */
export function wordsOfState(truce) {
  return truce ? `${truce.buffer} · ${truce.standing}` : "nothing";
}

/**
 * heldBy returns the end of a node's row.
 * @param {Local} node
 */
export function heldBy({ holds }) {
  return h("span.stage-holds", {}, holds ? [h("b", {}, holds.buffer), h("span", {}, " · "), h("span.stage-standing", {}, holds.standing)] : "nothing");
}

/**
 * @param {import("./stage.js").Frame} frame
 * @param {number} chosen
 */
export function clientOf({ nodes }, chosen) {
  const { name, holds } = nodes[chosen];
  const requests = requestsOf(nodes[chosen]);
  const state = holds ? `${name}'s state: buffer = ${holds.buffer}` : `${name}'s state machine is empty`;
  return [
    h("p", {}, h("b", {}, state), holds && [h(`span.badge.${SIGNS[holds.standing]}`, {}, holds.standing), h("small", {}, "All must consent.")]),
    h("ul", {}, nodes.map((node, c) => answerOf(node.name, holds?.answers[c] ?? ""))),
    h("div.stage-requests", {}, requests.length ? requests : `${name}'s client has no request yet.`),
  ];
}

/** @param {import("./stage.js").StageNode} node */
export function requestsOf({ name, move, read }) {
  return [move, read].filter(Boolean).sort((a, b) => a.serial - b.serial).map((r) => lineOf(name, r));
}

/**
 * @param {string} name
 * @param {string} answer
 */
function answerOf(name, answer) {
  const mark = answer === "abstain" ? h("i.sign.unsure", { "aria-hidden": "true" }, "–") : sign(SIGNS[answer]);
  return h("li", {}, mark, name, h("span.sr", {}, `: ${answer || "no response"}`));
}

/**
 * @param {string} name
 * @param {Request} request
 */
function lineOf(name, { serial, what, fate, why, value }) {
  const told = value ? wordsOfState(value) : fate;
  return h("div", {}, `${name}'s request ${serial}, ${what}: `, h("b", {}, told), why && ` (${why})`);
}
