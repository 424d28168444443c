// What parley.html shows at a first visit, in place of the workbench: what Parley is, and five ways in.

import { h } from "../../shared/dom.js";

const SENTENCE = "Parley simulates ceasefire talks in which each capital is a Raft node, " +
  "so you can tell a party saying no from a network failure.";

export class Greeting {
  /** @param {Record<"watch" | "stage" | "puzzles" | "exercises" | "onclose", () => void>} hooks */
  constructor({ watch, stage, puzzles, exercises, onclose }) {
    this.onclose = onclose;
    this.isOpen = false;
    const ways = [
      { title: "Watch a negotiation", words: "In a hypothetical truce, a capital vetoes and the Raft leader crashes. " +
        "Drag a move to change the outcome.", run: watch },
      { title: "Break Raft in the visualizer", words: "Crash a node or cut a link, and follow each vote and commit.", run: stage },
      { title: "Solve a Raft puzzle", words: "Control the network and the clocks. Can you get three leaders?", run: puzzles },
      { title: "Do an exercise", words: "Predict what happens, change the scenario, and check your answer.", run: exercises },
      { title: "Edit a draft agreement", words: "Change a draft’s terms and see who would accept it.", run: () => this.close() },
    ];
    this.el = h("main.greeting", {}, h("h1", {}, "Parley"), h("p", {}, SENTENCE),
      h("ul", {}, ways.map(({ title, words, run }) => h("li", {}, h("button.card", { type: "button", onclick: run }, h("b", {}, title), h("span", {}, words))))));
  }

  open() {
    this.isOpen = true;
    document.body.append(this.el);
    document.querySelector("body > .bar")?.addEventListener("click", () => this.close(), { capture: true }); // its commands are about the open file
  }

  close() {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.el.remove();
    this.onclose();
  }
}
