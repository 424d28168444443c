// A run, and its state at each moment. The data of a run is called a film. A film has the state of
// the plans after each move, so this script need not know the rules.
//
// Scenario time is the time in the negotiation. Raft time is the same, without the parts that the run skips.

import { Track, countUpTo } from "./track.js";
import { Axis } from "./axis.js";
import { hasFault } from "./signs.js";

// The roles of a machine. One that only asks for pre-votes is no candidate yet.
export const DOWN = 0, FOLLOWER = 1, CANDIDATE = 2, LEADER = 3, ASKS_ONLY = 4, EXPELLED = 5, STARTING = 6, NOT_ADMITTED = 7;
export const PAUSED = 8; // only on a live page, which cannot ask a paused node for its role
const ROLES = ["down", "follower", "candidate", "leader", "pre-vote", "expelled", "starting", "not admitted", "paused"];

// The kinds of messages.
export const HEARTBEAT = 0, COMMIT = 1, APPEND = 2, PREVOTE = 3, VOTE = 4, TIMEOUT = 5, SNAPSHOT = 6, CALL = 7;
const KINDS = ["heartbeat", "commit notice", "message with entries", "pre-vote request", "vote request", "request to start an election",
  "snapshot", "non-Raft request"];
const ANSWER = 16; // an answer has the kind of its request plus this number
const LOST = 1, HELD = 2, OK = 4, DECLINED = 8; // bits of the number that says what happened to a message
const NO_ANSWER = 16; // the higher bits say why a request has no answer
const UNANSWERED = [null, (to) => `${to}'s node is down`, (to) => `${to}'s node stopped before responding`,
  (to) => `${to}'s node timed out`, (to) => `${to}'s response was lost`];

/** inScenarioTime replaces the Raft time of a film by scenario time, in ms since the start.
    "still: true" means that the film has no Raft time. */
function inScenarioTime(film, start) {
  const since = (at) => Math.max(at - start, 0) * 1000;
  let last = 0;
  return {
    ...film, still: true, raft_end: since(film.end),
    steps: (film.steps ?? []).map((s) => ({ ...s, t: since(s.at) })).sort((a, b) => a.t - b.t),
    record: (film.record ?? []).map((e) => ({ ...e, t: (last = Math.max(last, since(e.at))) })),
  };
}

/** political returns a film, or a part of one, without anything about machines. */
export function political(film, start) {
  return inScenarioTime({
    ...film, political: true, clock: [], roles: [], lines: [], reach: [], stored: [], logs: [], held: [], paused: [], entries: [], applied: [],
    messages: null, details: null,
    steps: film.steps?.filter((s) => !s.machine).map((s) => ({ ...s, text: s.plain ?? s.text })),
    plans: film.plans?.map((p) => ({ ...p, lines: p.lines.map((l) => ({ ...l, machine: false })) })),
    ending: film.ending && { ...film.ending, findings: film.ending.findings.filter((f) => !f.machine), checks: [], warnings: [] },
  }, start);
}

/** indexWords says what the log index of a message stands for. */
function indexWords({ kind, answer, ok, index }) {
  if (!index) return "";
  if (!answer && (kind === VOTE || kind === PREVOTE)) return `, the sender's log ends at index ${index}`;
  if (!answer) return kind === COMMIT ? `, for a log that reaches index ${index}` : `, up to index ${index}`;
  return ok ? `, stored up to index ${index}` : `, the sender's log ends at index ${index}`;
}

export class Run {
  constructor(film, live) {
    Object.assign(this, { label: film.label ?? "", id: film.id, title: film.title, about: film.about,
      needs: film.needs, summary: film.summary, caveat: film.caveat, seed: film.seed, on: film.on,
      start: film.start, end: film.end, capitals: film.capitals, before: film.before, ending: film.ending,
      failed: film.failed, place: film.place, live, still: Boolean(film.still), political: Boolean(film.political), dating: film.dating, zone: film.zone ?? 0,
      laterNeeds: film.laterNeeds, seconds: Boolean(film.seconds), agreements: [] });
    this.raftEnd = 0;
    this.clock = [];
    this.gaps = film.gaps ?? [];
    this.role = film.capitals.map(() => new Track([DOWN, 0]));
    this.seesDisks = film.on !== "cluster"; // of a process, the page knows only a part of what it stores
    this.stored = film.capitals.map(() => new Track(0));
    this.logs = []; // what each capital's log has stored and removed
    this.committed = new Map(); // see committedTerm
    this.standIns = new Set(film.stand_ins); // indexes in this.logs
    this.held = film.capitals.map(() => new Track({ commit: 0, snapshot: 0, noVote: false }));
    this.paused = film.capitals.map(() => new Track(false));
    this.entries = new Map(); // empty if the trace has no commit indexes and snapshots
    this.applied = film.capitals.map(() => new Track(0));
    this.lines = [];
    this.lineTimes = [];
    this.reach = new Track(null);
    this.steps = [];
    this.stepTimes = [];
    this.record = [];
    this.recordTimes = [];
    this.plans = new Map(); // for each plan's id, a Track with the state after each number of moves
    this.overviews = new Track(""); // of all plans, after each number of moves
    this.pledges = new Track([]);
    this.termRows = []; // of all tables of the terms in force
    this.terms = new Track({ rows: [], notes: [] });
    this.messages = [];
    this.messageCount = 0;
    this.leftOut = {};
    this.details = film.details?.list ?? []; // see details.go
    this.detailsLeftOut = film.details?.left_out ?? 0;
    this.course = { spans: [], marks: [], deadlines: [], texts: [], bands: [], stakes: [] }; // see course.go
    this.append(film);
  }

  /** append adds a film or, if the conference is running, the next part of its film. */
  append(film) {
    if (this.political && !film.political) film = political(film, this.start);
    else if (this.still) film = inScenarioTime(film, this.start);
    const all = (list) => list ?? []; // a film leaves out empty lists
    this.clock.push(...all(film.clock));
    for (const [t, c, role, term] of all(film.roles)) this.role[c].push(t, [role, term]);
    for (const [t, c, n] of all(film.stored)) this.stored[c].push(t, n);
    this.logs = this.logs.concat(all(film.logs));
    for (const e of all(film.entries)) this.entries.set(`${e.index} ${e.term}`, e);
    for (const [t, c, commit, snapshot, noVote] of all(film.held)) this.held[c].push(t, { commit, snapshot, noVote: noVote === 1 });
    for (const [t, c, paused] of all(film.paused)) this.paused[c].push(t, paused === 1);
    for (const [t, c, n] of all(film.applied)) this.applied[c].push(t, n);
    for (const line of all(film.lines)) {
      this.lines.push(line);
      this.lineTimes.push(line.t);
    }
    for (const r of all(film.reach)) this.reach.push(r.t, r);
    for (const step of all(film.steps)) {
      this.steps.push(step);
      this.stepTimes.push(step.t);
    }
    for (const entry of all(film.record)) {
      this.record.push(entry);
      this.recordTimes.push(entry.t);
    }
    for (const state of all(film.plans)) {
      if (!this.plans.has(state.plan)) this.plans.set(state.plan, new Track(null));
      this.plans.get(state.plan).push(state.k, state);
      if (state.overview) this.overviews.push(state.k, state.overview);
    }
    for (const { k, list } of all(film.pledges)) this.pledges.push(k, list);
    for (const table of all(film.terms)) {
      this.termRows.push(...all(table.new));
      this.terms.push(table.k, { rows: all(table.rows).map((i) => this.termRows[i]), notes: all(table.notes) });
    }
    this.agreements = film.agreements ?? this.agreements;
    this.offers = film.offers ?? this.offers; // see offers.go
    if (film.course) this.readCourse(film.course);
    if (film.messages) this.readMessages(film.messages);
    this.end = Math.max(this.end ?? 0, film.end ?? 0); // the next part of a running conference can have a later end
    const last = Math.max(this.stepTimes.at(-1) ?? 0, this.recordTimes.at(-1) ?? 0, this.clock.at(-1)?.[0] ?? 0);
    this.raftEnd = Math.max(this.raftEnd, film.raft_end ?? 0, last);
    this.cachedAxis = null;
  }

  /** readCourse gives each mark the step that tells it. Without machines, a move stands at the time that the record gives it. */
  readCourse({ spans, marks, deadlines, texts = [], bands = [], stakes = [] }) {
    const steps = new Map(this.steps.map((step) => [step.id, step]));
    const all = marks.map((mark) => ({ ...mark, told: steps.get(mark.told) }));
    const plain = (mark) => (mark.kind === "arrival" ? { ...mark, kind: "move", at: mark.told.at } : mark);
    this.course = !this.political ? { spans, marks: all, deadlines, texts, stakes, bands }
      : { spans: spans.filter((span) => span.plan), marks: all.filter((mark) => mark.told || mark.text).map(plain), deadlines, texts, stakes, bands: [] };
  }

  /** showDetails makes the small steps of Raft, such as votes and commits, steps of the run, or takes them out again. */
  showDetails(on) {
    const main = this.steps.filter((s) => !s.detail);
    const small = (on ? this.details : []).map(({ t, text, arrows }) => ({ text, arrows, t, detail: true, machine: true, who: [],
      at: this.axis.timeAt(t) }));
    this.steps = [...small, ...main].sort((a, b) => a.t - b.t);
    this.stepTimes = this.steps.map((s) => s.t);
  }

  /**
   * pausedAt returns the capitals whose nodes are paused at a Raft time.
   * @param {number} t
   * @returns {number[]}
   */
  pausedAt(t) {
    return this.paused.flatMap((track, c) => (track.at(t) || this.role[c].at(t)[0] === PAUSED ? [c] : []));
  }

  /**
   * stateAt returns the role of a node in words, and says if the node is paused.
   * @param {number} c
   * @param {number} t
   * @returns {string}
   */
  stateAt(c, t) {
    return this.roleAt(c, t) + (this.paused[c].at(t) ? ", paused" : "");
  }

  /** roleAt returns the role of a machine in words. Only a run with commit indexes also says when a
      Raft term began, and so whether a machine only asks for pre-votes. */
  roleAt(c, t) {
    const [role] = this.role[c].at(t);
    if (!this.isObserved(t)) return "not observed";
    if (role === FOLLOWER && !this.votes(c, t)) return "Raft non-voter";
    if (role === DOWN && this.live) return "not responding";
    if (role !== CANDIDATE && role !== ASKS_ONLY) return ROLES[role];
    if (this.held[c].at(t).noVote) return "has no leader"; // it may not ask for anything
    return this.entries.size && !this.live ? ROLES[role] : "requesting Raft votes";
  }

  /** observedFrom is the Raft time from which the roles of the nodes are known. A live page can begin long after its cluster. */
  get observedFrom() {
    if (!this.live && !this.still) return -Infinity;
    return Math.min(...this.role.map((track) => track.times[0] ?? Infinity));
  }

  isObserved(t) {
    return t >= this.observedFrom;
  }

  get axis() {
    return (this.cachedAxis ??= new Axis(this));
  }

  readMessages({ count, left_out: leftOut, list }) {
    this.messageCount = count;
    this.leftOut = leftOut ?? {};
    let sent = 0;
    for (const [since, took, from, to, kind, fate, term, index, entries] of list ?? []) {
      sent += since;
      this.messages.push({
        sent: sent / 1000, end: took < 0 ? Infinity : (sent + took) / 1000, from, to, kind: kind % ANSWER, answer: kind >= ANSWER,
        lost: (fate & LOST) !== 0, held: (fate & HELD) !== 0, ok: (fate & OK) !== 0, term, index, entries,
        declined: (fate & DECLINED) !== 0, unanswered: Math.floor(fate / NO_ANSWER),
      });
    }
    this.sentTimes = this.messages.map((m) => m.sent);
  }

  /** stepOfMove returns the step of a move of the record. Both are counted from 0. It returns -1 if
      there is no such step. */
  stepOfMove(move) {
    const { index, told } = this.record[move] ?? {};
    if (told) return this.steps.findIndex((s) => s.id === told);
    // Moves that were submitted together have the same index. Their steps are in the same order.
    // An earlier step with this index can say that a move waits, so the search begins at the end.
    let later = this.record.filter((e, i) => i > move && e.index === index).length;
    return index ? this.steps.findLastIndex((s) => s.index === index && later-- === 0) : -1;
  }

  name(c) {
    return this.capitals[c]?.name ?? "nobody";
  }

  /** moment returns the moment of a step: its position x on the axis, its Raft time t and scenario
      time s, and whether the machines are idle. -1 is the moment before the first step, and
      Infinity is the end. */
  moment(i) {
    if (i < 0) return { x: 0, t: Math.min((this.steps[0]?.t ?? 0) - 1e-6, 0), s: this.start, idle: false, step: -1 };
    const step = this.steps[i];
    if (!step) return { x: 1, t: this.raftEnd, s: Math.max(this.end, this.steps.at(-1)?.at ?? 0), idle: true, step: this.steps.length - 1 };
    return { x: this.axis.xOf(step.t, step.at), t: step.t, s: step.at, idle: false, step: i };
  }

  /** moves returns how many moves are in the record at Raft time t. A move counts as soon as one
      capital has applied it. */
  moves(t) {
    return countUpTo(this.recordTimes, t);
  }

  /** logsAt returns the log of each capital at Raft time t: a map from index to
      {term, replaced, standIn}. replaced is the Raft term of another entry that was there before. */
  logsAt(t) {
    const logs = this.capitals.map(() => new Map());
    const removed = this.capitals.map(() => new Map());
    for (const [n, [at, c, first, last, term]] of this.logs.entries()) {
      if (at > t) break;
      if (term) {
        for (let i = first; i <= last; i++) {
          const before = logs[c].get(i)?.term ?? removed[c].get(i);
          logs[c].set(i, { term, replaced: before === term ? undefined : before, standIn: this.standIns.has(n) });
        }
        continue;
      }
      for (const [i, entry] of [...logs[c]]) {
        if (i < first || i > last) continue;
        removed[c].set(i, entry.term);
        logs[c].delete(i);
      }
    }
    return logs;
  }

  /**
   * commitAt returns a node's commit index. A crash resets that, so a node that is down has the last one before it.
   * @param {number} c
   * @param {number} t
   * @returns {number}
   */
  commitAt(c, t) {
    const track = this.held[c];
    if (this.role[c].at(t)[0] !== DOWN) return track.at(t).commit;
    return track.values.slice(0, track.place(t) + 1).findLast(({ commit }) => commit > 0)?.commit ?? 0;
  }

  /** committedTerm returns the Raft term of the entry that was committed at an index: the one that
      the first machine to commit this index had there. */
  committedTerm(index) {
    if (!this.committed.has(index)) {
      const times = this.held.map((track) => track.times[track.values.findIndex((v) => v.commit >= index)] ?? Infinity);
      const t = Math.min(...times);
      const c = times.indexOf(t);
      this.committed.set(index, this.logs.findLast(([at, who, first, last, term]) => at <= t && who === c && term && first <= index && index <= last)?.[4]);
    }
    return this.committed.get(index);
  }

  /** votes says whether a capital's node votes in Raft at Raft time t. An admission or an expulsion changes that. */
  votes(c, t) {
    return this.reach.at(t)?.voters?.includes(c) ?? this.capitals[c].votes;
  }

  /** members returns the capitals whose nodes count at Raft time t. */
  members(t) {
    return this.capitals.flatMap((_, c) => (this.role[c].at(t)[0] === EXPELLED ? [] : [c]));
  }

  /** voteless returns the voters whose machines run at Raft time t, but take no part in elections. */
  voteless(t) {
    return this.capitals.flatMap((_, c) => (this.votes(c, t) && this.held[c].at(t).noVote && this.role[c].at(t)[0] !== DOWN ? [c] : []));
  }

  /** plansAt returns all plans after k moves, in the order in which they were proposed. */
  plansAt(k) {
    const all = [];
    for (const track of this.plans.values()) {
      const plan = track.at(k);
      if (plan) all.push(plan);
    }
    return all;
  }

  /** linesAt returns the lines that have faults at Raft time t. */
  linesAt(t) {
    const now = new Map();
    const n = countUpTo(this.lineTimes, t);
    for (let i = 0; i < n; i++) {
      const l = this.lines[i];
      const key = l.from * 1000 + l.to;
      if (hasFault(l)) now.set(key, l);
      else now.delete(key);
    }
    return [...now.values()];
  }

  /** leader returns the leader with the highest Raft term, or -1 if there is none. */
  leader(t) {
    let leader = -1;
    let highest = -1;
    this.role.forEach((track, c) => {
      const [role, term] = track.at(t);
      if (role === LEADER && term > highest) [leader, highest] = [c, term];
    });
    return leader;
  }

  /** explain describes a message and whether it arrived. */
  explain(m) {
    const from = this.name(m.from);
    const to = this.name(m.to);
    let what = KINDS[m.kind];
    if (m.kind === APPEND && !m.answer) what = m.entries === 1 ? "1 log entry" : `${m.entries} log entries`;
    let text = `${from} to ${to}: ${what}`;
    if (m.answer) {
      const yes = m.declined ? "an error" : m.kind === VOTE || m.kind === PREVOTE ? (m.ok ? "granted" : "not granted") : m.ok ? "done" : "refused";
      text = `${from} to ${to}: response to a ${what}, ${yes}`;
    }
    text += indexWords(m);
    if (m.term) text += `, ${m.kind === PREVOTE && !m.answer ? "for " : ""}Raft term ${m.term}`;
    text += `. Sent at ${m.sent.toFixed(1)} ms`;
    const unanswered = UNANSWERED[m.unanswered] ? ` No response: ${UNANSWERED[m.unanswered](to)}.` : "";
    if (m.lost) return text + `; it was lost after ${(m.end - m.sent).toFixed(1)} ms.` + (unanswered || (m.answer ? "" : " No response."));
    if (m.end === Infinity) return text + (m.held ? "; it is held on the link." : "; it had not arrived when the run ended.");
    return text + `, arrived ${(m.end - m.sent).toFixed(1)} ms later${m.held ? " after being held on the link" : ""}.` + unanswered;
  }
}
