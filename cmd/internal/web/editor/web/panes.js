// Several parts of the page in one place. A button for each part shows it and hides the others.

import { h } from "../../shared/dom.js";

export class Panes {
  /** parts has an element for each label of a button. onshow is called with the label of the part
      that is shown. */
  constructor(parts, onshow) {
    Object.assign(this, { parts: Object.entries(parts), onshow });
    this.buttons = new Map(this.parts.map(([words]) => [words, h("button.btn.plain", { type: "button", onclick: () => this.show(words) }, words)]));
    this.el = h("nav.panes", { "aria-label": "File views" }, ...this.buttons.values());
  }

  show(now) {
    this.now = now;
    for (const [words, el] of this.parts) {
      el.hidden = words !== now;
      this.buttons.get(words).setAttribute("aria-current", String(words === now));
    }
    this.onshow(now);
  }
}
