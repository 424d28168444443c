package admincmd

import (
	"fmt"
	"strings"
	"testing"
)

func TestParseHosts(t *testing.T) {
	capitals := []string{"kyiv", "london", "moscow"}
	places, err := parseHosts("hosts", `# where they are
kyiv    192.0.2.1
london  london.example  raft=8400 api=8401 listen=10.0.0.2  # behind NAT

moscow  [2001:db8::3]   listen=::
`, capitals)
	if err != nil {
		t.Fatal(err)
	}
	for id, want := range map[string]string{
		"kyiv":   "192.0.2.1:7400, 192.0.2.1:7400; 192.0.2.1:7401, 192.0.2.1:7401; [192.0.2.1]",
		"london": "10.0.0.2:8400, london.example:8400; 10.0.0.2:8401, london.example:8401; [london.example]",
		"moscow": "[::]:7400, [2001:db8::3]:7400; [::]:7401, [2001:db8::3]:7401; [2001:db8::3]",
	} {
		p := places[id]
		got := fmt.Sprintf("%s, %s; %s, %s; %v", p.Raft.Listen, p.Raft.Address(), p.API.Listen, p.API.Address(), p.Hosts)
		if got != want {
			t.Errorf("the addresses of %s are wrong (in this order: where Raft listens, where others reach Raft; where the interface listens, where others reach the interface; [hosts in the certificate])\n got %s\nwant %s", id, got, want)
		}
	}
	place, err := parsePlace([]string{"moscow.example"})
	if err != nil || place.Raft.Listen != ":7400" {
		t.Errorf("Raft on the host moscow.example listens on %q (error: %v), want \":7400\"", place.Raft.Listen, err)
	}
}

func TestParseHostsErrors(t *testing.T) {
	for text, want := range map[string]string{
		"kyiv 192.0.2.1":                   "hosts: missing entry for london",
		"kyiw 192.0.2.1":                   `hosts:1: unknown capital "kyiw"; did you mean "kyiv"?`,
		"kyiv 192.0.2.1\nkyiv 192.0.2.2":   "hosts:2: kyiv is listed twice",
		"kyiv 192.0.2.1\nlondon 192.0.2.1": "hosts:2: london: 192.0.2.1:7400 is already used by kyiv; choose another port with raft= or api=",
		"kyiv 192.0.2.1 raft=7401":         "hosts:1: kyiv: cannot use 192.0.2.1:7401 for both Raft and the HTTP API; choose another port with raft= or api=",
		"kyiv":                             "hosts:1: kyiv: missing host; expected CAPITAL HOST [raft=PORT] [api=PORT] [listen=ADDRESS]",
		"kyiv raft=7400":                   "hosts:1: kyiv: missing host; expected CAPITAL HOST [raft=PORT] [api=PORT] [listen=ADDRESS]",
		"kyiv 192.0.2.1:7400":              `hosts:1: kyiv: invalid host name or IP address "192.0.2.1:7400"; set ports with raft=PORT and api=PORT`,
		"kyiv 0.0.0.0":                     "hosts:1: kyiv: other nodes cannot connect to 0.0.0.0; use the machine's own address, and add listen=0.0.0.0 to listen on all addresses",
		"kyiv a.example raft=0":            `hosts:1: kyiv: invalid raft port "0"; expected 1 to 65535`,
		"kyiv a.example api=70000":         `hosts:1: kyiv: invalid api port "70000"; expected 1 to 65535`,
		"kyiv a.example listen=b.example":  `hosts:1: kyiv: invalid listen address "b.example"; expected an IP address on the node's machine`,
		"kyiv a.example port=1":            `hosts:1: kyiv: unknown option "port=1"; expected raft=PORT, api=PORT or listen=ADDRESS`,
	} {
		_, err := parseHosts("hosts", text, []string{"kyiv", "london"})
		if err == nil || strings.Split(err.Error(), "\n")[0] != want {
			t.Errorf("parseHosts(%.60q)\n got %v\nwant %s", text, err, want)
		}
	}
}

func FuzzHosts(f *testing.F) {
	f.Add("kyiv 192.0.2.1 raft=8400 listen=::\nlondon london.example")
	f.Fuzz(func(t *testing.T, text string) {
		places, err := parseHosts("hosts", text, []string{"kyiv", "london"})
		if err == nil && len(places) != 2 {
			t.Errorf("parseHosts(%q) returned %d locations, want 2", text, len(places))
		}
	})
}
