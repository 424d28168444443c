package page

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestEarlierMomentsTellNothingLater reads the result, the cards and the reasons of each state before the end.
// They name no later day but that of a deadline, and give no verdict on an open vote.
func TestEarlierMomentsTellNothingLater(t *testing.T) {
	days, verdicts := regexp.MustCompile(`(until (?:the end of )?)?[dD]ay (\d+)`), regexp.MustCompile(`not recorded in time|from counting|no longer vote`)
	runs := max(8, depth.Cases(20))
	for seed := range uint64(runs) {
		f := filmOf(play(t, "talks.yaml", []byte(eventfulTalks(seed))))
		read := func(p *filmPlan, at float64) {
			said := []string{p.Headline, p.Reason}
			for _, party := range p.Parties {
				said = append(said, party.Word, party.Detail, party.Fault)
			}
			for _, l := range p.Lines {
				said = append(said, l.Text)
			}
			text, today := strings.Join(said, " | "), int(at-f.StartsAt)/86400+1
			for _, found := range days.FindAllStringSubmatch(text, -1) {
				if day, _ := strconv.Atoi(found[2]); day > today && found[1] == "" {
					t.Errorf("seed %d: on day %d, the page tells of day %d: %s", seed, today, day, text)
				}
			}
			if p.Outcome == terms.Open && p.Version == 1 && verdicts.MatchString(text) {
				t.Errorf("seed %d: on day %d, the open vote has a verdict: %s", seed, today, text)
			}
		}
		for i := range f.Plans {
			if p := &f.Plans[i]; p.K <= len(f.Record) {
				read(p, f.Record[p.K-1].At)
			}
		}
		for _, step := range f.Steps {
			for i := range step.Plans {
				read(&step.Plans[i], step.At)
			}
		}
	}
}

// TestALateConsentNamesItsVersion reads the card of a party whose consent waits while the text is amended.
func TestALateConsentNamesItsVersion(t *testing.T) {
	text := "terms: {days: {quantity: 1..9}}\n" + strings.Replace(threeCapitals, "title: The deal", "terms: {days: 3}", 1)
	f := filmOf(play(t, "talks.yaml", []byte(text+`  - {at: 0h, propose: deal, by: host}
  - {at: 2h, isolate: west, for: 2d}
  - {at: 6h, consent: deal, by: west}
  - {at: 1d, amend: deal, set: {days: 5}, by: host}
  - {at: 60h, consent: deal, by: [east, west]}
`)))
	states := f.Plans
	for _, step := range f.Steps {
		states = append(states, step.Plans...)
	}
	told := 0
	for _, p := range states {
		west := p.Parties[1]
		if card := west.Fault + " " + west.Detail; p.Version == 2 && strings.Contains(card, "consent") {
			if told++; !strings.Contains(card, "version 1") {
				t.Errorf("below version 2, the card says %q", card)
			}
		}
	}
	if told == 0 {
		t.Error("no card below version 2 tells of the consent")
	}
}
