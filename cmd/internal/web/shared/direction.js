// Keeps words in a right-to-left script from turning the numbers and arrows around them.

const LETTER = "[\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\u{10800}-\\u{10fff}\\u{1e800}-\\u{1efff}]";
const HAS_LETTER = new RegExp(LETTER, "u");
const WORDS = new RegExp(`${LETTER}(?:[^A-Za-z]*${LETTER})?`, "gu");
const PHRASE = /(?:[^:;→←↔›·•“”|\n]|:(?=\S))+/g;

const isolate = (/** @type {string} */ text) => `\u2068${text}\u2069`;

/**
 * isolated gives each phrase with such letters its own direction. Beside Latin letters, only those words get one.
 * @param {string} text
 */
export function isolated(text) {
  if (!HAS_LETTER.test(text) || text.includes("\u2068")) return text;
  return text.replace(PHRASE, (phrase, at) => {
    if (!HAS_LETTER.test(phrase)) return phrase;
    const isWhole = text[at - 1] === "“" || !/[A-Za-z]/.test(phrase);
    return phrase.replace(isWhole ? /\S(?:.*\S)?/ : WORDS, isolate);
  });
}
