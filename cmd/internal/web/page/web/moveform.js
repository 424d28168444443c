// The form of a move that needs more than a click: a proposal, an amendment, an objection or a veto.
// Each key goes into the draft at once. Both the fields and the command are made from that draft.

import { buttons, row, select } from "../../shared/controls.js";
import { h } from "../../shared/dom.js";
import { textOf } from "../../shared/run/texts.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {Command} from "./commands.js" */
/**
 * @typedef {object} Choices what the scenario offers; only the control address serves them
 * @property {{id: string, title: string, terms?: Record<string, string>, replaces?: string[], rivalOf?: string[]}[]} plans
 * @property {Record<string, string[]>} values by term
 */
/**
 * @typedef {object} Draft
 * @property {string} verb
 * @property {string} plan
 * @property {number} [version] the one that was shown when the form opened
 * @property {string[][]} [given] the id, the name and the value of each term of that version
 * @property {[string, string][]} [edits] the terms that the user has edited, with the text of their fields
 * @property {string} [newTerm]
 * @property {string} [newValue]
 * @property {string[]} [citing]
 * @property {string[]} [replaces] the agreements that a proposal replaces
 * @property {string[]} [rivalOf] the plans that must not be adopted together with it
 * @property {string[][]} [inherited] the terms of the replaced agreements, in the form of given
 * @property {import("./extendform.js").Extension[]} [extensions] what a request for more time can be about
 * @property {string} [subject] the chosen one of these
 * @property {string} [length] the time that it asks for
 */
/** @typedef {{id: string, name: string, given: string, text: string, values: string[]}} Term given is "" if it is new */

/** @type {Record<string, {label: string, does: string}>} */
const WORDS = {
  propose: { label: "Propose", does: "proposes" },
  amend: { label: "Amend", does: "amends" },
  object: { label: "Object", does: "objects to" },
  veto: { label: "Veto", does: "vetoes" },
};

const MOST_BUTTONS = 5; // a term with more values gets a list

/**
 * versionOf returns the part of a draft that says which text it answers.
 * @param {Run} run
 * @param {{plan: string, version: number}} which
 */
export function versionOf(run, { plan, version }) {
  return { plan, version, given: textOf(run, { plan, version })?.terms ?? [] };
}

export class MoveForm {
  /**
   * @param {Draft} draft
   * @param {Choices} choices
   * @param {() => void} onchange
   */
  constructor(draft, choices, onchange) {
    /** @type {Draft} each change replaces it */
    this.draft = { edits: [], newTerm: "", newValue: "", citing: [], replaces: [], rivalOf: [], inherited: [], ...draft };
    this.choices = choices;
    this.onchange = onchange;
  }

  get label() {
    return WORDS[this.draft.verb].label;
  }

  /** scenarioPlan is the plan of the scenario that a proposal names. As in a command, an id must match exactly. */
  get scenarioPlan() {
    if (this.draft.verb !== "propose") return undefined;
    const { plans } = this.choices;
    const name = this.draft.plan.trim();
    const exact = plans.find(({ id }) => id === name);
    if (exact || name === folded(name)) return exact;
    return plans.find(({ id, title }) => [id, title].map(folded).includes(folded(name)));
  }

  /** @returns {Term[]} */
  get terms() {
    const planned = Object.entries(this.scenarioPlan?.terms ?? {}).map(([id, value]) => [id, id, value]);
    const before = new Map((this.draft.given ?? planned).map(([id, name, given]) => [id, { name, given }]));
    const declared = new Map(Object.entries(this.choices.values));
    const edits = new Map(this.draft.edits);
    const oldTerms = this.scenarioPlan ? [] : this.draft.inherited; // a plan of the scenario has its own
    const inherited = new Map(oldTerms.map(([id, name, value]) => [id, { name, value }]));
    return [...new Set([...before.keys(), ...inherited.keys(), ...declared.keys(), ...edits.keys()])].map((id) => {
      const old = inherited.get(id);
      const { name, given } = before.get(id) ?? { name: old?.name ?? id, given: "" };
      return { id, name, given, text: edits.get(id) ?? old?.value ?? given, values: declared.get(id) ?? [] };
    });
  }

  /** added is what the fields of a new term hold, with the listed term of that name, if there is one. */
  get added() {
    const name = this.draft.newTerm.trim();
    const listed = this.terms.find((term) => [term.id, term.name].map(folded).includes(folded(name)));
    return { id: listed?.id ?? name, value: this.draft.newValue.trim(), listed };
  }

  /** problem says what keeps the form from being sent, or is "". */
  get problem() {
    const { added, terms } = this;
    if (!this.draft.plan.trim()) return "Give the plan a name.";
    if (Boolean(added.id) !== Boolean(added.value)) return "Give the new term both a name and a value, or empty both fields.";
    if (added.listed?.text) return `The form has two values for ${added.listed.name}. Click Add to use the new one.`;
    const ids = [added, ...terms.filter(isSet)].map(({ id }) => id);
    if (ids.some((id) => id.includes("="))) return 'The name of a term cannot contain "=". Use another name.';
    const missing = this.scenarioPlan && terms.find(isDropped);
    return missing ? `This plan of the scenario includes ${missing.name}. Give it a value, or rename the plan.` : "";
  }

  /**
   * @param {string} capital
   * @returns {Command}
   */
  command(capital) {
    const { verb, plan, version, citing, replaces, rivalOf } = this.draft;
    const { terms, scenarioPlan } = this;
    const flags = [
      ...terms.filter(isSet).map(({ id, text }) => ["set", `${id}=${text.trim()}`]),
      ...terms.filter(isDropped).map(({ id }) => ["drop", id]),
      ...terms.filter(({ id, given }) => given && citing.includes(id)).map(({ id }) => ["citing", id]),
    ];
    if (!scenarioPlan?.replaces) flags.push(...replaces.map((id) => ["replaces", id]));
    if (!scenarioPlan?.rivalOf) flags.push(...rivalOf.map((id) => ["rival-of", id]));
    if (version) flags.push(["version", String(version)]);
    return { verb, subject: scenarioPlan?.id ?? plan.trim(), flags: [...flags, ["as", capital]] };
  }

  /** @param {Partial<Draft>} changes */
  change(changes) {
    this.draft = { ...this.draft, ...changes };
    this.onchange();
  }

  /**
   * @param {string} id
   * @param {string} text
   */
  edit(id, text) {
    const edits = new Map(this.draft.edits).set(id, text);
    const isAsGiven = text && this.terms.some((term) => term.id === id && term.given === text);
    if (isAsGiven) edits.delete(id);
    this.change({ edits: [...edits] });
  }

  /** addTerm moves a complete new term into the list. */
  addTerm() {
    const { id, value } = this.added;
    if (!id || !value) return;
    this.edit(id, value);
    this.change({ newTerm: "", newValue: "" });
  }

  /** @param {string} id */
  dropOrKeep(id) {
    const term = this.terms.find((one) => one.id === id);
    this.edit(id, isDropped(term) ? term.given : "");
  }

  /**
   * @param {Run} run
   * @param {string} name that of the capital
   */
  rows(run, name) {
    const { verb, plan, version } = this.draft;
    const heading = h("h2", {}, `${name} ${WORDS[verb].does} `, version ? `${plan} v${version}` : "a plan");
    if (verb === "propose") return [heading, this.planRows(run), h("div", {}, this.replacesRow(run), this.rivalsRow(run)), this.termRows()];
    return [heading, verb === "amend" ? this.termRows() : this.citingRow()];
  }

  /** @param {Run} run */
  planRows(run) {
    const choose = (/** @type {string} */ plan) => this.change({ plan });
    const unused = this.choices.plans.filter(({ id }) => !run.plans.has(id));
    const offers = unused.map(({ id, title }) => ({ id, name: title || id }));
    return h("div.name-of-plan", {},
      row(field("Name", this.draft.plan, choose, { placeholder: "such as truce" })),
      offers.length > 0 && row("From the scenario:", buttons("plan", offers, [this.scenarioPlan?.id], choose)));
  }

  termRows() {
    const { newTerm, newValue } = this.draft;
    const onkeydown = (/** @type {KeyboardEvent} */ e) => e.key === "Enter" && !e.isComposing && this.addTerm();
    return [
      h("div.term-sheet", {}, this.terms.map((term) => this.termRow(term))),
      h("p.opts.new-term", { onkeydown },
        field("New term", newTerm, (text) => this.change({ newTerm: text }), { placeholder: "name" }),
        field("with the value", newValue, (text) => this.change({ newValue: text }), { placeholder: "in your own words" }),
        h("button.btn", { type: "button", name: "add", onclick: () => this.addTerm() }, "Add")),
    ];
  }

  /** @param {Term} term */
  termRow(term) {
    const { id, name, given, text, values } = term;
    const edit = (/** @type {string} */ value) => this.edit(id, value);
    const ifEmptied = this.scenarioPlan ? "needs a value" : "dropped";
    const placeholder = given ? ifEmptied : "not included";
    const hasLines = [given, text, ...values].some((value) => /[\r\n]/.test(value));
    const word = isDropped(term) ? "Keep" : "Drop";
    // The second half of a double click on Amend lands here.
    const onclick = (/** @type {MouseEvent} */ e) => e.detail < 2 && this.dropOrKeep(id);
    const drop = h("button.btn", { type: "button", name: `drop ${id}`, "aria-label": `${word} ${name}`, onclick }, word);
    const isRequired = given && this.scenarioPlan;
    drop.classList.toggle("unused", !isDropped(term) && Boolean(isRequired || !text));
    const options = values.map((value) => ({ id: value, name: value }));
    const offers = options.length > MOST_BUTTONS
      ? select(`Values of ${name}`, [{ id: "", name: "Choose a value" }, ...options], text, edit)
      : buttons(`value ${id}`, options, [text], edit);
    const input = field(name, text, edit, { name: `term ${id}`, placeholder, hasLines });
    return h("p.opts", { "data-key": id }, input, drop, offers);
  }

  /** @param {Run} run */
  replacesRow(run) {
    const given = this.scenarioPlan?.replaces;
    if (given) return row(`Replaces: ${given.join(", ")}`);
    const inForce = run.course.spans.filter((span) => span.kind === "in-force" && span.open);
    const ids = new Set([...inForce.map((span) => span.plan), ...this.draft.replaces]);
    const offers = [...ids].sort().map((id) => ({ id, name: id }));
    const toggle = (/** @type {string} */ id) => this.replace(run, toggled(this.draft.replaces, id));
    return offers.length > 0 && row("Replaces:", buttons("replaces", offers, this.draft.replaces, toggle));
  }

  /** @param {Run} run */
  rivalsRow(run) {
    const given = this.scenarioPlan?.rivalOf;
    if (given) return row(`Rival of: ${given.join(", ")}`);
    const open = [...run.plans.keys()].filter((id) => run.plans.get(id)?.at(Infinity)?.outcome === "open");
    const offers = [...new Set([...open, ...this.draft.rivalOf])].sort().map((id) => ({ id, name: id }));
    const toggle = (/** @type {string} */ id) => this.change({ rivalOf: toggled(this.draft.rivalOf, id) });
    return offers.length > 0 && row("Rival of:", buttons("rival-of", offers, this.draft.rivalOf, toggle));
  }

  /**
   * replace fills the unedited fields with the terms of the agreements, since a term that is left out would end.
   * @param {Run} run
   * @param {string[]} replaces
   */
  replace(run, replaces) {
    const plans = replaces.flatMap((id) => run.plans.get(id)?.at(Infinity) ?? []);
    this.change({ replaces, inherited: plans.flatMap((plan) => versionOf(run, plan).given) });
  }

  citingRow() {
    const terms = this.terms.filter(({ given }) => given);
    const toggle = (/** @type {string} */ id) => this.change({ citing: toggled(this.draft.citing, id) });
    return terms.length > 0 && row("citing", buttons("citing", terms, this.draft.citing, toggle));
  }
}

/**
 * @param {string[]} ids
 * @param {string} id
 */
function toggled(ids, id) {
  return ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id];
}

/** @param {Term} term */
function isSet({ given, text }) {
  return text.trim() !== "" && text.trim() !== given.trim();
}

/** @param {Term} term */
function isDropped({ given, text }) {
  return text.trim() === "" && given.trim() !== "";
}

/**
 * folded removes the differences between two spellings of a name.
 * @param {string} name
 */
function folded(name) {
  return name.normalize().toLowerCase().replace(/[\s_]+/g, "-");
}

/**
 * field returns a labelled field that reports each change of its text at once.
 * @param {string} label
 * @param {string} text
 * @param {(text: string) => void} onedit
 * @param {{placeholder: string, name?: string, hasLines?: boolean}} options
 */
export function field(label, text, onedit, { placeholder, name = label, hasLines }) {
  const plain = { autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
  const input = h(hasLines ? "textarea" : "input", { name, placeholder, ...plain });
  input.value = text;
  input.addEventListener("input", () => onedit(input.value));
  return h("label", {}, `${label} `, input);
}
