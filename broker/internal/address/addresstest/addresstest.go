// Package addresstest has addresses with secrets, for the tests of everything that may repeat an address.
package addresstest

import (
	"regexp"
	"strings"
)

// Secret matches each part of the logins and tokens of [Forms], also if it is cut. It matches no random
// token of the live page, which has only capital letters and digits.
var Secret = regexp.MustCompile(`zq|ZQUSER|ZQWORD`)

// Forms returns right and mistyped addresses of a server, which is IP:PORT. Each ends with the name, if that is not
// empty. No form needs the lookup of a host.
func Forms(server, name string) []string {
	if name != "" {
		name = "/" + name
	}
	forms := []string{
		"nats://zqUser:zqWord@HOST/NAME", "tls://zqToken@HOST/NAME", "ws://zqUser:zqWord@HOST/NAME",
		"nats://zqUser:zq" + strings.Repeat("zq7", 30) + "@HOST/NAME",

		// The scheme.
		"zqUser:zqWord@HOST/NAME", "zqToken@HOST/NAME", "zqTo/zqKen@HOST/NAME", "nats:/zqUser:zqWord@HOST/NAME",
		"nats:/zqToken@HOST/NAME", "nats//zqToken@HOST/NAME", "nats:zqUser:zqWord@HOST/NAME",
		"nats:///zqUser:zqWord@HOST/NAME", "NATS://ZQUSER:ZQWORD@HOST/NAME", "nast://zqUser:zqWord@HOST/NAME",
		"http://zqToken@HOST/NAME", "://zqToken@HOST/NAME",

		// Without the @.
		"nats://zqUser:zqWordHOST/NAME", "nats://zqUser:zqWord:HOST/NAME", "nats://zqUser:zqWord HOST/NAME",
		"nats://zqUser:zqWord%40HOST/NAME", "nats://zqUser:zqWord/HOST/NAME", "nats://zqUser:zqWord/NAME",
		"nats://zqToken:HOST/NAME", "nats:/zqUser:zqWordHOST/NAME", "zqUser:zqWordHOST/NAME",

		// A query, a path or a fragment.
		"nats://HOST/NAME?token=zqToken", "nats://HOST?token=zqToken/NAME", "HOST/NAME?token=zqToken",
		"nats:/HOST/NAME?user=zqUser&password=zqA@zqB", "nats://HOST/NAME?token=zqA,zqB", "nats://HOST/NAME?zqToken",
		"ws://HOST/proxy?token=zqToken/NAME", "ws://HOST/zqToken/proxy/NAME", "nats://HOST/NAME#zqToken",
		"nats://HOST/NAME;password=zqWord", "nats://HOST/NAME&token=zqToken", "http://HOST/NAME?token=zqToken",

		// Lists.
		"nats://zqUser:zqA@HOST,nats://zqUser:zqB@HOST/NAME", "nats://zqA@HOST,zqB@HOST/NAME",
		"nats://zqA@HOST nats://zqB@HOST/NAME", "nats://HOST, nats://zqUser:zqWord@HOST/NAME",
		"nats://zqA@HOST;nats://zqB@HOST/NAME", "nats://zqA@HOST/NAME,nats://zqB@HOST/NAME",
		"nats://zqTo,zqKen@HOST/NAME", "nats://zqUser:1,zqWord@HOST/NAME",

		// What a shell or a file of settings leaves, and what looks like a path.
		" nats://zqUser:zqWord@HOST/NAME\r", `"nats://zqUser:zqWord@HOST/NAME"`, "URL=nats://zqToken@HOST/NAME",
		"./nats://zqUser:zqWord@HOST/NAME", "./zqUser:zqWord@HOST/NAME", "/missing/nats:/zqToken@HOST/NAME",
		"./nats://zqUser:zqWordHOST/NAME", "@nats://zqToken@HOST/NAME", "-nats://zqToken@HOST/NAME",
	}
	marks := []string{"@", "/", "//", ":", ",", "%", "%2F", " ", "\t", "=", "?", "#", "'", `"`, `\`, "$", "é"}
	for _, mark := range marks {
		forms = append(forms, "nats://zqUser:zqA"+mark+"zqB"+mark+"zqC@HOST/NAME")
	}
	for i, form := range forms {
		forms[i] = strings.NewReplacer("HOST", server, "/NAME", name).Replace(form)
	}
	return forms
}
