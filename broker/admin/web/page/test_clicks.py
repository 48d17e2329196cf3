"""Tests that a click acts only on the button that the reader has chosen."""

# ruff: noqa: D103
import json
import time
from urllib.parse import parse_qs, urlsplit

import pytest
from conftest import DELAYED, LEDGER, Shop, click, only_in
from playwright.sync_api import Locator, Page, expect

GAPS = (0, 200, 500)  # milliseconds between the clicks of a double click
BILLING = "&topic=orders&group=billing&tab=pending"


class Mouse:
    """Clicks at a point, whatever is there. It also notes the page's requests for changes."""

    def __init__(self, page: Page) -> None:
        """Begins to note the requests."""
        self.page, self.session = page, page.context.new_cdp_session(page)
        self.changes: list[str] = []
        page.on("request", lambda r: r.method == "POST" and self._note(r.url))

    def aim(self, button: Locator) -> None:
        """Moves to the middle of the button, when that takes clicks."""
        expect(button).to_be_enabled()
        button.hover()
        box = button.bounding_box()
        self.point = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}

    def click(self, at: float | None = None) -> None:
        """Clicks without moving. The browser takes `at` as the time of the click."""
        for kind in ("mousePressed", "mouseReleased"):
            event = {"type": kind, "button": "left", "clickCount": 1, **self.point}
            self.session.send("Input.dispatchMouseEvent", event | {"timestamp": at or time.time()})

    def double_click(self, button: Locator, gap: int) -> None:
        """Clicks twice. A busy machine delays the second click, but does not change its time."""
        self.aim(button)
        start = time.time()
        self.click(start)
        self.page.wait_for_timeout(gap)
        self.click(start + gap / 1000)

    def expect_changes(self, *changes: str) -> None:
        """Waits until the page takes clicks again, and checks the changes since the last check."""
        expect(self.page.locator("main button[aria-disabled]")).to_have_count(0)
        expect(self.page.get_by_role("dialog")).to_have_count(0)
        assert self.changes == list(changes)
        self.changes.clear()

    def _note(self, url: str) -> None:
        [api] = parse_qs(urlsplit(url).query)["api"]
        if api != "count":
            self.changes.append(api)


@pytest.fixture
def mouse(page: Page) -> Mouse:
    return Mouse(page)


def first(page: Page, name: str) -> Locator:
    return page.locator("main").get_by_role("button", name=name).first


def answer(page: Page, name: str) -> Locator:
    return page.get_by_role("dialog").get_by_role("button", name=name)


@pytest.mark.parametrize(
    "case",
    [
        ("trouble", LEDGER, "Redeliver partition", "", "redeliver", "Redelivered 1 dead letter."),
        (
            "trouble",
            LEDGER,
            "Discard partition",
            "Discard 1",
            "discard",
            "Discarded 1 dead letter.",
        ),
        ("outage", BILLING, "Retry now partition", "", "retry", "Ended 1 back-off."),
        ("outage", BILLING, "Reject partition", "Reject the", "reject", "Rejected 1 record."),
        (
            "reminders",
            DELAYED,
            "Cancel call",
            "Cancel the",
            "cancel",
            "Cancelled 1 delayed record.",
        ),
        ("reminders", DELAYED, "Due now call", "Make due", "end-delay", "Made 1 delayed record"),
    ],
    ids=lambda case: case[4],
)
def test_a_double_click_changes_one_record(
    page: Page, shop: Shop, mouse: Mouse, case: tuple[str, ...]
) -> None:
    scene, route, button, consent, change, message = case
    page.goto(shop.do(scene).link + route)
    for gap in GAPS:
        mouse.double_click(first(page, button), gap)
        if consent:
            expect(page.locator("dialog :checked")).to_have_count(0)
            mouse.double_click(answer(page, consent), gap)
        expect(page.get_by_role("status")).to_contain_text(message)
        mouse.expect_changes(change)


def test_a_double_click_pauses_or_resumes(page: Page, shop: Shop, mouse: Mouse) -> None:
    page.goto(shop.do("outage").link + BILLING)
    for gap in GAPS:
        mouse.double_click(first(page, "Pause group"), gap)
        mouse.double_click(answer(page, "Pause the group"), gap)
        expect(page.get_by_role("status")).to_have_text("Paused orders / billing.")
        mouse.expect_changes("pause")
        mouse.double_click(first(page, "Resume group"), gap)
        expect(page.get_by_role("status")).to_have_text("Resumed orders / billing.")
        mouse.expect_changes("resume")


def test_a_double_click_forgets_one_id(page: Page, shop: Shop, mouse: Mouse) -> None:
    shop.do("ids")
    for i, gap in enumerate(GAPS):
        page.goto(f"{shop.link}&topic=orders&tab=find&id=id-{i}")
        mouse.double_click(first(page, "Forget id"), gap)
        mouse.double_click(answer(page, "Forget the id"), gap)
        expect(page.get_by_role("status")).to_have_text("Forgot 1 id.")
        mouse.expect_changes("forget")


@only_in("file")
def test_a_double_click_does_not_pass_through_a_dialog(
    page: Page, shop: Shop, mouse: Mouse
) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    redeliver = first(page, "Redeliver partition")
    for gap in GAPS:
        click(page, "Discard partition 0, offset 1")
        below, above = redeliver.bounding_box(), answer(page, "Cancel").bounding_box()
        shift = f"{below['x'] - above['x']}px {below['y'] - above['y']}px"
        dialog = page.get_by_role("dialog").element_handle()
        dialog.evaluate("(dialog, shift) => (dialog.style.translate = shift)", shift)
        mouse.double_click(answer(page, "Cancel"), gap)
        mouse.expect_changes()
        dialog.evaluate("dialog => (dialog.style.translate = '')")


@only_in("file")
def test_a_second_enter_changes_nothing(page: Page, shop: Shop, mouse: Mouse) -> None:
    page.goto(shop.do("outage").link + BILLING)
    held = []
    page.route("**/*api=retry*", lambda route: held.append(route))  # noqa: PLW0108
    first(page, "Retry all now").press("Enter")
    page.keyboard.press("Enter")
    page.wait_for_event("response", lambda r: "api=overview" in r.url)
    [request] = held
    request.continue_()
    expect(page.get_by_role("status")).to_have_text("Ended 3 back-offs.")
    mouse.expect_changes("retry")


@pytest.mark.parametrize("pointer", ["rests", "trembles"])
def test_a_list_that_moves_under_the_pointer_takes_no_click(
    page: Page, shop: Shop, mouse: Mouse, pointer: str
) -> None:
    page.goto(shop.do("trouble").link + LEDGER)
    expect(page.locator(".reasons li")).to_have_count(2)
    mouse.aim(first(page, "Redeliver partition 0, offset 0"))
    letter = json.loads(shop.run("dead-letters", "payments", "ledger", "--limit", "1", "--json"))
    shop.run("discard", "payments", "ledger", "--number", str(letter["delivery"]), "--yes")
    seen = time.time()
    expect(page.locator(".place").first).to_have_text("0:1")
    expect(page.locator(".reasons li").first).to_have_text("39 card declined")
    expect(first(page, "Redeliver partition")).to_be_enabled()
    if pointer == "trembles":
        page.mouse.move(mouse.point["x"] + 1, mouse.point["y"])
    mouse.click(seen if pointer == "trembles" else None)
    expect(page.get_by_role("status")).to_contain_text("this click has changed nothing")
    mouse.expect_changes()
    click(page, "Redeliver partition 0, offset 2")
    expect(page.get_by_role("status")).to_have_text("Redelivered 1 dead letter.")


@only_in("file")
def test_a_focused_button_does_not_pass_to_another_record(page: Page, shop: Shop) -> None:
    page.goto(shop.do("outage").link)
    first(page, "Retry now partition 0").focus()
    shop.run("reject", "orders", "billing", "--partition", "0", "--offset", "0", "--yes")
    expect(first(page, "Retry now partition 1")).to_be_visible()
    expect(page.locator("button:focus")).to_have_count(0)
