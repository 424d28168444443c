package reports

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// This file has the part of TestAllOutputsTellOneAccount that reads every sentence: none names a party
// as silent or as not consenting if the party tried to answer, unless it says what became of that.
// And none counts a silence as a consent.

// fateWords has, for each thing that can become of an answer, the words that tell it.
var fateWords = map[string]*regexp.Regexp{
	"lost":    regexp.MustCompile(`(?i)fault|technical|crash|partition|isolat|link|quorum|kept .* from counting|not recorded|meant (for|to)`),
	"refused": regexp.MustCompile(`(?i)refus|not count|\blate\b`),
	"lifted":  regexp.MustCompile(`(?i)lift`),
	"stage":   regexp.MustCompile(`(?i)stage`),
	"version": regexp.MustCompile(`(?i)version|earlier`),
}

// tries has, by party, what became of its answers that do not count.
type tries map[string][]string

var answerVerbs = []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain}

// triesAt works out, without package account, what the parties have tried up to an instant. What a
// fault kept out is known only with the nodes.
func triesAt(r *sim.Report, at terms.Instant, withNodes bool) tries {
	all, counts, decided := tries{}, map[string]bool{}, terms.Instant(0)
	for _, e := range r.Record {
		m := e.Move
		switch isAnswer := slices.Contains(answerVerbs, m.Verb); {
		case m.Time > at:
		case e.Result.Refused && isAnswer && !counts[m.Capital]:
			all[m.Capital] = append(all[m.Capital], "refused")
		case e.Result.Refused || decided != 0:
		case isAnswer:
			all[m.Capital], counts[m.Capital] = nil, true
		case m.Verb == terms.VerbLift:
			all[m.Capital], counts[m.Capital] = []string{"lifted"}, false
		case m.Verb == terms.VerbAmend:
			all.outdate(counts)
		}
		for _, x := range e.Result.Events {
			if x.Kind == terms.EventDecided {
				decided = x.Time
			}
			for _, id := range x.Capitals {
				if x.Kind == terms.EventStageOpened && x.Time <= at && counts[id] {
					all[id], counts[id] = []string{"stage"}, false
				}
			}
		}
	}
	if withNodes {
		all.addLost(r, min(at, cmp.Or(decided, at)))
	}
	return all
}

// outdate follows an amendment. Only an answer that had counted, or a lifted no, is still worth a word.
func (all tries) outdate(counts map[string]bool) {
	for _, id := range accountCapitals {
		hadCounted := counts[id] || slices.ContainsFunc(all[id], func(fate string) bool { return fate != "refused" })
		if hadCounted {
			all[id] = append(all[id], "version")
		} else {
			all[id] = nil
		}
		counts[id] = false
	}
}

// addLost adds the answers that were made by an instant, and were not recorded by then.
func (all tries) addLost(r *sim.Report, at terms.Instant) {
	for _, x := range r.Waits {
		if slices.Contains(answerVerbs, x.Verb) && x.Since < at && (!x.Ended || x.Until > at) {
			all[x.Capital] = append(all[x.Capital], "lost")
		}
	}
}

var (
	endOfSentence = regexp.MustCompile(`[.!?]\s+|\n`)
	endOfClause   = regexp.MustCompile(`[;:]\s|, (?:and|but|so|because|while) |[()]`)
	tallyLine     = regexp.MustCompile(` \(\d+\): `)
	blames        = regexp.MustCompile(`(?i)silen(?:t|ce of)|\babsent|no (?:further )?(?:vote|consent)|` +
		`(?:not|never) (?:yet )?(?:vote|consent)|without a vote|lack(?:s|ed) (?:the )?consent|before .* voted`)
	blamesNobody = regexp.MustCompile(`had not consented to .*\(day \d+\)|instead of|` +
		`which (is no|does not count as) consent|would not vote|does not vote in`)
	tellsAFate = regexp.MustCompile(`kept .* from counting|voted on version|because of a fault|its [\w ]+ (was|is) (not recorded|dropped|delayed)|` +
		`(vote|consent) was not recorded|is holding up its|(was|were) refused|had held back|its \w+ depended on`)
	onlyOfRecord = regexp.MustCompile(`(?i)no consent from .* has been recorded`)
)

// checkTries checks each sentence of a text. Without the nodes, an output may always say what the record lacks.
func checkTries(t *testing.T, output, text string, tried tries, withNodes bool) {
	t.Helper()
	for _, sentence := range endOfSentence.Split(strings.ReplaceAll(text, "\u00a0", " "), -1) {
		isOfRecord := !withNodes && onlyOfRecord.MatchString(sentence)
		if isOfRecord || blamesNobody.MatchString(sentence) || tellsAFate.MatchString(sentence) { // of several tries, any can be told
			continue
		}
		for _, clause := range endOfClause.Split(tallyLine.ReplaceAllString(sentence, " "), -1) {
			if !blames.MatchString(clause) {
				continue
			}
			for _, id := range idsIn(clause) {
				tells := func(fate string) bool { return fateWords[fate].MatchString(sentence) }
				if len(tried[id]) > 0 && !slices.ContainsFunc(tried[id], tells) {
					t.Errorf("%s hides that %s tried to answer %v: %s", output, id, tried[id], strings.TrimSpace(sentence))
				}
			}
		}
	}
}

var (
	countOfConsents = regexp.MustCompile(`(?i)\b(\d+|both|all three)(?: of (?:the )?\d+)? (?:ha(?:s|ve) |would )?(?:consent|accept)`)
	namedConsents   = regexp.MustCompile(someNames + ` (?:consented|accepts?)(?:[.,]| and that)|` + someNames + ` had [a-z ]+ instead of consenting`)
	countInContrast = regexp.MustCompile(`\(\d+ of the \d+ consents? needed`) // it can be that of the run without faults
)

// checkNoSilenceConsents checks that a text neither counts more consents than were given, nor names a
// party as consenting that never did.
func checkNoSilenceConsents(t *testing.T, output, text string, r *sim.Report) {
	t.Helper()
	given := map[string]bool{}
	for _, e := range r.Record {
		if e.Move.Verb == terms.VerbConsent && !e.Result.Refused {
			given[e.Move.Capital] = true
		}
	}
	for _, m := range countOfConsents.FindAllStringSubmatch(countInContrast.ReplaceAllString(text, ""), -1) {
		if n := map[string]int{"1": 1, "2": 2, "both": 2, "3": 3, "all three": 3}[strings.ToLower(m[1])]; n > len(given) {
			t.Errorf("%s counts a silence as a consent; only %v consented: %s", output, given, m[0])
		}
	}
	for _, m := range namedConsents.FindAllStringSubmatch(text, -1) {
		for _, id := range idsIn(m[1] + m[2]) {
			if !given[id] {
				t.Errorf("%s calls the silence of %s a consent: %s", output, id, m[0])
			}
		}
	}
}

// checkSaid checks a text about an instant of a run for both rules.
func checkSaid(t *testing.T, output, text string, r *sim.Report, at terms.Instant, withNodes bool) {
	t.Helper()
	checkTries(t, output, text, triesAt(r, at, withNodes), withNodes)
	checkNoSilenceConsents(t, output, text, r)
}

// checkMoments checks the headline, the reason and each card of the moments of a page.
func checkMoments(t *testing.T, output string, moments []recap.Moment, r *sim.Report, withNodes bool) {
	t.Helper()
	for i, m := range moments {
		if i+1 < len(moments) && moments[i+1].At == m.At {
			continue // the moves of this instant are not complete
		}
		text := m.Headline + "\n" + m.Reason
		for _, p := range m.Parties {
			text += fmt.Sprintf("\n%s %s · %s · %s", p.Name, p.Word, p.Detail, p.Fault)
		}
		checkSaid(t, output, text, r, r.Scenario.Start.Add(terms.Duration(m.At)), withNodes)
	}
}
