// The network of a puzzle, the clicks that it allows on a node, and the logs.

import { h, put, setText } from "../../../shared/dom.js";
import { requestsOf } from "../stage/client.js";
import { logsOf } from "../stage/logs.js";
import { changeOf, removedAt } from "../stage/members.js";
import { StageNetwork } from "../stage/network.js";
import { button, showOffer } from "../stage/parts.js";
import { RuleLabel } from "../stage/rules.js";
import { compactionOf } from "../stage/snapshots.js";

/** @typedef {import("./game.js").Game} Game */

/** Cut off and Reconnect are two buttons, since a partly connected node offers both. */
const PRESSES = [{ veto: "Veto", lift: "Lift veto" }, { amend: "Amend" }, { retry: "Retry" }, { timeout: "Time out" },
  { isolate: "Isolate" }, { reconnect: "Reconnect" }, { crash: "Crash", restart: "Restart" }];

const HOLDS = " is a node's state after applying its log: a proposed truce with a buffer of 20 km, " +
  "which the parties have not decided on yet.";

export class Nodes {
  /**
   * @param {{press: (press: object) => void, refuse: (why: string) => void, choose: (chosen: number[]) => void,
   *   open: () => void}} hooks
   */
  constructor(hooks) {
    this.hooks = hooks;
    this.rule = new RuleLabel();
    this.picture = h("div.network");
    this.owner = h("b");
    this.help = h("span");
    this.buttons = h("div");
    const state = h("button.link", { type: "button", onclick: hooks.open }, "State");
    this.el = h("section.card.stage-net", { "aria-label": "The nodes" }, this.rule.el, this.picture,
      h("div.stage-presses", {}, h("p", {}, this.owner, state, this.help), this.buttons));
    this.logs = h("section.card.logs", { "aria-label": "The logs" });
  }

  /**
   * @param {Game} game
   * @param {number} chosen
   */
  show(game, chosen) {
    const { frame } = game;
    if (this.network?.places.length !== frame.nodes.length) {
      this.network = new StageNetwork(frame, this.hooks.choose); // arrows take no clicks, since they cover the links
      put(this.picture, this.network.svg);
      this.network.resized();
    }
    this.network.showFrame(frame, removedAt(game.frames, game.at));
    this.network.choose([chosen]);
    this.rule.show([...game.midway, frame]);
    this.el.classList.toggle("no-links", !game.allows("cut"));
    setText(this.owner, frame.nodes[chosen].name);
    setText(this.help, game.allows("cut") ? "Click a node or link." : "Click a node.");
    put(this.buttons, this.pressesOn(game, chosen),
      frame.members && this.offer("Remove", changeOf(frame, chosen)),
      frame.snapshots && this.offer("Snapshot", compactionOf(frame, chosen)));
    this.showLogs(game);
  }

  /**
   * @param {Game} game
   * @param {number} capital
   */
  pressesOn(game, capital) {
    const { presses, role } = game.frame.nodes[capital];
    const groups = PRESSES.map(Object.entries).filter(([[press]]) => game.puzzle.allowed.includes(press));
    if (!groups.length) return h("small", {}, "Here you can only deliver or drop messages.");
    const isPossible = (/** @type {string} */ press) => game.allows(press) && presses?.includes(press);
    const buttons = groups.map((group) => {
      const [press, words] = group.find(([p]) => isPossible(p)) ?? group[0];
      return button("", words, () => this.hooks.press({ do: press, capital }),
        { "data-key": group[0][0], disabled: !isPossible(press) });
    });
    return [buttons, groups.length === 1 && role === "leader" && h("small", {}, "A leader has no election timer.")];
  }

  /**
   * offer returns the button for a click. If that is not possible, the button gives the reason.
   * @param {string} words
   * @param {import("../stage/parts.js").Offer} offer
   */
  offer(words, offer) {
    const onclick = () => (offer.press ? this.hooks.press(offer.press) : this.hooks.refuse(offer.why));
    const el = button("", words, onclick, { "data-key": words.toLowerCase() });
    showOffer(el, offer);
    return el;
  }

  /** @param {Game} game */
  showLogs({ frame, frames, midway, puzzle }) {
    const columns = Math.max(5, ...frames[0].nodes.map((node) => node.entries.length));
    const requests = puzzle.allowed.includes("amend") ? frame.nodes.flatMap(requestsOf) : [];
    this.logs.classList.toggle("with-members", Boolean(frame.members));
    this.logs.style.setProperty("--columns", String(columns));
    put(this.logs, h("div", {}, logsOf(frame, undefined, { columns, midway, withCounts: Boolean(frame.members) })),
      requests.length > 0 && h("div.puzzle-guide", {}, requests),
      frame.goal.withAllRules && h("p.puzzle-guide", {}, frame.goal.withAllRules),
      puzzle.number === 1 && h("p.puzzle-guide", {}, h("b", {}, "20 km · open"), HOLDS),
      h("p.key", {}, "Number: term. Filled: known to be committed."));
  }
}
