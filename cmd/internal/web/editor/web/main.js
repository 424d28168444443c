// The workbench: one file in two tabs, its run and its terms, and behind the YAML button the file
// itself. The page asks the engine (package workbench), and draws the answers.

import { h, put, setText } from "../../shared/dom.js";
import { onFragment } from "../../shared/fragment.js";
import { Stopped } from "./calls.js";
import { LocalEngine } from "./local.js";
import { WorkerEngine } from "./worker.js";
import { Editor } from "./editor.js";
import { bar } from "./bar.js";
import { Board } from "./board.js";
import { HOLDS_ALL, briefing, download, forOneParty, spreadsheet, whatMoved } from "./exports.js";
import { chooseFile, pasted, receive } from "./imports.js";
import { More, Story } from "../../shared/story.js";
import { Player } from "../../shared/player.js";
import { Greeting } from "./greeting.js";
import { WhatIf } from "./whatif.js";
import { Kept } from "./keep.js";
import { Notices } from "./notices.js";
import { OpenFile } from "./openfile.js";
import { afterPress, watchPresses } from "./presses.js";
import { Questions } from "./questions.js";
import { Views } from "./views.js";
import { BrowserStore, DiskStore } from "./stores.js";
import { forgetFiles } from "./stored.js";
import { Exercise, exercises } from "./exercise.js";
import { HandIn } from "./handin.js";
import { Form } from "./form.js";
import { Panes } from "./panes.js";
import { Stage, askServer } from "./stage/stage.js";
import { BrowserRoster, DiskRoster } from "./roster.js";
import { TalksPane } from "./talks.js";
import { fileIn, linkTo } from "./share.js";
import { changedLines } from "./changes.js";
import * as dialogs from "./dialogs.js";

const PAUSE = { tries: 60, counts: 600, board: 600, keep: 500 }; // ms without a change until the page asks a question or stores the text
const NARROW = matchMedia("(max-width: 1099px)"); // a window that shows either the board or the editor

class Workbench {
  kept = new Kept();
  notices = new Notices();
  questions = new Questions(this.notices, { ask: (name, data, onProgress) => this.ask(name, data, onProgress),
    text: () => this.editor.text, onstop: () => this.stop(), onretry: () => this.changed() });
  timers = new Map();
  edits = Promise.resolve(); // the last change that the engine was asked to make
  before = null; // the file before another was opened, or before an import
  showsChanges = false;

  constructor(opening) {
    this.opening = opening;
    const local = Boolean(opening.file);
    const text = local ? opening.text : this.kept.text || opening.text;
    this.make(text);
    this.openFile = local ? new OpenFile(this.editor.text)
      : new OpenFile(this.kept.text ? this.kept.from : opening.text, this.kept.original, this.kept.name);
    this.build();
    if (!local && !location.hash && this.kept.isEmpty) this.greeting.open();
    const onchange = () => afterPress(() => this.showState());
    this.store = local
      ? new DiskStore(opening, { editor: this.editor, onchange,
        save: (data) => this.engine.ask("save", data), saveAtLast: (data) => this.engine.saveAtLast(data) })
      : new BrowserStore(this.kept, { onchange,
        file: () => ({ ...this.file, board: this.openFile.quick }), isFirstVisit: () => this.greeting.isOpen });
    const known = text === opening.text ? opening : { board: this.kept.board };
    if (known.board?.frames?.length) this.answer(known.board);
    this.known = text === opening.text && Boolean(opening.tries); // then opening has the answers to "board" and "tries"
    if (known.tries) this.board.matrix.mark(known.tries.marks);
    this.board.lock(true);
    this.showState();
    const hooks = { onready: () => this.engineReady(), oncrash: (crashed, forever) => this.engineStopped(crashed, forever), onfile: (now) => this.store.fileChanged(now),
      ongone: () => this.store.fileGone() };
    this.engine = local ? new LocalEngine(hooks) : new WorkerEngine(hooks);
    this.receiveLink(location.hash);
    onFragment((fragment) => this.receiveLink(fragment));
    window.addEventListener("beforeunload", (e) => this.leave() || e.preventDefault());
    window.addEventListener("pagehide", () => this.leave());
    document.addEventListener("visibilitychange", () => document.hidden && this.leave()); // a phone can end a hidden page without pagehide
  }

  make(text) {
    this.greeting = new Greeting({ watch: () => this.watch(), stage: () => this.stage.open(),
      puzzles: () => this.stage.openPuzzles(), exercises: () => this.exercises(), onclose: () => this.keep() });
    this.editor = new Editor(text, { ask: async (name, data) => (this.exercise.predicting ? null : this.ask(name, { plan: this.openFile.plan, typed: true, ...data })), onchange: () => this.edited() });
    this.board = new Board({ edit: (change) => this.edit(change), choose: (plan) => this.choosePlan(plan), undo: () => this.editor.replace(this.openFile.trial.before),
      compare: (plans, then) => this.engine && this.questions.askAbout("compare", { text: this.editor.text, plans }, then) });
    this.talks = new TalksPane((stop) => this.bargain(stop));
    this.board.top.foot.append(this.talks.offer);
    this.story = new Story((place) => this.player.go(place));
    this.more = new More({
      ids: ["block", "texts"],
      ask: (name, onProgress) => this.ask(name, { text: this.editor.text, plan: this.openFile.plan }, onProgress),
      onopen: (open) => (this.after.hidden = open),
    });
    this.player = new Player((place, i) => afterPress(() => this.show(place, i)));
    this.whatIf = new WhatIf({ play: (data) => this.questions.waitFor(this.ask("play", data)), text: () => this.editor.text, from: () => this.openFile.from,
      take: (file) => this.edit({ file }),
      ask: (name, data, onProgress) => this.ask(name, data, onProgress), canUndo: () => this.editor.canUndo, undone: () => this.editor.undone,
      canRedo: () => this.editor.canRedo, redo: () => this.redo(),
      write: (now) => this.editor.replace(now), undo: () => this.undo(), showLine: (line) => this.toFile({ line }) });
    this.form = new Form({
      ask: () => this.ask("form", { text: this.editor.text, plan: this.openFile.plan }),
      read: async (lines) => (await this.engine.ask("values", { lines })).says,
      change: async (change) => {
        if (this.exercise.predicting) throw new Error("Predict first. Then you can change the file.");
        this.editor.replace((await this.ask("edit", { text: this.editor.text, change: { plan: this.openFile.plan, ...change } })).text);
      },
    });
    const settle = () => this.written().then(() => this.exercise.queue);
    this.roster = new BrowserRoster(this.kept, { merge: (question) => this.engine.ask("progress", question), settle, putAway: () => this.putAway() });
    this.handIn = new HandIn(this.roster, { verify: (work) => this.verify(work), list: (words) => this.exercises(words),
      leave: () => settle().then(() => this.closeExercise()) });
    this.exercise = new Exercise({ kept: this.kept, handIn: this.handIn, list: () => this.exercises(),
      write: (text) => this.editor.replace(text), say: (words) => this.notices.say(words),
      ask: (data, onProgress) => this.engine.ask("exercise", data, onProgress), outcome: () => this.tab("outcome"), onshow: (x) => this.exerciseChanged(x), onresult: () => this.panes.show("Task"),
      gestures: () => this.whatIf.unwritten.length && this.whatIf.written,
      onhelp: () => this.changed(), onpredict: () => {
        this.tab("file");
        this.panes.show("Task");
        if (NARROW.matches) this.exercise.showTask();
        this.changed();
      } });
    this.stage = new Stage((question) => this.engine.ask("stage", question), this.roster, true, this.isOnWebSite);
    this.stage.puzzles.list.exercises = {
      hasWork: () => !this.opening.file && this.handIn.begun.length > 0,
      open: () => {
        this.stage.close();
        this.exercises();
        document.querySelector("dialog[open] form input").focus();
      },
    };
  }

  build() {
    const button = (spec, words, onclick, props) => h(`button.btn${spec}`, { type: "button", onclick, ...props }, words);
    this.title = h("b.name");
    this.state = h(this.opening.file ? "span.sub.on-disk" : "span.sub");
    this.changes = h("span.sub");
    this.mistakes = h("span");
    this.after = h("div.after", {}, this.story.el, this.more.el);
    this.first = h("p.first", { hidden: true }, (this.propose = button(".main", "", () => this.edit({ propose: true }))));
    this.terms = h("div.scroll", {}, this.notices.el, this.exercise.questions, this.board.el, this.talks.el, this.first, this.after, this.more.card);
    const cheatSheet = h("details.cheat-sheet", {}, h("summary", {}, "Cheat sheet"),
      h("pre", { tabindex: 0, role: "region", "aria-label": "Cheat sheet" }, this.opening.list.sheet));
    this.panes = new Panes({ Task: this.exercise.task, Form: this.form.el, File: this.editor.el }, (now) => {
      cheatSheet.hidden = now !== "File";
      if (now === "Form" && this.engine) this.form.show();
    });
    this.panes.buttons.get("Task").hidden = true;
    this.panes.show(this.opening.file ? "File" : "Form");
    this.views = new Views({ run: this.whatIf.el, terms: this.terms, notices: this.notices.el, panes: this.panes }, {
      onchoose: (id) => this.chooseView(id),
      onshow: () => this.player.pause(),
      onedit: () => (this.views.editing ? this.closeEditor() : this.tab("file")),
    });
    document.body.append(
      bar({ title: this.title, views: this.views.buttons, state: this.state, edit: this.views.editButton, manual: this.opening.manual, ...this.commands() }),
      h("main", {}, h("section.file", { "aria-label": "The scenario" }, h("div.over", {}, h("span.sr", { role: "heading", "aria-level": 1 }, "The file"), this.panes.el, this.changes), this.exercise.task, this.form.el, this.editor.el,
        cheatSheet, this.exercise.el,
        h("div.foot.sub", {}, this.mistakes,
          h("span", {}, "Ctrl Space: values · ", h("button.link", { type: "button", onclick: dialogs.keys }, "F1: shortcuts")))),
      h("div.out.terms-tab", {}, this.terms, this.player.el), this.whatIf.el),
      this.questions.busy);
    this.views.showView();
    const isEdited = this.opening.file && !this.opening.unsaved && !this.opening.board?.opensOnRun;
    this.tab(isEdited && !NARROW.matches ? "file" : "closed");
    document.addEventListener("keydown", (e) => this.key(e));
    document.addEventListener("paste", (e) => this.paste(e));
  }

  /** commands returns what the bar offers. */
  commands() {
    const exported = (run) => () => this.attempt(() => run(this.askFile));
    const copies = [{ words: "Save", note: HOLDS_ALL, run: () => this.download() }, { words: "Share", run: () => this.share() }];
    const forOneFile = [{ words: "Import positions", note: "From a spreadsheet, into this scenario.", run: () => this.files() }, ...copies];
    const forAnyFile = [
      { words: "New", run: () => this.begin() },
      { words: "New form", note: "Parties and terms, without YAML.", run: () => this.beginForm() },
      { words: "Open", run: () => this.files() },
      ...copies,
      { words: "Forget", note: "Removes files from this browser.", run: () => this.forget() },
    ];
    return {
      file: this.opening.file ? forOneFile : forAnyFile,
      exports: [
        { words: "Briefing", note: `To print, or for Word. ${HOLDS_ALL}`, run: exported((ask) => briefing(ask, {})) },
        { words: "Briefing for one party …", note: "Its own limits, and what the others said.", run: exported((ask) => forOneParty(ask, (version) => this.attempt(() => briefing(ask, version)))) },
        { words: "What moved …", note: `A briefing for a follow-up round. ${HOLDS_ALL}`, run: exported((ask) => whatMoved(this.editor.text, this.earlier,
          (version) => this.attempt(() => briefing(ask, version)))) },
        { words: "Spreadsheet", note: "A table of terms and parties. Contains the voting parties’ limits.", run: exported(spreadsheet) },
        { words: "Run as a web page", note: `A single file. ${HOLDS_ALL}`,
          run: exported(async (ask) => download(this.fileName.replace(/(\.ya?ml)?$/, ".html"), (await ask("page")).html)) },
      ],
      more: this.opening.file ? [] : [{ words: "Examples", run: () => this.examples() }, { words: "Exercises", run: () => this.exercises() },
        { words: "Raft visualizer", note: "Step through Raft, or solve puzzles.", run: () => this.stage.open() }],
      narrow: [{ words: "Keyboard shortcuts", run: dialogs.keys }],
    };
  }

  /** ask asks the engine. In an exercise, what it shows and changes depends on the student's work. */
  ask(name, data, onProgress) {
    const work = this.exercise.now && { ...this.exercise.now.work, text: "" };
    return this.engine.ask(name, { work, ...data }, onProgress);
  }

  /** askFile asks the engine about the present file. Before a prediction, nothing may show the outcome. */
  askFile = async (name, data) => {
    if (this.exercise.predicting && name !== "open") throw new Error("Predict first. Then you can export the file.");
    return this.ask(name, { text: this.editor.text, ...data });
  };

  /** attempt calls a function, and shows its error. */
  async attempt(run) {
    try {
      return await run();
    } catch (err) {
      if (!(err instanceof Stopped)) this.notices.say(err.message);
    }
  }

  // The questions to the engine, and its answers.

  /** stop ends all questions, because the reader does not want to wait. */
  stop() {
    this.engine.stop(500, true);
    this.whatIf.clear();
  }

  async engineReady() {
    // The workbench is hidden, and its questions would hold up the stage.
    if (this.stage.isOpen) await Promise.all([this.stage.turns, this.stage.puzzles.turns]);
    this.questions.engineReady();
    const id = this.kept.exercise;
    const work = this.kept.exercises[id];
    const unfinished = !this.opening.file && !this.exercise.now && work && (work.pack ? { work } : this.opening.list?.exercises.find((x) => x.work.lesson === id));
    const restored = unfinished && await this.attempt(() => this.exercise.restore(unfinished, work));
    if (restored && !this.exercise.now && this.kept.exercise === id) { // she can have opened another file meanwhile
      restored.work.text = this.editor.text;
      this.views.forgetChoice();
      this.whatIf.clear();
      this.exercise.show(restored);
      if (!typing(document.activeElement)) this.panes.show("Task");
      this.tab("file");
    }
    document.body.classList.add("ready");
    this.board.lock(false);
    if (!this.questions.isStopped) this.changed();
  }

  engineStopped(crashed, forever) {
    this.questions.engineStopped(crashed, forever);
    document.body.classList.remove("ready");
    this.board.lock(true);
  }

  /** edited is called after each change of the text. The work in an exercise always has the present
      text, also before the engine has started and the exercise is shown. */
  edited() {
    const work = !this.opening.file && this.kept.exercises[this.kept.exercise];
    if (work) work.text = this.editor.text;
    this.greeting.close();
    this.notices.set("link");
    this.exercise.edited();
    this.changed();
  }

  /** changed asks at once how the scenario ends now ("board"). When the reader has stopped typing,
      changed also asks how it ends with other values ("tries"). On Run, the run comes first. */
  changed() {
    const turn = this.questions.nextTurn();
    const isCurrent = () => turn === this.questions.turn;
    const text = this.editor.text;
    const { trial } = this.openFile;
    this.openFile.changed(text);
    this.board.trial = text === trial?.after ? trial : null;
    this.showState();
    this.afterPause("keep", PAUSE.keep, () => this.keep());
    if (this.exercise.predicting) return this.questions.ready && this.engine.stop();
    if (!this.questions.canAsk) return;
    const known = this.known && text === this.opening.text;
    const onRun = this.views.view === "run" && this.views.hasView;
    const isGesture = onRun && this.whatIf.isShown && !this.openFile.wrong;
    this.known = false;
    if (!known) {
      this.engine.stop();
      this.more.close();
      this.whatIf.why.close();
    }
    if (onRun) this.whatIf.refresh();
    const askBoard = () => this.questions.askAbout("board", { text, plan: this.openFile.plan, places: this.views.editing },
      (answer) => this.answer(answer, this.openFile.isPressed(text)));
    if (isGesture && !this.views.editing) return this.afterPause("board", PAUSE.board, () => isCurrent() && askBoard()); // the next gesture would wait for it
    if (this.panes.now === "Form") this.form.show();
    const played = known || askBoard();
    if (onRun) return;
    const later = (name, then) => this.afterPause(name, PAUSE[name],
      async () => await played && isCurrent() && !this.openFile.wrong && then());
    later("counts", () => this.questions.askAbout("counts", { text, plan: this.openFile.plan },
      (answer) => this.more.count(answer)));
    if (known) return;
    const mark = ({ marks }) => this.board.matrix.mark(marks);
    later("tries", () => this.openFile.quick.proposed &&
      this.questions.askAbout("tries", { text, plan: this.openFile.plan }, mark, mark));
  }

  /** afterPause waits for some ms, and calls the function `then`. A new call of afterPause with the
      same name cancels the old one. */
  afterPause(name, ms, then) {
    clearTimeout(this.timers.get(name));
    this.timers.set(name, setTimeout(then, ms));
  }

  /** answer shows the answer to "board": how the scenario ends, or the mistakes in the file. */
  answer(answer, pressed = false) {
    const problems = answer.problems ?? [];
    this.openFile.answered(answer);
    document.body.classList.toggle("wrong", this.openFile.wrong);
    document.body.classList.toggle("empty", this.openFile.wrong && !this.openFile.quick);
    this.board.lock(this.openFile.wrong || !this.questions.ready);
    this.problems(problems);
    this.notices.set("event");
    if (this.openFile.wrong) {
      const ofFormat = problems.find((p) => p.formats);
      if (ofFormat) return this.offerFormats(ofFormat);
      const { line } = problems[0] ?? {};
      const place = line ? `Line ${line}` : "The file";
      const showing = this.openFile.quick ? " Showing the last valid outcome." : "";
      return this.notices.set("mistake", { words: `${place} has an error.${showing}`, buttons: { "Show it": () => this.toFile(problems[0]) } });
    }
    this.notices.set("mistake");
    this.board.set(answer, pressed);
    this.talks.set(answer.bargaining, Boolean(this.exercise.now));
    this.setTitle(this.exercise.now?.title ?? answer.title);
    this.editor.mark({ cause: answer.cause ?? null });
    this.more.count();
    this.board.matrix.mark(null);
    this.updatePlaces();
    if (this.openFile.takeToPlay() === this.editor.text && this.board.data.frames.length > 1) {
      this.player.pause();
      this.player.go(0);
      this.player.toggle();
    }
    this.views.offerViews(Boolean(answer.onlyRun), this.exercise.now);
    if (this.views.onlyRun && this.views.view !== "run") this.chooseView("run", true);
    if (!this.views.hasView) this.chooseView(this.opensOnRun(answer) ? "run" : "terms", true);
    const folds = this.openFile.takeFolds();
    if (!folds) return;
    this.editor.fold(folds);
    if (answer.cause) this.editor.show(answer.cause);
  }

  /**
   * offerFormats shows why a file needs a "format" line, with a button for each line that would do.
   * @param {{message: string, formats: string[]}} problem
   */
  offerFormats({ message, formats }) {
    const add = (format) => this.attempt(async () => {
      const before = this.editor.text;
      const { text } = await this.ask("format", { text: before, format });
      if (before === this.editor.text) this.editor.replace(text);
    });
    const buttons = Object.fromEntries(formats.map((format) => [`Add “format: ${format}”`, () => add(format)]));
    this.notices.set("mistake", { words: `${message[0].toUpperCase()}${message.slice(1)}.`, buttons });
  }

  /** explain shows on Run what would change the outcome of the plan that is open. */
  explain() {
    const plan = this.views.view === "terms" ? this.openFile.plan : undefined;
    this.chooseView("run");
    this.whatIf.explain(plan);
  }

  /** opensOnRun says whether the run of a file has more to say than its board. */
  opensOnRun(answer) {
    const task = this.exercise.now;
    if (!task) return Boolean(answer.opensOnRun);
    return task.machines || task.faults?.length > 0 || !answer.tabs.some((tab) => tab.proposed);
  }

  /** chooseView shows the tab "run" or "terms" from now on. With isFirst, the board is up to date. */
  chooseView(id, isFirst = false) {
    this.views.showView(id);
    if (!isFirst) this.tab("outcome");
    if (!this.questions.ready) return;
    if (id === "run") this.whatIf.refresh();
    else if (!isFirst) this.changed();
  }

  /** updatePlaces gives the player its places: the moments of the plan. */
  updatePlaces() {
    const places = this.board.data.frames.map((m, i) => ({ at: m.at, time: m.time, look: m.sign, text: m.story, moment: i, story: m.story, sign: m.sign }));
    const now = this.player.places[this.player.place];
    this.story.set(places);
    this.player.set(places, now && this.player.place < this.player.last ? places.findLastIndex((p) => p.at < now.at || (p.at === now.at && p.moment <= now.moment)) : undefined);
  }

  show(place, i) {
    if (!this.openFile.quick) return;
    const { plan, proposed } = this.openFile.quick;
    this.board.show(place.moment);
    this.talks.show(i === this.player.last ? Infinity : (this.board.data.frames[place.moment]?.version ?? 0) + 1);
    this.first.hidden = proposed;
    setText(this.propose, plan ? "Propose this plan" : "Add a plan");
    this.more.el.hidden = !proposed;
    this.story.show(i);
    this.player.remember(i < this.player.last ? `#at=${place.moment + 1}` : "");
  }

  problems(problems) {
    this.editor.mark({ problems });
    const n = problems.length;
    const what = problems.every((p) => p.warning) ? "warning" : "error";
    put(this.mistakes, n ? h("button.link", { type: "button", onclick: () => this.toFile(problems[0]) },
      `${n} ${what}${n === 1 ? "" : "s"}`) : "No errors");
  }

  // What a reader can do.

  /** edit has the engine change the file, and returns the first changed line. Each change waits for
      the one before it, so that none is lost, and is about the plan to which that one has led. */
  edit(change) {
    return (this.edits = this.edits.then(() => this.attempt(async () => {
      const before = this.editor.text;
      const from = this.openFile.plan;
      const { text, note, plan = from } = await this.ask("edit", { text: before, change: { plan: from, ...change } }, (verdict) => this.board.foresee(verdict)).catch((err) => {
        this.board.show(); // a verdict can have come before the error
        throw err;
      });
      if (before !== this.editor.text) return;
      this.openFile.edited({ before, from, after: text, plan }, change.set);
      this.editor.replace(text);
      if (note) this.notices.say(note);
      return changedLines(before, text)[0];
    })));
  }

  /** written waits until the reader's changes are in the file, so that Undo takes back the last of them. */
  written() {
    return Promise.all([this.edits, this.whatIf.unwritten.length && this.whatIf.written]);
  }

  async undo() {
    await this.written();
    this.editor.undo();
  }

  async redo() {
    await this.written();
    this.editor.redo();
  }

  /** bargain has the engine write into the file that the capitals bargain, and plays their talks.
      With stop, it takes that out again. */
  bargain(stop) {
    this.attempt(async () => {
      const before = this.editor.text;
      const { text, plan = this.openFile.plan } = await this.ask("bargain", { text: before, plan: this.openFile.plan, stop });
      if (before !== this.editor.text) return;
      this.openFile.bargained(plan, stop ? null : text);
      this.editor.replace(text);
    });
  }

  choosePlan(plan) {
    this.openFile.choosePlan(plan);
    this.player.pause();
    this.player.go(Infinity);
    this.changed();
  }

  toFile(place) {
    this.tab("file");
    this.panes.show("File");
    if (place) this.editor.show(place, true);
    else this.editor.focus();
  }

  /** tab opens the editor ("file"), closes it ("closed"), or makes sure that the board can be seen
      ("outcome"). */
  tab(id) {
    if (id === "outcome" && !NARROW.matches) return;
    const opens = id === "file" && !this.views.editing;
    this.views.tab(id);
    if (id !== "file" && this.questions.ready && this.views.view === "run") this.whatIf.refresh(); // in a narrow window, the editor has hidden it
    if (opens && this.openFile.quick && !this.openFile.quick.folds) this.changed(); // the engine looks for places in the file only while the editor is open
  }

  closeEditor() {
    this.tab("closed");
    this.views.editButton.focus();
  }

  /** open shows another file and, if it belongs to an exercise, the exercise. */
  open({ title, text, original, name, view }, from = text, exercise = null) {
    if (this.opening.file) return dialogs.onlyOneFile(this.opening.file); // each text is saved to that file
    const inExercise = this.kept.exercises[this.kept.exercise]; // it has its own place
    this.before = inExercise ? null : { ...this.file, parties: "The previously open file" };
    this.kept.leave(inExercise ? null : this.file);
    this.replaceFile({ title, text, original, name, view }, from, exercise);
  }

  /** original has the bytes of a file from the disk, as base64, and name its name. Without view, the file decides on which tab it opens. */
  replaceFile({ title, text, original, name, view }, from, exercise) {
    this.greeting.close();
    this.exercise.show(exercise);
    this.panes.show(exercise ? "Task" : this.panes.now === "Task" ? "File" : this.panes.now);
    this.openFile = new OpenFile(from, original, name);
    this.whatIf.clear();
    this.whatIf.moment = exercise?.moment;
    this.views.showView(view);
    this.board.reset();
    this.notices.set("mistake");
    this.player.set([{ time: "", text: "", moment: 0 }], 0);
    document.body.classList.toggle("empty", Boolean(exercise)); // the board of the last file would stand beside the task until the engine answers
    this.setTitle(title);
    this.tab(exercise ? "file" : "outcome");
    this.editor.open(text);
  }

  /** exerciseChanged stores an exercise after each change. Until the student has predicted the
      outcome, the file cannot be changed and is not played. */
  exerciseChanged(exercise) {
    this.kept.exercise = exercise?.work.lesson ?? "";
    if (exercise) this.kept.exercises[this.kept.exercise] = exercise.work;
    this.panes.buttons.get("Task").hidden = !exercise;
    this.views.offerViews(false, exercise);
    if (this.exercise.predicting) this.views.showView(); // Terms has the questions
    this.whatIf.isAboutNodes = Boolean(exercise?.logs);
    this.editor.lock(this.exercise.predicting);
    this.afterPause("keep", PAUSE.keep, () => this.keep());
  }

  /** closeExercise stores the open exercise, if there is one, and shows the example that the page opens with. */
  closeExercise() {
    if (!this.kept.exercise) return;
    this.keep();
    this.openExample();
  }

  /** putAway stores what is open, and closes it for the next student. If the browser cannot store it, it stays open, and putAway returns false. */
  putAway() {
    if (this.opening.file || this.greeting.isOpen) return true;
    if (!this.kept.keep({ ...this.file, board: this.openFile.quick })) return false;
    this.openExample(this.hasOwnFile ? this.file : null);
    return true;
  }

  /** hasOwnFile says that the open file is neither an exercise nor the example that the page opens with. */
  get hasOwnFile() {
    return !this.kept.exercise && this.editor.text !== this.opening.text;
  }

  /** openExample adds a file, if it gets one, to the recent ones. */
  openExample(file = null) {
    this.before = null;
    this.kept.leave(file);
    const example = this.opening.list.examples.find((one) => one.text === this.opening.text);
    this.replaceFile({ title: "", ...example, text: this.opening.text }, this.opening.text, null);
  }

  /** verify fails unless a part of a saved file is an exercise that this page can continue. */
  async verify(work) {
    const isKnown = work?.pack || this.opening.list.exercises.some((x) => x.work.lesson === work?.lesson);
    if (!isKnown || typeof work.text !== "string") throw new Error("the file has puzzles, or an exercise that this page does not know");
    await this.engine.ask("exercise", { work: { ...work, answers: {} }, do: "" });
  }

  /** exercises shows the list in place of any other dialog, with a message if there are words. */
  exercises(words) {
    document.querySelector("dialog[open]")?.close();
    const form = this.handIn.form();
    const { exercises: mine } = this.kept;
    exercises(this.opening.list?.exercises ?? [], mine, async (fresh) => {
      const now = await this.exercise.restore(fresh, mine[fresh.work.lesson]);
      if (mine === this.kept.exercises) this.open({ title: now.title, text: now.work.text }, fresh.work.text, now); // unless another student has taken over
    }, form);
    if (!words) return;
    form.say(words);
    form.name.focus();
  }

  /** receiveLink opens what the page's address names: a file, or a moment of the present file. */
  async receiveLink(fragment) {
    const at = Number(new URLSearchParams(fragment.slice(1)).get("at"));
    if (at > 0) this.openMoment(at);
    if (!fragment.includes("file=")) return;
    try {
      const text = await fileIn(fragment);
      history.replaceState(null, "", location.pathname + location.search);
      this.open({ title: "A file from a link", text });
    } catch (err) {
      this.notices.set("link", { words: err.message });
    }
  }

  /** openMoment takes the number of one of the board's moments, since only the board writes them into the address. */
  openMoment(number) {
    const place = this.player.places.findLastIndex((p) => p.moment < number);
    this.greeting.close();
    this.chooseView(this.views.onlyRun ? "run" : "terms");
    if (this.views.onlyRun) this.whatIf.goTo(this.player.places[place].at);
    else this.player.go(place);
  }

  /** begin opens the file of `parley new` on Run. */
  begin() {
    this.open({ title: "New", text: this.opening.list.starter, view: "run" });
    this.panes.show("File");
  }

  /** beginForm opens a new scenario in the form. */
  beginForm() {
    this.open({ ...this.opening.list.new, view: "terms" });
    this.panes.show("Form");
    this.tab("file");
  }

  /** watch opens the first example on Run. */
  watch() {
    this.open({ ...this.opening.list.examples[0], view: "run" });
  }

  examples() {
    dialogs.examples(this.opening.list?.examples ?? [], (one) => this.open(one));
  }

  get intake() {
    return { ask: this.askFile, open: (one) => this.open(one), replace: (text) => this.takeSheet(text), recent: this.opening.file ? [] : this.kept.recent, onlyFile: this.opening.file,
      forget: () => this.forget() };
  }

  takeSheet(text) {
    this.before = { ...this.file, parties: "This file before the import" };
    this.editor.replace(text);
  }

  /** earlier lists the files that can be an earlier round of the present one. */
  get earlier() {
    const recent = this.opening.file ? [] : this.kept.recent.map((file) => ({ ...file, parties: "A recent file" }));
    return [this.before, { ...this.file, text: this.openFile.from, parties: "This file as it was opened" }, ...recent];
  }

  files() {
    chooseFile(this.intake);
  }

  get file() {
    return { title: this.title.title, text: this.editor.text, from: this.openFile.from, original: this.openFile.original, name: this.openFile.name };
  }

  /** forget offers to remove files from the browser. The example that the page opens with replaces the open one. */
  forget() {
    const isOnlyFiles = (s) => s.owner === this.kept.owner && !s.student && !s.puzzles.length && !Object.keys(s.exercises).length; // each has its own line
    const work = () => this.kept.students.filter((s) => !isOnlyFiles(s))
      .map(({ owner, student }) => ({ owner, title: `${student ? `${student}'s` : "Unnamed"} exercises, puzzles and files` }));
    if (this.exercise.now) this.keep(); // the list has only what is stored
    forgetFiles(() => [...(this.hasOwnFile ? [this.file] : []), ...this.kept.recent, ...work()], async (files) => {
      const texts = files.flatMap((file) => file.text ?? []);
      const owners = files.flatMap((file) => file.owner ?? []);
      this.before = null;
      if (this.hasOwnFile && texts.includes(this.editor.text)) {
        texts.push(this.kept.text); // what was stored before the last change
        this.openExample();
      }
      return this.kept.forget(texts) && this.roster.forget(owners, () => this.openExample());
    });
  }

  /** paste reads a scenario or cells that are pasted outside a field. */
  paste(e) {
    // The YAML pane has redrawn its lines by now, so the target may no longer be inside it.
    const isTaken = e.defaultPrevented || e.composedPath().some(typing);
    if (isTaken || this.stage.isOpen) return;
    const cells = pasted(e.clipboardData);
    if (cells) this.attempt(() => receive(this.intake, cells, ""));
  }

  async download() {
    const { text } = this.editor;
    const encoded = this.openFile.original && await this.ask("encode", { text, bytes: this.openFile.original }).catch(() => null); // the text itself is never lost
    download(this.fileName, encoded ? Uint8Array.from(atob(encoded.bytes), (c) => c.charCodeAt(0)) : text);
    this.store.downloaded?.(text);
    this.notices.say(`Downloaded ${this.fileName}. ${HOLDS_ALL}`);
  }

  /** isOnWebSite says whether the page's address is of use to others. */
  get isOnWebSite() {
    return location.protocol !== "file:" && !this.opening.file;
  }

  async share() {
    const far = this.isOnWebSite;
    const link = far ? await linkTo(this.editor.text) : "";
    const noLink = far ? await fileIn(new URL(link).hash).then(() => "", () => "This file is too large for a link. Send the file itself.")
      : "This page is on your own computer, so a link would not work for anyone else. Send the file instead.";
    dialogs.share({ link, noLink, text: this.editor.text, name: this.fileName, forTeacher: this.exercise.now && this.handIn.form().el });
  }

  get fileName() {
    return this.opening.file || this.openFile.name || `${/^scenario:\s*([\w-]+)/m.exec(this.editor.text)?.[1] ?? "scenario"}.yaml`;
  }

  // The title, saving and keys.

  setTitle(given) {
    const title = given === "untitled" && this.opening.file ? this.opening.file.replace(/^.*[/\\]|\.ya?ml$/g, "") : given; // the engine gets no name
    setText(this.title, title);
    this.title.title = title;
    (this.stage.isOpen ? this.stage.before : document).title = `${title} · Parley`; // the stage has a title of its own
  }

  showState() {
    const changed = changedLines(this.openFile.from, this.editor.text);
    const n = changed.length;
    this.editor.mark({ changed: this.showsChanges ? changed : null });
    put(this.changes, n ? [`${n} ${n === 1 ? "line" : "lines"} changed · `,
      h("button.link", { type: "button", onclick: () => this.toggleChanges() }, this.showsChanges ? "hide" : "show")] : null);
    setText(this.state, this.store.state);
    this.notices.set("store", this.store.notice);
  }

  toggleChanges() {
    this.showsChanges = !this.showsChanges;
    this.showState();
    const [line] = changedLines(this.openFile.from, this.editor.text);
    if (this.showsChanges && line) this.editor.show({ line });
  }

  async keep() {
    await this.store.keep();
  }

  /** leave stores the last change at once, since the tab may close. It says whether nothing would then be lost. */
  leave() {
    const isWritten = this.whatIf.flush();
    return this.store.leave() && isWritten;
  }

  key(e) {
    if (this.stage.isOpen) return;
    if (e.key === "F1") {
      e.preventDefault();
      return dialogs.keys();
    }
    const command = (e.ctrlKey || e.metaKey) && !e.altKey && !e.shiftKey;
    const always = command && !e.target.closest("dialog") && { o: () => this.files(), s: () => this.download(), p: () => this.attempt(() => briefing(this.askFile, {}, true)) }[e.key];
    const bracket = "[]".includes(e.key) && !e.metaKey; // many keyboards need Alt or AltGr for these
    if (always) always();
    else if (this.greeting.isOpen) return;
    else if (e.key === "Escape" && this.whatIf.escape()) e.stopPropagation();
    else if (typing(e.target) || e.defaultPrevented) return;
    else if (command && e.key === "z") this.undo();
    else if (isRedo(e)) this.redo();
    else if (this.views.view === "run" && this.whatIf.key(e)) return;
    else if ((e.ctrlKey || e.metaKey || e.altKey) && !bracket) return;
    else if (!this.press(e.key, e.target)) return;
    e.preventDefault();
  }

  /** press does what a key stands for. It returns false if the key has no meaning here. */
  press(key, target) {
    if (this.exercise.predicting) return false;
    if (this.views.view === "run" && !["e", "E", "w", "W", "Escape"].includes(key)) return false;
    if (this.player.press(key, target)) return true;
    switch (key) {
      case "[": return this.board.step(-1), true;
      case "]": return this.board.step(1), true;
      case "c": case "C": return this.board.toggleCompare(), true;
      case "d": case "D": return this.board.order(!this.board.ordered), true;
      case "e": case "E": return this.tab("file"), this.panes.now === "File" ? this.editor.focus() : this.panes.buttons.get(this.panes.now).focus(), true;
      case "m": case "M": return this.chooseView("run"), true;
      case "w": case "W": return this.explain(), true;
      case "Escape": return (this.views.view === "run" ? this.whatIf.why : this.more).close(true) || (this.views.editing && (this.closeEditor(), true));
    }
    return false;
  }
}

function isRedo(e) {
  const key = e.key.toLowerCase();
  return (e.ctrlKey || e.metaKey) && !e.altKey && (e.shiftKey ? key === "z" : key === "y");
}

/** typing reports whether an element takes keys for itself. */
function typing(target) {
  return Boolean(target.closest?.("input:not([type=range], .stepper *), select, textarea, [contenteditable=true], dialog"));
}

watchPresses();
const opening = JSON.parse(document.getElementById("data").textContent);
const workbench = opening.onlyStage ? null : new Workbench(opening);
const stage = workbench?.stage ?? new Stage(askServer, new DiskRoster((question) => askServer(question, "progress")), false, false);
stage.followAddress();
document.documentElement.dataset.ready = "yes";
export { fileIn, linkTo, stage, workbench };
