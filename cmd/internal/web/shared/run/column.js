// One run at one moment. The first screen has the result, its cause, a row for each capital, and the nodes.

import { Bargaining } from "../bargaining.js";
import { h, put, setText } from "../dom.js";
import { Machines } from "../machines.js";
import { sign } from "../outcome.js";
import { Story } from "../story.js";
import { Details } from "./details.js";
import { Head, leadsWithReason } from "./head.js";
import { InForce } from "./inforce.js";
import { Record } from "./record.js";
import { articlesOf } from "./texts.js";
import { Timeline } from "./timeline.js";

/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {import("./types.js").Run} Run */
/** @typedef {import("./view.js").Place} Place */
/** @typedef {{el: HTMLElement, show: (run: Run, t: number, answers: import("./answers.js").Answers) => void}} Notice */
/**
 * @typedef {object} Hooks
 * @property {(step: number) => void} seek goes to a step of the run
 * @property {(place: number) => void} goTo goes to a place of the player
 * @property {(words: string) => void} speak tells a screen reader
 * @property {number} first the number of the first move that differs from the other run, or 0
 * @property {string} [differing] the first plan that ends differently in the other run
 * @property {import("./view.js").Options["ondraw"]} ondraw
 * @property {import("./view.js").Options["noticeOf"]} noticeOf
 * @property {string} [hint]
 * @property {string[]} [help]
 */

export class Column {
  /**
   * @param {Run} run
   * @param {Hooks} hooks
   */
  constructor(run, hooks) {
    const { seek, speak, ondraw, hint, help } = hooks;
    this.run = run;
    this.hooks = hooks;
    this.chosen = "";
    this.redraw = () => {};
    this.head = new Head(run);
    this.expected = h("button", { type: "button", hidden: true, onclick: () => this.openVerdicts() });
    this.head.outcome.el.querySelector(".verdict").append(this.expected);
    const choose = (/** @type {string} */ plan) => {
      this.chosen = this.chosen === plan && !ondraw ? "" : plan; // under a hand, one plan always stays
      this.redraw();
    };
    const details = (this.details = new Details(run));
    this.timeline = new Timeline(run, { explain: speak, seek: (to) => this.seekTo(to), choose, ondraw, details, hint, help });
    /** @type {any} */
    this.machines = run.political ? undefined : new Machines(seek, details);
    this.notice = this.machines && hooks.noticeOf?.();
    this.story = new Story(hooks.goTo);
    this.inForce = new InForce();
    this.why = h("section.reasons");
    this.failure = h("p.notice");
    this.warnings = h("section.card.warnings");
    this.did = h("ul.did");
    this.ofMachines = h("div.card", { hidden: !this.machines });
    this.background = h("div.parts");
    this.verdicts = h("div");
    /** @type {Bargaining[]} */
    this.talks = [];
    const hasLogs = run.logs.length > 0; // of real nodes, only the record says what each has stored
    this.el = h("section.run", { "aria-label": run.label || run.title }, run.label ? h("p", {}, h("em.run-label", {}, run.label)) : null,
      this.failure, this.notice?.el, this.head.el, this.timeline.el, this.machines?.el ?? details.el, this.warnings, this.inForce.el,
      !hasLogs && this.ofMachines, this.background, h("div.after", {}, this.story.el, this.why), hasLogs && this.ofMachines, this.verdicts);
    this.fill();
  }

  /**
   * setRun replaces the run. The next call of show draws it.
   * @param {Run} run
   */
  setRun(run) {
    this.run = run;
    this.el.setAttribute("aria-label", run.label || run.title);
    this.head.setRun(run);
    this.timeline.setRun(run);
    this.details.setRun(run);
    this.fill();
  }

  /** pin keeps the plan that is drawn, since a hand is on its picture. */
  pin() {
    this.chosen = this.timeline.plan ?? "";
  }

  /** @returns {string | undefined} */
  get pinned() {
    const isThere = this.run.plans.has(this.chosen) || this.timeline.isHeld;
    return (isThere && this.chosen) || undefined;
  }

  /** fill writes what is the same at all moments of the run. */
  fill() {
    const { run, hooks } = this;
    this.isFilled = false;
    this.failure.hidden = !run.failed;
    put(this.failure, run.failed && `The run ended in a technical failure: ${run.failed}`);
    this.talks = (run.ending?.talks ?? []).map((talks) => new Bargaining(talks));
    const paragraphs = run.about.map((text) => h("p", { dir: "auto" }, text));
    const about = run.about.length > 0 && h("details", {}, h("summary", {}, "About this scenario"), paragraphs);
    put(this.background, this.talks.map((talks) => talks.el), about);
    const warnings = run.ending?.warnings ?? [];
    this.warnings.hidden = !warnings.length;
    put(this.warnings, h("strong", {}, "Warnings"), h("ul", {}, warnings.map(warningItem)));
    put(this.verdicts, run.ending && verdicts(run.ending));
    if (!this.machines) return;
    this.record?.dispose();
    this.record = new Record(run, { seek: (/** @type {{move: number}} */ to) => hooks.seek(run.stepOfMove(to.move)), first: hooks.first });
    put(this.did, run.ending?.machines.map((line) => h("li", {}, line.text)));
    put(this.ofMachines, this.did, this.record.el);
    this.machines.setRun(run);
  }

  /** grown draws what has been added to a running conference. */
  grown() {
    this.record?.append();
    this.timeline.redraw();
    this.machines?.redraw();
  }

  dispose() {
    this.head.observer.disconnect();
    this.timeline.dispose();
    this.record?.dispose();
  }

  /**
   * seekTo goes to a step, or to a position x of the run's axis, and shows the nodes as they were then.
   * @param {{step?: number, x?: number}} to
   */
  seekTo({ step, x }) {
    const { run, machines } = this;
    this.pin();
    if (!machines) return this.hooks.seek(step ?? run.steps.findLastIndex((one) => one.t <= run.axis.at(x).t));
    machines.seekTo({ step, x });
  }

  /**
   * setPlaces gets the places of the player. Some can belong to the other run.
   * @param {Place[]} all
   */
  setPlaces(all) {
    this.story.set(all.map((p) => ({ time: this.run.seconds ? `${p.time} ${p.hour}` : p.time, sign: p.sign,
      ...(p.run === this.run ? { story: p.story, then: p.then } : null) })));
  }

  /**
   * @param {Place} place
   * @param {number} i its index
   * @param {boolean} isLast
   */
  show(place, i, isLast) {
    const { run } = this;
    const moment = run.moment(place.at[run.place]);
    const { plans, plan, overview } = this.plansAt(moment, isLast);
    this.redraw = () => this.show(place, i, isLast);
    if (place.at[run.place] !== this.step) this.details.close();
    this.step = place.at[run.place];
    this.showExpected(isLast);
    this.head.show(plan, overview, isLast ? Infinity : run.moves(moment.t));
    this.notice?.show(run, moment.t, this.timeline.answers);
    this.story.show(i);
    this.machines?.show(place.at[run.place]);
    const exact = this.machines?.moment ?? moment;
    const drawn = this.pinned ?? (plan ?? run.plansAt(Infinity)[0])?.plan;
    this.timeline.show(exact, drawn, plans);
    this.machines?.showLogs(this.timeline.frame?.roomForLogs);
    this.record?.show(exact, this.machines?.logsTime());
    this.machines?.fitNetwork(this.timeline.frame?.roomForNetwork);
    this.inForce.show(run, isLast ? Infinity : run.moves(exact.t));
    this.did.hidden = this.verdicts.hidden = !isLast; // they tell of the whole run
    this.showReasons(plan, run.pledges.at(run.moves(moment.t)));
  }

  /**
   * showExpected counts the expectations beside the outcome: for an editor always, and for a reader if one has failed.
   * @param {boolean} isLast
   */
  showExpected(isLast) {
    const findings = this.run.ending?.findings ?? [];
    const held = findings.filter((/** @type {{held: boolean}} */ finding) => finding.held).length;
    const holds = held === findings.length;
    this.expected.hidden = !findings.length || !isLast || (holds && !this.hooks.ondraw);
    const failed = findings.length > 1 ? `${findings.length - held} of ${findings.length} expectations` : "Expectation";
    const words = holds ? `✓ ${held} of ${findings.length} expectations` : `✗ ${failed} not met`;
    this.expected.className = holds ? "badge expected" : "badge expected failed";
    setText(this.expected, this.expected.hidden ? "" : words);
  }

  openVerdicts() {
    const list = this.verdicts.querySelector("details");
    list.open = true;
    list.querySelector("summary").focus();
    list.scrollIntoView({ block: "nearest" });
  }

  /**
   * plansAt returns the plans as they are at a moment, the one to show, and the overview of all.
   * @param {import("./types.js").Moment} moment
   * @param {boolean} isLast
   */
  plansAt(moment, isLast) {
    const { run } = this;
    const moves = isLast && !run.live ? Infinity : run.moves(moment.t);
    /** @type {import("./types.js").Step[]} */
    const past = run.steps.slice(0, moment.step + 1);
    const hindered = past.flatMap((step) => step.plans ?? []).filter((plan) => plan.k === moves); // by a fault, since the last move
    /** @type {Plan[]} */
    const plans = run.plansAt(moves).map((plan) => hindered.findLast((other) => other.plan === plan.plan) ?? plan);
    const latest = past.findLast((step) => plans.some((plan) => plan.plan === step.plan))?.plan;
    const first = isLast && this.firstToSee(plans)?.plan;
    const overview = hindered.findLast((plan) => plan.overview)?.overview ?? run.overviews.at(moves);
    return { plans, overview, plan: plans.find((plan) => plan.plan === (this.pinned || first || latest)) ?? plans.at(-1) };
  }

  /**
   * firstToSee returns the plan that needs attention most at the end of the run, if any does.
   * @param {Plan[]} plans
   */
  firstToSee(plans) {
    const { run, hooks } = this;
    const named = (/** @type {string | undefined} */ id) => plans.find((plan) => plan.plan === id);
    const urgent = named(hooks.differing) ?? named(run.ending?.unexpected) ?? plans.find((plan) => plan.byFault);
    if (urgent || run.live) return urgent; // a running conference shows the plan of its latest move
    return plans.find((plan) => plan.attention) ?? plans.find((plan) => plan.passedOver || plan.standingVetoes);
  }

  /**
   * @param {Plan | undefined} plan
   * @param {string[]} pledged
   */
  showReasons(plan, pledged) {
    if (this.isFilled && plan === this.plan && pledged === this.pledged) return;
    this.isFilled = true;
    this.plan = plan;
    this.pledged = pledged;
    for (const one of this.talks) {
      one.el.hidden = one.talks.plan !== plan?.plan;
      one.show(plan && !one.el.hidden ? plan.version : 0);
    }
    /** @type {import("./types.js").Line[]} */
    const lines = [...(plan?.lines ?? []), ...pledged.map((text) => ({ text }))];
    if (plan?.reason && !leadsWithReason(plan, this.run)) lines.unshift({ text: plan.reason });
    const articles = plan && articlesOf(this.run, plan); // so that a printed page has them
    put(this.why, articles && [h("h2", {}, `Version ${plan.version}`), articles], lines.length > 0 && h("h2", {}, "More details"),
      h("ul", {}, lines.map((line) => h(line.machine ? "li.technical" : "li", {}, line.text))),
      table(plan?.steps ?? []));
  }
}

/**
 * table shows the steps of an agreement.
 * @param {string[][]} rows the first is the head of the table
 */
function table([head, ...rows]) {
  if (!head) return null;
  const cell = (/** @type {string} */ text, /** @type {number} */ i) => (i ? h("td", { "data-head": head[i] }, text) : h("th", { scope: "row" }, text));
  return h("div.table", { tabindex: 0, role: "group", "aria-label": "Obligations" }, h("table.steps", {},
    h("thead", {}, h("tr", {}, head.map((text) => h("th", { scope: "col" }, text)))), h("tbody", {}, rows.map((row) => h("tr", {}, row.map(cell))))));
}

/** @param {import("./types.js").Warning} warning */
function warningItem({ line, text, cure }) {
  return h("li", {}, line ? `Line ${line}: ` : "Added step: ", text, h("div.sub", {}, cure));
}

/**
 * verdicts says which expectations came true, and which checks found no mistake.
 * @param {import("./types.js").Ending} ending
 */
function verdicts({ findings, checks }) {
  const all = [...findings.map((f) => ({ ...f, more: f.found && `found: ${f.found}` })), ...checks.map((c) => ({ ...c, more: c.found }))];
  if (!all.length) return null;
  const count = (/** @type {{held: boolean}[]} */ list, /** @type {string} */ what) =>
    (list.length ? `${list.filter((x) => x.held).length} of ${list.length} ${what} passed` : "");
  const items = all.map(({ held, text, more }) => h("li", {}, sign(held ? "yes" : "no"),
    h("span", {}, h("span.sr", {}, held ? "passed: " : "failed: "), text, held || !more ? null : h("span.sub", {}, ` ${more}`))));
  const summary = [count(findings, "expectations"), count(checks, "checks")].filter(Boolean).join("; ");
  return h("details.verdicts", { open: all.some((x) => !x.held) }, h("summary", {}, summary), h("ul", {}, items));
}
