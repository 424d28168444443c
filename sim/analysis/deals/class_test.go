package deals

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// TestClassNotes checks the table "What is possible" in the teacher's notes on each class scenario.
func TestClassNotes(t *testing.T) {
	for _, id := range scenarios.ForClass() {
		file, src, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, src)
		if err != nil {
			t.Fatal(err)
		}
		notes := scenarios.Notes(id)
		for _, row := range notesTable(t, s) {
			if !strings.Contains(notes, row+"\n") {
				t.Errorf("%s.md does not have this line:\n%s", id, row)
			}
		}
	}
}

// notesTable returns the rows that the table "What is possible" must have.
func notesTable(t *testing.T, s *model.Scenario) []string {
	words, brute := wording.WordsIn(s), newBruteForce(s, func(string) bool { return false })
	all := brute.deals
	proc := s.Charter.Procedure(s.Plans[0].Draft.Procedure)
	ballot, err := s.Charter.StageBallot(proc, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	accepted, passing := 0, 0
	for _, text := range all {
		positions, consents := make([]terms.Position, len(s.Parties)), 0
		for i := range s.Parties { // the voters of the ballot have the same order; this is checked below
			if positions[i], _ = brute.answerOf(&s.Parties[i], text); positions[i] == terms.Consent {
				consents++
			}
		}
		if consents == len(s.Parties) {
			accepted++
		}
		if ballot.Wins(positions) {
			passing++
		}
	}
	var blockers []string
	for i, v := range ballot.Voters() {
		if v.ID != s.Parties[i].Capital {
			t.Fatalf("%s: the capital %s has different places in the list of voters and in the list of parties", s.ID, v.ID)
		}
		if ballot.Vetoes(i) {
			blockers = append(blockers, words.Name(v.ID))
		}
	}
	who := "nobody"
	if len(blockers) > 0 {
		who = prose.Join(blockers, "and")
	}
	rows := []string{fmt.Sprintf("| Possible deals | %d |", len(all)), fmt.Sprintf("| Deals that pass | %d |", passing),
		fmt.Sprintf("| Deals that everybody accepts | %d |", accepted), fmt.Sprintf("| Who can block a deal alone | %s |", who)}
	r, err := Analyze(context.Background(), s, Options{})
	if errors.Is(err, ErrNoSheets) {
		return rows
	}
	if err != nil {
		t.Fatalf("%s: %v", s.ID, err)
	}
	if len(r.Nash) != 1 {
		t.Fatalf("%s: got %d Nash points, want 1", s.ID, len(r.Nash))
	}
	var text, points []string
	for _, x := range r.Nash[0].Terms {
		text = append(text, words.Terms([]string{x.Term})+" "+strings.ReplaceAll(words.Value(x.Term, x.Value), "\u00a0", " "))
	}
	for i := range s.Parties {
		id := s.Parties[i].Capital
		points = append(points, words.Name(id)+" "+r.Nash[0].Scores[id].String())
	}
	return append(rows, fmt.Sprintf("| Best joint deal (Nash point) | %s |", strings.Join(text, ", ")),
		fmt.Sprintf("| Points for that deal | %s |", strings.Join(points, ", ")))
}
