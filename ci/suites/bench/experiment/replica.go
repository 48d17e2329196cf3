package main

import (
	"encoding/json"
	"os"
)

const (
	payloadBytes  = 1000 // of ../load
	laggingGroups = 20
)

// siteExperiments maps a name to its experiment. The methods of site name most figures. Sizes are in MB.
var siteExperiments = map[string]func(s *site, records int){
	"replica": replica,
	"moved":   moved,
	"lagging": lagging,
}

// replica sends a backlog, which a new replica then delivers. The figure stored is the size of the streams.
func replica(s *site, records int) {
	s.load("send", records)
	var server struct{ Bytes float64 }
	s.monitor("jsz", &server)
	s.figures["stored"] = server.Bytes / megabyte
	s.replaceReplica()
	s.load("drain", records)
}

// moved copies a file into the cluster, and makes a backup through a new replica.
func moved(s *site, records int) {
	s.loadAt(s.path, "send", records)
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
