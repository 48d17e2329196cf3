// Turns numbers, times and users' text into words.

const WHOLE = new Intl.NumberFormat("en");
const ROUGH = new Intl.NumberFormat("en", { maximumSignificantDigits: 2 });

/** @param {number} n */
const number = (n) => WHOLE.format(n);

/** @type {(n: number, noun: string) => string} */
const plural = (n, noun) => `${number(n)} ${noun}${n === 1 ? "" : "s"}`;

/** @param {number} rate */
const perSecond = (rate) => `${rate >= 10 ? number(Math.round(rate)) : ROUGH.format(rate)}/s`;

/** @param {number} milliseconds */
function duration(milliseconds) {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)} h` : `${number(Math.floor(seconds / 86400))} days`;
}

/**
 * exactDuration writes a duration in the largest unit that divides it.
 * @param {number} milliseconds
 */
function exactDuration(milliseconds) {
  const units = Object.entries({ day: 86_400_000, hour: 3_600_000, minute: 60_000, second: 1000 });
  const [unit, size] = units.find(([, size]) => milliseconds % size === 0) ?? ["millisecond", 1];
  return plural(milliseconds / size, unit);
}

/**
 * age returns the milliseconds since a time by the program's clock, because the browser's may differ.
 * @param {string} time
 */
const age = (time) => Date.parse(state.overview?.time ?? time) - Date.parse(time);

/** @param {string} time */
function moment(time) {
  const distance = age(time) > -1000 ? `${duration(age(time))} ago` : `in ${duration(-age(time))}`;
  const exact = new Date(time).toLocaleString("sv"); // 2030-01-31 23:59:59, in the browser's time zone
  return html("time", { datetime: time }, distance, " ", html("span", { class: "faint" }, exact));
}

/**
 * visible escapes the characters that would hide text, or change its direction.
 * @param {string} text
 */
const visible = (text) =>
  text.replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}\u200b\u2028\u2029\ufeff]/gu, (char) =>
    char === "\r" ? "\\r" : `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
