package main

import (
	"encoding/json"
	"os"
	"time"
)

const (
	payloadBytes  = 1000      // of ../load
	pageBytes     = 256 << 10 // of a full page
	laggingGroups = 20
)

// siteExperiments maps a name to its experiment. The methods of site name most figures. Sizes are in MB.
var siteExperiments = map[string]func(s *site, records int){
	"replica":   replica,
	"moved":     moved,
	"single":    func(s *site, records int) { s.load("single", records) },
	"batches":   func(s *site, records int) { s.load("batches", records) },
	"lagging":   lagging,
	"converted": converted,
}

// replica sends a backlog, which a new replica then delivers. The figure stored is the size of the streams.
func replica(s *site, records int) {
	s.load("send", records)
	var server struct{ Bytes float64 }
	s.monitor("jsz", &server)
	s.figures["stored"] = server.Bytes / megabyte
	s.replaceReplica()
	if isWanted("drain-time", "drain-longest", "drain-peak", "drain-server") {
		s.load("drain", records)
	}
}

// moved copies a file into the cluster, and makes a backup through a new replica.
func moved(s *site, records int) {
	s.finishLoad(s.startLoad(s.path, "send", records), "send")
	s.command("copy", s.path, s.address())
	if s.err == nil {
		s.err = os.Remove(s.path)
	}
	s.replaceReplica()
	output := s.command("backup", s.address(), s.path, "--json")
	var backup struct{ Event struct{ Records int } }
	err := json.Unmarshal(output, &backup)
	s.require(err == nil && backup.Event.Records == records, "the backup has other records: "+string(output))
}

// lagging lets groups read at different places, through a new replica. The figure fetched is the bytes that the replica
// receives for a byte of payload. It includes the calls, the log, and the Base64 in which the server returns a page.
func lagging(s *site, records int) {
	s.load("send", records)
	s.load("spread", laggingGroups)
	s.replaceReplica()
	first, before := s.sentToReplica()
	s.load("lag", laggingGroups)
	last, after := s.sentToReplica()
	s.require(first == last, "the replica has lost its connection")
	s.figures["fetched"] = (after - before) / (s.figures["lag-records"] * payloadBytes)
}

// converted fills a release, and upgrades the replica. Today's command then raises the level, while the release's
// client measures its calls until all records are in pages.
func converted(s *site, records int) {
	records = max(records, 20_000) // a smaller broker needs no checkpoint yet
	release := s.version
	s.load("send", records)
	s.version = today
	s.replaceReplica()
	s.version = release
	probe := s.startLoad(s.address(), "probe", 0)
	if s.err == nil {
		s.err = probe.read(new(int))
	}
	before := s.subjects()
	s.command("status", s.address())
	for began := time.Now(); s.err == nil && s.subjects()-before < records*payloadBytes/pageBytes; {
		s.require(time.Since(began) < timeout, "the records do not move into pages")
		time.Sleep(100 * time.Millisecond)
	}
	time.Sleep(scaled(3 * time.Second)) // also measures the last snapshot, and the deletions after it
	s.finishLoad(probe, "probe")
}
