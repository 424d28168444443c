// The view of a run, or of two side by side, with the player that chooses the moment. It changes
// nothing outside its element, so any page can have it.

import { h, put } from "../dom.js";
import { colourOf, kindOf } from "../marks.js";
import { Run as Model, political } from "../model.js";
import { Player } from "../player.js";
import { Stepper } from "../stepper.js";
import { clock, day, zoneName } from "../time.js";
import { Column } from "./column.js";

/** @typedef {import("./types.js").Film} Film */
/** @typedef {import("./types.js").Run} Run */
/**
 * A place is a moment that a reader can choose. at has, for each run, the index of its last step until then.
 * @typedef {{at: number[], time: string, hour: string, run?: Run,
 *   look?: string, sign?: string, text?: string, story?: string, then?: string[]}} Place
 */
/**
 * @typedef {object} Options
 * @property {(geometry?: import("./drawing.js").Geometry) => void} [ondraw] the timeline was drawn, or gave way to the messages
 * @property {(item: number) => void} [onshow] another moment is shown: an item of the first run's timeline, or 0 for the end
 * @property {() => import("./column.js").Notice} [noticeOf] returns what stands above the result
 * @property {string} [hint] replaces the hint under the timeline
 * @property {string[]} [help] more instructions for the Help dialog
 * @property {boolean} [noMachines] leaves out everything about nodes
 */

/** @type {Record<string, string>} */
const SIGN_BY_COLOUR = { "--consent": "yes", "--object": "no", "--unsure": "unsure", "--machine": "machine" };

export class RunView {
  /**
   * @param {HTMLElement} el is in the document, and has a height
   * @param {Film} film
   * @param {Options} options
   */
  constructor(el, film, options = {}) {
    this.el = el;
    this.options = options;
    this.runs = this.runsOf(film);
    const spoken = h("div.sr", { role: "status" });
    /** @type {any} */
    this.player = new Player((/** @type {Place} */ place, /** @type {number} */ i) => this.show(place, i), film.live && "now");
    const difference = film.difference && { ...film.difference, ...(options.noMachines && film.difference.political) };
    this.columns = this.runs.map((run, r) => new Column(run, {
      seek: (step) => this.seek(r, step), goTo: (place) => this.player.go(place), speak: (text) => put(spoken, text),
      first: difference?.moves[r] ?? 0, differing: difference?.plan,
      ondraw: options.ondraw, noticeOf: options.noticeOf, hint: options.hint, help: options.help,
    }));
    const columns = h(this.runs.length > 1 ? "div.two" : "div", {}, this.columns.map((column) => column.el));
    el.classList.add("run-view");
    put(el, h("div.scroll", {}, difference && this.difference(difference), columns), this.player.el, spoken);
    this.stepper = new Stepper((on) => this.showDetails(on), (by) => this.player.step(by));
    this.player.el.append(this.stepper.el);
    this.setPlaces();
  }

  get run() {
    return this.runs[0];
  }

  get outcome() {
    return this.columns[0].head.outcome;
  }

  get timeline() {
    return this.columns[0].timeline;
  }

  get details() {
    return this.columns[0].details;
  }

  get geometry() {
    return this.timeline.geometry;
  }

  /**
   * @param {Film} film
   * @returns {Run[]}
   */
  runsOf(film) {
    const shown = film.runs.map((one) => (this.options.noMachines ? political(one, one.start) : one));
    return shown.map((one, place) => /** @type {Run} */ (new Model({ ...one, place }, Boolean(film.live))));
  }

  /**
   * setFilm shows another film with as many runs, at the same time or again at its end.
   * @param {Film} film
   */
  setFilm(film) {
    const time = this.run.steps[this.player.places[this.player.place].at[0]]?.at;
    this.runs = this.runsOf(film);
    if (this.stepper.on) this.runs.forEach((run) => run.showDetails(true));
    this.columns.forEach((column, r) => column.setRun(this.runs[r]));
    this.player.pause();
    this.setPlaces(time === undefined ? undefined : (place) => this.run.steps[place.at[0]]?.at <= time);
  }

  /**
   * append adds what has happened in a running conference.
   * @param {object[]} parts
   */
  append(parts) {
    for (const part of parts) this.run.append(part);
    this.columns[0].grown();
    this.updatePlaces();
  }

  /** hold keeps the timeline, its axis and its lanes where they are, whichever film comes. */
  hold() {
    this.columns[0].pin();
    this.timeline.isHeld = true;
    this.columns[0].head.hold(true);
  }

  /** fits says whether all of the present film has room in what is held. */
  get fits() {
    return this.timeline.frame?.hasRoomFor(this.run) ?? true;
  }

  /** refit fits the axis and the lanes to the present film, and leaves the head as high as it is. */
  refit() {
    this.timeline.frame = undefined;
    this.timeline.redraw();
    this.columns[0].redraw();
  }

  /** release fits all to the present film again. */
  release() {
    this.timeline.isHeld = false;
    this.refit();
    this.columns[0].head.hold(false);
  }

  dispose() {
    this.player.pause();
    for (const column of this.columns) column.dispose();
    this.el.classList.remove("run-view");
    put(this.el);
  }

  /**
   * showDetails makes each vote and commit a step, or not, and stays at the moment.
   * @param {boolean} on
   */
  showDetails(on) {
    const isAtEnd = this.player.place === this.player.last;
    const times = this.columns.map(({ machines }) => machines.moment.t);
    for (const run of this.runs) run.showDetails(on);
    const isPast = (/** @type {Place} */ place) => this.runs.every((run, r) => run.moment(place.at[r]).t <= times[r]);
    this.player.pause();
    this.setPlaces(isAtEnd ? undefined : isPast);
    if (on) this.columns[0].machines.el.scrollIntoView({ block: "nearest" }); // each step is explained under the logs
  }

  /** updatePlaces gives the player its places, and stays at the moment. */
  updatePlaces() {
    const now = this.player.places[this.player.place]?.at;
    this.setPlaces(now && !now.includes(Infinity) ? (place) => place.at.every((step, r) => step <= now[r]) : undefined);
  }

  /** @param {(place: Place) => boolean} [isPast] the player goes to the last place of which it is true; without it, to the end */
  setPlaces(isPast) {
    const places = placesOf(this.runs);
    this.stepper.show(this.runs);
    for (const column of this.columns) column.setPlaces(places);
    this.player.set(places, isPast ? lastPlace(places, isPast) : places.length - 1);
  }

  /**
   * @param {Place} place
   * @param {number} i
   */
  show(place, i) {
    const isLast = i === this.player.last;
    for (const column of this.columns) column.show(place, i, isLast);
    const exact = this.columns[0].machines?.exact;
    if (exact && this.run.seconds) this.player.showTime(timeOf(exact.s, this.run));
    this.options.onshow?.(isLast ? 0 : this.run.steps.findLast((step, j) => j <= place.at[0] && step.item)?.item ?? 0);
  }

  /**
   * @param {number} r the index of a run
   * @param {number} step
   */
  seek(r, step) {
    this.player.pause();
    this.player.go(step === Infinity ? step : lastPlace(this.player.places, (place) => place.at[r] <= step));
  }

  /**
   * open goes to a moment of the first run.
   * @param {string} fragment at=ITEM or at=TIME
   */
  open(fragment) {
    const { steps } = this.run;
    const at = new URLSearchParams(fragment).get("at") ?? "";
    if (!/^\d+$/.test(at) && !Number.isNaN(Date.parse(at))) return this.seekTime(Date.parse(at) / 1000);
    const found = steps.findIndex((step) => step.item === Number(at));
    if (found >= 0) this.seek(0, found);
  }

  /**
   * seekTime goes to the last step of a time. Between two steps, it shows the nodes as they were then.
   * @param {number} at
   */
  seekTime(at) {
    const { run, columns: [{ machines }] } = this;
    const step = run.steps.findLastIndex((one) => one.at <= at);
    const isBetween = step >= 0 && run.steps[step].at < at;
    if (isBetween && machines && run.gaps.length) machines.seekTo({ x: run.axis.xOfScenario(at) });
    else this.seek(0, step);
  }

  /** @param {import("./types.js").Difference} difference */
  difference({ text, table, more, parting, moves, steps }) {
    const firstSteps = () => this.runs.map((run, r) => (steps[r] ? run.steps.findIndex(({ id }) => id === steps[r]) : run.stepOfMove(moves[r] - 1)));
    const goThere = () => {
      const wanted = firstSteps();
      this.player.go(this.player.places.findIndex((/** @type {Place} */ place) => wanted.every((step, r) => place.at[r] >= step)));
    };
    const hasPlace = [...moves, ...steps].some((number) => number > 0);
    const go = hasPlace && h("button.btn", { type: "button", onclick: goThere }, "Go there");
    const outcomes = [h("p", {}, h("b", {}, text)), table && endings(table), more && h("p", {}, more)];
    return h("aside.notice.difference", { "aria-label": "How the runs differ" }, outcomes, h("p.parting", {}, h("span", {}, parting), go));
  }

  /**
   * key does what a key stands for, and says whether it has a meaning here.
   * @param {KeyboardEvent} e
   */
  key(e) {
    if (e.ctrlKey || e.metaKey || e.altKey || /** @type {Element} */ (e.target).closest("dialog, select, .table, .talks-table")) return false;
    if (e.key === "Escape") return this.columns.some((column) => column.details.close());
    if (!this.player.press(e.key, e.target)) return false;
    e.preventDefault();
    return true;
  }
}

/**
 * endings shows how each plan ends in both runs.
 * @param {string[][]} rows the first is the head of the table
 */
function endings([head, ...rows]) {
  const rowOf = (/** @type {string[]} */ [plan, ...cells]) => h("tr", {}, h("th", { scope: "row" }, plan), cells.map((cell) => h("td", {}, cell)));
  return h("table", {}, h("thead", {}, h("tr", {}, head.map((text) => h("th", { scope: "col" }, text)))), h("tbody", {}, rows.map(rowOf)));
}

/**
 * placesOf returns the steps of all runs in order of time, and the end.
 * @param {Run[]} runs
 * @returns {Place[]}
 */
function placesOf(runs) {
  /** @type {{run: Run, i: number, step: import("./types.js").Step}[]} */
  const all = runs.flatMap((run) => run.steps.map((step, i) => ({ run, i, step })));
  if (runs.length > 1) all.sort((a, b) => a.step.at - b.step.at || a.i - b.i || a.run.place - b.run.place);
  const at = runs.map(() => -1);
  const places = all.map(({ run, i, step }) => {
    at[run.place] = i;
    const look = step.detail ? "detail" : SIGN_BY_COLOUR[colourOf(kindOf(step))];
    const isOfMove = ["waiting", "stored", "overwritten"].includes(step.kind);
    const isOfNodes = step.machine && !isOfMove; // without its wait, a timely move would seem late
    return { at: [...at], run, look, sign: look, ...timeOf(step.at, run), text: step.text, story: isOfNodes ? "" : step.text,
      then: step.lines?.filter((line) => !line.detail && !line.machine).map((line) => line.text) };
  });
  return [...places, { at: runs.map(() => Infinity), ...timeOf(Math.max(...runs.map((run) => run.moment(Infinity).s)), runs[0]) }];
}

/**
 * @param {number} at
 * @param {Run} run
 */
function timeOf(at, run) {
  return { time: day(at, run), hour: clock(at, run) + zoneName(run) };
}

/**
 * lastPlace returns the index of the last place before the end of which a test is true, or 0.
 * @param {Place[]} places
 * @param {(place: Place) => boolean} is
 */
function lastPlace(places, is) {
  return Math.max(places.findLastIndex((place) => !place.at.includes(Infinity) && is(place)), 0);
}
