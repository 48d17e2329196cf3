package cluster

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// A page is deleted when the older of the two snapshots has dropped it, by the same rule as the entries of the log.

const (
	collectInterval = 5 * time.Second
	// sweepInterval is how long a page may stay that a slow replica has stored after its deletion.
	sweepInterval = time.Hour
)

// A collector is the part of a replica that deletes pages.
type collector struct {
	*shared
	pager *pager
	due   signal // the index was read

	// mu guards the rest.
	garbage map[pages.ID]bool    // the pages that this replica will delete
	sweptAt time.Time            // when it has last listed all pages, or zero if garbage may lack some
	readers map[*pages.Table]int // the number of long answers that read each table
}

func (c *collector) collect(ctx context.Context) error {
	return errors.Join(c.sweep(ctx), c.deleteGarbage(ctx))
}

// sweep lists all pages if c.garbage may lack some.
func (c *collector) sweep(ctx context.Context) error {
	c.mu.Lock()
	knowsOlder := c.pager.tables.find(c.pager.index.Older) == 0
	if !c.role.deletesPages(c.state) || !knowsOlder || time.Since(c.sweptAt) < sweepInterval {
		c.mu.Unlock()
		return nil
	}
	older := c.pager.tables[0]
	c.sweptAt = time.Now()
	c.mu.Unlock()
	names, err := c.pager.store.ListPages(ctx)
	var dropped []pages.ID
	for _, name := range names {
		if id, isPage := pages.ParseName(name); isPage && older.HasDropped(id) {
			dropped = append(dropped, id)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.addGarbage(dropped)
	if err != nil {
		c.sweptAt = time.Time{}
	}
	return err
}

func (c *collector) deleteGarbage(ctx context.Context) error {
	c.mu.Lock()
	ids := pages.Sorted(c.garbage)
	for table := range c.readers {
		ids = slices.DeleteFunc(ids, table.Needs)
	}
	c.mu.Unlock()
	return pages.Each(ids, func(id pages.ID) error {
		err := c.pager.store.DeletePage(ctx, id.String())
		if err == nil {
			c.mu.Lock()
			defer c.mu.Unlock()
			delete(c.garbage, id)
		}
		return err
	})
}

// The caller of these methods holds c.mu.

// reset follows the replacement of the state.
func (c *collector) reset() {
	c.sweptAt = time.Time{}
}

func (c *collector) addGarbage(ids []pages.ID) {
	for _, id := range ids {
		c.garbage[id] = true
	}
}

// addDropped takes the tables through the older snapshot's table, and adds the pages that each has dropped.
func (c *collector) addDropped(passed tableList) {
	for i := 1; i < len(passed); i++ {
		if c.role.deletesPages(c.state) {
			c.addGarbage(passed[i-1].Without(passed[i]))
		} else { // if it gets that job, the other replica may have left these pages
			c.sweptAt = time.Time{}
		}
	}
	c.due.raise()
}

// keepPages keeps this replica from deleting the pages of the current state until ctx ends.
func (c *collector) keepPages(ctx context.Context) {
	table := c.state.Pages
	if table == nil {
		return
	}
	c.readers[table]++
	context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.readers[table]--
		if c.readers[table] == 0 {
			delete(c.readers, table)
		}
	})
}

// isPrompt reports whether this replica deletes the pages that a checkpoint drops, and nothing holds that up.
func (c *collector) isPrompt() bool {
	return c.role.deletesPages(c.state) && !c.sweptAt.IsZero() && len(c.readers) == 0
}

// isDone reports whether waiting frees no more space: all garbage is deleted, or a backup may keep it for long.
func (c *collector) isDone() bool { return len(c.garbage) == 0 || len(c.readers) > 0 }
