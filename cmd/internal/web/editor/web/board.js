// The board: whether the parties can agree, a tab for each plan, and the matrix of the chosen one
// or two drafts side by side. All its facts and sentences come from the engine.

import { h, put } from "../../shared/dom.js";
import { Top } from "./answer.js";
import { compare } from "./compare.js";
import { Matrix } from "./matrix.js";

/** @import {BoardData, Comparison, Frame, Group, Line, Tab} from "./types.js" */
/**
 * @typedef {{edit: (change: object) => void, choose: (plan: string) => void, undo: () => void,
 *   compare: (plans: string[], then: (answer: Comparison) => void) => void}} Hooks
 */

/** @type {Record<string, string>} */
const GLYPHS = { yes: "✓", no: "✕", open: "…" };

export class Board {
  /** @param {Hooks} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    this.top = new Top({ reveal: (term) => this.reveal(term), take: (set) => hooks.edit({ set }) });
    this.matrix = new Matrix({ press: (term, value) => hooks.edit({ set: { [term]: value }, version: this.version }), position: hooks.edit });
    this.strip = h("nav.drafts", { "aria-label": "Drafts" });
    this.comparison = h("div");
    this.state = h("section.state");
    this.sheet = h("fieldset.sheet.card", {}, this.matrix.el, this.comparison, this.state);
    this.el = h("div.board", {}, this.top.el, this.strip, this.sheet);
    /** @type {BoardData | undefined} */
    this.data = undefined;
    /** @type {Group[] | undefined} */
    this.groups = undefined;
    /** @type {string[] | null} the two plans that are compared */
    this.pair = null;
    /** @type {{plan: string, terms: string[]} | null} the last presses, while they can be undone */
    this.trial = null;
    this.ordered = false;
    this.frame = 0;
  }

  /** version is that of the plan on the screen, from 1; 0 for the last. */
  get version() {
    const shown = (this.data?.frames[this.frame]?.version ?? 0) + 1;
    return shown < (this.data?.versions.length ?? 0) ? shown : 0;
  }

  /** reset forgets what the reader did with another file. */
  reset() {
    this.matrix.opened.clear();
    this.top.show({}); // its texts belong to the other file
    this.top.mark(false);
    this.data = undefined;
    this.pair = null;
  }

  /**
   * set takes a new answer. After a press, every row stays where it is.
   * @param {BoardData} data
   * @param {boolean} pressed
   */
  set(data, pressed) {
    if (!pressed || !this.data) this.groups = data.groups;
    this.data = data;
    if (this.pair?.some((plan) => !data.rivals?.includes(plan))) this.pair = null;
    Object.assign(this.matrix, { fixed: data.fixed ?? [], menus: !data.exercise, scripted: data.scripted ?? [] });
    this.el.classList.toggle("bargains", Boolean(data.bargaining?.active));
    this.el.classList.toggle("timeless", Boolean(data.positions));
    this.top.mark(!data.positions, data.caveat);
    this.drawStrip();
    this.drawActions();
    this.compare();
  }

  /**
   * show draws a moment. If the engine has no answer of its own to "can they agree?", the verdict
   * stands at the top, and is not repeated.
   * @param {number} i
   */
  show(i = this.frame) {
    const { data } = this;
    const frame = data?.frames[i];
    if (!data || !frame) return;
    this.frame = i;
    this.el.classList.remove("behind");
    const title = data.tabs.find((tab) => tab.plan === data.plan)?.title ?? "";
    const own = !data.answer.headline;
    const reason = [frame.reason, frame.press && !data.working && data.press].filter(Boolean).join(" ");
    this.top.show(own ? { ...data.answer, headline: frame.headline, lead: [{ text: reason && `${reason} ` }, ...(data.answer.lead ?? [])] } : data.answer, data.basis, data.sources);
    this.strip.hidden = this.sheet.hidden = !data.tabs.length;
    this.matrix.el.setAttribute("aria-label", title);
    this.matrix.show({ ...frame, headline: own ? title : frame.headline, reason: [data.working?.note, own ? "" : reason].filter(Boolean).join(" ") },
      data.versions[frame.version] ?? [], this.ordered ? undefined : this.groups, data.working?.changed ?? (this.trial?.plan === data.plan ? this.trial.terms : []));
    this.showState(frame);
  }

  /**
   * foresee shows the verdict on a press while a long file is still being changed. The rest of the
   * board is paler until it follows.
   * @param {{frame: Frame, lines: Line[]}} verdict
   */
  foresee({ frame, lines }) {
    const { matrix } = this;
    this.el.classList.add("behind");
    matrix.mark(null);
    matrix.show(frame, [...matrix.lines.values()].map((old) => lines.find((line) => line.term === old.term) ?? old), matrix.groups, matrix.changed);
  }

  /** @param {Frame} frame */
  showState({ state = [], simulated, steps: [head, ...steps] = [] }) {
    this.state.hidden = !state.length || Boolean(this.pair);
    put(this.state, h("h2", {}, simulated ? "Simulated agreement" : "The agreement"), state.map((line) => h("p", {}, line)),
      head && h("table", { "aria-label": "Obligations" },
      h("thead", {}, h("tr", {}, head.map((cell) => h("th", { scope: "col" }, cell)))),
      h("tbody", {}, steps.map(([what, ...rest]) => h("tr", {}, h("th", { scope: "row" }, what), rest.map((cell) => h("td", {}, cell)))))));
  }

  /** @param {Tab} tab */
  tab({ plan, title, badge, sign, note, working }) {
    const current = plan === this.data?.plan && !this.pair;
    return h(working ? "span.tab.working" : "span.tab", { "data-current": current },
      h("button", { type: "button", "aria-current": current && "true", "data-key": `tab-${plan}`, onclick: () => this.choose(plan) },
        h("span.named", {}, h("b", {}, h("bdi", {}, title)), working ? h("span.aside", {}, " private draft") : null),
        h("span.status", {}, h(`span.badge.${sign}`, {}, GLYPHS[sign] ? h("span", { "aria-hidden": "true" }, GLYPHS[sign]) : null, badge), note ? h("span.aside", {}, note) : null)),
      this.trial?.plan === plan ? h("span.undo", {}, h("button.link", { type: "button", "data-key": `tab-${plan}`, "aria-label": `Undo the changes to ${title}`,
        onclick: this.hooks.undo }, "undo")) : null);
  }

  /** drawActions offers what can be done with a working text. */
  drawActions() {
    const { working, tabs = [] } = this.data ?? {};
    const button = (/** @type {string} */ words, /** @type {object} */ change, /** @type {string} */ title) => h("button.btn", { type: "button", title, onclick: () => {
      this.top.headline.focus(); // this button goes away
      this.hooks.edit(change);
    } }, words);
    this.matrix.actions.hidden = !working;
    put(this.matrix.actions, working && [button("Propose", { table: true },
      "Propose this draft, so that it appears in the parties’ briefings"),
      tabs.length > 1 && button("Discard", { discard: true }, "Delete this private draft")]);
  }

  drawStrip() {
    const { tabs = [], rivals = [], order = "", proposed = false, exercise = false } = this.data ?? {};
    const button = (/** @type {string} */ key, /** @type {unknown} */ words, /** @type {() => void} */ onclick, props = {}) => h("button.btn.plain", { type: "button", "data-key": key, onclick, ...props }, words);
    const glyph = (/** @type {string} */ text) => h("span", { "aria-hidden": "true" }, text);
    this.keepFocus(this.strip, () => put(this.strip, h("span.plans", {}, tabs.map((tab) => this.tab(tab)),
      rivals.length > 1 ? h("span.tab.both", { "data-current": Boolean(this.pair) }, h("button", { type: "button", "aria-current": this.pair && "true", "data-key": "compare", onclick: () => this.pair || this.toggleCompare() }, glyph("⇄"), h("b", {}, "Compare"))) : null,
      proposed && !exercise ? button("add", [glyph("+"), h(tabs.length > 1 ? "span.sr" : "span.wide", {}, "Add a draft")], () => this.hooks.edit({ draft: true, version: this.version }), { title: "Add a draft" }) : null),
    order ? h("span.order", {}, button("disputed", "Disputed first", () => this.order(false), { "aria-pressed": String(!this.ordered) }),
      button("ordered", order, () => this.order(true), { "aria-pressed": String(this.ordered) })) : null));
    const plans = this.strip.firstChild;
    const current = plans.querySelector("[data-current]");
    if (plans.scrollWidth > plans.clientWidth && current) plans.scrollLeft = current.offsetLeft - (plans.clientWidth - current.offsetWidth) / 2;
  }

  /**
   * keepFocus draws a part anew, and gives the focus back to the control with the same key.
   * @param {HTMLElement} part
   * @param {() => void} draw
   */
  keepFocus(part, draw) {
    const key = part.contains(document.activeElement) && document.activeElement?.getAttribute("data-key");
    draw();
    if (key) /** @type {HTMLElement | null} */ (part.querySelector(`[data-key="${CSS.escape(key)}"]`))?.focus();
  }

  /** @param {string} plan */
  choose(plan) {
    this.pair = null;
    this.hooks.choose(plan);
  }

  /** @param {number} by -1 is the tab on the left, 1 that on the right */
  step(by) {
    const { tabs = [], plan = "" } = this.data ?? {};
    if (tabs.length) this.choose(tabs[(tabs.findIndex((tab) => tab.plan === plan) + by + tabs.length) % tabs.length].plan);
  }

  /** @param {boolean} ordered */
  order(ordered) {
    this.ordered = ordered;
    this.redraw();
  }

  toggleCompare() {
    const { rivals = [], plan = "" } = this.data ?? {};
    const at = Math.min(rivals.indexOf(plan), rivals.length - 2);
    this.pair = this.pair || at < 0 ? null : rivals.slice(at, at + 2);
    this.redraw();
  }

  redraw() {
    if (!this.data) return;
    this.set(this.data, false);
    this.show();
  }

  compare() {
    const { pair } = this;
    this.matrix.el.hidden = Boolean(pair);
    if (!pair) return this.comparison.replaceChildren();
    const tabs = (this.data?.tabs ?? []).filter((tab) => this.data?.rivals?.includes(tab.plan));
    const choose = (/** @type {number} */ side, /** @type {string} */ plan) => {
      this.pair = side ? [pair[0], plan] : [plan, pair[1]];
      this.compare();
    };
    this.hooks.compare(pair, (answer) => pair === this.pair &&
      this.keepFocus(this.comparison, () => put(this.comparison, compare(answer, { tabs, ordered: this.ordered, opened: this.matrix.opened, choose }))));
  }

  /** @param {string} term */
  reveal(term) {
    this.sheet.querySelector(`table:not([hidden]) [data-term="${CSS.escape(term)}"]`)?.scrollIntoView({ block: "center" });
    this.matrix.rows.get(term)?.focus();
  }

  /** @param {boolean} locked whether the values cannot be pressed */
  lock(locked) {
    this.sheet.disabled = locked;
  }
}
