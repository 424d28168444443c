// What lies over the timeline, so that mouse, finger and keys can change it. It makes gestures, and changes no file.

import { h, setText } from "../../shared/dom.js";
import { MARK, place } from "../../shared/run/layout.js";
import { when } from "../../shared/time.js";
import { Adders } from "./adders.js";
import { hasChoices, latestOf, partsOf } from "./parts.js";
import { finestUnit, onGrid, snap, unitAt } from "./snap.js";

/** @import {Geometry} from "../../shared/run/drawing.js" */
/** @import {Timeline} from "../../shared/run/timeline.js" */
/** @import {Run} from "../../shared/run/types.js" */
/** @import {Lane} from "../../shared/run/frame.js" */
/** @import {Part} from "./parts.js" */
/** @import {Draft, Gesture, Played} from "./types.js" */
/**
 * @typedef {object} Hooks
 * @property {() => boolean} begin a gesture begins; false says that none can
 * @property {(gesture: Gesture) => void} preview
 * @property {(gesture: Gesture) => void} commit
 * @property {() => void} cancel
 * @property {(part: Part) => void} open a part was clicked
 * @property {(draft: Draft) => void} draft a new step is begun in a row
 * @property {() => void} point another part has the pointer or the focus
 * @property {(part: Part) => number[][]} edgesOf the times on both sides of each change of the outcome
 * @property {(why: string, line?: number) => void} refuse
 */
/**
 * @typedef {object} Drag
 * @property {Geometry} geometry as it was at the beginning
 * @property {number} finest its smallest step; a preview of whole minutes does not change it
 * @property {Part} [part] without one, the drag adds a fault
 * @property {Lane} [lane] on which it began
 * @property {number} x where it began
 * @property {number} origin the time there
 * @property {number} [at] the present time; undefined until it has moved
 */

const SLACK = 5; // px that a click can move
const NOT_IN_TASK = "This exercise does not let you add that here.";

/**
 * anchorOf returns the point of a part that stands for its time.
 * @param {Part} part
 */
function anchorOf({ look, box }) {
  return look === "body" ? box.left : (box.left + box.right) / 2;
}

export class Grips {
  /**
   * @param {Timeline} timeline
   * @param {Hooks} hooks
   */
  constructor(timeline, hooks) {
    this.timeline = timeline;
    this.hooks = hooks;
    /** @type {Map<string, {part: Part, el: HTMLElement}>} */
    this.shown = new Map();
    /** @type {Drag | undefined} */
    this.drag = undefined;
    /** @type {{key: string, at: number} | undefined} where the keys have put a grip, until the run has followed */
    this.keyed = undefined;
    this.played = /** @type {Played} */ ({});
    this.wasDragged = false;
    this.outline = h("div.was", { hidden: true });
    this.draft = h("div.draft", { hidden: true });
    this.chip = h("div.chip", { hidden: true });
    this.adders = new Adders((lane, from, to) => this.beginStep(lane, from, to));
    this.plus = this.adders.plus;
    this.hovered = ""; // the key of a part
    this.layer = h("div", {}, this.outline, this.draft, this.chip, this.plus);
    timeline.overlay.append(this.layer, this.adders.el);
    const { plot } = timeline;
    plot.addEventListener("pointerdown", (/** @type {PointerEvent} */ e) => this.down(e));
    plot.addEventListener("pointermove", (/** @type {PointerEvent} */ e) => this.move(e));
    plot.addEventListener("pointerup", () => this.finish());
    plot.addEventListener("pointercancel", () => this.cancel());
    plot.addEventListener("pointerover", (/** @type {PointerEvent} */ e) => this.hover(e.target));
    plot.addEventListener("pointerleave", () => this.hover(plot));
    plot.addEventListener("focusin", (/** @type {FocusEvent} */ e) => this.hover(e.target));
    plot.addEventListener("focusout", () => setTimeout(hooks.point));
    plot.addEventListener("click", (/** @type {MouseEvent} */ e) => this.click(e), { capture: true });
  }

  /** @returns {Run} */
  get run() {
    return this.timeline.run;
  }

  get isDragging() {
    return this.drag?.at !== undefined;
  }

  /** pointed is the part that is dragged, or has the pointer or the focus. */
  get pointed() {
    const focused = /** @type {HTMLElement | null} */ (document.activeElement)?.dataset?.key ?? "";
    const parts = [this.drag?.part, this.shown.get(this.hovered)?.part, this.shown.get(focused)?.part];
    return parts.find((part) => part && !part.locked);
  }

  /** @param {EventTarget | null} target */
  hover(target) {
    this.hovered = /** @type {HTMLElement} */ (target).dataset?.key ?? "";
    this.hooks.point();
  }

  /**
   * draw keeps the element of each part, so that it keeps the focus.
   * @param {Played} played
   * @param {boolean} isSettled no later run is awaited
   */
  draw(played, isSettled) {
    const { geometry } = this.timeline;
    this.played = played;
    for (const { mark, el } of geometry?.marks ?? []) {
      if (played.steps[mark.step?.index ?? -1]?.locked.move) el.classList.add("hollow");
    }
    if (!geometry || this.isDragging) return;
    if (isSettled) this.keyed = undefined;
    if (this.keyed) return;
    const before = this.shown;
    this.shown = new Map();
    for (const part of partsOf(geometry, this.run, played)) {
      const el = before.get(part.key)?.el ?? this.layer.appendChild(this.elementOf(part.key));
      before.delete(part.key);
      this.shown.set(part.key, { part, el });
      this.describe(el, part);
      place(el, part.box);
    }
    for (const { el } of before.values()) el.remove();
    this.adders.draw(geometry, this.run, played);
  }

  /** @param {string} key */
  elementOf(key) {
    return h("div", { "data-key": key, onkeydown: (/** @type {KeyboardEvent} */ e) => this.key(e, key), onkeyup: () => this.keyUp(), onblur: () => this.keyUp() });
  }

  /**
   * @param {HTMLElement} el
   * @param {Part} part
   */
  describe(el, part) {
    const { start } = this.run;
    const isSlider = !part.isTwin && !part.locked;
    el.className = `grip of-${part.look}${part.locked ? " locked" : ""}`;
    el.classList.toggle("unused", Boolean(part.isUnused));
    const step = this.played.steps[part.owner ?? -1];
    el.classList.toggle("of-task", Boolean(this.played.isTask && step?.isFault && hasChoices(step)));
    /** @type {Record<string, unknown>} */
    const attributes = {
      role: !part.isTwin && (isSlider ? "slider" : "button"), tabindex: part.isTwin ? -1 : 0, "aria-label": !part.isTwin && part.name,
      "aria-valuemin": isSlider && part.min - start, "aria-valuemax": isSlider && Math.max(part.max, part.at) - start,
      "aria-valuenow": isSlider && part.at - start, "aria-valuetext": isSlider && (part.isEndless ? "never" : when(part.at, this.run)),
    };
    for (const [name, value] of Object.entries(attributes)) {
      if (value === false) el.removeAttribute(name);
      else el.setAttribute(name, String(value));
    }
  }

  /**
   * beginStep opens the form of a new move or, between two times, of a new fault.
   * @param {Lane} lane
   * @param {number} from
   * @param {number} to
   */
  beginStep(lane, from, to) {
    const { run, timeline: { geometry } } = this;
    if (!geometry || !this.hooks.begin()) return;
    const at = Math.min(from, to) - run.start;
    const verbs = this.played.lanes[lane.capital][from === to ? "moves" : "faults"];
    this.hooks.draft({ capital: run.capitals[lane.capital].id, plan: geometry.plan, at, length: Math.abs(to - from), verbs });
    this.showDraft(geometry, lane, from, to);
    this.plus.hidden = true;
  }

  /**
   * @param {Geometry} geometry
   * @param {Lane} lane
   * @param {number} from
   * @param {number} to
   */
  showDraft(geometry, { y }, from, to) {
    const [left, right] = [Math.min(from, to), Math.max(from, to)].map(geometry.xOf);
    const around = from === to ? MARK : 0;
    this.draft.hidden = false;
    place(this.draft, { left: left - around, right: right + around, top: y - MARK, bottom: y + MARK });
  }

  /**
   * under returns what lies under the pointer, unless that is a button or an answer.
   * @param {MouseEvent} e
   * @returns {Drag | undefined}
   */
  under(e) {
    const { geometry, svg } = this.timeline;
    const target = /** @type {HTMLElement} */ (e.target);
    if (!geometry || target.closest("button:not(.opens-text), .answer-detail")) return undefined;
    const corner = svg.getBoundingClientRect();
    const [x, y] = [e.clientX - corner.left, e.clientY - corner.top];
    const isBelow = (/** @type {Part} */ { look, box }) => look === "body" && box.left <= x && x <= box.right && box.top <= y && y <= box.bottom;
    const parts = [...this.shown.values()].map((one) => one.part);
    const part = this.shown.get(target.dataset.key ?? "")?.part ?? parts.find(isBelow); // a band can lie on its fault
    const lane = geometry.lanes.find(({ box }) => box.top <= y && y <= box.bottom);
    const isOnLane = lane?.capitals.length === 1 && geometry.left - SLACK <= x && x <= geometry.right + SLACK;
    if (!part && !isOnLane) return undefined;
    const finest = finestUnit(this.run);
    const origin = part?.at ?? this.within(snap(geometry, x, { start: this.run.start, finest }));
    return { geometry, finest, part, lane, x, origin };
  }

  /**
   * @param {number} at
   * @param {Part} [part]
   */
  within(at, part) {
    const { start } = this.run;
    const geometry = /** @type {Geometry} */ (this.timeline.geometry);
    return Math.min(Math.max(at, part?.min ?? start), part?.max ?? latestOf(geometry, this.run, this.played));
  }

  /** @param {PointerEvent} e */
  down(e) {
    this.wasDragged = false;
    if (!e.isPrimary || e.button) return;
    this.drag = this.under(e);
  }

  /** @param {PointerEvent} e */
  move(e) {
    const { drag } = this;
    if (!drag || !e.isPrimary) return;
    if (!e.buttons) return this.cancel(); // it was released outside, before it had become a drag
    const moved = e.clientX - this.timeline.svg.getBoundingClientRect().left - drag.x;
    if (!this.isDragging && (Math.abs(moved) < SLACK || !this.pickUp(drag, e))) return;
    const { geometry, finest, part, origin } = drag;
    const x = (part ? anchorOf(part) : drag.x) + moved;
    const edges = part && this.hooks.edgesOf(part);
    const how = { start: this.run.start, finest, isFine: e.shiftKey, edges, isDeadline: Boolean(part?.vote) };
    const isBack = Math.abs(moved) < SLACK && !e.shiftKey;
    this.goTo(drag, isBack ? origin : this.within(snap(geometry, x, how), part));
  }

  /**
   * pickUp begins a drag, or says why there is none.
   * @param {Drag} drag
   * @param {PointerEvent} e
   */
  pickUp({ part, lane }, e) {
    this.wasDragged = true;
    let why = part?.locked;
    if (!part && !this.played.lanes[lane?.capital ?? -1]?.fault) why = NOT_IN_TASK;
    if (why) this.hooks.refuse(why, part?.line);
    if (why || !this.hooks.begin()) {
      this.drag = undefined;
      return false;
    }
    if (e.pointerType === "touch") this.shown.get(part?.key ?? "")?.el.focus({ preventScroll: true }); // so that its strip stays
    this.timeline.plot.setPointerCapture(e.pointerId);
    return true;
  }

  /**
   * goTo moves the grip at once, and asks for the run.
   * @param {Drag} drag
   * @param {number} at
   */
  goTo(drag, at) {
    if (at === drag.at) return;
    drag.at = at;
    const { geometry, part, lane, origin } = drag;
    const gesture = this.gestureOf(drag);
    if (gesture) this.hooks.preview(gesture); // first, so that the engine plays while the grip is drawn
    else if (part) this.hooks.cancel();
    const x = geometry.xOf(at);
    if (part) this.showTaken(part, at, x - anchorOf(part));
    else if (lane) this.showDraft(geometry, lane, origin, at);
    this.plus.hidden = true;
    this.timeline.plot.classList.add("dragged");
    this.chip.hidden = false;
    setText(this.chip, when(at, this.run));
    const left = Math.min(x + 14, geometry.width - this.chip.offsetWidth);
    Object.assign(this.chip.style, { left: `${left}px`, top: `${((part ?? lane)?.box.top ?? 0) - 24}px` });
  }

  /**
   * showTaken draws a grip at another time, and an outline where it was.
   * @param {Part} part
   * @param {number} at
   * @param {number} shift in px
   */
  showTaken(part, at, shift) {
    const el = this.shown.get(part.key)?.el;
    if (!el) return;
    const { box } = part;
    this.outline.hidden = false;
    place(this.outline, box);
    place(el, { ...box, left: box.left + shift, right: box.right + shift });
    this.describe(el, { ...part, at, isEndless: false });
    el.classList.add("taken");
  }

  /**
   * gestureOf returns what the drag of a part has come to; nothing if it is back at its origin.
   * @param {Drag} drag
   * @returns {Gesture | undefined}
   */
  gestureOf({ part, origin, at = origin }) {
    return at === origin || !part?.gesture ? undefined : { ...part.gesture, at: at - this.run.start };
  }

  /** drop ends a drag, and returns it if it has moved. */
  drop() {
    const drag = this.isDragging ? this.drag : undefined;
    this.drag = undefined;
    this.outline.hidden = this.chip.hidden = true;
    if (drag) this.draft.hidden = true;
    this.timeline.plot.classList.remove("dragged");
    return drag;
  }

  finish() {
    const drag = this.drop();
    if (!drag) return;
    const gesture = this.gestureOf(drag);
    const { part, lane, origin, at = origin } = drag;
    if (gesture) this.hooks.commit(gesture);
    else if (!part && lane && at !== origin) this.beginStep(lane, origin, at);
    else this.hooks.cancel();
  }

  /** cancel ends a drag without a change, and says whether there was one. */
  cancel() {
    if (!this.drop()) return false;
    this.keyed = undefined;
    this.hooks.cancel();
    return true;
  }

  /** @param {MouseEvent} e */
  click(e) {
    const here = this.under(e);
    const isEndOfDrag = this.wasDragged && e.detail > 0;
    this.wasDragged = false;
    if (isEndOfDrag) return e.stopPropagation();
    if (e.target === this.plus) return;
    this.plus.hidden = true;
    const isOnBand = /** @type {HTMLElement} */ (e.target).matches(".opens-text");
    if (here?.part && !isOnBand) this.hooks.open(here.part);
    const isBehindLine = ["body", "line"].includes(here?.part?.look ?? "");
    if (!here?.lane || (here.part && !isBehindLine) || !this.played.lanes[here.lane.capital]?.answer) return;
    const at = this.within(snap(here.geometry, here.x, { start: this.run.start, finest: here.finest }));
    this.adders.offer(here.lane, here.geometry.xOf(at), at, this.run);
  }

  /**
   * @param {KeyboardEvent} e
   * @param {string} key of the part
   */
  key(e, key) {
    const part = this.shown.get(key)?.part;
    const direction = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity }[e.key];
    if (!part || e.ctrlKey || e.metaKey || e.altKey) return;
    if (direction) this.nudge(part, direction, e.shiftKey);
    else if (e.key === "Enter" || e.key === " ") this.hooks.open(part);
    else if (e.key === "Delete" || e.key === "Backspace") this.remove(part);
    else return;
    e.preventDefault();
  }

  /** @param {Part} part */
  remove({ owner, locked = "To remove the deadline, clear the voting window in the form.", line }) {
    if (owner === undefined) this.hooks.refuse(locked, line);
    else if (this.hooks.begin()) this.hooks.commit({ do: "remove", step: owner });
  }

  /**
   * nudge moves a part by one unit or, in an infinite direction, as far as the axis goes. Until the key is released, that is a drag.
   * @param {Part} part
   * @param {number} direction
   * @param {boolean} isFine
   */
  nudge(part, direction, isFine) {
    const { geometry } = this.timeline;
    if (part.locked) return this.hooks.refuse(part.locked, part.line);
    if (!geometry || (!this.isDragging && !this.hooks.begin())) return;
    const now = this.keyed?.key === part.key ? this.keyed.at : part.at;
    if (!this.isDragging) this.drag = { geometry, finest: finestUnit(this.run), part, x: 0, origin: now };
    const { finest } = /** @type {Drag} */ (this.drag);
    const unit = isFine ? finest : unitAt(geometry, geometry.xOf(now) + direction * 5, finest);
    const units = (now - this.run.start) / unit;
    const next = direction > 0 ? Math.floor(units) + 1 : Math.ceil(units) - 1;
    const { start } = this.run;
    const at = Number.isFinite(direction) ? start + next * unit : onGrid(geometry.timeAt(direction), start, unit);
    this.keyed = { key: part.key, at: this.within(at, part) };
    this.goTo(/** @type {Drag} */ (this.drag), this.keyed.at);
  }

  keyUp() {
    if (this.keyed) this.finish();
  }
}
