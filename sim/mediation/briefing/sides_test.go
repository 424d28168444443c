package briefing

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
)

// swapper exchanges each pair of words, with a capital letter or without.
func swapper(pairs ...string) func(string) string {
	other := map[string]string{}
	for i, word := range pairs {
		other[word] = pairs[i^1]
		other[strings.ToUpper(word[:1])+word[1:]] = strings.ToUpper(pairs[i^1][:1]) + pairs[i^1][1:]
	}
	words := regexp.MustCompile(`\pL+`)
	return func(s string) string {
		return words.ReplaceAllStringFunc(s, func(word string) string {
			if swapped, has := other[word]; has {
				return swapped
			}
			return word
		})
	}
}

var (
	// mirror exchanges two parties, with their papers, their articles and their values.
	mirror = swapper("ash", "elm", "alpha", "bravo", "east", "west", "ridge", "river")
	// rename reverses the alphabetical order of the parties and of the papers.
	rename = swapper("ash", "yew", "elm", "vine", "fir", "teak", "oak", "pine", "alpha", "zulu", "bravo", "xray", "chair", "yoke")
)

// randomTalks returns a file with a draft, rival papers or assumed positions. If mirrored is true, it
// is its own mirror image. Else it also has numbers and a fourth party.
func randomTalks(seed uint64, mirrored bool) string {
	r := rand.New(rand.NewPCG(seed, 65))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	articles, parties := []string{"east", "west", "line"}, []string{"ash", "elm", "fir", "oak"}[:2+r.IntN(2)]
	if !mirrored {
		articles, parties = append(articles, "guns"), []string{"ash", "elm", "fir", "oak"}[:2+r.IntN(3)]
	}
	value := func() string { return one("ridge", "river", "road") }
	test := func() string {
		if article := one(articles...); article != "guns" {
			return article + ": " + value()
		}
		return "guns: " + one(`"> 40"`, `"< 70"`, `"<= 20"`)
	}
	limit := func() string { return "{" + one(test(), test(), test(), "east: "+value()+", line: "+value()) + "}" }
	policy := func() string {
		return one("{}", "{policy: consent}", "{policy: {red_lines: ["+limit()+"]}}", "{policy: {red_lines: ["+limit()+", "+limit()+"], accepts: [{"+test()+"}]}}",
			"{policy: {needs: ["+limit()+", "+limit()+"]}}", "{policy: {needs: ["+limit()+"], unsure: {red_lines: ["+limit()+"]}}}", "{policy: {needs: [{east: ridge}, {west: ridge}, {line: ridge}]}}",
			"{policy: {}, scores: {line: {"+value()+": 6}, east: {"+value()+": 3}}, walk_away: "+one("3", "6", "9")+"}")
	}
	// both returns a line about Ash, and one about Elm.
	both := func(line func() string) string {
		x := line()
		if mirrored {
			return x + mirror(x)
		}
		return x + swapper("ash", "elm", "alpha", "bravo")(line())
	}
	guns := func() string { return terse.Only(!mirrored, ", guns: "+one("10", "50", "95")) }

	b := "scenario: s\nhorizon: 30d\ncapitals:\n  envoy: {role: mediator}\n" + both(func() string { return "  ash: " + policy() + "\n" })
	for _, id := range parties[2:] {
		if mirrored {
			b += "  " + id + ": " + one("{policy: consent}", "{policy: {red_lines: [{line: road}]}}", "{policy: {red_lines: [{east: road, west: road}]}}") + "\n"
		} else {
			b += "  " + id + ": " + policy() + "\n"
		}
	}
	b += "terms:\n  guns: {title: Guns, quantity: 0..100, step: 5}\n"
	for _, id := range articles[:3] {
		b += "  " + id + ": {title: " + strings.ToUpper(id[:1]) + id[1:] + ", choice: {ridge: Ridge, river: River, road: Road}}\n"
	}
	b += "procedures: {talks: {stages: [{members: [" + strings.Join(parties, ", ") + "], window: 6d, decides: at-close, rule: " + one("unanimous", "unanimous", fmt.Sprintf("{yes: %d}", len(parties)-1)) + "}]}}\nplans:\n"
	script, kind := "script:\n", one("draft", "papers", "papers", "positions", "all")
	if kind == "draft" || kind == "all" {
		east := value()
		b += "  chair: {title: Chair, terms: {east: " + east + ", west: " + mirror(east) + ", line: road" + guns() + "}}\n"
		script += "  - {at: 0h, propose: chair, by: envoy}\n"
	}
	if kind != "draft" {
		b += both(func() string {
			return "  alpha: {title: Alpha, " + terse.Only(kind == "positions", "working: true, ") + "terms: {east: " + value() + ", west: " + value() + ", line: " + value() + guns() + "}}\n"
		})
		script += both(func() string { return "  - {at: 0h, propose: alpha, by: ash}\n" })
	}
	if plan := map[string]string{"draft": "chair", "papers": "bravo", "all": one("chair", "bravo")}[kind]; plan != "" && r.IntN(2) == 0 {
		script += both(func() string {
			return "  - {at: 1d, " + one("consent: "+plan, "object: "+plan, "object: "+plan+", citing: "+one(articles...)) + ", by: ash}\n"
		})
	}
	return b + script
}

var (
	wordsOf     = regexp.MustCompile(`[\pL\d]+`)
	paperLetter = regexp.MustCompile(`\b[A-C]\b`)
	sentenceEnd = regexp.MustCompile(`[.;] |concessions: `)
	partyName   = regexp.MustCompile(`Ash|Elm|Fir|Oak|Yew|Vine|Teak|Pine`)
)

// statements returns what a briefing and the summary of analyze say: each sentence, and each cell with the title of its row and
// the head of its column. The order of names in a list, of rows and of columns does not count.
func statements(t *testing.T, s *model.Scenario, words func(string) string) (all []string) {
	t.Helper()
	b, err := Write(t.Context(), s, Options{})
	if err != nil {
		t.Fatal(err)
	}
	bag := func(s string) string {
		found := wordsOf.FindAllString(strings.ToLower(words(paperLetter.ReplaceAllString(s, "A"))), -1)
		return strings.Join(slices.Sorted(slices.Values(found)), " ")
	}
	plain := func(x doc.Text) string {
		return strings.Join(terse.Each(x, func(s doc.Span) string { return s.Words }), " ")
	}
	say := func(s string) { all = append(all, terse.Each(sentenceEnd.Split(s, -1), bag)...) }
	for _, block := range slices.Concat(b.Parts...) {
		switch x := block.(type) {
		case doc.Paragraph:
			if x.Kind == doc.Headline && partyName.MatchString(plain(x.Text)) {
				t.Errorf("the headline names a party: %s", plain(x.Text))
			}
			say(plain(x.Text))
		case doc.List:
			for _, item := range x {
				say(item)
			}
		case *doc.Table:
			for _, g := range x.Groups {
				for _, row := range g.Rows {
					var cells []string
					for i, cell := range row {
						cells = append(cells, bag(x.Head[i+1])+"="+bag(plain(cell)))
					}
					all = append(all, bag(plain(g.Title))+": "+strings.Join(slices.Sorted(slices.Values(cells)), " | "))
				}
			}
		}
	}
	talks, err := Play(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	summaries, _ := talks.Summaries(t.Context(), "")
	for _, summary := range summaries {
		for _, line := range summary.Lines {
			all = append(all, bag(line.Text))
		}
	}
	return slices.Sorted(slices.Values(all))
}

// eachTalks calls test for valid random files.
func eachTalks(t *testing.T, mirrored bool, test func(src string, s *model.Scenario) (got, want []string)) {
	failed := 0
	for seed, valid := uint64(0), uint64(0); valid < seeds() && failed < 3; seed++ {
		src := randomTalks(seed, mirrored)
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(src)))
		if err != nil && seed > 20+2*valid { // the parser refuses limits that contradict each other
			t.Fatalf("only %d of %d files are valid: %v", valid, seed, err)
		} else if err != nil {
			continue
		}
		valid++
		if got, want := test(src, s); !slices.Equal(got, want) {
			without := func(a, b []string) string {
				return strings.Join(terse.Filter(a, func(x string) bool { return !slices.Contains(b, x) }), "\n")
			}
			t.Errorf("seed %d: in\n%s\nthese statements\n%s\nbecome\n%s", seed, src, without(want, got), without(got, want))
			failed++
		}
	}
}

func unchanged(s string) string { return s }

func TestRenamingChangesOnlyTheNames(t *testing.T) {
	eachTalks(t, false, func(src string, s *model.Scenario) (got, want []string) {
		return statements(t, parse(t, rename(src)), rename), statements(t, s, unchanged)
	})
}

func TestMirroredPartiesGetMirroredStatements(t *testing.T) {
	eachTalks(t, true, func(_ string, s *model.Scenario) (got, want []string) {
		return statements(t, s, mirror), statements(t, s, unchanged)
	})
}
