"""What the libraries need, besides the rules in rules.bzl."""

load("@io_bazel_rules_go//go:deps.bzl", "go_register_toolchains", "go_rules_dependencies")
load(":go_repository.bzl", "go_repository")

def eventbroker_deps():
    """Adds the Go modules of the libraries and the machine's Go, unless the workspace has them."""
    go_repository(name = "com_github_klauspost_compress", importpath = "github.com/klauspost/compress")
    go_repository(name = "com_github_nats_io_nats_go", importpath = "github.com/nats-io/nats.go")
    go_repository(name = "com_github_nats_io_nkeys", importpath = "github.com/nats-io/nkeys")
    go_repository(name = "com_github_nats_io_nuid", importpath = "github.com/nats-io/nuid")
    go_repository(name = "io_etcd_go_bbolt", importpath = "go.etcd.io/bbolt")
    go_repository(name = "org_golang_x_crypto", importpath = "golang.org/x/crypto")
    go_repository(name = "org_golang_x_sys", importpath = "golang.org/x/sys")  # rules_go would add an older version
    go_rules_dependencies()
    if "go_sdk" not in native.existing_rules():
        go_register_toolchains(version = "host")
