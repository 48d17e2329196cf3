package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
)

// A machine describes where the benchmarks ran.
type machine struct {
	CPU    string `json:"cpu"`
	Cores  int    `json:"cores"`
	Go     string `json:"go"`
	Python string `json:"python"`
	GCC    string `json:"gcc"`
	Java   string `json:"java,omitempty"`
}

func thisMachine(withJava bool) machine {
	m := machine{
		CPU:    cpuModel(),
		Cores:  runtime.NumCPU(),
		Go:     strings.TrimPrefix(runtime.Version(), "go"),
		Python: version("python3", "-c", "import platform; print(platform.python_version())"),
		GCC:    version("gcc", "-dumpfullversion"),
	}
	if withJava {
		m.Java = strings.TrimPrefix(version("javac", "--version"), "javac ")
	}
	return m
}

func (m machine) String() string {
	text := fmt.Sprintf("%s, %d cores, Go %s, Python %s, gcc %s", m.CPU, m.Cores, m.Go, m.Python, m.GCC)
	if m.Java != "" {
		text += ", Java " + m.Java
	}
	return text
}

// thisCommit names the commit of the checkout. Changes to pages do not count, because --write makes them.
func thisCommit() string {
	commit := version("git", "rev-parse", "--short=8", "HEAD")
	if exec.Command("git", "diff", "--quiet", "HEAD", "--", ":!*.md").Run() != nil {
		return commit + " with changes"
	}
	return commit
}

func cpuModel() string {
	data, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(data)) {
		if name, model, found := strings.Cut(line, ":"); found && strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(model)
		}
	}
	return runtime.GOARCH
}

func version(name string, args ...string) string {
	out, err := exec.Command(name, args...).Output()
	if err != nil {
		return "unknown"
	}
	return strings.TrimSpace(string(out))
}
