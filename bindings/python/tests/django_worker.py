"""The recipe for Django, with its own PostgreSQL. ci/prove installs both and runs this file."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from handlers import PROGRAM_HANG, eventually

import eventbroker
from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator

PAGE = (Path(__file__).parents[3] / "broker/docs/recipes.md").read_text(encoding="utf-8")
(RECIPE,) = re.findall(r"```python\n(from django.*?)```", PAGE, re.DOTALL)
MODELS = """
from django.db import models
class Invoice(models.Model):
    id = models.AutoField(primary_key=True)
    order = models.TextField(unique=True)
"""
CHECKED: dict[str, object] = {"CONN_MAX_AGE": None, "CONN_HEALTH_CHECKS": True}
# PostgreSQL refuses to run as root. On Windows, pytest imports this file only to look for doctests.
OWNER = "nobody" if sys.platform != "win32" and os.getuid() == 0 else None


def control(database: str, *arguments: str) -> None:
    command = ["pg_ctl", "--pgdata=data", "--log=log", f"--timeout={PROGRAM_HANG}", *arguments]
    subprocess.run(command, cwd=database, user=OWNER, check=True)


@pytest.fixture(scope="module")
def database() -> Iterator[str]:
    """Yield the folder of a server that listens only on a socket in that folder."""
    with tempfile.TemporaryDirectory() as folder:
        if OWNER:
            shutil.chown(folder, OWNER)
        control(folder, "init", "-o", "--username=shop --no-sync --no-locale --encoding=UTF8")
        control(folder, "start", "-o", f"-F -c listen_addresses= -k {folder}")
        yield folder
        control(folder, "stop")


@contextmanager
def worker(folder: Path, recipe: str, options: dict[str, object]) -> Iterator[EventBroker[str]]:
    """Run the recipe in a new project with these options of its database, and yield its broker."""
    default = {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "USER": "shop"}
    (folder / "shop/management/commands").mkdir(parents=True)
    for name, text in {
        "settings.py": f"INSTALLED_APPS = ['shop']\nDATABASES = dict(default={default | options})",
        "shop/models.py": MODELS,
        "shop/management/commands/worker.py": recipe,
    }.items():
        (folder / name).write_text(text, encoding="utf-8")
    package = str(Path(eventbroker.__file__).parents[1])
    env = {**os.environ, "PYTHONPATH": package, "DJANGO_SETTINGS_MODULE": "settings"}
    manage = [sys.executable, "-m", "django"]
    subprocess.run([*manage, "migrate", "--run-syncdb"], cwd=folder, env=env, check=True)
    with (
        EventBroker.at(folder / "orders.db") as broker,
        subprocess.Popen([*manage, "worker"], cwd=folder, env=env) as process,
    ):
        try:
            broker.create("orders", groups=["billing"])
            yield broker
        finally:
            process.terminate()
        assert process.wait(PROGRAM_HANG) == 0


def send_around_a_restart(broker: EventBroker[str], database: str) -> None:
    broker.send_many("orders", [str(number) for number in range(100)])
    broker.wait_idle("orders", "billing", timeout=PROGRAM_HANG)
    control(database, "restart")
    broker.send_many("orders", [str(number) for number in range(100, 120)])


@pytest.mark.parametrize(
    ("options", "most_failures"), [({}, 0), (CHECKED, 0), ({"CONN_MAX_AGE": None}, 10)]
)
def test_survives_a_restart(
    tmp_path: Path, database: str, options: dict[str, object], most_failures: int
) -> None:
    with worker(tmp_path, RECIPE, {"HOST": database, **options}) as broker:
        send_around_a_restart(broker, database)
        broker.wait_idle("orders", "billing", timeout=PROGRAM_HANG)
        group = broker.inspect("orders").groups[0]
        assert group.acknowledged == 120
        assert group.failed <= most_failures


def test_needs_to_close_old_connections(tmp_path: Path, database: str) -> None:
    recipe = RECIPE.replace("close_old_connections()", "pass").replace("workers=10", "workers=1")
    with worker(tmp_path, recipe, {"HOST": database, **CHECKED}) as broker:
        send_around_a_restart(broker, database)
        eventually(lambda: broker.inspect("orders").groups[0].failed >= 40)
        group = broker.inspect("orders").groups[0]
        assert group.acknowledged == 100
        assert "the connection is closed" in str(group.reason)
