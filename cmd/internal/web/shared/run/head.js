// What stands above the timeline: the result, and what the scenario is about. It keeps one
// height at all moments of a run, so that the timeline stays where it is.

import { h, patch } from "../dom.js";
import { Outcome } from "../outcome.js";

/** @typedef {import("./types.js").Plan} Plan */
/** @typedef {import("./types.js").Run} Run */

/** @type {((plan: Plan) => number)[]} A layout of each state would take too long. These find the states that can be the highest. */
const SIZES = [
  (plan) => plan.badge.length + plan.headline.length,
  (plan) => plan.reason.length,
  (plan) => String(plan.needs).length + plan.reason.length,
  (plan) => 2 * plan.headline.length + plan.reason.length,
];

const SQUEEZES = ["smaller", "smallest", "bare"]; // see view.css

export class Head {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    this.height = 0;
    this.width = 0;
    this.outcome = new Outcome(!run.live, aboutOf(run));
    this.rule = h("p.needs");
    this.outcome.reason.after(this.rule);
    this.content = h("div", {}, this.outcome.el);
    this.el = h("div.run-head", {}, this.content);
    this.observer = new ResizeObserver(() => requestAnimationFrame(() => this.resized()));
    this.observer.observe(this.content);
  }

  /** @param {Run} run */
  setRun(run) {
    this.run = run;
    this.outcome.setCaveat(aboutOf(run));
  }

  /**
   * @param {Plan | undefined} plan the one to show
   * @param {string} overview of all plans, at that moment
   * @param {number} moves how many the record has then
   */
  show(plan, overview, moves) {
    if (!this.width) this.reserve();
    this.outcome.show(stateOf(plan, this.run, overview));
    patch(this.rule, ruleOf(plan, this.run, moves));
    if (this.el.classList.contains(SQUEEZES[0])) this.squeeze();
  }

  /** reserve makes room for the highest state of the run. */
  reserve() {
    const { run } = this;
    /** @type {Plan[]} */
    const states = [...[...run.plans.values()].flatMap((track) => track.values), ...run.steps.flatMap((step) => step.plans ?? [])];
    const shown = states.map((plan) => ({ ...plan, headline: plan.why ?? "", reason: leadOf(plan, run) }));
    const largest = SIZES.map((size) => shown.map(size)).map((sizes) => states[sizes.indexOf(Math.max(...sizes))]);
    const longestOverview = states.map((plan) => plan.overview ?? "").reduce((a, b) => (b.length > a.length ? b : a), "");
    const probes = [...new Set(largest)].map((plan) => {
      const outcome = new Outcome(!run.live, aboutOf(run));
      outcome.show(stateOf(plan, run, longestOverview));
      outcome.reason.after(h("p.needs", {}, ruleOf(plan, run)));
      return h("div", {}, outcome.el);
    });
    const box = h("div.probes", {}, probes);
    this.el.append(box);
    this.width = box.offsetWidth;
    this.setHeight(Math.max(...probes.map((probe) => probe.offsetHeight)));
    box.remove();
  }

  /** resized finds the height for another width. At the same width, the room only grows. */
  resized() {
    const { offsetWidth, offsetHeight } = this.content;
    if (!offsetWidth) return;
    if (this.el.style.height) return this.squeeze();
    if (offsetWidth !== this.width) this.reserve();
    if (offsetHeight > this.height) this.setHeight(offsetHeight);
  }

  /** squeeze makes the letters smaller until the result fits the height that is held. */
  squeeze() {
    this.el.classList.remove(...SQUEEZES);
    for (const name of SQUEEZES) {
      if (this.content.offsetHeight > this.el.offsetHeight + 1) this.el.classList.add(name);
    }
  }

  /** @param {number} height */
  setHeight(height) {
    this.height = height;
    this.el.style.minHeight = `${height}px`;
  }

  /**
   * hold fixes the height, whatever another run needs, or frees it.
   * @param {boolean} isHeld
   */
  hold(isHeld) {
    this.el.style.height = isHeld ? `${this.el.getBoundingClientRect().height}px` : "";
    this.el.classList.toggle("held", isHeld);
    this.el.classList.remove(...SQUEEZES);
    if (!isHeld) this.resized();
  }
}

/** @param {Run} run */
function aboutOf({ summary, caveat }) {
  return [summary, caveat].filter(Boolean).join(" ");
}

/**
 * leadsWithReason says whether the reason stands under the headline. That of a fault always does, so that nobody takes it for politics.
 * @param {Plan} plan
 * @param {Run} run
 */
export function leadsWithReason(plan, run) {
  return Boolean(plan.byFault) || run.live || !(run.summary || plan.yielded);
}

/**
 * @param {Plan} plan
 * @param {Run} run
 */
function leadOf(plan, run) {
  const standing = untoldVetoes(plan);
  const passedOver = plan.passedOver ?? [];
  if (leadsWithReason(plan, run)) return joined(plan.reason, standing, plan.endedVetoes, ...passedOver);
  return joined(standing, plan.yielded || plan.endedVetoes, ...passedOver, !run.political && plan.harmless);
}

/**
 * untoldVetoes returns the standing vetoes of a plan whose headline gives another cause.
 * @param {Plan} plan
 */
function untoldVetoes(plan) {
  const isOfOtherCause = plan.byFault || plan.outcome === "adopted" || plan.outcome === "withdrawn";
  return isOfOtherCause && plan.standingVetoes;
}

/** @param {...unknown} sentences */
function joined(...sentences) {
  return sentences.filter(Boolean).join(" ");
}

/**
 * ruleOf returns the Needs line of `parley run`. While a vote with several stages is open, the present one is bold.
 * @param {Plan | undefined} plan
 * @param {Run} run
 * @param {number} moves how many the record has
 */
function ruleOf(plan, run, moves = Infinity) {
  if (!plan && run.laterNeeds) {
    const needs = run.laterNeeds.findLast((change) => change.moves <= moves)?.needs ?? run.needs ?? [];
    return [h("b", {}, "Needs"), h("span", {}, " ", needs.join(" · "))];
  }
  const shown = plan ?? run.plans.values().next().value?.values[0];
  /** @type {string[]} */
  const stages = shown?.needs ?? run.needs ?? [];
  if (!stages.length) return [];
  const present = stages.length > 1 && plan?.outcome === "open" && plan.stage;
  const label = run.plans.size > 1 && String(stages) !== String(run.needs) ? `${shown.title} needs` : "Needs";
  return [h("b", {}, label), ...stages.map((text, i) => h(i + 1 === present ? "b" : "span", {}, i ? " · " : " ", text))];
}

/**
 * stateOf returns what Outcome shows. It has the outcome once: in the badge or, with several plans, in the headline.
 * @param {Plan | undefined} plan
 * @param {Run} run
 * @param {string} overview is empty for a run with one plan
 */
function stateOf(plan, run, overview) {
  if (!plan) return { ...run.before, badge: "", reason: leadOf(run.before, run) };
  if (!overview) return { ...plan, headline: plan.why, reason: leadOf(plan, run) };
  const lineTellsOfFaults = !plan.why && plan.harmless; // such a line has the whole reason
  const reason = leadOf(lineTellsOfFaults ? { ...plan, harmless: "" } : plan, run);
  return { headline: [h("span.overview", {}, `${overview} `), lineOf(plan)], reason: reason === causeOf(plan) ? "" : reason };
}

/** @param {Plan} plan */
function resultOf({ result, byFault }) {
  return byFault ? `${result} (${byFault})` : result;
}

/**
 * causeOf says who or what has decided a plan. A collapse has only its reason.
 * @param {Plan} plan
 */
function causeOf({ why, reason }) {
  return why || reason;
}

/** @param {Plan} plan */
function lineOf(plan) {
  return h("span.plan-line", {}, h("b", {}, `${plan.title}: ${resultOf(plan)}.`), ` ${causeOf(plan)} `);
}
