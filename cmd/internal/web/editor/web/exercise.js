// An exercise. The task is on the left. On the right, the student first answers questions about the
// outcome. The engine writes the task and the questions, and grades the answers.

import { count, h, put } from "../../shared/dom.js";
import { Stopped } from "./calls.js";
import { dialog } from "../../shared/dialog.js";
import { choices } from "./dialogs.js";
import { field } from "./fields.js";
import { openPuzzles, predicted } from "./handin.js";
import { markdown } from "./markdown.js";
import { textOf } from "./textfile.js";
import { sign } from "../../shared/outcome.js";

export class Exercise {
  /** ask asks the engine. write replaces the student's file. outcome shows the
      questions or, after them, the outcome. onpredict is called after the prediction, onresult to show
      the task, onhelp if the board may show more, and onshow after each change. kept has the student's
      work in all exercises, handIn saves it, and list shows them. now is the open exercise, or null. */
  constructor(hooks) {
    Object.assign(this, hooks, { now: null, checked: null, queue: Promise.resolve(), drawn: new Map() });
    this.parts = { story: h("div.column"), steps: h("section.column"), predictions: h("section"), words: h("section.column"), verdict: h("div"), passed: h("div.column"),
      checks: h("div"), hints: h("section.hints"), solved: h("section.solved") };
    const { story, steps, predictions, words, verdict, passed, checks, hints, solved } = this.parts;
    this.result = h("section.result.column", { tabindex: -1 }, h("div", { role: "status" }, verdict), passed, checks);
    this.task = h("div.brief", {}, story, steps, predictions, words, this.result, hints, solved);
    this.questions = h("section.card.predict", { hidden: true });
    this.check = this.button("Check", "check", ".main");
    this.hint = this.button("Hint", "hint");
    this.solution = this.button("Solution", "solution");
    this.news = h("span", { role: "status" });
    this.el = h("div.study", { hidden: true }, this.check, this.hint, this.solution, this.news);
  }

  button(words, what, spec = "") {
    return h(`button.btn${spec}`, { type: "button", onclick: () => this.do(what) }, words);
  }

  /** predicting says whether the student still has to answer the questions. While this is so,
      nothing on the page may show the outcome. */
  get predicting() {
    return Boolean(this.now && !predicted(this.now.work));
  }

  /** restore returns an exercise with the work that the browser has kept. Before the prediction, it
      does not need the engine. */
  async restore(fresh, work) {
    if (fresh.work.pack) return this.request(fresh.work, ""); // a teacher's own exercise is not in the list
    if (!work) return structuredClone(fresh);
    return predicted(work) ? this.request(work, "") : withWork(fresh, work);
  }

  /** request asks the engine, after all earlier requests, so that each has the progress of the one
      before. The engine sees the text and the answers of now. Its answer changes only the progress:
      the text and the answers are the student's, who may go on typing. */
  request(work, what, onProgress) {
    const { exercises: all } = this.kept; // this student's, even if another has taken over when the engine answers
    const latest = () => (all[work.lesson] && all[work.lesson].pack === work.pack ? all[work.lesson] : work);
    const { text, answers } = latest();
    const answer = this.queue.then(async () => {
      const x = await this.ask({ work: { ...latest(), text, answers }, do: what }, onProgress);
      const mine = latest();
      return withWork(x, Object.assign(mine, x.work, { text: mine.text, answers: mine.answers }));
    });
    this.queue = answer.catch(() => {});
    return answer;
  }

  /** show draws an exercise as the engine has returned it. null means that there is none. */
  show(exercise) {
    if (exercise?.work !== this.now?.work) {
      this.checked = null;
      this.drawn.clear();
      put(this.news);
      this.task.scrollTop = 0;
    }
    this.now = exercise;
    document.body.classList.toggle("predicting", this.predicting);
    this.el.hidden = !exercise || this.predicting;
    this.questions.hidden = !this.predicting;
    if (exercise) this.draw(exercise);
    this.onshow(exercise);
  }

  /** fill draws a part only if its key is new, so that a field in it keeps its text and the focus. A
      part without a key is hidden. */
  fill(el, key, content) {
    const shape = JSON.stringify(key);
    el.hidden = !key;
    if (this.drawn.get(el) !== shape) put(el, key ? content() : null);
    this.drawn.set(el, shape);
  }

  draw(x) {
    const { parts, predicting } = this;
    const asked = x.questions.filter((q) => !q.text);
    const own = x.questions.filter((q) => q.text);
    const next = (words) => h("button.btn.main.next", { type: "button", onclick: this.outcome }, words);
    this.hint.disabled = !x.moreHints;
    const { student } = this.kept;
    const whose = student && [` · ${student}'s work · `, h("button.link", { type: "button", onclick: this.list }, "Not you?")];
    this.fill(parts.story, [predicting, student], () => [h("h2", {}, x.title), h("p.sub", {}, x.about, whose || null), markdown(x.brief[0]), predicting && next("Predict what happens")]);
    this.fill(parts.steps, !predicting, () => [h("p.score", {}, asked.map((q) => sign(q.sign)),
      `Correct on the first try: ${asked.filter((q) => q.sign === "yes").length} of ${count(asked.length, "prediction")}.`),
      x.scene && h("p", {}, h("a.btn.main", { href: `#stage=${x.scene}` }, "Step through these logs")),
      next("See the outcome"), h("h3", {}, "Now change the file"), markdown(x.brief[1].replace(/^\d+/, "1"))]); // the first steps were for the command line
    this.fill(parts.predictions, !predicting && asked.map((q) => [q.truth, q.says, q.right, q.options.length && q.now]),
      () => [h("h3", {}, "Your predictions"), h("ul", {}, asked.map((q) => this.prediction(q)))]);
    this.fill(parts.words, !predicting && own.length, () => [h("h3", {}, "In your own words"), own.map((q) => this.ownWords(q))]);
    this.fill(parts.hints, x.hints.length, () => [h("h3", {}, "Hints"), h("ol", {}, x.hints.map((text) => h("li", {}, text)))]);
    this.fill(parts.solved, x.solution,
      () => [h("h3", {}, "The solution"), h("p", {}, "Your submission will show that you viewed the solution. "),
      h("button.btn", { type: "button", onclick: () => this.write(x.solution) }, "Apply the solution")]);
    this.fill(this.questions, predicting, () => this.form(x, asked));
    this.drawResult();
  }

  /** drawResult shows the last check, and says if the file has changed since. */
  drawResult() {
    const { parts, checked, now: { work } } = this;
    const old = checked && checked.text !== work.text;
    this.result.hidden = !checked && !work.passed_at;
    this.fill(parts.verdict, checked && [checked.result, old], () => [h("h3", {}, checked.result), old && h("p.sub", {}, "You have changed the file since this check.")]);
    const passedNote = work.passed_files
      ? "Your passing result and file are saved, so you can keep experimenting."
      : "You have passed this exercise.";
    this.fill(parts.passed, work.passed_at && [Boolean(work.passed_files)], () => [
      h("p", {}, passedNote), this.handIn.form().el]);
    this.fill(parts.checks, checked && [checked.checks, checked.tries], () => [lines(checked.checks),
      checked.tries && [h("p.sub", {}, `The scenario was run ${count(checked.tries.length, "time")}, with different delays each time:`),
        lines(toldOnce(checked.tries), ".tries")]]);
  }

  /** edited takes the new text of the file. */
  edited() {
    if (this.now && !this.predicting) this.drawResult();
  }

  /** form returns the questions. They are locked while the engine takes the answers. */
  form(x, asked) {
    const fields = asked.map((q) => this.choice(q));
    const wait = h("p.sub", { role: "status" });
    const lock = (locked) => {
      for (const el of [go, ...fields]) el.disabled = locked;
      put(wait, locked && "One moment …");
    };
    const go = h("button.btn.main", { type: "button", onclick: async () => {
      lock(true);
      await this.do("predict");
      lock(false);
    } }, "See what happens");
    return [h("h1", {}, "What will happen?"), h("p.lead", {}, `Read the task, and ${x.file} under “File”. Then predict the outcome.`), fields, go, wait];
  }

  /** choice returns the field for a prediction. then is called after each answer. */
  choice(q, label = q.ask, then) {
    const f = field({ label, kind: q.options.length ? "one" : "number", value: [q.now], options: q.options }, () => {
      this.answer(q.id, f.value[0]);
      then?.();
    });
    return f.el;
  }

  /** ownWords returns the field for a question that the teacher marks. */
  ownWords(q) {
    return h("label.field", {}, h("span", {}, q.ask), h("textarea", { rows: 4, oninput: (e) => this.answer(q.id, e.target.value) }, q.now));
  }

  answer(id, value) {
    this.now.work.answers = { ...this.now.work.answers, [id]: value };
    this.onshow(this.now);
  }

  /** prediction shows the student's first answer. Beside it is the right answer, if the student
      already knows it. Until her answer is right, she can choose again. */
  prediction(q) {
    const latest = q.options.find((o) => o.value === q.now)?.label ?? q.now;
    const answers = [inWords("You said: ", q.first, q.options)];
    if (!q.right && latest && latest !== q.first) answers.push(inWords("Then you said: ", latest, q.options));
    if (q.truth) answers.push(inWords("What happened: ", q.truth, q.truth === q.first ? [] : q.options));
    return h("li", {}, h("p", {}, q.ask), h("p.beside", {}, sign(q.sign), answers),
      h("p.sub", {}, q.says), q.right ? null
        : this.choice({ ...q, now: "" }, "Try again for half the points:", () => this.correct()));
  }

  /** correct takes another answer to a question. That changes the points, so it repeats an earlier check. */
  async correct() {
    const { work } = this.now;
    this.checked = null;
    await this.do("predict");
    if (work.checks > 0 && this.now?.work === work) await this.do("check", true);
  }

  /** do asks the engine for something. With isQuiet, the task does not scroll to the answer. */
  async do(what, isQuiet = false) {
    const { work } = this.now;
    if (what === "check") await this.gestures(); // a click on Run may not be in the file yet
    const { text } = work;
    const before = help(work);
    if (what === "check") {
      if (this.checking?.work === work && this.checking.text === text && this.checking.answers === work.answers) return; // a second press
      this.checking = { work, text, answers: work.answers };
      put(this.news, "Checking …");
    }
    const { checking } = this;
    try {
      const x = await this.request(work, what, ({ result }) => this.now?.work === work && put(this.news, result));
      if (x.work !== this.now?.work) return this.onshow(this.now); // she has left the exercise, and its progress is stored all the same
      const predicting = !this.questions.hidden; // the work has her predictions already
      if (x.result) this.checked = { result: x.result, checks: x.checks, tries: x.tries, text };
      this.show(x);
      if (predicting) this.onpredict();
      else if (help(work) !== before) this.onhelp();
      this.announce(what, isQuiet || work.text !== text || document.activeElement.matches("textarea, input:not([type=radio], [type=range], [type=checkbox]), [contenteditable=true]"));
    } catch (err) {
      put(this.news, err instanceof Stopped || this.predicting ? "" : h("span.told", {}, err.message));
      if (!(err instanceof Stopped) && this.predicting) this.say(err.message);
    } finally {
      if (what === "check" && this.checking === checking) this.checking = null;
    }
  }

  /** announce shows what a press has added to the task. A student who is typing gets only a link to it. */
  announce(what, typing) {
    const [el, words] = { check: [this.result, "See the result"], hint: [this.parts.hints, "See the hint"], solution: [this.parts.solved, "See the solution"] }[what] ?? [];
    if (!el) return;
    const reveal = () => {
      put(this.news);
      this.onresult();
      (what === "hint" ? el.querySelector("li:last-child") : el)?.scrollIntoView({ block: "nearest" });
    };
    if (typing) put(this.news, h("button.link", { type: "button", onclick: reveal }, words));
    else reveal();
  }

  /** showTask scrolls to what follows the prediction. */
  showTask() {
    this.parts.steps.scrollIntoView({ block: "start" });
  }
}

/** withWork returns an exercise with the student's work, and her present answers in its questions. */
function withWork(x, work) {
  return { ...x, work, questions: x.questions.map((q) => ({ ...q, now: work.answers?.[q.id] ?? "" })) };
}

/**
 * inWords shows an answer with its meaning.
 * @param {string} lead
 * @param {string} answer
 * @param {{label: string, says?: string}[]} options
 */
function inWords(lead, answer, options) {
  const says = options.find((o) => o.label === answer)?.says;
  return h("span", {}, lead, h("b", {}, answer), says ? ` (${says})` : null);
}

function lines(all, spec = "") {
  return h(`ul${spec}`, {}, all.map(({ sign: kind, title, says }) => h("li", {}, sign(kind), h("b", {}, title), says ? h("span", {}, says) : null)));
}

/** help changes when the engine may show more of an exercise. */
function help(work) {
  return [work.hints, work.solution_used, work.passed_at].join();
}

/** exercises shows a list of all exercises, with the student's progress, and the form that saves it. */
export function exercises(list, kept, open, form) {
  const own = Object.values(kept).filter((work) => work.pack).map((work) => ({ title: work.title, about: "from your teacher", work }));
  const rows = [...own, ...list].filter((x) => !x.command).map((fresh) => {
    const work = kept[fresh.work.lesson];
    return { fresh, title: fresh.title, parties: fresh.about, sign: work?.passed_at ? "yes" : "",
      status: work?.passed_at ? "passed" : work && predicted(work) ? "started" : "" };
  });
  const wrong = h("p", { role: "alert" });
  const choose = async ({ fresh }) => {
    if (!form.mayBegin()) return;
    try {
      await open(fresh);
      el.close();
    } catch (err) {
      put(wrong, err.message);
    }
  };
  const pick = h("input.sr", { type: "file", accept: ".json", tabindex: -1, "aria-hidden": "true", onchange: async () => {
    const [file] = pick.files;
    const work = await textOf(file).then(JSON.parse).catch((err) => err);
    pick.value = "";
    if (work instanceof Error && !(work instanceof SyntaxError)) return put(wrong, `Cannot read ${file.name}: ${work.message}.`);
    if (!work?.pack) return put(wrong, "This is not an exercise file. Choose the file from your teacher that ends in .exercise.json.");
    const before = kept[work.lesson];
    const replacesWork = before && before.pack !== work.pack && predicted(before);
    const question = "You have already started a different version of this exercise. Replace your work?";
    if (replacesWork && !confirm(question)) return;
    await choose({ fresh: { work } });
  } });
  const buttons = h("p.row", {},
    h("button.btn", { type: "button", onclick: () => pick.click() }, "Open your teacher's exercise"), pick,
    h("button.btn", { type: "button", onclick: (e) => form.mayBegin() && openPuzzles(e) }, "Raft puzzles"));
  const commands = list.filter((x) => x.command).map((x) => h("p.sub", {}, x.command));
  const el = dialog("Exercises", buttons, wrong, form.el, choices(rows, choose), commands);
}

/**
 * toldOnce makes one line of the runs that agree.
 * @param {{sign: string, title: string, says: string}[]} runs
 */
function toldOnce(runs) {
  return runs.flatMap((run, i) => {
    const numbers = runs.flatMap((other, j) => (other.sign === run.sign && other.says === run.says ? [j + 1] : []));
    if (numbers.length === 1) return [run];
    const title = numbers.length === runs.length ? "all runs" : `runs ${numbers.join(", ")}`;
    return numbers[0] === i + 1 ? [{ ...run, title }] : [];
  });
}
