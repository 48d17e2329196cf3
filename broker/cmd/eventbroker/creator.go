package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A creator carries out a createPlan, and collects the output. Its changes are separate calls, so the error of a later
// call includes the lines about the changes that were made.
type creator struct {
	broker *event.Broker
	flags  *createFlags
	plan   *createPlan

	result map[string]any // for --json
	lines  []string       // the same for people
}

// A creation says whether create has made a topic or a group, or has found it.
type creation struct {
	Name    string `json:"name"`
	Created bool   `json:"created"`
}

// A windowChange has the id window of a topic after and before create, in milliseconds.
type windowChange struct {
	Now     int64 `json:"ms"`
	Earlier int64 `json:"earlier_ms"`
}

// createTopic creates the topic if it is missing, and sets its id window and its retention.
func (c *creator) createTopic() (err error) {
	f, plan := c.flags, c.plan
	created := false
	if plan.isMissing { // another process may still be faster
		if created, err = c.broker.Create(plan.topic, f.partitions); err != nil {
			return err
		}
	}
	c.result["topic"] = c.describe("topic", plan.topic, created)
	if f.given("id-window") {
		earlier, err := c.broker.SetIDWindow(plan.topic, f.idWindow)
		if err != nil {
			return fmt.Errorf("--id-window: %w\n%s", err, c.text())
		}
		c.result["id_window"] = windowChange{f.idWindow.Milliseconds(), earlier.Milliseconds()}
		line := fmt.Sprintf("Its id window is %s", f.idWindow)
		if !created && earlier != f.idWindow {
			line += fmt.Sprintf(", and was %s", earlier)
		}
		c.lines = append(c.lines, line+".")
	}
	if f.retention.isGiven() {
		if _, err := c.broker.Retain(plan.topic, plan.retention); err != nil {
			return fmt.Errorf("%w\n%s", err, c.text())
		}
		c.result["retention"] = map[string]int64{
			"duration_ms": plan.retention.Duration.Milliseconds(), "max_bytes": plan.retention.MaxBytes,
		}
		c.lines = append(c.lines, "It "+describeRetention(plan.retention)+".")
	}
	return nil
}

// createGroups creates the missing groups. It must follow createTopic, because a late start settles records, which
// only the new retention may keep.
func (c *creator) createGroups() (err error) {
	plan := c.plan
	groups := []creation{} // not nil, which would be null in JSON
	for _, group := range plan.groups {
		var created bool
		if plan.start == nil {
			created, err = c.broker.CreateGroup(plan.topic, group, plan.order)
		} else {
			created, err = c.broker.CreateGroup(plan.topic, group, *plan.start, plan.order)
		}
		if err != nil {
			return fmt.Errorf("group %s: %w\n%s", group, err, c.text())
		}
		groups = append(groups, c.describe("group", group, created))
		if !created && plan.start != nil { // no error, so that a script can repeat its line
			c.lines = append(c.lines, "It stays where it is; to move it, see eventbroker seek.")
		}
	}
	c.result["groups"] = groups
	if s := plan.start; s != nil && *s != event.Oldest && *s != event.End {
		c.result["time"] = time.UnixMilli(int64(*s)).UTC()
	}
	return nil
}

// describe adds the line about a topic or a group, and returns the same for JSON.
func (c *creator) describe(noun, name string, created bool) creation {
	format := "The %s %s exists already."
	if created {
		format = "Created the %s %s."
	}
	c.lines = append(c.lines, fmt.Sprintf(format, noun, name))
	return creation{name, created}
}

func (c *creator) text() string { return strings.Join(c.lines, "\n") }
