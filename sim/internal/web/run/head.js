// What stands above the timeline: the result, and what the scenario is about. It keeps one
// height at all moments of a run, so that the timeline stays where it is.

import { count, h, patch } from "../dom.js";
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

const MOST_PLANS = 3;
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
   * @param {Plan[]} plans all, at that moment
   * @param {number} moves how many the record has then
   */
  show(plan, plans, moves) {
    if (!this.width) this.reserve();
    this.outcome.show(stateOf(plan, this.run, plans));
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
    const probes = [...new Set(largest)].map((plan) => {
      const outcome = new Outcome(!run.live, aboutOf(run));
      const plans = run.plansAt(Infinity).map((/** @type {Plan} */ last) => (last.plan === plan?.plan ? plan : last));
      outcome.show(stateOf(plan, run, plans));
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
 * @param {Plan[]} plans
 */
function stateOf(plan, run, plans) {
  if (!plan) return { ...run.before, badge: "", reason: leadOf(run.before, run) };
  if (run.plans.size < 2) return { ...plan, headline: plan.why, reason: leadOf(plan, run) };
  const listed = listedOf(plans, plan);
  const linesTellOfFaults = listed.some(({ why, harmless }) => !why && harmless); // such a line has the whole reason
  const reason = leadOf(linesTellOfFaults ? { ...plan, harmless: "" } : plan, run);
  const rest = plans.filter((other) => !listed.includes(other));
  const more = rest.length > 0 && h("span.plan-line", {}, countOf(rest));
  const own = reason !== causeOf(plan) && reason;
  const lead = joined(own && `${plan.title}: ${own}`, ...otherVetoes(plans, plan, listed));
  return { headline: [listed.map(lineOf), more], reason: lead };
}

/**
 * listedOf returns the plans that get a line: the one that is shown, those that a fault has decided, and the first ones.
 * @param {Plan[]} plans
 * @param {Plan} shown
 */
function listedOf(plans, shown) {
  const ranked = [shown, ...plans.filter(({ byFault }) => byFault), ...plans].map(({ plan }) => plan);
  const ids = [...new Set(ranked)].slice(0, MOST_PLANS);
  return plans.filter(({ plan }) => ids.includes(plan));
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

/**
 * countOf counts the results of the plans that have no line.
 * @param {Plan[]} plans
 */
function countOf(plans) {
  const results = plans.map(resultOf);
  const counts = [...new Set(results)].map((result) => `${results.filter((other) => other === result).length} ${result}`);
  return `${count(plans.length, "more plan")}: ${counts.join("; ")}.`;
}

/**
 * otherVetoes tells of the vetoes on the other plans that the headline does not name.
 * @param {Plan[]} plans
 * @param {Plan} shown
 * @param {Plan[]} listed
 */
function otherVetoes(plans, shown, listed) {
  const vetoesOf = (/** @type {Plan} */ plan) =>
    joined(listed.includes(plan) ? untoldVetoes(plan) : plan.standingVetoes, plan.endedVetoes, ...(plan.passedOver ?? []));
  const vetoed = plans.filter((other) => other.plan !== shown.plan && vetoesOf(other));
  const orPassed = vetoed.some((other) => other.passedOver) ? ", or passed without a veto holder" : "";
  if (vetoed.length > MOST_PLANS) return [`${vetoed.length} other plans had vetoes${orPassed}.`];
  return vetoed.map((other) => `${other.title}: ${vetoesOf(other)}`);
}
