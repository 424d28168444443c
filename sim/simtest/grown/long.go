package grown

import (
	"fmt"
	"slices"
	"strings"
)

// Long is a negotiation of five capitals, with a plan every 30 minutes. Every tenth plan is vetoed. Of its four
// faults, one keeps a veto from counting, and the others only delay votes.
type Long struct {
	Plans       int  // at least 10
	Replaces    bool // each plan replaces the last adopted one, instead of having a term of its own
	LosesQuorum bool // instead of the last two faults, three nodes crash for good after half of the plans
}

// Scenario returns the file of the negotiation.
func (l Long) Scenario() []byte {
	capitals := []string{"london", "paris", "kyiv", "moscow", "washington"}
	file := fmt.Appendf(nil, "format: 2\ncapitals: [%s]\n", strings.Join(capitals, ", "))
	file = append(file, "procedure: {rule: majority, veto: [kyiv, moscow], window: 20min}\nscript:\n"...)
	faults, replaced := l.faults(), ""
	for i := 1; i <= l.Plans; i++ {
		step := func(minute int, format string, args ...any) {
			file = fmt.Appendf(file, "  - {at: %dmin, %s}\n", 30*i+minute, fmt.Sprintf(format, args...))
		}
		proposer, isVetoed := capitals[i%3], i%10 == 4
		content := fmt.Sprintf("terms: {item-%d: agreed}", i)
		if l.Replaces {
			content = fmt.Sprintf("terms: {buffer: %d km}%s", i, replaced)
		}
		step(0, "propose: p%d, %s, by: %s", i, content, proposer)
		if fault, ok := faults[i]; ok {
			step(1, "%s", fault)
		}
		if isVetoed {
			step(2, "veto: p%d, by: moscow", i)
		} else {
			replaced = fmt.Sprint(", replaces: p", i)
		}
		hasAnswered := func(id string) bool { return id == proposer || isVetoed && id == "moscow" }
		step(5, "consent: p%d, by: [%s]", i, strings.Join(slices.DeleteFunc(slices.Clone(capitals), hasAnswered), ", "))
	}
	return append(file, "expect: [{plan: p1, outcome: adopted}]\n"...)
}

// faults returns the steps of the faults, by the number of the plan whose vote they hit.
func (l Long) faults() map[int]string {
	all := map[int]string{
		l.Plans / 5:       "crash: leader, for: 10min",
		l.Plans/30*10 + 4: "partition: [[moscow], [london, paris, kyiv, washington]], for: 25min",
	}
	if l.LosesQuorum {
		all[l.Plans/2] = "crash: [kyiv, moscow, washington]"
		return all
	}
	all[l.Plans*3/5] = "crash: kyiv, for: 10min"
	all[l.Plans*4/5] = "partition: [[london, paris], [kyiv, moscow, washington]], for: 10min"
	return all
}
