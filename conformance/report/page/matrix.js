// Shows the results by clause and surface.

// matrixCell counts the cases that passed, and beside them the other cases. A green cell is blank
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

// matrix leaves out the clauses without a case that applies.
function matrix(report) {
  const surfaces = report.surfaces.map((s) => s.name);
  const resultsOf = (id) => report.cases.flatMap((c) => (c.spec.includes(id) ? c.results : []));
  const clauses = report.clauses.filter(({ id }) => resultsOf(id).some((result) => result.status !== "not applicable"));
  const remark = (text) =>
    html("tr", {}, html("th", { class: "section", colspan: surfaces.length + 1 }, html("div", {}, prose(text))));
  const rows = clauses.map(({ id, section, text }, i) => {
    const results = Map.groupBy(resultsOf(id), (result) => result.surface);
    const name = html("th", { scope: "row" }, html("a", { href: address({ clause: id }), title: text }, id));
    const cells = surfaces.map((surface) => matrixCell(id, surface, results.get(surface) ?? []));
    return [section !== clauses[i - 1]?.section && remark(section), html("tr", {}, name, cells)];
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
      remark("✓passed ✗failed (not\u00a0applicable). A case can test several clauses."),
      html("tr", {}, html("th", {}), heads),
    ),
    html("tbody", {}, rows, others > 0 && remark(`Not applicable: ${plural(others, "more clause")}`)),
  );
  return fold({ class: "matrix", open: innerWidth > 900 }, "Results by clause", () => table);
}
