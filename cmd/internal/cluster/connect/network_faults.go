package connect

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// Impairment says what the fault slow or drop does to messages.
func Impairment(f api.Fault) string {
	if f.Do == api.FaultSlow {
		if delay, err := time.ParseDuration(f.By); err == nil {
			return "delayed by " + textfile.Duration(delay)
		}
		return "delayed by " + f.By
	}
	return "dropping " + strconv.FormatFloat(100*f.Rate, 'g', 6, 64) + "% of messages"
}

// ImpairedText names the slow and lossy lines, in a line for each impairment. It is "" if there are none.
func (s *Session) ImpairedText(n *host.Network) (lines string) {
	var kinds []string
	links := map[string][][2]string{}
	for _, from := range n.Running {
		for _, f := range n.Impaired(from) {
			kind := Impairment(f)
			if links[kind] == nil {
				kinds = append(kinds, kind)
			}
			for _, to := range f.To {
				links[kind] = append(links[kind], [2]string{from, to})
			}
		}
	}
	for _, kind := range kinds {
		lines += text.OneLine("Links "+kind+": "+LinksText(links[kind])) + ".\n"
	}
	if lines == "" {
		return ""
	}
	if slow := SlowLinks(n); len(slow) > 0 {
		lines += text.OneLine("Too slow for Raft's elections and heartbeats, but not broken: "+LinksText(slow)) + ".\n"
	}
	return lines + Paragraph(s.once(toHeal, "To clear these faults, "+s.howToHeal()))
}

// SlowLinks returns the links that pass moves, but do not count toward a leader's quorum, in both directions.
func SlowLinks(n *host.Network) (links [][2]string) {
	for _, from := range n.Running {
		for _, to := range n.TooSlow(from) {
			links = append(links, [2]string{from, to})
		}
	}
	return links
}

// LinksText lists directed links. Two that run both ways between the same capitals are one item.
func LinksText(links [][2]string) string {
	var items []string
	for i, l := range links {
		switch back := slices.Index(links, [2]string{l[1], l[0]}); {
		case back < 0:
			items = append(items, "from "+l[0]+" to "+l[1])
		case back > i:
			items = append(items, l[0]+" | "+l[1])
		}
	}
	return strings.Join(items, "; ")
}

// StorageText names the machines that have a storage error, in a line for each cause, and says what to
// do. It is "" if none has.
func StorageText(machines []host.Machine) (lines string) {
	who, last := map[string][]string{}, map[string]terms.Instant{} // both by cause
	for i := range machines {
		if x := &machines[i]; x.StorageError != "" {
			cause := strings.ReplaceAll(x.StorageError, x.Data+string(filepath.Separator), "") // so that equal causes read alike
			who[cause], last[cause] = append(who[cause], x.ID), max(last[cause], x.StorageErrorAt)
		}
	}
	for _, cause := range slices.Sorted(maps.Keys(who)) {
		lines += fmt.Sprintf("Disk error on %s: %s. Last seen at %s; no moves have been stored there since.\n",
			console.And(who[cause]), text.OneLine(cause), last[cause].Time().Local().Format(time.DateTime+" MST"))
	}
	if lines == "" {
		return ""
	}
	return lines + "Free up space or repair the disk, and the nodes will resume automatically.\n"
}
