// The Help dialog of the run view: instructions, and the legend of the timeline and the logs.

import { dialog } from "../dialog.js";
import { h, s } from "../dom.js";
import { shapeOf } from "./drawing.js";

/** @typedef {[unknown, string]} Key a sample or a word, and its meaning */

const sample = (/** @type {Element} */ shape) => s("svg", { width: 40, height: 20, viewBox: "-20 -10 40 20", "aria-hidden": "true" }, shape);
const mark = (/** @type {string} */ kind, look = "", isStruck = false) => sample(s(`g.move.${kind}${look}`, {}, shapeOf(kind, isStruck)));
const area = (/** @type {string} */ look) => sample(s(`rect.${look}`, { x: -18, y: -8, width: 36, height: 16, rx: 2 }));
const line = (/** @type {string} */ look, d = "M-18 0h36") => sample(s(`path.${look}`, { d }));

/** @returns {Key[]} */
function keysOfMoves() {
  return [
    [mark("text"), "A proposal or an amendment"],
    [mark("consent"), "A consent"],
    [mark("condition"), "A conditional consent"],
    [mark("object"), "A veto, an objection or a violation"],
    [mark("abstain"), "An abstention, or something held back or withdrawn"],
    [mark("pledge"), "A pledge or an extension"],
    [mark("other"), "Another move, such as a statement"],
    [mark("consent", ".hollow"), "A delayed or automatic move"],
    [mark("consent", "", true), "A move that was refused or abandoned"],
    [mark("consent", ".aside"), "A move on a plan other than the selected one"],
    [sample(s("g.move.consent", {}, shapeOf("consent", false, 4))), "Several moves of one kind. Click the mark to list them."],
    [sample(s("g.move.mixed", {}, shapeOf("mixed", false, 3))), "Several moves of different kinds"],
    [line("reaction", "M-18 0h34m-5 -4l5 4l-5 4"), "One move triggered another"],
    [area("veto-flag"), "A veto stands against this value"],
    [line("decision", "M0 -10v20"), "A deadline"],
    [area("phase.open"), "The vote is open"],
    [area("phase.adopted"), "The plan is adopted, but not in force"],
    [area("phase.in-force"), "The plan is in force"],
    [area("phase.failed"), "The plan has failed"],
    [area("phase.over"), "The plan has ended for another reason"],
    ["vetoed", "The plan had enough consents, but a veto stopped it"],
    ["rejected", "The votes that were cast defeated the plan, whatever the remaining voters might have done"],
    ["lapsed", "The deadline passed. The plan would have passed if the remaining voters had consented."],
  ];
}

/** @returns {Key[]} */
function keysOfNodes() {
  return [
    [line("leads"), "The node is the Raft leader"],
    [mark("of-node"), "The node times out, is made the leader, is read, or takes or installs a snapshot"],
    [line("waits"), "A move is waiting to be committed"],
    [area("copy"), "The node is behind: its copy of the plan is out of date"],
    [area("trouble.down"), "The node is down"],
    [area("trouble.wiped"), "The node is down, and has lost its disk"],
    [area("trouble.paused"), "The node is paused, and keeps its role"],
    [area("trouble.apart"), "The node is separated by a network partition"],
    [area("trouble.link.of-cut"), "A link is cut"],
    [area("trouble.link"), "A link is slow, lossy or held"],
    [area("trouble.stalled"), "The node has no quorum or no leader"],
    [area("unobserved"), "The live page was not observing the nodes"],
    ["★ ✕ ‖", "In the network diagram: the leader, a node that is down, and a paused node"],
  ];
}

/** @returns {Key[]} */
function keysOfLogs() {
  return [
    [[2, 3].map((term) => h(`i.box.sure.term-${term}`)), "The node knows that the entry is committed, or knew it before it crashed. The colour shows its Raft term."],
    [h("i.box.term-2"), "The node has stored the entry, but does not know whether it is committed"],
    [h("i.box.of-refused"), "The voting rules refused the entry's move"],
    [h("i.box.conflicts.term-2"), "The node is behind: another node has a different entry at this index"],
    [h("i.box.replaced", {}, h("s", {}, "2")), "The entry replaced one of Raft term 2"],
    [h("i.box.left-over"), "The entry was never committed, but remains below a snapshot"],
    ["term 2", "A Raft term: the number of an election. It is unrelated to the terms of a plan."],
    ["commit 9", "The node's commit index. It is kept in memory, so a crash resets it."],
    ["config", "The list of voting nodes"],
    ["charter", "The initial configuration: the capitals and their voting rules"],
    ["no-op", "A new leader's empty entry, which commits all earlier entries"],
    ["barrier", "An empty entry that the leader uses to wait until all earlier entries are applied"],
    ["pre-vote", "The node checks whether it could win a Raft election before starting one"],
    ["Raft non-voter", "The node replicates the log but does not count towards a quorum"],
  ];
}

/**
 * @param {string} title
 * @param {string} look the class that gives the samples their styles
 * @param {Key[]} keys
 */
function legend(title, look, keys) {
  return [h("h3", {}, title), h(`ul.legend-keys.${look}`, {}, keys.map(([key, meaning]) => h("li", {}, h("b", {}, key), meaning)))];
}

/**
 * @param {import("./types.js").Run} run
 * @param {string[]} more the instructions of an editor
 */
export function showHelp(run, more = []) {
  const instructions = [
    ...more,
    `Click ${run.political ? "a move" : "a move, a fault or a log entry"} for its details, or use Tab and Enter. Escape closes them.`,
    "Click the timeline to go to that time. The arrow keys go back and forward, and Space plays the run.",
    "Click a term's value for that version's terms, a vote for its reason, and a plan's name for all its moves.",
    "The time axis is not to scale: quiet periods are shortened.",
  ];
  const ofNodes = !run.political && [legend("Nodes", "timeline", keysOfNodes()), legend("Raft logs", "logs", keysOfLogs())];
  dialog("Help", h("div.run-view.run-help", {}, h("ul.instructions", {}, instructions.map((text) => h("li", {}, text))),
    legend("Moves and votes", "timeline", keysOfMoves()), ofNodes));
}
