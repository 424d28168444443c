// The form of a move that needs more than a click: a proposal, an amendment, an objection or a veto.

import { buttons, field, row, toggles } from "../../../internal/web/controls.js";
import { h } from "../../../internal/web/dom.js";
import { textOf } from "../../../internal/web/run/texts.js";
import { TermSheet } from "../../../internal/web/termsheet.js";

/** @import {Run} from "../../../internal/web/run/types.js" */
/** @import {Setting} from "../../../internal/web/termsheet.js" */
/** @import {Command} from "./commands.js" */
/**
 * @typedef {object} Choices what the scenario offers; only the control address serves them
 * @property {{id: string, title: string, terms?: Record<string, string>, replaces?: string[]}[]} plans
 * @property {Record<string, string[]>} values by term
 */
/**
 * @typedef {object} Draft
 * @property {string} verb
 * @property {string} plan
 * @property {number} [version] the one that was shown when the form opened
 * @property {[string, string][]} [set] the terms that the user has changed, with their values
 * @property {string[]} [dropped]
 * @property {string[]} [citing]
 * @property {string[]} [replaces] the agreements that a proposal replaces
 */

/** @type {Record<string, {label: string, does: string}>} */
const WORDS = {
  propose: { label: "Propose", does: "proposes" },
  amend: { label: "Amend", does: "amends" },
  object: { label: "Object", does: "objects to" },
  veto: { label: "Veto", does: "vetoes" },
};

/**
 * @param {Draft} draft
 * @param {string} capital
 * @returns {Command}
 */
export function commandOf({ verb, plan, version, set = [], dropped = [], citing = [], replaces = [] }, capital) {
  const flags = [
    ...set.map(([term, value]) => ["set", `${term}=${value}`]),
    ...dropped.map((term) => ["drop", term]),
    ...citing.map((term) => ["citing", term]),
    ...replaces.map((id) => ["replaces", id]),
  ];
  if (version) flags.push(["version", String(version)]);
  return { verb, subject: plan, flags: [...flags, ["as", capital]] };
}

export class MoveForm {
  /**
   * @param {Draft} draft
   * @param {Run} run
   * @param {Choices} choices
   * @param {() => void} onchange
   */
  constructor(draft, run, choices, onchange) {
    /** @type {Draft} */
    this.draft = { set: [], dropped: [], citing: [], replaces: [], ...draft };
    this.run = run;
    this.choices = choices;
    this.onchange = onchange;
    this.sheet = new TermSheet((setting) => this.setTerm(setting), true);
  }

  get label() {
    return WORDS[this.draft.verb].label;
  }

  /** problem says what keeps the form from being sent, or is "". */
  get problem() {
    const { term, value } = this.sheet.added;
    if (!this.draft.plan) return "Give the plan a name.";
    return term || value ? "Give the new term both a name and a value, or empty both fields." : "";
  }

  /**
   * given returns the terms before the user's changes: those of the version, or of the scenario's plan.
   * @returns {string[][]} the id, the name and the value of each
   */
  given() {
    const { verb, plan } = this.draft;
    if (verb !== "propose") return textOf(this.run, this.draft)?.terms ?? [];
    const terms = this.choices.plans.find(({ id }) => id === plan)?.terms ?? {};
    return Object.entries(terms).map(([id, value]) => [id, id, value]);
  }

  /** @param {Partial<Draft>} changes */
  change(changes) {
    Object.assign(this.draft, changes);
    setTimeout(this.onchange); // after the focus has moved on
  }

  /** @param {string} plan */
  setPlan(plan) {
    this.sheet.shown.clear();
    this.change(this.givenReplaces(plan).length > 0 ? { plan, replaces: [] } : { plan });
  }

  /**
   * givenReplaces returns the agreements that a plan of the scenario replaces.
   * @param {string} plan
   */
  givenReplaces(plan) {
    return this.choices.plans.find(({ id }) => id === plan)?.replaces ?? [];
  }

  /** @param {Setting} setting */
  setTerm({ term, value, drop }) {
    const before = this.given().find(([id]) => id === term)?.[2];
    const set = this.draft.set.filter(([id]) => id !== term);
    const dropped = this.draft.dropped.filter((id) => id !== term);
    if (value && value !== before) set.push([term, value]);
    if (drop && before !== undefined) dropped.push(term);
    this.sheet.written();
    this.change({ set, dropped });
  }

  /** @param {string} name that of the capital */
  rows(name) {
    const { verb, plan, version } = this.draft;
    const heading = h("h2", {}, `${name} ${WORDS[verb].does} `, version ? `${plan} v${version}` : "a plan");
    if (verb === "propose") return [heading, this.planRows(), this.termRows(), this.replacesRow()];
    return [heading, verb === "amend" ? this.termRows() : this.citingRow()];
  }

  planRows() {
    const { plan } = this.draft;
    const choose = (/** @type {string} */ id) => this.setPlan(id);
    const unused = this.choices.plans.filter(({ id }) => !this.run.plans.has(id));
    const offers = unused.map(({ id, title }) => ({ id, name: title || id }));
    return [
      h("div.name-of-plan", {}, row(field("Name", plan, choose, "such as truce"))),
      offers.length > 0 && row("From the scenario:", buttons("plan", offers, [plan], choose)),
    ];
  }

  termRows() {
    const { verb, set, dropped } = this.draft;
    const given = this.given();
    const declared = new Map(Object.entries(this.choices.values));
    const names = new Map(given.map(([id, name]) => [id, name]));
    const ids = new Set([...names.keys(), ...declared.keys(), ...set.map(([id]) => id)]);
    const terms = [...ids].map((id) => {
      const values = (declared.get(id) ?? []).map((value) => ({ id: value, name: value }));
      const isGiven = names.has(id);
      return { id, name: names.get(id) ?? id, values, isAbsent: !isGiven, isFixed: isGiven && verb === "propose" };
    });
    const kept = given.filter(([id]) => !dropped.includes(id)).map(([id, , value]) => [id, value]);
    return this.sheet.rows({ terms }, { verb, dropped, set: Object.fromEntries([...kept, ...set]) });
  }

  replacesRow() {
    const { plan, replaces } = this.draft;
    const given = this.givenReplaces(plan);
    if (given.length > 0) return row(`Replaces: ${given.join(", ")}`);
    const inForce = this.run.course.spans.filter((span) => span.kind === "in-force" && span.open);
    const ids = new Set([...inForce.map((span) => span.plan), ...replaces]);
    const offers = [...ids].map((id) => ({ id, name: id }));
    const choose = (/** @type {string[]} */ chosen) => this.change({ replaces: chosen });
    return offers.length > 0 && row("Replaces:", toggles(offers, replaces, choose, "replaces"));
  }

  citingRow() {
    const terms = this.given().map(([id, name]) => ({ id, name }));
    const choose = (/** @type {string[]} */ citing) => this.change({ citing });
    return terms.length > 0 && row("citing", toggles(terms, this.draft.citing, choose, "citing"));
  }
}
