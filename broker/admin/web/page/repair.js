// Redelivers and discards dead letters.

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
 * @type {(question: string, details: Child, answer: string, danger: boolean) => Promise<boolean>}
 */
function ask(question, details, answer, danger) {
  const dialog = /** @type {HTMLDialogElement} */ (byId("dialog"));
  const buttons = [
    button("Cancel", () => dialog.close(), { autofocus: true }),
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

/** @type {(verb: keyof typeof VERBS, scope: Query, record?: BrokerRecord) => Promise<void>} */
async function repair(verb, scope, record) {
  if (repairing) return;
  repairing = true;
  let chosen = null;
  try {
    chosen = await choose(verb, scope, record);
    if (!chosen) return;
    toast("plain", "Working…");
    const { count } = await request("POST", { api: verb, ...chosen });
    toast("good", count > 0 ? `${VERBS[verb].done} ${plural(count, "dead letter")}.` : "Nothing was changed: the dead letters were already gone.");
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

/**
 * repairButtons returns the buttons for one record, or, without a record, for all dead letters in the scope.
 * @type {(scope: Query, record?: BrokerRecord) => Child}
 */
function repairButtons(scope, record) {
  if (state.overview?.read_only) return null;
  const make = (/** @type {keyof typeof VERBS} */ verb) =>
    button(VERBS[verb].word + (record ? "" : scope.reason ? " matching…" : " all…"), () => repair(verb, scope, record), {
      class: verb,
      "aria-label": record && `${VERBS[verb].word} ${placeOf(record)}`,
    });
  return html("div", { class: "buttons" }, make("redeliver"), make("discard"));
}
