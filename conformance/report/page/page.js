// Builds the page from the report, which report.schema.json describes. The filter is in the
// address, for example #clause=EB-10&surface=python.

const OPEN_GROUPS = 3; // the first card of these groups is open
const FEW = 5; // cards of a group that are shown at first

const nameOf = ({ system, id }) => `${system}/${id}`;
const address = (filter) => `#${new URLSearchParams(Object.entries(filter).filter(([, value]) => value))}`;
const currentFilter = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

// load unpacks the report, and gives each case its clauses and its results.
async function load() {
  const bytes = Uint8Array.from(atob(document.getElementById("data").textContent), (char) => char.charCodeAt(0));
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const report = { surfaces: [], groups: [], clauses: [], stale: [], ...(await new Response(unpacked).json()) };
  const changes = new Map(report.diff?.changes?.map((change) => [`${change.surface} ${nameOf(change)}`, change]));
  report.results = report.surfaces.flatMap(({ name, cases }) =>
    cases.map((result) => {
      const change = changes.get(`${name} ${nameOf(result)}`);
      return {
        sentence: change?.sentence,
        ...result,
        surface: name,
        status: result.known ? "known" : result.verdict,
        change: change?.kind,
      };
    }),
  );
  const results = Map.groupBy(report.results, nameOf);
  for (const c of report.cases) {
    c.results = results.get(nameOf(c)) ?? [];
    c.clauses = report.clauses.filter((clause) => c.spec.includes(clause.id));
  }
  return report;
}

function header(report) {
  const made = ({ commit, date, version }) =>
    [commit && `commit ${commit}`, date.replace("T", " ").replace("Z", " UTC"), `conform ${version}`]
      .filter(Boolean)
      .join(" · ");
  const implementations = Map.groupBy(report.surfaces, (s) => [s.implementation, s.runtime].filter(Boolean).join(", "));
  const tested = [...implementations].map(
    ([what, list]) => list.map((s) => s.name).join(", ") + (what && ` (${what})`),
  );
  const count = ([status, { length }]) =>
    html(
      "a",
      { class: "chip", "data-status": status, href: address({ status }) },
      `${STATUSES[status].sign} ${length} ${STATUSES[status].word}`,
    );
  const notice = (status, ...content) => html("div", { class: "card", "data-status": status }, content);
  return [
    html("h1", { class: report.tone }, report.title),
    html("p", {}, byStatus(report.results).map(count)),
    facts({
      Now: report.diff?.title,
      Tested: tested.join("; "),
      Command: report.command,
      Run: made(report),
      "Old run": report.diff && made(report.diff.old),
    }),
    report.surfaces.map(
      (s) =>
        s.broken &&
        notice(
          "crash",
          html("strong", {}, `The adapter of ${s.name} is broken: ${s.broken}`),
          stderrFold(s.stderr, true),
        ),
    ),
    report.stale.map((entry) => notice("known", `The list of known failures is stale, ${entry}`)),
  ];
}

// matrixCell counts the cases that passed, and beside them the other cases. A green cell is grey
// for the share of its cases that do not apply.
function matrixCell(clause, surface, results) {
  const statuses = byStatus(results);
  const title = `${clause} on ${surface}: ${statuses.map(([status, { length }]) => `${length} ${STATUSES[status].word}`).join(", ")}`;
  const skipped = results.filter((result) => result.status === "not applicable").length;
  const count = ([status, { length }]) =>
    html(status === "pass" ? "span" : "b", {}, `${STATUSES[status].sign}${length} `);
  const counts = statuses
    .toReversed()
    .filter(([status]) => status !== "not applicable")
    .map(count);
  const link = html(
    "a",
    { href: address({ clause, surface }), title, "aria-label": title },
    counts,
    skipped > 0 && html("span", { class: "faint" }, `(${skipped})`),
  );
  return html(
    "td",
    { "data-status": statuses[0]?.[0], style: `--skipped: ${(100 * skipped) / results.length}%` },
    link,
  );
}

function matrix(report) {
  const surfaces = report.surfaces.map((s) => s.name);
  const rows = report.clauses.map(({ id, section, text }, i) => {
    const results = Map.groupBy(
      report.cases.flatMap((c) => (c.spec.includes(id) ? c.results : [])),
      (result) => result.surface,
    );
    const name = html("th", { scope: "row" }, html("a", { href: address({ clause: id }), title: text }, id));
    return [
      section !== report.clauses[i - 1]?.section &&
        html("tr", {}, html("th", { class: "section", colspan: surfaces.length + 1 }, html("div", {}, prose(section)))),
      html(
        "tr",
        {},
        name,
        surfaces.map((surface) => matrixCell(id, surface, results.get(surface) ?? [])),
      ),
    ];
  });
  const heads = surfaces.map((surface) =>
    html("th", { scope: "col" }, html("a", { href: address({ surface }) }, surface)),
  );
  const table = html(
    "table",
    { class: surfaces.length > 2 && "wide" },
    html("thead", {}, html("tr", {}, html("th", {}), heads)),
    html("tbody", {}, rows),
  );
  return fold({ class: "matrix", open: innerWidth > 900 }, "Results by clause", () => [
    html("div", { class: "faint" }, "✓passed ✗failed (not applicable)"),
    table,
  ]);
}

// select returns the cases that match the filter, each with its results that match.
function select(report, filter) {
  const words = (filter.search ?? "").toLowerCase().split(" ");
  const fits = (wanted, value) => !wanted || wanted === value;
  return report.cases
    .filter((c) => fits(filter.case, nameOf(c)) && c.spec.some((id) => fits(filter.clause, id)))
    .filter((c) => words.every((word) => `${nameOf(c)} ${c.why} ${c.spec}`.toLowerCase().includes(word)))
    .map((c) => ({
      c,
      results: c.results.filter((result) => fits(filter.surface, result.surface) && fits(filter.status, result.status)),
    }))
    .filter(({ results }) => results.length > 0 || report.surfaces.length === 0);
}

// narrow keeps the results that pass the test, and the entries that have such results.
const narrow = (entries, test) =>
  entries.map(({ c, results }) => ({ c, results: results.filter(test) })).filter(({ results }) => results.length > 0);
const cards = (entries, open) => entries.map(({ c, results }, i) => card(c, results, i < open));
const worstOf = ({ results }) => byStatus(results)[0][0];

function clauseHeading(report, id, remark) {
  const clause = report.clauses.find((clause) => clause.id === id);
  return [
    html("h2", {}, html("a", { href: address({ clause: id }) }, id), remark),
    html(
      "p",
      { class: "rule brief", tabindex: 0, focus: ({ target }) => target.classList.add("whole") },
      prose(clause?.text),
    ),
  ];
}

// failures shows the entries in the groups of the report. With a filter for a clause, they are one group.
function failures(report, entries, clause) {
  const byName = new Map(entries.map((entry) => [nameOf(entry.c), entry]));
  const groups = clause ? [{ cases: report.groups.flatMap((group) => group.cases) }] : report.groups;
  return groups
    .map((group) => ({ id: group.clause, list: group.cases.flatMap((name) => byName.get(nameOf(name)) ?? []) }))
    .filter(({ list }) => list.length > 0)
    .map(({ id, list }, i) =>
      html(
        "section",
        {},
        id &&
          clauseHeading(report, id, ` is tested by ${plural(list.length, i ? "more failing case" : "failing case")}`),
        cards(list.slice(0, FEW), i < OPEN_GROUPS ? 1 : 0),
        list.length > FEW && fold({ class: "more" }, `${list.length - FEW} more`, () => cards(list.slice(FEW), 0)),
      ),
    );
}

// part returns a fold with a heading, or null if it would be empty.
const part = (title, list, open, content) =>
  list.length === 0
    ? null
    : fold({ class: "part", open }, html("h2", {}, `${title}: ${plural(list.length, "case")}`), content);

// changes shows what a diff has found. A result that is gone may belong to no case of the report.
function changes(report, entries, filter) {
  const failing = narrow(entries, (result) => result.change === "newly failing");
  const mended = narrow(entries, (result) => result.change === "mended");
  const selected = new Set(entries.map(({ c }) => nameOf(c)));
  const { surface, ...others } = filter;
  const matches = (change) =>
    (!surface || surface === change.surface) && (Object.keys(others).length === 0 || selected.has(nameOf(change)));
  const gone = [
    ...Map.groupBy(report.diff.changes?.filter((change) => change.kind === "gone" && matches(change)) ?? [], nameOf),
  ];
  const line = ([name, list]) =>
    html(
      "li",
      {},
      html("b", {}, name),
      list.map((change) => ` on ${change.surface}: ${change.sentence}`),
    );
  const isKnown = (entry) => worstOf(entry) === "known";
  return [
    part("Newly failing", failing, true, () => [
      failures(
        report,
        failing.filter((entry) => !isKnown(entry)),
        filter.clause,
      ),
      cards(failing.filter(isKnown), 0),
    ]),
    part("Gone", gone, gone.length <= 4 * FEW, () => html("ul", {}, gone.map(line))),
    part("Mended", mended, mended.length <= 4 * FEW, () => cards(mended, 0)),
  ];
}

// listing shows the failures first. The other cases are folded, unless the filter leaves no failure.
function listing(report, filter) {
  const entries = select(report, filter);
  if (report.surfaces.length === 0 || filter.case) return cards(entries, FEW);
  const unchanged = narrow(entries, (result) => !result.change);
  const { red = [], ...others } = Object.groupBy(unchanged, (entry) =>
    STATUSES[worstOf(entry)].red ? "red" : worstOf(entry),
  );
  const open = Object.keys(filter).length > 0 && red.length === 0;
  const failed = () => failures(report, red, filter.clause);
  return [
    report.diff ? [changes(report, entries, filter), part("Still failing", red, false, failed)] : failed(),
    Object.entries(STATUSES).map(([status, { word }]) => {
      const list = others[status] ?? [];
      const urgent = status === "incomplete" && list.length <= FEW;
      return part(word[0].toUpperCase() + word.slice(1), list, open || urgent, () => cards(list, urgent ? 1 : 0));
    }),
  ];
}

// unfoldForPaper opens the lists of failures, because a reader cannot open them on paper.
function unfoldForPaper() {
  for (const more of document.querySelectorAll(".more:not([open])")) {
    more.open = true;
    more.dispatchEvent(new Event("toggle")); // the browser would send it after printing
    addEventListener("afterprint", () => (more.open = false), { once: true });
  }
  for (const sheets of document.querySelectorAll(".sheets")) sheets.dispatchEvent(new Event("print"));
}

function start(report) {
  const search = html("input", { type: "search", placeholder: "Search cases", "aria-label": "Search cases", input });
  const [active, list] = [html("span", {}), html("div", { class: "list" })];
  const column = html("div", { class: "cases" }, html("p", {}, search, active), list);

  function input() {
    location.replace(address({ ...currentFilter(), search: search.value }));
  }
  function show() {
    const filter = currentFilter();
    const remove = ([name, value]) =>
      html(
        "a",
        { class: "chip", title: "Remove this filter", href: address({ ...filter, [name]: "" }) },
        `${name}: ${value} ×`,
      );
    const found = listing(report, filter).flat(Infinity).filter(Boolean);
    search.value = filter.search ?? "";
    replace(active, Object.entries(filter).map(remove));
    replace(
      list,
      filter.clause && clauseHeading(report, filter.clause),
      found.length > 0 ? found : html("p", {}, "No case matches the filter."),
    );
    for (const link of document.querySelectorAll(".matrix a")) link.ariaCurrent = link.hash === location.hash;
  }

  replace(document.querySelector("header"), header(report));
  replace(document.querySelector("main"), report.surfaces.length > 0 && matrix(report), column);
  addEventListener("hashchange", () => {
    show();
    search.scrollIntoView({ block: "nearest" });
  });
  addEventListener("beforeprint", unfoldForPaper);
  show();
  const worst = document.querySelector(".matrix td:has(b)");
  worst?.closest(".matrix").scrollTo(0, worst.offsetTop - innerHeight / 2);
}

start(await load());
