// Finds the record with an id, and forgets ids.

/** @type {Record<string, [tone: string, meaning: string]>} maps the state of a record to its appearance */
const STATES = {
  delayed: ["plain", "It has not entered its partition."],
  waiting: ["plain", "It waits for a worker, or behind an earlier record."],
  running: ["accent", "It is in flight: a member has it."],
  retrying: ["warning", "It has failed, and gets another attempt."],
  dead_letter: ["bad", "It was rejected, or its last attempt has failed."],
  dropped: ["warning", "It was cancelled, discarded or skipped, or the group was added later. To send it again, forget its id, or send with the option latest."],
  handled: ["good", "The group has acknowledged it."],
  unknown: ["plain", "The topic no longer knows."],
};
const OUTDATED = "A later record took the id of this outdated dead letter.";

/** @type {(topic: string, id: string) => Promise<void>} */
function forget(topic, id) {
  const effect = "The next send with this id is no duplicate, so every group gets its record. The earlier record stays as it is.";
  const details = [facts({ Topic: topic, Id: code(id) }), html("p", {}, effect)];
  return change(
    "forget",
    async () => ((await ask("Forget this id?", details, "Forget the id", true)) ? { topic, id } : null),
    (count) => ["good", count > 0 ? "Forgot 1 id." : "Nothing was changed: the topic did not remember the id."],
  );
}

/** @param {string} name */
const stateChip = (name) => chip(STATES[name]?.[0] ?? "plain", name.replace("_", " "));

/** @type {(scope: Query, state: string, record: RecordOutline) => Child} */
function stateButtons(scope, state, record) {
  if (state === "dead_letter") return repairButtons(scope, record);
  return (state === "retrying" || state === "running") && buttonRow(rejectButton(scope, record));
}

/** @type {(topic: string, found: RecordStatus, group: RecordStatus["groups"][number]) => HTMLElement} */
function groupState(topic, { id, partition, offset }, { name, state, attempt, reason, delivery }) {
  const record = partition !== null && offset !== null && { id, partition, offset, attempt, reason, delivery };
  const tab = state === "dead_letter" ? "letters" : state === "waiting" ? "waiting" : "pending";
  return html(
    "li",
    { "data-key": name },
    html("a", { href: address({ topic, group: name, tab }) }, name),
    " ",
    stateChip(state),
    " ",
    html("span", { class: "faint" }, state === "unknown" && delivery ? OUTDATED : STATES[state]?.[1]),
    html(
      "div",
      { class: "progress" },
      facts({ Attempts: record && failedAttempts(record), Reason: reasonOf(reason) }),
      record && stateButtons({ topic, group: name }, state, record),
    ),
  );
}

/** @type {(topic: string, found: RecordStatus) => Child} */
function foundRecord(topic, found) {
  const { id, state, partition, offset, due, groups } = found;
  if (partition === null) return emptyState("This id is unknown", "It was never sent to this topic, or the topic has forgotten it.");
  const place = `partition ${partition}, ${offset !== null ? `offset ${offset}` : state === "delayed" ? "delayed" : "cancelled"}`;
  const buttons =
    state === "delayed" // the broker refuses to forget the id of a delayed record
      ? delayedButtons(topic, { id, due: due ?? undefined })
      : buttonRow(button("Forget id…", () => forget(topic, id), { class: "discard" }));
  return [
    html("div", { class: "found" }, facts({ Id: code(id), State: stateChip(state), Record: place, Due: due && moment(due) }), buttons),
    groups.length > 0 && html("ul", { class: "members" }, groups.map((group) => groupState(topic, found, group))),
  ];
}

/** @type {(topic: Topic, route: Query) => Child} */
function findTab(topic, route) {
  const { list } = state;
  const result = () => {
    if (!route.id) return emptyState("Type an id", "The topic finds a record while it remembers the id, and a dead letter as long as that exists.");
    if (list instanceof RequestError) return emptyState("The record cannot be shown", visible(list.message));
    // While the reader types, the answer may belong to an earlier text.
    return list && "id" in list && list.id.trim() === route.id.trim() ? foundRecord(topic.name, list) : emptyState("Loading…");
  };
  return [html("div", { class: "tools" }, searchField(route, "id", "The whole id of a record")), result()];
}

/**
 * matchesOf returns the records whose id is the route's search, or null until they have arrived.
 * @param {Query} route
 */
function matchesOf(route) {
  const { list } = state;
  return list && "matches" in list && list.search === route.search?.trim() ? list.matches : null;
}

/** @type {(route: Query) => Child} */
function idMatches(route) {
  if (route.search && state.list instanceof RequestError) return emptyState("The ids cannot be searched", visible(state.list.message));
  return matchesOf(route)?.map(({ topic, record }) => {
    const link = html("a", { href: address({ topic, tab: "find", id: record.id }) }, topic);
    return html("section", { class: "list match", "data-key": topic }, html("h3", {}, "A record in ", link), foundRecord(topic, record));
  });
}

/** @type {(route: Query) => Child} */
function noNameMatches(route) {
  const matches = matchesOf(route);
  if (!matches) return emptyState("No topic or group matches", state.list instanceof RequestError ? "" : "Looking for a record with this id…");
  return matches.length === 0 && emptyState("No topic, group or id matches", "Search for a part of a name, or for a whole id. Topics forget the ids of settled records after a while.");
}
