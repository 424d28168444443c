// The connection to a running cluster, and the words in the top bar that say whether the page shows it as it is now.

import { count, h, setText } from "../../shared/dom.js";
import { DOWN } from "../../shared/model.js";
import { clock, zoneName } from "../../shared/time.js";
import { Stream } from "./stream.js";

/** @import {Film} from "../../shared/run/types.js" */
/** @import {RunView} from "../../shared/run/view.js" */
/** @typedef {"now" | "past" | "stopped" | "gone"} State gone: the page's server does not respond */

const NAMES = { now: "Live", past: "The past", stopped: "Stopped", gone: "Stopped" };

export class Presence {
  /**
   * @param {string} address that of the stream
   * @param {RunView} view
   * @param {boolean} hasControls
   */
  constructor(address, view, hasControls) {
    this.view = view;
    /** @type {State} */
    this.state = "now";
    this.isConnected = true;
    this.isUpdating = false;
    this.onchange = () => {};
    this.name = h("b", { role: "status" });
    this.detail = h("span");
    this.back = h("button.btn.back", { type: "button", hidden: true, onclick: () => this.toNow() }, "Back to now");
    this.el = h("div.presence", {}, h("span.live-state", {}, this.name, " ", this.detail), this.back);
    this.stream = new Stream(address, hasControls, {
      onconnection: (isConnected) => this.setConnected(isConnected),
      onparts: (parts, film) => (film ? this.replace(film, parts) : view.append(parts)),
    });
    document.addEventListener("keydown", (e) => this.key(e), { capture: true }); // the details pane stops an Escape
  }

  /**
   * replace shows a history that the server has rebuilt, and stays at the moment.
   * @param {Film} film
   * @param {object[]} parts
   */
  replace(film, parts) {
    const { view } = this;
    const moment = this.state === "past" ? location.hash.slice(1) : "";
    this.isUpdating = true; // the panel must not see the film without its parts
    view.setFilm(film);
    view.append(parts);
    view.open(moment);
    this.isUpdating = false;
    this.show();
  }

  /** @param {boolean} isConnected */
  setConnected(isConnected) {
    if (isConnected === this.isConnected) return;
    const { player } = this.view;
    this.isConnected = isConnected;
    player.nameOfEnd = isConnected ? "now" : "last seen";
    player.go(player.place); // the view then calls show
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const isInDialog = e.target instanceof Element && e.target.closest("dialog");
    if (e.key === "Escape" && this.state === "past" && !isInDialog) setTimeout(() => this.toNow());
  }

  toNow() {
    const hadFocus = document.activeElement === this.back;
    this.view.details.close();
    this.view.seek(0, Infinity);
    if (hadFocus) this.view.player.slider.focus(); // the button is hidden now
  }

  /** @returns {State} */
  currentState() {
    const { player, run } = this.view;
    if (!this.isConnected) return "gone";
    if (player.place < player.last) return "past";
    const isKnownDown = (/** @type {number} */ c) => run.role[c].times.length > 0 && run.role[c].at(Infinity)[0] === DOWN;
    return run.members(Infinity).every(isKnownDown) ? "stopped" : "now";
  }

  detailOfState() {
    const { player, run } = this.view;
    if (this.state === "gone") return `or no longer reachable. Nothing after ${clock(run.end, run)}${zoneName(run)} is shown.`;
    if (this.state !== "past") return "";
    const later = player.last - player.place - 1;
    return `${player.places[player.place].hour} · ${later ? count(later, "later event") : "no later events"}`;
  }

  show() {
    if (this.isUpdating) return;
    this.state = this.currentState();
    document.body.dataset.live = this.state;
    setText(this.name, NAMES[this.state]);
    setText(this.detail, this.detailOfState());
    this.back.hidden = this.state !== "past";
    this.onchange();
  }
}
