package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"strings"

	"maragu.dev/goqite"

	"github.com/eventbroker/eventbroker/broker/file"
)

var (
	payload = strings.Repeat("x", 100)
	errLost = errors.New("the queue has lost a record")
)

// openQueue opens the queue with this name in a shared file. It returns a function that does W once, in
// three calls.
func openQueue(queue, path, name string) (func() error, io.Closer, error) {
	queue, sync := strings.CutSuffix(queue, "+sync")
	switch queue {
	case "ours":
		return openOurs(path, name, sync)
	case "goqite": // with the options of its README
		return openGoqite(path, name, sync, "&_fk=true")
	case "goqite-cached":
		return openGoqite(path, name, sync, "&_stmt_cache_size=16")
	case "table":
		return openTable(path, name, sync)
	}
	return nil, nil, fmt.Errorf("there is no queue %q", queue)
}

func openOurs(path, name string, sync bool) (func() error, io.Closer, error) {
	b, err := file.Open(path, file.Options{Sync: sync})
	if err != nil {
		return nil, nil, err
	}
	if _, err = b.Create(name, 1); err == nil {
		_, err = b.Join(name, "billing", "m1")
	}
	return func() error {
		if _, err := b.Publish(name, 0, payload); err != nil {
			return err
		}
		records, err := b.Poll(name, "billing", "m1", 1)
		if err != nil || len(records) != 1 {
			return errors.Join(errLost, err)
		}
		_, err = b.Ack(name, "billing", "m1", 0, records[0].Offset)
		return err
	}, b, err
}

// openSQLite opens one connection in WAL mode.
func openSQLite(path string, sync bool, options string) (*sql.DB, error) {
	level := "normal"
	if sync {
		level = "full"
	}
	db, err := sql.Open("sqlite3", path+"?_journal=WAL&_timeout=60000&_sync="+level+options)
	if err == nil {
		db.SetMaxOpenConns(1)
	}
	return db, err
}

// goqiteSchema is schema_sqlite.sql of goqite (MIT licence), which its package does not export.
const goqiteSchema = `
create table if not exists goqite (
  id text primary key default ('m_' || lower(hex(randomblob(16)))),
  created text not null default (strftime('%Y-%m-%dT%H:%M:%fZ')),
  updated text not null default (strftime('%Y-%m-%dT%H:%M:%fZ')),
  queue text not null,
  body blob not null,
  timeout text not null default (strftime('%Y-%m-%dT%H:%M:%fZ')),
  received integer not null default 0,
  priority integer not null default 0
) strict;
create trigger if not exists goqite_updated_timestamp after update on goqite begin
  update goqite set updated = strftime('%Y-%m-%dT%H:%M:%fZ') where id = old.id;
end;
create index if not exists goqite_queue_priority_created_idx on goqite (queue, priority desc, created);`

func openGoqite(path, name string, sync bool, options string) (func() error, io.Closer, error) {
	db, err := openSQLite(path, sync, options)
	if err != nil {
		return nil, nil, err
	}
	_, err = db.Exec(goqiteSchema)
	q := goqite.New(goqite.NewOpts{DB: db, Name: name})
	ctx, message := context.Background(), goqite.Message{Body: []byte(payload)}
	return func() error {
		if err := q.Send(ctx, message); err != nil {
			return err
		}
		received, err := q.Receive(ctx)
		if err != nil || received == nil {
			return errors.Join(errLost, err)
		}
		return q.Delete(ctx, received.ID)
	}, db, err
}

// openTable opens the least that a queue on SQLite needs: a table without an index, and three prepared
// statements.
func openTable(path, name string, sync bool) (func() error, io.Closer, error) {
	db, err := openSQLite(path, sync, "")
	if err != nil {
		return nil, nil, err
	}
	_, err = db.Exec("create table " + name + " (id integer primary key, taken integer, body blob)")
	prepare := func(query string) *sql.Stmt {
		statement, failure := db.Prepare(strings.ReplaceAll(query, "QUEUE", name))
		err = errors.Join(err, failure)
		return statement
	}
	publish := prepare("insert into QUEUE values (null, 0, ?)")
	take := prepare("update QUEUE set taken = 1 where id = (select min(id) from QUEUE) returning id, body")
	ack := prepare("delete from QUEUE where id = ?")
	return func() error {
		if _, err := publish.Exec(payload); err != nil {
			return err
		}
		var id int64
		var body []byte
		if err := take.QueryRow().Scan(&id, &body); err != nil {
			return err
		}
		_, err := ack.Exec(id)
		return err
	}, db, err
}
