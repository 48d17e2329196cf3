package event

// mutation: cases do not know the host
import (
	"crypto/rand"
	"os"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// randomLetters give a name 60 random bits, because containers may have the same host name and process id.
const randomLetters = 12

// defaultMemberName returns a new name that tells an operator where the member runs (SV-01).
func defaultMemberName() string {
	host, _ := os.Hostname() // empty if unknown
	return memberName(host, os.Getpid())
}

func memberName(host string, process int) string {
	end := "-" + strconv.Itoa(process) + "-" + strings.ToLower(rand.Text()[:randomLetters])
	if host == "" {
		host = "unknown"
	}
	name := []byte(host[:min(len(host), broker.MaxIdentifier-len(end))])
	for i := range name {
		if new(broker.Limits).CheckName("", string(name[i:i+1])) != nil {
			name[i] = '-'
		}
	}
	return string(name) + end
}
