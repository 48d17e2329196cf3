// Package profile divides the contract into the core and its extensions, and finds the profile that a call belongs to.
//
// The profile of a case follows from its calls. So the files of cases need not name it, and random calls get their
// profile by the same rules.
package profile

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Profile is a part of the contract. It builds on earlier profiles, so a case that uses several belongs to the last.
type Profile int

// The profiles. Each extension has a page with its name in the folder cases.
const (
	Core Profile = iota
	Strict
	Workers
	Sending
	Admin
	Services
	Storage
	Subscriptions
	Kafka
)

var table = [...]struct {
	name, about string
	features    []string
}{
	Core: {"core", "what the specifications of the four systems demand", []string{
		surface.NullStrings, surface.LongIntegers, surface.WideIntegers, surface.RawBytes, surface.PubSubThreads,
	}},
	Strict: {"strict", "limits, their options, and results that the core leaves open", []string{
		surface.Binary, surface.KafkaLimits, surface.MaxBytes,
	}},
	Workers: {"workers", "event: batches, attempts, back-offs, dead letters, seek", []string{
		surface.Batch, "create_group", "delete_group", surface.JoinWith, surface.Next, surface.SettleWith, "wait_idle",
		surface.Failures, "seek", "delete_topic", surface.Describe, surface.CreateWith,
	}},
	Sending: {"sending", "event: send, order by key, delays, ids", []string{
		"send", surface.SendMany, surface.Order, surface.Delay, surface.NotBefore,
		surface.Delayed, surface.EndDelay, surface.ID, surface.Latest,
		surface.Cancel, surface.CancelKeepingID, surface.SetIDWindow, surface.Forget,
	}},
	Admin: {"admin", "event: pausing, rejecting, the history, watching", []string{
		surface.Pause, surface.Resume, surface.IsPaused, surface.RetryNow, surface.RetryRecordNow, surface.Reject,
		surface.Retain, surface.History, surface.CreateGroupAt, surface.SeekTo,
		surface.Inspect, surface.Pending, surface.Peek, surface.FailuresAfter,
		surface.FindRecord, surface.Problems,
	}},
	Services: {"services", "event: serve, consume, run, at", []string{
		surface.Services, surface.CloseWarning, surface.Cancellation, surface.Batches, surface.WholeRecords,
		surface.Prefetch, surface.At, surface.RetryFor, surface.Run, surface.WorkerLog,
		surface.GivenUpLog, surface.Results,
	}},
	Storage: {"storage", "event: files, clusters, backups", []string{surface.File, surface.SyncSends}},
	Subscriptions: {"subscriptions", "pubsub: dead letters, dispatchers, filters, groups", []string{
		surface.Redeliver, surface.Discard, surface.Status, surface.PubSubLog,
	}},
	Kafka: {"kafka", "assign: all of Kafka's formats, static members, errors", nil},
}

// All returns the profiles in their order.
func All() (all []Profile) {
	for p := range Profile(len(table)) {
		all = append(all, p)
	}
	return all
}

// OfSystem returns the profiles that have cases of a system. Each builds on those before it.
func OfSystem(system string) Selection {
	switch system {
	case "event":
		return Selection{Core, Strict, Workers, Sending, Admin, Services, Storage}
	case "message":
		return Selection{Core, Strict}
	case "pubsub":
		return Selection{Core, Strict, Subscriptions}
	}
	return Selection{Core, Kafka}
}

// Before returns the profiles of a system on which this profile builds.
func (p Profile) Before(system string) Selection {
	return slices.DeleteFunc(OfSystem(system), func(other Profile) bool { return other >= p })
}

// Find returns the profile with this name.
func Find(name string) (Profile, bool) {
	i := slices.IndexFunc(All(), func(p Profile) bool { return p.String() == name })
	return Profile(max(i, 0)), i >= 0
}

func (p Profile) String() string { return table[p].name }

// About describes the profile in a few words.
func (p Profile) About() string { return table[p].about }

// byFeature maps each feature to its profile.
var byFeature = func() map[string]Profile {
	profiles := map[string]Profile{}
	for _, p := range All() {
		for _, feature := range table[p].features {
			profiles[feature] = p
		}
	}
	return profiles
}()

// OfFeatures returns the last profile of these features in a system. The features of languages belong to the core.
func OfFeatures(system string, features ...string) (last Profile) {
	for _, feature := range features {
		last = max(last, byFeature[feature])
	}
	if system == "pubsub" && last > Strict { // it shares some features with the event broker, such as wait_idle
		return Subscriptions
	}
	return last
}
