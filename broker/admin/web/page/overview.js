// Shows the problems, and the topics with their groups.

const FEW_PROBLEMS = 4; // until the reader asks for more
const ROWS = 50; // groups on one page; a topic without groups counts as one

/** @type {Record<string, {word: string, tone: string, tab?: string}>} maps a kind of problem to its appearance */
const KINDS = {
  damaged: { word: "Damaged", tone: "bad" },
  disk_full: { word: "Disk full", tone: "bad" },
  suspects: { word: "Suspects", tone: "bad", tab: "pending" },
  stuck: { word: "Stuck", tone: "bad", tab: "pending" },
  window_full: { word: "Window full", tone: "bad", tab: "pending" },
  failing: { word: "Failing", tone: "bad", tab: "pending" },
  no_members: { word: "No members", tone: "bad", tab: "waiting" },
  full: { word: "Full", tone: "bad", tab: "waiting" },
  disk_nearly_full: { word: "Disk nearly full", tone: "warning" },
  nearly_full: { word: "Nearly full", tone: "warning" },
  dead_letters: { word: "Dead letters", tone: "warning", tab: "letters" },
  no_groups: { word: "No groups", tone: "warning" },
  behind: { word: "Behind", tone: "warning", tab: "waiting" },
};

/** @param {Problem} problem */
const kindOf = ({ kind }) => KINDS[kind] ?? { word: kind, tone: "warning" };

/**
 * problemFacts shows the record of a problem. Without a record, it shows what is known about the group.
 * @param {Problem} problem
 */
function problemFacts({ kind, topic, group, reason, record }) {
  const status = groupOf({ topic, group });
  const place = record && [placeOf(record), record.key && [", key ", code(record.key)]];
  const source = { api: kind === "dead_letters" ? "letters" : "pending", topic, group };
  const Payload = record && [payloadOf(record), Boolean(record.cut || record.headers?.length) && wholeButton(source, record)];
  if (kind === "dead_letters") {
    return facts({ Reasons: reasonsOf({ topic, group }, FEW_REASONS), "The first": place, Failed: record?.failed_at && moment(record.failed_at), Payload });
  }
  if (record) {
    const known = recordFacts(record, record.reason || reason);
    const members = record.member ? [] : (status?.members ?? []); // a record in a back-off has no member
    const Members = code(members.slice(0, 3).join(", ") + (members.length > 3 ? ", …" : ""));
    return facts({ Record: place, Members, ...known, Key: null, Headers: null, Sent: null, Payload });
  }
  return facts({
    Reason: reasonOf(reason),
    Oldest: status?.waiting_since && moment(status.waiting_since),
    "So far": status && `${number(status.acknowledged)} acknowledged, ${plural(status.failed, "failed attempt")}`,
  });
}

/** @type {(scope: Query, problem: Problem) => Child} */
function problemButtons(scope, { kind, record, records = 0 }) {
  if (kind === "dead_letters") return repairButtons(scope);
  if (kind === "stuck") return buttonRow(record && rejectButton(scope, record));
  if (kind !== "failing") return null;
  const pauseOrResume = groupOf(scope)?.paused_since ? resumeButton(scope) : pauseButton(scope);
  return buttonRow(record && retryButton(scope, record), records > 1 && retryAllButton(scope), record && rejectButton(scope, record), pauseOrResume);
}

/** @type {(problem: Problem, linked: boolean) => HTMLElement} */
function problemCard(problem, linked) {
  const { kind, topic, group, text, advice } = problem;
  const { word, tone, tab } = kindOf(problem);
  const name = group ? `${topic} / ${group}` : topic;
  const listed = kind === "dead_letters" && !linked && currentRoute().tab === "letters"; // the list below has the record
  const status = groupOf({ topic, group });
  const buttons = linked && group && problemButtons({ topic, group }, problem);
  return html(
    "article",
    { class: "card", "data-tone": tone, "data-key": `${kind} ${name}` },
    html("h3", {}, chip(tone, word), linked && topic && html("a", { href: address({ topic, group, tab }) }, name), status?.paused_since && chip("accent", "Paused")),
    html("p", { class: "text" }, text),
    !listed && problemFacts(problem),
    html("footer", {}, html("p", { class: "advice" }, advice), buttons),
  );
}

/**
 * problemCards always shows the first problem of each kind, so that many of one kind hide no other kind.
 * @type {(problems: Problem[], linked: boolean) => Child}
 */
function problemCards(problems, linked) {
  const firsts = problems.filter(({ kind }, i) => kind !== problems[i - 1]?.kind); // they are sorted by kind
  const chosen = new Set([...new Set([...firsts, ...problems])].slice(0, Math.max(state.problems, firsts.length)));
  const shown = problems.filter((problem) => chosen.has(problem));
  const rest = problems.length - shown.length;
  const more = () => {
    state.problems = shown.length + ROWS;
    render();
  };
  return html(
    "section",
    { class: "problems", "aria-label": "Problems" },
    shown.map((problem) => problemCard(problem, linked)),
    rest > 0 && button(rest > ROWS ? `Show ${ROWS} of ${number(rest)} more problems` : `Show ${plural(rest, "more problem")}`, more),
  );
}

/**
 * delayedOf counts the delayed records, and says when the first is due. It is empty if the topic has none.
 * @param {Topic} topic
 */
function delayedOf({ delayed, next_due: due }) {
  if (!due) return "";
  return `${number(delayed)} delayed (${age(due) >= 0 ? `first overdue by ${duration(age(due))}` : `next in ${duration(-age(due))}`})`;
}

const QUEUED = "Records that some group has not settled. A lag also counts redelivered dead letters.";

/** @type {(topic: Topic) => Child} */
const topicSummary = (topic) =>
  [
    plural(topic.partitions, "partition"),
    topic.full > 0 && `${number(topic.full)} full`,
    topic.blocked.by_bytes > 0 && `${number(topic.blocked.by_bytes)} blocked by max_bytes`,
    topic.blocked.by_batch > 0 && `${number(topic.blocked.by_batch)} reserved for a batch`,
    html("span", { title: QUEUED }, `${number(topic.queued)} queued`),
    topic.history && `${number(topic.history.records)} in the history`,
    topic.history_cut && `history cut short ${duration(age(topic.history_cut.time))} ago`,
    delayedOf(topic),
    `${number(topic.sent)} sent`,
    !!topic.duplicates && `${plural(topic.duplicates, "duplicate")} dropped`,
    !!topic.ids && `${plural(topic.ids, "id")} remembered`,
  ]
    .filter(Boolean)
    .map((part, i) => [i > 0 && " · ", part]);

/**
 * oldestOf returns the longest wait of a record for the group. A record from publish has no time.
 * @param {Group} group
 */
const oldestOf = ({ waiting_since: since, lag, replaying }) => (since ? duration(age(since)) : lag > 0 && !replaying ? "unknown" : "–");

/** @param {Group} group */
const stateChips = ({ paused_since: since, replaying }) => [since && chip("accent", `Paused for ${duration(age(since))}`), replaying && chip("plain", "Replaying")];

const COLUMNS = ["Lag", "Rate", "Oldest", "Members", "In flight", "Dead letters"];

/** @type {(topic: Topic, group: Group, problems: Problem[]) => HTMLElement} */
function groupRow(topic, group, problems) {
  const list = samplesOf(topic, group);
  const route = { topic: topic.name, group: group.name };
  const worst = problems.find((problem) => problem.topic === topic.name && problem.group === group.name);
  const dead = html("a", { href: address({ ...route, tab: "letters" }), "data-tone": "warning" }, number(group.dead_letters));
  const cells = [
    html("div", { class: "trend" }, html("span", {}, number(group.lag)), lagChart(list).picture),
    html("div", { class: "trend" }, html("span", {}, currentRate(list, "acknowledged")), rateChart(list).picture),
    oldestOf(group),
    number(group.members.length),
    number(group.in_flight),
    group.dead_letters > 0 ? dead : "0",
  ];
  return html(
    "tr",
    { class: "group", "data-key": group.name },
    html("th", { scope: "row" }, html("a", { href: address(route) }, group.name), stateChips(group), worst && chip(kindOf(worst).tone, kindOf(worst).word)),
    cells.map((cell, i) => html("td", { "data-label": COLUMNS[i] }, cell)),
  );
}

/**
 * groupTable shows a page of the groups whose names match the route's search.
 * @type {(topics: Topic[], problems: Problem[], route: Query) => Child}
 */
function groupTable(topics, problems, route) {
  const words = (route.search ?? "").toLowerCase().split(/[ /]/);
  const rows = topics
    .flatMap((topic) => (topic.groups.length > 0 ? topic.groups : [null]).map((group) => ({ topic, group })))
    .filter(({ topic, group }) => words.every((word) => `${topic.name} ${group?.name ?? ""}`.toLowerCase().includes(word)));
  if (rows.length === 0) return noNameMatches(route);
  const first = Number(route.pages?.split(",").at(-1)) || 0;
  const page = rows.slice(first, first + ROWS);
  const wide = { colspan: COLUMNS.length + 1 };
  const body = (/** @type {Topic} */ topic) =>
    html(
      "tbody",
      { "data-key": topic.name },
      html(
        "tr",
        { class: "topic" },
        html("th", { ...wide, scope: "rowgroup" }, html("a", { href: address({ topic: topic.name }) }, topic.name), html("span", { class: "faint" }, topicSummary(topic))),
      ),
      page
        .filter((row) => row.topic === topic)
        .map(({ group }) => (group ? groupRow(topic, group, problems) : html("tr", {}, html("td", { ...wide, class: "none faint" }, "No group reads this topic.")))),
    );
  const head = html("thead", {}, html("tr", {}, ["Topic and group", ...COLUMNS].map((name) => html("th", { scope: "col" }, name))));
  return [
    html("table", {}, head, [...new Set(page.map((row) => row.topic))].map(body)),
    pager(route, first + ROWS < rows.length ? String(first + ROWS) : ""),
  ];
}

/**
 * searchField edits the part of the route that has this name.
 * @type {(route: Query, name: string, label: string) => HTMLElement}
 */
const searchField = (route, name, label) =>
  html("input", { type: "search", name, value: route[name] ?? "", placeholder: label, "aria-label": label, maxlength: 256, autocomplete: "off" });

/** @type {(overview: Overview, route: Query) => Child} */
function overviewPage({ topics, problems }, route) {
  if (topics.length === 0) {
    return [
      html("h1", {}, "No topics yet"),
      problems.length > 0 && problemCards(problems, true),
      emptyState("This broker is empty", "A topic appears here as soon as a program or ", code("eventbroker create"), " creates it."),
    ];
  }
  const groups = topics.flatMap((topic) => topic.groups);
  const sum = (/** @type {"lag" | "in_flight" | "dead_letters"} */ field) => groups.reduce((total, group) => total + group[field], 0);
  const delayed = topics.reduce((total, topic) => total + topic.delayed, 0);
  const paused = groups.filter((group) => group.paused_since).length;
  const calm = paused > 0 ? "accent" : "good";
  const tone = problems.length === 0 ? calm : problems.some((problem) => kindOf(problem).tone === "bad") ? "bad" : "warning";
  const heading = [problems.length > 0 && plural(problems.length, "problem"), paused > 0 && plural(paused, "paused group")].filter(Boolean).join(", ");
  const totals = [
    plural(topics.length, "topic"),
    plural(groups.length, "group"),
    `a lag of ${number(sum("lag"))}`,
    ...(delayed > 0 ? [`${number(delayed)} delayed`] : []),
    `${number(sum("in_flight"))} in flight`,
    plural(sum("dead_letters"), "dead letter"),
  ];
  return [
    html("div", { class: "heading" }, html("h1", { "data-tone": tone }, heading || "Nothing is stuck"), searchField(route, "search", "Search topics, groups and ids")),
    html("p", { class: "totals" }, totals.join(" · ")),
    // The results of a search come first, so the cards make way.
    !route.search?.trim() && [problemCards(problems, true), pausedCards(topics.flatMap((topic) => topic.groups.map((group) => ({ topic, group }))), true)],
    html(
      "section",
      { class: "topics" },
      idMatches(route),
      !route.search?.trim() && html("div", { class: "tools" }, html("h2", {}, "Topics and groups")),
      groupTable(topics, problems, route),
    ),
  ];
}
