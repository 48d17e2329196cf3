package surface

import (
	"path/filepath"
	"slices"
)

// A Surface is one way to call the project's own brokers, such as Python with a file. The kit takes a surface's
// features from this file, and not from its adapter's hello. Otherwise an adapter that forgets a feature
// would silently skip the cases that need it.
type Surface struct {
	Name     string
	Command  []string // from the root of the checkout
	Env      []string // NAME=VALUE, in addition to [Environment]
	Systems  []string
	Features []string          // of the language; every surface also has the OperationFeatures
	Errors   map[string]string // kind of error => the native type's full name
	Serial   bool              // calls of several threads run one after the other
	Cluster  bool              // its brokers are in a cluster, so it lacks CloseWarning
	InFile   bool              // its event broker is in a file, so it has File and SyncSends, and lacks CloseWarning
	Cancels  bool              // it has Cancellation
	Results  bool              // it has the feature Results
	Tool     string            // what a machine must have to build the adapter; "" if ci/conform always builds it

	SerialSends bool // sends that need not wait run one after the other, although other calls overlap
}

// Surfaces lists the surfaces in the order of the reports.
var Surfaces = []Surface{
	inGo, inC, inPython, inAccelerated, inAsync, asyncByCtypes(), inCpp, inJava,
	byHandles(inGo), byHandles(inC), byHandles(inPython), byHandles(inAccelerated), byHandles(inAsync), byHandles(inCpp), byHandles(inJava),
	onFile(),
}

// Clusters lists the surfaces that start NATS servers. They run only if they are asked for.
var Clusters = []Surface{onCluster("1"), onCluster("3")}

// BindingsOnCluster lists the surfaces that connect from the other languages to one NATS server. They run
// only if they are asked for.
var BindingsOnCluster = []Surface{
	withCluster(inC), withCluster(inPython), withCluster(inAccelerated),
	asyncOnCluster(), withCluster(inCpp), withCluster(inJava),
}

// BindingsOnFile lists the surfaces that open a file from the other languages. They run only if they are
// asked for.
var BindingsOnFile = []Surface{
	withFile(inC), withFile(inPython), withFile(inAccelerated),
	withFile(inAsync), withFile(inCpp), withFile(inJava),
}

// JavaVirtual makes concurrent calls on virtual threads. It runs only if it is asked for.
var JavaVirtual = inJava.withFlag("virtual")

var (
	inGo = Surface{
		Name:     "go",
		Command:  []string{program("adapter-go")},
		Systems:  []string{"event", "message", "pubsub", "assign"},
		Features: []string{LongIntegers, RawBytes},
		Errors:   map[string]string{InvalidArgument: "broker.ErrInvalidArgument", TimedOut: "broker.ErrTimedOut", Full: "broker.ErrFull", Closed: "broker.ErrClosed"},
		Cancels:  true,
	}
	inC = Surface{
		Name:     "c",
		Command:  []string{program("adapter-c")},
		Systems:  []string{"event", "message", "pubsub", "assign"},
		Features: []string{NullStrings, LongIntegers, RawBytes},
		Errors:   map[string]string{InvalidArgument: "EB_INVALID_ARGUMENT", TimedOut: "EB_TIMED_OUT", Full: "EB_FULL", Closed: "EB_CLOSED"},
	}
	inPython = Surface{
		Name:     "python",
		Command:  []string{Python, filepath.FromSlash("conformance/adapters/python")},
		Systems:  []string{"event", "message", "pubsub", "assign"},
		Features: []string{NullStrings, LongIntegers, WideIntegers},
		Errors:   map[string]string{InvalidArgument: "ValueError", TimedOut: "eventbroker.TimedOutError", Full: "eventbroker.FullError", Closed: "eventbroker.ClosedError"},
		Results:  true,
	}
	inAccelerated = accelerated()
	inAsync       = Surface{
		Name:     "python-async",
		Command:  append(slices.Clone(inAccelerated.Command), "--async"),
		Env:      inAccelerated.Env,
		Systems:  []string{"event", "message"},
		Features: inPython.Features,
		Errors:   inPython.Errors,
		Serial:   true,
		Cancels:  true,
		Results:  true,
	}
	inCpp = Surface{
		Name:     "cpp",
		Command:  []string{program("adapter-cpp")},
		Systems:  []string{"event", "message", "pubsub", "assign"},
		Features: []string{NullStrings, LongIntegers, RawBytes},
		Errors:   map[string]string{InvalidArgument: "std::invalid_argument", TimedOut: "eventbroker::timed_out_error", Full: "eventbroker::full_error", Closed: "eventbroker::closed_error"},
	}
	inJava = Surface{
		Name:     "java",
		Command:  javaAdapter,
		Systems:  []string{"event", "message", "pubsub", "assign"},
		Features: []string{NullStrings, RawBytes},
		Errors: map[string]string{
			InvalidArgument: "java.lang.IllegalArgumentException",
			TimedOut:        "io.github.eventbroker.TimedOutException",
			Full:            "io.github.eventbroker.FullException",
			Closed:          "java.lang.IllegalStateException",
		},
		Cancels: true,
		Results: true,
		Tool:    "JDK 25 or later",
	}
)

// accelerated returns Python's surface with the accelerator, which holds the interpreter's lock.
func accelerated() Surface {
	s := inPython.with("python-c", true)
	s.Env = []string{"EVENTBROKER_PURE=0"}
	return s
}

// asyncByCtypes returns the surface for asyncio without the accelerator.
func asyncByCtypes() Surface {
	s := inAsync.with("python-async-ctypes", true)
	s.Env = nil
	return s
}

// with returns a copy of s with this name and value of Serial. It prepends the words to the command.
func (s Surface) with(name string, serial bool, words ...string) Surface {
	s.Name, s.Serial, s.Command = name, serial, slices.Concat(words, s.Command)
	return s
}

// withFlag returns a copy whose name and command end with the flag.
func (s Surface) withFlag(flag string) Surface {
	s.Name += "-" + flag
	s.Command = append(slices.Clone(s.Command), "--"+flag)
	return s
}

// byHandles returns the surface that calls the event broker by handles (EB-18).
func byHandles(s Surface) Surface {
	s = s.withFlag("handles")
	s.Systems = []string{"event"}
	return s
}

// onCluster returns the surface that connects from Go to this number of servers.
func onCluster(servers string) Surface {
	s := inGo
	s.Name = "cluster-r" + servers
	s.Command = []string{program("adapter-cluster"), "--servers", servers}
	s.Systems, s.Cluster = []string{"event", "message"}, true
	return s
}

// withCluster returns a copy of s whose broker is on a cluster, such as python-cluster for python. The kit talks to
// adapter-cluster, which starts a NATS server, and forwards the requests to the language's adapter.
func withCluster(s Surface) Surface {
	s = s.with(s.Name+"-cluster", s.Serial, program("adapter-cluster"))
	s.Systems, s.Cluster = []string{"event"}, true
	return s
}

// asyncOnCluster returns python-async on a cluster. It is not serial, because other tasks make calls while a task
// awaits the cluster.
func asyncOnCluster() Surface {
	s := withCluster(inAsync)
	s.Serial = false
	return s
}

// onFile returns Go's surface for a file. It spreads the calls of a case over several connections, and
// concurrent calls over several processes.
func onFile() Surface {
	s := inGo.withFlag("file")
	s.Name, s.Systems, s.InFile = "file", []string{"event"}, true
	return s
}

// withFile returns a copy of s whose broker is in a file, such as python-file for python. The kit talks to Go's
// adapter, which chooses the paths of the files, and forwards the requests to the language's adapter.
//
// The copy is never serial, because most calls on a file let other threads and tasks run.
func withFile(s Surface) Surface {
	s.SerialSends = s.Serial
	s = s.with(s.Name+"-file", false, onFile().Command...)
	s.Systems, s.InFile = []string{"event"}, true
	return s
}

func (s Surface) unmodelledFeatures() []string {
	return slices.DeleteFunc(slices.Clone(UnmodelledFeatures), func(feature string) bool {
		switch feature {
		case CloseWarning:
			return s.Cluster || s.InFile
		case File, SyncSends:
			return !s.InFile
		case Results:
			return !s.Results
		}
		return feature == Cancellation && !s.Cancels
	})
}

// Required returns the systems and features that the adapter's hello must report.
func (s Surface) Required() []string {
	required := slices.Concat(s.Systems, s.AllFeatures())
	if !s.Serial {
		required = append(required, Threads)
	}
	return required
}

// AllFeatures returns the features of the language and of the operations.
func (s Surface) AllFeatures() []string {
	return slices.Concat(s.Features, OperationFeatures, s.unmodelledFeatures())
}

// Find returns the surface of that name.
func Find(name string) (Surface, bool) {
	for _, s := range Surfaces {
		if s.Name == name {
			return s, true
		}
	}
	return Surface{}, false
}
