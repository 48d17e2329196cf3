// Shows records, and lists of them.

/** @param {RecordOutline} record */
const placeOf = ({ partition, offset, due }) => `partition ${partition}, ${due ? "delayed" : `offset ${offset}`}`;

/** @param {BrokerRecord} record */
function payloadOf({ payload, encoding, cut, size }) {
  const remarks = [
    encoding === "base64" && "not UTF-8, shown as base64",
    cut && `long texts are cut; the payload has ${plural(size, "byte")}`,
  ].filter(Boolean);
  return [
    payload ? html("pre", {}, visible(payload)) : html("span", { class: "faint" }, "empty"),
    remarks.length > 0 && html("span", { class: "remark faint" }, remarks.join(" · ")),
  ];
}

/** @type {(text: string | undefined) => Child} */
const code = (text) => text && html("code", {}, visible(text));

/** @type {(text: string | undefined) => Child} */
const reasonOf = (text) => text && html("code", { class: "reason" }, visible(text));

/**
 * failedAttempts says how many attempts have failed, or returns null if none has. A dead letter's `attempt` is its last
 * failed attempt; a pending record's `attempt` has not failed yet.
 * @param {RecordOutline} record
 */
function failedAttempts({ attempt = 0, delivery, since }) {
  const isDead = delivery && !since;
  const failed = isDead ? attempt : attempt - 1;
  return failed > 0 ? `${number(failed)} failed` : null;
}

/**
 * recordFacts returns what is known about a record, for facts.
 * @param {BrokerRecord} record
 * @param {string} [reason]
 */
const recordFacts = (record, reason = record.reason) => ({
  Member: code(record.member),
  Taken: record.since && moment(record.since),
  Failed: record.failed_at && moment(record.failed_at),
  Reason: reasonOf(reason),
  Attempts: failedAttempts(record),
  "Next attempt": record.rests_until && (age(record.rests_until) < 0 ? moment(record.rests_until) : "when a worker takes it"),
  Sent: record.time ? moment(record.time) : "unknown",
  Due: record.due && moment(record.due),
  Id: code(record.id),
  Key: code(record.key),
  Headers: code(record.headers?.map(({ name, value }) => `${name}: ${value}`).join("\n")),
  Payload: payloadOf(record),
});

/**
 * nameIn returns the parameters that name a record which this request has returned.
 * @type {(api: string | undefined, record: BrokerRecord) => Query}
 */
function nameIn(api, record) {
  const { id, due, sequence = 0, delivery } = record;
  if (api === "find") return { id };
  if (due) return { from: `${Date.parse(due)}-${sequence - 1}` };
  return api === "letters" ? { delivery: String(delivery) } : positionIn({}, record);
}

/**
 * showWhole opens a dialog with the uncut texts of a record. A refresh leaves the dialog alone.
 * @type {(source: Query, record: BrokerRecord) => Promise<void>}
 */
async function showWhole({ api, topic, group }, record) {
  const dialog = /** @type {HTMLDialogElement} */ (html("dialog", { id: "record", "aria-label": "The whole record" }));
  const content = html("div", { class: "content" }, emptyState("Loading…"));
  const close = html("div", { class: "buttons" }, button("Close", () => dialog.close(), { autofocus: true }));
  dialog.append(html("div", { class: "heading" }, html("h2", {}, `A record of ${topic}`), close), content);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  const whole = await request("GET", { api: "record", topic, group, ...nameIn(api, record) }).catch(asRequestError);
  if (whole instanceof RequestError) return show(content, emptyState("The record cannot be shown", visible(whole.message)));
  const { key, headers, payload, encoding, cut } = whole;
  show(content, facts({ Record: placeOf(record), ...recordFacts({ ...record, key, headers, payload, encoding, cut }) }));
}

/**
 * wholeButton returns the button that shows a record whole. The source is the request for the record's list.
 * @type {(source: Query, record: BrokerRecord) => HTMLElement}
 */
function wholeButton(source, record) {
  const whole = button("Show the whole record", () => showWhole(source, record), { "data-key": placeOf(record) });
  return html("div", { class: "whole buttons" }, whole);
}

/**
 * recordRow shows a record in one line, which opens. A record that is cut must be from the list of the route.
 * @param {BrokerRecord} record
 * @param {Child} status
 * @param {Child} buttons
 */
function recordRow(record, status, buttons) {
  const gist = visible(record.payload.slice(0, 200));
  const summary = html(
    "summary",
    {},
    html("span", { class: "place", title: placeOf(record) }, record.due ? visible(record.id ?? "no id") : `${record.partition}:${record.offset}`),
    html("span", { class: "gist" }, record.key && html("b", {}, visible(record.key.slice(0, 100)), " "), gist),
    html("span", { class: "status" }, status),
  );
  // A record can be a dead letter twice, after a seek.
  const key = record.due ? `${record.due} ${record.sequence}` : `${placeOf(record)} ${record.failed_at ? record.delivery : ""}`;
  const details = html("details", {}, summary, facts({ Record: placeOf(record), ...recordFacts(record) }), record.cut && wholeButton(listQuery() ?? {}, record));
  return html("li", { "data-key": key }, details, buttons);
}

/**
 * pager returns the links to other pages of a list. The route's "pages" has the start of each page so far.
 * @type {(route: Query, next: string) => Child}
 */
function pager(route, next) {
  const starts = route.pages?.split(",") ?? [];
  /** @type {(text: string, enabled: boolean, pages: string[]) => HTMLElement} */
  const link = (text, enabled, pages) =>
    html("a", { class: "button", href: address({ ...route, pages: (enabled ? pages : starts).join(",") }), "aria-disabled": !enabled && "true" }, text);
  return (
    (starts.length > 0 || next !== "") &&
    html(
      "nav",
      { class: "pager", "aria-label": "Pages" },
      link("First", starts.length > 0, []),
      link("Previous", starts.length > 0, starts.slice(0, -1)),
      html("span", {}, `Page ${starts.length + 1}`),
      link("Next", next !== "", [...starts, next]),
    )
  );
}

/**
 * recordList shows the list that was loaded for the route.
 * @type {(route: Query, row: (record: BrokerRecord) => HTMLElement, empty: HTMLElement) => Child}
 */
function recordList(route, row, empty) {
  const { list } = state;
  if (!list || "id" in list || "matches" in list) return html("div", { class: "loading" }, emptyState("Loading…"));
  if (list instanceof RequestError) return emptyState("The list cannot be shown", visible(list.message));
  const nothing = route.pages ? emptyState("No records are left on this page") : empty;
  const cut = list.cut === true && html("p", { class: "totals unlisted" }, "The list has reached its limit, so the group may have more such records.");
  return [list.records.length > 0 ? html("ul", { class: "records" }, list.records.map(row)) : nothing, cut, pager(route, list.next)];
}
