// Puzzles: the student is the network, and the clocks. The engine judges each click, and this page shows the
// verdict that comes with each frame. Its links are addresses of the stage, so the browser's Back works.

import { h, patch, put, setText } from "../../../shared/dom.js";
import { KEY } from "../keep.js";
import { StageCard } from "../stage/card.js";
import { button, copyLinkButton, keepingFocus, sentenceOf } from "../stage/parts.js";
import { LIST, keep, linkTo, markOf, openGame } from "./attempts.js";
import { Goal } from "./goal.js";
import { PuzzleList } from "./list.js";
import { Messages } from "./messages.js";
import { Nodes } from "./nodes.js";
import { Question } from "./question.js";
import { Steps } from "./steps.js";

/** @import {Game} from "./game.js" */

const isList = (/** @type {string} */ address) => /^puzzles\.*$/.test(address);

/** @param {string} address */
export function isOfPuzzles(address) {
  return isList(address) || address.startsWith("p-");
}

export class Puzzles {
  /**
   * @param {(question: object) => Promise<import("../stage/stage.js").Answer>} ask
   * @param {import("../roster.js").Roster} roster
   * @param {import("../stage/address.js").AddressBar} addressBar
   * @param {HTMLElement} brand
   */
  constructor(ask, roster, addressBar, brand) {
    this.ask = ask;
    this.addressBar = addressBar;
    /** @type {import("./types.js").Puzzle[]} */
    this.all = [];
    /** @type {Game | undefined} */
    this.game = undefined; // none on the list
    /** @type {HTMLElement | undefined} stands in place of a solution until the student agrees to see it */
    this.warning = undefined;
    this.stage = ""; // the id of the nodes in the engine
    this.student = ""; // who has opened the game
    this.chosen = 0;
    this.hint = 0; // the one that is shown
    this.isAsking = true; // once it is solved, the question stands in place of the messages
    this.error = "";
    this.visits = 0; // addresses that wait to be opened; the present one must not overwrite them
    this.turns = Promise.resolve();

    const press = (/** @type {object} */ click) => this.play((game) => game.send(click));
    const open = (/** @type {number} */ id) => this.openCard("message", id);
    this.progress = roster.progress;
    this.progress.onchange = (isNews) => (isNews || !this.game && !this.visits) && this.show();
    const refresh = () => this.progress.refresh();
    window.addEventListener("focus", refresh);
    document.addEventListener("visibilitychange", refresh);
    window.addEventListener("storage", (e) => e.key === KEY && refresh());
    this.list = new PuzzleList(roster);
    this.goal = new Goal({ hint: (n) => this.showHint(n), ask: (is) => this.showQuestion(is),
      leaveDeadEnd: () => this.play((game) => game.leaveDeadEnd()),
      useSolution: () => this.progress.add({ puzzle: this.game.puzzle.id, solutionUsed: true }) });
    const refuse = (/** @type {string} */ why) => this.play((game) => (game.note = why));
    this.nodes = new Nodes({ press, refuse, choose: (chosen) => this.choose(chosen),
      open: () => this.openCard(this.card.shows === "node" ? "" : "node") });
    this.card = new StageCard(press, open, () => this.openCard(""));
    this.messages = new Messages({ press, open, point: (flight) => this.nodes.network?.trace(flight) });
    this.question = new Question((answer) => this.progress.add({ puzzle: this.game.puzzle.id, answer }));
    this.steps = new Steps((action) => this.play(action));

    this.heading = h("h1", {}, "Raft puzzles");
    this.links = h("nav", { "aria-label": "Puzzles" });
    this.copy = copyLinkButton(addressBar);
    this.alert = h("p.puzzle-alert", { role: "alert" });
    this.board = h("main.puzzle-board", {},
      this.goal.el, this.nodes.el, this.nodes.logs, this.card.el, this.messages.el, this.question.el);
    this.body = h("div.puzzle-body", {}, h("main", {}, "Starting nodes …"));
    this.el = h("div.stage.puzzles", {},
      h("header.bar", {}, brand, this.heading, h("span.gap"), this.links, this.copy), this.alert, this.body);
  }

  /**
   * inTurn does something after all earlier clicks, and shows the result or the error.
   * @param {() => Promise<void>} action
   */
  inTurn(action) {
    this.turns = this.turns.then(action).then(() => "", sentenceOf).then((error) => {
      this.error = error;
      this.show();
    });
  }

  /**
   * visit opens an address. One that does not open leads to the list.
   * @param {string} address
   * @param {string | null} mark what the browser's history has with it
   */
  visit(address, mark = history.state) {
    this.visits++;
    this.inTurn(async () => {
      const before = this.game;
      this.stage = before?.stage ?? this.stage;
      await this.progress.sync();
      this.visits--;
      if (!this.all.length) {
        const { puzzles, switches } = await this.ask({ do: "puzzles" });
        this.all = puzzles;
        this.nodes.rule.switches = switches;
      }
      this.game = this.warning = undefined;
      if (isList(address)) return;
      const [scene] = address.split(".");
      const puzzle = this.all.find((p) => p.id === scene || p.solution.startsWith(`${scene}.`));
      if (!puzzle) throw new Error(`unknown puzzle “${scene.slice(0, 40)}”. Choose one from the list`);
      this.game = await openGame({ ask: this.ask, progress: this.progress, puzzle, address, mark, stage: this.stage });
      if (!this.game) {
        this.warning = this.warningOf(puzzle, address);
        return;
      }
      if (this.game.clicks && this.game.isOwn) this.writeAddress(this.game);
      const { student } = this.progress.now;
      if (puzzle !== before?.puzzle || student !== this.student) this.chosen = this.hint = 0;
      this.student = student;
      this.isAsking = true;
      this.card.open("");
      this.show();
      this.el.scrollTop = 0;
      this.home.focus({ preventScroll: true });
    });
  }

  /**
   * @param {import("./types.js").Puzzle} puzzle
   * @param {string} address
   */
  warningOf(puzzle, address) {
    const agree = () => {
      this.progress.add({ puzzle: puzzle.id, solutionUsed: true });
      this.visit(address);
    };
    return h("main.puzzle-warning", { tabindex: -1 }, h("h2", {}, `This link shows a solution to puzzle ${puzzle.number}.`),
      h("p", {}, "Your submission will show that you viewed it."),
      h("p.row", {}, h("a.btn.main", { href: linkTo(puzzle) }, "Try it yourself"), button("", "Show the solution", agree),
        h("a.btn", { href: LIST }, "All puzzles")));
  }

  /** startAgain begins a new attempt, which replaces the stored one with its first move. */
  startAgain() {
    const { id } = this.game.puzzle;
    const mark = markOf({ scene: id, clicks: "" }, this.progress);
    this.addressBar.write(`${id}.0`, true, mark);
    this.visit(`${id}.0`, mark);
  }

  /** @param {(game: Game) => unknown} action */
  play(action) {
    this.inTurn(async () => {
      const { game } = this;
      if (!game) return;
      const wasSolved = game.frame.goal.solved;
      game.note = "";
      await action(game);
      const isAnswered = Boolean(this.progress.of(game.puzzle).answer);
      this.isAsking = !wasSolved || this.isAsking && !isAnswered;
      this.card.open(""); // it covers the logs, which show what a click does
      this.writeAddress(game);
      await keep(game, this.progress);
      if (game.frame.goal.solved && !wasSolved) this.goal.el.scrollIntoView({ block: "nearest" });
    });
  }

  /** @param {Game} game */
  writeAddress(game) {
    const mark = game.isOwn ? markOf(game, this.progress) : null;
    if (this.el.isConnected && !this.visits) this.addressBar.write(game.address(), game.hasDropped, mark);
    game.hasDropped = false;
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (!this.game || e.target instanceof HTMLInputElement) return;
    if (e.key === "Escape") this.openCard("");
    if (e.key === "ArrowRight") this.play((game) => game.next());
    if (e.key === "ArrowLeft") this.play((game) => game.back());
  }

  /**
   * choose chooses a node, or cuts or heals a link.
   * @param {number[]} chosen
   */
  choose([capital, other]) {
    if (other === undefined) {
      this.chosen = capital;
      this.show();
      return;
    }
    this.play((game) => {
      const isCut = game.frame.cut?.some(([a, b]) => a === capital && b === other);
      return game.send({ do: isCut ? "heal" : "cut", capital, other });
    });
  }

  /**
   * @param {"node" | "message" | ""} what
   * @param {number} [id] of the message
   */
  openCard(what, id) {
    this.card.open(what, id);
    this.show();
    if (what) this.card.el.focus();
  }

  /** @param {number} hints */
  showHint(hints) {
    this.hint = hints;
    this.progress.add({ puzzle: this.game.puzzle.id, hints });
    this.show();
  }

  /** @param {boolean} is */
  showQuestion(is) {
    this.isAsking = is;
    this.show();
  }

  /** home gets the focus when its element has gone. */
  get home() {
    if (!this.game) return this.warning ?? this.list.el;
    if (!this.question.el.hidden) return this.question.el;
    return this.steps.next.disabled ? this.steps.back : this.steps.next;
  }

  show() {
    if (!this.el.isConnected) return;
    const { game, progress: { problem } } = this;
    const title = game ? `Puzzle ${game.puzzle.number}: ${game.puzzle.title}` : "Raft puzzles";
    const parts = game ? [this.board, this.steps.el] : [this.warning ?? this.list.el];
    document.title = `${title} · Parley`;
    setText(this.heading, title);
    this.copy.hidden = !game;
    setText(this.alert, this.error || problem && `Your progress is not being saved: ${problem}.`);
    keepingFocus(this.el, () => {
      if (!parts[0].isConnected) put(this.body, parts);
      patch(this.links, game ? this.linksFrom(game.puzzle) : [h("a.btn", { href: "#stage=free" }, "Free play")]);
      if (game) this.showGame(game);
      else this.list.show(this.all);
    }, () => this.home);
  }

  /** @param {import("./types.js").Puzzle} present */
  linksFrom(present) {
    const dots = this.all.map((puzzle) => {
      const { solved } = this.progress.of(puzzle);
      const title = `${puzzle.number}: ${puzzle.title}${solved ? ", solved" : ""}`;
      const props = { href: linkTo(puzzle), title, "aria-label": title, "aria-current": puzzle === present && "step" };
      return h(solved ? "a.puzzle-dot.done" : "a.puzzle-dot", props, String(puzzle.number));
    });
    const again = this.game?.isOwn ? [button("", "Start again", () => this.startAgain())] : []; // on a link, it would seem to rewind that
    return [...dots, h("a.btn", { href: LIST }, "All puzzles"), ...again];
  }

  /** @param {Game} game */
  showGame(game) {
    const { puzzle, frame, frames, at, isSolution, isOwn } = game;
    const { answer = "" } = this.progress.of(puzzle);
    const isAsking = isOwn && Boolean(frame.goal.solved && (frame.goal.end || this.isAsking));
    const next = this.all[this.all.indexOf(puzzle) + 1];
    const onward = { words: next ? "Next puzzle" : "All puzzles", href: next ? linkTo(next) : LIST };
    this.goal.show({ puzzle, verdict: frame.goal, isSolution, isOwn, isAsking, isAnswered: !!answer,
      hint: this.hint, onward, student: this.progress.now.student });
    this.nodes.show(game, this.chosen);
    this.nodes.logs.hidden = Boolean(this.card.shows);
    this.card.show({ frames, at, whole: frame, chosen: this.chosen, isLocked: !game.allows("drop") });
    this.messages.el.hidden = isAsking;
    this.question.el.hidden = !isAsking;
    this.messages.show(game);
    this.question.show(puzzle, answer);
    this.steps.show(game);
  }
}
