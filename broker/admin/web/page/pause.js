// Pauses and resumes groups, shows the paused ones, and ends back-offs.

/** @param {Query} scope */
const nameOf = ({ topic, group }) => `${topic} / ${group}`;

/** @type {(scope: Query) => Promise<void>} */
function pause(scope) {
  const effect = "No worker gets a record until you resume the group. Running handlers finish. Records pile up, so a partition may become full.";
  return change(
    "pause",
    async () => ((await ask(`Pause ${nameOf(scope)}?`, html("p", {}, effect), "Pause the group", false)) ? scope : null),
    (count) => ["good", count > 0 ? `Paused ${nameOf(scope)}.` : "Nothing was changed: the group was paused already."],
  );
}

/** @type {(scope: Query) => Promise<void>} */
const resume = (scope) =>
  change(
    "resume",
    async () => scope,
    (count) => ["good", count > 0 ? `Resumed ${nameOf(scope)}.` : "Nothing was changed: the group was not paused."],
  );

/** @type {(scope: Query) => Promise<void>} */
const retry = (scope) =>
  change(
    "retry",
    async () => scope,
    (count) => ["good", count > 0 ? `Ended ${plural(count, "back-off")}.` : "Nothing was changed: there was no back-off to end."],
  );

/** @param {Query} scope */
const pauseButton = (scope) => button("Pause group…", () => pause(scope), { class: "pause" });

/** @param {Query} scope */
const resumeButton = (scope) => button("Resume group", () => resume(scope), { class: "pause" });

/** @type {(scope: Query, record: RecordOutline) => Query} */
const positionIn = (scope, { partition, offset }) => ({ ...scope, partition: String(partition), offset: String(offset) });

/**
 * retryButton returns a button if the record is in a back-off.
 * @type {(scope: Query, record: RecordOutline) => Leaf}
 */
function retryButton(scope, record) {
  const position = positionIn(scope, record);
  return record.rests_until && button("Retry now", () => retry(position), { class: "retry", "aria-label": `Retry now ${placeOf(record)}` });
}

/** @param {Query} scope */
const retryAllButton = (scope) => button("Retry all now", () => retry(scope), { class: "retry" });

/** @type {(scope: Query, group: Group) => Child} */
const groupButtons = (scope, { retrying, paused_since: since }) =>
  buttonRow(retrying > 0 && retryAllButton(scope), since ? resumeButton(scope) : pauseButton(scope));

/**
 * pausedCards shows the first of these groups that are paused. The table of groups marks all of them.
 * @type {(groups: {topic: Topic, group: Group}[], linked: boolean) => Child}
 */
function pausedCards(groups, linked) {
  const paused = groups.filter(({ group }) => group.paused_since);
  const cards = paused.slice(0, FEW_PROBLEMS).map(({ topic, group }) => {
    const scope = { topic: topic.name, group: group.name };
    return html(
      "article",
      { class: "card", "data-tone": "accent", "data-key": nameOf(scope) },
      html("h3", {}, chip("accent", "Paused"), linked && html("a", { href: address(scope) }, nameOf(scope))),
      facts({ Since: moment(group.paused_since ?? ""), Lag: `${plural(group.lag, "record")}, ${number(group.in_flight)} in flight` }),
      html("footer", {}, html("p", { class: "advice" }, "The group delivers nothing until you resume it."), linked && buttonRow(resumeButton(scope))),
    );
  });
  const rest = paused.length - cards.length;
  return cards.length > 0 && html("section", { class: "pauses", "aria-label": "Paused groups" }, cards, rest > 0 && html("p", { class: "faint" }, `${plural(rest, "more paused group")} in the table`));
}
