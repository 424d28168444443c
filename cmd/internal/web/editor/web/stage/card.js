// The card on the stage that opens a message or a node.

import { h, put } from "../../../shared/dom.js";
import { wordsOfState } from "./client.js";
import { LEADER_MEANINGS, NODE_MEANINGS, meaningsOf, meaningsWith, span } from "./fields.js";
import { ABOUT_MEMBERS, followersOf, membershipOf } from "./members.js";
import { FAULTY_DISKS, meaningsWithout } from "./rules.js";
import { snapshotOf } from "./snapshots.js";

/** @typedef {import("./stage.js").Flight} Flight */
/** @typedef {import("./stage.js").Frame} Frame */
/** @typedef {import("./stage.js").Message} Message */
/** @typedef {{frames: Frame[], at: number, whole: Frame, chosen: number, isLocked?: boolean}} Moment locked: no clicks on messages */

/** The clicks on a message. */
const PRESSES = { deliver: "Deliver it now", drop: "Drop it", hold: "Hold it back" };

/**
 * flightsOf returns the messages of a step: those that it has ended, and then those on their way.
 * @param {Frame} frame
 */
export function flightsOf({ ended = [], flying = [] }) {
  return [...ended, ...flying];
}

/**
 * contentIn returns what a message carries, from the frames up to a step.
 * @param {Frame[]} frames
 * @param {number} at
 * @param {number | undefined} id
 */
export function contentIn(frames, at, id) {
  return frames.findLast((f, i) => i <= at && f.messages?.some((m) => m.id === id))?.messages?.find((m) => m.id === id);
}

export class StageCard {
  /**
   * @param {(press: object) => void} press
   * @param {(id: number) => void} onturn opens another message
   * @param {() => void} onclose
   */
  constructor(press, onturn, onclose) {
    this.press = press;
    this.onturn = onturn;
    this.onclose = onclose;
    /** @type {"node" | "message" | ""} */
    this.shows = "";
    this.pinned = 0; // the id of the message that the reader has opened; once that is gone, the card follows the steps
    this.field = ""; // the one that the reader has asked about
    /** @type {Moment | undefined} */
    this.moment = undefined;
    this.el = h("section.card.stage-card", { hidden: true, tabindex: -1 });
  }

  /**
   * open takes effect with the next call of show.
   * @param {"node" | "message" | ""} what
   */
  open(what, message = 0) {
    if (what !== this.shows) this.field = "";
    this.shows = what;
    this.pinned = message;
  }

  /**
   * show returns the id of the message that is open, or 0.
   * @param {Moment} moment
   */
  show(moment) {
    const frame = moment.frames[moment.at];
    const focused = this.el.contains(document.activeElement) && document.activeElement?.getAttribute("data-key");
    const flights = this.shows === "message" ? flightsOf(frame) : [];
    const flight = flights.find((m) => m.id === this.pinned) ?? flights[0];
    this.moment = moment;
    this.el.hidden = !this.shows;
    this.el.setAttribute("aria-label", `The ${this.shows}`);
    if (flight) put(this.el, this.messageIn(moment, flight));
    else if (this.shows === "node") put(this.el, this.nodeIn(frame, moment));
    else put(this.el, this.shows && this.head("No message", "No messages are in flight at this step."));
    if (focused) (this.el.querySelector(`[data-key="${focused}"]:enabled`) ?? this.el).focus({ preventScroll: true });
    return flight?.id ?? 0;
  }

  /**
   * @param {Moment} moment
   * @param {Flight} flight
   */
  messageIn({ frames, at, whole, isLocked }, flight) {
    const frame = frames[at];
    const contentOf = (/** @type {number | undefined} */ id) => contentIn(frames, at, id);
    const message = /** @type {Message} */ (contentOf(flight.id));
    const [from, to] = [frame.nodes[flight.from].name, frame.nodes[flight.to].name];
    const request = contentOf(message.answers);
    const context = { fields: message.fields, request: request?.fields, from, to };
    const meanings = meaningsWithout(frame.without, meaningsOf(message, request, flight, frame), context);
    const isMove = message.kind === "move";
    const title = isMove ? "A request" : message.answers ? `Response to ${message.kind}` : message.kind;
    const figure = message.kind === "InstallSnapshot" ? 13 : 2;
    const now = whole.flying?.find((m) => m.id === flight.id);
    return [
      this.head(title, `${from} → ${to}`, this.pager(flightsOf(frame), flight)),
      h("div.stage-fields", {},
        this.group(isMove ? "Not in the paper" : `As in figure ${figure} of the paper`, message.fields, meanings),
        message.extra && this.group("Only in hashicorp/raft", message.extra, meanings, ".other")),
      this.meaning(meanings),
      h("div.stage-card-presses", {},
        now && !isLocked && Object.entries(PRESSES).map(([press, words]) =>
          keyed("button.btn", press, { disabled: press === "hold" && now.held, onclick: () => this.press({ do: press, message: flight.id }) }, words)),
        h("span", {}, statusOf(flight, Boolean(frame.ended?.includes(flight)), message.answers ? to : from))),
    ];
  }

  /**
   * @param {Flight[]} flights
   * @param {Flight} flight
   */
  pager(flights, flight) {
    const place = flights.indexOf(flight);
    const turn = (/** @type {number} */ by, /** @type {string} */ sign, /** @type {string} */ label) =>
      keyed("button.btn.plain", label, { "aria-label": label, onclick: () => this.onturn(flights[(place + by + flights.length) % flights.length].id) }, sign);
    return flights.length > 1 && h("span.stage-pager", {},
      turn(-1, "‹", "Earlier message"), `${place + 1} of ${flights.length}`, turn(1, "›", "Later message"));
  }

  /**
   * @param {Frame} frame
   * @param {Moment} moment
   */
  nodeIn(frame, { chosen }) {
    const node = frame.nodes[chosen];
    const hasChanges = frame.members?.changed;
    const snapshot = snapshotOf(frame, chosen);
    const log = snapshot.index < node.last ? span(snapshot.index + 1, node.last) : "empty";
    const saved = snapshot.index > 0 && { snapshot: span(1, snapshot.index) };
    const stored = { currentTerm: node.term, votedFor: node.votedFor ?? "none", ...saved, log,
      ...(hasChanges && { members: membershipOf(frame, chosen).counts.length }) };
    const members = snapshot.givesMembers
      ? "Those in its snapshot, which stands in for the entries that it has discarded. No later entry of its log changes them."
      : `Those in its own log. ${ABOUT_MEMBERS}`;
    const usual = { ...(hasChanges && { members }),
      ...(node.match && LEADER_MEANINGS), ...NODE_MEANINGS,
      ...(snapshot.index > 0 && meaningsWith(snapshot, frame)) };
    const meanings = meaningsWithout(frame.without, usual);
    const onDisk = FAULTY_DISKS[frame.without] ?? "On disk: survives a crash";
    const inMemory = node.role === "down" ? { commitIndex: "gone", lastApplied: "gone" } : { commitIndex: node.commit, lastApplied: node.applied };
    return [
      this.head(node.name, node.role),
      h("div.stage-fields", {},
        this.group(onDisk, stored, meanings),
        this.group("In memory: lost in a crash", inMemory, meanings, ".other")),
      node.match && this.progress(frame, chosen, meanings),
      this.meaning(meanings),
    ];
  }

  /**
   * @param {Frame} frame
   * @param {number} leader
   * @param {Record<string, string>} meanings
   */
  progress(frame, leader, meanings) {
    const { nodes } = frame;
    const ofFollowers = (/** @type {unknown[]} */ all) => followersOf(frame, leader).map((c) => all[c]);
    const row = (/** @type {string} */ name, /** @type {number[]} */ values = []) =>
      h("tr", {}, h("th", { scope: "row" }, this.fieldButton(name, meanings)), ofFollowers(values).map((value) => h("td", {}, String(value))));
    return h("table.stage-progress", {},
      h("tr", {}, h("td", {}, "In memory"), ofFollowers(nodes.map((n) => n.name)).map((name) => h("th", { scope: "col" }, name))),
      row("nextIndex", nodes[leader].next), row("matchIndex", nodes[leader].match));
  }

  /**
   * @param {string} title
   * @param {string} subtitle
   * @param {unknown} [more]
   */
  head(title, subtitle, more) {
    return h("header", {}, h("b", {}, title), " ", h("span", {}, subtitle), more,
      keyed("button.btn.plain", "close", { "aria-label": "Close", onclick: () => this.onclose() }, "×"));
  }

  /**
   * @param {string} caption
   * @param {Record<string, unknown>} values
   * @param {Record<string, string>} meanings
   */
  group(caption, values, meanings, look = "") {
    return h(`div${look}`, { role: "group", "aria-label": caption }, h("small", {}, caption),
      h("div", {}, Object.entries(values).map(([name, value]) => this.fieldButton(name, meanings, value))));
  }

  /**
   * @param {string} name
   * @param {Record<string, string>} meanings
   * @param {unknown} [value]
   */
  fieldButton(name, meanings, value) {
    const onclick = () => {
      this.field = name;
      if (this.moment) this.show(this.moment);
    };
    const isOneEntry = Array.isArray(value) && value.length === 1 && value[0].first === value[0].last; // "entries 4" reads as a count
    const words = [h("span", {}, isOneEntry ? "entry" : name), " ", value !== undefined && h("b", {}, wordsOf(value))];
    return keyed("button.stage-field", name, { "aria-pressed": String(name === this.fieldIn(meanings)), onclick }, words);
  }

  /** @param {Record<string, string>} meanings */
  fieldIn(meanings) {
    return this.field in meanings ? this.field : Object.keys(meanings)[0];
  }

  /** @param {Record<string, string>} meanings */
  meaning(meanings) {
    const name = this.fieldIn(meanings);
    return h("p.stage-meaning", {}, h("b", {}, `${name}: `), meanings[name]);
  }
}

/**
 * keyed makes a button that keeps the focus when the card is drawn again.
 * @param {string} spec
 * @param {string} key
 * @param {object} props
 * @param {unknown} content
 */
function keyed(spec, key, props, content) {
  return h(spec, { type: "button", "data-key": key, ...props }, content);
}

/** @param {unknown} value of a field; only entries are a list, and only a snapshot's data is an object */
function wordsOf(value) {
  if (typeof value !== "object") return String(value);
  if (!Array.isArray(value)) return wordsOfState(/** @type {import("./client.js").Truce} */ (value));
  return value.length ? span(value[0].first, value[value.length - 1].last) : "none";
}

/**
 * @param {Flight} flight
 * @param {boolean} hasEnded
 * @param {string} asker who has made the request
 */
function statusOf({ lost, held, late }, hasEnded, asker) {
  if (hasEnded) return lost ? "It was lost." : "It has arrived.";
  if (lost) return held ? "Held; it cannot be delivered now." : "It cannot be delivered now.";
  const state = held ? "Held" : "In flight";
  return late ? `${state}; ${asker} has given up.` : `${state}.`;
}
