// The state of a plan: the outcome, and a headline with the reason.

import { h, put, setText } from "./dom.js";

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
    this.when = h("span.sub");
    this.headline = h("h1", { "aria-live": "polite" });
    this.reason = h("p.lead");
    this.el = h("section.outcome", {}, h("p.verdict", {}, this.badge, isPlayed && simulation(), this.when), this.headline, this.reason);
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
    const isOneOfSeveral = moment.among > 1; // its headline must not be taken for that of the whole talks
    const title = isOneOfSeveral ? `One of ${moment.among} plans: ${moment.title}` : moment.title;
    this.when.classList.toggle("one-of-several", isOneOfSeveral);
    setText(this.when, [moment.time, title].filter(Boolean).join(" · "));
    setText(this.headline, moment.headline);
    setText(this.reason, moment.reason ?? "");
  }
}
