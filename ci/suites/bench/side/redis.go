package main

import (
	"fmt"
	"log"

	"github.com/redis/go-redis/v9"
)

// redisStream works like send and serve: the sender waits for each answer, and a worker takes one entry at a time.
func redisStream(socket string, workers int) sender {
	send := shareRedis(socket, topic, workers)
	return bounded(func(payload string, count int) {
		for range count {
			send(payload)
		}
	})
}

// redisInBatches adds a whole step in one pipeline, which also trims the stream. The workers read batches.
func redisInBatches(socket string, workers int) sender {
	client := redis.NewClient(&redis.Options{Network: "unix", Addr: socket, PoolSize: workers + 1})
	check(client.XGroupCreateMkStream(ctx, topic, group, "0").Err())
	for i := range workers {
		go readBatches(client, topic, fmt.Sprint("m", i), prefetch/workers)
	}
	return bounded(func(payload string, count int) {
		entry := &redis.XAddArgs{Stream: topic, Values: []string{"payload", payload}}
		pipeline := client.Pipeline()
		for range count {
			pipeline.XAdd(ctx, entry)
		}
		pipeline.XTrimMaxLenApprox(ctx, topic, backlog, 0)
		must(pipeline.Exec(ctx))
	})
}

// readBatches waits for entries, handles them, and acknowledges them with one command.
func readBatches(client *redis.Client, topic, consumer string, count int) {
	read := &redis.XReadGroupArgs{Group: group, Consumer: consumer, Streams: []string{topic, ">"}, Count: int64(count)}
	var ids []string
	for {
		ids = ids[:0]
		for _, m := range must(client.XReadGroup(ctx, read).Result())[0].Messages {
			handle(m.Values["payload"].(string))
			ids = append(ids, m.ID)
		}
		if acked := must(client.XAck(ctx, topic, group, ids...).Result()); int(acked) != len(ids) {
			log.Fatalf("Redis has acknowledged %d of %d entries", acked, len(ids))
		}
	}
}
