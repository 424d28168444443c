// The top of the page: whether the parties can agree, what must give way, and what their limits rest on.

import { h, put, setText } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";
import { simulation } from "../../shared/outcome.js";
import { heading } from "./article.js";

/** @import {Answer, Offer, Row, Table} from "./types.js" */

const ROOMY = matchMedia("(min-width: 761px)"); // on a phone, the tables would push the articles off the screen

/**
 * @param {unknown} words
 * @param {() => void} onclick
 */
function link(words, onclick, props = {}) {
  return h("button.link", { type: "button", onclick, ...props }, words);
}

export class Top {
  /** @param {{reveal: (term: string) => void, take: (set: Record<string, string>) => void}} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    this.shape = "";
    this.headline = h("h1", { "aria-live": "polite", tabindex: -1 });
    this.lead = h("p.lead");
    this.basis = h("p.basis.sub");
    this.caveat = h("span.sub");
    this.played = h("p.played", { hidden: true }, simulation(), " ", this.caveat);
    this.foot = h("div.rests", {}, this.basis);
    this.summary = h("summary");
    this.tables = h("div.tables", { tabindex: 0, role: "group" });
    this.ways = h("details.ways", { open: ROOMY.matches }, this.summary, this.tables);
    ROOMY.addEventListener("change", () => (this.ways.open = ROOMY.matches));
    this.el = h("section.answer", {}, h("div.said", {}, this.headline, this.lead, this.played), this.ways, this.foot);
  }

  /**
   * @param {Answer} answer
   * @param {string[]} [basis] the first sentence, and the rest
   * @param {string[]} [sources]
   */
  show({ headline = "", lead = [], tables = [], offers = [] }, basis = [], sources = []) {
    const shape = JSON.stringify([lead, tables, offers, basis, sources]);
    setText(this.headline, headline);
    if (shape === this.shape) return;
    this.shape = shape;
    put(this.lead, lead.map(({ text, term }) => (term ? link(text, () => this.hooks.reveal(term)) : text)));
    const title = (/** @type {{title: string, note?: string}} */ table) => [h("b", {}, table.title), " ", h("span.sub", {}, table.note)];
    const [first = { title: "The nearest deal" }] = tables;
    this.ways.hidden = !tables.length && !offers.length;
    this.tables.setAttribute("aria-label", first.title);
    put(this.summary, title(first));
    put(this.tables, tables.map((table, i) => [i ? h("p.title", {}, title(table)) : null, this.table(table)]),
      offers.map((offer) => h("p.offer", {}, offer.text, " ", this.showText(offer))));
    put(this.basis, basis[0] ? h("b", {}, basis[0]) : null, basis[1] ? h("span", {}, basis[1]) : null,
      sources.length ? link("Sources", () => dialog("Sources", sources.map((source) => h("p", {}, source)))) : null);
  }

  /**
   * mark says beside the result whether it is that of a played scenario.
   * @param {boolean} isPlayed
   * @param {string} [caveat] says that some moves are invented
   */
  mark(isPlayed, caveat = "") {
    this.played.hidden = !isPlayed;
    setText(this.caveat, caveat);
  }

  /** @param {Table} table */
  table({ title, alarm, head, rows }) {
    return h(alarm ? "table.alarm" : "table", { "aria-label": title }, h("thead", {}, h("tr", {}, head.map((words) => h(words ? "th" : "td", { scope: words ? "col" : null }, words)))),
      h("tbody", {}, rows.map((row) => h("tr", {}, this.heading(row), row.cells.map(({ text, note, set }) =>
        h("td", {}, h("bdi", {}, text), set ? [" ", this.showText({ text: `${row.title}: ${text}`, set })] : null, note ? h("small", {}, note) : null))))));
  }

  /** @param {Row} row */
  heading(row) {
    const th = heading(row);
    if (row.note) th.append(h("span.sub", {}, row.note));
    return th;
  }

  /** @param {Offer} offer */
  showText({ text, set }) {
    return link("Show this deal", () => {
      this.headline.focus(); // this button goes away
      this.hooks.take(set);
    }, { "aria-description": text });
  }
}
