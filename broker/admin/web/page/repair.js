// Redelivers and discards dead letters, and cancels delayed records.

const VERBS = {
  redeliver: { word: "Redeliver", done: "Redelivered", effect: "The group's workers get them again, with new attempts." },
  discard: { word: "Discard", done: "Discarded", effect: "This cannot be undone." },
};
const TOAST_TIME = 6000; // milliseconds

let repairing = false;
let toastTimer = 0;

/**
 * toast reports the result of a change. A failure stays until it is dismissed.
 * @type {(tone: string, text: string) => void}
 */
function toast(tone, text) {
  const dismiss = () => show(byId("toast"));
  clearTimeout(toastTimer);
  if (tone === "good") toastTimer = setTimeout(dismiss, TOAST_TIME);
  show(byId("toast"), html("div", { class: "card", "data-tone": tone }, visible(text), tone === "bad" && button("Dismiss", dismiss)));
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
  show(dialog, html("h2", { id: "question" }, question), details, html("div", { class: "buttons" }, buttons));
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "yes"), { once: true }));
}

/**
 * choose counts and asks. It returns the parameters of the change, or null if the reader has declined.
 * @type {(verb: keyof typeof VERBS, scope: Query, record?: BrokerRecord) => Promise<Query | null>}
 */
async function choose(verb, scope, record) {
  const { word, effect } = VERBS[verb];
  const one = record && { ...scope, delivery: String(record.delivery) };
  if (one && verb === "redeliver") return one;
  if (!one) toast("plain", "Counting…");
  const { count, ticket } = one ? { count: 1, ticket: "" } : await request("POST", { api: "count", ...scope });
  if (count === 0) {
    toast("good", "No dead letter matches, so nothing was changed.");
    return null;
  }
  show(byId("toast"));
  const details = [
    facts({
      Group: `${scope.topic} / ${scope.group}`,
      Record: record && placeOf(record),
      Reason: record ? reasonOf(record.reason) : scope.reason ? ["contains ", html("code", {}, visible(scope.reason))] : "any",
    }),
    html("p", {}, effect, !one && " Dead letters that arrive from now on are not affected."),
  ];
  const agreed = await ask(`${word} ${plural(count, "dead letter")}?`, details, `${word} ${number(count)}`, verb === "discard");
  return agreed ? (one ?? { ticket }) : null;
}

/**
 * change asks for the parameters of a request, makes it, and reports its count in the words of describe.
 * @type {(verb: string, parameters: () => Promise<Query | null>, describe: (count: number) => [tone: string, text: string]) => Promise<void>}
 */
async function change(verb, parameters, describe) {
  if (repairing) return;
  repairing = true;
  let chosen = null;
  try {
    chosen = await parameters();
    if (!chosen) return;
    toast("plain", "Working…");
    const { count } = await request("POST", { api: verb, ...chosen });
    toast(...describe(count));
  } catch (error) {
    const { status, message } = asRequestError(error);
    const unsure = chosen && (status === 0 || status >= 500);
    toast("bad", `Could not ${verb}: ${message}.${unsure ? " The change may still have happened, so check the list." : ""}`);
  } finally {
    repairing = false;
  }
  await refresh();
  if (document.activeElement === document.body) byId("main").focus({ preventScroll: true }); // the button is gone
}

/** @type {(verb: keyof typeof VERBS, scope: Query, record?: BrokerRecord) => Promise<void>} */
const repair = (verb, scope, record) =>
  change(
    verb,
    () => choose(verb, scope, record),
    (count) => ["good", count > 0 ? `${VERBS[verb].done} ${plural(count, "dead letter")}.` : "Nothing was changed: the dead letters were already gone."],
  );

/** @type {(topic: string, record: BrokerRecord) => Promise<void>} */
function cancel(topic, record) {
  const { id, due } = record;
  const details = [facts({ Topic: topic, Id: code(id), Due: due && moment(due), Payload: payloadOf(record) }), html("p", {}, "No group gets the record. This cannot be undone.")];
  return change(
    "cancel",
    async () => ((await ask("Cancel this delayed record?", details, "Cancel the record", true, "Keep it")) ? { topic, id } : null),
    (count) => (count > 0 ? ["good", "Cancelled 1 delayed record."] : ["bad", "Nothing was changed: the record was published or cancelled already."]),
  );
}

/**
 * buttonRow returns the buttons that are present, unless the page is read-only.
 * @type {(...buttons: Leaf[]) => Child}
 */
const buttonRow = (...buttons) => !state.overview?.read_only && buttons.some(Boolean) && html("div", { class: "buttons" }, buttons);

/**
 * cancelButton returns the button for a delayed record. Only a record with an id can be cancelled.
 * @type {(topic: string, record: BrokerRecord) => Child}
 */
function cancelButton(topic, record) {
  if (!record.id) return null;
  const attributes = { class: "discard", "aria-label": `Cancel ${visible(record.id)}` };
  return buttonRow(button("Cancel…", () => cancel(topic, record), attributes));
}

/**
 * repairButtons returns the buttons for one record, or, without a record, for all dead letters in the scope.
 * @type {(scope: Query, record?: BrokerRecord) => Child}
 */
function repairButtons(scope, record) {
  const make = (/** @type {keyof typeof VERBS} */ verb) =>
    button(VERBS[verb].word + (record ? "" : scope.reason ? " matching…" : " all…"), () => repair(verb, scope, record), {
      class: verb,
      "aria-label": record && `${VERBS[verb].word} ${placeOf(record)}`,
    });
  return buttonRow(make("redeliver"), make("discard"));
}
