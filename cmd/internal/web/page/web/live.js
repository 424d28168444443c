// What is wrong with the nodes of a running conference.

import { and, h, setText } from "../../shared/dom.js";
import { DOWN } from "../../shared/model.js";

const MOST_LINKS = 2; // that are named

/** Trouble says who is cut off, down or unable to write: above the plan, and in each row.
    Otherwise a capital that cannot answer would look like one that does not want to. */
export class Trouble {
  constructor() {
    this.el = h("p.notice.trouble", { role: "status", hidden: true });
  }

  /** @param {import("../../shared/model.js").Run} run
      @param {number} t Raft time
      @param {import("../../shared/run/answers.js").Answers} answers */
  show(run, t, answers) {
    const reach = run.reach.at(t);
    const cutOff = new Set(reach?.cut_off);
    // Before the page has first heard of the machines, all seem down.
    const down = run.capitals.filter((_, c) => reach && run.role[c].at(t)[0] === DOWN);
    const paused = run.capitals.filter((_, c) => run.pausedAt(t).includes(c));
    const apart = run.capitals.filter((capital, c) => cutOff.has(c) && !down.includes(capital));
    const names = (/** @type {{name: string}[]} */ list) => list.map((c) => c.name).join(", ");
    const sentences = paused.length ? [`Paused: ${names(paused)}.`] : [];
    const separated = apart.filter((capital) => run.linesAt(t).some(({ from }) => run.capitals[from] === capital));
    if (separated.length) sentences.push(`Separated by a network partition: ${names(separated)}.`);
    const impaired = run.capitals.filter((_, c) => reach?.impaired?.includes(c));
    if (impaired.length) sentences.push(`Slow or lossy links: ${names(impaired)}.`);
    const links = cutLinks(run, t, separated);
    if (links.length > MOST_LINKS) sentences.push(`${links.length} links are cut.`);
    else sentences.push(...links.map((ends) => `The link between ${ends} is cut.`));
    if (down.length === 1) sentences.push(`${down[0].name}'s node is down.`);
    if (down.length > 1) sentences.push(`These nodes are down: ${and(down.map((c) => c.name))}.`);
    const unwritten = run.capitals.filter((_, c) => reach?.disk_error?.includes(c));
    if (unwritten.length) sentences.push(`Could not write to the disk, which may be full: ${names(unwritten)}.`);
    const voters = run.capitals.filter((_, c) => run.votes(c, t));
    const tooFew = 2 * voters.filter((c) => !down.includes(c) && !paused.includes(c)).length <= voters.length;
    const leaderless = !tooFew && run.leader(t) < 0 && run.linesAt(t).length > 0;
    if (reach?.blocked) sentences.push("No leader can be elected, so moves cannot be committed.");
    else if (tooFew) sentences.push("Moves cannot be committed without a quorum.");
    else if (reach?.near_limit) sentences.push("Moves may fail.");
    else if (apart.length && !reach.majority.length) sentences.push("No node can reach a quorum, so moves cannot be committed.");
    else if (leaderless) sentences.push("Broken links are preventing a leader election, so moves cannot be committed.");
    const text = sentences.join(" ");
    this.el.hidden = !text;
    setText(this.el, text);
    answers.troubles = new Map([...unwritten.map((c) => [c.id, "disk error"]), ...apart.map((c) => [c.id, "no quorum"]),
      ...down.map((c) => [c.id, "node is down"]), ...paused.map((c) => [c.id, "node is paused"])]);
  }
}

/**
 * cutLinks names the ends of each cut link that a partition does not explain.
 * @param {import("../../shared/model.js").Run} run
 * @param {number} t
 * @param {object[]} apart the capitals that are separated
 */
function cutLinks(run, t, apart) {
  const pairs = run.linesAt(t).filter(({ cut }) => cut).map(({ from, to }) => [Math.min(from, to), Math.max(from, to)]);
  const unexplained = pairs.filter((pair) => !pair.some((c) => apart.includes(run.capitals[c])));
  return [...new Set(unexplained.map((pair) => and(pair.map((c) => run.name(c)))))];
}
