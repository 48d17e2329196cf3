"""Tests without a server and without sleep: wait_idle returns when every order is settled."""

from collections.abc import AsyncIterator
from functools import partial
from unittest.mock import AsyncMock
from uuid import UUID, uuid4

import httpx
import pytest
from main import Order, app, lifespan

from eventbroker import EventBroker

pytestmark = pytest.mark.anyio


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture
def payments() -> AsyncMock:
    """The payment service, which gets a request and returns a response."""
    return AsyncMock(return_value=httpx.Response(200))


@pytest.fixture
async def shop(
    payments: AsyncMock, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[httpx.AsyncClient]:
    """A client of the running application."""
    client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://shop.test")
    mocked = partial(httpx.AsyncClient, transport=httpx.MockTransport(payments))
    monkeypatch.setattr(httpx, "AsyncClient", mocked)
    monkeypatch.setenv("BROKER", "memory:")
    monkeypatch.setenv("PAYMENTS", "http://payments.test")
    async with lifespan(app), client:
        yield client


async def order(shop: httpx.AsyncClient, cents: int = 100, id: UUID | None = None) -> int:
    body = {"id": str(id or uuid4()), "customer": "ada", "cents": cents}
    return (await shop.post("/orders", json=body)).status_code


def charged(payments: AsyncMock) -> list[int]:
    requests = [call.args[0] for call in payments.call_args_list]
    return [Order.model_validate_json(request.content).cents for request in requests]


async def test_an_order_is_paid_once(shop: httpx.AsyncClient, payments: AsyncMock) -> None:
    same = uuid4()
    assert await order(shop, 250, same) == 202
    assert await order(shop, 250, same) == 202
    await app.state.billing.wait_idle()
    assert charged(payments) == [250]
    assert payments.call_args.args[0].url == f"http://payments.test/{same}"


async def test_an_invalid_order_is_refused(shop: httpx.AsyncClient) -> None:
    assert await order(shop, -1) == 422


async def test_a_retry_precedes_the_customers_next_order(
    shop: httpx.AsyncClient, payments: AsyncMock
) -> None:
    payments.side_effect = [httpx.Response(500), httpx.Response(200), httpx.Response(200)]
    await order(shop, 1)
    await order(shop, 2)
    with pytest.raises(httpx.HTTPStatusError):  # wait_idle raises what a handler has raised
        await app.state.billing.wait_idle()
    await app.state.billing.wait_idle()
    assert charged(payments) == [1, 1, 2]


async def test_a_declined_order_is_a_dead_letter(
    shop: httpx.AsyncClient, payments: AsyncMock
) -> None:
    payments.return_value = httpx.Response(402, text="no credit")
    await order(shop)
    await app.state.billing.wait_idle()
    [failure] = await app.state.broker.afailures("orders", "billing")
    assert (failure.record.key, failure.reason) == ("ada", "no credit")


async def test_a_full_broker_answers_503(shop: httpx.AsyncClient) -> None:
    with EventBroker.at("memory:", capacity=1) as small:
        small.create("orders", groups=["billing"])
        app.state.broker = small
        assert await order(shop) == 202
        assert await order(shop) == 503
