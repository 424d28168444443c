// Which parts of a timeline a hand can take, and why it cannot take others.

import { and } from "../../shared/dom.js";
import { BAR } from "../../shared/run/blocks.js";
import { GRIP, MARK, TRACK, endsOf } from "../../shared/run/layout.js";
import { FAULT_NOUNS } from "./faultnouns.js";
import { finestUnit, onGrid } from "./snap.js";
import { voteOf } from "./votesubject.js";

/** @import {Geometry} from "../../shared/run/drawing.js" */
/** @import {Run} from "../../shared/run/types.js" */
/** @import {Box} from "../../shared/labels.js" */
/** @import {Gesture, Handle, Played} from "./types.js" */
/**
 * @typedef {object} Piece
 * @property {string} key stays the same while the part is dragged
 * @property {"body" | "start" | "end" | "mark" | "deadline" | "line" | "bar" | "restart" | "name"} look
 * @property {string} name
 * @property {Box} box where it can be taken
 * @property {number} at
 * @property {Gesture} [gesture] that drags it, without the new time
 * @property {number} [owner] the step that a click opens
 * @property {{plan?: string, stage?: string, version?: number}} [vote] or the vote
 * @property {string} [capital] or the capital
 * @property {string} [locked] why it cannot be dragged
 * @property {number} [line] that explains it
 * @property {number} [min]
 * @property {number} [max]
 * @property {boolean} [hasSeveralSteps] a click lists them, since no one form is theirs
 * @property {boolean} [isEndless]
 * @property {boolean} [isUnused] the deadline of a vote that closed earlier
 * @property {boolean} [isTwin] the keys have another part for it
 */
/** @typedef {Piece & {min: number, max: number}} Part */

/** @type {Record<string, string>} */
const NOUNS = { ...FAULT_NOUNS,
  object: "objection", abstain: "abstention", propose: "proposal", amend: "amendment", withdraw: "withdrawal", say: "statement",
  unpledge: "pledge withdrawal", extend: "extension request" };

/** @param {string} verb */
export const nounOf = (verb) => NOUNS[verb] ?? verb;

/**
 * hasChoices says whether the form of a step can change its capitals.
 * @param {Handle} step
 */
export const hasChoices = ({ verb, verbs, locked }) => !locked.turn && verbs.includes(verb);

const RESTART_WIDTH = 52; // px
const ARRIVAL = "This is when the move reached the log. To change its time, drag the mark where it was made.";
const BY_POLICY = "This move is automatic, so it has no step in the script. To override it, add an earlier vote.";
const BY_RUN = "This is a result of the run, so it has no step in the script.";
const OF_NAME = "Click the name to rename or remove the capital.";
const OF_BAR = "This bar is a result of the run. Click it to change the voting rules, or drag the deadline.";

/**
 * @param {Geometry} geometry
 * @param {Run} run
 * @param {Played} played
 * @returns {Part[]}
 */
export function partsOf(geometry, run, played) {
  const deadlines = geometry.deadlines.flatMap((deadline) => partsOfDeadline(deadline, geometry, run, played));
  const faults = geometry.spans.flatMap((placed) => partsOfFault(placed, geometry, run, played));
  const marks = geometry.marks.map((placed) => partOfMark(placed, run, played));
  const restarts = played.isTask ? played.steps.flatMap((step, i) => partsOfRestart(step, i, geometry, run)) : [];
  const names = played.isTask ? [] : partsOfNames(geometry, run);
  /** @type {Map<string, number>} */
  const seen = new Map();
  return [...partsOfBar(geometry, played), ...deadlines, ...faults, ...restarts, ...marks, ...names].map((part) => {
    const n = seen.get(part.key) ?? 0;
    seen.set(part.key, n + 1);
    const isTwin = (n > 0 && part.look !== "mark") || (part.owner === undefined && !part.vote && !part.capital);
    const latest = Math.max(latestOf(geometry, run, played), part.isEndless ? 0 : Math.ceil(part.at));
    return { ...part, key: `${part.key} ${n}`, isTwin, min: part.min ?? run.start, max: part.max ?? latest };
  });
}

/**
 * latestOf returns the latest time for a gesture. Outside an exercise, the horizon follows it.
 * @param {Geometry} geometry
 * @param {Run} run
 * @param {Played} played
 */
export function latestOf(geometry, run, { horizon, isTask }) {
  const { start } = run;
  return Math.max(start + horizon, isTask ? -Infinity : onGrid(geometry.timeAt(geometry.right), start, finestUnit(run)));
}

/**
 * @param {Geometry} geometry
 * @param {Run} run
 * @returns {Piece[]}
 */
function partsOfNames({ names }, run) {
  return names.filter(({ lane }) => lane.capitals.length === 1 && run.capitals[lane.capital]).map(({ lane, box }) => {
    const { id, name } = run.capitals[lane.capital];
    return { key: `name ${id}`, look: "name", name: `Rename or remove ${name}`, box, at: run.start, capital: id, locked: OF_NAME };
  });
}

/**
 * partsOfBar returns a part for each state of the plan. It opens the vote that is or was last open.
 * @param {Geometry} geometry
 * @param {Played} played
 * @returns {Piece[]}
 */
function partsOfBar({ spans, plan }, played) {
  let stage = "";
  return spans.filter(({ span }) => span.plan).map(({ span, box }) => {
    const { version, from: at } = span;
    stage = span.stage ?? stage;
    const locked = voteOf(played, { plan, stage })?.locked ?? OF_BAR;
    return { key: `bar ${version}`, look: "bar", name: `The vote on version ${version}`, box, at, vote: { plan, stage, version }, locked };
  });
}

/**
 * @param {Geometry["deadlines"][number]} deadline
 * @param {Geometry} geometry
 * @param {Run} run
 * @param {Played} played
 * @returns {Piece[]}
 */
function partsOfDeadline({ plan, stage, opened, at, x, isUnused }, geometry, run, played) {
  const vote = { plan, stage };
  const { locked, line } = voteOf(played, vote) ?? {};
  const name = geometry.deadlines.length > 1 ? `The deadline for stage ${stage}` : "The deadline";
  const gesture = { do: "deadline", ...vote, opened: opened - run.start };
  const common = { key: `deadline ${stage} ${opened}`, name, at, min: opened + finestUnit(run), vote, gesture, locked, line };
  const [left, right] = [x - GRIP, x + GRIP];
  const { barTop, lanes, height } = geometry;
  /** @type {Piece} */
  const grip = { ...common, look: "deadline", isUnused, box: { left, right, top: barTop - 2, bottom: barTop + BAR + 2 } };
  return isUnused ? [grip] : [grip, { ...common, look: "line", box: { left, right, top: lanes[0]?.box.top ?? height, bottom: height } }];
}

/**
 * @param {Geometry["spans"][number]} placed
 * @param {Geometry} geometry
 * @param {Run} run
 * @param {Played} played
 * @returns {Piece[]}
 */
function partsOfFault({ span, box }, geometry, run, { steps }) {
  const owner = span.step?.index;
  if (owner === undefined || span.plan || !steps[owner]?.isFault) return [];
  const { locked, line, verb, latestEnd, ender } = steps[owner];
  const noun = nounOf(verb);
  const track = { ...box, right: Math.max(box.right, box.left + 2), top: box.bottom - TRACK };
  const [start, end] = endsOf(box).map((x) => ({ ...track, left: x - GRIP, right: x + GRIP }));
  const by = (/** @type {string} */ action, step = owner) => ({ gesture: { do: action, step }, locked: steps[step].locked[action] });
  const common = { owner, line, at: span.from };
  const healer = span.endStep?.index;
  const isPartlyHealed = healer !== undefined && healer !== owner && healer !== ender;
  const ending = isPartlyHealed ? by("move", healer) : { ...by("end"), max: latestEnd && run.start + latestEnd };
  const to = span.open ? onGrid(geometry.timeAt(geometry.right), run.start, finestUnit(run)) : span.to;
  const goesOn = run.course.spans.some((other) => !other.plan && other.step?.index === owner && other.from < span.from);
  /** @type {Piece[]} */
  const ends = [
    { ...common, key: `start ${owner}`, look: "start", name: `Start of the ${noun}`, box: start, ...by("start"),
      max: span.open ? undefined : Math.ceil(to) - finestUnit(run) },
    { ...common, key: `end ${owner} ${isPartlyHealed && healer}`, look: "end", name: `End of the ${noun}`, box: end, ...ending,
      at: to, min: Math.floor(span.from) + finestUnit(run), isEndless: span.open },
  ];
  /** @type {Piece} */
  const body = { ...common, key: `body ${owner}`, look: "body", name: `The ${noun}`, box: track, ...by("move") };
  body.locked = goesOn ? "This is the remainder of a partly healed fault. Drag its first part instead." : locked.move;
  return [body, ...ends.slice(goesOn ? 1 : 0).filter((part) => !part.locked)];
}

/**
 * partsOfRestart returns a button in each row of a restart whose time is set, and whose nodes are not.
 * Any other restart is only the end of its fault.
 * @param {Handle} step
 * @param {number} owner its index
 * @param {Geometry} geometry
 * @param {Run} run
 * @returns {Piece[]}
 */
function partsOfRestart(step, owner, geometry, run) {
  if (step.verb !== "restart" || !hasChoices(step) || !step.locked.move) return [];
  const at = run.start + (step.at ?? 0);
  const left = Math.min(geometry.xOf(at), geometry.right - RESTART_WIDTH);
  return geometry.lanes.filter((lane) => step.nodes.includes(run.capitals[lane.capital].id)).map(({ y }) => {
    const box = { left, right: left + RESTART_WIDTH, top: y - MARK - 1, bottom: y + MARK + 1 };
    return { key: `restart ${owner}`, look: "restart", name: "The restart", box, at, owner, line: step.line, locked: step.locked.move };
  });
}

/**
 * @param {Geometry["marks"][number]} placed
 * @param {Run} run
 * @param {Played} played
 * @returns {Piece}
 */
function partOfMark({ mark, box, others: sharing }, run, { steps, lanes }) {
  const step = mark.step?.index;
  const noun = nounOf(mark.verb ?? mark.kind);
  const who = run.capitals[mark.lane]?.name;
  /** @type {Piece} */
  const part = { key: `mark ${mark.kind}`, look: "mark", name: who ? `${who}’s ${noun}` : `The ${noun}`, box, at: mark.at, line: mark.step?.line };
  part.hasSeveralSteps = sharing.some((other) => other.step?.index !== step);
  if (part.hasSeveralSteps) part.name += `, in one mark with ${sharing.length} more`;
  if (mark.policy) return { ...part, locked: BY_POLICY, line: lanes[mark.lane]?.line };
  if (mark.kind === "arrival" || mark.kind === "dropped") return { ...part, locked: ARRIVAL };
  if (step === undefined || !steps[step]) return { ...part, locked: BY_RUN };
  const others = run.capitals.filter(({ id }, c) => c !== mark.lane && steps[step].nodes.includes(id)).map(({ name }) => name);
  if (others.length) part.name += `, in one step with ${others.length > 2 ? `${others.length} others` : and(others)}`;
  return { ...part, key: `mark ${step}`, gesture: { do: "move", step }, owner: step, locked: steps[step].locked.move };
}
