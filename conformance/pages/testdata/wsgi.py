"""Sends a request to the page's application, and checks the record."""
# ruff: noqa: F821, T201

# BLOCK

app({"QUERY_STRING": "a pen"}, lambda status, _headers: print(status))
with broker() as b, b.consume("orders", "billing", timeout=0) as orders:
    for order in orders:
        print(order.payload)
