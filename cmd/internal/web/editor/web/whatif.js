// The tab Run: the page of a run that can be touched. A gesture changes the text, the engine plays it, and the
// page shows what comes back. So it keeps no state but the text, and cannot disagree with `parley run`.

import { h, put, setText } from "../../shared/dom.js";
import { Run as Model } from "../../shared/model.js";
import { targetAt, targetsOf } from "../../shared/run/targets.js";
import { RunView } from "../../shared/run/view.js";
import { More } from "../../shared/story.js";
import { Stopped } from "./calls.js";
import { CapitalSubject } from "./capitalsubject.js";
import { changeOf } from "./changeline.js";
import { FormPanel } from "./formpanel.js";
import { Grips } from "./grips.js";
import { hasChoices } from "./parts.js";
import { afterPress } from "./presses.js";
import { StepForm } from "../../shared/stepform.js";
import { StepSubject, blank } from "./stepsubject.js";
import { Strip } from "./strip.js";
import { INSTRUCTIONS, hintOf } from "./taskhint.js";
import { VoteSubject, voteOf } from "./votesubject.js";

/** @import {Part} from "./parts.js" */
/** @import {Gesture, Played} from "./types.js" */
/**
 * @typedef {object} Hooks
 * @property {(data: object) => Promise<Played>} play
 * @property {() => string} text
 * @property {() => string} from the text before the first change
 * @property {(text: string) => void} write
 * @property {(text: string) => Promise<unknown>} take writes a way to another outcome into the file
 * @property {import("./strip.js").Ask} ask
 * @property {() => boolean} canUndo
 * @property {() => string} undone the text that Undo would restore, or ""
 * @property {() => void} undo
 * @property {() => boolean} canRedo
 * @property {() => void} redo
 * @property {(line: number) => void} showLine
 */
/** @import {Subject} from "../../shared/stepform.js" */
/**
 * Of the jobs that are not kept, only the last is played. subject is the form that has sent one.
 * @typedef {{gesture?: Gesture, isKept?: boolean, subject?: Subject, age: number, wasStopped?: boolean}} Job
 */

const HOVERS = matchMedia("(hover: hover)");

/**
 * earlierOutcome returns what a plan's badge said. If the change has removed other plans, it names those instead.
 * @param {Map<string, string> | undefined} badges
 * @param {Model} run
 * @param {string} shown
 */
function earlierOutcome(badges, run, shown) {
  const gone = [...(badges ?? [])].filter(([plan]) => !run.plans.has(plan));
  return gone.map(([plan, badge]) => `${plan} ${badge}`).join(", ") || badges?.get(shown);
}

/** @param {Model} run */
function badgesOf(run) {
  /** @type {{plan: string, badge: string}[]} */
  const plans = run.plansAt(Infinity);
  return new Map(plans.map(({ plan, badge }) => [plan, badge.toLowerCase()]));
}

/**
 * openAt shows a time. If a fault begins or ends then, it shows the nodes before they have caught up with it.
 * @param {RunView} view
 * @param {number} at
 */
function openAt(view, at) {
  const { steps } = view.run;
  const fault = steps.findLastIndex((step) => step.at === at && step.kind === "fault");
  view.seek(0, fault >= 0 ? fault : steps.findLastIndex((step) => step.at <= at));
}

export class WhatIf {
  /** @param {Hooks} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    /** @type {Job[]} */
    this.jobs = [];
    this.isWorking = false;
    this.age = 0; // grows when the steps can have other indexes, which makes the gestures before it void
    /** @type {string | null} the text whose steps the gestures refer to; null until the present text has a run */
    this.text = null;
    /** @type {Played | undefined} */
    this.played = undefined;
    /** @type {{view: RunView, grips: Grips} | undefined} */
    this.parts = undefined;
    /** @type {Map<string, Map<string, string>>} by text: the outcomes now, and before the last change */
    this.badges = new Map();
    /** @type {number | undefined} seconds since the start: the moment at which the next run opens */
    this.moment = undefined;
    this.isAboutNodes = false; // the headline says how the nodes end, as an exercise on Raft needs it
    this.isAtEnd = true;
    this.isHeld = false;
    this.form = new StepForm({ commit: (gesture) => this.begin(true) && this.commit(gesture), showLine: hooks.showLine,
      onclose: (opener) => this.formClosed(opener) });
    this.panel = new FormPanel(this.form);
    this.strip = new Strip(hooks.ask);
    /** @type {string | undefined} the one that is drawn */
    this.plan = undefined;
    this.why = new More({ ids: ["why"], write: (/** @type {string} */ text) => this.apply(text),
      onopen: (/** @type {boolean} */ open) => (this.why.links.hidden = open),
      ask: (/** @type {string} */ name, /** @type {(part: unknown) => void} */ onProgress) =>
        hooks.ask(name, { text: hooks.text(), plan: this.plan }, onProgress) });
    this.ways = h("div.other-ways", {}, this.why.links, this.why.card);
    this.join = h("button.link", { type: "button", onclick: () => this.openJoin() }, "Add a capital");
    /** @type {Job | undefined} the one that is being played */
    this.job = undefined;
    this.previewed = { gesture: "", before: "", after: "" };
    this.status = h("p.change", { role: "status" });
    this.before = h("span.sub.before");
    this.body = h("div");
    this.el = h("div.run-tab.with-panel", {}, this.body, this.panel.el);
    this.clear();
  }

  /** clear forgets the run, because another file is opened. */
  clear() {
    this.age++;
    this.form.close();
    this.parts?.view.dispose();
    this.parts = this.played = this.moment = undefined;
    this.isHeld = false;
    this.lastKept = ""; // the text after the last gesture
    this.text = null;
    put(this.body, h("p.playing", { role: "status" }, "Running …"));
  }

  /** refresh shows the run of the present text, unless it is shown. */
  refresh() {
    const text = this.hooks.text();
    if (text === this.text && this.played) return;
    this.text = null; // otherwise, after an Undo, nothing would replace the dimmed run or the error
    this.age++;
    this.parts?.grips.cancel();
    this.form.close();
    this.send({});
  }

  /** @param {number} moment seconds since the start */
  goTo(moment) {
    if (this.parts && this.isShown) openAt(this.parts.view, this.parts.view.run.start + moment);
    else this.moment = moment;
  }

  /**
   * explain shows what would change the outcome, once the run is there.
   * @param {string} [plan] by default, the one that is drawn
   */
  async explain(plan) {
    await this.written;
    const column = this.parts?.view.columns[0];
    if (plan && column) {
      column.chosen = plan;
      column.redraw();
    }
    if (column && this.plan) this.why.open("why");
  }

  /**
   * apply makes a suggested change, and goes back up to the outcome and Undo.
   * @param {string} text
   */
  async apply(text) {
    const before = this.hooks.text();
    this.parts?.view.columns[0].pin(); // with its new outcome, another plan could be drawn first
    await this.hooks.take(text);
    if (this.hooks.text() === before) return;
    this.lastKept = this.hooks.text();
    await this.written;
    this.scroller?.scrollTo(0, 0);
    this.parts?.view.timeline.plot.focus({ preventScroll: true });
  }

  /** followPlan closes an answer that is about another plan than the picture. */
  followPlan() {
    const plan = this.parts?.view.timeline.plan;
    if (plan !== this.plan) this.why.close();
    this.plan = plan;
    this.ways.hidden = !plan;
  }

  get scroller() {
    return this.body.querySelector(".scroll");
  }

  /** undone is what Undo would restore, or "" if that is another file. */
  get undone() {
    const text = this.hooks.text();
    return text === this.lastKept || text !== this.hooks.from() ? this.hooks.undone() : "";
  }

  /** isShown says that the run of the present text is there, or on its way from a gesture. */
  get isShown() {
    return Boolean(this.played) && this.text === this.hooks.text();
  }

  /** @param {Omit<Job, "age">} job */
  send(job) {
    this.jobs = [...this.jobs.filter((one) => one.isKept), { ...job, age: this.age }];
    this.markBehind(true);
    if (!this.isWorking) this.work();
  }

  /** @param {boolean} isBehind whether the outcome is that of another position or text */
  markBehind(isBehind) {
    this.el.classList.toggle("behind", isBehind);
    this.el.setAttribute("aria-busy", String(isBehind));
  }

  /** work plays one job at a time, so no late answer can replace a newer one. */
  async work() {
    this.isWorking = true;
    let done = () => {};
    /** @type {Promise<void>} all gestures so far are in the file */
    this.written = new Promise((resolve) => { done = resolve; });
    try {
      for (this.job = this.jobs.shift(); this.job; this.job = this.jobs.shift()) await this.play(this.job);
    } finally {
      this.isWorking = false;
      done();
    }
    this.showStrip();
    await this.playEarlier();
  }

  /** unwritten has the gestures that are not in the file yet. */
  get unwritten() {
    return [this.job, ...this.jobs].filter((job) => job?.isKept && job.age === this.age);
  }

  /** flush writes a dropped grip into the file at once, if the drag has shown its text. It says whether no change still waits. */
  flush() {
    const waiting = this.unwritten;
    const { gesture, before, after } = this.previewed;
    const isKnown = waiting.length === 1 && JSON.stringify(waiting[0]?.gesture) === gesture && before === this.hooks.text();
    if (isKnown) this.hooks.write(after);
    return isKnown || !waiting.length;
  }

  /** @param {Job} job */
  async play(job) {
    const text = this.hooks.text();
    const isCurrent = () => job.age === this.age && text === this.hooks.text();
    if (!isCurrent()) return;
    let played;
    try {
      const preview = Boolean(job.gesture) && !job.isKept;
      const answer = await this.hooks.play({ text, gesture: job.gesture, preview });
      played = preview ? { ...this.played, ...answer } : answer; // a preview has no steps and no lanes
    } catch (err) {
      if (isCurrent()) this.failed(job, /** @type {Error} */ (err));
      return;
    }
    if (!isCurrent()) return;
    if (job.isKept || !job.gesture) this.text = played.text;
    if (job.isKept) this.keep(text, played, /** @type {Gesture} */ (job.gesture));
    else this.previewed = { gesture: JSON.stringify(job.gesture), before: text, after: played.text };
    if (job.isKept) job.subject?.written?.(played);
    const hadFocus = this.el.contains(document.activeElement);
    this.show(played, text);
    if (hadFocus && !this.el.contains(document.activeElement)) this.parts?.view.timeline.plot.focus({ preventScroll: true });
  }

  /**
   * keep writes a gesture into the file.
   * @param {string} before
   * @param {Played} played
   * @param {Gesture} gesture
   */
  keep(before, played, gesture) {
    this.lastKept = played.text;
    const keepsIndex = gesture.do === "turn" && played.step === gesture.step;
    if (played.steps.length !== this.played?.steps.length && !keepsIndex) this.age++;
    if (this.parts && gesture.do === "add") this.parts.grips.draft.hidden = true;
    const plan = gesture.verb === "propose" ? played.steps[played.step].plan : gesture.plan;
    if (this.parts && plan) this.parts.view.columns[0].chosen = plan; // so that the step stays in sight
    if (gesture.do === "remove") this.form.close();
    this.form.say("");
    this.hooks.write(played.text);
  }

  /**
   * @param {Job} job
   * @param {Error} err
   */
  failed(job, err) {
    if (err instanceof Stopped) { // by another question of the page
      if (!job.wasStopped) this.jobs.unshift({ ...job, wasStopped: true });
      return;
    }
    const why = err.message[0].toUpperCase() + err.message.slice(1);
    this.refuse(why);
    if (!this.parts) put(this.body, h("p.playing", { role: "status" }, why));
    if (!job.isKept) return;
    job.subject?.refused?.();
    this.refusal = why;
    this.send({}); // the page can show a position of the drag
  }

  /**
   * @param {Played} played
   * @param {string} base the text to which its gesture was made
   */
  show(played, base) {
    if (!this.body.clientWidth) { // the timeline needs a width; refresh comes when it has one
      this.text = null;
      return;
    }
    const from = this.hooks.from();
    this.played = played;
    if (this.parts) this.parts.view.setFilm(played.film);
    else this.mount(played);
    const { view } = /** @type {{view: RunView}} */ (this.parts);
    if (played.text === this.text) this.badges.set(played.text, badgesOf(view.run));
    if (this.moment !== undefined && played.text === from) openAt(view, view.run.start + this.moment);
    else if (!this.isAtEnd) view.seek(0, Infinity); // after a change, she wants the outcome
    this.moment = undefined;
    this.markBehind(this.jobs.length > 0);
    this.drawGrips();
    this.panel.show(played, view.run);
    this.join.hidden = this.strip.el.hidden = Boolean(played.isTask); // the strip would give the answer away
    this.showChange(played.text, base);
    this.release();
  }

  /** @param {Played} played */
  mount(played) {
    const help = played.isTask ? [] : INSTRUCTIONS;
    const view = new RunView(this.body, played.film, { help, ondraw: () => this.drawGrips(), onshow: (item) => {
      this.isAtEnd = !item;
      this.showVerdict();
    } });
    const { timeline } = view;
    const grips = new Grips(timeline, {
      begin: () => this.begin(false), preview: (gesture) => this.send({ gesture }), commit: (gesture) => this.commit(gesture), cancel: () => this.send({}),
      open: (part) => this.open(part), refuse: (why, line) => this.refuse(why, line),
      draft: (draft) => this.openForm(new StepSubject(this.form, blank(draft, view.run, this.played?.notation))),
      point: () => this.showStrip(), edgesOf: (part) => this.strip.edgesOf(part),
    });
    this.parts = { view, grips };
    timeline.svg.addEventListener("click", () => this.form.cancel());
    timeline.hint.hidden = true;
    timeline.plot.after(this.strip.el, this.status);
    timeline.foot.prepend(this.join);
    view.columns[0].warnings.before(this.ways);
    for (const type of ["pointerleave", "focusout"]) timeline.el.addEventListener(type, () => this.releaseSoon());
    view.outcome.el.querySelector(".verdict").append(this.before);
  }

  drawGrips() {
    this.followPlan();
    if (this.played) this.parts?.grips.draw(this.played, !this.jobs.length);
    if (!this.isWorking) this.showStrip();
    this.showVerdict(); // the drawing can be that of another plan
  }

  /** showStrip gives the strip the grip that is pointed at. During a gesture it keeps what it has. */
  showStrip() {
    if (!this.parts) return;
    const { view: { geometry, run }, grips } = this.parts;
    const part = grips.pointed;
    if (grips.isDragging || (this.isWorking && part?.key === this.strip.about?.part.key)) return;
    const isWanted = this.isShown && !this.isWorking && !this.played?.isTask;
    if (isWanted && part && geometry?.plan) this.strip.show({ part, geometry, run }, this.text);
    else this.strip.clear();
  }

  /** @param {HTMLElement | null} opener */
  formClosed(opener) {
    if (!this.parts) return;
    const { view: { timeline }, grips } = this.parts;
    grips.draft.hidden = true;
    if (opener) (timeline.el.contains(opener) && !opener.hidden ? opener : timeline.plot).focus({ preventScroll: true });
    this.el.classList.remove("has-form");
    this.releaseSoon();
  }

  /** playEarlier finds the outcomes of what Undo would restore, unless the page has shown them. */
  async playEarlier() {
    const text = this.undone;
    this.badges = new Map([...this.badges].filter(([known]) => known === text || known === this.text));
    if (!this.played || !text || this.badges.has(text)) return;
    this.badges.set(text, new Map());
    try {
      const { film } = await this.hooks.play({ text });
      this.badges.set(text, badgesOf(new Model({ ...film.runs[0], place: 0 }, false)));
    } catch (err) {
      if (err instanceof Stopped) this.badges.delete(text); // else that text has a mistake, and no outcome
    }
    this.showVerdict();
  }

  /**
   * begin holds the page still for a gesture, unless the timeline is that of another text.
   * @param {boolean} isFromForm
   */
  begin(isFromForm) {
    if (!this.isShown) {
      this.refuse("This run is out of date. Wait for the new run, or fix the errors in the file.");
      return false;
    }
    if (!isFromForm) this.form.close();
    if (!this.isHeld) this.parts?.view.hold();
    this.isHeld = true;
    return true;
  }

  /** releaseSoon waits until the focus has moved. If a press has moved it, the button must stay in place for its click. */
  releaseSoon() {
    setTimeout(() => afterPress(() => this.release()));
  }

  /** release fits the axis to the run again, once no hand is on the timeline. A run without room waits only for the gesture's end. */
  release() {
    if (!this.parts || !this.isHeld) return;
    const { view, grips } = this.parts;
    const hasMouse = HOVERS.matches && view.timeline.el.matches(":hover");
    const hasKeys = Boolean(view.timeline.overlay.querySelector(":focus-visible"));
    const isNear = hasMouse || hasKeys || this.form.isOpen;
    const isBusy = Boolean(grips.drag) || this.jobs.length > 0;
    if (isBusy || (isNear && view.fits)) return;
    if (isNear) return view.refit();
    this.isHeld = false;
    view.release();
  }

  /** @param {Gesture} gesture */
  commit(gesture) {
    this.send({ gesture, isKept: true, subject: this.form.subject });
  }

  /** @param {Part} part */
  open(part) {
    const { played, form } = this;
    const { owner, vote, locked = "" } = part;
    if (part.capital) {
      this.openForm(new CapitalSubject(form, part.capital));
      return form.el.querySelector("input")?.focus(); // or the letters of a name would be taken for commands
    }
    const hasNoForm = part.hasSeveralSteps || (owner === undefined && !vote);
    if (!played || hasNoForm) return this.showDetails(part);
    const handle = vote && voteOf(played, vote);
    if (handle?.isFixed) return this.refuse(handle.locked ?? "");
    this.showChange(played.text, played.text); // in the place of an earlier refusal
    if (owner === undefined) return this.openForm(new VoteSubject(form, vote ?? {}));
    const step = played.steps[owner];
    const needsNoNote = played.isTask ? hasChoices(step) : step.reaction;
    this.openForm(new StepSubject(form, step, owner), needsNoNote ? "" : locked);
  }

  openJoin() {
    const vote = this.parts?.view.geometry?.spans.findLast(({ span }) => span.stage)?.span;
    this.openForm(new VoteSubject(this.form, { plan: vote?.plan, stage: vote?.stage }));
    this.form.el.querySelector("input")?.focus();
  }

  /**
   * @param {Subject} subject
   * @param {string} [note]
   */
  openForm(subject, note = "") {
    if (!this.parts || !this.played) return;
    const { view } = this.parts;
    this.form.close();
    if (!this.isAtEnd) view.seek(0, Infinity); // the click on a row has gone to its moment
    view.details.close();
    this.el.classList.add("has-form");
    this.form.open(subject);
    this.panel.show(this.played, view.run);
    this.form.say(note);
    queueMicrotask(() => this.revealMark()); // a new step has its outline only then
  }

  /** revealMark scrolls only if the panel has opened over the form's mark, as it can in a narrow window. */
  revealMark() {
    if (!this.parts) return;
    const { view, grips } = this.parts;
    const mark = grips.draft.hidden ? this.form.opener : grips.draft;
    if (view.timeline.overlay.contains(mark)) mark?.scrollIntoView({ block: "nearest" });
  }

  /**
   * showDetails selects a move that has no form, since no step of the script makes it.
   * @param {Part} part
   */
  showDetails({ box, locked, line }) {
    const { run, geometry, timeline } = /** @type {{view: RunView}} */ (this.parts).view;
    const target = geometry && targetAt(targetsOf(run, geometry), (box.left + box.right) / 2, (box.top + box.bottom) / 2);
    this.form.cancel();
    put(this.status, h("span.sub", {}, locked), " ", line ? this.lineLink(line) : null);
    if (target) timeline.select(target);
  }

  /**
   * @param {string} why
   * @param {number} [line]
   */
  refuse(why, line) {
    if (this.form.isOpen) return this.form.say(why, true);
    put(this.status, h("span.why-not", {}, why), " ", line ? this.lineLink(line) : null);
  }

  /** @param {number} line */
  lineLink(line) {
    return h("button.link", { type: "button", onclick: () => this.hooks.showLine(line) }, `Line ${line}`);
  }

  /**
   * @param {string} text
   * @param {string} base
   */
  showChange(text, base) {
    const { refusal } = this;
    this.refusal = "";
    if (refusal) return this.refuse(refusal);
    const earlier = this.undone || this.hooks.from();
    const before = text === base ? earlier : base;
    const redo = this.hooks.canRedo() && [h("button.btn", { type: "button", onclick: this.hooks.redo }, "Redo"), " "];
    if (before === text) return void put(this.status, redo, h("span.sub", {}, this.taskHint(), " ", this.played?.note));
    const { line, words } = changeOf(before, text);
    const undo = (text !== base || this.hooks.canUndo()) && h("button.btn", { type: "button", onclick: this.hooks.undo }, "Undo");
    put(this.status, this.lineLink(line), " ", words, " ", undo, " ", redo, h("span.sub", {}, this.played?.note));
  }

  taskHint() {
    if (!this.played?.isTask || !this.parts) return "";
    const { grips, view } = this.parts;
    return hintOf(this.played, [...grips.shown.values()].map(({ part }) => part), view.run);
  }

  /** showVerdict puts beside the outcome what it was before the last change. */
  showVerdict() {
    const view = this.parts?.view;
    if (!view) return;
    const trouble = this.isAboutNodes && this.isAtEnd && view.run.ending?.trouble;
    if (trouble) view.outcome.say({ headline: trouble.headline, reason: trouble.lead.join(" ") });
    const earlier = this.played?.text === this.text ? this.undone : this.text; // a drag is not in the file yet
    const was = this.isAtEnd && earlierOutcome(this.badges.get(earlier), view.run, view.geometry?.plan ?? "");
    setText(this.before, was ? `before your change: ${was}` : "");
  }

  /** escape ends a drag or closes the form, and says whether there was one. */
  escape() {
    return Boolean(this.parts?.grips.cancel()) || this.form.cancel();
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    return Boolean(this.parts?.view.key(e));
  }
}
