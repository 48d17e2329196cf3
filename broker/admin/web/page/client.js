// Asks the program for data. The types are the JSON of package admin.

/**
 * @typedef {object} BrokerRecord
 * @property {number} partition
 * @property {number} offset
 * @property {string} payload
 * @property {number} size
 * @property {string} [id]
 * @property {string} [key]
 * @property {{name: string, value: string}[]} [headers]
 * @property {boolean} [cut]
 * @property {string} [encoding]
 * @property {string?} [time]
 * @property {number} [attempt]
 * @property {number} [delivery]
 * @property {string} [member]
 * @property {string?} [since]
 * @property {string?} [rests_until]
 * @property {string} [reason]
 * @property {string?} [failed_at]
 * @property {string} [due]
 * @property {number} [sequence]
 */

/**
 * @typedef {object} Group
 * @property {string} name
 * @property {string} order
 * @property {string[]} members
 * @property {number} lag
 * @property {number} in_flight
 * @property {number} retrying
 * @property {number} dead_letters
 * @property {number} acknowledged
 * @property {number} failed
 * @property {number} redeliveries
 * @property {string?} waiting_since
 * @property {string?} since
 * @property {string} reason
 * @property {string?} failed_at
 * @property {string} [paused_since]
 * @property {boolean} [replaying]
 */

/**
 * @typedef {object} Topic
 * @property {string} name
 * @property {number} partitions
 * @property {number} capacity
 * @property {number} full
 * @property {{by_bytes: number, by_batch: number, for_delays: number}} blocked
 * @property {number} retained
 * @property {number} queued
 * @property {number} sent
 * @property {number} delayed
 * @property {string?} next_due
 * @property {number} [ids]
 * @property {number} [duplicates]
 * @property {{duration_ms: number, max_bytes: number, records: number, bytes: number, since: string?}} [history]
 * @property {{time: string, text: string, advice: string}} [history_cut]
 * @property {Group[]} groups
 */

/**
 * @typedef {object} Problem
 * @property {string} kind
 * @property {string} topic empty for the disk
 * @property {string} [group]
 * @property {string} text
 * @property {string} advice
 * @property {number} [records]
 * @property {string} [reason]
 * @property {BrokerRecord?} [record]
 */

/**
 * @typedef {object} RecordStatus
 * @property {string} id
 * @property {string} state
 * @property {number?} partition
 * @property {number?} offset
 * @property {string?} due
 * @property {GroupRecordStatus[]} groups
 * @property {string} topic
 * @property {BrokerRecord?} record
 * @property {string} [text] why there is no record
 */

/**
 * @typedef {object} GroupRecordStatus
 * @property {string} name
 * @property {string} state
 * @property {number} [attempt]
 * @property {string} [reason]
 * @property {number} [delivery]
 * @property {string} [waits_for]
 * @property {number} [offset]
 * @property {{offset: number, id?: string, rests_until?: string}} [head]
 * @property {string} [text]
 */

/** @typedef {Omit<BrokerRecord, "payload" | "size">} RecordOutline what a search by id knows of a record */
/** @typedef {{time: string, title: string, read_only: boolean, topics: Topic[], problems: Problem[]}} Overview */
/** @typedef {{records: BrokerRecord[], next: string, cut?: boolean}} List */
/** @typedef {{count: number, distinct: number, reasons: {reason: string, count: number}[]}} Tally of dead letters */
/** @typedef {{search: string, matches: {topic: string, record: RecordStatus}[], others: string[]}} SearchResult */
/** @typedef {Record<string, string | undefined>} Query */

// The program gives up after 5 and 30 seconds, and says why. These limits are for a program that is silent.
const TIMEOUT = { short: 8000, long: 35_000 };
const TOKEN_KEY = `eventbroker token ${location.pathname}`;

let token = "";
let isTokenNew = false; // whether the token is from a link, and the program has not accepted it yet

class RequestError extends Error {
  /**
   * @param {number} status 0 if the program has not answered
   * @param {string} message
   */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** @param {Query} query */
const encode = (query) =>
  String(new URLSearchParams(Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []))));

// takeToken removes the token from the address, so that a copied link does not have it.
function takeToken() {
  const { token: given, ...rest } = currentRoute();
  if (!given) return;
  history.replaceState(null, "", address(rest));
  [token, isTokenNew] = [given, true];
}

// shareToken stores a new token for all tabs, or takes the stored one.
function shareToken() {
  try {
    if (isTokenNew) localStorage.setItem(TOKEN_KEY, token);
    token = localStorage.getItem(TOKEN_KEY) ?? token;
  } catch {
    // The browser forbids storage, so the token lasts until a reload.
  }
  isTokenNew = false;
}

/**
 * request returns the program's answer, or throws a RequestError.
 * @type {(method: "GET" | "POST", query: Query) => Promise<any>}
 */
async function request(method, query) {
  const sent = token;
  let response, text;
  try {
    response = await fetch(`${location.origin}${location.pathname}?${encode(query)}`, {
      method,
      headers: { "Eventbroker-Token": encodeURIComponent(sent) },
      redirect: "error",
      referrerPolicy: "same-origin", // with no-referrer, some browsers send the Origin "null"
      signal: AbortSignal.timeout(method === "POST" || query.api === "reasons" ? TIMEOUT.long : TIMEOUT.short),
    });
    text = await response.text();
  } catch {
    throw new RequestError(0, "the program does not answer");
  }
  if (!response.headers.get("Content-Type")?.startsWith("application/json")) {
    // The answer is from the check of the host, or from a proxy.
    throw response.status === 403 ? new RequestError(403, text.slice(0, 300)) : new RequestError(0, `status ${response.status}`);
  }
  // Only a token that works is stored. Otherwise an old link would lock the other tabs out.
  if (isTokenNew && sent === token && response.status !== 401) shareToken();
  if (!response.ok) throw new RequestError(response.status, JSON.parse(text).error);
  return JSON.parse(text);
}

/** @param {unknown} error */
const asRequestError = (error) => (error instanceof RequestError ? error : new RequestError(0, String(error)));
