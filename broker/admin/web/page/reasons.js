// Counts dead letters by their reason, and shows the counts.

const FEW_REASONS = 3; // on a card
const COUNT_LIFE = 60_000; // milliseconds after which a count is repeated, although its group looks unchanged

/**
 * @typedef {object} Count
 * @property {Tally | RequestError} answer
 * @property {string} version of the group when it was counted
 * @property {number} total the group's dead letters at that time
 * @property {number} time when the answer has arrived
 * @property {number} due when a routine refresh may count again
 */

/** @type {Map<string, Count>} maps the encoded scope to its latest count */
const counts = new Map();

/** @type {Map<string, Query>} maps the encoded scope to the scope, for each count that the page shows */
const shownCounts = new Map();

let counting = false;

/** @param {Group} group */
const versionOf = (group) => `${group.dead_letters} ${group.failed} ${group.redeliveries}`;

/**
 * letterScope returns the part of a route that selects dead letters. White space alone is no filter.
 * @type {(route: Query) => Query}
 */
const letterScope = ({ topic, group, reason, exact }) => (exact || reason?.trim() ? { topic, group, reason, exact } : { topic, group });

/** @param {Query} scope */
const isFiltered = ({ reason, exact }) => Boolean(reason || exact);

/**
 * tallyOf returns the latest tally of a scope, or null. It also notes that the page shows this scope.
 * @type {(scope: Query) => Tally | null}
 */
function tallyOf(scope) {
  shownCounts.set(encode(scope), scope);
  const answer = counts.get(encode(scope))?.answer;
  return !answer || answer instanceof RequestError ? null : answer;
}

/**
 * coveredBy returns the number of dead letters in a scope, if it is known.
 * @param {Query} scope
 */
const coveredBy = (scope) => (isFiltered(scope) ? tallyOf(scope)?.count : groupOf(scope)?.dead_letters);

/**
 * countReasons renews the counts that the page shows. A count reads all dead letters of a group, so one runs at a
 * time, and only if the group has changed. Routine refreshes also wait between two counts.
 * @param {boolean} routine
 */
async function countReasons(routine) {
  if (counting) return;
  counting = true;
  for (const key of counts.keys()) if (!shownCounts.has(key)) counts.delete(key);
  const done = new Set();
  // The route may change during a count, so each round looks at the scopes that are shown then.
  for (let next; (next = [...shownCounts].find(([key]) => !done.has(key))); ) {
    const [key, scope] = next;
    done.add(key);
    const [group, old, start] = [groupOf(scope), counts.get(key), Date.now()];
    if (!group) continue;
    const version = versionOf(group);
    const isCurrent = old?.version === version && start - old.time < COUNT_LIFE && !(old.answer instanceof RequestError);
    if (isCurrent || (old && routine && start < old.due)) continue;
    const answer = await request("GET", { api: "reasons", ...scope }).catch(asRequestError);
    counts.set(key, { answer, version, total: group.dead_letters, time: Date.now(), due: dueAfter(start) });
    render();
  }
  counting = false;
}

/**
 * reasonList shows the most frequent reasons with their counts, and sums up the others. With a scope, each reason is a
 * link to its dead letters.
 * @type {(tally: Tally, most: number, scope?: Query) => HTMLElement}
 */
function reasonList({ count, distinct, reasons }, most, scope) {
  const shown = reasons.slice(0, most);
  const row = (/** @type {Tally["reasons"][number]} */ { reason, count }) => {
    const text = reason ? html("span", { class: "reason", title: visible(reason) }, visible(reason)) : html("i", {}, "no reason");
    const href = scope && address({ topic: scope.topic, group: scope.group, tab: "letters", reason, exact: "true" });
    return html("li", { "data-key": `=${reason}` }, html("b", {}, number(count)), " ", href ? html("a", { href }, text) : text);
  };
  const rest = shown.reduce((left, reason) => left - reason.count, count);
  const others = rest > 0 && html("li", {}, html("b", {}, number(rest)), " ", html("i", {}, `with ${plural(distinct - shown.length, "other reason")}`));
  return html("div", { class: "reasons" }, html("ul", {}, shown.map(row)), others && html("ul", {}, others));
}

/**
 * reasonsOf shows the reasons of the dead letters in the scope, or why it cannot.
 * @type {(scope: Query, most: number) => Child}
 */
function reasonsOf(scope, most) {
  const [tally, count] = [tallyOf(scope), counts.get(encode(scope))];
  const remark = (/** @type {string} */ text) => html("p", { class: "faint" }, text);
  if (count?.answer instanceof RequestError) return remark(`The reasons cannot be counted: ${visible(count.answer.message)}.`);
  if (!tally || !count) return remark("Counting the reasons…");
  const isCheap = count.due - count.time < INTERVAL; // then this refresh renews it, and a remark would only flicker
  const isOld = !isCheap && count.total !== groupOf(scope)?.dead_letters;
  return [tally.count > 0 && reasonList(tally, most, scope), isOld && remark(`Counted when the group had ${plural(count.total, "dead letter")}.`)];
}
