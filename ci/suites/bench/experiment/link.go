package main

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"regexp"
	"strings"
	"time"
)

// linkDelay is the time for one direction of a link. It is far longer than the work for a record, so times count hops.
const linkDelay = 5 * time.Millisecond

// routeSettings matches the place where natstest configures the links between servers.
var routeSettings = regexp.MustCompile(`listen: (\S+), routes: \[.*\]`)

// delayLinks restarts the servers with proxies between them, and puts a proxy before the single server in c.url.
func (c *cluster) delayLinks() error {
	var configs, proxies []string
	for _, s := range c.Servers {
		s.Kill()
		config, err := os.ReadFile(s.Dir + ".conf")
		if err != nil {
			return err
		}
		proxy, err := startProxy(string(routeSettings.FindSubmatch(config)[1]))
		if err != nil {
			return err
		}
		configs = append(configs, string(config))
		proxies = append(proxies, proxy)
	}
	for i, s := range c.Servers {
		// Without advertise, the servers would tell each other their direct addresses.
		settings := fmt.Sprintf("listen: $1, advertise: %q, routes: [nats://%s]", proxies[i], strings.Join(proxies, ", nats://"))
		if err := os.WriteFile(s.Dir+".conf", []byte(routeSettings.ReplaceAllString(configs[i], settings)), 0o600); err != nil {
			return err
		}
		if err := os.RemoveAll(s.Dir); err != nil { // new servers elect a leader sooner
			return err
		}
		if err := s.Start(); err != nil {
			return err
		}
	}
	proxy, err := startProxy(strings.TrimPrefix(c.url, "nats://"))
	if err != nil {
		return err
	}
	c.url = "nats://" + proxy
	return c.Ready()
}

// startProxy returns an address that leads to the target with a delay. The proxy ends with this process.
func startProxy(target string) (address string, _ error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	go func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			far, err := net.Dial("tcp", target)
			if err != nil {
				_ = near.Close()
				continue
			}
			go copyDelayed(far, near)
			go copyDelayed(near, far)
		}
	}()
	return listener.Addr().String(), nil
}

// copyDelayed keeps reading while earlier data waits, so that the delays do not add up.
func copyDelayed(to, from net.Conn) {
	type packet struct {
		data []byte
		due  time.Time
	}
	packets := make(chan packet, 1024)
	go func() {
		defer close(packets)
		buffer := make([]byte, 64<<10)
		for n, err := from.Read(buffer); err == nil; n, err = from.Read(buffer) {
			packets <- packet{bytes.Clone(buffer[:n]), time.Now().Add(linkDelay)}
		}
	}()
	for p := range packets {
		time.Sleep(time.Until(p.due))
		_, _ = to.Write(p.data) // after a failure, the other direction closes from
	}
	_ = to.Close()
}
