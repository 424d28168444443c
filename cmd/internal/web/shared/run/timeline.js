// The timeline of a run, in the scenario's time. A click brings the lanes with their messages in its place.

import { h, put, s, setText } from "../dom.js";
import { Lanes } from "../lanes.js";
import { Answers } from "./answers.js";
import { Drawing } from "./drawing.js";
import { Frame } from "./frame.js";
import { showHelp } from "./help.js";
import { marksOf } from "./layout.js";
import { PlanList } from "./planlist.js";
import { drawButtons, targetAt, targetsOf } from "./targets.js";
import { Texts } from "./texts.js";

/** @typedef {import("./types.js").Moment} Moment */
/** @typedef {import("./types.js").Run} Run */
/** @typedef {import("./drawing.js").Geometry} Geometry */

const STRIP = 46; // px that an editor puts under the picture

/**
 * @param {string} id
 * @param {string} d its lines
 */
function pattern(id, d) {
  return s("pattern", { id, width: 7, height: 7, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" },
    s("rect", { width: 7, height: 7 }), s("path", { d }));
}

export class Timeline {
  /**
   * @param {Run} run
   * @param {{seek: (to: {step?: number, x?: number}) => void, explain: (words: string) => void,
   *   choose: (plan: string) => void, ondraw?: (geometry?: Geometry) => void,
   *   details: import("./details.js").Details, hint?: string, help?: string[]}} hooks see Lanes
   */
  constructor(run, hooks) {
    this.run = run;
    this.hooks = hooks;
    this.width = 0;
    this.isHeld = false; // while it is, another run is drawn on the same axis, in the same lanes
    /** @type {Frame | undefined} */
    this.frame = undefined;
    /** @type {Drawing | undefined} */
    this.drawing = undefined;
    /** @type {Lanes | undefined} */
    this.lanes = undefined;
    this.picture = s("g");
    this.now = s("path.now");
    const label = "The steps of “What happened”, with a lane for each capital";
    this.svg = s("svg", { role: "img", "aria-label": label, onclick: (/** @type {MouseEvent} */ e) => this.click(e) },
      pattern("hatch", "M1 0v7"), pattern("cross-hatch", "M1 0v7M0 1h7"), this.picture, this.now);
    this.overlay = h("div.overlay"); // for what another page puts over the picture
    this.buttons = h("div"); // an editor has its grips instead
    this.answers = new Answers();
    this.texts = new Texts(!hooks.ondraw);
    this.texts.buttons.addEventListener("click", (/** @type {MouseEvent} */ e) => this.clickBand(e), { capture: true });
    this.planList = new PlanList(hooks.choose);
    /** @type {import("./types.js").Plan[]} */
    this.states = [];
    this.plot = h("div.plot", { tabindex: -1 }, this.svg, this.planList.el, this.texts.el, this.buttons, this.overlay, this.answers.el);
    this.isUnfolded = false;
    this.folded = h("button.link.unfold", { type: "button", hidden: true, onclick: () => this.unfold() });
    const hint = run.still ? "Click the timeline to go to that time." : "Click the timeline to see the logs at that time.";
    this.hint = h("span", {}, hooks.hint ?? hint);
    const onclick = () => showHelp(this.run, hooks.help);
    const help = h("button.link.opens-help", { type: "button", "aria-haspopup": "dialog", onclick }, "Help");
    this.shortened = h("span", {}, "Not to scale.");
    this.partial = h("span.partial", { hidden: true }, "Select another plan to see all of its moves.");
    this.switch = h("button.link", { type: "button", onclick: () => this.toggle() });
    this.detailed = h("div", { hidden: true });
    this.foot = h("p.sub", {}, this.hint, this.partial, this.shortened, this.folded, this.switch, help);
    this.el = h("section.card.timeline", {}, h("h2.sr", {}, "Timeline"), this.plot, this.detailed, this.foot);
    this.labelSwitch();
    this.observer = new ResizeObserver(() => requestAnimationFrame(() => this.resized()));
    this.observer.observe(this.el);
  }

  /** @returns {Geometry | undefined} */
  get geometry() {
    return this.drawing?.geometry;
  }

  /**
   * setRun replaces the run. The next call of show draws it.
   * @param {Run} run
   */
  setRun(run) {
    this.run = run;
    this.lanes?.dispose();
    this.lanes = undefined;
    this.fillDetailed();
    this.redraw();
  }

  dispose() {
    this.observer.disconnect();
    this.lanes?.dispose();
    this.moment = undefined;
  }

  labelSwitch() {
    setText(this.switch, `${this.detailed.hidden ? "Show" : "Hide"} the ${this.run.messageCount ? "messages" : "details"}`);
  }

  fillDetailed() {
    if (!this.detailed.hidden) this.lanes ??= new Lanes(this.run, this.hooks);
    put(this.detailed, this.lanes?.el);
    this.labelSwitch();
  }

  toggle() {
    this.detailed.hidden = !this.detailed.hidden;
    this.plot.hidden = !this.detailed.hidden;
    this.fillDetailed();
    this.partial.hidden = this.shortened.hidden = this.folded.hidden = true;
    this.drawing = undefined;
    if (this.plot.hidden) this.hooks.ondraw?.(undefined);
    if (this.moment) this.show(this.moment, this.plan, this.states);
  }

  unfold() {
    this.isUnfolded = true;
    this.frame = this.drawing = undefined;
    this.plot.focus({ preventScroll: true });
    if (this.moment) this.show(this.moment, this.plan, this.states);
  }

  resized() {
    const width = this.svg.clientWidth;
    if (!width || width === this.width) return;
    this.width = width;
    this.frame = this.drawing = undefined;
    if (this.moment) this.show(this.moment, this.plan, this.states);
  }

  /** redraw makes the next call of show draw everything again, after the run has changed. */
  redraw() {
    this.drawing = undefined;
    if (!this.isHeld) this.frame = undefined;
    this.lanes?.redraw();
  }

  /**
   * @param {Moment} moment
   * @param {string | undefined} plan the id of the one whose moves are drawn
   * @param {import("./types.js").Plan[]} states of the plans that are proposed by then
   */
  show(moment, plan, states) {
    this.states = states;
    this.moment = moment;
    this.plan = plan;
    if (!this.detailed.hidden) return this.lanes?.show(moment);
    if (this.frame?.plan !== plan) this.frame = this.drawing = undefined;
    const { frame } = this.drawing ?? this.draw();
    this.answers.show(this.run, frame, states.find((one) => one.plan === plan));
    this.planList.show(frame, states);
    const isEnd = moment.idle && moment.x >= 1;
    this.now.setAttribute("d", isEnd ? "M0 0" : `M${frame.xOf(moment.s)} 18V${frame.height}`);
  }

  /** top is how far down the page the picture begins. */
  get top() {
    return this.svg.getBoundingClientRect().top + (this.el.closest(".scroll")?.scrollTop ?? 0);
  }

  draw() {
    this.width ||= this.svg.clientWidth;
    this.frame ??= new Frame(this.run, this.plan, this.width, this.isUnfolded, this.top + (this.hooks.ondraw ? STRIP : 0));
    const drawing = (this.drawing = new Drawing(this.run, this.frame));
    this.svg.setAttribute("height", this.frame.height);
    this.shortened.hidden = !this.frame.isNarrow;
    this.partial.hidden = marksOf(this.run, this.plan).length === this.run.course.marks.length;
    const plans = this.run.plansAt(Infinity).length;
    const folded = [this.frame.blocks.length < plans && `${plans} plans`, this.frame.folded && `${this.run.capitals.length} capitals`].filter(Boolean);
    this.folded.hidden = !folded.length;
    setText(this.folded, `Show all ${folded.join(" and ")}`);
    put(this.picture, drawing.elements);
    this.texts.draw(this.run, drawing.geometry);
    if (!this.hooks.ondraw) drawButtons(this.buttons, this.run, targetsOf(this.run, drawing.geometry), (one) => this.select(one));
    this.hooks.ondraw?.(drawing.geometry);
    return drawing;
  }

  /**
   * select goes to a move or a fault, and shows its details.
   * @param {import("./targets.js").Target} target
   * @param {number} at
   */
  select(target, at = target.at) {
    const { run, hooks } = this;
    // Until a live page has observed a fault, it has only the nodes' state from before it.
    const shownAt = Math.max(at, target.seenBy ?? at);
    hooks.seek(target.told ? { step: run.steps.indexOf(target.told) } : { x: run.axis.xOfScenario(shownAt) });
    hooks.details.show(target.rows);
  }

  /**
   * clickBand shows the fault beneath a band, which can cover all of it.
   * @param {MouseEvent} e
   */
  clickBand(e) {
    const { left, top } = this.svg.getBoundingClientRect();
    const target = this.geometry && targetAt(targetsOf(this.run, this.geometry), e.clientX - left, e.clientY - top);
    if (target && !target.isMark) this.hooks.details.show(target.rows);
  }

  /** @param {MouseEvent} e */
  click(e) {
    const { geometry, run } = this;
    if (!geometry) return;
    const { left, top } = this.svg.getBoundingClientRect();
    const [x, y] = [e.clientX - left, e.clientY - top];
    const target = targetAt(targetsOf(run, geometry), x, y);
    const at = geometry.timeAt(x);
    const isOnGroup = geometry.lanes.some((lane) => lane.capitals.length > 1 && lane.box.top <= y && y <= lane.box.bottom);
    if (target) return this.select(target, target.isMark ? target.at : at);
    this.hooks.details.close();
    if (isOnGroup) this.unfold();
    else if (x < geometry.left) this.hooks.seek({ step: -1 });
    else this.hooks.seek(at >= run.moment(Infinity).s ? { step: Infinity } : { x: run.axis.xOfScenario(at) });
  }
}
