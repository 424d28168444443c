// One draft as a table of articles by parties. Its head has the verdict, and stays in view.

import { h, put, setText } from "../../shared/dom.js";
import { sign } from "../../shared/outcome.js";
import { Article } from "./article.js";
import { grouped, inOrder } from "./groups.js";

/** @import {Hooks} from "./article.js" */
/** @import {Frame, Group, Head, Line, Mark} from "./types.js" */

/**
 * partyHead shows a party's answer and, with a score sheet, its points.
 * @param {Head} head
 */
function partyHead({ name, sign: kind, word, detail, simulated, why, points, walkAway = 0, best }) {
  const who = h(`span.who.${kind}${simulated ? ".computed" : ""}`, { title: why }, sign(kind), h(name.length > 12 ? "b.long" : "b", {}, h("bdi", {}, name)), h("span.says", {}, word));
  if (detail) who.append(h("span.detail", {}, " ", detail));
  if (points !== undefined) {
    const bar = h(`span.worth${points < walkAway ? ".below" : ""}`, { "aria-hidden": "true" });
    for (const [key, n] of Object.entries({ "--v": Math.max(points, 0), "--w": Math.max(walkAway, 0), "--of": Math.max(best ?? 0, walkAway, 1) })) bar.style.setProperty(key, String(n));
    who.append(h("span.n", {}, String(points), h("span.sr", {}, " points")), bar, h("span.sub", {}, `walks away below ${walkAway}`));
  }
  return h("th.p", { scope: "col" }, who);
}

export class Matrix {
  /** @param {Pick<Hooks, "press" | "position">} hooks */
  constructor(hooks) {
    /** @type {Map<string, Article>} */
    this.rows = new Map();
    /** @type {Map<string, Mark[]>} */
    this.marks = new Map();
    /** @type {Set<string>} */
    this.opened = new Set();
    /** @type {Map<string, Line>} */
    this.lines = new Map();
    /** @type {Head[]} */
    this.heads = [];
    /** @type {string[]} */
    this.changed = [];
    /** @type {Group[] | undefined} */
    this.groups = undefined;
    this.layout = "";
    /** @type {string[]} the articles whose values cannot be pressed */
    this.fixed = [];
    this.menus = false;
    /** @type {string[]} the parties whose cells never have a menu */
    this.scripted = [];
    this.hooks = { ...hooks, explain: (/** @type {string} */ words) => this.explain(words), markOf: (/** @type {string} */ term) => this.marks.get(term) ?? [] };
    this.headline = h("h2", { "aria-live": "polite" });
    this.reason = h("p.reason");
    this.hint = h("p.hint");
    this.rest = h("p.rest");
    this.columns = h("colgroup");
    this.actions = h("p.actions");
    this.top = h("tr", {}, h("td", { colspan: 2 }, h("div.verdict-line", {}, this.headline, this.actions), h("div.below", {}, this.reason, this.hint), this.rest));
    this.el = h("table.matrix", { onkeydown: (/** @type {KeyboardEvent} */ e) => this.key(e) }, this.columns, h("thead", {}, this.top));
  }

  /**
   * @param {Frame} frame
   * @param {Line[]} lines
   * @param {Group[] | undefined} groups
   * @param {string[]} changed the articles that presses have changed
   */
  show(frame, lines, groups, changed) {
    setText(this.headline, frame.headline);
    setText(this.reason, frame.reason);
    setText(this.rest, frame.rest ?? "");
    this.explain("");
    Object.assign(this, { heads: frame.heads, changed, groups, lines: new Map(lines.map((line) => [line.term, line])) });
    for (const old of this.top.querySelectorAll("th")) old.remove();
    this.top.append(...frame.heads.map(partyHead));
    put(this.columns, h("col.t"), h("col"), frame.heads.map(() => h("col.p")));
    this.el.classList.toggle("scored", frame.heads.some((p) => p.points !== undefined));
    this.el.style.setProperty("--n", String(Math.max(frame.heads.length, 3)));
    this.el.style.setProperty("--letters", String(Math.max(0, ...frame.heads.flatMap((p) => [p.name.length / 2, ...p.name.split(" ").map((word) => word.length)]))));
    const hasLongName = frame.heads.some((p) => /\p{L}{7}/u.test(p.name));
    this.el.classList.toggle("tight", frame.heads.length > 4 || (frame.heads.length > 3 && hasLongName));
    const layout = JSON.stringify([groups, lines.map(Article.shape)]);
    if (layout !== this.layout) this.lay(layout, groups ?? inOrder(lines));
    else for (const term of this.rows.keys()) this.rowOf(term);
    for (const th of this.el.querySelectorAll(".group th")) th.colSpan = frame.heads.length + 2;
  }

  /**
   * explain shows a hint. A long one takes the place of the headline, which it would half cover.
   * @param {string} words
   */
  explain(words) {
    setText(this.hint, words);
    this.headline.classList.toggle("covered", Boolean(words) && this.hint.offsetTop < -4);
  }

  /**
   * lay makes the rows anew, and keeps the focus on its article.
   * @param {string} layout
   * @param {Group[]} groups
   */
  lay(layout, groups) {
    const focused = [...this.rows].find(([, row]) => row.el.contains(document.activeElement));
    const cell = focused?.[1].cells.findIndex((el) => el === document.activeElement) ?? -1;
    const home = groups.find((g) => g.terms.includes(focused?.[0] ?? ""));
    if (home) this.opened.add(home.id); // a new position can move the row into a folded group
    this.layout = layout;
    this.rows.clear();
    for (const old of this.el.querySelectorAll("tbody")) old.remove();
    this.el.append(...grouped(groups, this.heads.length + 2, this.opened, (term) => this.rowOf(term)));
    const row = this.rows.get(focused?.[0] ?? "");
    (row?.cells[cell] ?? row)?.focus();
  }

  /**
   * rowOf brings the row of an article up to date, and returns it.
   * @param {string} term
   */
  rowOf(term) {
    const line = this.lines.get(term);
    if (!line) return undefined;
    const row = this.rows.get(term) ?? new Article(line, this.hooks);
    this.rows.set(term, row);
    const menus = this.heads.map(({ id }) => id).filter((id) => this.menus && !this.scripted.includes(id));
    row.show(line, this.heads, { fixed: this.fixed.includes(term), menus });
    row.el.classList.toggle("changed", this.changed.includes(term));
    return row.el;
  }

  /**
   * mark adds marks to those that the table has. null removes all.
   * @param {Mark[] | null} marks
   */
  mark(marks) {
    const touched = new Set(marks ? marks.map((m) => m.term) : this.marks.keys());
    if (!marks) this.marks.clear();
    for (const m of marks ?? []) this.marks.set(m.term, [...(this.marks.get(m.term) ?? []).filter((old) => old.value !== m.value), m]);
    for (const { term } of marks?.filter((m) => m.pass && !m.now && !this.rows.has(m.term)) ?? []) this.unfold(term);
    for (const term of touched) this.rows.get(term)?.mark();
  }

  /**
   * unfold opens the group of an article, so that its ✓ can be seen.
   * @param {string} term
   */
  unfold(term) {
    const group = this.groups?.find((g) => g.terms.includes(term));
    /** @type {HTMLElement | null} */ (group && this.el.querySelector(`.${group.id} [aria-expanded=false]`))?.click();
  }

  /**
   * key goes to the next article for ↑ and ↓.
   * @param {KeyboardEvent} e
   */
  key(e) {
    const rows = [...this.el.querySelectorAll("tr.article")];
    const at = rows.findIndex((row) => row.contains(e.target));
    if (at < 0 || (e.key !== "ArrowDown" && e.key !== "ArrowUp")) return;
    e.preventDefault();
    this.rows.get(rows[at + (e.key === "ArrowDown" ? 1 : -1)]?.dataset.term)?.focus();
  }
}
