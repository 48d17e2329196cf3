package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/cabi/godebug/settings"
)

// goFlags returns the flags of `go build` for the main package in the folder: the linker's, and then the user's. If Go
// has defaults of GODEBUG for this build, the flags join them with the library's; see package godebug.
func goFlags(folder, linker string, users []string) ([]string, error) {
	const format = `{{.DefaultGODEBUG}} {{join context.BuildTags ","}}`
	args := slices.Concat([]string{"list", "-mod=readonly", "-buildvcs=false", "-f", format}, users)
	listed, err := goCommand(folder, args...).Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	defaults, tags, _ := strings.Cut(strings.TrimSuffix(string(listed), "\n"), " ")
	if defaults == "" {
		return slices.Concat([]string{"-ldflags=" + linker}, users), nil
	}
	if strings.Contains(strings.Join(users, " "), "-ldflags") {
		return nil, fmt.Errorf("leave out -ldflags, because the library needs that flag to keep GODEBUG=%s", defaults)
	}
	// Only the last -tags counts, so it repeats the user's.
	return slices.Concat(users, []string{
		"-ldflags=" + linker + " -X=runtime.godebugDefault=" + defaults + "," + settings.Needed,
		"-tags=godebug_joined," + tags,
	}), nil
}
