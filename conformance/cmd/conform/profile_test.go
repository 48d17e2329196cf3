package main

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
)

func TestProfile_ABrokerWithOnlyTheCorePassesIt(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, command := range [][]string{
		{"doctor"},
		{"run", "--rounds=1", "--fail-fast"},
		{"fuzz", "--seed=1", "--count=4000", "--shrink=0"},
		{"check", "--seed=1", "--histories=5", "--save", t.TempDir()},
	} {
		code, out, _ := conform(t, append(command, stub("core"), "--profile=core")...)
		assert.Equal(t, runner.ExitOK, code, out)

		code, out, _ = conform(t, append(command, stub("core"), "--profile=strict,workers")...)
		assert.Equal(t, runner.ExitFailed, code, out)
		assert.Regexp(t, `the profile (strict|workers).*; --profile core\S* leaves`, out)
	}
}

func TestProfile_AWrongFieldOfAnExtensionDoesNotFailTheCore(t *testing.T) {
	code, out, _ := conform(t, "run", stub("core"), "decode-example-*", "range-example-*")
	assert.Equal(t, runner.ExitFailed, code)
	assert.Regexp(t, `\ncore +2/2 +partial\nkafka +0/1 +fail\n`, out)
}

func TestProfile_ThatLeavesNothingIsRefused(t *testing.T) {
	for message, command := range map[string][]string{
		`"cor" is none of core, strict`:                       {"list", "--profile=cor"},
		"wrong-publish-payload belongs to the profile strict": {"run", stub("core"), "--profile=core", "wrong-publish-payload"},
		"belongs to the profile kafka":                        {"list", "--profile=core", "RA-03"},
		"no such calls for event, message, pubsub, assign":    {"fuzz", stub("core"), "--profile=services"},
		"no such calls for message":                           {"check", stub("core"), "--profile=core", "--system=message"},
	} {
		code, _, stderr := conform(t, command...)
		assert.Equal(t, runner.ExitUsage, code, command)
		assert.Contains(t, stderr, message)
	}
}
