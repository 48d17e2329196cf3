package event

import (
	"context"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// Run waits until ctx ends, one of the services fails, or all have ended. Then all services stop taking records at
// once. Run waits for their handlers and callbacks, and they leave their groups. The services may belong to several
// brokers. To stop on Ctrl-C and SIGTERM, and let a later signal end the process:
//
//	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
//	context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, stop) })
//	err := event.Run(ctx, billing, mail)
//
// The delay is for launchers such as timeout, which make one signal arrive twice.
//
// Run returns the error of [Service.Wait] for the service that has failed first, or nil. The end of ctx is no error,
// nor is a closed broker or a handler that fails.
//
// Run stops no service if it fails with [broker.ErrInvalidArgument] because it has no service or a nil one, or with
// [broker.ErrTimedOut] because it is called in a handler or callback that it would wait for.
func Run(ctx context.Context, services ...*Service) error {
	rules := make([]*service.Service, len(services))
	for i, s := range services {
		if s == nil || s.rules == nil {
			return &broker.ArgumentError{Argument: "services", Reason: fmt.Sprintf("item %d is not from Serve", i)}
		}
		rules[i] = s.rules
	}
	run, err := service.NewRun(rules, currentCaller())
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, run.Stop)()
	_, err = run.Wait(context.WithoutCancel(ctx))
	return err
}
