package main

// listFailures lets Python list dead letters of 1 MB. Its figure is:
//
//	memory   by how much the call raises the resident memory at its peak, divided by the bytes of the payloads
func listFailures(path, home string, records int) (figures, error) {
	var more float64
	c, err := start(childCommand("failures", "python/"+home, path, records), &more)
	if err != nil {
		return nil, err
	}
	return figures{"memory": more / (float64(records) * megabyte)}, c.stop()
}
