// The log of each machine as a row of boxes, with its role, its Raft term and its own commit index.
// A box has the Raft term of its entry. The entry is named once, above its column.

import { and, h, patch, put, setText } from "./dom.js";
import { widthOf } from "./labels.js";
import { at, indexRow, logRow, termClass } from "./logrows.js";
import { DOWN, EXPELLED, NOT_ADMITTED, PAUSED, STARTING } from "./model.js";
import { FEW } from "./network.js";

const BOX = 36; // px, with the space between boxes
const MOVE_BOX = 82; // px, at least, for a column that names its move
const WIDEST_BOX = 130; // px; a longer name is left out
const NAMES = 264; // px, for the names of the capitals
const NAMES_IN_LINE = 288; // px, for a name with its role beside it
const LONG_NAMES = 338; // px, for the name of a shared row with its role
const WIDE = 800; // px; from this width on, there is room for those
const ARROW = 32; // px, for the arrow after the last column
const NARROW = 560; // px; below this width, each name stands above its log
const ROW = 20; // px; machines.css has these heights, too
const SNAPSHOT = 16; // px more, for a row with a snapshot
const CONFLICT = 22; // px more, for a row with a conflicting entry
const USUAL_ROWS = 4; // of many nodes, which share rows

/**
 * heightOfLogs estimates the px that the rows need at their highest, before they are drawn.
 * @param {import("./run/types.js").Run} run
 * @param {boolean} isCrowded equal logs are expected to share rows
 */
export function heightOfLogs(run, isCrowded) {
  const rows = run.capitals.length > FEW || isCrowded ? Math.min(USUAL_ROWS, run.capitals.length) : run.capitals.length;
  const snapshots = run.held.filter((track) => track.at(Infinity).snapshot > 0).length;
  const indexes = new Set([...run.entries.values()].map(({ index }) => index));
  const minority = Math.floor(rows / 2);
  return rows * ROW + Math.min(snapshots, rows) * SNAPSHOT + (indexes.size < run.entries.size ? minority * CONFLICT : 0);
}

export class Logs {
  /** If the run says what its entries are, each column names its move, and most of many nodes share a row. */
  constructor(run, details) {
    this.details = details;
    this.run = run;
    this.exact = run.entries.size > 0 || Boolean(run.live);
    this.back = 0; // how many of the last entries a reader has moved out of view
    this.index = 0; // on a live page, that of the selected move
    this.chosen = ""; // the key of what a reader has pressed
    this.height = Infinity; // px for the rows
    this.indexes = h("div.indexes");
    this.rows = h("ul");
    this.note = h("p.sub");
    this.el = h(this.exact ? "div.logs.with-moves" : "div.logs", {}, this.indexes, this.rows, this.note);
    new ResizeObserver(() => requestAnimationFrame(() => this.t !== undefined && this.el.clientWidth && this.change({ width: this.el.clientWidth }))).observe(this.el);
  }

  show({ t }) {
    const { run } = this;
    const width = (this.width ||= this.el.clientWidth) || 700;
    const names = width >= WIDE && run.capitals.length > USUAL_ROWS ? LONG_NAMES : NAMES_IN_LINE;
    const forBoxes = width < NARROW ? width : width - (this.exact ? names : NAMES) - ARROW;
    this.withheld = new Map(run.course.marks.filter((mark) => mark.holdsBack && mark.told).map((mark) => [mark.told.index, mark]));
    const widths = [...run.entries.values()].flatMap((entry) => this.linesOf(entry)).map((line) => widthOf(line, 11) + 12);
    this.boxWidth = this.exact ? Math.ceil(Math.max(MOVE_BOX, ...widths)) : BOX;
    const room = Math.max(Math.floor(forBoxes / this.boxWidth), this.exact ? 2 : 5);
    const logs = run.logsAt(t);
    const shown = run.live ? run.members(t) : [...run.capitals.keys()]; // a live page does not ask an expelled node
    const all = shown.map((c) => ({ c, log: logs[c], name: run.name(c), role: run.role[c].at(t)[0],
      does: run.stateAt(c, t), term: run.role[c].at(t)[1], ...run.held[c].at(t), commit: run.commitAt(c, t) }));
    const machines = this.exact ? folded(all, this.height) : all;
    const state = JSON.stringify([width, this.back, this.index, this.chosen, run.moves(t), machines.map((m) => ({ ...m, log: [...m.log] }))]);
    this.t = t;
    if (state === this.state) return;
    this.state = state;
    const end = machines.reduce((n, m) => Math.max(n, m.snapshot, ...m.log.keys()), 0);
    this.reveal(end - room + 1);
    this.back = Math.max(Math.min(this.back, end - room), 0);
    const last = end - this.back;
    const first = Math.max(last - room + 1, 1);
    const focused = this.el.contains(document.activeElement) && document.activeElement.dataset.key;
    const turn = (key, by, can) => h("button.btn.turn", { type: "button", "data-key": key, "aria-label": `${key} entries`, disabled: !can,
      onclick: () => this.change({ back: this.back + by }) }, by > 0 ? "‹" : "›");
    this.el.classList.toggle("stacked", width < NARROW);
    this.el.style.setProperty("--box", `${this.boxWidth}px`);
    this.el.style.setProperty("--names", `${names - 8}px`);
    this.recorded = run.record.slice(0, run.moves(t)).filter(({ index }) => index >= first && index <= last);
    this.steps = run.steps.filter(({ kind, index }) => kind === "move" && index >= first && index <= last);
    this.stops = new Set();
    this.told = new Map(); // by key: the rows and the note for the details pane
    this.named = this.namedTerms(machines, first, last);
    const [earlier, later] = end > room ? [turn("Earlier", room - 1, first > 1), turn("Later", 1 - room, last < end)] : [];
    const head = [h("h2", {}, "Raft logs"), earlier || (width >= NARROW && "Index"), width < NARROW && later];
    put(this.indexes, indexRow(head, first, last, (index) => this.exact && this.entryName(index, this.named.get(index))), width >= NARROW && later);
    patch(this.rows, machines.map((m) => logRow({ name: nameOf(m), status: this.status(m, first), summary: this.summary(m), down: m.role === DOWN },
      [[...m.log].filter(([i]) => i >= first && i <= last).sort(([a], [b]) => a - b).map(([i, entry]) => at(this.box(m, i, entry), i - first)),
        m.snapshot >= first && this.bar(m, Math.min(m.snapshot, last) - first + 1)])));
    if (this.told.has(this.chosen)) this.details.write(...this.told.get(this.chosen));
    if (!this.exact) setText(this.note, "This trace is from an earlier version of Parley: it has no commit indexes and no snapshots.");
    if (run.live) setText(this.note, "Showing only the latest entries reported by each node.");
    if (focused) this.el.querySelector(`[data-key="${focused}"]`)?.focus();
  }

  /**
   * reveal turns back to the selected move, since one poll can bring more entries than there are columns.
   * @param {number} first the index of the first column, unless the logs are turned back
   */
  reveal(first) {
    const wanted = this.index ? `${this.index} ${first}` : undefined;
    if (wanted === this.revealed) return;
    this.revealed = wanted;
    this.back = this.index ? first - this.index : 0;
  }

  change(values) {
    Object.assign(this, values);
    this.show({ t: this.t });
  }

  /** namedTerms returns, by index, the Raft term of the entry that its column names: the committed one, or else the highest. */
  namedTerms(machines, first, last) {
    const snapshot = Math.max(...machines.map((m) => m.snapshot));
    const terms = new Map();
    for (let index = first; index <= last; index++) {
      const stored = machines.map(({ log, commit }) => ({ ...log.get(index), isCommitted: index <= commit }));
      const possible = stored.filter(({ term }) => term && !this.isLeftOver({ snapshot }, index, term));
      const committed = possible.find(({ isCommitted }) => isCommitted);
      terms.set(index, committed?.term ?? Math.max(0, ...possible.map(({ term }) => term)));
    }
    return terms;
  }

  /** entryName returns the words for an entry, such as "Kyiv consents". */
  entryName(index, term) {
    const entry = this.run.entries.get(`${index} ${term}`);
    const el = h("span.entry-name", {}, entry && this.linesOf(entry).join("\n"));
    el.classList.toggle("is-veto", entry?.word === "veto");
    el.classList.toggle("refused", areRefused(this.movesIn(index, term)));
    return el;
  }

  /** linesOf names an entry. A log does not say that a statement withholds consent, but its mark in the timeline does. */
  linesOf(entry) {
    const mark = entry.word === "say" && this.withheld.get(entry.index);
    return linesOf(mark && entry.who?.[0] === this.run.name(mark.lane) ? { ...entry, does: mark.words.at(-1) } : entry);
  }

  movesIn(index, term) {
    return this.recorded.filter((move) => move.index === index && move.term === term);
  }

  /** status says what a machine is. It names a snapshot that ends before the first index in view. */
  status({ role, does, term, commit, snapshot, noVote }, first) {
    if ([STARTING, NOT_ADMITTED, EXPELLED, PAUSED].includes(role)) return does;
    return [does, (term > 0 || role !== DOWN) && `term ${term}`, this.exact && role !== DOWN && `commit ${commit}`,
      noVote && role !== DOWN && "cannot vote yet",
      snapshot > 0 && snapshot < first && `snapshot to ${snapshot}`].filter(Boolean).join(" · ");
  }

  /** isLeftOver says whether an entry has stayed below a snapshot that stands for another one. */
  isLeftOver({ snapshot }, index, term) {
    return index <= snapshot && term !== (this.run.committedTerm(index) ?? term);
  }

  summary(machine) {
    const { log, commit } = machine;
    const replaced = [...log.values()].filter((e) => e.replaced).length;
    if ([DOWN, PAUSED].includes(machine.role) && !machine.term && !log.size) return "no entries known";
    return [`entries: ${log.size}`, this.exact && `committed: ${[...log].filter(([i, e]) => i <= commit && !this.isLeftOver(machine, i, e.term)).length}`,
      replaced && `overwritten: ${replaced}`].filter(Boolean).join(", ");
  }

  box(machine, index, { term, replaced, standIn }) {
    const { c, name, commit } = machine;
    const leftOver = this.isLeftOver(machine, index, term);
    const look = `box${!this.exact ? ".untold" : leftOver ? ".left-over" : index <= commit ? ".sure" : ""}${replaced ? ".replaced" : ""}.${termClass(term)}`;
    const number = [replaced ? h("s", {}, String(replaced)) : null, String(term)];
    if (!this.exact) return h(`i.${look}`, { "aria-hidden": "true" }, number);
    const entry = this.run.entries.get(`${index} ${term}`);
    const who = (!standIn && entry?.who) || [];
    const moves = standIn ? [] : this.movesIn(index, term);
    const isRefused = areRefused(moves);
    const words = standIn ? h("span", {}, "stand-in") : this.entryName(index, term);
    const conflicts = term !== this.named.get(index);
    words.classList.toggle("sr", !standIn && !conflicts);
    const content = [words, h("small", {}, "term ", number)];
    const what = standIn ? "A placeholder for the snapshot's last entry, with only its index and Raft term."
      : (this.run.live && moves.map((move) => move.text).join(" ")) || (entry?.text ?? "");
    const terms = moves.flatMap((move) => move.terms ?? []).map((words) => `\n• ${words}`).join("");
    const rows = moves.length ? this.steps.filter((step) => step.index === index) : [];
    const label = `Entry ${index}, Raft term ${term}`;
    const title = who.length ? `${label}, by ${and(who)}` : label;
    const sharing = machine.others?.length ? `\nNodes with the same log: ${and([name, ...machine.others])}.` : "";
    const [knows, doubts] = machine.role === DOWN ? ["knew before it went down", "did not know"] : ["knows", "does not know"];
    const known = leftOver ? `It is not committed: ${name}'s snapshot covers a different entry at this index.`
      : index <= commit ? `${name} ${knows} that it is committed.` : `${name} ${doubts} whether it is committed.`;
    const note = rows.length ? `${label}. ${known}` : `${label}. ${what} ${known}${terms}`;
    return this.button(conflicts ? `${look}.conflicts` : look, `${c} ${index} ${term}`,
      isRefused ? `${title}, refused` : title, note + sharing, content, rows);
  }

  /** bar returns a snapshot that is as wide as some boxes. */
  bar({ c, name, snapshot }, boxes) {
    const label = `Snapshot of entries 1 to ${snapshot}`;
    const words = `${label}. ${name} has stored the state after these entries, so it can delete them from its log.`;
    const width = boxes * this.boxWidth;
    return at(this.button("snapshot", `${c} snapshot`, label, words, width > 6 * BOX ? label : width > 2 * BOX ? "Snapshot" : "S"), 0, boxes);
  }

  /** button returns something to press, which then says the words. Of equal entries, the key Tab
      reaches only the first. */
  button(look, key, label, words, content, rows = []) {
    const again = this.stops.has(label);
    this.stops.add(label);
    this.told.set(key, [rows, words]);
    return h(`button.${look}`, { type: "button", "data-key": key, title: label, "aria-pressed": String(key === this.chosen), tabindex: again ? -1 : null,
      onclick: () => this.choose(key) }, content);
  }

  choose(key) {
    if (key === this.chosen) return this.details.close();
    this.details.show(...this.told.get(key), () => {
      this.change({ chosen: "" });
      if (document.activeElement.closest(".details-pane")) this.el.querySelector(`[data-key="${key}"]`)?.focus({ preventScroll: true });
    });
    this.change({ chosen: key });
  }
}

/** @param {{refused?: boolean}[]} moves */
function areRefused(moves) {
  return moves.length > 0 && moves.every((move) => move.refused);
}

/**
 * linesOf says who does what in an entry, such as "Kyiv consents".
 * @param {{word: string, who?: string[], does?: string}} entry
 */
function linesOf({ word, who = [], does = "" }) {
  const isNamed = who.length === 1 && does && widthOf(who[0], 11) + 12 <= WIDEST_BOX;
  return isNamed ? [who[0], does] : [word];
}

/** @typedef {{c: number, name: string, log: Map<number, {term: number}>, snapshot: number, others?: string[]}} Node */

/** @param {Node} node */
function nameOf({ name, others = [] }) {
  return others.length > 1 ? `${name} and ${others.length} others` : and([name, ...others]);
}

/**
 * folded lets nodes whose rows would be the same share one, if there are many nodes or their rows do not fit.
 * @param {Node[]} nodes
 * @param {number} height px
 * @returns {Node[]}
 */
function folded(nodes, height) {
  if (nodes.length <= FEW && heightOfRows(nodes) <= height) return nodes;
  const groups = new Map();
  for (const node of nodes) {
    const row = JSON.stringify({ ...node, c: null, name: null, log: [...node.log] });
    groups.set(row, [...groups.get(row) ?? [], node]);
  }
  return [...groups.values()].map(([first, ...others]) => ({ ...first, others: others.map(({ name }) => name) }));
}

/** @param {Node[]} nodes */
function heightOfRows(nodes) {
  const conflicts = ({ log }) => [...log].some(([index, { term }]) => nodes.some((other) => other.log.get(index)?.term > term));
  return nodes.reduce((sum, node) => sum + ROW + (node.snapshot ? SNAPSHOT : 0) + (conflicts(node) ? CONFLICT : 0), 0);
}
