// Command defaults prints whether FIPS mode is on, and the runtime's defaults of GODEBUG.
package main

import (
	"crypto/fips140"
	_ "unsafe" // for go:linkname

	_ "github.com/eventbroker/eventbroker/cabi/godebug"
)

//go:linkname defaults runtime.godebugDefault
var defaults string

func main() { println(fips140.Enabled(), defaults) }
