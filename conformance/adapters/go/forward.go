package main

import (
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// forward asks the adapter of another language to run a case on a file or a cluster.
//
// A binding reaches these homes only through at, whose new broker has other limits than the specified constructor's. So
// the constructor of home first creates the broker at the address, and the binding then opens it.
func forward(ask func(object) (object, error), request object, home offer, address string) (object, error) {
	arguments := request["new"].([]any)
	if hasAt(arguments) {
		return ask(request)
	}
	created, err := home.construct("event", arguments)
	if err != nil {
		return forwardRefusal(ask, request, err)
	}
	if err := created.end(); err != nil {
		return nil, err
	}
	orders, err := writeOrders(request)
	if err != nil {
		return nil, err
	}
	options := object{surface.At: address, surface.Create: false}
	if optionsOf(arguments)[surface.Binary] == true { // Python's adapter must know whether to pass bytes
		options[surface.Binary] = true
	}
	request["new"] = []any{int64(0), options}
	answer, err := ask(request)
	if err != nil || answer["new"] != nil {
		return answer, err
	}
	return answer, orders.removeAddedSteps(answer["results"].([]any))
}

// forwardRefusal handles a case whose broker the home has refused to create. The binding's specified constructor must
// refuse the same arguments, and the kit judges that error.
func forwardRefusal(ask func(object) (object, error), request object, refusal error) (object, error) {
	if _, isMisuse := errors.AsType[gocall.Misuse](refusal); !isMisuse && !errors.Is(refusal, broker.ErrInvalidArgument) {
		return nil, refusal
	}
	answer, err := ask(request)
	if err == nil && answer["new"] == nil { // the steps have run in memory, so their results must not count
		return nil, fmt.Errorf("the binding accepts %s, but the home does not: %w", wire.Format(request["new"]), refusal)
	}
	return answer, err
}
