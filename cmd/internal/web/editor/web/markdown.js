// Markdown as elements. The library only reads it: markup in a teacher's text stays text, and
// nothing is loaded.

import { h } from "../../shared/dom.js";
import { Lexer } from "./vendor/marked.js";

/**
 * @typedef {{type: string, raw: string, text: string, tokens?: Token[], depth: number, href: string, ordered: boolean, start: number,
 *   items: Token[], header: Token[], rows: Token[][]}} Token
 */

/** @type {Record<string, string>} */
const TAGS = { strong: "strong", em: "em", del: "del", blockquote: "blockquote", list_item: "li", hr: "hr", br: "br" };

/**
 * decoded replaces names of characters, such as &amp;.
 * @param {string} text
 */
function decoded(text) {
  return text.replace(/&#?\w+;/g, (name) => new DOMParser().parseFromString(`<p>${name}`, "text/html").body.textContent ?? name);
}

/**
 * @param {Token} token
 * @returns {unknown}
 */
function element(token) {
  const inside = token.tokens?.map(element);
  switch (token.type) {
    case "paragraph": // an indented one with gaps is a table, drawn with spaces for the terminal
      return /^ +\S.* {2}/.test(token.raw) ? h("pre", {}, token.raw.trimEnd()) : h("p", {}, inside);
    case "heading": return h(token.depth > 2 ? "h4" : "h3", {}, inside);
    case "code": return h("pre", {}, token.text);
    case "codespan": return h("code", {}, token.text);
    case "list": return h(token.ordered ? "ol" : "ul.list", { start: token.ordered && token.start }, token.items.map(element));
    case "table":
      return h("table", {}, h("thead", {}, h("tr", {}, token.header.map((cell) => h(cell.text ? "th" : "td", {}, cell.tokens?.map(element))))),
        h("tbody", {}, token.rows.map((row) => h("tr", {}, row.map((cell) => h("td", {}, cell.tokens?.map(element)))))));
    case "link": case "image":
      return /^(https?|mailto):/i.test(token.href) ? h("a", { href: token.href, target: "_blank", rel: "noopener noreferrer" }, token.text ? inside : token.href) : inside;
    case "text": return inside ?? decoded(token.text);
    case "escape": return token.text;
    case "def": return null;
  }
  return TAGS[token.type] ? h(TAGS[token.type], {}, inside) : token.raw;
}

/**
 * markdown returns the elements of a text.
 * @param {string} text
 * @returns {HTMLElement}
 */
export function markdown(text) {
  return h("div.markdown", {}, Lexer.lex(text).map(element));
}
