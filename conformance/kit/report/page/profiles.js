// Shows the verdict of each profile.

// The page is a Go template, so a type must not begin with two braces.
/** @typedef { {name: string, verdict: string, passed: number, judged: number} } Profile */

/**
 * Returns a link to the cases of each profile. Surfaces with different verdicts get different links.
 * @param { {name: string, profiles?: Profile[]}[] } surfaces
 */
function profileChips(surfaces) {
  const results = surfaces.flatMap(({ name, profiles = [] }) => profiles.map((p) => ({ ...p, surface: name })));
  const groups = [...Map.groupBy(results, (p) => p.name).values()].flatMap((list) => [
    ...Map.groupBy(list, (p) => p.verdict).values(),
  ]);
  const chips = groups.map((list) => {
    const [{ name, verdict, surface }] = list;
    const where = list.length === 1 ? surface : plural(list.length, "surface");
    const attributes = {
      class: "chip",
      "data-status": verdict === "partial" ? "incomplete" : verdict.replace(" without threads", ""),
      title: list.map((p) => `${p.surface}: ${p.passed} of ${p.judged} passed`).join("\n"),
      href: address({ profile: name }),
    };
    return html("a", attributes, `${name}: ${verdict}`, list.length < surfaces.length && ` on ${where}`);
  });
  return chips.length > 0 && html("p", { class: "profiles" }, "Profiles: ", chips);
}
