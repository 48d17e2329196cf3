// Finds the record with an id, and forgets ids.

/** @type {Record<string, [tone: string, meaning?: string]>} maps the state of a record to its appearance */
const STATES = {
  delayed: ["plain"],
  waiting: ["plain"],
  running: ["accent"],
  retrying: ["warning"],
  dead_letter: ["bad", "It was rejected, or its last attempt has failed."],
  dropped: ["warning", "It was cancelled, discarded or skipped. To send it again, forget its id, or send with the option latest."],
  handled: ["good", "The group has acknowledged it."],
  unknown: ["plain", "The topic no longer knows."],
};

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

/** @type {(topic: string, id: string, text: string) => HTMLElement} */
const findLink = (topic, id, text) => html("a", { href: address({ topic, tab: "find", id }) }, text);

/** @type {(scope: Query, group: GroupRecordStatus, record: RecordOutline) => Child} */
function stateButtons(scope, { state, waits_for }, record) {
  if (state === "dead_letter") return repairButtons(scope, record);
  return buttonRow(
    waits_for === "pause" && resumeButton(scope),
    waits_for === "backoff" && retryButton(scope, record),
    (state === "retrying" || state === "running") && rejectButton(scope, record),
  );
}

/** @type {(found: RecordStatus, group: GroupRecordStatus) => HTMLElement} */
function groupState({ topic, id, partition, offset }, group) {
  const { name, state, attempt, reason, delivery, waits_for, head, text } = group;
  const record = partition !== null && offset !== null && { id, partition, offset: group.offset ?? offset, attempt, reason, delivery, rests_until: head?.rests_until };
  const tab = state === "dead_letter" ? "letters" : state === "waiting" && ["pause", "worker"].includes(waits_for ?? "") ? "waiting" : "pending";
  const blocker = head?.id !== id && head?.id;
  return html(
    "li",
    { "data-key": name },
    html("a", { href: address({ topic, group: name, tab }) }, name),
    " ",
    stateChip(state),
    " ",
    html("span", { class: text ? "why" : "faint" }, text ? visible(text) : STATES[state]?.[1]),
    html(
      "div",
      { class: "progress" },
      facts({ Behind: blocker && findLink(topic, blocker, visible(blocker)), Attempts: record && failedAttempts(record), Reason: reasonOf(reason) }),
      record && stateButtons({ topic, group: name }, group, record),
    ),
  );
}

/**
 * historyHint links to the lists of the topics that may still have a record whose id they have forgotten.
 * @param {Topic[]} topics
 */
function historyHint(topics) {
  const links = topics.filter(({ history }) => history?.records).map(({ name }) => [" ", html("a", { href: address({ topic: name, tab: "waiting" }) }, name)]);
  return links.length > 0 && [" Look in the history of:", links];
}

/** @type {(found: RecordStatus) => Child} */
function foundRecord(found) {
  const { topic, id, state, partition, offset, due, groups, record, text } = found;
  const place = `partition ${partition}, ${offset !== null ? `offset ${offset}` : state === "delayed" ? "delayed" : "cancelled"}`;
  const buttons =
    state === "delayed" // the broker refuses to forget the id of a delayed record
      ? delayedButtons(topic, { id, due: due ?? undefined })
      : buttonRow(button("Forget id…", () => forget(topic, id), { class: "discard" }));
  const content = record
    ? { ...recordFacts(record), Id: null, Payload: [payloadOf(record), record.cut && wholeButton({ api: "find", topic }, record)] }
    : { Payload: html("span", { class: "faint" }, text) };
  return [
    html("div", { class: "found" }, facts({ Id: code(id), State: stateChip(state), Record: place }), buttons),
    groups.length > 0 && html("ul", { class: "members" }, groups.map((group) => groupState(found, group))),
    html("div", { class: "found-content" }, facts(content)),
  ];
}

/** @type {(topic: Topic, route: Query) => Child} */
function findTab(topic, route) {
  const { list } = state;
  const result = () => {
    if (!route.id) return emptyState("Type an id", "The topic finds a record while it remembers the id, and a dead letter as long as that exists.");
    if (list instanceof RequestError) return emptyState("The record cannot be shown", visible(list.message));
    // While the reader types, the answer may belong to an earlier text.
    if (!list || !("id" in list) || list.id.trim() !== route.id.trim()) return emptyState("Loading…");
    return list.partition === null ? emptyState("This id is unknown", list.text, historyHint([topic])) : foundRecord(list);
  };
  return [html("div", { class: "tools" }, searchField(route, "id", "The whole id of a record")), result()];
}

/**
 * searchResultOf returns the records whose id is the route's search, or null until they have arrived.
 * @param {Query} route
 */
function searchResultOf(route) {
  const { list } = state;
  return list && "matches" in list && list.search === route.search?.trim() ? list : null;
}

/** @type {(route: Query) => Child} */
function idMatches(route) {
  if (route.search && state.list instanceof RequestError) return emptyState("The ids cannot be searched", visible(state.list.message));
  const result = searchResultOf(route);
  if (!result) return null;
  const { search, matches, others } = result;
  const links = others.map((topic) => [" ", findLink(topic, search, topic)]);
  return [
    others.length > 0 && html("p", { class: "others" }, `${plural(matches.length + others.length, "topic")} have this id. Not shown below:`, links),
    matches.map(({ topic, record }) =>
      html("section", { class: "list match", "data-key": topic }, html("h3", {}, "A record in ", findLink(topic, search, topic)), foundRecord(record)),
    ),
  ];
}

/** @type {(route: Query) => Child} */
function noNameMatches(route) {
  const result = searchResultOf(route);
  if (!result) return emptyState("No topic or group matches", state.list instanceof RequestError ? "" : "Looking for a record with this id…");
  const advice = "Search for a part of a name, or for a whole id. A topic forgets the id of a settled record when its id window is over.";
  return result.matches.length === 0 && emptyState("No topic, group or id matches", advice, historyHint(state.overview?.topics ?? []));
}
