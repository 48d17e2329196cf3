// Builds the page from the report, which report.schema.json describes. The filter is in the
// address, for example #clause=EB-10&surface=python.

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
  const blamed = new Map(report.groups.flatMap(({ clause, cases }) => cases.map((name) => [nameOf(name), clause])));
  for (const c of report.cases) {
    c.spec = unique([blamed.get(nameOf(c)), ...c.spec].filter(Boolean));
    c.results = results.get(nameOf(c)) ?? [];
    for (const result of c.results) Object.assign(result, { profile: result.profile ?? c.profile, about: c.spec[0] });
    c.clauses = report.clauses.filter((clause) => c.spec.includes(clause.id));
  }
  return report;
}

// whyNotApplicable counts the cases that do not apply by their reason, the most frequent first.
function whyNotApplicable(results) {
  const skipped = results.filter((result) => result.status === "not applicable");
  return [...Map.groupBy(skipped, (result) => result.sentence ?? "")]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([reason, { length }]) => `${length} ${reason.replace(/^Needs/, length === 1 ? "needs" : "need").slice(0, -1)}`)
    .join("; ");
}

function header(report) {
  const made = ({ commit, date, version }) =>
    [
      commit && `commit ${commit}`,
      !date.startsWith("0001") && date.replace("T", " ").replace("Z", " UTC"), // an unnumbered report has no date
      `conform ${version}`,
    ]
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
    profileChips(report.surfaces),
    facts({
      Now: report.diff?.title,
      Tested: tested.join("; "),
      "Not run": whyNotApplicable(report.results),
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
    (report.diff?.worse_profiles ?? []).map((p) =>
      notice("fail", `The profile ${p.name} on ${p.surface} is worse: it was "${p.old}", and is now "${p.new}".`),
    ),
    report.stale.map((entry) => notice("known", `Stale entry in the list of known failures: ${entry}`)),
  ];
}

// unfoldForPaper opens the lists of failures, because a reader cannot open them on paper.
function unfoldForPaper() {
  while (document.querySelector(".printed:not([open])")) {
    const details = document.querySelector(".printed:not([open])");
    details.open = true;
    details.dispatchEvent(new Event("toggle")); // the browser would send it after printing
    addEventListener("afterprint", () => (details.open = false), { once: true });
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
  replace(document.querySelector("main"), column, report.surfaces.length > 0 && matrix(report));
  addEventListener("hashchange", () => {
    show();
    search.scrollIntoView({ block: "nearest" });
  });
  addEventListener("beforeprint", unfoldForPaper);
  show();
}

start(await load());
