// The machines of a room, in the form that the picture of a network needs.

import { CANDIDATE, DOWN, FOLLOWER, LEADER } from "../../../web/shared/model.js";

/**
 * @typedef {object} Machine see Machine in package class
 * @property {string} id
 * @property {string} name
 * @property {boolean} up
 * @property {boolean} leader
 * @property {boolean} [votes]
 * @property {boolean} [noVote]
 * @property {string} [role]
 * @property {number} [term]
 */

/**
 * runOf returns a run that has only the present moment.
 * @param {{machines: Machine[], lines: {a: string, b: string, cut: boolean}[]}} room
 * @returns {object}
 */
export function runOf({ machines, lines }) {
  const at = (/** @type {string} */ id) => machines.findIndex((m) => m.id === id);
  const leaders = machines.filter((m) => m.up && m.leader).sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
  return {
    place: "class",
    capitals: machines.map((m) => ({ name: m.name, votes: m.votes ?? true })),
    name: (/** @type {number} */ i) => machines[i].name,
    votes: (/** @type {number} */ i) => machines[i].votes ?? true,
    reach: { at: /** @returns {null} */ () => null },
    voteless: () => machines.flatMap((m, i) => (m.noVote && m.votes ? [i] : [])),
    leader: () => machines.indexOf(leaders[0]),
    role: machines.map((m) => ({ at: () => [!m.up ? DOWN : m.leader ? LEADER : m.role === "candidate" ? CANDIDATE : FOLLOWER, m.term ?? 0] })),
    linesAt: () => lines.filter((l) => l.cut).flatMap((l) => [{ from: at(l.a), to: at(l.b), cut: true }, { from: at(l.b), to: at(l.a), cut: true }]),
  };
}
