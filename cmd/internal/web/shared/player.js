// The player: a button and a slider to choose the moment that the page shows. Its places are the
// moments at which something happened, and the end.

import { h, put, setText } from "./dom.js";

const PER_PLACE = 1400; // ms until the player goes on to the next place

export class Player {
  constructor(show, nameOfEnd = "the end") {
    Object.assign(this, { show, nameOfEnd, places: [], place: 0 });
    this.button = h("button.btn.main", { type: "button", onclick: () => this.toggle() });
    this.clock = h("span.clock");
    this.slider = h("input", { type: "range", min: 0, step: 1, "aria-label": "Moment", oninput: () => this.go(Number(this.slider.value)) });
    this.ticks = h("span.ticks", { "aria-hidden": "true" });
    this.el = h("section.play", { "aria-label": "Player" }, this.button, this.clock, h("div.track", {}, this.ticks, this.slider));
    this.pause();
  }

  get last() {
    return this.places.length - 1;
  }

  /** set replaces the places, each {time, hour, look, text}: look is the style of the mark on the slider.
      Then the player goes to place. Without place, a player at the end stays at the end. */
  set(places, place) {
    const atEnd = this.place >= this.last;
    this.places = places;
    this.slider.max = this.last || 1;
    this.slider.disabled = !this.last;
    put(this.ticks, places.map(({ look }, i) => {
      if (look === "detail") return null; // they would hide the marks of the other steps
      const tick = h(`i.${look || "plain"}`);
      tick.style.setProperty("--x", this.last > 0 ? i / this.last : 1);
      return tick;
    }));
    this.go(place ?? (atEnd ? this.last : this.place));
  }

  go(place) {
    if (!this.places.length) return;
    this.place = Math.min(Math.max(place, 0), this.last);
    this.slider.value = this.last ? this.place : 1;
    this.showTime(this.places[this.place]);
    this.show(this.places[this.place], this.place);
  }

  /** @param {{time: string, hour: string, text?: string}} moment the present place, or a time before the next */
  showTime({ time, hour, text }) {
    const day = time ? time[0].toUpperCase() + time.slice(1) : "";
    const where = this.place === this.last ? this.nameOfEnd : `${this.place + 1} of ${this.last + 1}`;
    put(this.clock, h("b", {}, day), hour && ` · ${hour}`, ` · ${where}`);
    this.slider.setAttribute("aria-valuetext", [day, hour, where, text].filter(Boolean).join(", "));
  }

  /** step goes to the next place (1) or to the one before (-1). After the end comes the first. */
  step(by) {
    this.pause();
    this.go(this.place + by > this.last ? 0 : this.place + by);
  }

  /** remember writes the moment into the page's address, so that a link can open it. */
  remember(fragment) {
    clearTimeout(this.writing);
    this.writing = setTimeout(() => {
      if (location.protocol === "about:") return; // a page in a frame has no address
      if (location.hash.startsWith("#stage")) return; // the stage covers the run, and has its clicks there
      history.replaceState(null, "", fragment || location.pathname + location.search);
    }, 300); // browsers allow this only a few times a second
  }

  toggle() {
    if (this.timer) return this.pause();
    if (this.place >= this.last) this.go(0);
    this.timer = setInterval(() => {
      this.go(this.place + 1);
      if (this.place >= this.last) this.pause();
    }, PER_PLACE);
    this.draw("Pause", "❚❚");
  }

  pause() {
    clearInterval(this.timer);
    this.timer = 0;
    this.draw("Play", "▶");
  }

  /** press does what a key stands for. It returns false if the key has no meaning here. */
  press(key, target) {
    const steps = { ArrowLeft: this.place - 1, ArrowRight: this.place + 1, Home: 0, End: this.last };
    if (target.matches("input[type=range]") && target !== this.slider) return false;
    if (key in steps) {
      this.pause();
      this.go(steps[key]);
    } else if (key === " " && !target.matches("button, a, summary, [role=button], [type=checkbox]")) this.toggle();
    else return false;
    return true;
  }

  draw(words, glyph) {
    this.button.setAttribute("aria-label", words);
    setText(this.button, `${glyph}\uFE0E`);
  }
}
