// Numbers, times and names as people read them.

const LONGEST_NAME = 64;
const NUMBERS = new Intl.NumberFormat("en-US", { maximumFractionDigits: 0 });

/** Sorts trainer-2 before trainer-10. */
export const compareNames = new Intl.Collator("en", { numeric: true }).compare;

/** @param {number} value */
export function number(value) {
  return NUMBERS.format(value);
}

/** @param {number} value @param {string} noun */
export function count(value, noun) {
  return `${number(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/** @param {number} milliseconds */
export function duration(milliseconds) {
  if (milliseconds <= 0) return "0 s";
  if (milliseconds < 1000) return `${Math.floor(milliseconds)} ms`;
  if (milliseconds < 10_000) return `${Math.round(milliseconds / 100) / 10} s`;
  const seconds = Math.round(milliseconds / 1000);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return twoUnits(seconds, 60, "min", "s");
  if (seconds < 86_400) return twoUnits(Math.floor(seconds / 60), 60, "h", "min");
  return twoUnits(Math.floor(seconds / 3600), 24, "d", "h");
}

/** @param {number} value @param {number} perLarge @param {string} large @param {string} small */
function twoUnits(value, perLarge, large, small) {
  const rest = value % perLarge;
  return `${Math.floor(value / perLarge)} ${large}${rest ? ` ${rest} ${small}` : ""}`;
}

/** @param {number} time @param {number} now */
export function ago(time, now) {
  const age = now - time;
  if (Number.isNaN(age)) return "at an unknown time";
  return age < 1000 ? "just now" : `${duration(age - (age % (age < 60_000 ? 1000 : 60_000)))} ago`;
}

/**
 * Times are in UTC, so that a report and the pods' logs agree wherever they are read.
 * @param {number} time
 */
export function timestamp(time) {
  return Number.isFinite(time) ? `${new Date(time).toISOString().slice(0, 19).replace("T", " ")} UTC` : "unknown time";
}

/**
 * Rounds down, so that a job that has lost time never shows 100 %.
 * @param {number | undefined} share
 */
export function percent(share) {
  return share === undefined ? "unknown" : `${Math.floor(share * 1000 + 1e-9) / 10} %`;
}

/**
 * Cuts the middle out, because the names of a job's pods differ at their ends.
 * @param {string} text
 * @param {number} length
 */
export function shorten(text, length) {
  const letters = [...text];
  if (letters.length <= length) return text;
  const head = Math.floor(length / 4);
  return `${letters.slice(0, head).join("")}…${letters.slice(head + 1 - length).join("")}`;
}

/**
 * Shortens names that stand side by side, and keeps them apart: only words that all long ones share at their end or their
 * beginning are left out. What remains may still be longer than wanted.
 * @param {string[]} names
 * @param {number} length
 * @returns {(name: string) => string}
 */
export function shortener(names, length) {
  const long = [...new Set(names)].filter((name) => name.length > length);
  if (long.length < 2) return (name) => shorten(name, length);
  let parts = long.map((name) => name.split(/(?=[-.])/));
  const fits = () => parts.every((words) => words.join("").length < length);
  /** @param {number} place */
  const shared = (place) => parts.every((words) => words.length > 1 && words.at(place) === parts[0]?.at(place));
  let [before, after] = ["", ""];
  for (; !fits() && shared(-1); after = "…") parts = parts.map((words) => words.slice(0, -1));
  for (; !fits() && shared(0); before = "…") parts = parts.map((words) => words.slice(1));
  const short = new Map(long.map((name, index) => [name, before + parts[index]?.join("") + after]));
  return (name) => shorten(short.get(name) ?? name, LONGEST_NAME);
}

/** @param {string[]} names */
export function nameList(names) {
  const shown = names.slice(0, names.length > 3 ? 2 : 3).map((name) => shorten(name, LONGEST_NAME));
  if (names.length > 3) shown.push(`${names.length - 2} more`);
  return shown.length > 1 ? `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)}` : shown.join("");
}

/**
 * Spells out control characters, and those that would reorder the text around them.
 * @param {string} text
 */
export function printable(text) {
  return text.replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, (character) => {
    const code = character.charCodeAt(0).toString(16);
    return code.length > 2 ? `\\u${code.padStart(4, "0")}` : `\\x${code.padStart(2, "0")}`;
  });
}

/**
 * Looks up a word from the server, which may be unknown, or "constructor".
 * @template T
 * @param {Record<string, T>} table
 * @param {string | undefined} word
 */
export function lookUp(table, word) {
  return word !== undefined && Object.hasOwn(table, word) ? table[word] : undefined;
}
