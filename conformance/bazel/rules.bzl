"""The rules for Go, which the other macros load."""

load(":go_repository.bzl", "copy_module")

def _rules_go_impl(ctx):
    # As rules_go finds the host's Go. @go_sdk cannot serve, because rules_go defines it.
    root = ctx.getenv("GOROOT")
    go = ctx.path(root + "/bin/go") if root else ctx.which("go")
    if not go:
        fail("go is missing; install Go 1.27 or later (https://go.dev/doc/install)")
    copy_module(ctx, go, "github.com/bazelbuild/rules_go")
    script = "go/private/rules/binary_wrapper.sh"
    ctx.file(script, ctx.read(script, watch = "no"), executable = True, legacy_utf8 = False)  # a module keeps no modes

_rules_go = repository_rule(_rules_go_impl, doc = "rules_go, with the version in go.mod and the hash in go.sum.")

def eventbroker_rules():
    """Adds rules_go, unless the workspace has it."""
    if "io_bazel_rules_go" not in native.existing_rules():
        _rules_go(name = "io_bazel_rules_go")
