// The terms of a text, with the values that each can have. ✓ marks a value that, if it is the only
// change, makes everybody accept.

import { h, put, setText } from "./dom.js";

const MAX_BUTTONS = 7; // a term with more values has a slider
const LEGEND = "✓ this change alone makes everyone accept";

export class Terms {
  /** press is called with the term and the value that a reader chooses. usual is the text of the
      legend while there is nothing to explain. */
  constructor(press, usual = LEGEND) {
    Object.assign(this, { press, usual, rows: [], marks: new Map() });
    this.legend = h("span.sub");
    this.list = h("ul");
    this.el = h("section.card.text", {}, h("header", {}, h("h2", {}, "Terms"), this.legend), this.list);
    this.explain();
  }

  /** show draws a row for each term of a text. The present value is in `now`. If a draft has
      changed the value, the old value is in `was`. */
  show(text) {
    this.el.hidden = !text.length;
    const shape = JSON.stringify(text.map(({ now, was, ...rest }) => rest));
    if (shape !== this.shape) {
      this.shape = shape;
      this.rows = text.map((t) => new (t.range || t.values?.length > MAX_BUTTONS ? Slider : Row)(t, this));
      put(this.list, this.rows.map((r) => r.el));
    }
    this.rows.forEach((row, i) => row.show(text[i], this.marks));
    this.text = text;
  }

  /** mark shows for each mark what its value would lead to. null removes all marks. If all is true,
      the new marks replace the old ones. Otherwise mark adds the new marks to the old ones. */
  mark(marks, all) {
    this.marks = new Map([...(marks && !all ? this.marks : []), ...(marks ?? []).map((m) => [`${m.term}=${m.value}`, m])]);
    if (!all || !marks.length || marks.some((m) => m.pass)) this.noMark = "";
    else this.noMark = marks.every((m) => m.pass === null) ? marks[0].says : "No single change makes everyone accept";
    this.rows.forEach((row, i) => row.show(this.text[i], this.marks));
    this.explain();
  }

  /** lock(true) prevents changes of the values. lock(false) allows them. */
  lock(locked) {
    this.locked = locked;
    this.el.classList.toggle("locked", locked);
    for (const control of this.list.querySelectorAll("button, input")) control.disabled = locked;
  }

  /** explain shows in the legend what a value leads to, while the value has the pointer or the
      focus. */
  explain(words) {
    setText(this.legend, words || this.noMark || this.usual);
  }
}

/** Row shows a term with a button for each value. */
class Row {
  constructor(term, owner) {
    Object.assign(this, { term, owner });
    this.buttons = term.values.map(({ value, label, points }) => {
      const button = h("button.opt", { type: "button", role: "radio", onclick: () => this.choose(value) }, label || value,
        points === undefined ? null : h("small", {}, String(points), h("span.sr", {}, points === 1 ? " point" : " points")));
      for (const on of ["pointerenter", "focus"]) button.addEventListener(on, () => owner.explain(says(this.mark(value))));
      for (const off of ["pointerleave", "blur"]) button.addEventListener(off, () => owner.explain());
      button.disabled = owner.locked;
      return button;
    });
    this.el = h("li", {}, h("span", {}, term.title), h("span.opts", { role: "radiogroup", "aria-label": term.title, onkeydown: (e) => this.key(e) }, this.buttons));
  }

  mark(value) {
    return this.owner.marks.get(`${this.term.term}=${value}`);
  }

  choose(value) {
    if (this.mark(value)?.forbidden) this.owner.explain(says(this.mark(value)));
    else if (value !== this.now) this.owner.press(this.term.term, value);
  }

  /** key moves the focus to another value. Only a press changes the file. */
  key(e) {
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[e.key];
    if (!by) return;
    e.preventDefault();
    e.stopPropagation();
    const n = this.buttons.length;
    this.buttons[(this.buttons.indexOf(e.target) + by + n) % n].focus();
  }

  show({ now, was }) {
    this.now = now;
    const inText = this.term.values.findIndex((v) => v.value === now);
    this.term.values.forEach(({ value }, i) => {
      const mark = this.mark(value);
      const button = this.buttons[i];
      button.className = ["opt", i === inText ? (differs(now, was) ? "now new" : "now") : value === was ? "was" : mark?.forbidden ? "not" : mark?.pass ? "pass" : ""].join(" ").trim();
      button.setAttribute("aria-checked", String(i === inText));
      button.tabIndex = i === Math.max(inText, 0) ? 0 : -1;
      if (says(mark)) button.setAttribute("aria-description", says(mark));
      else button.removeAttribute("aria-description");
    });
  }
}

/** Slider shows a term that is a number or has many values. It marks the values with which
    everybody accepts. */
class Slider {
  constructor(term, owner) {
    Object.assign(this, { term, owner });
    const { values, range } = term;
    const [min, max, step] = range ? [range.min, range.max, range.step || 1] : [0, values.length - 1, 1];
    this.now = h("output");
    this.input = h("input", { type: "range", min, max, step, "aria-label": term.title, disabled: owner.locked,
      oninput: () => this.showValue(this.value), onchange: () => this.choose(), onclick: () => this.notInText && this.choose() });
    this.track = h("span.stretch", { "aria-hidden": "true" });
    this.el = h("li", {}, h("span", {}, term.title), h("span.slide", {}, h("span.rail", {}, this.track, this.input), this.now));
  }

  get value() {
    return this.term.range ? this.input.value : this.term.values[this.input.value].value;
  }

  /** choose waits before it changes the file, because each press of an arrow key moves the slider.
      Until then, an answer of the engine does not move the slider back. */
  choose() {
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => {
      this.waiting = 0;
      this.owner.press(this.term.term, this.value);
    }, 250);
  }

  /** showValue writes a value beside the slider, and explains it. The value is "" if the text does
      not set the term. */
  showValue(value) {
    const { range, values } = this.term;
    const words = value === "" ? "not included"
      : range ? [value, range.unit].filter(Boolean).join(" ") : values.find((v) => v.value === value)?.label ?? value;
    setText(this.now, words);
    this.input.setAttribute("aria-valuetext", words);
    const mark = this.owner.marks.get(`${this.term.term}=${value}`);
    this.owner.explain(says(mark));
  }

  show({ now, was }, marks) {
    const { term, range, values } = this.term;
    const at = (value) => (range ? (Number(value) - range.min) / (range.max - range.min || 1) : values.findIndex((v) => v.value === value) / (values.length - 1));
    this.el.classList.toggle("new", differs(now, was));
    this.notInText = now === ""; // then a click chooses even the value at which the slider stands
    this.el.classList.toggle("unset", this.notInText);
    if (!this.waiting) {
      this.input.value = range ? now || range.min : values.findIndex((v) => v.value === now);
      this.showValue(now);
    }
    this.owner.explain();
    const known = [...marks.values()].filter((m) => m.term === term).map((m) => ({ x: at(m.value), pass: m.pass })).sort((a, b) => a.x - b.x);
    put(this.track, known.map((m, i) => {
      if (!m.pass) return null;
      const from = i ? (m.x + known[i - 1].x) / 2 : m.x;
      const to = i + 1 < known.length ? (m.x + known[i + 1].x) / 2 : m.x;
      const part = h("i");
      part.style.left = `${from * 100}%`;
      part.style.width = `${(to - from) * 100}%`;
      return part;
    }));
  }
}

function differs(now, was) {
  return was !== undefined && was !== now;
}

function says(mark) {
  return mark?.says ?? "";
}
