// Shows the results by clause and surface.

// matrixCell counts the cases that passed, and beside them the other cases.
// It is green only if the cases that are mainly about the clause have had threads.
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
  const lacksThreads = results.some(({ about, sentence }) => about === clause && /^Needs \w*threads/.test(sentence));
  const worst = statuses[0]?.[0];
  return html("td", { "data-status": worst === "pass" && lacksThreads ? "not applicable" : worst }, link);
}

// matrix begins with the clauses that have failures, and leaves out the clauses without a case that applies.
function matrix(report) {
  const surfaces = report.surfaces.map((s) => s.name);
  const resultsOf = (id) => report.cases.flatMap((c) => (c.spec.includes(id) ? c.results : []));
  const has = (test) => (clause) => resultsOf(clause.id).some(({ status }) => test(status));
  const failing = report.clauses.filter(has((status) => STATUSES[status].red));
  const clauses = unique([...failing, ...report.clauses.filter(has((status) => status !== "not applicable"))]);
  const remark = (text, style = "section") =>
    html("tr", {}, html("th", { class: style, colspan: surfaces.length + 1 }, html("div", {}, prose(text))));
  const rows = clauses.map(({ id, section, text }, i) => {
    const results = Map.groupBy(resultsOf(id), (result) => result.surface);
    const name = html("th", { scope: "row" }, html("a", { href: address({ clause: id }), title: text }, id));
    const cells = surfaces.map((surface) => matrixCell(id, surface, results.get(surface) ?? []));
    const firstOfRest = i > 0 && i === failing.length;
    return [
      firstOfRest && remark("Other clauses", "section rest"),
      (firstOfRest || section !== clauses[i - 1]?.section) && remark(section),
      html("tr", {}, name, cells),
    ];
  });
  const heads = surfaces.map((surface) =>
    html("th", { scope: "col" }, html("a", { href: address({ surface }) }, surface)),
  );
  const others = report.clauses.length - clauses.length;
  const table = html(
    "table",
    { class: surfaces.length > 2 && "wide" },
    html(
      "thead",
      {},
      remark("✓ passed, ✗ failed. Cases in brackets do not apply. A case can test several clauses."),
      html("tr", {}, html("th", {}), heads),
    ),
    html("tbody", {}, rows, others > 0 && remark(`Not applicable: ${plural(others, "more clause")}`)),
  );
  return fold({ class: "matrix", open: innerWidth > 900 }, "Results by clause", () => table);
}
