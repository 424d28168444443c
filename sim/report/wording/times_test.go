package wording_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const realCapitals = "New Delhi|Sana'a|Türkiye|Київ|Addis Ababa|Abu Dhabi|Buenos Aires|Kuala Lumpur|Phnom Penh|" +
	"N'Djamena|Nukuʻalofa|Port-au-Prince|Port of Spain|St. John's|St. George’s|São Tomé|San José|Bogotá|Brasília|" +
	"Asunción|Reykjavík|Chișinău|Lomé|Yaoundé|Malé|Hà Nội|Washington, D.C.|Mexico City|La Paz|The Hague|Cape Town|" +
	"Andorra la Vella|Bandar Seri Begawan|Santo Domingo|San Salvador|Port Moresby|Porto-Novo|Nay Pyi Taw|Москва|Αθήνα|" +
	"北京|東京|서울|नई दिल्ली|القاهرة|أبو ظبي|تهران|თბილისი|Երևան|አዲስ አበባ|กรุงเทพมหานคร|Bakı|Tórshavn|Port Vila|" +
	"Panama City|Kuwait City|Vatican City|Oslo|Juba|Dili"

func TestPrintedNamesAndDaysCanBeTyped(t *testing.T) {
	names := strings.Split(realCapitals, "|")
	for seed := range depth.Cases(200) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		pick := func(all ...string) string { return all[random.IntN(len(all))] }
		name := names[seed%len(names)]
		head := pick("", "format: 2\n") + pick("", "start: 2015-02-12\n", "start: 2025-03-02 15:00\n") +
			pick("", "zone: '+05:30'\n", "zone: '-08:00'\n") +
			fmt.Sprintf("capitals: [%q, isle]\nprocedure: {rule: unanimous}\n", name) +
			fmt.Sprintf("plans: {%s: {terms: {buffer: 1 km}}}\n", pick("Minsk II", "Sana'a deal", "truce"))
		parse := func(script string) *model.Scenario {
			s, err := scenarios.Parse("", []byte(head+script))
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			return s
		}
		s := parse("")
		w, capital, plan := wording.WordsIn(s), s.Charter.Capitals[0].ID, s.Plans[0].ID
		if capital != name && w.Name(capital) != name || strings.ContainsAny(capital, " '/,") {
			t.Errorf("seed %d: %s has the id %s, and is shown as %s", seed, name, capital, w.Name(capital))
		}
		since := terms.Duration(random.IntN(200)) * 3 * terms.Hour
		at := s.Start.Add(since)
		day := fmt.Sprint("day ", w.Day(at), s.Charter.Zone.Time(at).Format(" 15:04"))
		for _, typed := range []string{day, s.WriteTimeAs(model.AsDay, since), s.WriteTimeAs(model.AsDate, since)} {
			verb := pick("propose", "object", "veto", "consent", "withdraw", "denounce", "extend", "against: isle, report")
			got := parse(fmt.Sprintf("script: [{at: %s, %s: %q, by: %q}]", typed, verb, w.Title(plan), w.Name(capital)))
			if step := got.Script[0]; step.At.Min != since || step.By[0] != capital || step.Move.Plan != plan {
				t.Errorf("seed %d: %s by %s is read as %s", seed, typed, name, step.Text)
			}
			if when, _, err := w.ReadTime(typed); when != at || got.Notation != scenarios.NotationOf(typed) {
				t.Errorf("seed %d: --when %s is %v, %v, in notation %d", seed, typed, when, err, got.Notation)
			}
		}
	}
}

func TestTimesShowSecondsExactlyIfTheFileUsesThem(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b, c]\n"
	random := rand.New(rand.NewPCG(1, 0))
	for _, x := range []struct {
		line           string
		isScenarioTime bool
	}{
		{"script: [{at: 1h%ds, crash: a}]", true},
		{"script: [{at: 1h..2h%ds, crash: a}]", true},
		{"script: [{at: 'day 2 10:00:%02d', crash: a}]", true},
		{"script: [{at: 1h, crash: a, for: 1h%ds}]", true},
		{"script: [{at: 1h, crash: a, until: 2h%ds}]", true},
		{"expect: [{at: 1h%ds, leader: a}]", true},
		{"procedure: {rule: unanimous, window: 1h%ds}", true},
		{"start: 2025-03-02 10:00:%02d", true},
		{"script: [{at: 1h, slow: a, by: 1m%ds}]", false},
		{"talk: 1h%ds", false},
	} {
		for _, seconds := range []int{0, 1 + random.IntN(59)} {
			line := fmt.Sprintf(x.line, seconds)
			s, err := scenarios.Parse("", []byte(head+line))
			if err != nil {
				t.Fatal(err)
			}
			at := s.Start.Add(terms.Day + terms.Duration(random.IntN(1e6)))
			want := at
			if seconds == 0 || !x.isScenarioTime {
				want -= at % 60
			}
			w := wording.WordsIn(s)
			for _, shown := range []string{w.When(at), fmt.Sprintf("Day %d · %s", w.Day(at), w.Clock(at))} {
				if got, _, err := w.ReadTime(shown); got != want {
					t.Errorf("%s: %q is read as %v (%v), want %v", line, shown, got, err, want)
				}
			}
		}
	}
}
