"""Fixtures for the tests of the page in Chromium: ci/prove 'Command: page*'.

A test runs in each of HOMES, unless it has the mark `only_in`. In a home,
testdata/shop.go fills the broker, and `eventbroker web` serves the page. In "memory",
the shop serves the page itself, with package web.
"""

# ruff: noqa: D103
import json
import os
import shutil
import subprocess
import time
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

if TYPE_CHECKING:
    from collections.abc import Iterator

HOMES = ("file", "cluster", "proxy")  # "proxy" is a file behind a proxy with TLS
PROXY_HOST, PROXY_PREFIX = "ops.localhost", "/ops/queue/"
ROOT = Path(__file__).parents[4]
SCREENSHOTS = ROOT / "build/screenshots"
TIMEOUT = int(os.environ.get("PAGE_TIMEOUT_MS", "60000"))  # long, for a busy machine
OFFLINE = [
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-quic",
    "--disable-sync",
    "--no-first-run",
    f"--host-resolver-rules=MAP {PROXY_HOST} 127.0.0.1",
]
LEDGER = "&topic=payments&group=ledger"
DELAYED = "&topic=reminders&tab=delayed"

expect.set_options(timeout=TIMEOUT)


def only_in(*homes: str) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("home", homes)


def click(page: Page, name: str, role: str = "button") -> None:
    page.get_by_role(role, name=name, exact=True).click()


@contextmanager
def running(folder: Path, *command: str | Path) -> Iterator[subprocess.Popen[str]]:
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=folder, stdin=pipe, stdout=pipe, text=True) as process:
        try:
            yield process
        finally:
            process.kill()


class Shop:
    """A broker with its page. `link` opens the page; it consists of `address` and `token`."""

    def __init__(self, programs: Path, folder: Path, home: str, flags: list[str]) -> None:
        """Starts nothing."""
        self.programs, self.folder, self.home, self.flags = programs, folder, home, flags
        self.processes = ExitStack()
        self.web = self.processes.enter_context(ExitStack())
        self.broker = "memory:" if home == "memory" else "orders.db"
        self.listen = "127.0.0.1:0"
        self.address = ""

    def start(self) -> None:
        """Returns when the page is served."""
        if self.home == "cluster":
            self.broker = self._start_cluster()
        self.shop = self._run(self.programs / "shop", *self.flags, self.broker)
        link = self.shop.stdout.readline().strip()
        assert link, "the shop has failed"
        if self.home == "memory":
            self.address, self.token = link.split("#token=")
            return
        self.restart_web()
        self.address = f"http://{self.listen}/"
        if self.home == "proxy":
            proxy = self._run(self.programs / "proxy", PROXY_PREFIX, self.listen)
            self.address = f"https://{PROXY_HOST}:{int(proxy.stdout.readline())}{PROXY_PREFIX}"

    @property
    def link(self) -> str:
        """The address with the token."""
        return f"{self.address}#token={self.token}"

    def restart_web(self) -> None:
        """Starts `eventbroker web` with a new token, on the port that it had before."""
        self.web.close()
        hosts = ["--host", PROXY_HOST] if self.home == "proxy" else []
        arguments = ["web", self.broker, "--json", "--listen", self.listen, *hosts, *self.flags]
        web = self.web.enter_context(
            running(self.folder, self.programs / "eventbroker", *arguments)
        )
        link = urlsplit(json.loads(web.stdout.readline())["page"])
        self.listen, self.token = link.netloc, link.fragment.removeprefix("token=")

    def do(self, *commands: str) -> Shop:
        """Returns when the commands of testdata/shop.go are done."""
        for command in commands:
            print(command, file=self.shop.stdin, flush=True)
            assert self.shop.stdout.readline().strip() == command
        return self

    def run(self, command: str, *arguments: str) -> str:
        """Runs `eventbroker COMMAND BROKER ARGUMENTS`, and returns its output."""
        line = [self.programs / "eventbroker", command, self.broker, *arguments]
        return subprocess.check_output(line, cwd=self.folder, stdin=subprocess.DEVNULL, text=True)

    def stop(self) -> None:
        """Ends the processes that still run."""
        self.processes.close()

    def _run(self, *command: str | Path) -> subprocess.Popen[str]:
        return self.processes.enter_context(running(self.folder, *command))

    def _start_cluster(self) -> str:
        if not os.environ.get("NATS_SERVER"):
            pytest.skip("NATS_SERVER is not set")
        replica = os.environ["EVENTBROKER_REPLICA"]
        config = subprocess.check_output([replica, "--print-config"])
        (self.folder / "nats.conf").write_bytes(config)
        options = ["-c", "nats.conf", "-a", "127.0.0.1", "-p", "-1", "--ports_file_dir", "."]
        server = self._run(os.environ["NATS_SERVER"], *options)
        while not (ports := "".join(file.read_text() for file in self.folder.glob("*.ports"))):
            assert server.poll() is None
            time.sleep(0.01)
        [url] = json.loads(ports)["nats"]
        command = [replica, "--server", url, "--name", "orders"]
        subprocess.run([*command, "--create"], check=True)
        self._run(*command)
        return f"{url}/orders"


@pytest.fixture(scope="session")
def programs(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder, testdata = tmp_path_factory.mktemp("programs"), Path(__file__).parent / "testdata"
    for name, source in [
        ("shop", testdata),
        ("proxy", testdata / "proxy"),
        ("eventbroker", ROOT / "broker/cmd/eventbroker"),
    ]:
        subprocess.run(["go", "build", "-o", folder / name, source], cwd=ROOT, check=True)
    return folder


@pytest.fixture(params=HOMES)
def home(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def flags() -> list[str]:
    """The flags of `eventbroker web`. A test sets them with `parametrize`."""
    return []


@pytest.fixture
def shop(programs: Path, tmp_path: Path, home: str, flags: list[str]) -> Iterator[Shop]:
    shop = Shop(programs, tmp_path, home, flags)
    with shop.processes:
        shop.start()
        yield shop


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        flags = [*OFFLINE, "--disable-lcd-text"]  # grey edges make smaller pictures
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"), args=flags)


@pytest.fixture
def page(browser: Browser, shop: Shop) -> Iterator[Page]:
    """A tab. The test fails on an error, another address, or the token in an address."""
    size = {"width": 1200, "height": 900}
    with browser.new_context(viewport=size, ignore_https_errors=shop.home == "proxy") as context:
        context.set_default_timeout(TIMEOUT)
        page, problems, addresses = context.new_page(), [], []
        page.on("pageerror", lambda error: problems.append(error.stack))
        page.on("console", lambda m: m.type == "error" and problems.append(m.text))
        page.on("request", lambda r: addresses.extend([r.url, r.headers.get("referer")]))
        yield page
    assert [text for text in problems if not text.startswith("Failed to load resource")] == []
    for address in filter(None, addresses):
        assert address.startswith(shop.address)
        assert shop.token not in address
