// The file as a form: a sentence with parts that can be changed, the parties, and the terms. The
// engine makes the form from the file, and puts each change into the file.

import { h, put, setText } from "../../shared/dom.js";
import { Stopped } from "./calls.js";
import { dialog } from "../../shared/dialog.js";
import { field } from "./fields.js";

export class Form {
  /** ask returns the form of the file. change writes a change into the file. If this is not
      possible, change throws an error with a sentence. turn grows with each call of show, so that
      show can ignore old answers. read says how the lines of a field are read. */
  constructor({ ask, change, read }) {
    Object.assign(this, { ask, change, read, turn: 0 });
    this.el = h("div.form");
  }

  async show() {
    const turn = ++this.turn;
    try {
      const form = await this.ask();
      if (turn === this.turn) this.draw(form);
    } catch (err) {
      if (turn === this.turn && !(err instanceof Stopped)) put(this.el, h("p.told", {}, err.message));
    }
  }

  draw({ sentence, groups, only }) {
    const opens = (spec, sheet, words, label) => h(`button.btn${spec}`, { type: "button", "data-sheet": sheet.id, "aria-haspopup": "dialog", "aria-label": label, onclick: () => this.open(sheet) }, words);
    put(this.el, h("p.sentence", {}, sentence.map(({ text, sheet }) => (sheet ? opens(".gap", sheet, text, `${text}. Change: ${sheet.title}`) : text))),
      groups.map(({ title, rows, add }) => h("section", {}, h("h2", {}, title),
        h("ul", {}, rows.map((row) => h("li", {}, h("b", {}, row.title), h("span", {}, row.text), row.sheet && opens(".plain", row.sheet, "Change", `Change: ${row.title}`)))),
        add ? opens("", add, add.title) : null)),
      only ? h("p.sub", {}, only) : null);
    if (this.last) this.el.querySelector(`[data-sheet="${CSS.escape(this.last)}"]`)?.focus();
    this.last = "";
  }

  /** open shows a sheet: a dialog with the fields for one part of the file. If the engine cannot
      write their values into the file, the dialog stays open and says why. */
  open(sheet) {
    const fields = sheet.fields.map((f) => [f.id, field(f, null, this.read)]);
    const wrong = h("p.notice.told", { role: "alert", hidden: true });
    const send = async (remove) => {
      try {
        await this.change({ sheet: sheet.id, remove, fields: Object.fromEntries(fields.map(([id, f]) => [id, f.value])) });
        this.last = sheet.id; // the form is drawn anew, and the focus returns to this place
        el.close();
      } catch (err) {
        wrong.hidden = false;
        setText(wrong, err.message);
      }
    };
    const el = dialog(sheet.title, h("form.column", { onsubmit: (e) => {
      e.preventDefault();
      send(false);
    } }, fields.map(([, f]) => f.el), wrong, h("p.row", {}, h("button.btn.main", { type: "submit" }, "Done"), sheet.remove ? h("button.btn", { type: "button", onclick: () => send(true) }, "Remove") : null)));
    el.querySelector("form input")?.focus();
  }
}
