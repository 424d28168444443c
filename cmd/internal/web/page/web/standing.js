// What the control panel keeps in sight: dropped moves, the votes that were not recorded, and the terms in force.

import { h } from "../../shared/dom.js";

/** @import {Mark, Run, Terms} from "../../shared/run/types.js" */
/** @typedef {{capital: number, directory: string, moves: number}} SetAside a record with dropped moves */

/** @type {Record<string, string>} */
const VOTES = { consent: "consent to", object: "objection to", veto: "veto of", abstain: "abstention on" };

/** @param {Run} run */
export function standingOf(run) {
  /** @type {Terms} */
  const { rows } = run.terms.at(Infinity);
  const lost = lostVotes(run).map(({ lane, verb, plan, version }) => {
    const title = run.plans.get(plan)?.at(Infinity).title ?? plan;
    const subject = version ? `${title} v${version}` : title;
    return h("p.lost", {}, `${run.name(lane)}'s ${VOTES[verb]} ${subject} is not in the record.`);
  });
  const terms = rows.map(({ term, value, agreement, notBound }) => {
    const source = notBound ? `${agreement}; does not bind ${notBound}` : agreement;
    return h("li", {}, `${term}: ${value} `, h("span.sub", {}, `(${source})`));
  });
  /** @type {SetAside[]} */
  const setAside = run.reach.at(Infinity)?.set_aside ?? [];
  const dropped = setAside.map((record) => droppedNotice(run, record));
  return [dropped, lost, terms.length > 0 && [h("h2", {}, "Terms in force"), h("ul", {}, terms)]];
}

/**
 * @param {Run} run
 * @param {SetAside} record
 */
function droppedNotice(run, { capital, directory, moves }) {
  const count = moves === 1 ? "1 move" : `${moves} moves`;
  return h("p.lost", {}, `${run.name(capital)}'s node has set aside a record with ${count} that the cluster lacks. `,
    h("span.sub", {}, `This notice stays until you move or delete that record's directory: ${directory}`));
}

/**
 * lostVotes returns each capital's last vote on each plan if that is not in the record, the newest first.
 * @param {Run} run
 */
function lostVotes(run) {
  /** @type {Map<string, Mark>} */
  const last = new Map();
  for (const mark of run.course.marks) {
    if (mark.verb in VOTES) last.set(`${mark.lane} ${mark.plan}`, mark);
  }
  return [...last.values()].filter((mark) => mark.givenUp).sort((a, b) => b.at - a.at);
}
