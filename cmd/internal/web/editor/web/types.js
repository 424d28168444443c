// The answers of the engine that the board draws. board.go and rows.go describe their fields.

/** @typedef {{text: string, term?: string}} Phrase */
/** @typedef {{text: string, set: Record<string, string>}} Offer */
/** @typedef {{term?: string, number?: string, title: string, note?: string, cells: {text: string, note?: string, set?: Record<string, string>}[]}} Row */
/** @typedef {{title: string, note?: string, alarm?: boolean, head: string[], rows: Row[]}} Table */
/** @typedef {{headline?: string, lead?: Phrase[], tables?: Table[], offers?: Offer[]}} Answer */
/** @typedef {{plan: string, title: string, badge: string, sign: string, proposed: boolean, working?: boolean, note?: string, verdict?: string}} Tab */
/**
 * @typedef {{id: string, name: string, sign: string, word: string, detail?: string, simulated?: boolean, why?: string,
 *   points?: number, walkAway?: number, best?: number}} Head
 */
/** @typedef {{value: string, label: string, by?: string, not?: string}} Chip */
/** @typedef {{min: number, max: number, step: number, low: string, high: string, refused?: number[][], notes?: string[]}} Rail */
/** @typedef {{kind: string, text: string, position?: string}} Cell */
/** @typedef {{term: string, number?: string, title: string}} Heading */
/** @typedef {Heading & {now: string, chips: Chip[], rail?: Rail, cells?: Record<string, Cell>}} Line */
/** @typedef {{id: string, title: string, note: string, terms: string[], folded?: boolean}} Group */
/**
 * @typedef {{time: string, headline: string, reason: string, press?: boolean, heads: Head[], rest?: string, version: number,
 *   state?: string[], simulated?: boolean, steps?: string[][]}} Frame
 */
/**
 * @typedef {{plan: string, proposed: boolean, tabs: Tab[], rivals?: string[], answer: Answer, basis?: string[], sources?: string[],
 *   frames: Frame[], versions: Line[][], groups?: Group[], order?: string, onlyRun?: boolean, scripted?: string[],
 *   press?: string, working?: {note: string, changed?: string[]}, exercise?: boolean, caveat?: string, positions?: boolean, fixed?: string[], bargaining?: {active?: boolean}}} BoardData
 */
/** @typedef {{term: string, value: string, label?: string, pass: boolean | null, says: string, now?: boolean}} Mark */
/** @typedef {Heading & {values: Chip[], free?: string, stuck?: boolean}} Compared */
/** @typedef {{differ: string, drafts: Tab[], lines: Compared[], groups?: Group[]}} Comparison */
/**
 * A gesture has its times in seconds since the start. whatif.go, handles.go, choices.go and strip.go describe these fields.
 * @typedef {{do: string, step?: number, at?: number, verb?: string, nodes?: string[], plan?: string, term?: string, value?: string,
 *   stage?: string, opened?: number, typed?: string, typedFor?: string, drop?: boolean, citing?: string[],
 *   newPlan?: boolean, title?: string, rivals?: string[]}} Gesture
 * @typedef {{line: number, verb: string, isFault?: boolean, nodes: string[], plan?: string, set?: Record<string, string>, atWord: string,
 *   forWord: string, isUntil?: boolean, at?: number, isOneWay?: boolean, ender?: number, latestEnd?: number, verbs: string[],
 *   dropped?: string[], citing?: string[], rivals?: string[], reaction?: {afterWord: string, verb?: string},
 *   locked: Record<string, string | undefined>}} Handle
 * @typedef {{stage: string, line: number, members: string[], rule: string, window: string, silence: string, says: string, locked?: string,
 *   vetoes?: string[], isFixed?: boolean}} Vote
 * @typedef {{id: string, name: string}} Named
 * @typedef {{text: string, step: number, film: import("../../shared/run/types.js").Film, horizon: number, note?: string, steps: Handle[],
 *   lanes: {fault: boolean, answer: boolean, faults: string[], moves: string[], isFixed?: boolean, line?: number}[],
 *   plans: (Named & {votes: Vote[], terms: string[], kind: string})[], terms: (Named & {values: Named[]})[],
 *   isTask?: boolean, notation: number}} Played
 * @typedef {{from: number, to: number, words: string, sign: string}} Stretch
 * @typedef {{stretches: Stretch[], isWhole?: boolean, hasGaps?: boolean, others?: string[]}} Outcomes
 */
/** @typedef {{capital: string, plan?: string, at: number, length: number, verbs: string[]}} Draft a step that is not written yet; a move has no length */
/** @typedef {(name: string, data?: object) => Promise<any>} Ask */

export {};
