// What each field of a message or a node means. The names are those of figure 2 of the Raft paper.

import { and } from "../../../internal/web/dom.js";

/** @typedef {import("./stage.js").Message} Message */
/** @typedef {{first: number, last: number, term: number}} Stretch */

/**
 * span writes the indexes from one to another.
 * @param {number} first
 * @param {number} last
 */
export function span(first, last) {
  return first === last ? String(first) : `${first}–${last}`;
}

/**
 * meaningsOf explains the fields of a message. The one that tells most comes first.
 * @param {Message} message
 * @param {Message | undefined} request the one that it answers
 * @param {string} from
 * @param {string} to
 * @returns {Record<string, string>}
 */
export function meaningsOf({ kind, fields }, request, from, to) {
  if (kind === "AppendEntries") return request ? ofAppendAnswer(fields, request.fields, from, to) : ofAppend(fields, from, to);
  if (kind === "RequestVote") return request ? ofVoteAnswer(fields, from) : ofVote(fields, from, to);
  return { move: `This is no message of Raft. ${from} acts as a client, and sends its request to the node that it takes for the leader. ` +
    "In the paper, the leader answers once it has applied the entry. Here the sender's own node does." };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 * @param {string} to
 */
function ofAppend({ prevLogIndex, prevLogTerm, entries }, from, to) {
  const check = `${to} accepts this only if its own entry ${prevLogIndex} is of term ${prevLogTerm}. The index alone is not enough: ` +
    "another leader may have put another entry there. With the same index and term, both logs agree up to there.";
  const heartbeat = "None: this is a heartbeat, and it is checked like any AppendEntries. hashicorp/raft also sends bare heartbeats, " +
    "with 0 for prevLogIndex, prevLogTerm and leaderCommit. The visualizer leaves those out.";
  const storing = "A follower appends those that it lacks, and deletes only from an entry whose term differs.";
  const telling = entries.length
    ? { prevLogTerm: check, entries: `It has ${entriesIn(entries)}. ${storing}` }
    : { entries: heartbeat, prevLogTerm: check };
  return {
    ...telling,
    term: `${from}'s currentTerm when it sent this. ${to} refuses the message if it is in a later term. If it is in an earlier one, it takes this term.`,
    leaderId: `So ${to} knows who leads, and where to send a move.`,
    prevLogIndex: `The entry just before the new ones: ${from}'s nextIndex for ${to} when it sent this, minus 1. ` +
      `${to} refuses the message if its log has no entry ${prevLogIndex}.`,
    leaderCommit: `${from}'s commitIndex when it sent this. Only this tells a follower what is committed. It raises its own commitIndex to it, ` +
      "but at most to the message's last entry, since later ones may differ from the leader's (in hashicorp/raft: to its log's last entry).",
  };
}

/** @param {Stretch[]} entries */
function entriesIn(entries) {
  const [oldest, newest] = [entries[0], entries[entries.length - 1]];
  if (entries.length > 3) return `entries ${span(oldest.first, newest.last)} of terms ${span(oldest.term, newest.term)}`;
  return and(entries.map(({ first, last, term }) => `${first === last ? "entry" : "entries"} ${span(first, last)} of term ${term}`));
}

/**
 * @param {Message["fields"]} fields
 * @param {Message["fields"]} request
 * @param {string} from
 * @param {string} to
 */
function ofAppendAnswer({ term, success }, request, from, to) {
  const last = request.entries.at(-1)?.last ?? request.prevLogIndex;
  const yes = `After handling the request, ${from}'s log agreed with ${to}'s up to entry ${last}. The answer does not say that number: ` +
    "a leader knows from its own request how far matchIndex can rise.";
  const no = term > request.term
    ? `The request was of term ${request.term}, and ${from} was in term ${term} already. So it did not look at its log.`
    : `${from} had no entry ${request.prevLogIndex} of term ${request.prevLogTerm}. A leader that reads this lowers its nextIndex, and tries again.`;
  return {
    success: success ? yes : no,
    term: `${from}'s currentTerm when it answered. A leader that reads a later term than its own steps down. ` +
      "In the paper it also takes that term; in hashicorp/raft it keeps its own.",
    LastLog: `Where ${from}'s log ended before it handled the request. After a refusal, the paper's leader lowers nextIndex by 1, or by a term (§5.3). ` +
      "That of hashicorp/raft goes to LastLog + 1 at once, if this is lower.",
    NoRetryBackoff: "True if the check of prevLogIndex and prevLogTerm has failed. The leader then tries again without a pause.",
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 * @param {string} to
 */
function ofVote({ lastLogIndex, lastLogTerm }, from, to) {
  return {
    lastLogTerm: `The term in which ${from}'s log ended. ${to} refuses if its own last entry is of a later term than ${lastLogTerm}, ` +
      "however long the logs are. So a leader has all entries that were committed in earlier terms.",
    lastLogIndex: `Where ${from}'s log ended. This counts only if both logs end in the same term: then ${to} refuses if its own goes beyond ${lastLogIndex}.`,
    term: `The term that ${from} wants to lead. ${to} refuses if it is in a later term. If it is in an earlier one, it takes this term, even if it refuses.`,
    candidateId: `Who asks. If ${to} grants the vote, it stores this as votedFor, and refuses all others in this term.`,
    LeadershipTransfer: "The visualizer sets this in each request. " +
      "Otherwise a voter of hashicorp/raft refuses while it knows a leader, which figure 2 does not have.",
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 */
function ofVoteAnswer({ voteGranted }, from) {
  return {
    voteGranted: voteGranted
      ? `${from} has stored this vote on its disk before it answered. The vote counts only in the election that has asked for it.`
      : "A node refuses if it is in a later term, has voted for another node in this term, or has a more up-to-date log. The answer does not say which.",
    term: `${from}'s currentTerm when it answered. A candidate that reads a later term than its own takes it, and is a follower again.`,
  };
}

/** @type {Record<string, string>} */
export const NODE_MEANINGS = {
  commitIndex: "The highest entry that this node knows to be committed. After a crash it is 0, but the entries stay committed. " +
    "A new leader learns it only by committing an entry of its own term: so it begins with a no-op.",
  lastApplied: "The highest entry that the node has handed to its state machine. It follows commitIndex, on the stage within the same step. " +
    "After a crash, the state machine is empty, and all entries are applied again.",
  currentTerm: "The latest term that the node has taken. " +
    "It is on disk, because a node that forgot it could follow a deposed leader, or vote again in an old term.",
  votedFor: "Who has its vote in currentTerm; a new term begins with none. It is on disk, because a node that forgot it could vote twice in a term, " +
    "and two leaders could be elected.",
  log: "The indexes of its entries. They are on disk before the node answers, because the leader counts this copy towards a majority.",
};

/** @type {Record<string, string>} */
export const LEADER_MEANINGS = {
  matchIndex: "Up to here, a follower has confirmed the leader's log. It starts at 0, and only rises. " +
    "An entry of the leader's own term is committed once a majority of the nodes, with the leader, has reached it.",
  nextIndex: "The entry to send next. It is a guess: it starts after the log with which the leader was elected, " +
    "goes back with a refusal, and rises with a success. So it can be too high, and cannot decide a commit.",
};

/** @type {Record<string, string>} */
export const FAULTY_MEANINGS = {
  votedFor: "Who has its vote in currentTerm, as far as it remembers. Raft needs this to survive a crash. " +
    "This disk loses it, so the node can vote twice in a term.",
};
