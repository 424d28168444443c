// Which game an address opens, and what of it is stored. Only the student's own game changes her attempt.

import { Game } from "./game.js";

/** @import {Progress} from "./progress.js" */

export const LIST = "#stage=puzzles";

/** @param {{id: string}} puzzle */
export function linkTo({ id }) {
  return `#stage=${id}`;
}

/**
 * markOf returns what the browser's history keeps with a student's own run. It is not part of a link, but it
 * outlasts a reload and the Back button.
 * @param {{scene: string, clicks: string}} game
 * @param {Progress} progress
 */
export function markOf({ scene, clicks }, progress) {
  return JSON.stringify([progress.now.owner ?? progress.now.student, scene, clicks]);
}

/**
 * openGame continues the stored attempt if an address has no moves. It returns nothing for a solution that the
 * student has not agreed to see.
 * @param {{ask: Game["ask"], progress: Progress, puzzle: Game["puzzle"], address: string, mark: string | null, stage: string}} visit
 */
export async function openGame({ ask, progress, puzzle, address, mark, stage }) {
  const { address: stored = puzzle.id, solved, solutionUsed } = progress.of(puzzle);
  if (address.split(".")[0] !== puzzle.id && !solutionUsed) return undefined;
  let game = new Game(ask, puzzle, await ask({ do: "open", address, stage }));
  if (game.isSolution) return game;
  const isMarked = mark === markOf(game, progress);
  const isPlain = !isMarked && !game.clicks;
  if (isPlain && stored !== puzzle.id) game = new Game(ask, puzzle, await ask({ do: "open", address: stored, stage: game.stage }));
  const isHerSolution = Boolean(solved) && game.address() === stored; // no move can replace it
  game.isOwn = isMarked || isPlain || isHerSolution;
  return game;
}

/**
 * keep stores a solved puzzle before the page calls it solved. Stepping through an earlier run replaces no attempt.
 * @param {Game} game
 * @param {Progress} progress
 */
export async function keep(game, progress) {
  const { puzzle, solved, address } = progress.of(game.puzzle);
  if (!game.isOwn || solved) return;
  const solving = game.frames.findIndex((f) => f.goal.solved);
  if (solving >= 0) await progress.add({ puzzle, address: game.address(solving) });
  else if (game.hasMoved || game.clicks && game.isRunOf(address)) progress.addSoon({ puzzle, address: game.address() });
}
