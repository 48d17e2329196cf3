// Rejects pending records, redelivers and discards dead letters, and cancels delayed records or makes them due.

const VERBS = {
  redeliver: { word: "Redeliver", done: "Redelivered", effect: "The group's workers get them again, with new attempts." },
  discard: { word: "Discard", done: "Discarded", effect: "This cannot be undone." },
};
const RESEND = "While the topic remembers an id, a send with it is a duplicate. To send a record again, forget its id under “Find an id” on the topic’s page, or send with the option latest.";
const TOAST_TIME = 6000; // milliseconds

let toastTimer = 0;
let isTokenToast = false; // whether the toast says that the token is wrong

/**
 * toast reports the result of a change. A failure stays until it is dismissed.
 * @type {(tone: string, text: string) => void}
 */
function toast(tone, text) {
  const dismiss = () => show(byId("toast"));
  clearTimeout(toastTimer);
  isTokenToast = false;
  if (tone === "good" || tone === "warning") toastTimer = setTimeout(dismiss, TOAST_TIME);
  show(byId("toast"), html("div", { class: "card", "data-tone": tone }, visible(text), tone === "bad" && button("Dismiss", dismiss)));
}

function dismissTokenToast() {
  if (isTokenToast) show(byId("toast"));
}

/**
 * ask shows a question, and reports whether the reader has agreed. Enter and Escape say no.
 * @type {(question: string, details: Child, answer: string, danger: boolean, refusal?: string) => Promise<boolean>}
 */
function ask(question, details, answer, danger, refusal = "Cancel") {
  const dialog = /** @type {HTMLDialogElement} */ (byId("dialog"));
  const buttons = [
    button(refusal, () => dialog.close(), { autofocus: true }),
    button(answer, () => dialog.close("yes"), { class: "primary", "data-tone": danger ? "bad" : "accent" }),
  ];
  watchButtons(() => {
    dialog.replaceChildren(...present([html("h2", { id: "question" }, question), details, html("div", { class: "buttons" }, buttons)]));
    dialog.returnValue = "";
    dialog.showModal();
  });
  aim();
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "yes"), { once: true }));
}

/**
 * choose counts and asks. It returns the parameters of the change, or null if the reader has declined.
 * @type {(verb: keyof typeof VERBS, scope: Query, record?: RecordOutline) => Promise<Query | null>}
 */
async function choose(verb, scope, record) {
  const { word, effect } = VERBS[verb];
  const one = record && { ...scope, delivery: String(record.delivery) };
  if (one && verb === "redeliver") return one;
  if (!one) toast("plain", "Counting…");
  const tally = one ? { count: 1 } : await request("POST", { api: "count", ...scope });
  const { count, ticket } = tally;
  if (count === 0) {
    toast("good", "No dead letter matches, so nothing was changed.");
    return null;
  }
  show(byId("toast"));
  const hasIDs = state.overview?.topics.find(({ name }) => name === scope.topic)?.ids && (!record || record.id);
  const details = [
    facts({
      Group: `${scope.topic} / ${scope.group}`,
      Record: record && placeOf(record),
      Id: code(record?.id),
      Reason: reasonOf(record?.reason),
      Filter: !scope.exact && code(scope.reason),
      Reasons: !one && reasonList(tally, Infinity),
    }),
    html("p", {}, effect, !one && " Dead letters that arrive from now on are not affected."),
    verb === "discard" && Boolean(hasIDs) && html("p", {}, RESEND),
  ];
  const agreed = await ask(`${word} ${plural(count, "dead letter")}?`, details, `${word} ${number(count)}`, verb === "discard");
  return agreed ? (one ?? { ticket }) : null;
}

/**
 * change asks for the parameters of a request, makes it, and reports its count in the words of describe.
 * @type {(verb: string, parameters: () => Promise<Query | null>, describe: (count: number) => [tone: string, text: string]) => Promise<void>}
 */
async function change(verb, parameters, describe) {
  lockButtons(true);
  let chosen = null;
  try {
    chosen = await parameters();
    if (!chosen) return lockButtons(false);
    toast("plain", "Working…");
    const { count } = await request("POST", { api: verb, ...chosen });
    toast(...describe(count));
  } catch (error) {
    const { status, message } = asRequestError(error);
    const unsure = chosen && (status === 0 || status >= 500);
    toast("bad", `Could not ${verb.replace("-", " the ")}: ${message}.${unsure ? " The change may still have happened, so check the list." : ""}`);
    isTokenToast = status === 401;
  }
  try {
    await refresh();
    if (document.activeElement === document.body) byId("main").focus({ preventScroll: true }); // the button is gone
    await new Promise((resolve) => setTimeout(resolve, REACTION)); // for the reader to see where the buttons are now
  } finally {
    aim();
    lockButtons(false);
  }
}

/** @type {(verb: keyof typeof VERBS, scope: Query, record?: RecordOutline) => Promise<void>} */
const repair = (verb, scope, record) =>
  change(
    verb,
    () => choose(verb, scope, record),
    (count) => ["good", count > 0 ? `${VERBS[verb].done} ${plural(count, "dead letter")}.` : "Nothing was changed: the dead letters were already gone."],
  );

/** @type {(scope: Query, record: RecordOutline) => Promise<void>} */
function reject(scope, record) {
  const details = [
    facts({
      Group: nameOf(scope),
      Record: placeOf(record),
      Attempts: failedAttempts(record),
      Reason: reasonOf(record.reason),
      Id: code(record.id),
      Key: code(record.key),
      Payload: "payload" in record && payloadOf(/** @type {BrokerRecord} */ (record)),
    }),
    html("p", {}, "It becomes a dead letter, and the records behind it go on. A handler that has it may run on and do its work, but its result no longer counts."),
  ];
  return change(
    "reject",
    async () => ((await ask("Reject this record?", details, "Reject the record", true)) ? positionIn(scope, record) : null),
    (count) =>
      count > 0
        ? ["good", "Rejected 1 record. You can redeliver or discard it under “Dead letters”."]
        : ["bad", "Nothing was changed: the group is no longer retrying or running the record."],
  );
}

/** @typedef {BrokerRecord | {id: string, due?: string}} DelayedRecord from the list, or found by its id */

/** @type {(topic: string, record: DelayedRecord) => HTMLElement} */
const delayedFacts = (topic, record) =>
  facts({ Topic: topic, Id: code(record.id), Due: record.due && moment(record.due), Payload: "payload" in record && payloadOf(record) });

/** @type {(topic: string, record: DelayedRecord) => Promise<void>} */
function cancel(topic, record) {
  const keepID = /** @type {HTMLInputElement} */ (html("input", { type: "checkbox" }));
  const details = [
    delayedFacts(topic, record),
    html("p", {}, "No group gets the record. This cannot be undone."),
    html("label", {}, keepID, " Remember its id, so that a repeated send is a duplicate"),
    html("p", { class: "faint" }, RESEND),
  ];
  const parameters = () => ({ topic, id: record.id, keep_id: String(keepID.checked) });
  return change(
    "cancel",
    async () => ((await ask("Cancel this delayed record?", details, "Cancel the record", true, "Keep it")) ? parameters() : null),
    (count) => (count > 0 ? ["good", "Cancelled 1 delayed record."] : ["bad", "Nothing was changed: the record was published or cancelled already."]),
  );
}

/** @type {(question: string, details: Child, parameters: Query) => Promise<void>} */
const endDelay = (question, details, parameters) =>
  change(
    "end-delay",
    async () => ((await ask(question, details, "Make due now", true)) ? parameters : null),
    (count) => (count > 0 ? ["good", `Made ${plural(count, "delayed record")} due now.`] : ["bad", "Nothing was changed: no such record was waiting for its time."]),
  );

/** @param {Topic} topic */
function endDelays({ name, delayed }) {
  const details = [facts({ Topic: name }), html("p", {}, "Every group gets them now, in their order, and also any that arrive before you answer. This cannot be undone.")];
  return endDelay(`Make ${plural(delayed, "delayed record")} due now?`, details, { topic: name, all: "true" });
}

/**
 * buttonRow returns the buttons that are present, unless the page is read-only.
 * @type {(...buttons: Leaf[]) => Child}
 */
function buttonRow(...buttons) {
  // With this key, a refresh never gives a button another meaning while it has the focus or the pointer.
  for (const node of buttons) if (node instanceof HTMLElement) node.dataset.key ??= node.ariaLabel ?? node.textContent;
  return !state.overview?.read_only && buttons.some(Boolean) && html("div", { class: "buttons" }, buttons);
}

/** @type {(scope: Query, record: RecordOutline) => Leaf} */
const rejectButton = (scope, record) => button("Reject…", () => reject(scope, record), { class: "discard", "aria-label": `Reject ${placeOf(record)}` });

/**
 * delayedButtons returns the buttons for a delayed record. They need its id.
 * @type {(topic: string, record: DelayedRecord) => Child}
 */
function delayedButtons(topic, record) {
  const { id, due } = record;
  if (!id) return null;
  const makeDue = () => endDelay("Make this record due now?", [delayedFacts(topic, record), html("p", {}, "Every group gets it now. This cannot be undone.")], { topic, id });
  return buttonRow(
    age(due ?? "") < 0 && button("Due now…", makeDue, { class: "due", "aria-label": `Due now ${visible(id)}` }),
    button("Cancel…", () => cancel(topic, record), { class: "discard", "aria-label": `Cancel ${visible(id)}` }),
  );
}

/**
 * repairButtons returns the buttons for one record, or, without a record, for all dead letters in the scope.
 * @type {(scope: Query, record?: RecordOutline) => Child}
 */
function repairButtons(scope, record) {
  const count = record ? 1 : coveredBy(scope);
  if (!count) return null;
  const which = record ? "" : isFiltered(scope) ? ` ${number(count)} matching…` : ` all ${number(count)}…`;
  const make = (/** @type {keyof typeof VERBS} */ verb) =>
    button(VERBS[verb].word + which, () => repair(verb, scope, record), {
      class: verb,
      "data-key": `${verb} ${record?.delivery ?? encode(scope)}`,
      "aria-label": record && `${VERBS[verb].word} ${placeOf(record)}`,
    });
  return buttonRow(make("redeliver"), make("discard"));
}
