// The frame of the timeline: its axis and a row for each capital, in px. Another run can be drawn into the same frame.

import { widthOf, wrap } from "../labels.js";
import { heightOfLogs } from "../logs.js";
import { INDENT, LINE, PLAIN, blocksOf } from "./blocks.js";
import { rowsOf } from "./folding.js";
import { MARK, TRACK, faultsOf, tracksOf } from "./layout.js";
import { Scale } from "./scale.js";

/** @import {Plan, Run, Stake} from "./types.js" */
/** @import {Box} from "../labels.js" */
/** @typedef {{name: string, capital: number, capitals: number[], lines: string[], y: number, box: Box}} Lane y is that of its line */

export const SIZE = 13; // px, of the letters
export const RULER = 23; // px
export const NAME_ABOVE = 19; // px from the middle of a name to the line below it, on a phone
const BELOW_LINE = 29; // px for labels in such a row; they also keep the next name farther from a mark than its own
const WIDEST_NAME = 230; // px; a longer one takes more lines
const LEAST_NAME = 56; // px, for the names at the left
const ANSWERS = 190; // px, at least, for the answers at the right
const SIGN = 26; // px, for an answer beside a name
const NARROW = 640; // px: below this, there is no room for the answers' words
const BELOW = 128; // px of the first screen for the hint, the heads of the logs and the player
const BESIDE_LOGS = 28; // px that the network diagram has beyond the rows of the logs, without its legend
const LEAST_NETWORK = 104; // px
const HIGH_ROW = 34; // px: it has room for labels above its marks
const LOWEST_ROW = 23; // px
export const UNOBSERVED = 16; // px above the rows, for the line and the label of the time that was not observed

export class Frame {
  /**
   * @param {Run} run
   * @param {string | undefined} plan the id of the chosen one
   * @param {number} width
   * @param {boolean} isUnfolded
   * @param {number} taken px of the first screen that the head and an editor's tools need
   */
  constructor(run, plan, width, isUnfolded, taken) {
    this.plan = plan;
    this.width = width;
    this.isUnfolded = isUnfolded;
    const rows = rowsOf(run, plan, isUnfolded);
    this.folded = run.capitals.length - rows.length;
    this.isNarrow = width < NARROW;
    this.namesAt = this.isNarrow && plan ? SIGN : 0;
    const longest = this.namesAt + Math.max(LEAST_NAME, ...rows.map((row) => widthOf(labelsOf(run, row)[1], SIZE)));
    this.namesAbove = this.isNarrow && longest > width / 3.5;
    const names = this.isNarrow ? longest : Math.min(Math.max(longest, titlesWidth(run)), WIDEST_NAME, width / 4);
    this.left = (this.namesAbove ? 0 : names) + MARK + 12;
    this.right = width - (this.isNarrow || !plan ? MARK : answersWidth(run, plan));
    this.scale = new Scale(run, plan, this.right - this.left);
    /** @type {import("./blocks.js").Block[]} */
    this.blocks = blocksOf(run, this, RULER);
    this.barTop = this.blocks.find((block) => block.plan === plan)?.bar.top ?? RULER;
    this.lanesTop = this.blocks.at(-1)?.bottom ?? RULER;

    this.hasUnobserved = run.live && !run.political && run.observedFrom >= 1000; // the axis has whole seconds

    /** @type {Lane[]} */
    this.lanes = [];
    this.height = 0;
    const room = innerHeight - taken - BELOW;
    const isCrowded = run.plans.size > 1; // the moves on several plans need high rows for their labels
    const ofNodes = run.political ? 0 : Math.max(heightOfLogs(run, isCrowded), LEAST_NETWORK - BESIDE_LOGS);
    this.fitLanes(run, rows, names, room - ofNodes);
    this.roomForLogs = this.isNarrow ? Infinity : room - this.height; // a phone scrolls anyway
    const forNetwork = this.roomForLogs + BESIDE_LOGS;
    // If the timeline leaves too little of the first screen, the reader scrolls, and the diagram keeps its size.
    this.roomForNetwork = forNetwork + LINE >= LEAST_NETWORK ? Math.max(forNetwork, LEAST_NETWORK) : Infinity;
  }

  /**
   * fitLanes makes the rows as high as the room allows.
   * @param {Run} run
   * @param {number[][]} rows the capitals of each
   * @param {number} names px for the names
   * @param {number} room px
   */
  fitLanes(run, rows, names, room) {
    const lowest = this.isNarrow ? HIGH_ROW : LOWEST_ROW;
    const highest = Math.floor(Math.min((room - this.lanesTop) / rows.length, Math.max(46, innerHeight / 18)));
    for (let row = Math.max(highest, lowest); row >= lowest; row--) {
      this.placeLanes(run, rows, names, row);
      if (this.height <= room) return;
    }
  }

  /**
   * @param {Run} run
   * @param {number[][]} rows
   * @param {number} names
   * @param {number} row px for a row without faults and with a short name
   */
  placeLanes(run, rows, names, row) {
    const { width } = this;
    const above = this.namesAbove ? NAME_ABOVE + 13 : Math.min(row - MARK - 1, 27);
    let bottom = this.lanesTop + (this.hasUnobserved ? UNOBSERVED : 0) + Math.max(27 - above, 0);
    this.lanes = rows.map((capitals) => {
      const [capital] = capitals;
      const forms = labelsOf(run, capitals).map((text) => wrap(text, this.namesAbove ? width - SIGN : names - this.namesAt, PLAIN));
      const lines = forms[0].length * LINE <= row && !this.isNarrow ? forms[0] : forms[1];
      const ofName = this.namesAbove ? above + (lines.length - 1) * LINE : (lines.length * LINE) / 2;
      const start = bottom;
      const ofFault = faultsOf(run, capital).length ? MARK + LINE : 0; // for its name, if that has no room inside
      const y = start + Math.max(above, ofName, ofFault);
      const hasWait = run.course.marks.some(({ kind, lane }) => kind === "waiting" && lane === capital);
      const ofWait = hasWait && row >= HIGH_ROW ? LINE + 2 : 0; // for its label, since the fault's name can stand above it
      const below = Math.max(row - above, this.roomBelow(run, capital), ofWait);
      const ofBoth = this.isNarrow && ofFault && hasWait ? BELOW_LINE + LINE + 1 : 0; // a line each for their labels
      bottom = y + Math.max(below, ofBoth, this.namesAbove ? BELOW_LINE : ofName, this.isNarrow ? ofFault + 2 : 0);
      return { name: run.capitals[capital].name, capital, capitals, lines, y, box: { left: this.left, right: this.right, top: start, bottom } };
    });
    this.height = bottom + 4;
  }

  /**
   * roomBelow returns what a capital needs below its line, for the faults that are not on it.
   * @param {Run} run
   * @param {number} capital
   */
  roomBelow(run, capital) {
    return MARK + 1 + Math.max(0, ...tracksOf(faultsOf(run, capital), this)) * TRACK;
  }

  /**
   * hasRoomFor says whether all of a run can be drawn here.
   * @param {Run} run
   * @returns {boolean}
   */
  hasRoomFor(run) {
    const own = new Frame(run, this.plan, this.width, this.isUnfolded, 0);
    const rowsIn = (/** @type {Frame} */ { blocks, lanes }) => JSON.stringify([blocks, lanes.map(({ name, capitals }) => [name, capitals])]);
    if (rowsIn(own) !== rowsIn(this) || !own.scale.knots.every(({ at }) => this.reaches(at))) return false;
    return this.lanes.every(({ capital, y, box }) => y + this.roomBelow(run, capital) <= box.bottom);
  }

  /** @param {number} at a scenario time */
  xOf(at) {
    return this.left + this.scale.xOf(at) * (this.right - this.left);
  }

  /**
   * reaches says whether the axis goes as far as a time. That of another run need not.
   * @param {number} at
   */
  reaches(at) {
    return at <= this.timeAt(this.right);
  }

  /** @param {number} x */
  timeAt(x) {
    return this.scale.timeAt((x - this.left) / (this.right - this.left));
  }

  /** @param {Lane} lane */
  boxOfName({ lines: [name], y }) {
    const top = y - 12 - (this.namesAbove ? NAME_ABOVE : 0);
    return { left: this.namesAt - 3, right: Math.min(this.namesAt + widthOf(name, SIZE), this.right), top, bottom: top + LOWEST_ROW };
  }

  /** @param {number} capital */
  laneOf(capital) {
    return this.lanes.find((lane) => lane.capitals.includes(capital));
  }
}

/**
 * answersWidth returns the room for the longest answer that a plan has at any moment.
 * @param {Run} run
 * @param {string} plan
 */
function answersWidth(run, plan) {
  /** @type {Plan[]} */
  const states = run.plans.get(plan)?.values ?? [];
  const words = new Set(states.flatMap(({ parties }) => parties.map(({ word }) => word)));
  return Math.max(ANSWERS, ...[...words].map((word) => widthOf(word, SIZE) + SIGN + 2 * MARK));
}

/**
 * titlesWidth returns the room for the names of the plans and of their rows.
 * @param {Run} run
 */
function titlesWidth(run) {
  const titles = run.plansAt(Infinity).map((/** @type {Plan} */ plan) => plan.title);
  const names = run.course.stakes.flatMap((/** @type {Stake} */ { rows }) => rows.map(({ name }) => name));
  return INDENT + Math.max(...["Not to scale", ...titles, ...names].map((text) => widthOf(text, SIZE)));
}

/**
 * labelsOf returns the long and the short name of a row.
 * @param {Run} run
 * @param {number[]} capitals
 */
function labelsOf(run, capitals) {
  const names = capitals.map((c) => run.capitals[c].name);
  return names.length > 1 ? [`${names.join(", ")}\u00a0▸`, `${names[0]} and ${names.length - 1} more\u00a0▸`] : [names[0], names[0]];
}
