package progress

import "time"

// A quitter is a record that ends its process cleanly, so that its delivery is a return, and no crash.

// quit ends the process in the way of the quitter k, and returns the error of its handler. In memory, the end of a
// process is a stop that gives up on all handlers.
func (p *process) quit(a *attempt, k *task) error {
	defer p.ledger.addRestart(a.began)
	switch k.behavior {
	case leaving:
		p.ledger.addBreak(a)
		return errLeaves
	case stalling:
		p.stop()
		sleep(p.life, time.Second)
		p.crash(nil)
	default:
		p.exit()
	}
	return errSick
}
