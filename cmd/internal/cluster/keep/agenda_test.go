package keep

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var (
	oddNames = []string{"buffer", "Buffer", "Art. 5", "truce.air", "a, b: c #4", "duration", "title", "lasts", "term", "set", "dam", "a", "yes", "null",
		"5", "буфер", "停火", "?!", "safe_road", "safe road", "“zone”", "<<", strings.Repeat("a long sentence ", 15) + "ends"}
	oddValues = []string{"20 km", "20km", "UN", "un", "0600 hours", "1.10", "5,000", "5000", "true", "no", "null", "~", "none", "any", "[a, b]", "{x: 1}",
		"Phase 1: UN", "road #4", `"quoted"`, "it's", "“curly”", "> 5", "at most 10", "a  b", "a\u00a0b", "two\nlines", "e\u0301", "é", `C:\dir`,
		"*star", "&and", "- dash", "50%", "1..9", "وقف\u200c", "🕊", "<b>", "30d", "\u201d", "a – b", "x：y，z"}
)

func openTypist(t testing.TB) *typist {
	const text = "format: 2\ncapitals: [a, b, c]\nprocedure: {rule: unanimous, window: 1d}"
	s := agenda.Found(parsed(t, text), []byte(text))
	y := &typist{s: s, state: terms.New(terms.Options{}), now: s.Charter.Start}
	y.do(terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter})
	return y
}

func drawOffer(random *rand.Rand) terms.Move {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	var text []terms.Setting
	for _, i := range random.Perm(len(oddNames))[:1+random.IntN(3)] {
		text = append(text, terms.Setting{Term: oddNames[i], Value: terms.Choice(pick(oddValues...))})
	}
	verb := pick("propose", "propose", "amend", "amend", "amend", "pledge", "veto", "consent", "consent", "consent", "withdraw")
	m := terms.Move{Capital: pick("a", "b", "c"), Verb: terms.Verb(verb), Plan: pick("dam", "dam", "the road")}
	switch m.Verb {
	case terms.VerbPropose:
		m.Draft = &terms.Draft{Procedure: "talks", Terms: text}
	case terms.VerbAmend:
		m.Set = text
	case terms.VerbPledge:
		m.Plan, m.Term, m.Value = "", text[0].Term, &text[0].Value
	case terms.VerbVeto:
		m.Citing = []string{text[0].Term}
	case terms.VerbConsent:
		m.Version = random.IntN(2) * random.IntN(5)
		if random.IntN(4) == 0 {
			m.If = &terms.Condition{Pledged: text[0].Term, ByAtLeast: 1}
		}
	}
	return m
}

// offersIn returns the words of each move that has counted, by the names of their terms.
func offersIn(record []terms.Entry, charter *terms.Charter) (all []map[string]string) {
	for _, m := range movesIn(record) {
		words := map[string]string{}
		terms.Rewriter{Value: func(term string, v terms.Value) terms.Value {
			words[charter.Term(term).Name()] = v.Choice
			return v
		}}.Move(m)
		all = append(all, words)
	}
	return all
}

// throughBackup returns the state of a node that has read a backup of the record.
func throughBackup(t *testing.T, entries []terms.Entry) *terms.State {
	f := record.NewFSM(record.Options{})
	for i := range entries {
		data, _ := entries[i].Move.AsSubmission().Encode()
		f.Apply(&raft.Log{Index: uint64(i + 1), Data: data})
	}
	var file bytes.Buffer
	_ = f.Backup("a").Write(&file)
	b, err := record.ReadBackup(&file)
	if err != nil {
		t.Fatal(err)
	}
	return b.State
}

// wantOnlyTabled checks that a charter has each value that was offered, once, and no other.
func wantOnlyTabled(t *testing.T, charter *terms.Charter, offers []map[string]string) {
	got, want := map[[2]string]int{}, map[[2]string]int{}
	for _, words := range offers {
		for name, value := range words {
			want[[2]string{name, value}] = 1
		}
	}
	for _, term := range charter.Terms {
		for _, value := range term.Options {
			got[[2]string{term.ID, value}]++
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("the agenda has %v, want %v", got, want)
	}
}

func TestAnyOfferIsKeptWordForWord(t *testing.T) {
	for seed := range depth.Cases(uint64(300)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random, y := rand.New(rand.NewPCG(seed, 2)), openTypist(t)
			for i := range 25 {
				y.now += terms.Instant(7 + 90_000*(random.IntN(12)/11))
				m := drawOffer(random)
				y.do(m)
				if r := y.record[i+1].Result; r.Code == terms.RefusedMalformed {
					t.Fatalf("%+v is refused: %s", m, r.Reason)
				}
			}
			if second := check.Outcomes(y.record, y.state.Plans()); !second.Held { // it knows each other refusal
				t.Error(second.Detail)
			}
			offers, restored := offersIn(y.record, y.state.Charter()), throughBackup(t, y.record)
			wantOnlyTabled(t, restored.Charter(), offers)
			if restored.Hash() != y.state.Hash() {
				t.Error("the backup has another state")
			}
			typed := kept(t, y.record)
			file := parsed(t, typed.Text(false))
			run := played(t, file, sim.Direct)
			if got := offersIn(run.Record, &file.Charter); !reflect.DeepEqual(got, offers) {
				t.Errorf("the kept file offers\n%q, want\n%q\n%s", got, offers, typed.Text(false))
			}
			if d := typed.Difference(run.Plans); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestWhatAllCapitalsGetOfAnOpenAgenda(t *testing.T) {
	const text = `format: 2 # secret
capitals: {a: {brief: secret, policy: {red_lines: {buffer: "> 7319 km"}}}, b: {}}
procedure: {rule: unanimous}
plans:
  truce: {terms: {buffer: 20km, length: 30d, Who watches: UN, troops: 500 men, air: true}, lasts: length, requires: {troops: ">= 100"}}
  fallback: {working: true, terms: {Who watches: secret friends}}
script: [{at: 1d, amend: truce, by: a, set: {Who watches: secret, troops: 7319 men, secret: 1}}]`
	founded := agenda.Found(parsed(t, text), []byte(text))
	public, plans := Public(founded)
	if all := fmt.Sprint(public, founded.Charter); strings.Contains(all, "secret") || strings.Contains(all, "7319") || len(plans) != 1 {
		t.Errorf("all capitals get %s", all)
	}
	if c := &founded.Charter; len(c.Terms) != 2 || c.Term("troops").Fault(terms.Quantity(terms.Int(1e9))) != "" {
		t.Errorf("the charter has the terms %+v, want length and troops, without bounds", c.Terms)
	}
	want := founded.Plans[0].Draft
	if got := fmt.Sprint(want.Terms); got != "[{buffer 20km} {length 30d} {Who watches UN} {troops 500} {air yes}]" {
		t.Errorf("the text is %s", got)
	}
	if got := agenda.Under(&founded.Charter, parsed(t, public), []byte(public)).Plans[0].Draft; !reflect.DeepEqual(got, want) {
		t.Errorf("a capital proposes %+v, want %+v", got, want)
	}
	if got := agenda.Uncomputable(&openTypist(t).s.Charter, want); got != "troops" || agenda.Uncomputable(&founded.Charter, want) != "" {
		t.Errorf("got %q, want that only another agenda cannot compare troops", got)
	}
}

// wantSamePlans checks that a capital's own folder gives the plans of the whole file.
func wantSamePlans(t *testing.T, s *model.Scenario, text []byte) {
	founded := agenda.Found(s, text)
	public, _ := Public(founded)
	own := agenda.Under(&founded.Charter, parsed(t, public), []byte(public))
	for _, p := range founded.Plans {
		if got := own.Plan(p.ID); !p.Working && (got == nil || !reflect.DeepEqual(got.Draft, p.Draft)) {
			t.Errorf("a capital has the plan %+v, want %+v", got, p)
		}
	}
}

func TestAnAnswerDoesNotGoToALostAmendment(t *testing.T) {
	y := newTypist(t)
	y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam", NoConsent: true})
	y.now += 60
	y.do(terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "dam", Version: 1})
	amendment := terms.Move{Capital: "c", Verb: terms.VerbAmend, Plan: "dam", Drop: []string{"flow"}}
	y.do(amendment)
	text := kept(t, y.record, notes.Note{Length: 2, Move: &amendment, Down: []string{"c"}}).Text(false)
	if !strings.Contains(text, "by: b, version: 1") {
		t.Errorf("the consent names no version:\n%s", text)
	}
	for _, item := range played(t, parsed(t, text), sim.Virtual).Timeline {
		if item.Move != nil && item.Capital == "b" && item.Move.Early {
			t.Error("the consent is told as too early")
		}
	}
}
