// Raft without one rule: the label that names the rule, and what the cards say instead.

import { h, put } from "../../../shared/dom.js";

/** @typedef {{id: string, label: string, about: string}} Switch */
/** @typedef {import("./stage.js").Message["fields"]} Fields */
/** @typedef {{fields?: Fields, request?: Fields, from?: string, to?: string}} Context of a message; a node has none */

export const NEEDS_ALL_RULES = "Snapshots and changes of members are unavailable while a rule is off.";

export class RuleLabel {
  constructor() {
    /** @type {Switch[]} */
    this.switches = [];
    this.el = h("p.stage-rule", { hidden: true });
  }

  /** @param {import("./stage.js").Frame[]} shown the steps that the reader sees as one */
  show(shown) {
    const { without, violates } = shown[shown.length - 1];
    const off = this.switches.find(({ id }) => id === without);
    this.el.hidden = !off;
    this.el.classList.toggle("waived", shown.some((frame) => frame.waived));
    this.el.classList.toggle("violated", Boolean(violates));
    put(this.el, off && [h("b", {}, `${off.label}. `), off.about]);
  }
}

/** @type {Record<string, string>} the caption of what a node keeps on a disk that is faulty, by rule */
export const FAULTY_DISKS = {
  storage: "On a faulty disk: a crash can wipe entries",
  vote: "On a faulty disk: a crash wipes votedFor",
};

/** @param {Context} context */
function comparisonOfLogs({ fields, from, to }) {
  return `The term of ${from}'s last log entry. ${to} refuses if its own last entry is from a later term than ` +
    `${fields.lastLogTerm}. With a rule off, this does not ensure that a leader has every committed entry.`;
}

/** @param {string} reasons for which a voter still refuses, besides a later term */
function refusalOfVote(reasons) {
  return `A node refuses if it is in a later term, ${reasons}. The response does not say which.`;
}

/**
 * The meanings that a missing rule changes, by rule and field. Where a function returns false, the usual meaning holds.
 * @type {Record<string, Record<string, (context: Context) => string | false>>}
 */
const FAULTY_MEANINGS = {
  restriction: {
    lastLogTerm: ({ from, to }) => `The term of ${from}'s last log entry. ${to} ignores it here, so a candidate can win ` +
      "without a committed entry. With the election restriction, a voter refuses if its own last entry is from a later term.",
    lastLogIndex: ({ from, to }) => `${from}'s last log index. ${to} ignores it here. With the election restriction, ` +
      "a voter refuses if both logs end in the same term and its own is longer.",
    voteGranted: ({ fields }) => !fields.voteGranted &&
      `${refusalOfVote("or has voted for another node in this term")} Here, it does not compare logs.`,
    commitIndex: () => "The highest entry that this node knows to be committed. After a crash it is 0. " +
      "Without the election restriction, a later leader may lack a committed entry.",
  },
  consistency: {
    prevLogTerm: ({ fields, from, to }) => `The term of ${from}'s entry ${fields.prevLogIndex}. ${to} ignores it here, ` +
      `and accepts any entry ${fields.prevLogIndex} of its own, even if another leader put a different one there.`,
    success: ({ fields, request, from, to }) => {
      if (fields.term > request.term) return false;
      return fields.success
        ? `${from} accepted the request without checking prevLogTerm. So this does not show that its log agrees with ${to}'s.`
        : `${from} had no entry ${request.prevLogIndex}. A leader that receives this lowers its nextIndex and retries.`;
    },
    NoRetryBackoff: () => "True if the follower had no entry at prevLogIndex. The leader then retries immediately.",
    matchIndex: () => "The highest index that a follower has acknowledged. The leader counts it towards a majority. " +
      "Without the check of prevLogTerm, the follower's entries up to there may differ from the leader's.",
    lastLogTerm: comparisonOfLogs,
  },
  storage: {
    log: () => "The indexes of its entries. Raft saves them before the node responds. " +
      "This node acknowledges them first, and a crash loses those that it never knew to be committed.",
    commitIndex: () => "The highest entry that this node knows to be committed. After a crash it is 0. " +
      "Here, a crash can wipe a committed entry from a node that has not yet learned of the commit.",
    matchIndex: () => "The highest index that a follower has acknowledged. The leader counts it towards a majority, " +
      "even if the follower has since lost those entries in a crash.",
    success: ({ fields, from, to }) => fields.success && `${from} acknowledged the request, and ${to} counts on its copy. ` +
      `But a crash loses the entries that ${from} never knew to be committed.`,
    lastLogTerm: comparisonOfLogs,
  },
  vote: {
    votedFor: () => "The candidate it voted for in currentTerm, as far as it remembers. Raft needs this to survive a crash. " +
      "This disk loses it, so the node can vote twice in a term.",
    candidateId: ({ to }) => `The candidate requesting the vote. If ${to} grants the vote, it stores this as votedFor, ` +
      "and refuses all others in this term until a crash wipes the vote.",
    voteGranted: ({ fields, from }) => (fields.voteGranted
      ? `${from} granted this vote, but its disk loses votes in a crash. It can then vote again in the same term.`
      : refusalOfVote("remembers a vote for another node in this term, or has a more up-to-date log")),
    lastLogTerm: comparisonOfLogs,
  },
};

/**
 * meaningsWithout replaces the meanings that need a missing rule, and keeps their order.
 * @param {string | undefined} rule
 * @param {Record<string, string>} meanings
 * @param {Context} [context]
 * @returns {Record<string, string>}
 */
export function meaningsWithout(rule, meanings, context = {}) {
  const faulty = FAULTY_MEANINGS[rule] ?? {};
  return Object.fromEntries(Object.entries(meanings).map(([name, usual]) => [name, faulty[name]?.(context) || usual]));
}
