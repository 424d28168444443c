// The editor for the scenario's file: CodeMirror with the folds, mistakes and values that the
// engine returns.

import { h } from "../../shared/dom.js";
import {
  Decoration, EditorState, EditorView, Prec, StateEffect, StateField, ViewPlugin, WidgetType, autocompletion, codeFolding, completionKeymap,
  defaultKeymap, drawSelection, foldEffect, foldKeymap, foldedRanges, history, historyKeymap, keymap, lineNumbers, syntaxHighlighting,
  tagHighlighter, tags, tooltips, undo, unfoldEffect, yaml,
} from "./vendor/codemirror.js";

const colours = tagHighlighter([
  { tag: tags.definition(tags.propertyName), class: "yaml-key" }, { tag: tags.propertyName, class: "yaml-key" }, { tag: tags.comment, class: "yaml-comment" },
]);

const redo = historyKeymap.find(({ key }) => key === "Mod-y").run;

const LINE = 20; // px: the height of a line
// The value of setMarks is {problems, cause, changed}.
const setMarks = StateEffect.define();

export class Editor {
  /** ask asks the engine. The editor calls onchange after each change of the text. */
  constructor(text, { ask, onchange }) {
    Object.assign(this, { ask, onchange, labels: new Map(), marks: { problems: [], cause: null, changed: null } });
    this.view = new EditorView({ state: this.stateOf(text) });
    this.el = this.view.dom;
  }

  stateOf(text) {
    const marks = StateField.define({
      create: () => Decoration.none,
      update: (value, tr) => {
        for (const e of tr.effects) if (e.is(setMarks)) return this.decorate(tr.state, e.value);
        return value.map(tr.changes);
      },
      provide: (field) => EditorView.decorations.from(field),
    });
    return EditorState.create({
      doc: text,
      extensions: [
        EditorView.cspNonce.of(document.querySelector("style[nonce]")?.nonce ?? ""),
        EditorState.changeFilter.of(() => !this.locked), lineNumbers(), history(), drawSelection(), yaml(), syntaxHighlighting(colours), EditorView.lineWrapping, indents, marks,
        EditorState.tabSize.of(2), EditorState.phrases.of({ "folded code": "folded lines", unfold: "Show these lines" }),
        codeFolding({
          preparePlaceholder: (state, { from }) => this.labels.get(state.doc.lineAt(from).text.trim()) ?? "…",
          placeholderDOM: (_, onclick, label) => h("span.fold", { onclick, title: "Show these lines" }, label),
        }),
        autocompletion({ override: [(context) => this.values(context)], activateOnTyping: false, icons: false, closeOnBlur: true,
          tooltipClass: () => "offers", optionClass: ({ pass, now }) => [pass ? "pass" : "", now ? "now" : ""].join(" ").trim() }),
        tooltips({ tooltipSpace: (view) => view.dom.getBoundingClientRect() }),
        Prec.highest(keymap.of([{ key: "Escape", run: (view) => this.leave(view) }])),
        keymap.of([...completionKeymap, ...foldKeymap, ...historyKeymap, { key: "Enter", run: newLine }, ...defaultKeymap]),
        EditorView.contentAttributes.of({ "aria-label": "Scenario file", spellcheck: "false", tabindex: "0" }),
        EditorView.updateListener.of((update) => update.docChanged && this.onchange()),
      ],
    });
  }

  /** lock(true) prevents changes of the text. lock(false) allows them. */
  lock(locked) {
    this.locked = locked;
  }

  get text() {
    return this.view.state.doc.toString();
  }

  /** open shows another file. Undo does not lead back to the old one. */
  open(text) {
    this.labels.clear();
    this.view.setState(this.stateOf(text));
    this.onchange();
  }

  /** replace changes only the part of the text that is different, and scrolls to it. The change can
      be undone. */
  replace(text) {
    const old = this.text;
    let from = 0;
    while (from < old.length && from < text.length && old[from] === text[from]) from++;
    let end = 0;
    while (end < Math.min(old.length, text.length) - from && old[old.length - 1 - end] === text[text.length - 1 - end]) end++;
    if (old === text) return;
    this.unfold(from, old.length - end);
    this.view.dispatch({
      changes: { from, to: old.length - end, insert: text.slice(from, text.length - end) }, selection: { anchor: text.length - end },
      effects: EditorView.scrollIntoView(text.length - end, { y: "nearest", yMargin: 80 }), userEvent: "replace",
    });
    this.align();
  }

  /** align scrolls until no line is cut off at the top. */
  align() {
    const { scrollDOM } = this.view;
    requestAnimationFrame(() => requestAnimationFrame(() => (scrollDOM.scrollTop = Math.floor((scrollDOM.scrollTop - 4) / LINE) * LINE + 4)));
  }

  /** unfold shows all hidden lines between two offsets of the text. */
  unfold(from, to) {
    const effects = [];
    foldedRanges(this.view.state).between(from, to, (a, b) => void effects.push(unfoldEffect.of({ from: a, to: b })));
    if (effects.length) this.view.dispatch({ effects });
  }

  undo() {
    undo(this.view);
  }

  /** undone is the text that Undo would restore, or "". */
  get undone() {
    let text = "";
    undo({ state: this.view.state, dispatch: (change) => { text = change.newDoc.toString(); } });
    return text;
  }

  get canUndo() {
    return undo({ state: this.view.state, dispatch() {} });
  }

  redo() {
    redo(this.view);
  }

  get canRedo() {
    return redo({ state: this.view.state, dispatch() {} });
  }

  focus() {
    this.view.focus();
  }

  leave(view) {
    if (view.dom.querySelector(".cm-tooltip-autocomplete")) return false; // the first Escape closes the list
    view.contentDOM.blur();
    return true;
  }

  /** mark underlines mistakes and the value that led to the outcome, and marks changed lines. */
  mark(marks) {
    this.marks = { ...this.marks, ...marks };
    this.view.dispatch({ effects: setMarks.of(this.marks) });
  }

  decorate(state, { problems, cause, changed }) {
    const all = [];
    const line = (on, name) => all.push(Decoration.line({ class: name }).range(on.from));
    const under = ({ from, to }, name) => to > from && all.push(Decoration.mark({ class: name }).range(from, to));
    const lines = state.doc.lines;
    for (const n of changed ?? []) if (n <= lines) line(state.doc.line(n), "changed");
    for (const p of problems) {
      const place = this.placeIn(state, p);
      under(place, p.warning ? "warning" : "mistake");
      // The message is attached to the start of the next line, if there is one. If it stood at the
      // end of the mistake's line, CodeMirror would lose the line break when somebody types there.
      const last = place.on.to === state.doc.length;
      all.push(Decoration.widget({ widget: new Mistake(p, () => this.correct(p)), block: true, side: last ? 1 : -1 }).range(place.on.to + (last ? 0 : 1)));
    }
    if (cause && !problems.length) {
      const place = this.placeIn(state, cause);
      line(place.on, "cause");
      under(place, "causes");
    }
    return Decoration.set(all, true);
  }

  /** correct removes a wrong word, and writes the word that was probably meant. */
  correct(problem) {
    const { from, to } = this.placeIn(this.view.state, problem);
    this.view.dispatch({ changes: { from, to, insert: problem.cure } });
  }

  /** placeIn returns the offsets of {line, column, length}. The engine counts lines and columns
      from 1. */
  placeIn(state, { line, column = 1, length = 0 }) {
    const on = state.doc.line(Math.min(Math.max(line, 1), state.doc.lines));
    const from = Math.min(on.from + Math.max(column - 1, 0), on.to);
    return { on, from, to: Math.min(Math.max(from + length, from + 1), on.to) };
  }

  /** fold hides lines, and shows the label of the fold in their place. */
  fold(folds) {
    const { doc } = this.view.state;
    const effects = [];
    for (const { from, to, label } of folds) {
      if (to > doc.lines || from >= to) continue;
      this.labels.set(doc.line(from).text.trim(), label);
      effects.push(foldEffect.of({ from: doc.line(from).to, to: doc.line(to).to }));
    }
    this.view.dispatch({ effects });
  }

  /** show scrolls to a place in the file. If the place is hidden, show unfolds it. */
  show(place, focus) {
    const { from, on } = this.placeIn(this.view.state, place);
    this.unfold(from, on.to);
    this.view.dispatch({ effects: EditorView.scrollIntoView(on.from, { y: "center" }), selection: focus ? { anchor: from } : undefined });
    this.align();
    if (focus) this.focus();
  }

  /** values returns the possible values of the term at the cursor, and what each leads to. */
  async values(context) {
    const answer = await this.ask("tries", { text: context.state.doc.toString() }).catch(() => null); // while somebody types, the file can have a mistake
    const places = (answer?.terms ?? []).map((t) => ({ ...t, ...this.placeIn(context.state, t) }));
    const term = places.find(({ from, to }) => from <= context.pos && context.pos <= to);
    if (!term) return null;
    return {
      from: term.from, to: term.to, filter: false,
      options: answer.marks.filter((m) => m.term === term.term).map(({ value, says, pass, now }) => ({
        label: value, detail: `${pass ? "✓ " : ""}${says}${now ? " (now)" : ""}`, pass, now, section: { name: term.title, rank: 0 },
      })),
    };
  }
}

/** newLine begins a line with the same indentation, or a deeper one after a colon. */
function newLine(view) {
  const { state } = view;
  const { from } = state.selection.main;
  const line = state.doc.lineAt(from);
  const before = line.text.slice(0, from - line.from);
  const indent = /^ */.exec(before)[0] + (/^[^#]*:\s*$/.test(before) ? "  " : "");
  view.dispatch(state.replaceSelection(`\n${indent}`), { scrollIntoView: true, userEvent: "input" });
  return true;
}

/** Mistake is the message below a line with a mistake. It can correct the mistake if the engine
    knows how. */
class Mistake extends WidgetType {
  constructor(problem, write) {
    super();
    Object.assign(this, { problem, write });
  }

  eq(other) {
    return JSON.stringify(other.problem) === JSON.stringify(this.problem);
  }

  toDOM() {
    const { message, cure, warning } = this.problem;
    return h(warning ? "div.problem.warns" : "div.problem", {}, h("p", {}, message, cure ? [" ", h("button.link", { type: "button", onclick: this.write }, "Apply")] : null));
  }

  ignoreEvent() {
    return true;
  }
}

/** indents gives each line a class for its indentation. If a line is wrapped, its second part is
    then indented further. */
const indents = ViewPlugin.fromClass(class {
  constructor(view) {
    this.decorations = this.draw(view);
  }

  update(update) {
    if (update.docChanged || update.viewportChanged) this.decorations = this.draw(update.view);
  }

  draw({ state, visibleRanges }) {
    const all = [];
    for (const { from, to } of visibleRanges) {
      for (let at = from; at <= to;) {
        const line = state.doc.lineAt(at);
        const deep = Math.min(Math.ceil(line.text.search(/\S|$/) / 2), 8);
        all.push(Decoration.line({ class: `deep-${deep}` }).range(line.from));
        at = line.to + 1;
      }
    }
    return Decoration.set(all, true);
  }
}, { decorations: (plugin) => plugin.decorations });
