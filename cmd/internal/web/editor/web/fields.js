// Fields of a form: a text, a number, a date, or options, of which one or several can be chosen.

import { h } from "../../shared/dom.js";

let last = 0;

/** field returns a field. Its value is a list, which has several items only if several options can
    be chosen, or if the field has lines. For these, read returns how the engine reads them. */
export function field({ label, kind, value = [], options = [], help }, onchange, read) {
  if (kind === "one" || kind === "some") {
    const name = `field-${++last}`;
    const inputs = options.map((o) => h("input", { type: kind === "one" ? "radio" : "checkbox", name, value: o.value, onchange }));
    inputs.forEach((input, i) => (input.checked = value.includes(options[i].value)));
    const el = h("fieldset", {}, h("legend", {}, label), h("div.opts", {}, options.map((o, i) => h("label.opt", {}, inputs[i], o.label || o.value, o.says ? h("small", {}, o.says) : null))),
      help ? h("p.sub", {}, help) : null);
    return { el, get value() { return inputs.filter((x) => x.checked).map((x) => x.value); } };
  }
  if (kind === "lines") {
    const area = h("textarea", { rows: 4, oninput: () => read?.(area.value).then((words) => (reading.textContent = words), () => {}) }, value.join("\n"));
    const reading = h("span", { role: "status" });
    area.dispatchEvent(new Event("input"));
    return { el: h("div.field", {}, h("label.field", {}, h("span", {}, label), area), reading, h("span.sub", {}, help)), get value() { return area.value.split("\n"); } };
  }
  const type = kind === "number" && read ? "text" : kind; // the engine reads "5 000" and "12 million"; a browser would drop them
  const input = h("input", { type, value: value[0] ?? "", step: type === "number" ? "any" : null, onchange });
  return { el: h("label.field", {}, h("span", {}, label), input, help ? h("span.sub", {}, help) : null), get value() { return [input.value]; } };
}
