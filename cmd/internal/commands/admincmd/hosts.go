package admincmd

import (
	"errors"
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// hostsHelp describes a hosts file.
const hostsHelp = `  # capital  host            custom ports        listen address
  kyiv       192.0.2.1
  london     london.example  raft=8400 api=8401  listen=10.0.0.2

The host is the address that other nodes connect to. The default ports are
7400 for Raft and 7401 for the HTTP API, which serves commands and other
clients. Without listen=, a node listens on its host if that is an IP
address, and otherwise on all addresses.`

// readHosts returns the addresses of each capital from a hosts file: see hostsHelp. Without a file,
// it returns free ports of this machine. The file may list the optional capitals, or leave them out.
func readHosts(file string, charter *terms.Charter, optional ...string) (map[string]host.Location, error) {
	ids := console.CapitalIDs(charter)
	if file == "" {
		return host.Loopback(ids)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, console.Usagef("--hosts: %v", err)
	}
	saved, err := textfile.Decode(text)
	if err != nil {
		return nil, console.Usagef("--hosts: %s: %v", file, err)
	}
	return parseHosts(file, saved.Text, ids, optional...)
}

// parseHosts reads a hosts file: one line for each capital. The error lists all wrong lines.
func parseHosts(file, text string, capitals []string, optional ...string) (map[string]host.Location, error) {
	places := map[string]host.Location{}
	taken := map[string]string{} // the capital at each address
	var wrong []error
	for i, line := range strings.Split(text, "\n") {
		bad := func(format string, args ...any) {
			wrong = append(wrong, fmt.Errorf("%s:%d: %s", file, i+1, fmt.Sprintf(format, args...)))
		}
		line, _, _ = strings.Cut(line, "#")
		words := hostWords(line)
		if len(words) == 0 {
			continue
		}
		id := scenarios.MatchID(strings.TrimSuffix(words[0], ":"), capitals)
		if len(places) == 0 && !slices.Contains(capitals, id) && strings.EqualFold(id, "capital") { // the heading of a spreadsheet
			continue
		}
		if _, twice := places[id]; twice {
			bad("%s is listed twice", id)
			continue
		}
		if !slices.Contains(capitals, id) {
			bad("unknown capital %q%s", id, console.OneOf(id, capitals))
		}
		place, err := parsePlace(words[1:])
		if places[id] = place; err != nil {
			bad("%s: %v", id, err)
			continue
		}
		for _, address := range []string{place.Raft.Address(), place.API.Address()} {
			if other, is := taken[address]; other == id {
				bad("%s: cannot use %s for both Raft and the HTTP API; choose another port with raft= or api=", id, address)
			} else if is {
				bad("%s: %s is already used by %s; choose another port with raft= or api=", id, address, other)
			}
			taken[address] = id
		}
	}
	for _, id := range capitals {
		if _, there := places[id]; !there && !slices.Contains(optional, id) {
			wrong = append(wrong, fmt.Errorf("%s: missing entry for %s", file, id))
		}
	}
	if len(wrong) > 0 {
		return nil, console.Usagef("%v", errors.Join(wrong...))
	}
	return places, nil
}

// hostWords splits a line of a hosts file. A spreadsheet writes commas or semicolons for the spaces,
// and can put quotes around a cell.
func hostWords(line string) []string {
	line = spacedEquals.ReplaceAllString(textfile.Plain(line), "=")
	return strings.FieldsFunc(line, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;"`, r) })
}

var (
	spacedEquals = regexp.MustCompile(` *= *`)

	// hostName matches a name. Its last part must not be a number: 127.0.0.300 is a wrong address.
	hostName = regexp.MustCompile(`^([\w-]+\.)*[\w-]*[A-Za-z_-][\w-]*\.?$`)
)

// parsePlace reads a line of a hosts file, without the capital at the beginning of the line. The
// rest is HOST [raft=PORT] [api=PORT] [listen=ADDRESS].
func parsePlace(words []string) (place host.Location, err error) {
	if len(words) == 0 || strings.Contains(words[0], "=") {
		return place, errors.New("missing host; expected CAPITAL HOST [raft=PORT] [api=PORT] [listen=ADDRESS]")
	}
	at := strings.Trim(words[0], "[]") // an IPv6 address can have brackets
	ip := net.ParseIP(at)
	values := map[string]string{"raft": "7400", "api": "7401", "listen": ""}
	switch {
	case at == "", ip == nil && !hostName.MatchString(at):
		return place, fmt.Errorf("invalid host name or IP address %q; set ports with raft=PORT and api=PORT", words[0])
	case ip.IsUnspecified():
		return place, fmt.Errorf("other nodes cannot connect to %s; "+
			"use the machine's own address, and add listen=%s to listen on all addresses", at, at)
	case ip != nil:
		values["listen"] = at
	}
	for _, word := range words[1:] {
		key, value, _ := strings.Cut(word, "=")
		port, err := strconv.ParseUint(value, 10, 16)
		if _, known := values[key]; !known {
			return place, fmt.Errorf("unknown option %q; expected raft=PORT, api=PORT or listen=ADDRESS", word)
		} else if key == "listen" && net.ParseIP(value) == nil {
			return place, fmt.Errorf("invalid listen address %q; expected an IP address on the node's machine", value)
		} else if key != "listen" && (err != nil || port == 0) {
			return place, fmt.Errorf("invalid %s port %q; expected 1 to 65535", key, value)
		}
		values[key] = value
	}
	endpoint := func(port string) host.Endpoint {
		e := host.Endpoint{Listen: net.JoinHostPort(values["listen"], port), Advertise: net.JoinHostPort(at, port)}
		if e.Listen == e.Advertise {
			e.Advertise = ""
		}
		return e
	}
	return host.Location{Raft: endpoint(values["raft"]), API: endpoint(values["api"]), Hosts: []string{at}}, nil
}
