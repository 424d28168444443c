// The list of the messages on their way.

import { count, h, put } from "../../../shared/dom.js";
import { termClass } from "../../../shared/logrows.js";
import { contentIn } from "../stage/card.js";
import { ABOUT_MEMBERS } from "../stage/members.js";
import { button } from "../stage/parts.js";

/** @typedef {import("../stage/stage.js").Flight} Flight */
/** @typedef {import("./game.js").Game} Game */

const BUTTONS = {
  Next: "delivers the oldest message.",
  "Autoplay": "runs until a new leader, a commit or a timeout.",
  Back: "undoes one step.",
  "Undo move": "returns to before your last move, such as “Time out”.",
};

export class Messages {
  /** @param {{press: (press: object) => void, open: (id: number) => void, point: (flight?: Flight) => void}} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    this.head = h("header");
    this.rows = h("ol");
    this.guide = h("div.puzzle-guide", {},
      Object.entries(BUTTONS).map(([name, does]) => h("p", {}, h("b", {}, name), ` ${does}`)));
    this.aboutMembers = h("p.puzzle-guide", {}, ABOUT_MEMBERS);
    this.el = h("section.card.puzzle-messages", { "aria-label": "The messages" },
      this.head, this.rows, this.guide, this.aboutMembers);
  }

  /** @param {Game} game */
  show(game) {
    const { flying = [] } = game.frame;
    const blocked = flying.filter((m) => m.lost).length;
    const top = this.rows.scrollTop;
    const about = blocked ? `${blocked} undeliverable` : "Oldest first. Numbers are terms.";
    put(this.head, h("h2", {}, flying.length ? count(flying.length, "message") : "No messages in flight"),
      flying.length > 0 && h("small", {}, about));
    put(this.rows, flying.map((flight, place) => this.row(game, flight, place)));
    this.rows.scrollTop = top;
    this.guide.hidden = game.puzzle.number > 1;
    this.aboutMembers.hidden = !game.frame.members;
    this.hooks.point();
  }

  /**
   * @param {Game} game
   * @param {Flight} flight
   * @param {number} place
   */
  row(game, flight, place) {
    const { id, from, to, label, lost, held } = flight;
    const route = `${game.frame.nodes[from].name} → ${game.frame.nodes[to].name}`;
    const term = contentIn(game.frames, game.at, id)?.fields.term;
    const act = (/** @type {string} */ press, /** @type {string} */ words) => game.allows(press) &&
      button("", words, () => this.hooks.press({ do: press, message: id }),
        { "data-key": `${press}-${place}`, "aria-label": `${words}: ${route}, ${label}` });
    const [point, leave] = [() => this.hooks.point(flight), () => this.hooks.point()];
    const open = { type: "button", title: "Show its fields", "data-key": `open-${place}` };
    return h(`li${lost ? ".blocked" : ""}${held ? ".held" : ""}`,
      { "data-id": id, onpointermove: point, onpointerleave: leave, onfocusin: point, onfocusout: leave },
      h("button.puzzle-open", { ...open, onclick: () => this.hooks.open(id) }, h("span", {}, route),
        term ? h(`i.${termClass(term)}`, {}, String(term)) : h("span"), h("span", {}, held && "held: ", label)),
      lost ? h("small", {}, obstacleOf(flight, game.frame)) : act("deliver", "Deliver"), act("drop", "Drop"));
  }
}

/**
 * @param {Flight} flight one that cannot arrive
 * @param {import("../stage/stage.js").Frame} frame
 */
function obstacleOf({ from, to }, { nodes, cut = [] }) {
  if (cut.some((link) => link.includes(from) && link.includes(to))) return "link cut";
  return nodes[to].role === "down" ? "is down" : "too late";
}
