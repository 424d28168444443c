package reports

import (
	"context"
	"fmt"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/trace"
)

// These read the answers and the outcome back from the sentences of a report, and from the moments of a page.

const someNames = `((?:Kyiv|Moscow|Paris|, | and )+)`

// sentenceKinds finds who gave which answer in the text about a plan.
var sentenceKinds = map[string]*regexp.Regexp{
	"consented":    regexp.MustCompile(`with the consent of ` + someNames + `|(?m)^ +consent \(\d\): ` + someNames),
	"vetoed":       regexp.MustCompile(`veto \(\d\): ` + someNames + `|` + someNames + ` vetoe[ds](?:[^ ]| the|$)`),
	"objected":     regexp.MustCompile(`object \(\d\): ` + someNames + `|` + someNames + ` objected[^ ]`),
	"abstained":    regexp.MustCompile(`abstain \(\d\): ` + someNames + `|` + someNames + ` abstained[^ ]`),
	"on-condition": regexp.MustCompile(`unmet condition \(\d\): ` + someNames + `|` + someNames + ` set a condition`),
	"none": regexp.MustCompile(`(?:not voted|no vote recorded|held back|refused|too late|lifted|` +
		`earlier stage|earlier version|held up by a fault|a different version or stage) \(\d\): ` + someNames + `|` +
		someNames + ` (?:did not vote|had no vote recorded(?:[^ ]|$)|had a vote recorded|held back|tried to|lifted an|voted, but|voted after|\w+ (?:\w+ )?an earlier)`),
	"kept-out": regexp.MustCompile(`because of a fault \(\d\): ` + someNames + `|` + someNames + ` had no vote recorded because of a fault`),
	"silent":   regexp.MustCompile(`Silence counted as consent[^:;]*: no vote from ` + someNames + `|Silence counted as consent for ` + someNames + `[^:;]*`),
}

// otherSide is about parties that consent to the present version.
var otherSide = regexp.MustCompile(someNames + ` had opposed an earlier version\.`)

var toOldVersion = regexp.MustCompile(`version \d+ \(\d+\): (.*)|` + someNames + ` \w+ (?:to |on )?version \d`)

// checkNoOtherAnswer checks that a text gives no party another answer. It returns to whom it gives one.
func checkNoOtherAnswer(t *testing.T, output, text string, want, recorded answers) map[string]bool {
	t.Helper()
	text = otherSide.ReplaceAllString(text, "")
	told := map[string]bool{}
	for _, m := range toOldVersion.FindAllStringSubmatch(text, -1) {
		for _, id := range idsIn(strings.Join(m[1:], " ")) {
			if told[id] = true; recorded[id] != "none" && m[1] != "" { // a sentence can also tell the history of an answer
				t.Errorf("%s has only an earlier answer of %s, want %s:\n%s", output, id, recorded[id], text)
			}
		}
	}
	for kind, pattern := range sentenceKinds {
		for _, m := range pattern.FindAllStringSubmatch(text, -1) {
			for _, id := range idsIn(strings.Join(m[1:], " ")) {
				isOfFirstStage := strings.Contains(m[0], "“first”") // the second can ask the party again
				if told[id] = true; kind != want[id] && (kind != "silent" || recorded[id] != "silent" && !isOfFirstStage) {
					t.Errorf("%s has %s as %s, want %s:\n%s", output, id, kind, want[id], text)
				}
			}
		}
	}
	return told
}

func saysFaultDecided(ending string) bool {
	return withoutFaults.MatchString(ending)
}

var withoutFaults = regexp.MustCompile(`Without [a-z ]+(?:\d+(?:(?:,| and) [a-z ]*\d+)*)?, (?:the plan|the agreement|different terms|v\d) would[^.]*`)

// checkSentences checks that a text gives no party another answer, and gives one to each party of the last stage.
func checkSentences(t *testing.T, output, text string, v *terms.PlanView, want, recorded answers) {
	t.Helper()
	told := checkNoOtherAnswer(t, output, text, want, recorded)
	for _, id := range slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Abstain, v.Tally.Absent) {
		if !told[id] {
			t.Errorf("%s does not tell the answer of %s:\n%s", output, id, text)
		}
	}
	state := strings.ToUpper(string(v.Outcome))
	if heading, _, _ := strings.Cut(strings.TrimSpace(text), "\n"); !strings.Contains(strings.Replace(heading, "IN FORCE", "ADOPTED", 1), state) {
		t.Errorf("%s begins with %q, want %s", output, heading, state)
	}
}

var cardKinds = map[string]string{"consented": "consented", "consented conditionally": "on-condition", "objected": "objected", "vetoed": "vetoed", "abstained": "abstained",
	"silent, counted as consent": "silent", "not counted due to a fault": "kept-out", "no vote recorded": "none",
	"no vote recorded yet": "none", "holds back consent": "none", "stage not reached": "none",
	"consented after the vote": "none", "voted too late": "none", "vote not counted": "none",
	"refused: old version": "none", "vote delayed by a fault": "none", "vote recorded too late": "none"}

var hypothetical = regexp.MustCompile(`(?i)\bwould\b|no known|unknown`)

var (
	namesFault     = regexp.MustCompile(`(?i)crash|partition`)
	becauseOfFault = regexp.MustCompile(`s: truce [^;]*(?:,|adopted|terms|text|bound) because [^;]*(?:crash|partition)`)
)

var namesLostAnswer = regexp.MustCompile(`(kept|held up) \S+ (veto|objection|consent)`)

// checkTop checks all moments of a page for guesses, and the last for its answers and its outcome. It returns that moment.
func checkTop(t *testing.T, output string, moments []recap.Moment, v *terms.PlanView, want answers) recap.Moment {
	t.Helper()
	for _, m := range moments {
		all := fmt.Sprint(m.Badge, m.Headline, m.Reason, m.Parties)
		if hypothetical.MatchString(withoutFaults.ReplaceAllString(eitherWay.ReplaceAllString(all, ""), "")) {
			t.Errorf("%s words a record as a hypothesis: %s", output, all)
		}
	}
	last := moments[len(moments)-1]
	for _, p := range last.Parties {
		if cardKinds[p.Word] != want[p.ID] {
			t.Errorf("%s has %q on the card of %s, want %s", output, p.Word, p.ID, want[p.ID])
		}
	}
	inHeadline := v.Outcome == terms.Open || strings.HasPrefix(strings.ToLower(last.Headline), string(v.Outcome))
	if !inHeadline || !strings.HasPrefix(strings.ToLower(last.Badge), string(v.Outcome)) || v.Outcome != terms.Open && len(last.Parties) != len(want) {
		t.Errorf("%s ends with %s, %q and %d cards, but the plan is %s", output, last.Badge, last.Headline, len(last.Parties), v.Outcome)
	}
	return last
}

func pageMoments(t *testing.T, r *sim.Report, party string) []recap.Moment {
	t.Helper()
	return pagePlans[recap.Moment](t, r, party)
}

// pagePlans decodes the states of the plans on the page of a run.
func pagePlans[T any](t *testing.T, r *sim.Report, party string) []T {
	t.Helper()
	var html strings.Builder
	if err := page.Write(&html, "", &page.Run{Run: &trace.Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}, For: party}); err != nil {
		t.Fatal(err)
	}
	_, data, _ := strings.Cut(html.String(), `id="data"`)
	data, _, _ = strings.Cut(data[strings.Index(data, ">")+1:], "</script>")
	return fromJSON[struct {
		Runs []struct{ Plans []T }
	}](t, data).Runs[0].Plans
}

func liveMoments(t *testing.T, r *sim.Report) (all []recap.Moment) {
	t.Helper()
	live := page.NewLive(&r.Scenario.Charter)
	for i := range r.Record {
		live.Move(&r.Record[i])
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel() // so the stream ends after its first event, which has everything so far
	stream := httptest.NewRecorder()
	live.Handler().ServeHTTP(stream, httptest.NewRequestWithContext(ended, "GET", "/events?film=1", nil))
	_, data, _ := strings.Cut(stream.Body.String(), "data: ")
	for _, part := range fromJSON[[]struct{ Plans []recap.Moment }](t, data) {
		all = append(all, part.Plans...)
	}
	return all
}

var eitherWay = regexp.MustCompile(`The plan fails either way: [^.]*|the outcome would be the same|but without [a-z, ]+ would have counted for version`)

var voteRow = regexp.MustCompile(`(?m)^(Kyiv|Moscow|Paris) +(consent|veto|object|abstain|conditional|none)\b(.*)`)

// checkVoteTable checks the outcome and the table of votes that a cluster prints for a plan.
func checkVoteTable(t *testing.T, output, text string, v *terms.PlanView, want answers) {
	t.Helper()
	cells := map[string]string{"consented": "consent", "vetoed": "veto", "objected": "object", "abstained": "abstain",
		"on-condition": "conditional", "none": "none", "silent": "none"}
	rows := map[string]int{}
	for _, m := range voteRow.FindAllStringSubmatch(text, -1) {
		id := strings.ToLower(m[1])
		rows[id]++
		if m[2] != cells[want[id]] || want[id] == "silent" && !strings.Contains(m[3], "silence counted as consent") {
			t.Errorf("%s has the row %q, want %s:\n%s", output, m[0], want[id], text)
		}
	}
	for _, id := range slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Abstain, v.Tally.Absent) {
		if rows[id] != 1 {
			t.Errorf("%s has %d rows for %s, want 1:\n%s", output, rows[id], id, text)
		}
	}
	if !strings.Contains(text, ": "+strings.ToUpper(string(v.Outcome))) {
		t.Errorf("%s lacks the outcome %s:\n%s", output, v.Outcome, text)
	}
}
