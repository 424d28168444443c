// What packages stage and progress say about puzzles.

/**
 * @typedef {{id: string, number: number, group: string, title: string, paper: string, task: string, allowed: string[],
 *   hints: string[], solution: string, ask: string, options: {is: string, says: string, why: string}[], answer: string,
 *   remark: string, without?: string}} Puzzle
 */
/** @typedef {{text: string, held: boolean, now?: string}} Tick */
/** @typedef {{ticks: Tick[], solved?: boolean, deadEnd?: string, end?: string, withAllRules?: string}} Verdict */
/** @typedef {{puzzle: string, address?: string, hints?: number, answer?: string, solutionUsed?: boolean}} Change */
/** @typedef {Change & {solved?: boolean}} Standing */
/**
 * @typedef {{file: string, student: string, puzzles: Record<string, Standing>,
 *   store?: string, others?: string[], added?: number, notStored?: string, notOpened?: string, owner?: string}} Merged
 */
/** @typedef {(question: object) => Promise<Merged>} Merge */

export {};
