// The story of a scenario, and three questions about the scenario. While the page shows an answer,
// it hides the story and the questions.

import { h, put, setText } from "./dom.js";
import { sign } from "./outcome.js";

export class Story {
  constructor(seek) {
    this.seek = seek;
    this.list = h("ol");
    this.el = h("section.story", {}, h("h2", {}, "What happened"), this.list);
  }

  set(places) {
    const shape = JSON.stringify(places);
    if (shape === this.shape) return; // most changes of the file do not change the story
    this.shape = shape;
    this.lines = places.flatMap((p, i) => (p.story ? [{ place: i, el: this.line(p, i) }] : []));
    put(this.list, this.lines.map((l) => l.el));
    this.el.classList.toggle("none", !this.lines.length);
  }

  /** line returns the element for one event. The texts in `then` say what followed from the event.
      They are visible only while the event is the current one. */
  line({ time, story, sign: kind, then = [] }, i) {
    return h("li", {}, h("button.line", { type: "button", onclick: () => this.seek(i) }, h("span.sub", {}, time[0].toUpperCase() + time.slice(1)), h(`span.${kind || "none"}`, {}, story)),
      then.length ? h("ul.then", {}, then.map((text) => h("li", {}, text))) : null);
  }

  show(place) {
    const now = this.lines.findLast((l) => l.place <= place);
    for (const l of this.lines) {
      l.el.classList.toggle("ahead", l.place > place);
      if (l === now) l.el.setAttribute("aria-current", "step");
      else l.el.removeAttribute("aria-current");
    }
    cancelAnimationFrame(this.frame);
    if (now) this.frame = requestAnimationFrame(() => this.scrollTo(now.el)); // then the page is laid out only once
  }

  /** @param {HTMLElement} line */
  scrollTo(line) {
    const { list } = this;
    const hidden = line.offsetTop - list.scrollTop;
    if (hidden < 0 || hidden > list.clientHeight - 40) list.scrollTop += hidden - list.clientHeight / 2;
  }
}

const QUESTIONS = [
  { id: "why", words: "What would change the outcome" }, { id: "block", words: "Who can block the plan" },
    { id: "texts", words: "Deals that all would accept" },
];

/** More lists the questions, and shows the answer to one of them. */
export class More {
  /** ids chooses the questions. ask asks the engine about the file, write replaces the file, and
      onopen is called when an answer is opened or closed. */
  constructor({ ids, ask, write, onopen }) {
    Object.assign(this, { ids, ask, write, onopen });
    this.counts = new Map();
    this.links = h("ul", {}, QUESTIONS.filter(({ id }) => ids.includes(id)).map(({ id, words }) => {
      const count = h("span.sub");
      this.counts.set(id, count);
      return h("li", {}, h("button.link", { type: "button", onclick: () => this.open(id) }, words), count);
    }));
    this.el = h("section.more", { "aria-labelledby": "more-title" }, h("h2", { id: "more-title" }, "More"), this.links);
    this.title = h("h2", { tabindex: -1 });
    this.state = h("p.sub", { role: "status" });
    this.answers = h("ul");
    this.card = h("section.card.answers", { hidden: true, "aria-label": "Result" },
      h("header", {}, this.title, h("button.btn", { type: "button", onclick: () => this.close(true) }, "Back")), this.state, this.answers);
  }

  /** count writes a short answer beside each question, such as "20 of 96" beside "Texts that all
      would accept". */
  count({ block = "", texts = "" } = {}) {
    for (const [id, words] of Object.entries({ block, texts })) setText(this.counts.get(id), words);
  }

  async open(id) {
    const turn = (this.turn = (this.turn ?? 0) + 1);
    this.asked = id;
    this.card.hidden = false;
    this.onopen(true);
    setText(this.title, QUESTIONS.find((q) => q.id === id).words);
    put(this.answers);
    setText(this.state, "Searching …");
    this.title.focus();
    const draw = (answer) => {
      if (turn !== this.turn) return;
      put(this.answers, this.items(id, answer));
      this.card.scrollIntoView({ block: "nearest" });
      if (answer.title) setText(this.state, answer.title);
    };
    try {
      const answer = await this.ask(id === "why" ? "why" : "analyze", draw);
      if (turn !== this.turn) return;
      draw(answer);
      setText(this.state, id === "texts" ? answer.count : this.answers.children.length ? answer.title ?? "" : "Nothing was found.");
    } catch (err) {
      if (turn === this.turn) setText(this.state, err.message || "Stopped.");
    }
  }

  items(id, answer) {
    if (id === "block") return (answer.block ?? []).map((text) => h("li", {}, text));
    if (id === "texts") {
      return (answer.texts ?? []).map(({ text, points, refused }) => h("li", {}, h("span", {}, text,
        h("span.sub", {}, points)),
      refused ? h("span.no", {}, sign("no"), refused) : null));
    }
    return (answer.ways ?? []).map((way) => h("li", {}, h("span", {}, way.sentence),
      way.text ? h("button.btn", { type: "button", "aria-label": `Apply: ${way.sentence}`, onclick: () => this.write(way.text) }, "Apply") : null));
  }

  close(focus) {
    if (this.card.hidden) return false;
    this.turn++;
    this.card.hidden = true;
    this.onopen(false);
    if (focus) this.links.querySelectorAll("button")[this.ids.indexOf(this.asked)].focus();
    return true;
  }
}
