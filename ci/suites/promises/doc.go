// Package promises tests what the README and the manual promise, with seeded random calls. It has only tests.
//
// The model of the kit follows the contract, as the core does, so both can follow a wrong clause. The ledger here
// knows only the sentences in promise_test.go, and the public API. Change it when a page changes, and never because
// the core or the model behaves otherwise. Where the pages leave a choice, it accepts what the broker reports.
//
// round_test.go and round_group_test.go draw the calls, and report their results to the ledger. ledger_test.go checks
// sends and deliveries, and history_test.go what a topic keeps and where a group starts. Memory and the file have a
// fake clock, and the cluster has the real one. So the ledger knows each time only as a span, and checks what follows
// from its bounds. In asyncio_test.go, a Python program begins sends without awaiting them.
//
// A failure names the promise, the seed and the last calls; -v shows all calls. EVENTBROKER_SEED=n begins with that
// seed, and EVENTBROKER_ROUNDS=n runs n times as many. The cluster needs NATS_SERVER, and Python the built kit.
package promises
