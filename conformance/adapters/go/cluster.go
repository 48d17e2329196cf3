//go:build cluster

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/message"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const clusterName = "corpus"

// run starts the servers and replicas, which all cases share.
func run() (err error) {
	count := flag.Int("servers", 1, "number of NATS servers; each has a copy of the log")
	flag.Parse()
	servers, err := natstest.Start(*count, natstest.Options{})
	if err != nil {
		return err
	}
	defer servers.Stop()
	replicas, err := startReplicas(servers.URL(), *count)
	if err != nil {
		return err
	}
	defer func() {
		for _, replica := range replicas {
			err = errors.Join(err, replica.Close())
		}
	}()
	offered := offer{fmt.Sprint("cluster-r", *count), unmodelled(), map[string]any{
		"event":   connector(servers.URL(), natscluster.Connect, eventSystem),
		"message": connector(servers.URL(), natscluster.ConnectMessage, func(b *message.Broker) system { return system{operations: messageOperations(b)} }),
	}, fromAt(eventSystem)}
	if flag.NArg() > 0 {
		return proxy(servers.URL(), offered, flag.Args())
	}
	return serve(os.Stdin, os.Stdout, inCluster(servers.URL(), offered.answer))
}

// proxy runs the adapter of another language, and forwards the requests to it.
func proxy(url string, home offer, command []string) error {
	other, err := startChild(command, "CONFORM_CLUSTER_URL="+url)
	if err != nil {
		return err
	}
	err = serve(os.Stdin, os.Stdout, inCluster(url, func(request object) (object, error) {
		if _, ok := request["hello"]; ok {
			return other.helloIn("cluster", request)
		}
		return forward(other.ask, request, home, url+"/"+clusterName)
	}))
	return errors.Join(err, other.close())
}

// inCluster returns a function that prepares each case before it asks for the answer. It deletes the broker of the
// previous case, and gives the option at the address of the cluster.
func inCluster(url string, answer func(request object) (object, error)) func(object) (object, error) {
	return func(request object) (object, error) {
		if arguments, isCase := request["new"].([]any); isCase {
			if err := natscluster.Reset(context.Background(), url, clusterName, natscluster.Security{}); err != nil {
				return nil, err
			}
			setHome(arguments, url+"/"+clusterName)
		}
		response, err := answer(request)
		if err == nil && smallBlocks {
			err = compareReplicas(url)
		}
		return response, err
	}
}

// connector returns a constructor that connects to the url.
func connector[B interface{ Close() error }](
	url string,
	connect func(context.Context, string, string, int, natscluster.Options) (B, error),
	systemOf func(B) system,
) func(int, broker.Options) (system, error) {
	return func(limit int, o broker.Options) (system, error) {
		b, err := connect(context.Background(), url, clusterName, limit,
			natscluster.Options{MaxPayload: o.MaxPayload, Binary: o.Binary, KafkaLimits: o.KafkaLimits, MaxBytes: o.MaxBytes, Lease: time.Hour})
		return closing(systemOf(b), b), err
	}
}
