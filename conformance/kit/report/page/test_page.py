"""Tests the page in Chromium: ci/prove 'Corpus: report*'."""

# ruff: noqa: D103, PLR2004
import json
import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

ROOT = Path(__file__).parents[4]
TESTDATA = Path(__file__).parent / "testdata"
SCREENSHOTS = ROOT / "build/screenshots"
REBALANCE = "example-second-member-takes-partition-1"
EXAMPLES = [REBALANCE, "example-publish-poll-retry-ack", "example-two-groups-read-one-record"]
SENTENCE = "Step 8 (ack) should return false, but returned true."
LONG_TIMEOUT = 120_000  # milliseconds, for a busy machine
WAIT_FOR_CLIPBOARD = f"""async () => {{
    for (const end = Date.now() + {LONG_TIMEOUT}; Date.now() < end; ) {{
        const text = await navigator.clipboard.readText();
        if (text) return text;
    }}
}}"""

Show = Callable[..., None]

expect.set_options(timeout=LONG_TIMEOUT)


def faulty(fault: str, name: str = "mine") -> str:
    return f"--adapter={name}=" + shlex.join(["python3", str(TESTDATA / "faulty.py"), fault])


def conform(*arguments: str | Path) -> None:
    done = subprocess.run(
        [ROOT / "build/bin/conform", *arguments], capture_output=True, text=True, check=False
    )
    assert done.stderr == ""


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"))


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    """An offline tab. The test fails if a script fails, or if the page asks for a file."""
    with browser.new_context(
        offline=True, permissions=["clipboard-read", "clipboard-write"]
    ) as context:
        context.set_default_timeout(LONG_TIMEOUT)
        page, problems = context.new_page(), []
        page.on("pageerror", lambda error: problems.append(error.stack))
        page.on(
            "console", lambda message: message.type == "error" and problems.append(message.text)
        )
        yield page
    assert problems == []


@pytest.fixture
def show(page: Page, tmp_path: Path) -> Show:
    """Runs conform and opens its page."""

    def run(*arguments: str | Path) -> None:
        conform(*arguments, "--html", tmp_path / "page.html")
        page.goto((tmp_path / "page.html").as_uri())
        page.wait_for_selector(".list")

    return run


def test_matrix_filters_and_the_address_keeps_the_filter(page: Page, show: Show) -> None:
    show("run", faulty("accepts"), "--surface=go", *EXAMPLES)
    expect(page.locator("h1")).to_have_text("1 of 6 cases failed, counted over 2 surfaces")
    page.get_by_label("EB-13 on mine: 1 failed, 1 passed").click()
    expect(page).to_have_url(re.compile("#clause=EB-13&surface=mine$"))
    page.reload()
    expect(page.locator(".part h2")).to_have_text(["Passed: 1 case"])
    expect(page.locator(".card strong")).to_have_text([SENTENCE])

    page.get_by_label("EB-13 on go: 2 passed").click()
    expect(page.locator(".card .chip")).to_have_text(["✓ passed"] * 2)
    page.get_by_label("Search cases").press_sequentially("new owner")
    expect(page.locator("h3")).to_have_text([f"event/{REBALANCE}"])
    page.go_back()
    expect(page.locator(".card strong")).to_have_text([SENTENCE])


def test_profiles_have_verdicts_and_filter_the_cases(page: Page, show: Show) -> None:
    show("run", faulty("accepts"), "--surface=go", *EXAMPLES, "example-retry-then-dead-letter")
    expect(page.locator(".profiles")).to_contain_text("core: fail on mine")
    page.get_by_role("link", name="workers: partial").click()
    expect(page.locator("h3")).to_have_text(["event/example-retry-then-dead-letter"])


def test_pointer_and_keys_walk_the_timeline(page: Page, show: Show) -> None:
    show("run", faulty("accepts"), REBALANCE)
    panel = page.locator(".panel")
    expect(panel).to_be_hidden()
    page.locator("[data-step='4']").hover()
    expect(panel).to_be_visible()
    expect(panel.locator("mark")).to_have_text(
        "partition 1: owned by a, committed 0, offset 0 in flight"
    )
    page.locator("[data-step='4']").click()
    page.mouse.move(0, 0)
    for key, call in [
        ("ArrowRight", "5join("),
        ("End", "8ack("),
        ("ArrowRight", "8ack("),
        ("ArrowLeft", "7poll("),
    ]:
        page.keyboard.press(key)
        expect(panel).to_contain_text(f"Step {call}")
    expect(panel).to_be_visible()


@pytest.mark.parametrize(
    ("what", "output"), [("command", "actual     true"), ("program", '{"ok": true}]]')]
)
def test_copied_text_repeats_the_failure(page: Page, show: Show, what: str, output: str) -> None:
    show("run", faulty("accepts"), REBALANCE)
    page.get_by_text("Program that reproduces it").click()
    page.evaluate("navigator.clipboard.writeText('')")
    page.get_by_label(f"Copy the {what}").click()
    text = page.evaluate(WAIT_FOR_CLIPBOARD)
    assert (
        output
        in subprocess.run(["sh", "-c", text], capture_output=True, text=True, check=False).stdout
    )


def test_crash_shows_standard_error_and_markup_stays_text(page: Page, show: Show) -> None:
    show(
        "run",
        faulty("injects"),
        faulty("crashes", "other"),
        "--adapter=gone=echo no library >&2",
        REBALANCE,
    )
    expect(page.locator("header .chip")).to_have_text(
        [
            "✗ 1 failed",
            "↯ 1 crashed",
            "? 1 without a result",
            "core: fail on 2 surfaces",
            "core: incomplete on gone",
        ]
    )
    expect(page.locator("header pre")).to_have_text("no library")
    expect(page.locator("main strong")).to_contain_text("<img src=x")
    page.get_by_label("Surface").select_option("other: crashed")
    expect(page.locator("main strong")).to_contain_text("crashed when the case ran up to step 8")
    expect(page.locator(".stderr").last).to_contain_text("<img src=x")
    page.get_by_text("… 15 more lines").click()
    expect(page.locator(".stderr").last).to_contain_text("frame\n" * 30)
    expect(page.locator("img")).to_have_count(0)


def test_every_status_and_the_facts_of_a_run(page: Page, show: Show, tmp_path: Path) -> None:
    """Edits the hang into a saved report, because a real hang would depend on the clock."""
    known, saved = tmp_path / "known", tmp_path / "saved.json"
    known.write_text(f"{REBALANCE} mine fail being mended\n{EXAMPLES[1]} mine fail old\n")
    cases = [*EXAMPLES, "ack-twice-is-false", "rebalance-away-*", "wrong-create-topic-null"]
    options = [faulty("accepts"), *cases, "--commit=abc", "--known-failing", known]
    show("run", *options, "--json", saved)
    expect(page.locator("h1")).to_have_class("bad")
    facts = [
        "mine .eventbroker",
        "1 needs null_strings",
        "--commit=abc",
        r"commit abc · 2\d\d\d-",
    ]
    expect(page.locator("header dd")).to_have_text([re.compile(fact) for fact in facts])
    expect(page.locator("header .card")).to_contain_text("Stale entry")
    expect(page.locator(".overview a").first).to_contain_text("the first ack has ended")
    expect(page.locator(".list > :first-child h2 a")).to_have_text("EB-13")
    expect(page.locator(".matrix tbody a").first).to_have_text("EB-10")

    card = page.locator(".card", has_text="event/ack-twice-is-false")
    expect(card.locator("mark").filter(visible=True)).to_have_text(["false", "true"])
    card.get_by_text("Steps", exact=True).click()
    expect(card.locator(".steps tr").last).to_contain_text("false✗ true")
    card.get_by_text("Contract: EB-13").click()
    expect(card.locator(".rule")).to_contain_text("ack(")
    card.get_by_text("Link to this case").click()
    expect(page.locator("h3")).to_have_text(["event/ack-twice-is-false"])
    page.get_by_text("! 1 known to fail").click()
    expect(page.locator("h3")).to_have_text([f"event/{REBALANCE}"])

    report = json.loads(saved.read_bytes())
    for result in report["surfaces"][0]["cases"]:
        if result["id"] == "ack-twice-is-false":
            result.update(verdict="timeout", stderr="waiting for a lock")
    (tmp_path / "hung.json").write_text(json.dumps(report))
    show("diff", saved, tmp_path / "hung.json")
    expect(card.locator(".chip")).to_have_text("∞ hung")
    expect(card).to_have_css("border-left-style", "dashed")
    expect(card.locator(".stderr")).to_have_text("waiting for a lock")


def test_diff(page: Page, show: Show, tmp_path: Path) -> None:
    old, new = tmp_path / "old.json", tmp_path / "new.json"
    conform("run", faulty("none", "a"), faulty("accepts", "b"), *EXAMPLES, "--json", old)
    conform("run", faulty("accepts", "a"), faulty("none", "b"), REBALANCE, "--json", new)
    show("diff", old, new)
    expect(page.locator(".part > summary")).to_have_text(
        ["Newly failing: 1 case", "Gone: 2 cases", "Mended: 1 case"]
    )
    expect(page.locator(".card strong")).to_have_text([SENTENCE, f"Before: {SENTENCE}"])
    expect(page.locator("header .card")).to_have_text(
        'The profile core on a is worse: it was "partial", and is now "fail".'
    )
    page.get_by_label("Search cases").fill("two-groups")
    expect(page.locator(".part > summary")).to_have_text(["Gone: 1 case"])


def test_every_case_can_be_drawn(page: Page, show: Show, tmp_path: Path) -> None:
    show("explain", "*", "--json", tmp_path / "all.json")
    page.evaluate("document.body.hidden = true")  # the layout would take most of the time
    page.evaluate("document.querySelectorAll('.card').forEach(card => card.open = true)")
    cases = json.loads((tmp_path / "all.json").read_bytes())["cases"]
    expect(page.locator(".view, .steps")).to_have_count(len(cases))


def test_light_dark_phone_and_paper(page: Page, show: Show) -> None:
    page.set_viewport_size({"width": 1280, "height": 1200})
    show("run", faulty("accepts"), "--surface=go", "rebalance-*")
    for scheme, colour in [("light", "rgb(255, 255, 255)"), ("dark", "rgb(13, 17, 23)")]:
        page.emulate_media(color_scheme=scheme)
        expect(page.locator("body")).to_have_css("background-color", colour)
        expect(page.locator(".paper").first).to_have_css("fill", colour)
        page.screenshot(path=SCREENSHOTS / f"{scheme}.png")

    expect(page.locator(".card")).to_have_count(5)
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(page.locator(".card")).to_have_count(8)
    page.pdf(path=SCREENSHOTS / "paper.pdf")
    page.emulate_media(media="print")
    expect(page.locator(".sheets .wrong").first).to_be_visible()

    page.emulate_media(media="screen", color_scheme="light")
    page.set_viewport_size({"width": 375, "height": 2200})
    page.reload()
    expect(page.locator(".wrong").first).to_be_in_viewport(ratio=0.9)
    assert page.evaluate("document.documentElement.scrollWidth") <= 375
    page.screenshot(path=SCREENSHOTS / "phone.png")


PICTURES = {
    "conformance/kit/report/failure.svg": ["run", faulty("accepts"), REBALANCE],
    "conformance/kit/report/threads.svg": ["check", "--history", TESTDATA / "history.json"],
    **{
        f"broker/docs/pictures/{file.name}": ["explain", file.stem]
        for file in ROOT.glob("broker/docs/pictures/*.svg")
    },
}


@pytest.mark.parametrize("name", PICTURES)
def test_documentation_has_the_pictures_of_the_page(page: Page, show: Show, name: str) -> None:
    show(*PICTURES[name])
    with page.expect_download() as download:
        page.get_by_text("Save as SVG").click()
    picture = download.value.path().read_bytes()
    if os.environ.get("UPDATE_PICTURES"):
        (ROOT / name).write_bytes(picture)
    assert picture == (ROOT / name).read_bytes(), (
        "if the new picture is right, run this with UPDATE_PICTURES=1"
    )
