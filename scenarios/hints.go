package scenarios

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/scenarios/internal/lazy"
)

// noSpace matches a line that begins with a key and a colon without a space after it.
var noSpace = lazy.Compile(`^[ ]*(?:- )?([\p{L}\d_.-]+):([^\s:/].*)$`)

// spaceHint returns a hint if [noSpace] matches the given line or the one above it. Comments and
// empty lines do not count. The YAML library often reports a missing space one line too late.
func (p *reader) spaceHint(line int) string {
	for i := min(line, len(p.lines)); i > 0; i-- {
		if m := noSpace().FindStringSubmatch(p.lines[i-1]); m != nil {
			return fmt.Sprintf("add a space after the colon on line %d: %s: %s", i, m[1], m[2])
		}
		if text := strings.TrimSpace(p.lines[i-1]); i < line && text != "" && text[0] != '#' {
			break
		}
	}
	return ""
}

// textKeys are keys with a text as their value. Inside { }, a text with a comma needs quotes.
var textKeys = []string{"title", "about", "brief", "text", "saying", "say", "report", "name", "unit", "basis", "wording", "as_of", "heading", "words",
	"description", "reason"}

// isTextKey reports whether the value of a key is a text.
func isTextKey(key string) bool { return slices.Contains(textKeys, key) }

// isKey reports whether a word is a key anywhere in a scenario file.
func isKey(word string) bool { return allKeys()[word] }

var allKeys = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	lists := slices.Collect(maps.Values(keysOf))
	for _, verb := range verbs() {
		lists = append(lists, keysOfVerb(verb))
	}
	for _, key := range slices.Concat(lists...) {
		all[key] = true
	}
	for _, prose := range []string{"description", "reason", "node"} { // in a text, these are no sign of a swallowed key
		delete(all, prose)
	}
	return all
})

// isDigits reports whether a text consists of digits.
func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// curly has the quotes that text editors write instead of straight ones. For YAML, they are a part
// of the word.
const curly = "“”„«»‘’‚`´"

// meantWord returns the known word that an unknown one probably means, or "".
func meantWord(written string, known []string) string {
	if leadingDigits(written) != "" { // 750 is no misspelling of 500
		return ""
	}
	return Nearest(written, known)
}

// meanings has words of scenario files, such as "capitals". With each word, it lists what people
// often write instead, such as "countries".
var meanings = []struct {
	word    string
	written []string
}{
	{"capitals", []string{"parties", "countries", "states", "actors", "participants", "players"}},
	{"title", []string{"text", "name", "heading"}},
	{"about", []string{"description", "summary", "background"}},
	{"verified_by", []string{"monitors", "monitor", "verifier", "observers", "commission"}},
	{"lasts", []string{"duration", "length", "until", "expires", "ends"}},
	{"starts", []string{"begins", "from", "start", "effective"}},
	{"steps", []string{"phases", "duties", "obligations", "tasks"}},
	{"horizon", []string{"end", "until", "length"}},
	{"window", []string{"deadline", "timeout", "days"}},
	{"members", []string{"voters", "parties", "capitals"}},
	{"saying", []string{"comment", "reason", "because", "text", "note"}},
	{"at", []string{"on", "day", "date", "time"}},
	{"by", []string{"who", "from", "capital", "party"}},
	{"consent", []string{"accept", "agree", "approve", "sign", "ratify", "join", "yes", "assent", "support"}},
	{"object", []string{"reject", "refuse", "disagree", "no", "nay", "oppose", "dissent", "contest", "decline"}},
	{"lift", []string{"unveto"}},
	{"heal", []string{"uncut", "unisolate", "unpartition", "reconnect"}},
	{"release", []string{"unhold"}},
	{"crash", []string{"down", "offline", "kill", "fail"}},
	{"restart", []string{"recover", "up", "online", "reboot", "uncrash"}},
	{"script", []string{"events", "timeline", "moves", "steps"}},
	{"set", []string{"changes", "change"}},
	{"veto", []string{"veto_holders", "veto_powers", "veto_power"}},
	{"adopted", []string{"signed", "accepted", "agreed", "passed", "approved", "success", "pass", "passes", "ratified", "carried"}},
	{"rejected", []string{"refused", "defeated"}},
	{"unanimous", []string{"all", "everyone", "everybody", "unanimity"}},
	{"belligerent", []string{"party", "government", "rebels", "army"}},
	{"mediator", []string{"facilitator", "host", "chair"}},
}
