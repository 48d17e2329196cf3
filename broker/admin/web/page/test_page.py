"""Tests the overview, the lists and the repairs of the page."""

# ruff: noqa: D103
import os
import re

import pytest
from conftest import DELAYED, LEDGER, ROOT, SCREENSHOTS, Shop, click, only_in
from playwright.sync_api import Locator, Page, Route, expect

PICTURES = ROOT / "broker/docs/pictures" if os.environ.get("UPDATE_PICTURES") else SCREENSHOTS


def test_problems_name_their_causes(page: Page, shop: Shop) -> None:
    page.goto(shop.link)
    expect(page.locator("h1")).to_have_text("No topics yet")
    shop.do("traffic")
    expect(page.locator("h1")).to_have_text("Nothing is stuck")
    counter = page.get_by_role("row", name="counter")
    expect(counter.locator("[data-label=Rate] span")).to_have_text(re.compile(r"^[1-9]\d+/s"))
    expect(counter.locator("[data-label=Rate] polyline")).to_be_attached()

    shop.do("trouble")
    cards = page.locator("article")
    expect(cards.locator(".chip")).to_have_text(["Stuck", "Failing", "No members", "Dead letters"])
    expect(cards.nth(0)).to_contain_text(re.compile("web-2-4312-9f3a.*12 min ago.*yacht"))
    expect(cards.nth(1)).to_contain_text(re.compile("mail-1-208-77be.*smtp: 550 no such domain"))
    expect(cards.nth(2)).to_contain_text(re.compile("orders / archive.*14 min ago"))
    expect(page).to_have_title(f"(4) {shop.broker}")
    click(page, "orders / billing", "link")
    expect(page.locator(".status")).to_have_text(["web-2-4312-9f3a · for 12 min"])
    click(page, "Members 1", "link")
    expect(page.locator(".members li")).to_have_text(["web-2-4312-9f3a"])
    click(page, "Lag 120", "link")
    click(page, "3", "link")
    expect(page.locator(".place").first).to_have_text("3:0")
    click(page, "orders", "link")
    expect(page.locator(".place").first).to_have_text("0:0")


def test_an_overdue_record_is_a_problem(page: Page, shop: Shop) -> None:
    page.goto(shop.do("overdue").link)
    expect(page.locator("article")).to_contain_text(re.compile("No members.*due for 30 min"))
    expect(page.locator(".totals")).to_contain_text("1 delayed")
    expect(page.locator("[data-label=Oldest]")).to_have_text("30 min")
    click(page, "reminders / sender", "link")
    expect(page.locator(".unlisted")).to_contain_text("1 delayed (first overdue by 30 min)")


def test_delayed_records_come_in_pages(page: Page, shop: Shop) -> None:
    page.goto(shop.do("reminders").link + "&topic=reminders&group=sender&tab=waiting")
    page.locator(".unlisted a").click()
    rows = page.locator(".records li")
    expect(rows.locator(".place")).to_have_text(["no id", *(f"call-{i}" for i in range(1, 25))])
    expect(rows.locator(".status")).to_contain_text(["overdue by 30 min", "due in 1 h"])
    expect(rows.first.get_by_role("button")).to_have_count(0)
    click(page, "Next", "link")
    expect(rows).to_have_count(5)
    expect(rows.last.locator("code")).to_contain_text("<img src=x onerror=alert(1)>")
    rows.last.get_by_role("button", name="Cancel").click()
    expect(page.locator("dialog code")).to_contain_text(r"\u202etxet +&#%\r")
    expect(page.locator("img")).to_have_count(0)
    click(page, "Cancel the record")
    expect(rows).to_have_count(4)
    click(page, "Queued 0", "link")
    expect(page.locator(".empty b")).to_have_text("No records to list")


def test_cancel_asks_and_tells_the_truth(page: Page, shop: Shop) -> None:
    page.goto(shop.do("reminders").link + DELAYED)
    click(page, "Cancel call-3")
    expect(page.get_by_role("button", name="Keep it")).to_be_focused()
    page.keyboard.press("Enter")
    click(page, "Cancel call-1")
    expect(page.locator("dialog")).to_contain_text(re.compile("call-1.*in 1 h.*customer-1"))
    click(page, "Cancel the record")
    expect(page.get_by_role("status")).to_have_text("Cancelled 1 delayed record.")
    expect(page.get_by_role("link", name="Delayed 29")).to_be_visible()
    click(page, "Cancel call-2")
    shop.do("cancel")
    click(page, "Cancel the record")
    expect(page.get_by_role("status")).to_contain_text("Nothing was changed")
    expect(page.locator(".place").nth(1)).to_have_text("call-3")


def test_due_now_and_a_kept_id(page: Page, shop: Shop) -> None:
    page.goto(shop.do("reminders").link + DELAYED)
    status = page.get_by_role("status")
    click(page, "Cancel call-1")
    page.get_by_label("Remember its id").check()
    expect(page.get_by_text("To send a record again")).to_be_visible()
    page.screenshot(path=SCREENSHOTS / "web-keep-id.png")
    click(page, "Cancel the record")
    expect(status).to_have_text("Cancelled 1 delayed record.")
    click(page, "Cancel call-2")
    expect(page.get_by_label("Remember its id")).not_to_be_checked()
    click(page, "Cancel the record")
    expect(page.get_by_role("link", name="Delayed 28")).to_be_visible()
    click(page, "Due now call-3")
    click(page, "Make due now")
    expect(status).to_have_text("Made 1 delayed record due now.")
    click(page, "All due now…")
    click(page, "Make due now")
    expect(status).to_have_text("Made 26 delayed records due now.")

    click(page, "Find an id", "link")
    page.get_by_label("The whole id").fill("call-1")
    expect(page.locator(".found")).to_contain_text(re.compile("call-1.*dropped.*cancelled"))
    page.get_by_label("The whole id").fill("call-2")
    expect(page.locator(".empty b")).to_have_text("This id is unknown")


def test_reject_find_and_forget(page: Page, shop: Shop) -> None:
    page.goto(shop.do("poison").link)
    status, reasons = page.get_by_role("status"), page.locator(".status .reason")
    poison = re.compile("no such currency.*order-0")
    expect(page.locator("article")).to_contain_text(poison)
    expect(page.locator("article").get_by_role("button", name="Retry all now")).to_be_visible()
    click(page, "Reject partition 0, offset 0")
    page.keyboard.press("Enter")  # on Cancel
    click(page, "orders / billing", "link")
    expect(reasons).to_have_text(["no such currency", "bank: timeout"])
    page.screenshot(path=SCREENSHOTS / "web-poison.png")
    click(page, "Reject partition 0, offset 0")
    expect(page.locator("dialog")).to_contain_text(poison)
    click(page, "Reject the record")
    expect(status).to_contain_text("Rejected 1 record.")
    expect(reasons).to_have_text(["bank: timeout"])

    click(page, "orders", "link")
    click(page, "Find an id", "link")
    page.get_by_label("The whole id").press_sequentially("order-0")
    groups = [re.compile("billing dead letter.*no such currency"), re.compile("mail handled")]
    expect(page.locator(".members li")).to_have_text(groups)
    page.screenshot(path=SCREENSHOTS / "web-find.png")
    click(page, "Discard partition 0, offset 0")
    expect(page.locator("dialog")).to_contain_text("To send a record again")
    click(page, "Discard 1")
    expect(status).to_have_text("Discarded 1 dead letter.")
    expect(page.locator(".members .chip")).to_have_text(["dropped", "handled"])
    click(page, "Forget id…")
    click(page, "Forget the id")
    expect(page.locator(".empty b")).to_have_text("This id is unknown")

    page.get_by_label("The whole id").fill("order-1")
    page.locator(".members").get_by_role("button", name="Reject").click()
    expect(page.locator("dialog")).to_contain_text(re.compile("bank: timeout.*order-1"))
    click(page, "Reject the record")
    expect(page.locator(".members .chip").first).to_have_text("dead letter")


def test_search_finds_an_id(page: Page, shop: Shop) -> None:
    page.goto(shop.do("poison", "reminders").link)
    search, match = page.get_by_label("Search topics"), page.locator(".match")
    search.press_sequentially("order-0 ")
    expect(match).to_contain_text(re.compile("in orders.*billing retrying.*Attempts3 failed"))
    expect(search).to_be_focused()
    expect(page.locator(".empty")).to_have_count(0)
    page.screenshot(path=SCREENSHOTS / "web-search.png", full_page=True)
    match.get_by_role("button", name="Reject").click()
    expect(page.locator("dialog")).to_contain_text(re.compile("Attempts3 failed.*may run on"))
    click(page, "Reject the record")
    expect(match).to_contain_text(re.compile("billing dead letter.*Attempts3 failed"))
    search.fill("é" * 200)  # too long for an id
    expect(page.locator(".empty b")).to_have_text("No topic, group or id matches")
    search.fill("call-1")
    match.get_by_role("link", name="reminders").click()
    expect(page.get_by_label("The whole id")).to_have_value("call-1")


def test_failing_records_are_queued(page: Page, shop: Shop) -> None:
    page.goto(shop.do("poison").link)
    card = page.locator("article")
    expect(card).to_contain_text(re.compile(r"had 3 failed attempts\..*Attempts3 failed"))
    expect(page.locator(".topic")).to_contain_text("2 queued")
    expect(page.locator(".topic a")).to_have_css("text-decoration-line", "underline")
    click(page, "orders", "link")
    click(page, "Queued 2", "link")
    expect(page.locator(".place")).to_have_text(["0:0", "0:1"])


def test_pause_retry_and_resume(page: Page, shop: Shop) -> None:
    page.goto(shop.do("outage").link)
    status, cards = page.get_by_role("status"), page.locator("article")
    click(page, "Pause group…")
    click(page, "Pause the group")
    failing = re.compile("Failingorders / billingPaused.*no database.*a book.*Resume group")
    paused = re.compile("Paused.*orders / billing.*Since.* ago.*3 records")
    expect(cards).to_contain_text([failing, paused])
    expect(cards.first).to_be_in_viewport(ratio=1)
    expect(page.locator("h1")).to_have_text("1 problem, 1 paused group")
    expect(page.locator(".group .chip")).to_contain_text(["Paused for", "Failing"])
    page.screenshot(path=SCREENSHOTS / "web-paused.png")
    cards.first.get_by_role("link").click()
    click(page, "Retry now partition 0, offset 0")
    expect(status).to_have_text("Ended 1 back-off.")
    expect(page.locator(".records .retry")).to_have_count(2)
    page.screenshot(path=SCREENSHOTS / "web-paused-group.png")
    click(page, "Retry all now")
    expect(status).to_have_text("Ended 2 back-offs.")
    click(page, "All topics", "link")
    expect(page.locator("h1")).to_have_text("1 paused group")
    click(page, "Resume group")
    expect(status).to_have_text("Resumed orders / billing.")
    expect(cards).to_have_count(0)


def test_a_replay_of_the_history_is_no_problem(page: Page, shop: Shop) -> None:
    page.goto(shop.do("replay").link)
    expect(page.locator(".group .chip")).to_have_text(["Replaying"])
    expect(page.locator("h1")).to_have_text("Nothing is stuck")
    click(page, "orders", "link")
    facts = re.compile("3 settled records.*Since24 h ago.*7 days, 1,000,000 bytes")
    expect(page.locator("dl").first).to_contain_text(facts)
    expect(page.locator(".place")).to_have_text(["0:0", "0:1", "0:2"])
    page.screenshot(path=SCREENSHOTS / "web-history.png")


def test_refresh_keeps_focus_selection_and_scroll(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    row = page.locator(".records li").nth(20)
    row.locator("summary").press("Enter")
    row.locator("pre").evaluate("pre => getSelection().selectAllChildren(pre)")
    focus = """[
        document.activeElement.textContent,
        String(getSelection()),
        scrollY > 0,
        Math.round(document.activeElement.getBoundingClientRect().top),
    ]"""
    before = page.evaluate(focus)
    assert all(before)
    shop.do("reject")
    expect(page.get_by_role("link", name="Dead letters 61")).to_be_attached()
    assert page.evaluate(focus) == before
    expect(row.locator("pre")).to_be_visible()


@only_in("memory")
def test_focus_survives_a_new_order(page: Page, shop: Shop) -> None:
    def reverse(route: Route) -> None:
        overview = route.fetch().json()
        overview["problems"].reverse()
        route.fulfill(json=overview)

    page.goto(shop.do("trouble").link)
    button = page.get_by_role("button", name="Discard all 60…")
    button.focus()
    page.route("**/*api=overview", reverse)
    chips = page.locator("article .chip")
    expect(chips).to_have_text(["Dead letters", "No members", "Failing", "Stuck"])
    expect(button).to_be_focused()
    page.unroute_all(behavior="wait")


@only_in("memory")
def test_freeze_stops_the_requests(page: Page, shop: Shop) -> None:
    page.clock.install()
    page.goto(shop.link)
    click(page, "Freeze page")
    page.evaluate("() => { window.realFetch = fetch; fetch = () => (window.asked = true) }")
    page.clock.run_for(60_000)
    assert page.evaluate("() => { fetch = realFetch; return window.asked }") is None
    shop.do("trouble")
    click(page, "Unfreeze page")
    expect(page.locator("h1")).to_have_text("4 problems")


def test_users_text_stays_text(page: Page, shop: Shop) -> None:
    text = r"<img src=x onerror=alert(1)></script>\u001b[2J\u202etxet"
    page.goto(shop.do("hostile").link + "&topic=inbox&group=reader")
    rows = page.locator(".records li")
    reason_id_key_header_payload = [text, text, text, f"{text}: {text}", text]
    expect(rows.first.locator("code, pre")).to_contain_text(reason_id_key_header_payload)
    expect(rows.first).not_to_contain_text("not UTF-8")
    expect(rows.nth(1)).to_contain_text("//4=not UTF-8, shown as base64")
    expect(rows.nth(2)).to_contain_text("100,000 bytes")
    expect(page.locator("img")).to_have_count(0)


@pytest.mark.parametrize("flags", [["--read-only"]])
def test_read_only_has_no_buttons(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    expect(page.locator(".records li")).to_have_count(25)
    expect(page.get_by_role("button")).to_have_text(["Freeze page"])
    page.goto(shop.link + "&topic=emails&group=sender")
    expect(page.locator(".records li")).to_have_count(1)
    expect(page.get_by_role("button")).to_have_text(["Freeze page"])
    page.goto(shop.do("reminders").link + DELAYED)
    expect(page.locator(".place").nth(1)).to_have_text("call-1")
    expect(page.get_by_role("button")).to_have_text(["Freeze page"])
    shop.do("hostile")
    page.goto(shop.link + "&topic=inbox&tab=find")
    page.get_by_label("The whole id").fill("<img src=x onerror=alert(1)></script>\x1b[2J\u202etxet")
    expect(page.locator(".found code")).to_contain_text(r"<img src=x onerror=alert(1)></script>")
    expect(page.get_by_role("button")).to_have_text(["Freeze page", "Show the whole record"])


@only_in("memory")
def test_says_what_does_not_answer(page: Page, shop: Shop) -> None:
    alert = page.get_by_role("alert")
    page.goto(shop.do("trouble").address)
    expect(alert).to_contain_text("This page needs its token")
    page.goto(shop.link + LEDGER)
    expect(page).to_have_url(shop.address + "#topic=payments&group=ledger&tab=letters")
    page.reload()
    expect(page.locator("h1")).to_have_text("ledger")
    shop.do("delete")
    expect(page.locator(".empty b")).to_have_text("The topic “payments” does not exist")
    click(page, "Show all topics", "link")

    page.context.set_offline(True)
    expect(alert).to_contain_text("The program does not answer")
    page.context.set_offline(False)
    expect(alert).to_be_empty()
    shop.do("close")
    expect(alert).to_contain_text(re.compile("The broker does not answer.*broker is closed"))
    page.screenshot(path=SCREENSHOTS / "web-closed.png")
    shop.stop()
    expect(alert).to_contain_text("The program does not answer")
    expect(page.locator("h1")).to_have_text("3 problems")


def test_an_old_link_locks_out_only_its_own_tab(page: Page, shop: Shop) -> None:
    old = shop.do("trouble").link
    shop.restart_web()
    page.goto(shop.link + LEDGER)
    expect(page.locator("h1")).to_have_text("ledger")
    second = page.context.new_page()
    second.goto(old)
    expect(second.get_by_role("alert")).to_contain_text("This page needs its token")
    shop.do("reject")
    expect(page.get_by_role("link", name="Dead letters 61")).to_be_visible()
    page.reload()
    expect(page.locator("h1")).to_have_text("ledger")


def test_a_new_link_clears_the_complaints_about_the_token(page: Page, shop: Shop) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    expect(page.locator(".records li")).to_have_count(25)
    shop.restart_web()
    expect(page.get_by_role("alert")).to_contain_text("This page needs its token")
    click(page, "Redeliver partition 0, offset 0")
    expect(page.get_by_role("status")).to_contain_text("the token is missing")
    page.context.new_page().goto(shop.link)
    expect(page.locator(".live")).to_have_text("Live")
    expect(page.get_by_role("alert")).to_be_empty()
    expect(page.get_by_role("status")).to_be_empty()


def test_the_search_and_its_results_are_on_the_first_screen(page: Page, shop: Shop) -> None:
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(shop.do("long names", "ids").link)
    expect(page.locator("article .reasons")).to_have_count(3)
    expect(page.get_by_label("Search topics")).to_be_in_viewport(ratio=1)
    page.screenshot(path=SCREENSHOTS / "web-long-names.png")
    page.get_by_label("Search topics").fill("id-1")
    expect(page.locator(".match h3")).to_be_in_viewport(ratio=1)


def test_a_pasted_id_may_have_spaces_around_it(page: Page, shop: Shop) -> None:
    page.goto(shop.do("ids").link + "&topic=orders&tab=find")
    for pasted, offset in [("id-1 ", 1), (" id-0", 0), ("id-2", 2), ("id-2 ", 3)]:
        page.get_by_label("The whole id").fill(pasted)
        expect(page.locator(".found")).to_contain_text(f"offset {offset}")
        expect(page.get_by_label("The whole id")).to_have_value(pasted)


def test_each_record_can_be_read_whole(page: Page, shop: Shop) -> None:
    dialog = page.get_by_role("dialog")

    def read(place: Locator, name: str) -> None:
        place.get_by_role("button", name="Show the whole record").click()
        expect(dialog.locator("[data-key=Key] dd")).to_have_text(f"key of {name}")
        expect(dialog.locator("[data-key=Headers] dd")).to_have_text(f"trace: {'h' * 5000}{name}")
        payload = dialog.locator("pre").text_content().encode()
        is_whole = payload == "<b>é ".encode() * 173_900 + f"{name:>10}".encode()
        assert is_whole  # a comparison in the assertion would print megabytes

    shop.do("whole")
    for route, name in [
        ("group=reader&tab=letters", "letters"),
        ("group=reader&tab=pending", "pending"),
        ("group=reader&tab=waiting", "waiting"),
        ("tab=waiting", "history"),
        ("tab=delayed", "delayed"),
    ]:
        page.goto(f"{shop.link}&topic=big&{route}")
        row = page.locator(".records li", has_text=f"key of {name}")
        row.locator("summary").press("Enter")
        read(row, name)
        page.keyboard.press("Escape")
    page.goto(shop.link)
    read(page.locator("article", has_text="Failing"), "pending")
    click(page, "Close")
    read(page.locator("article", has_text="Dead letters"), "letters")
    page.screenshot(path=SCREENSHOTS / "web-whole.png")
    shop.run("discard", "big", "reader", "--all", "--yes")
    expect(page.locator("h1")).to_have_text("1 problem")
    expect(dialog.locator("[data-key=Key] dd")).to_have_text("key of letters")


@only_in("file")
def test_hundreds_of_groups(page: Page, shop: Shop) -> None:
    page.goto(shop.do("many", "reject").link)
    expect(page.locator("article .chip")).to_have_text(["No members"] * 3 + ["Dead letters"])
    page.screenshot(path=SCREENSHOTS / "web-many.png")
    click(page, "Show 50 of 597 more problems")
    expect(page.locator("article")).to_have_count(54)
    groups = page.locator(".group th a")
    expect(groups).to_have_count(50)
    click(page, "Next", "link")
    expect(groups.first).to_have_text("group-049")
    page.get_by_label("Search topics").press_sequentially("topic-29 group-599")
    expect(groups).to_have_text(["group-599"])


@only_in("memory")
def test_a_million_records_and_100000_dead_letters(page: Page, shop: Shop) -> None:
    page.goto(shop.do("huge").link + "&topic=big&group=slow&tab=letters")
    expect(page.locator(".records li")).to_have_count(25)
    click(page, "Discard all 100,000…")
    click(page, "Discard 100,000")
    expect(page.locator(".empty b")).to_have_text("No dead letters")
    click(page, "Lag 1,000,000", "link")
    expect(page.locator(".place").first).to_have_text("0:100000")


@only_in("memory")
def test_picture_of_the_readme(page: Page, shop: Shop) -> None:
    width = 960  # just enough for two cards in a row
    page.set_viewport_size({"width": width, "height": 900})
    page.goto(shop.do("stuck").link)
    hung, failing = "web-2-4312-9f3a.*yacht", "mail-1-208-77be.*smtp: 550 no such domain.*welcome"
    expect(page.locator("article")).to_contain_text([re.compile(hung), re.compile(failing)])
    bottom = page.locator(".problems").evaluate("cards => cards.getBoundingClientRect().bottom")
    top = {"x": 0, "y": 0, "width": width, "height": bottom + 16}
    expect(page.locator("button[aria-disabled]")).to_have_count(0)
    page.screenshot(path=PICTURES / "stuck.png", clip=top)


@only_in("memory")
def test_screens(page: Page, shop: Shop) -> None:
    def shoot(name: str) -> None:
        for device, width, scheme, paper in [
            ("phone", 360, "light", "rgb(255, 255, 255)"),
            ("dark", 1200, "dark", "rgb(13, 17, 23)"),
            ("desktop", 1200, "light", "rgb(255, 255, 255)"),
        ]:
            page.set_viewport_size({"width": width, "height": 900})
            page.emulate_media(color_scheme=scheme)
            expect(page.locator("body")).to_have_css("background-color", paper)
            if not page.get_by_role("dialog").count():
                expect(page.locator("main button[aria-disabled]")).to_have_count(0)
            assert page.evaluate("document.documentElement.scrollWidth") <= width
            page.screenshot(path=SCREENSHOTS / f"web-{name}-{device}.png", full_page=True)

    page.goto(shop.do("trouble", "traffic").link)
    line = page.get_by_role("row", name="ranking").locator("polyline").first
    expect(line).to_have_attribute("points", re.compile(r"(\S+ ){14}"))
    shoot("overview")
    row = page.get_by_role("row", name="ranking").bounding_box()
    top = {"x": 0, "y": 0, "width": 1200, "height": row["y"] + row["height"]}
    page.screenshot(path=PICTURES / "page.png", clip=top, full_page=True)
    click(page, "ranking", "link")
    shoot("group")
    page.goto(shop.link + LEDGER)
    page.get_by_label("Filter by reason").fill("bank")
    expect(page.locator(".records li")).to_have_count(20)
    page.locator("summary").nth(1).click()
    shoot("letters")
    click(page, "Discard 20 matching…")
    expect(page.locator("dialog")).to_be_visible()
    shoot("question")
    page.keyboard.press("Escape")
    page.goto(shop.do("reminders").link + DELAYED)
    page.get_by_text("call-2", exact=True).first.click()
    shoot("delayed")
    click(page, "Cancel call-2")
    shoot("cancel")
