// The data of a film. The Go types in cmd/internal/web/page explain the fields.

/** @typedef {{index: number, line: number}} ScriptStep */
/**
 * @typedef {{kind: string, from: number, to: number, open?: boolean, lanes?: number[], plan?: string, words: string[], step?: ScriptStep,
 *   endStep?: ScriptStep, arrows?: [number, number][], atDeadline?: boolean, stage?: string, version?: number, count?: number,
 *   told?: number[], seenBy?: number, fromOrder?: number, toOrder?: number}} Span
 */
/**
 * @typedef {{kind: string, verb?: string, at: number, lane: number, plan?: string, to?: number, open?: boolean, refused?: boolean, givenUp?: boolean,
 *   conditional?: boolean, policy?: boolean, decides?: boolean, step?: ScriptStep, text?: string, words: string[],
 *   holdsBack?: boolean, unseen?: boolean, setsOff?: number[], told?: Step, wait?: number, order: number,
 *   version?: number}} Mark
 */
/** @typedef {{plan: string, at: number, stage: string, opened: number, superseded?: boolean}} Deadline */
/** @typedef {Span & {lane: number, stored?: number, restarted?: boolean}} Band */
/**
 * @typedef {{plan: string, version: number, articles: string[], provisions?: string[], changed?: string[],
 *   terms?: [string, string, string][], replaces?: string}} PlanText
 */
/** @typedef {{spans: Span[], marks: Mark[], deadlines: Deadline[], texts: PlanText[], bands: Band[], stakes: Stake[]}} Course */
/** @typedef {{key: string, name: string, pieces?: Span[], flags?: Span[], needed?: number, source?: string}} StakeRow */
/** @typedef {{plan: string, rows: StakeRow[], others?: string[], more?: number}} Stake */
/**
 * @typedef {{item: number, t: number, at: number, kind: string, text: string, plain?: string, machine?: boolean, plan?: string, detail?: boolean,
 *   id: number, index?: number, yes?: string, row?: string, lines?: Line[], plans?: Plan[]}} Step
 */
/** @typedef {{text: string, detail?: boolean, machine?: boolean}} Line */
/**
 * @typedef {{id: string, sign: string, name: string, word: string, detail?: string, why?: string, fault?: string,
 *   points?: number, walkAway?: number}} Party
 */
/**
 * @typedef {{k: number, plan: string, title: string, version: number, outcome: string, decidedAt?: number, byFault?: string, named?: string[],
 *   result: string, overview?: string, attention?: boolean, yielded?: string, needs?: string[], stage?: number, laterVoters?: string[],
 *   endedVetoes?: string, standingVetoes?: string, passedOver?: string[],
 *   badge: string, badgeSign: string, headline: string, reason: string,
 *   opening?: string, why?: string, harmless?: string, parties: Party[], lines: Line[], steps: string[][] | null}} Plan
 */
/**
 * @typedef {{term: string, value: string, agreement: string, index?: number, until: string, sameTerm?: boolean,
 *   notBound?: string}} TermRow
 */
/** @typedef {{rows: TermRow[], notes: string[]}} Terms */
/** @typedef {{text: string, held: boolean, found?: string}} Finding */
/** @typedef {{line: number, text: string, cure: string}} Warning */
/** @typedef {{headline: string, lead: string[]}} Trouble */
/** @typedef {{machines: Line[], findings: Finding[], checks: Finding[], warnings?: Warning[], talks?: any[], trouble?: Trouble, unexpected?: string}} Ending */
/**
 * @typedef {import("../model.js").Run & {start: number, still: boolean, live: boolean, political: boolean, dating: number, zone: number, place: number,
 *   id: string, title: string, label: string, about: string[], caveat?: string, failed?: string, seed: number, on: string, before: Plan, ending?: Ending,
 *   capitals: {id: string, name: string}[], course: Course, summary?: string, needs?: string[], seconds: boolean,
 *   laterNeeds?: {moves: number, needs: string[]}[]}} Run
 */
/** @typedef {{same: boolean, parting: string, moves: number[], steps: number[]}} Parting */
/** @typedef {Parting & {text: string, table?: string[][], more?: string, plan?: string, political?: Parting}} Difference */
/** @typedef {{runs: any[], live?: string, difference?: Difference}} Film */
/** @typedef {{x: number, t: number, s: number, idle: boolean, step: number}} Moment see Run.moment */

export {};
