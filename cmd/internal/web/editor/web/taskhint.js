// The instructions for editing a run. Those of an exercise stand under the rows, and name only gestures that the page offers there.

import { when } from "../../shared/time.js";
import { hasChoices, nounOf } from "./parts.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {Part} from "./parts.js" */
/** @import {Played} from "./types.js" */

export const INSTRUCTIONS = [
  "To add a move, click a capital's row, and then +. Choose “proposes” for a counter-proposal.",
  "To add a fault, drag along a capital's row.",
  "Drag a filled mark, a fault or a deadline to another time. A bar below the rows shows where the outcome changes.",
  "Click a proposal to change its terms, or the plan's bar to change its voting rules.",
  "Ctrl Z undoes a change, and F1 lists all shortcuts.",
];

/**
 * @param {Played} played
 * @param {Part[]} parts those that are shown
 * @param {Run} run
 */
export function hintOf({ steps, lanes, plans }, parts, run) {
  const open = steps.filter((step, i) => hasChoices(step) && parts.some((part) => part.owner === i));
  const faults = open.filter((step) => step.isFault);
  const kinds = [...new Set(faults.map((step) => nounOf(step.verb)))].join(" or a ");
  const which = faults.length === 1 ? `the ${kinds} on ${when(run.start + (faults[0].at ?? 0), run)}` : `a ${kinds}`;
  const drags = (/** @type {string} */ look) => parts.some((part) => part.look === look && !part.locked);
  const hints = [
    faults.length > 0 && `Click ${which} to choose its nodes.`,
    open.length > faults.length && "Click a move to change it.",
    drags("mark") && "Drag a filled mark to another time.",
    drags("end") && "Drag the end of a fault to another time.",
    lanes.some((lane) => lane.answer) && `Click ${rowThat("answer", lanes, run)}, then +, to add a move.`,
    lanes.some((lane) => lane.fault) && `Drag along ${rowThat("fault", lanes, run)} to add a fault.`,
    plans.some(({ votes }) => votes.some((vote) => !vote.isFixed)) && "Click the plan’s bar to change its voting rules.",
  ].filter(Boolean);
  return [...hints, `Type ${hints.length ? "other changes" : "your change"} under “File”.`].join(" ");
}

/**
 * @param {"answer" | "fault"} offer
 * @param {Played["lanes"]} lanes
 * @param {Run} run
 */
function rowThat(offer, lanes, run) {
  const names = run.capitals.filter((_, c) => lanes[c]?.[offer]).map(({ name }) => name);
  return names.length === lanes.length ? "a row" : `the row for ${names.join(" or ")}`;
}
