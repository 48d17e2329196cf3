"""Takes orders over HTTP, and has them paid in the background."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import UUID

import httpx
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel, Field

from eventbroker import EventBroker, FullError, HeldRecord


class Order(BaseModel):
    id: UUID
    customer: str = Field(min_length=1, max_length=64)
    cents: int = Field(gt=0, lt=10**9)


async def pay(record: HeldRecord) -> None:
    response = await app.state.payments.put(f"/{record.id}", json=record.json())
    if response.status_code == httpx.codes.PAYMENT_REQUIRED:
        await record.areject(response.text)  # a dead letter at once
    else:
        response.raise_for_status()  # an exception is retried; after an hour, a dead letter


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[None]:
    broker = await EventBroker.aat(os.environ.get("BROKER", "orders.db"))
    async with broker, httpx.AsyncClient(base_url=os.environ["PAYMENTS"], timeout=20) as payments:
        app.state.broker = broker
        app.state.payments = payments
        await broker.acreate("orders", groups=["billing"])
        service = broker.aserve("orders", "billing", pay, workers=20, handler_timeout=25)
        async with service as billing:
            app.state.billing = billing
            yield  # the server takes the signals, so there is no arun


app = FastAPI(lifespan=lifespan)


@app.post("/orders", status_code=202)
async def place_order(order: Order) -> None:
    try:
        await app.state.broker.asend(
            "orders",
            json=order.model_dump(mode="json"),
            key=order.customer,  # keeps the orders of a customer in sequence
            id=str(order.id),  # a repeated request sends nothing
        )
    except FullError:
        raise HTTPException(503, "too many orders wait", {"Retry-After": "1"}) from None
