// The state of a plan: the outcome, and a headline with the reason.

import { h, patch, put, setText } from "./dom.js";

const GLYPHS = { yes: "✓", no: "✕", unsure: "…", open: "…", fault: "!" };

/** sign returns the symbol for an answer, such as ✓ for yes. */
export function sign(kind) {
  return h(`i.sign.${kind || "none"}`, { "aria-hidden": "true" }, GLYPHS[kind] ?? "");
}

/** simulation returns the badge which says that a result is that of a scenario, and not of real talks. */
export function simulation() {
  return h("span.badge.simulation", {}, "A simulation");
}

export class Outcome {
  /** isPlayed says that it is the outcome of a scenario. caveat says that some of its moves are invented. */
  constructor(isPlayed, caveat) {
    this.badge = h("span.badge");
    this.headline = h("h1", { "aria-live": "polite" });
    this.reason = h("p.lead");
    this.el = h("section.outcome", {}, h("div.verdict", {}, this.badge, this.headline, isPlayed && simulation()), this.reason);
    this.setCaveat(caveat);
  }

  setCaveat(caveat) {
    this.caveat?.remove();
    this.caveat = caveat ? this.el.appendChild(h("p.caveat.sub", { dir: "auto" }, caveat)) : null;
  }

  /** show draws the state of a plan at one moment. */
  show(moment) {
    this.badge.className = `badge ${moment.badgeSign ?? ""}`;
    put(this.badge, GLYPHS[moment.badgeSign] ? h("span", { "aria-hidden": "true" }, GLYPHS[moment.badgeSign]) : null, moment.badge);
    this.badge.hidden = !moment.badge;
    this.say(moment);
  }

  /** @param {{opening?: string, headline?: string | unknown[], reason?: string}} words opening is what the badge says, too */
  say({ opening, headline, reason }) {
    const forScreenReaders = h("span.sr", {}, opening && `${opening} `);
    patch(this.headline, [forScreenReaders, h("span", {}, headline)]);
    setText(this.reason, reason ?? "");
  }
}
