"""Tests the reasons of dead letters, their filter, and the buttons for many of them."""

# ruff: noqa: D103
from typing import TYPE_CHECKING

from conftest import LEDGER, SCREENSHOTS, Shop, click, only_in
from playwright.sync_api import Page, expect

if TYPE_CHECKING:
    from playwright.sync_api import Route

BOTH = ["1,801 HTTP 500", "1,199 HTTP 5001 fraud"]


def expect_view(page: Page, field: str, tab: str, reasons: list[str], buttons: str) -> None:
    expect(page.get_by_label("Filter by reason")).to_have_value(field)
    expect(page.locator(".tabs [aria-current] .chip")).to_have_text(tab)
    expect(page.locator(".list .reasons li")).to_have_text(reasons)
    expect(page.locator(".tools button")).to_have_text(
        [f"Redeliver {buttons}…", f"Discard {buttons}…"]
    )


def test_buttons_and_questions_show_the_reasons_that_they_cover(page: Page, shop: Shop) -> None:
    page.goto(shop.do("reasons").link)
    asked, rows = page.locator("dialog .reasons li"), page.locator(".status .reason")
    expect(page.locator("article .reasons li")).to_have_text(BOTH)
    click(page, "Discard all 3,000…")
    expect(asked).to_have_text(BOTH)
    page.keyboard.press("Escape")
    click(page, "HTTP 5001 fraud", "link")
    expect_view(page, "", "1,199 of 3,000", BOTH[1:], "1,199 matching")
    expect(rows).to_have_text(["HTTP 5001 fraud"] * 25)
    click(page, "Show all reasons", "link")
    expect_view(page, "", "3,000", BOTH, "all 3,000")

    page.get_by_label("Filter by reason").fill("HTTP 500")
    expect_view(page, "HTTP 500", "3,000 of 3,000", BOTH, "3,000 matching")
    click(page, "Discard 3,000 matching…")
    expect(asked).to_have_text(BOTH)
    page.screenshot(path=SCREENSHOTS / "web-reasons.png")
    page.keyboard.press("Escape")
    click(page, "HTTP 500", "link")
    expect_view(page, "", "1,801 of 3,000", BOTH[:1], "1,801 matching")
    click(page, "Discard 1,801 matching…")
    expect(asked).to_have_text(BOTH[:1])
    click(page, "Discard 1,801")
    expect(page.get_by_role("status")).to_have_text("Discarded 1,801 dead letters.")
    expect(page.locator(".tabs [aria-current] .chip")).to_have_text("0 of 1,199")
    expect(page.locator(".tools button")).to_have_count(0)
    left = shop.run("dead-letters", "payments", "ledger", "--count")
    assert left.split() == BOTH[1].split()


def test_the_field_follows_back_and_forward(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    click(page, "Next", "link")
    field, bank = page.get_by_label("Filter by reason"), "20 bank: connection refused"
    field.press_sequentially("bank")
    expect_view(page, "bank", "20 of 60", [bank], "20 matching")
    page.go_back()
    expect(field).to_be_focused()
    expect_view(page, "", "60", ["40 card declined", bank], "all 60")
    expect(page.locator(".records li")).to_have_count(25)
    page.go_forward()
    expect_view(page, "bank", "20 of 60", [bank], "20 matching")
    expect(page.locator(".records li")).to_have_count(20)


@only_in("file")
def test_the_answers_to_an_earlier_filter_are_not_shown(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    expect(page.locator(".records li")).to_have_count(25)
    held: list[Route] = []
    page.route("**/*reason=bank*", lambda route: held.append(route))  # noqa: PLW0108
    page.get_by_label("Filter by reason").fill("bank")
    expect(page.locator(".tabs [aria-current] .chip")).to_have_text("… of 60")
    assert page.locator(".list :is(li, button)").count() == 0
    page.unroute_all(behavior="ignoreErrors")


@only_in("file")
def test_a_slow_count_is_not_repeated_at_once(page: Page, shop: Shop) -> None:
    held: list[Route] = []
    page.route("**/*api=reasons*", lambda route: held.append(route))  # noqa: PLW0108
    page.goto(shop.do("trouble").link)
    for _ in range(4):
        page.wait_for_event("response", lambda r: "api=overview" in r.url)
    held[0].continue_()
    expect(page.locator(".reasons li")).to_have_count(2)
    shop.do("reject")
    expect(page.get_by_text("Counted when the group had 60 dead letters.")).to_be_visible()
    page.wait_for_event("response", lambda r: "api=overview" in r.url)
    assert len(held) == 1


def test_a_copied_reason_finds_its_row(page: Page, shop: Shop) -> None:
    page.goto(shop.do("odd reasons").link + LEDGER)
    field, places = page.get_by_label("Filter by reason"), page.locator(".place")
    for row in range(2):
        for part in ("summary", "dl"):
            expect(places).to_have_count(4)
            record = page.locator(".records li").nth(row)
            record.locator("summary").press("Enter")
            record.locator(f"{part} .reason").select_text()
            page.keyboard.press("Control+C")
            field.press("Control+V")
            expect(places).to_have_text([f"0:{row}"])
            field.fill("")
    field.fill(" bad input: LINE  2")
    expect(places).to_have_text(["0:0"])
    field.fill(" ")
    expect(page.get_by_role("button", name="Discard all 4…")).to_be_visible()
    click(page, "no reason", "link")
    expect_view(page, "", "1 of 4", ["1 no reason"], "1 matching")
    expect(places).to_have_text(["0:2"])


def test_discard_asks_and_affects_what_was_counted(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    page.get_by_label("Filter by reason").press_sequentially("declined")
    expect(page.locator(".status .reason")).to_have_text(["card declined"] * 25)
    click(page, "Next", "link")
    expect(page.locator(".records li")).to_have_count(15)
    click(page, "Discard 40 matching…")
    expect(page.locator("dialog h2")).to_have_text("Discard 40 dead letters?")
    page.keyboard.press("Enter")  # on Cancel
    expect(page.get_by_role("button", name="Discard 40 matching…")).to_be_focused()
    expect(page.get_by_role("button", name="Discard 40 matching…")).to_be_enabled()
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Discard 40", exact=True)).to_be_visible()
    shop.do("reject")
    expect(page.get_by_role("button", name="Cancel")).to_be_focused()
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(page.get_by_role("status")).to_have_text("Discarded 40 dead letters.")
    expect(page.locator(".gist")).to_have_text(["late"])

    click(page, "Dead letters 1 of 21", "link")
    click(page, "Discard partition 0, offset 2")
    expect(page.locator("dialog")).not_to_contain_text("To send a record again")
    click(page, "Discard 1")
    expect(page.get_by_role("status")).to_have_text("Discarded 1 dead letter.")
    click(page, "Redeliver partition 0, offset 5")
    expect(page.locator(".place").first).to_have_text("0:8")
    click(page, "Redeliver all 19…")
    click(page, "Redeliver 19")
    expect(page.locator(".empty b")).to_have_text("No dead letters")
    expect(page.get_by_role("link", name="Lag 20")).to_be_visible()


@only_in("memory")
def test_100000_reasons_are_counted_once(page: Page, shop: Shop) -> None:
    shop.do("distinct")
    counts = []
    page.on("request", lambda r: "api=reasons" in r.url and counts.append(r.url))
    page.goto(shop.link)
    first = [f"1 order {i:06} is unknown" for i in range(25)]
    reasons = page.locator(".reasons li")
    expect(reasons).to_have_text([*first[:3], "99,997 with 99,997 other reasons"])
    click(page, "payments / ledger", "link")
    expect_view(page, "", "100,000", [*first, "99,975 with 99,975 other reasons"], "all 100,000")
    page.screenshot(path=SCREENSHOTS / "web-distinct.png", full_page=True)
    for _ in range(3):
        page.wait_for_event("response", lambda r: "api=overview" in r.url)
    assert len(counts) == 1
    page.get_by_label("Filter by reason").fill("ORDER 099999")
    expect(page.locator(".place")).to_have_text(["0:99999"])
    expect(reasons).to_have_text(["1 order 099999 is unknown"])
