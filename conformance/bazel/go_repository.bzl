"""Third-party Go modules from the module cache of the host's Go."""

# What go list prints for each package.
_PACKAGE = "{{.ImportPath}};{{join .GoFiles \",\"}};{{join .SFiles \",\"}};{{join .EmbedFiles \",\"}};{{join .Imports \",\"}}"

_BUILD = """load("@io_bazel_rules_go//go:def.bzl", "go_library")

go_library(
    name = "{}",
    srcs = {},
    embedsrcs = {},
    importpath = "{}",
    visibility = ["//visibility:public"],
    deps = {},
)
"""

def _run_go(ctx, go, args):
    # In the main module, go chooses the versions of go.mod, and checks the hashes in go.sum.
    done = ctx.execute([go] + args, working_directory = str(ctx.path(Label("//:go.mod")).dirname))
    if not done.stdout.strip():
        fail("go {}: {}".format(" ".join(args), done.stderr))
    return done.stdout

def _split(text):
    return [part for part in text.split(",") if part]

def _target_name(importpath):
    """Returns the name that Gazelle gives: yaml for go.yaml.in/yaml/v3."""
    parts = importpath.split("/")
    is_version = parts[-1][0] == "v" and parts[-1][1:].isdigit()
    return parts[-2 if is_version else -1].replace(".", "_")

def _repository_name(module):
    """Returns the name that Gazelle gives: org_golang_x_sys for golang.org/x/sys."""
    host, _, path = module.partition("/")
    return "_".join(reversed(host.split("."))) + "_" + path.replace("/", "_").replace("-", "_").replace(".", "_")

def _label(importpath, modules, own):
    """Returns the label of a package, or None for one of the standard library."""
    for module in modules:
        if importpath == module or importpath.startswith(module + "/"):
            repository = "" if module == own else "@" + _repository_name(module)
            return "{}//{}:{}".format(repository, importpath[len(module) + 1:], _target_name(importpath))
    return None

def copy_module(ctx, go, module):
    """Fills the repository with the files of a module in go.mod."""
    ctx.watch(Label("//:go.mod"))
    download = json.decode(_run_go(ctx, go, ["mod", "download", "-json", module]))
    if download.get("Error"):
        fail("{}: {}".format(module, download["Error"]))
    done = ctx.execute(["cp", "-r", "--no-preserve=mode", download["Dir"] + "/.", "."])
    if done.return_code:
        fail("copying {}: {}".format(module, done.stderr))

def _go_repository_impl(ctx):
    own = ctx.attr.importpath
    go = ctx.path(Label("@go_sdk//:bin/go"))
    copy_module(ctx, go, own)
    modules = [line.split(" ")[0].strip() for line in ctx.read(Label("//:go.mod")).split("\n") if line.startswith("\t")]
    for line in _run_go(ctx, go, ["list", "-e", "-f", _PACKAGE, own + "/..."]).strip().split("\n"):
        importpath, sources, assembler, embedded, imports = line.split(";")
        labels = [_label(path, modules, own) for path in _split(imports)]
        ctx.file("." + importpath[len(own):] + "/BUILD.bazel", _BUILD.format(
            _target_name(importpath),
            _split(sources) + _split(assembler),
            _split(embedded),
            importpath,
            [label for label in labels if label],
        ))

_go_repository = repository_rule(
    _go_repository_impl,
    attrs = {"importpath": attr.string(mandatory = True)},
    doc = """A Go module, with the name and the targets that Gazelle's rule gives it.

Go downloads the version in go.mod, or takes it from its cache, and lists the files of
each package. So a build needs no network after one with the go command, and it does
not need Gazelle.
""",
)

def go_repository(name, importpath):
    """Adds a module, unless the workspace has it."""
    if name not in native.existing_rules():
        _go_repository(name = name, importpath = importpath)
