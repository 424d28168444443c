// The record: all moves, and which capitals have stored and applied them. A capital always has the
// first n moves of the record. If n changes, only the rows between the old n and the new n have to
// change.

import { and, h, setText } from "../dom.js";
import { when } from "../time.js";

const REST = 200; // ms

export class Record {
  constructor(run, { seek, first }) {
    Object.assign(this, { run, seek, first, rows: [] });
    this.stored = run.capitals.map(() => 0);
    this.applied = run.capitals.map(() => 0);
    this.body = h("tbody");
    this.box = h("div.table.tall", { tabindex: 0, role: "group", "aria-label": "The record" }, h("table.record", {},
      h("thead", {}, h("tr", {}, ["#", "Index", "Raft term", "When", "Who", "What"].map((x) => h("th", { scope: "col" }, x)),
        h("th", { scope: "col", title: `In this order: ${run.capitals.map((c) => c.name).join(", ")}` }, "Stored · applied"))), this.body));
    this.count = h("span.sub");
    this.el = h("section.record-card", { "aria-labelledby": `record-${run.place}` },
      h("header", {}, h("h3", { id: `record-${run.place}` }, "The record"), this.count),
      h("p.note", {}, "Committed moves, in log order. Each square is a capital: ",
        h("span.dots", {}, h("i.a")), " applied, ", h("span.dots", {}, h("i.s")), " stored, ",
        h("span.dots", {}, h("i")), run.seesDisks ? " not stored." : " not known."), this.box);
    this.append();
    // To find the position of a row, the browser must lay out the whole table, which takes time. So
    // the table scrolls to the present row only while a reader can see the table.
    this.observer = new IntersectionObserver(([e]) => {
      this.seen = e.isIntersecting;
      this.el.classList.toggle("seen", this.seen);
      if (this.seen) this.keepInView(this.rows[(this.k ?? 0) - 1]?.row);
    });
    this.observer.observe(this.el);
  }

  dispose() {
    this.observer.disconnect();
    clearTimeout(this.waiting);
  }

  /** append adds the rows of new moves. */
  append() {
    for (let i = this.rows.length; i < this.run.record.length; i++) {
      const e = this.run.record[i];
      const dots = h("span.dots", { "aria-hidden": "true" }); // draw fills it, after the page has opened
      const words = h("span.sr");
      const number = String(i + 1);
      // The clock can advance without an event.
      const hasMoment = i === 0 || e.who >= 0 || this.run.stepOfMove(i) >= 0;
      const go = hasMoment ? h("button.link", { type: "button", onclick: () => this.seek({ move: i }) }, number) : number;
      const row = h("tr.ahead", {}, h("td", {}, go), h("td.num", {}, String(e.index)), h("td.num", {}, String(e.term)),
        h("td.when", {}, when(e.at, this.run)), h("td", {}, e.who < 0 ? "" : this.run.name(e.who)),
        h(e.refused ? "td.what.refused" : "td.what", {}, e.text, i + 1 === this.first ? h("strong.differs", {}, "the first difference") : null),
        h("td", {}, dots, words));
      if (i + 1 === this.first) row.classList.add("first");
      this.rows.push({ row, dots, words });
      this.body.append(row);
    }
  }

  /**
   * show draws a moment. Out of sight, the table waits until the slider rests, because its squares take long to paint.
   * @param {{t: number}} moment
   * @param {number} [logsTime] the squares must agree with the logs that the page shows
   */
  show({ t }, logsTime = t) {
    clearTimeout(this.waiting);
    if (this.seen) this.draw(t, logsTime);
    else this.waiting = setTimeout(() => this.draw(t, logsTime), REST);
  }

  /**
   * @param {number} t
   * @param {number} logsTime
   */
  draw(t, logsTime) {
    const { run } = this;
    const k = run.moves(t);
    for (const { dots } of this.rows) {
      if (!dots.firstChild) dots.append(...run.capitals.map((c) => h("i", { title: c.name })));
    }
    const touched = new Set();
    run.capitals.forEach((_, c) => {
      for (const [have, track, name] of [[this.stored, run.stored[c], "s"], [this.applied, run.applied[c], "a"]]) {
        const n = Math.min(track.at(logsTime), this.rows.length);
        const [low, high] = [Math.min(n, have[c]), Math.max(n, have[c])];
        for (let i = low; i < high; i++) {
          this.rows[i].dots.children[c].classList.toggle(name, i < n);
          touched.add(i);
        }
        have[c] = n;
      }
    });
    for (const i of touched) this.describe(i);
    setText(this.count, `${k} of ${this.rows.length} entries`);
    if (k === this.k) return;
    const before = this.k ?? 0;
    for (let i = Math.min(before, k); i < Math.max(before, k); i++) this.rows[i]?.row.classList.toggle("ahead", i >= k);
    this.rows[before - 1]?.row.classList.remove("now");
    this.rows[k - 1]?.row.classList.add("now");
    this.k = k;
    if (this.seen) this.keepInView(this.rows[k - 1]?.row);
  }

  /** describe writes the state of a move for a screen reader. */
  describe(i) {
    const { run } = this;
    const without = (have) => run.capitals.flatMap((c, j) => (have[j] > i ? [] : [c.name]));
    const words = (missing) => (missing.length ? (missing.length === run.capitals.length ? "nobody" : `all but ${and(missing)}`) : "all");
    const stored = run.seesDisks ? "stored" : "known to be stored";
    setText(this.rows[i].words, `${stored} by ${words(without(this.stored))}, applied by ${words(without(this.applied))}`);
  }

  keepInView(row) {
    if (!row) {
      this.box.scrollTop = 0;
      return;
    }
    const top = row.offsetTop - 40;
    const bottom = row.offsetTop + row.offsetHeight - this.box.clientHeight + 8;
    if (this.box.scrollTop > top) this.box.scrollTop = top;
    else if (this.box.scrollTop < bottom) this.box.scrollTop = bottom;
  }
}
