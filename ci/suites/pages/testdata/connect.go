package main

import (
	"context"
	"fmt"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func main() {
	ctx := context.Background()
	// BLOCK
	if err != nil {
		panic(err)
	}
	defer b.Close()
	fmt.Println(b.Create("orders", 1))
}
