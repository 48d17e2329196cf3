package crash

import (
	"os/exec"
	"testing"
)

// locks maps each kind of lock of this system to the switch that selects it.
var locks = map[string]string{"darwin": ""}

// startChild starts a process. It may outlive a test that is killed.
func startChild(cmd *exec.Cmd) error { return cmd.Start() }

func TestKills_Go(t *testing.T) { testKills(t, []language{golang}) }
