package wording_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// talksWithRepeats returns talks in which b consents before any fault, and needlessly again while its node is cut off.
func talksWithRepeats(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 3))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	text := fmt.Sprintf("format: 2\ncapitals: [a, b, c, d, e]\nhorizon: 20d\nprocedure: {rule: %s, window: 4d, decides: %s}\nscript:\n",
		one("unanimous", "majority", "{yes: 4}", "majority, veto: [c]"), one("when-won", "at-close"))
	add := func(format string, args ...any) { text += "  - {" + fmt.Sprintf(format, args...) + "}\n" }
	add("at: 0h, propose: pact, terms: {zone: 20}, lasts: 6d, by: [a, b]")
	add("at: %dh, %s: %s, for: %s", 2+r.IntN(20), one("crash", "isolate", "pause"), one("b", "[b, c]"), one("2d", "6d", "forever"))
	add("at: 30h, consent: pact, by: b")
	for _, id := range []string{"c", "d", "e"} {
		add("at: %dh, %s: pact, by: %s", 24+r.IntN(60), one("consent", "consent", "consent", "object"), id)
	}
	add("at: %dh, %s", 40+r.IntN(100), one("say: Hello, by: b", "leave: b", "call: pact, by: b", "extend: pact, for: 3d, by: everyone",
		"denounce: pact, by: b", "propose: aid, rival_of: pact, by: [b, d, e]"))
	return text
}

var consentOfB = regexp.MustCompile(`B's consent|consents from B|(B's node|isolated B)[^.]* its consent`)

func TestANeedlessRepeatIsNeverCalledLate(t *testing.T) {
	changed := 0
	for _, seed := range depth.Seeds(uint64(300), 64, 117, 214) {
		text := talksWithRepeats(seed)
		r := reporttest.PlayWritten(t, text, true)
		e := wording.WordsFor(r).Ending(&r.Plans[0])
		if e.Told.Cause == account.Fault {
			changed++
		}
		said := strings.Join(append(e.Faults.Sentences(), e.Faults.Short), " ")
		isRepeat := func(h account.Hindrance) bool { return h.Move.Capital == "b" && h.Move.Verb == terms.VerbConsent }
		if consentOfB.MatchString(said) || slices.ContainsFunc(e.Told.Hindrances, isRepeat) {
			t.Errorf("seed %d: %s\n%s", seed, said, text)
		}
	}
	if changed < depth.Floor(50) {
		t.Errorf("faults changed only %d outcomes", changed)
	}
}
