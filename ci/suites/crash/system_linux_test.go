package crash

import (
	"os/exec"
	"syscall"
	"testing"
)

// locks maps each kind of lock of this system to the switch that selects it.
var locks = map[string]string{"linux": "", "portable": "portable"}

// startChild starts a process that ends with the calling thread.
func startChild(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return cmd.Start()
}

func TestKills_Portable(t *testing.T) {
	t.Setenv(switches, "portable")
	testKills(t, []language{golang})
}
