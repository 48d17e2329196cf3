// Package outage tests a cluster of real processes while servers, replicas, clients, the
// network and disks fail. It has only tests, which run on Linux; fault_test.go has the table of
// faults.
//
// Each fault is injected in the middle of a history of 12 clients in 4 processes, which must be
// linearizable. Meanwhile a ledger checks that numbered records reach waiting consumers and a
// service with prefetch exactly once. At the end the replicas must have the same state.
//
// The replicas have tiny blocks. A test fails if a replica logs that it differs from another or misses a page.
//
// TestBacklog_SurvivesKills keeps a backlog in pages, and kills replicas and servers at each step of storing, fetching
// and deleting them, and during backups. It checks each record of two groups, and of each restored backup.
//
// The tests named TestWorkers replace worker processes under load, and let a record kill or stop them,
// also while they have records ahead.
//
// The tests named TestMistake make an operator's mistakes, such as an emptied folder, missing routes
// or a quota. The cluster must either go on with the right state, or stop and name the cause.
//
// The tests named TestRecovery follow the manual's procedures with a frozen replica or a flipped bit. The
// tests named TestCheck damage the copy of one server, or put it out of reach.
//
// `ci/test 'Cluster: faults'` runs the short form. EVENTBROKER_ROUNDS=n selects the long form
// with n rounds, in which the faults need root.
package outage
