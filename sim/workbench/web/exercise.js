// An exercise. The task is on the left. On the right, the student first answers questions about the
// outcome. The engine writes the task and the questions, and grades the answers.

import { h, put } from "../../internal/web/dom.js";
import { Stopped } from "./calls.js";
import { dialog } from "../../internal/web/dialog.js";
import { choices } from "./dialogs.js";
import { field } from "./fields.js";
import { markdown } from "./markdown.js";
import { sign } from "../../internal/web/outcome.js";

export class Exercise {
  /** ask asks the engine. text returns the student's file, and write replaces it. predict shows the
      questions. onpredict is called after the prediction, onresult if there is something new to
      read in the task, onhelp if the board may show more, and onshow after each change. kept has the work in all exercises. now is
      the open exercise, or null. */
  constructor(hooks) {
    Object.assign(this, hooks, { now: null });
    this.task = h("div.brief");
    this.questions = h("section.card.predict", { hidden: true });
    this.check = this.button("Check", "check", ".main");
    this.hint = this.button("Hint", "hint");
    this.solution = this.button("Solution", "solution");
    this.el = h("div.study", { hidden: true }, this.check, this.hint, this.solution);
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
    if (fresh.work.pack) return this.ask({ work: work?.pack === fresh.work.pack ? work : fresh.work, do: "" }); // a teacher's own exercise is not in the list
    if (!work) return structuredClone(fresh);
    if (predicted(work)) return this.ask({ work, do: "" });
    return { ...fresh, work, questions: fresh.questions.map((q) => ({ ...q, now: work.answers?.[q.id] ?? "" })) };
  }

  /** show draws an exercise as the engine has returned it. null means that there is none. */
  show(exercise) {
    this.now = exercise;
    document.body.classList.toggle("predicting", this.predicting);
    this.el.hidden = !exercise || this.predicting;
    this.questions.hidden = !this.predicting;
    if (exercise) this.draw(exercise);
    this.onshow(exercise);
  }

  draw(x) {
    this.hint.disabled = !x.moreHints;
    put(this.task, h("h2", {}, x.title), h("p.sub", {}, x.about), markdown(x.brief[0]),
      this.predicting ? h("button.btn.main.next", { type: "button", onclick: this.predict }, "Predict what happens") : [
        h("section", {}, h("h3", {}, "Now change the file"), markdown(x.brief[1].replace(/^\d+/, "1"))), // the first steps were for the command line
        h("section", {}, h("h3", {}, "Your predictions"), h("ul", {}, x.questions.filter((q) => !q.text).map((q) => this.prediction(q)))),
        x.questions.some((q) => q.text) ? h("section.column", {}, h("h3", {}, "In your own words"), x.questions.filter((q) => q.text).map((q) => this.ownWords(q))) : null,
        x.result ? h("section.result", { role: "status", tabindex: -1 }, h("h3", {}, x.result), x.work.passed_at ? forTeacher(this.kept) : null, lines(x.checks), x.tries ? [h("p.sub", {}, `The file was played ${x.tries.length} times, with other delays each time:`), lines(x.tries, ".tries")] : null) : null,
        x.hints.length ? h("section.hints", {}, h("h3", {}, "Hints"), h("ol", {}, x.hints.map((text) => h("li", {}, text)))) : null,
        x.solution ? h("section.solved", {}, h("h3", {}, "The solution"), h("p", {}, "The file for your teacher says that you have seen the solution. "), h("button.btn", { type: "button", onclick: () => this.write(x.solution) }, "Write it into the file")) : null,
      ]);
    put(this.questions);
    if (!this.predicting) return;
    const fields = x.questions.filter((q) => !q.text).map((q) => [q.id, this.choice(q, () => this.answer(q.id, fields.find(([id]) => id === q.id)[1].value[0]))]);
    put(this.questions, h("h1", {}, "What will happen?"), h("p.lead", {}, `Read the task, and ${x.file} under “File”. Then predict the outcome.`),
      fields.map(([, f]) => f.el), h("button.btn.main", { type: "button", onclick: () => this.do("predict") }, "See what happens"));
  }

  choice(q, onchange, label = q.ask) {
    return field({ label, kind: q.options.length ? "one" : "number", value: [q.now], options: q.options }, onchange);
  }

  /** ownWords returns the field for a question that the teacher marks. */
  ownWords(q) {
    return h("label.field", {}, h("span", {}, q.ask), h("textarea", { rows: 4, oninput: (e) => this.answer(q.id, e.target.value) }, q.now));
  }

  answer(id, value) {
    this.now.work.answers = { ...this.now.work.answers, [id]: value };
    this.now.questions.find((q) => q.id === id).now = value;
    this.onshow(this.now);
  }

  /** prediction shows the student's first answer. Beside it is the right answer, if the student
      already knows it. Otherwise the student can choose again. */
  prediction(q) {
    const again = q.truth ? null : this.choice({ ...q, now: "" }, () => {
      this.answer(q.id, again.value[0]);
      this.do("predict");
    }, "Now choose again:");
    return h("li", {}, h("p", {}, q.ask), h("p.beside", {}, sign(q.sign), h("span", {}, "You said: ", h("b", {}, q.first)), q.truth ? h("span", {}, "In fact: ", h("b", {}, q.truth)) : null),
      h("p.sub", {}, q.says), again?.el);
  }

  async do(what) {
    const progress = ({ result }) => put(this.check, result);
    try {
      const { predicting } = this;
      const before = help(this.now.work);
      const x = await this.ask({ work: { ...this.now.work, text: this.text() }, do: what }, progress);
      if (x.work.lesson !== this.now?.work.lesson) return;
      x.work.text = this.text();
      this.show(x);
      if (predicting) this.onpredict();
      else if (help(x.work) !== before) this.onhelp();
      const part = { check: ".result", hint: ".hints li:last-child", solution: ".solved" }[what];
      if (!part) return;
      this.onresult();
      this.task.querySelector(part)?.scrollIntoView({ block: "nearest" });
    } catch (err) {
      if (!(err instanceof Stopped)) this.say(err.message);
    } finally {
      put(this.check, "Check");
    }
  }
}

function lines(all, spec = "") {
  return h(`ul${spec}`, {}, all.map(({ sign: kind, title, says }) => h("li", {}, sign(kind), h("b", {}, title), says ? h("span", {}, says) : null)));
}

/** help changes when the engine may show more of an exercise. */
function help(work) {
  return [work.hints, work.solution_used, work.passed_at].join();
}

function predicted(work) {
  return Object.keys(work.first_answers ?? {}).length > 0;
}

/** forTeacher returns a form that saves the student's work in all exercises as a file. The browser
    saves nothing until the student has typed a name. Without any work, forTeacher returns null. */
export function forTeacher(kept) {
  const begun = () => Object.values(kept).filter(predicted);
  if (!begun().length) return null;
  const name = h("input", { "aria-label": "Your name", placeholder: "Your name", autocomplete: "name", required: true, pattern: ".*\\S.*", title: "Your name" });
  const save = (e) => {
    e.preventDefault();
    const student = name.value.trim();
    const file = new Blob([JSON.stringify({ student, exercises: begun() }, null, 1)], { type: "application/json" });
    h("a", { href: URL.createObjectURL(file), download: `${student.replace(/[^\p{L}\p{N}]+/gu, "-")}-exercises.json` }).click();
  };
  return h("form.row", { onsubmit: save }, name, h("button.btn", {}, "Save for your teacher"));
}

/** exercises shows a list of all exercises, with the student's progress. */
export function exercises(list, kept, open) {
  const own = Object.values(kept).filter((work) => work.pack).map((work) => ({ title: work.title, about: "from your teacher", work }));
  const rows = [...own, ...list].filter((x) => !x.command).map((fresh) => {
    const work = kept[fresh.work.lesson];
    return { fresh, title: fresh.title, parties: fresh.about, sign: work?.passed_at ? "yes" : "", status: work?.passed_at ? "passed" : work && predicted(work) ? "begun" : "" };
  });
  const wrong = h("p", { role: "alert" });
  const choose = async ({ fresh }) => {
    try {
      await open(fresh);
      el.close();
    } catch (err) {
      put(wrong, err.message);
    }
  };
  const pick = h("input.sr", { type: "file", accept: ".json", tabindex: -1, "aria-hidden": "true", onchange: async () => {
    const work = await new Response(pick.files[0]).json().catch(() => null);
    pick.value = "";
    if (!work?.pack) return put(wrong, "This file is no exercise. The name of your teacher's file ends with .exercise.json.");
    const before = kept[work.lesson];
    if (before && before.pack !== work.pack && predicted(before) && !confirm("You have begun another version of this exercise. Replace your work?")) return;
    await choose({ fresh: { work } });
  } });
  const el = dialog("Exercises", h("p.row", {}, h("button.btn", { type: "button", onclick: () => pick.click() }, "Open your teacher's exercise"), pick), wrong, choices(rows, choose), list.filter((x) => x.command).map((x) => h("p.sub", {}, x.command)),
  forTeacher(kept) ?? h("p.sub", {}, "What you do stays in this browser. Later you can save it here as a file for your teacher."));
}
