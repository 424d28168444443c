// One article of a draft as a row: its values, who refuses each, and what each party makes of the
// present one. The row is one stop for the Tab key.

import { h, put } from "../../shared/dom.js";
import { partyCell } from "./position.js";

/** @import {Chip, Head, Line, Mark, Rail} from "./types.js" */
/**
 * @typedef {{press: (term: string, value: string) => void, explain: (words: string) => void, markOf: (term: string) => Mark[],
 *   position: (change: {party: string, term: string, value: string, position: string}) => void}} Hooks
 */

const SLIDER_PAUSE = 200; // ms without a move of the slider until the file changes

/**
 * heading returns the first cell of a row.
 * @param {{number?: string, title: string}} line
 */
export function heading({ number, title }) {
  return h("th", { scope: "row" }, h("span", {}, number ? h("i", {}, number) : null, h("bdi", {}, title)));
}

/**
 * refusers names the parties that refuse a value.
 * @param {string | undefined} names
 */
export function refusers(names) {
  return names ? h("small.by", {}, h("span.sr", {}, " refused by "), h("span", { "aria-hidden": "true" }, "✕ "), names) : null;
}

export class Article {
  /**
   * @param {Line} line
   * @param {Hooks} hooks
   */
  constructor(line, hooks) {
    this.line = line;
    this.hooks = hooks;
    this.drawn = "";
    this.waiting = 0;
    this.fixed = false;
    /** @type {HTMLButtonElement[]} */
    this.buttons = [];
    this.opts = h("div.opts", { role: line.rail ? "group" : "radiogroup", "aria-label": line.title, onkeydown: (/** @type {KeyboardEvent} */ e) => this.key(e) });
    this.el = h("tr.article", { "data-term": line.term, onkeydown: (/** @type {KeyboardEvent} */ e) => this.cellKey(e) }, heading(line), h("td", {}, this.opts));
    this.now = h("output.opt.now", { "aria-live": "off" });
    this.hatch = h("span.hatch", { "aria-hidden": "true" });
    this.notes = h("span.notes");
    this.offer = h("span");
    /** @type {HTMLInputElement | undefined} */
    this.slider = undefined;
    if (line.rail) this.makeSlider(line.rail);
    else this.makeButtons();
  }

  /**
   * shape is equal for two lines if one row can show both.
   * @param {Line} line
   */
  static shape({ number, title, chips, rail }) {
    return JSON.stringify([number, title, rail ? [rail.min, rail.max, rail.step, rail.low] : chips.map((c) => c.value)]);
  }

  makeButtons() {
    this.buttons = this.line.chips.map((_, i) => {
      const explain = () => this.hooks.explain(this.says(this.line.chips[i]));
      const stop = () => this.hooks.explain("");
      return h("button.opt", { type: "button", role: "radio", onclick: () => this.choose(this.line.chips[i]), onpointerenter: explain, onpointerleave: stop, onblur: stop });
    });
    put(this.opts, this.buttons);
  }

  /** @param {Rail} rail */
  makeSlider({ min, max, step, low, high }) {
    this.slider = h("input", { type: "range", min, max, step, "aria-label": this.line.title, oninput: () => put(this.now, Number(this.slider?.value).toLocaleString("en")),
      onchange: () => this.slide(), onclick: () => this.line.now === "" && this.slide() }); // a click chooses even the value at which an unset slider stands
    // The value comes after the slider, since its width changes during a drag.
    put(this.opts, h("span.range", {}, h("span.sub", {}, low), h("span.groove", {}, this.hatch, this.slider), h("span.sub", {}, high)),
      this.now, this.notes, this.offer);
  }

  /** slide waits, because each arrow key moves the slider. Until then no answer moves it back. */
  slide() {
    clearTimeout(this.waiting);
    this.waiting = window.setTimeout(() => {
      this.waiting = 0;
      this.hooks.press(this.line.term, this.slider?.value ?? "");
    }, SLIDER_PAUSE);
  }

  /** @param {Chip} chip */
  says(chip) {
    return chip.not ?? this.hooks.markOf(this.line.term).find((m) => m.value === chip.value && !m.now)?.says ?? "";
  }

  /** @param {Chip} chip */
  choose(chip) {
    this.hooks.explain(chip.not ?? "");
    if (!chip.not && !this.fixed && chip.value !== this.line.now) this.hooks.press(this.line.term, chip.value);
  }

  /**
   * key chooses the next value for ← and →. The table handles ↑ and ↓.
   * @param {KeyboardEvent} e
   */
  key(e) {
    const by = e.key === "ArrowRight" ? 1 : e.key === "ArrowLeft" ? -1 : 0;
    if (!by || this.slider || e.altKey) return;
    e.preventDefault();
    e.stopPropagation();
    const n = this.buttons.length;
    const next = (this.buttons.findIndex((b) => b === e.target) + by + n) % n;
    this.buttons[next].focus();
    this.choose(this.line.chips[next]);
  }

  /** @returns {HTMLElement[]} */
  get cells() {
    return [...this.el.querySelectorAll(".cell")];
  }

  /**
   * cellKey goes to the parties' cells for P, and between them for ← and →.
   * @param {KeyboardEvent} e
   */
  cellKey(e) {
    const { cells } = this;
    const at = cells.findIndex((cell) => cell === e.target);
    const by = { p: 1, P: 1, ArrowRight: at < 0 ? 0 : 1, ArrowLeft: at < 0 ? 0 : -1 }[e.key];
    if (!by || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    (cells[at + by] ?? this).focus();
  }

  focus() {
    (this.slider ?? this.buttons.find((b) => b.tabIndex === 0))?.focus();
  }

  /**
   * @param {Line} line
   * @param {Head[]} heads the parties that have a column
   * @param {{fixed: boolean, menus: string[]}} offered whether the values cannot be pressed, and whose cells can
   */
  show(line, heads, { fixed, menus }) {
    Object.assign(this, { line, fixed });
    const drawn = JSON.stringify([line, heads.map((p) => p.name), fixed, menus]);
    if (drawn !== this.drawn) {
      this.drawn = drawn;
      const focused = this.cells.findIndex((cell) => cell === document.activeElement);
      const label = line.chips.find((chip) => chip.value === line.now)?.label;
      for (const old of this.el.querySelectorAll("td.p")) old.remove();
      this.el.append(...heads.map((p) => partyCell(line.cells?.[p.id], `${p.name} on “${line.title}: ${label}”`,
        menus.includes(p.id) && line.now !== "" ? (position) => this.hooks.position({ party: p.id, term: line.term, value: line.now, position }) : null)));
      this.cells[focused]?.focus();
      for (const control of this.slider ? [this.slider] : this.buttons) control.disabled = fixed;
      this.buttons.forEach((button, i) => put(button, h("bdi", {}, line.chips[i].label), refusers(line.chips[i].by)));
      if (line.rail) this.showRail(line.rail);
    }
    this.mark();
  }

  /** @param {Rail} rail */
  showRail({ min, max, refused = [], notes = [] }) {
    const { now, chips: [chip] } = this.line;
    this.now.classList.toggle("now", now !== "");
    if (this.slider && !this.waiting) {
      this.slider.value = now || String(min);
      this.slider.setAttribute("aria-valuetext", [chip.label, chip.by].filter(Boolean).join(", refused by "));
      put(this.now, chip.label, refusers(chip.by));
    }
    put(this.notes, notes.map(refusers));
    put(this.hatch, refused.map(([from, to]) => {
      const part = h("i");
      part.style.left = `${(from - min) / (max - min || 1) * 100}%`;
      part.style.width = `${(to - from) / (max - min || 1) * 100}%`;
      return part;
    }));
  }

  /** mark shows which value is in the text, and which have a ✓. */
  mark() {
    const { term, now, chips } = this.line;
    const passing = this.hooks.markOf(term).filter((m) => m.pass && !m.now);
    if (this.slider) {
      const [nearest] = passing.sort((a, b) => Math.abs(Number(a.value) - Number(now)) - Math.abs(Number(b.value) - Number(now)));
      put(this.offer, nearest && h("button.opt.pass", { type: "button", tabindex: -1, title: nearest.says, onclick: () => {
        this.focus();
        this.hooks.press(term, nearest.value);
      } }, nearest.label));
      return this.slider.setAttribute("aria-description", nearest ? `${nearest.label}: ${nearest.says}` : "");
    }
    const at = chips.findIndex((c) => c.value === now);
    this.buttons.forEach((button, i) => {
      button.className = `opt ${i === at ? "now" : chips[i].not ? "not" : passing.some((m) => m.value === chips[i].value) ? "pass" : ""}`;
      button.tabIndex = i === Math.max(at, 0) ? 0 : -1;
      button.setAttribute("aria-checked", String(i === at));
      button.setAttribute("aria-description", this.says(chips[i]));
    });
  }
}
