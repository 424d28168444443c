// The answer of each capital, at the end of its row. A click on one tells all that is known of it.

import { h, put, setText } from "../dom.js";
import { widthOf } from "../labels.js";
import { sign } from "../outcome.js";
import { NAME_ABOVE, SIZE } from "./frame.js";
import { place } from "./layout.js";

/** @import {Frame, Lane} from "./frame.js" */
/** @import {Party, Plan, Run} from "./types.js" */

const GAP = 16; // px between a line and its answer
const INDENT = 22; // px before the words of an answer, for its sign
const HALF = 11; // px: half the height of an answer
const TWO_LINES = 38; // px that a row needs for a note below the answer
const THREE_LINES = 48;

export class Answers {
  constructor() {
    this.heading = h("p.sub.answers-to");
    this.list = h("ul.parties", { "aria-label": "Votes" });
    this.detail = h("div.card.answer-detail", { role: "status", hidden: true });
    this.el = h("div", { onkeydown: (/** @type {KeyboardEvent} */ e) => this.key(e) }, this.heading, this.list, this.detail);
    /** @type {Map<string, {el: HTMLElement, button: HTMLElement, state?: string}>} by the id of the capital */
    this.rows = new Map();
    /** @type {Map<string, string>} by the id of a capital: why it cannot answer now, such as "cut off" */
    this.troubles = new Map();
    this.opened = "";
    this.redraw = () => {};
  }

  /**
   * @param {Run} run
   * @param {Frame} frame
   * @param {Plan | undefined} plan as it is at the moment
   */
  show(run, frame, plan) {
    this.redraw = () => this.show(run, frame, plan);
    this.el.hidden = !plan?.version;
    if (!plan?.version) return;
    this.list.classList.toggle("signs", frame.isNarrow);
    this.heading.hidden = frame.isNarrow;
    const heading = plan.version > 1 ? `Vote on version ${plan.version}` : "Vote";
    setText(this.heading, frame.blocks.length > 1 ? "Vote on selected plan" : heading);
    place(this.heading, { left: frame.right + GAP, right: frame.width, top: frame.lanesTop - 1, bottom: frame.lanesTop + 16 });
    this.detail.hidden = true;
    const parties = new Map(plan.parties.map((party) => [party.id, party]));
    const wordOf = (/** @type {string} */ id) => (plan.laterVoters?.includes(id) ? "not in this stage" : "does not vote");
    const items = frame.lanes.filter((lane) => run.capitals[lane.capital]).map((lane) => {
      const members = lane.capitals.map((c) => run.capitals[c]).filter(Boolean);
      const party = sharedAnswer(members.map(({ id, name }) => parties.get(id) ?? { id, name, sign: "outside", word: wordOf(id) }));
      const { id } = party;
      if (id === this.opened) this.showDetail(party, frame, lane);
      return this.showRow(party, frame, lane);
    });
    const isSame = items.length === this.list.children.length && items.every((el, i) => el === this.list.children[i]);
    if (!isSame) put(this.list, items);
  }

  /**
   * @param {Party} party
   * @param {Frame} frame
   * @param {Lane} lane
   */
  showRow(party, frame, lane) {
    const row = this.rows.get(party.id) ?? this.newRow(party.id);
    const trouble = this.troubles.get(party.id);
    const isOpen = party.id === this.opened;
    const state = JSON.stringify([party, trouble, isOpen, lane, frame.width]);
    if (state === row.state) return row.el; // most steps change one answer at most
    row.state = state;
    const y = lane.y - (frame.namesAbove ? NAME_ABOVE : 0);
    const [left, right] = frame.isNarrow ? [0, frame.namesAt - 2] : [frame.right + GAP, frame.width];
    const height = lane.box.bottom - lane.box.top;
    const isHigh = height >= TWO_LINES && !frame.isNarrow;
    const room = (right - left - 20) * (height >= THREE_LINES ? 1.6 : 1); // a note that wraps fills neither line
    const isLong = widthOf(party.word, SIZE) > right - left - INDENT; // a drag holds the frame, which was made for shorter answers
    const note = isHigh && !isLong && notesOf(party).find((words) => widthOf(words, 11.5) < room);
    place(row.el, { left, right, top: y - HALF, bottom: y + HALF });
    row.el.className = `party ${party.sign || "none"}`;
    row.button.setAttribute("aria-expanded", String(isOpen));
    const word = h(frame.isNarrow || (trouble && !isHigh) ? "span.sr" : "span.says", {}, party.word);
    word.classList.toggle("long", isLong);
    const below = trouble ? h(frame.isNarrow ? "span.sr" : "span.hindered", {}, trouble) : note && h("span.sub", {}, note);
    put(row.button, sign(party.sign), h("span.sr", {}, party.name), word, below);
    return row.el;
  }

  /** @param {string} id */
  newRow(id) {
    const onclick = () => {
      button.focus(); // WebKit gives a button no focus at a click, and then no blur would close it
      this.open(id === this.opened ? "" : id);
    };
    const button = h("button", { type: "button", onclick, onblur: () => queueMicrotask(() => this.close(id)) });
    const row = { el: h("li", {}, button), button, state: "" };
    this.rows.set(id, row);
    return row;
  }

  /**
   * @param {Party} party
   * @param {Frame} frame
   * @param {Lane} lane
   */
  showDetail(party, frame, lane) {
    const limit = party.points !== undefined && party.walkAway !== undefined && `walks away below ${party.walkAway}`;
    const lines = [this.troubles.get(party.id), ...notesOf(party), limit].filter(Boolean);
    put(this.detail, h("b", {}, `${party.name}: ${party.word}`), lines.map((words) => h("p", {}, words)));
    Object.assign(this.detail.style, { top: `${lane.y + HALF + 2}px`, right: frame.isNarrow ? "" : "0" });
    this.detail.hidden = false;
  }

  /** @param {string} id */
  open(id) {
    this.opened = id;
    this.redraw();
  }

  /** @param {string} id */
  close(id) {
    if (id === this.opened) this.open("");
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (e.key !== "Escape" || !this.opened) return;
    e.stopPropagation();
    this.open("");
  }
}

/**
 * sharedAnswer returns the answer of a row. Those who share one can differ until the end.
 * @param {Party[]} all
 * @returns {Party}
 */
function sharedAnswer(all) {
  if (all.length === 1) return all[0];
  const shared = { id: all[0].id, name: all.map(({ name }) => name).join(", "), sign: all[0].sign, word: all[0].word };
  return all.every(({ word }) => word === shared.word) ? shared : { ...shared, sign: "", word: "votes differ" };
}

/**
 * notesOf returns what is known of an answer, the weightiest first.
 * @param {Party} party
 */
function notesOf({ fault = "", why = "", detail = "", points }) {
  const worth = points === undefined ? "" : `${points} ${points === 1 ? "point" : "points"}`;
  return [fault, worth, why || detail].filter(Boolean);
}
