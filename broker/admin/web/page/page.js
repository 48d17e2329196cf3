// Keeps the page up to date. The route is in the address, for example #topic=orders&group=billing&tab=letters.

const INTERVAL = 2000; // milliseconds from an answer to the next request
const SLOW_INTERVAL = 10_000; // for a hidden tab, and for a search through all topics
const TYPING_PAUSE = 250;
const BACKOFF = 10; // after a request that reads all dead letters, routine refreshes wait this many times as long as it took

const state = {
  /** @type {Overview | null} the last one that has arrived */
  overview: null,
  /** @type {RequestError | null} why the last request for the overview has failed */
  error: null,
  /** @type {List | RecordStatus | SearchResult | RequestError | null} the records of the route; null while they load */
  list: null,
  listDue: 0, // when a routine refresh may load the list again
  problems: FEW_PROBLEMS, // how many are shown
  frozen: false,
  turn: 0, // counts refreshes, so that a late answer is dropped
  timer: 0,
};

/** @param {Query} route */
const address = (route) => `#${encode(route)}`;

/** @type {() => Query} */
const currentRoute = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** @param {Query} scope */
const groupOf = ({ topic, group }) => state.overview?.topics.find(({ name }) => name === topic)?.groups.find(({ name }) => name === group);

/** @param {number} start */
const dueAfter = (start) => Date.now() + BACKOFF * (Date.now() - start);

/**
 * listQuery returns the request for the records of the current route, or null if it shows none.
 * @returns {Query | null}
 */
function listQuery() {
  const { topic, group, tab, pages, partition, id, search } = currentRoute();
  if (!topic) return search?.trim() ? { api: "search", id: search.trim() } : null;
  if (topic && !group && tab === "find") return id ? { api: "find", topic, id } : null;
  const api = group || tab === "delayed" ? tab : "waiting";
  if (!api || api === "members") return null;
  return { api, ...letterScope(currentRoute()), from: pages?.split(",").at(-1) ?? partition };
}

/** @param {RequestError} error */
function trouble({ status, message }) {
  const old = state.overview ? ` The page shows the state at ${new Date(state.overview.time).toLocaleTimeString("sv")}.` : "";
  const [heading, text] =
    status === 0
      ? ["The program does not answer", `Check that the program that serves this page still runs. The page keeps trying.${old}`]
      : status === 401
        ? ["This page needs its token", `Open the whole address that the program has printed. It ends with #token=…, and by default it changes with each start.${old}`]
        : status >= 500
          ? ["The broker does not answer", `The program runs, but reports: ${message}. The page keeps trying.${old}`]
          : ["The program refuses this page", message];
  return html("div", { class: "card", "data-tone": "bad" }, html("strong", {}, heading), html("p", {}, visible(text)));
}

function toggleFreeze() {
  state.frozen = !state.frozen;
  state.turn++;
  render();
  if (!state.frozen) refresh();
}

const render = () => watchButtons(draw);

function draw() {
  shownCounts.clear();
  const { overview, error, frozen } = state;
  const route = currentRoute();
  if (overview && route.group && route.tab !== tabOf(overview, route)) {
    route.tab = tabOf(overview, route); // stays when the problem goes away
    history.replaceState(null, "", address(route));
  }
  const title = visible(overview?.title ?? "Event broker");
  const [tone, word] = error ? ["bad", "Not live"] : frozen ? ["warning", "Frozen"] : overview ? ["good", "Live"] : ["plain", "Connecting"];
  const count = overview?.problems.length;
  document.title = `${error ? "(not live) " : count ? `(${count}) ` : ""}${title}`;
  show(
    byId("bar"),
    html("a", { class: "name", href: "#" }, title),
    overview?.read_only && chip("plain", "read-only"),
    html("span", { class: "live", "data-tone": tone }, word),
    overview && button(frozen ? "Unfreeze page" : "Freeze page", toggleFreeze),
  );
  show(byId("alert"), error && trouble(error));
  byId("main").classList.toggle("stale", error !== null);
  const page = overview && (route.topic ? detailPage(overview, route) : overviewPage(overview, route));
  show(byId("main"), html("div", { "data-key": `${route.topic}/${route.group}` }, page));
}

/**
 * load gets the overview, and then the records of the route.
 * @param {number} turn
 * @param {boolean} routine whether only time has passed
 */
async function load(turn, routine) {
  const overview = await request("GET", { api: "overview" }).catch(asRequestError);
  if (turn !== state.turn) return;
  state.error = overview instanceof RequestError ? overview : null;
  if (!state.error) {
    state.overview = overview;
    remember(overview);
    dismissTokenToast();
  }
  render();
  if (state.error) return;
  countReasons(routine);
  const query = listQuery();
  if (!query || (routine && state.list && Date.now() < state.listDue)) return;
  const start = Date.now();
  const list = await request("GET", query).catch(asRequestError);
  if (turn !== state.turn) return;
  state.list = list;
  state.listDue = query.api === "search" ? start + SLOW_INTERVAL : isFiltered(query) ? dueAfter(start) : 0;
  render();
}

// refresh loads the data now, and again after the interval.
async function refresh(routine = false) {
  if (routine && state.frozen) return;
  clearTimeout(state.timer);
  const turn = ++state.turn;
  try {
    await load(turn, routine);
  } finally {
    if (turn === state.turn) state.timer = setTimeout(() => refresh(true), document.hidden ? SLOW_INTERVAL : INTERVAL);
  }
}

/** @param {HashChangeEvent} event */
function navigate({ oldURL }) {
  takeToken();
  const [old, route] = [new URLSearchParams(new URL(oldURL).hash.slice(1)), currentRoute()];
  const changed = (/** @type {string} */ name) => (old.get(name) ?? "") !== (route[name] ?? "");
  const otherPage = changed("topic") || changed("group");
  // While another page of the same list loads, the old one stays, and with it the pager and its focus.
  if (otherPage || ["tab", "reason", "exact", "id"].some(changed)) state.list = null;
  if (otherPage) state.problems = FEW_PROBLEMS;
  render();
  if (otherPage) {
    byId("main").focus({ preventScroll: true });
    scrollTo(0, 0);
  } else if (changed("pages")) {
    const list = document.querySelector(".list, .topics");
    if (list && list.getBoundingClientRect().top < 0) list.scrollIntoView();
  }
  refresh();
}

/** @param {Event} event */
function search({ target }) {
  if (!(target instanceof HTMLInputElement) || target.type !== "search") return;
  history.replaceState(null, "", address({ ...currentRoute(), pages: "", exact: "", [target.name]: target.value }));
  state.list = null;
  render();
  clearTimeout(state.timer);
  state.turn++;
  state.timer = setTimeout(refresh, TYPING_PAUSE);
}

/** @param {StorageEvent} event */
function adoptToken({ key, newValue }) {
  if (key !== TOKEN_KEY || !newValue) return;
  [token, isTokenNew] = [newValue, false];
  refresh(true);
}

addEventListener("click", handleClick);
addEventListener("pointermove", handlePointer);
addEventListener("pointerdown", handlePointer);
addEventListener("wheel", aim);
addEventListener("input", search);
addEventListener("hashchange", navigate);
addEventListener("storage", adoptToken); // another tab has got a new token
document.addEventListener("visibilitychange", () => document.hidden || refresh(true));
shareToken();
takeToken();
render();
refresh();
