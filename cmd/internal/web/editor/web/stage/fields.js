// What each field of a message or a node means. The names are those of figures 2 and 13 of the Raft paper.

import { and } from "../../../shared/dom.js";
import { contentsOf, snapshotOf } from "./snapshots.js";

/** @typedef {import("./stage.js").Frame} Frame */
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
 * @param {import("./stage.js").Arrow} arrow
 * @param {Frame} frame
 * @returns {Record<string, string>}
 */
export function meaningsOf({ kind, fields, snapshot }, request, arrow, frame) {
  const [from, to] = [frame.nodes[arrow.from].name, frame.nodes[arrow.to].name];
  if (kind === "AppendEntries") {
    if (request) return ofAppendAnswer(fields, request.fields, from, to);
    return ofAppend(fields, from, to, snapshotOf(frame, arrow.to));
  }
  if (kind === "RequestVote") {
    const hasSnapshots = [arrow.from, arrow.to].some((c) => snapshotOf(frame, c).index > 0);
    return request ? ofVoteAnswer(fields, from) : ofVote(fields, from, to, hasSnapshots);
  }
  if (kind === "InstallSnapshot") {
    return request ? ofSnapshotAnswer(fields, request.fields, from) : ofSnapshot(fields, from, to, contentsOf(snapshot, frame));
  }
  return { move: `This is not a Raft message. ${from} acts as a client and sends its request to the node that it believes is leader. ` +
    "In the paper, the leader responds once it has applied the entry. Here the sender's own node does." };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 * @param {string} to
 * @param {import("./snapshots.js").Snapshot} snapshot the receiver's
 */
function ofAppend({ prevLogIndex, prevLogTerm, entries }, from, to, snapshot) {
  const isCovered = snapshot.index > 0 && prevLogIndex <= snapshot.index;
  const standIn = `${to} has discarded entry ${prevLogIndex}, but its snapshot of ${span(1, snapshot.index)} stands in for it`;
  const standInTerm = prevLogIndex === snapshot.index
    ? `${standIn}, with lastIncludedTerm ${snapshot.term}.`
    : `${standIn}. That entry is committed, so every leader from then on has the same one.`;
  const reason = "The index alone is not enough: " +
    "another leader may have put a different entry there. With the same index and term, both logs agree up to that point.";
  const check = `${to} accepts this only if its own entry ${prevLogIndex} is from term ${prevLogTerm}. ` +
    (isCovered ? standInTerm : reason);
  const heartbeat = "None: this is a heartbeat, and it is checked like any AppendEntries. hashicorp/raft also sends bare heartbeats, " +
    "with 0 for prevLogIndex, prevLogTerm and leaderCommit. The visualizer leaves those out.";
  const storing = "A follower appends any entries it is missing, and truncates its log only where an entry's term differs.";
  const telling = entries.length
    ? { prevLogTerm: check, entries: `It has ${entriesIn(entries)}. ${storing}` }
    : { entries: heartbeat, prevLogTerm: check };
  return {
    ...telling,
    ...ofLeader(from, to),
    prevLogIndex: `The entry just before the new ones: ${from}'s nextIndex for ${to} when it sent this, minus 1. ` +
      (isCovered ? `${standIn}.` : `${to} rejects the message if its log has no entry ${prevLogIndex}.`),
    leaderCommit: `${from}'s commitIndex when it sent this. This is how a follower learns what is committed. ` +
      `It raises its commitIndex to match, ` +
      "but no further than the message's last entry, since later ones may differ from the leader's (in hashicorp/raft: " +
      "its log's last entry).",
  };
}

/**
 * @param {string} from
 * @param {string} to
 */
function ofLeader(from, to) {
  return {
    term: `${from}'s currentTerm when it sent this. ${to} rejects the message if it is in a later term. ` +
      `If it is in an earlier one, it adopts this term.`,
    leaderId: `Tells ${to} who the leader is, and so where to send moves.`,
  };
}

/** @param {string} from */
function followersTerm(from) {
  return `${from}'s currentTerm when it responded. A leader that sees a later term than its own steps down. ` +
    "In the paper it also adopts that term; in hashicorp/raft it keeps its own.";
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
  const yes = `After handling the request, ${from}'s log agreed with ${to}'s up to entry ${last}. ` +
    `The response does not include that index: ` +
    "a leader knows from its own request how far matchIndex can rise.";
  const no = term > request.term
    ? `The request was from term ${request.term}, but ${from} was already in term ${term}, so it did not check its log.`
    : `${from} had no entry ${request.prevLogIndex} from term ${request.prevLogTerm}. ` +
      `A leader that receives this lowers its nextIndex and retries.`;
  return {
    success: success ? yes : no,
    term: followersTerm(from),
    LastLog: `Where ${from}'s log ended before it handled the request. ` +
      `After a rejection, the paper's leader lowers nextIndex by 1, or by a term (§5.3). ` +
      "In hashicorp/raft, it jumps straight to LastLog + 1 if that is lower.",
    NoRetryBackoff: "True if the prevLogIndex and prevLogTerm check failed. The leader then retries immediately.",
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 * @param {string} to
 * @param {boolean} hasSnapshots whether the candidate or the voter has one
 */
function ofVote({ lastLogIndex, lastLogTerm }, from, to, hasSnapshots) {
  const standIn = hasSnapshots ? " An empty log ends where its snapshot does." : "";
  return {
    lastLogTerm: `The term of ${from}'s last log entry. ` +
      `${to} refuses if its own last entry is from a later term than ${lastLogTerm}, ` +
      "regardless of log length. This ensures that a leader has every entry committed in earlier terms." + standIn,
    lastLogIndex: `${from}'s last log index. It matters only if both logs end in the same term: ` +
      `then ${to} refuses if its own goes beyond ${lastLogIndex}.${standIn}`,
    term: `The term that ${from} wants to lead. ${to} refuses if it is in a later term. ` +
      `If it is in an earlier one, it adopts this term, even if it refuses. ` +
      "In hashicorp/raft, it does so only if it counts the candidate as a member.",
    candidateId: `The candidate requesting the vote. If ${to} grants the vote, it stores this as votedFor, ` +
      `and refuses all others in this term.`,
    LeadershipTransfer: "The visualizer sets this in each request. " +
      "Without it, a hashicorp/raft voter refuses as long as it knows of a leader. Figure 2 has no such rule.",
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 */
function ofVoteAnswer({ voteGranted }, from) {
  return {
    voteGranted: voteGranted
      ? `${from} saved this vote to disk before responding. The vote counts only in the election it was requested for.`
      : "A node refuses if it is in a later term, has voted for another node in this term, has a more up-to-date log, " +
        "or (in hashicorp/raft) does not count the candidate as a member. The response does not say which.",
    term: `${from}'s currentTerm when it responded. A candidate that sees a later term than its own adopts it and becomes a follower.`,
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {string} from
 * @param {string} to
 * @param {string} contents of the snapshot
 */
function ofSnapshot({ lastIncludedIndex, lastIncludedTerm }, from, to, contents) {
  return {
    lastIncludedIndex: `The snapshot replaces all entries up to and including ${lastIncludedIndex}. ` +
      `${from} sends it because it has discarded the entry at its nextIndex for ${to}.`,
    lastIncludedTerm: `If ${to}'s entry ${lastIncludedIndex} is from term ${lastIncludedTerm}, it keeps the entries after it. ` +
      "Otherwise, installing the snapshot discards its whole log.",
    data: `${contents} hashicorp/raft sends no chunks, so it lacks the paper's fields offset and done.`,
    ...ofLeader(from, to),
  };
}

/**
 * @param {Message["fields"]} fields
 * @param {Message["fields"]} request
 * @param {string} from
 */
function ofSnapshotAnswer({ term }, request, from) {
  return {
    Success: term > request.term
      ? `The request was from term ${request.term}, but ${from} was already in term ${term}, so it installed nothing.`
      : `${from}'s state included entry ${request.lastIncludedIndex} when it responded. The paper's response has only the term.`,
    term: followersTerm(from),
  };
}

/**
 * meaningsWith explains the fields of a node that a snapshot changes.
 * @param {import("./snapshots.js").Snapshot} snapshot
 * @param {Frame} frame
 */
export function meaningsWith(snapshot, frame) {
  const { index, term } = snapshot;
  return {
    snapshot: `lastIncludedIndex ${index}, lastIncludedTerm ${term}. ${contentsOf(snapshot, frame)}`,
    log: "The entries after its snapshot.",
    commitIndex: "The highest entry that this node knows to be committed. " +
      `After a crash it starts at ${index}, since a snapshot covers only committed entries.`,
    lastApplied: `The highest entry that its state includes. After a crash, the node loads its snapshot and starts at ${index}.`,
  };
}

/** @type {Record<string, string>} */
export const NODE_MEANINGS = {
  commitIndex: "The highest entry that this node knows to be committed. After a crash it is 0, but the entries stay committed. " +
    "A new leader learns it only by committing an entry of its own term, so it starts with a no-op.",
  lastApplied: "The highest entry that the node has applied to its state machine. " +
    "In the Raft visualizer, it catches up with commitIndex in the same step. " +
    "After a crash, the state machine is empty.",
  currentTerm: "The latest term that the node has adopted. " +
    "It is on disk, because a node that forgot it could follow a deposed leader, or vote again in an old term.",
  votedFor: "The candidate it voted for in currentTerm, cleared in each new term. " +
    "It is on disk, because a node that forgot it could vote twice in a term, " +
    "and two leaders could be elected.",
  log: "The indexes of its entries. They are saved to disk before the node responds, " +
    "because the leader counts this copy towards a majority.",
};

/** @type {Record<string, string>} */
export const LEADER_MEANINGS = {
  matchIndex: "The highest index known to be replicated on a follower. It starts at 0 and only increases. " +
    "An entry from the leader's own term is committed once a majority of its members have stored it.",
  nextIndex: "The next entry to send. It is a guess: it starts just past the end of the new leader's log, " +
    "decreases on rejection and increases on success. It can be too high, so it is never used to decide a commit.",
};
