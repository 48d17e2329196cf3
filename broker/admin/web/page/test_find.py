"""Tests how the page finds, shows and explains the record with an id."""

# ruff: noqa: D103
import re

from conftest import SCREENSHOTS, Shop, click
from playwright.sync_api import Page, expect


def test_a_search_says_why_a_record_is_late(page: Page, shop: Shop) -> None:
    page.goto(shop.do("late").link)
    page.get_by_label("Search topics").fill("order-17")
    causes = page.locator(".why")
    expect(causes).to_have_text(
        [
            re.compile(r"It waits for its back-off, which ends at \S+ \(in 2 h\)"),
            re.compile('behind the record "order-16" .* same key.* handler of web-1 for 1. min'),
            re.compile("the group has been paused"),
            re.compile("free worker. The group has 1 member, 1 unsettled record, and 0 in flight"),
            "It waits for a worker, because the group has no members. Start its worker.",
        ]
    )
    page.screenshot(path=SCREENSHOTS / "web-late.png", full_page=True)
    click(page, "Retry now partition 0, offset 3002")
    expect(causes.first).to_contain_text("free worker")
    click(page, "order-16", "link")
    expect(page.locator(".members li").nth(1)).to_contain_text("key running")


def test_a_found_record_can_be_read_whole(page: Page, shop: Shop) -> None:
    page.goto(shop.do("late").link)
    page.get_by_label("Search topics").fill("order-17")
    content = re.compile(r"Sent.*1. min ago.*KeyannHeadersfrom: appPayloada book\.\.\.")
    expect(page.locator(".found-content")).to_contain_text(content)
    click(page, "Show the whole record")
    payload = page.locator("#record pre")
    expect(payload).to_contain_text("...the end")
    assert len(payload.inner_text()) == len("a book") + 1_000_000 + len("the end")


def test_a_search_names_all_topics_with_the_id(page: Page, shop: Shop) -> None:
    page.goto(shop.do("everywhere").link)
    page.get_by_label("Search topics").fill("order-17")
    expect(page.locator(".match")).to_have_count(25)
    expect(page.locator(".others")).to_contain_text("40 topics have this id.")
    expect(page.locator(".others a")).to_have_text([f"topic-{i}" for i in range(25, 40)])
    click(page, "topic-39", "link")
    expect(page.locator(".found")).to_contain_text("order-17")


def test_a_forgotten_id_leads_to_the_history(page: Page, shop: Shop) -> None:
    page.goto(shop.do("late").link + "&topic=orders&tab=find&id=order-1")
    empty = page.locator(".empty")
    expect(empty).to_contain_text("remembers an id for 60 min")
    page.goto(shop.link)
    page.get_by_label("Search topics").fill("order-1")
    expect(empty).to_contain_text("when its id window is over. Look in the history of: orders")
    empty.get_by_role("link", name="orders").click()
    expect(page.locator(".records li").first).to_contain_text("a cup")
