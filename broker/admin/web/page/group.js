// Shows one group, or one topic, with its records.

const MEMBERS = 50; // on one page

/**
 * tabOf returns the list that the route of a group shows. By default this is the list of the group's worst problem.
 * @type {(overview: Overview, route: Query) => string}
 */
function tabOf({ problems }, { topic, group, tab = "" }) {
  if (["pending", "waiting", "letters", "members"].includes(tab)) return tab;
  const worst = problems.find((problem) => problem.topic === topic && problem.group === group);
  return (worst && kindOf(worst).tab) ?? "pending";
}

/** @type {(scope: Query, record: BrokerRecord) => HTMLElement} */
function pendingRow(scope, record) {
  const { member, since, attempt = 1 } = record;
  const status = member ? `${member}${since ? ` · for ${duration(age(since))}` : ""}` : "waits for a retry";
  const reason = record.reason && html("span", { class: "reason" }, visible(record.reason));
  const buttons = buttonRow(retryButton(scope, record), rejectButton(scope, record));
  return recordRow(record, [reason, attempt > 1 && chip("warning", plural(attempt - 1, "failed attempt")), status], buttons);
}

/** @param {BrokerRecord} record */
const waitingRow = (record) => recordRow(record, record.time ? `${duration(age(record.time))} old` : "age unknown", null);

/** @type {(route: Query, record: BrokerRecord) => HTMLElement} */
function letterRow({ topic, group }, record) {
  const reason = record.reason ? html("span", { class: "reason" }, visible(record.reason)) : "no reason";
  const when = record.failed_at && html("span", { class: "when" }, `${duration(age(record.failed_at))} ago`);
  return recordRow(record, [reason, when], repairButtons({ topic, group }, record));
}

/** @type {(topic: Topic, route: Query) => Child} */
function delayedList(topic, route) {
  const row = (/** @type {BrokerRecord} */ record) => {
    const late = age(record.due ?? "");
    const status = late >= 0 ? chip("warning", `overdue by ${duration(late)}`) : `due in ${duration(-late)}`;
    return recordRow(record, status, delayedButtons(topic.name, record));
  };
  const all = topic.delayed > 0 && buttonRow(button("All due now…", () => endDelays(topic)));
  return [
    all && html("div", { class: "tools" }, all),
    recordList(route, row, emptyState("No delayed records", "A record that is sent with a delay waits here until it enters its partition.")),
  ];
}

/** @type {(topic: Topic, route: Query) => Child} */
function waitingList(topic, route) {
  const link = (/** @type {number} */ partition) =>
    html(
      "a",
      { class: "button", href: address({ ...route, pages: "", partition: String(partition) }), "aria-current": Number(route.partition ?? 0) === partition && "true" },
      String(partition),
    );
  const partitions = Array.from({ length: topic.partitions }, (_, partition) => link(partition));
  const again = topic.groups.find(({ name }) => name === route.group)?.redeliveries ?? 0;
  const delayed = topic.delayed > 0 && html("a", { href: address({ topic: topic.name, tab: "delayed" }) }, delayedOf(topic));
  const redelivered = again > 0 && `${plural(again, "dead letter")} to be delivered again`;
  const unlisted = delayed || redelivered;
  const empty = Number(route.partition) || unlisted
    ? emptyState(Number(route.partition) ? `No records from partition ${route.partition} on` : "No records to list")
    : route.group
      ? emptyState("No lag", "The group has settled every record of the topic.")
      : emptyState("No queued records", "A record is queued until each group has settled it.");
  return [
    topic.partitions > 1 && html("nav", { class: "partitions", "aria-label": "Partitions" }, html("span", { class: "faint" }, "From partition"), partitions),
    unlisted && html("p", { class: "totals unlisted" }, "Not listed: ", delayed, delayed && redelivered && " · ", redelivered),
    recordList(route, waitingRow, empty),
  ];
}

/** @type {(group: Group, route: Query) => Child} */
function letterList(group, route) {
  const scope = letterScope(route);
  const row = (/** @type {BrokerRecord} */ record) => letterRow(route, record);
  const none = emptyState("No dead letters", "A record arrives here when a worker rejects it, or when its last attempt fails.");
  if (group.dead_letters === 0 && !route.reason && !route.exact) return recordList(route, row, none);
  const hint = scope.exact ? "" : "The filter looks for the text anywhere in the reason. It ignores case and extra white space.";
  const field = searchField(scope.exact ? {} : route, "reason", "Filter by reason");
  const all = isFiltered(scope) && html("a", { class: "all", href: address({ topic: route.topic, group: route.group, tab: "letters" }) }, "Show all reasons");
  return [
    html("div", { class: "tools" }, field, all, repairButtons(scope)),
    reasonsOf(scope, Infinity),
    recordList(route, row, isFiltered(scope) ? emptyState("No dead letter has this reason", hint) : none),
  ];
}

/** @type {(group: Group, route: Query) => Child} */
function memberList({ members }, route) {
  if (members.length === 0) return emptyState("No members", "Start a worker for this group. It appears here when it joins.");
  const first = Number(route.pages?.split(",").at(-1)) || 0;
  const rows = members.slice(first, first + MEMBERS).map((name) => html("li", { "data-key": name }, code(name)));
  return [html("ul", { class: "members" }, rows), pager(route, first + MEMBERS < members.length ? String(first + MEMBERS) : "")];
}

/** @type {(name: string, value: Child, drawn: {picture: SVGElement, caption: string}) => HTMLElement} */
const figure = (name, value, { picture, caption }) =>
  html("figure", {}, html("figcaption", {}, html("span", {}, name), html("span", { class: "faint" }, caption)), html("p", {}, value), picture);

/** @type {(topic: Topic, group: Group) => HTMLElement} */
function figures(topic, group) {
  const list = samplesOf(topic, group);
  const wait = group.replaying ? "replays the history" : group.waiting_since ? `the longest wait is ${oldestOf(group)}` : "age unknown";
  const lag = [html("b", {}, number(group.lag)), group.lag > 0 && wait];
  /** @type {(counter: "acknowledged" | "failed", tone: string) => Leaf[]} */
  const rateOf = (counter, tone) => [html("b", { "data-tone": rates(list, counter).at(-1)?.value ? tone : "plain" }, currentRate(list, counter)), counter];
  const rate = [rateOf("acknowledged", "good"), rateOf("failed", "bad")];
  return html("div", { class: "figures" }, figure("Lag", lag, lagChart(list)), figure("Rate", rate, rateChart(list)));
}

/**
 * tabbed shows the list of the current tab, below the links to all tabs. A tab has a name, perhaps a count, and a list.
 * @type {(route: Query, current: string, tabs: Record<string, [string, string, () => Child]>) => Child}
 */
function tabbed({ topic, group }, current, tabs) {
  const links = Object.entries(tabs).map(([tab, [name, count]]) =>
    html("a", { href: address({ topic, group, tab }), "aria-current": tab === current && "page" }, name, count && [" ", chip("plain", count)]),
  );
  return [html("nav", { class: "tabs", "aria-label": "Lists" }, links), html("section", { class: "list", "data-key": current }, tabs[current][2]())];
}

/** @type {(topic: Topic) => Child} */
function historyFacts({ history, history_cut: cut }) {
  if (!history) return null;
  const limits = [history.duration_ms > 0 && exactDuration(history.duration_ms), history.max_bytes > 0 && plural(history.max_bytes, "byte")];
  return facts({
    History: `${plural(history.records, "settled record")}, ${plural(history.bytes, "byte")}`,
    Since: history.since && moment(history.since),
    Limits: limits.filter(Boolean).join(", ") || "turned off; a group still needs these records",
    "Cut short": cut && [moment(cut.time), `. ${cut.text} ${cut.advice}`],
  });
}

/** @type {(topic: Topic, route: Query) => Child} */
const topicLists = (topic, route) =>
  tabbed(route, route.tab === "delayed" || route.tab === "find" ? route.tab : "waiting", {
    waiting: [topic.history ? "History and queued" : "Queued", number(Math.max(topic.queued, topic.retained + (topic.history?.records ?? 0))), () => waitingList(topic, route)],
    delayed: ["Delayed", number(topic.delayed), () => delayedList(topic, route)],
    find: ["Find an id", "", () => findTab(topic, route)],
  });

/** @type {(topic: Topic, group: Group, route: Query) => Child} */
function groupLists(topic, group, route) {
  const idle = emptyState("No record is in flight", "Records appear here while a worker has them, or while they wait for another attempt.");
  const row = (/** @type {BrokerRecord} */ record) => pendingRow({ topic: topic.name, group: group.name }, record);
  const scope = letterScope(route);
  const count = route.tab === "letters" ? coveredBy(scope) : group.dead_letters;
  const matching = route.tab === "letters" && isFiltered(scope) ? `${count === undefined ? "…" : number(count)} of ` : "";
  return tabbed(route, route.tab ?? "pending", {
    pending: ["In flight", number(group.in_flight) + (group.retrying > 0 ? ` · ${number(group.retrying)} retrying` : ""), () => recordList(route, row, idle)],
    waiting: ["Lag", number(group.lag), () => waitingList(topic, route)],
    letters: ["Dead letters", matching + number(group.dead_letters), () => letterList(group, route)],
    members: ["Members", number(group.members.length), () => memberList(group, route)],
  });
}

/** @type {(overview: Overview, route: Query) => Child} */
function detailPage(overview, route) {
  const topic = overview.topics.find(({ name }) => name === route.topic);
  const group = topic?.groups.find(({ name }) => name === route.group);
  if (!topic || (route.group && !group)) {
    const missing = topic ? `group “${route.group}”` : `topic “${route.topic}”`;
    return emptyState(`The ${visible(missing)} does not exist`, "It may have been deleted. ", html("a", { href: "#" }, "Show all topics"));
  }
  const problems = overview.problems.filter((problem) => (group ? problem.topic === topic.name && problem.group === group.name : [topic.name, ""].includes(problem.topic)));
  const crumbs = html(
    "nav",
    { class: "crumbs", "aria-label": "Breadcrumb" },
    html("a", { href: "#" }, "All topics"),
    group && [" / ", html("a", { href: address({ topic: topic.name }) }, topic.name)],
  );
  if (!group) {
    return [
      crumbs,
      html("h1", {}, topic.name),
      html("p", { class: "totals" }, topicSummary(topic), ` · room for ${number(topic.capacity)} in each partition`),
      historyFacts(topic),
      problemCards(problems, true),
      pausedCards(topic.groups.map((group) => ({ topic, group })), true),
      html("p", { class: "groups" }, html("a", { href: address({ search: topic.name }) }, `Show ${plural(topic.groups.length, "group")}`)),
      topicLists(topic, route),
    ];
  }
  return [
    crumbs,
    html("div", { class: "heading" }, html("h1", {}, group.name), groupButtons({ topic: topic.name, group: group.name }, group)),
    html("p", { class: "totals" }, `ordered by ${group.order} · ${number(group.acknowledged)} acknowledged · ${plural(group.failed, "failed attempt")}`),
    pausedCards([{ topic, group }], false),
    problemCards(problems, false),
    figures(topic, group),
    problems.length === 0 && group.failed_at && facts({ "Last failure": moment(group.failed_at), Reason: reasonOf(group.reason) }),
    groupLists(topic, group, route),
  ];
}
