// The buttons and fields of the small forms. Each has a name, by which it keeps the focus when its form is drawn again.

import { h } from "./dom.js";

/** @typedef {{id: string, name: string}} Option */

/** @param {...unknown} parts */
export function row(...parts) {
  return h("p.opts", {}, parts);
}

/**
 * buttons returns a button for each option.
 * @param {string} group
 * @param {Option[]} options
 * @param {(string | undefined)[]} pressed
 * @param {(id: string) => void} choose
 */
export function buttons(group, options, pressed, choose) {
  return options.map(({ id, name }) => {
    const isPressed = pressed.includes(id);
    const props = { type: "button", name: `${group} ${id}`, "aria-pressed": String(isPressed), onclick: () => choose(id) };
    return h(isPressed ? "button.opt.now" : "button.opt", props, name);
  });
}

/**
 * toggles returns buttons of which several can be pressed.
 * @param {Option[]} options
 * @param {string[]} pressed
 * @param {(ids: string[]) => void} choose
 * @param {string} [group]
 */
export function toggles(options, pressed, choose, group = "capital") {
  const toggled = (/** @type {string} */ id) => (pressed.includes(id) ? pressed.filter((one) => one !== id) : [...pressed, id]);
  return buttons(group, options, pressed, (id) => choose(toggled(id)));
}

/**
 * @param {string} name
 * @param {Option[]} options
 * @param {string | undefined} chosen
 * @param {(id: string) => void} choose
 */
export function select(name, options, chosen, choose) {
  const el = h("select", { name, "aria-label": name, onchange: () => choose(el.value) },
    options.map((one) => h("option", { value: one.id, selected: one.id === chosen }, one.name)));
  return el;
}

/**
 * field returns a labelled text field. What is typed counts at Enter, or when the field is left.
 * @param {string} name
 * @param {string} value
 * @param {((typed: string) => void) | false} enter false: it cannot be changed
 * @param {string} [placeholder]
 */
export function field(name, value, enter, placeholder = "") {
  return h("label", {}, `${name} `, textInput(name, value, enter, placeholder));
}

/**
 * textInput returns a field without its label.
 * @param {string} name
 * @param {string} value
 * @param {((typed: string) => void) | false} enter
 * @param {string} placeholder
 */
export function textInput(name, value, enter, placeholder) {
  const submit = () => {
    if (!enter || input.value === input.defaultValue) return;
    input.defaultValue = input.value;
    enter(input.value.trim());
  };
  const onkeydown = (/** @type {KeyboardEvent} */ e) => e.key === "Enter" && submit();
  const size = Math.max(value.length, placeholder.length, 7);
  const plain = { autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
  const input = h("input", { name, value, size, placeholder, disabled: !enter, ...plain, onkeydown, onblur: submit, onchange: submit });
  return input;
}
