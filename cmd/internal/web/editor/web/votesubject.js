// The form of a vote: its members, its rule, its window, and what silence means. And that for a new capital.

import { h } from "../../shared/dom.js";
import { articlesOf } from "../../shared/run/texts.js";
import { buttons, field, row } from "../../shared/controls.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {StepForm} from "../../shared/stepform.js" */
/** @import {Played} from "./types.js" */

const RULES = [{ id: "unanimous", name: "all" }, { id: "2/3", name: "two thirds" }, { id: "majority", name: "a majority" }];
const SILENCES = [{ id: "absent", name: "not voting" }, { id: "consent", name: "consent" }];

/**
 * voteOf returns a stage of a plan.
 * @param {Played} played
 * @param {{plan?: string, stage?: string}} which
 */
export function voteOf(played, { plan, stage }) {
  return played.plans.find(({ id }) => id === plan)?.votes.find((vote) => vote.stage === stage);
}

export class VoteSubject {
  /**
   * @param {StepForm} form
   * @param {{plan?: string, stage?: string, version?: number}} which without a plan, the form only adds a capital
   */
  constructor(form, which) {
    this.form = form;
    this.which = which;
    this.name = which.plan ? "The vote" : "A new capital";
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  rows(played, run) {
    const { plan, stage } = this.which;
    const set = (/** @type {string} */ key) => (/** @type {string} */ typed) => this.form.hooks.commit({ do: key, plan, stage, typed });
    const newCapital = !played.isTask && field("Add a capital", "", set("join"), "name");
    if (!this.which.plan) return [h("h2", {}, this.name), row(newCapital, h("span.sub", {}, "Press Enter to add it."))];
    const vote = voteOf(played, this.which);
    if (!vote) return undefined;
    const stages = played.plans.find(({ id }) => id === this.which.plan)?.votes.map(({ stage }) => ({ id: stage, name: stage })) ?? [];
    const chooseStage = (/** @type {string} */ stage) => {
      this.which = { ...this.which, stage };
      this.form.redraw();
    };
    const own = RULES.some(({ id }) => id === vote.rule) ? [] : [{ id: vote.rule, name: vote.rule }];
    const rule = vote.rule && ["needs", buttons("rule", [...RULES, ...own], [vote.rule], set("rule"))];
    const members = run.capitals.filter(({ id }) => vote.members.includes(id));
    const vetoes = vote.rule === "unanimous" ? "any member, since all must consent" : buttons("veto", members, vote.vetoes ?? [],
      set("veto"));
    const articles = articlesOf(run, this.which);
    return [
      h("h2", {}, this.name),
      articles && h("div.term-sheet.of-version", { tabindex: 0, role: "group", "aria-label": "Terms" },
        h("b", {}, `Version ${this.which.version}`), h("span.sub", {}, " To change it, click its proposal or amendment."), articles),
      stages.length > 1 && row(h("b", {}, "Stage"), buttons("stage", stages, [vote.stage], chooseStage)),
      row("Members:", buttons("capital", run.capitals, vote.members, set("member")), newCapital),
      row(rule, field("within", vote.window, set("window"), "no limit")),
      Boolean(vote.rule) && row("Who may veto:", vetoes),
      row("Silence counts as", buttons("silence", SILENCES, [vote.silence], set("silence")), this.form.lineLink(vote.line)),
      h("p.sub", {}, vote.says),
    ];
  }
}
