// The search reads the page itself, and the index terms of its headings: see index.txt.

/**
 * @typedef {object} Section A heading, and what follows it up to the next one.
 * @property {string} id
 * @property {string} label The page's title, and the heading.
 * @property {Element[]} blocks The heading, and each paragraph, item, row and example.
 * @property {string[]} texts The stems of each block, between spaces.
 * @property {Element[]} definitions Its rows that define keys or flags.
 * @property {string} terms The stems of its index terms, between bars.
 * @property {string} whole All its stems.
 * @property {boolean} isForContributors
 *
 * @typedef {{section: Section, block: Element}} Hit
 * @typedef {Hit & {found: number, subject: number, score: number}} Match
 */

const mostShown = 40;
const filler = /^(?:an?|the|is|are|of|to|in|on|for|and|i|my|do|does|how|what|can|it)$/;
const askedWord = /^(?:what(?:['’]s| is| are| does)|define|meaning of) +(?:(?:an?|the) +)?["“]?(.+?)["”]?(?: mean)? *\??$/i;
const forContributors = /^(?:contributing|docs-contributing-[a-z-]+?|node-design)--/;
const withDefinitions = /^(?:docs-scenarios-keys--|flags--|docs-engineers-cluster-reference--configjson)/;
// These tables have nearly every word, and would hide the sections that explain it. Only names find their rows.
const generatedRows = ":is(#docs-scenarios-keys, #flags) tr";
// These sections only list pages, keys or flags. The index has no terms for them.
const onlyLists = /^(?:docs-readme|docs-scenarios-keys|flags)--(?!all-)/;
const form = /** @type {HTMLFormElement} */ (document.querySelector("form"));
const input = /** @type {HTMLInputElement} */ (form.querySelector("input"));
const panel = /** @type {HTMLElement} */ (form.querySelector("#found"));
const summary = /** @type {HTMLElement} */ (panel.querySelector("p"));
const list = /** @type {HTMLElement} */ (panel.querySelector("ol"));

/** @param {Element} element */
const textOf = (element) => (element.textContent ?? "").replace(/\s+/g, " ").trim();

/**
 * Cuts the usual English endings, so that "expires", "expired" and "expiring" are one word.
 * @param {string} word
 */
function stemOf(word) {
  return word
    .replace(/(?<=..)ies$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=...)(?:ing|(?<!e)ed)$|(?<=....)(?:ion|ment)$/, "")
    .replace(/(?<=...)e$/, "")
    .replace(/(?<=..)([bdgmnpt])\1$/, "$1");
}

/** @param {string} text */
function stemsOf(text) {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const telling = words.filter((word) => !filler.test(word));
  return (telling.length > 0 ? telling : words).map(stemOf);
}

/** @param {string} text */
const spaced = (text) => ` ${stemsOf(text).join(" ")} `;

/** @returns {Section[]} */
function readSections() {
  /** @type {Section[]} */
  const sections = [];
  let title = "";
  for (const block of document.querySelectorAll("article :is(h2, h3, h4, h5, h6, p:not(.path), li, tr, pre)")) {
    if (block.matches("h2, h3, h4, h5, h6")) {
      const isTitle = block.matches("h2");
      if (isTitle) title = textOf(block);
      const label = isTitle ? title : `${title} › ${textOf(block)}`;
      const terms = `|${(block.getAttribute("data-terms") ?? "").split(",").map(spaced).join("|")}|`;
      const isForContributors = forContributors.test(block.id);
      const whole = spaced(label) + terms;
      sections.push({ id: block.id, label, terms, isForContributors, whole, blocks: [], texts: [], definitions: [] });
    }
    const section = sections.at(-1);
    if (!section) continue;
    if (block.matches("tbody tr") && withDefinitions.test(section.id)) section.definitions.push(block);
    if (block.matches(generatedRows)) continue;
    const stems = spaced(textOf(block));
    section.blocks.push(block);
    section.texts.push(stems);
    section.whole += stems;
  }
  return sections;
}

/**
 * Says how well some stems answer: the more of the words the better, and best if these stand together.
 * @param {string} stems
 * @param {string[]} words
 */
function scoreOf(stems, words) {
  const share = words.filter((word) => stems.includes(` ${word} `)).length / words.length;
  return share + (stems.includes(` ${words.join(" ")} `) ? 0.5 : 0);
}

/**
 * @param {Section} section
 * @param {string[]} words
 * @returns {Match}
 */
function matchOf(section, words) {
  const scores = section.texts.map((text) => scoreOf(text, words));
  const best = Math.max(...scores);
  const subject = scoreOf(section.texts[0] + section.terms, words);
  const isTerm = section.terms.includes(`| ${words.join(" ")} |`);
  const share = scores.filter((score) => score > 0).length / (scores.length + 5);
  return {
    section,
    block: section.blocks[scores.indexOf(best)],
    found: words.filter((word) => section.whole.includes(` ${word}`)).length, // the last word may be half typed
    subject,
    score: 4 * subject + 2 * scores[0] + (isTerm ? 5 : 0) + best + share,
  };
}

/**
 * Returns the sections that have all words or, if none has, the most. One that lacks a word is kept if its heading and
 * terms have half of the words, since another section may have all by chance. The notes for contributors come last.
 * @param {Section[]} sections
 * @param {string[]} words
 * @returns {Match[]}
 */
function search(sections, words) {
  const matches = sections.filter((section) => !onlyLists.test(section.id)).map((section) => matchOf(section, words));
  const most = Math.max(1, ...matches.map((match) => match.found));
  /** @param {Match} match */
  const isAboutIt = (match) => words.length > 1 && match.subject >= 0.5;
  return matches
    .filter((match) => match.found === most || (match.found === most - 1 && isAboutIt(match)))
    .sort((a, b) => Number(a.section.isForContributors) - Number(b.section.isForContributors) || b.score - a.score);
}

/**
 * Returns the key or flag that a query may be: "window:" is "window", and "--seed 3" is "--seed".
 * @param {string} query
 */
function nameOf(query) {
  const typed = query.trim().toLowerCase();
  return typed.match(/^--?\w[\w-]*/)?.[0] ?? typed.replace(/:$/, "");
}

/**
 * Puts the definition of a key or flag before the matches, and those of names that contain it after them.
 * @param {Hit[]} matches
 * @param {string} name
 * @returns {Hit[]}
 */
function addDefinitions(matches, name) {
  const exact = [];
  const partial = [];
  const seen = new Set(); // many commands share a flag
  for (const section of sections) {
    for (const block of section.definitions) {
      if (seen.has(block.textContent)) continue;
      seen.add(block.textContent);
      const names = [...block.children[0].querySelectorAll("code")].map(textOf);
      if (names.includes(name)) exact.push({ section, block });
      else if (names.some((other) => other.includes(name))) partial.push({ section, block });
    }
  }
  const hits = [...exact, ...matches, ...partial];
  return hits.filter((hit, i) => hits.findIndex((other) => other.section === hit.section) === i);
}

/**
 * Puts the glossary's row first if a query asks for the meaning of its word, as "what is a term" does.
 * @param {Hit[]} hits
 * @param {string} query
 * @returns {Hit[]}
 */
function addMeaning(hits, query) {
  const word = query.trim().match(askedWord)?.[1];
  if (!word) return hits;
  const rows = sections
    .filter((section) => section.id.startsWith("docs-glossary--"))
    .flatMap((section) => section.blocks.filter((block) => block.matches("tbody tr")).map((block) => ({ section, block })));
  /** @param {Hit} row */
  const namesOf = (row) => textOf(row.block.children[0]).toLowerCase().split(", ");
  // The spelling comes before the stem, which "veto" and "vetoed" share.
  const row = rows.find((other) => namesOf(other).includes(word.toLowerCase())) ??
    rows.find((other) => namesOf(other).map(spaced).includes(spaced(word)));
  return row ? [row, ...hits.filter((hit) => hit.section !== row.section)] : hits;
}

/**
 * Returns the part of a text around the first of the words, with these marked.
 * @param {string} text
 * @param {string[]} words
 */
function excerpt(text, words) {
  const pattern = new RegExp(`(${words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|")})`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - 60) + 1;
  const end = start + 180;
  const span = document.createElement("span");
  if (start > 0) span.append("… ");
  text.slice(start, end).split(pattern).forEach((piece, i) => {
    span.append(i % 2 ? Object.assign(document.createElement("mark"), { textContent: piece }) : piece);
  });
  if (end < text.length) span.append("…");
  return span;
}

/**
 * @param {Hit} hit
 * @param {string[]} words
 */
function itemOf({ section, block }, words) {
  const link = Object.assign(document.createElement("a"), { href: `#${section.id}`, textContent: section.label });
  const from = section.blocks.indexOf(block); // a generated row is not among them
  const rest = section.blocks.slice(Math.max(from, 1)); // the label has the heading already
  const shown = from < 0 ? block : rest.find((other) => !other.matches("thead tr"));
  if (shown) link.append(excerpt(textOf(shown), words));
  link.addEventListener("click", (event) => {
    event.preventDefault();
    panel.hidden = true;
    location.hash = section.id; // for the browser's Back
    document.querySelector(".hit")?.classList.remove("hit");
    block.classList.add("hit");
    block.scrollIntoView();
  });
  const item = document.createElement("li");
  item.append(link);
  return item;
}

/** @param {number} count */
function summaryOf(count) {
  if (count === 0) return "No section has any of these words.";
  if (count === 1) return "1 section";
  return count > mostShown ? `The best ${mostShown} of ${count} sections` : `${count} sections`;
}

const sections = readSections();

function showMatches() {
  const words = stemsOf(input.value);
  panel.hidden = words.length === 0;
  if (panel.hidden) return;
  const matches = search(sections, words);
  const hits = addMeaning(addDefinitions(matches, nameOf(input.value)), input.value);
  const hasDefinition = hits.length > matches.length;
  const isPartial = !hasDefinition && matches.length > 0 && matches.every((match) => match.found < words.length);
  summary.textContent = summaryOf(hits.length) + (isPartial ? ", with some of these words" : "");
  list.replaceChildren(...hits.slice(0, mostShown).map((hit) => itemOf(hit, words)));
  panel.scrollTop = 0;
}

input.addEventListener("input", showMatches);
input.addEventListener("focus", showMatches);
input.addEventListener("click", showMatches);
form.addEventListener("submit", (event) => {
  event.preventDefault();
  if (panel.hidden) return;
  input.blur(); // a phone then puts its keyboard away
  list.querySelector("a")?.click();
});
document.addEventListener("click", (event) => {
  if (!event.composedPath().includes(form)) panel.hidden = true;
});
document.addEventListener("keydown", (event) => {
  if (event.key === "Escape") panel.hidden = true;
});
form.hidden = false;
document.documentElement.dataset.ready = "yes";
