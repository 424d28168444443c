package briefing

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestSayLess checks files on which a briefing once misled. Their first lines say what it must
// have, and after ! what it must not.
func TestSayLess(t *testing.T) {
	files, _ := filepath.Glob("testdata/say-less/*.yaml")
	if len(files) == 0 {
		t.Fatal("no cases")
	}
	for _, file := range files {
		src, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var phrases []string
		for line := range strings.Lines(string(src)) {
			if phrase, is := strings.CutPrefix(line, "# want: "); is {
				phrases = append(phrases, strings.TrimSpace(phrase))
			}
		}
		check(t, file, markdown(t, parse(t, string(src)), Options{}), phrases...)
	}
}

// talksOf returns a file in which North and South, and Isle if it is given, vote on two articles.
func talksOf(capitals, rule, rest string) string {
	return "scenario: s\ncapitals: {envoy: {role: mediator}, " + capitals + "}\n" +
		"terms: {guns: {title: 1. Guns, quantity: 0..100, step: 5}, watch: {title: 2. Watch, choice: [un, joint, none]}}\n" +
		"procedures: {signing: {stages: [{members: [north, south" + terse.Only(strings.Contains(capitals, "isle"), ", isle") + "], window: 5d, rule: " + rule + "}]}}\n" + rest
}

const (
	twoPapers = "plans: {a: {terms: {guns: 10, watch: un}}, b: {terms: {guns: 95, watch: none}}}\nscript:\n  - {at: 0h, propose: a, by: north}\n  - {at: 0h, propose: b, by: south}\n"
	oneDraft  = "plans: {a: {terms: {guns: 10, watch: un}}}\nscript:\n  - {at: 0h, propose: a, by: envoy}\n"
	apart     = `north: {policy: {red_lines: [{guns: "> 40"}, {watch: [joint, none]}]}}, south: {policy: {red_lines: [{watch: un}], unsure: {red_lines: [{guns: "< 70"}]}}}`
)

func TestWhatCouldPass(t *testing.T) {
	for name, c := range map[string][]string{
		"the near edge": {talksOf(apart, "unanimous", twoPapers), "| South (unsure) | **40** |", "The gap: 40 to 70. Both could move into it.", "| North | **70** |"},
		"one step is one concession": {talksOf("north: {policy: {red_lines: [{watch: un}], needs: [{watch: none}]}}, south: {policy: {red_lines: [{watch: none}], needs: [{watch: un}]}}", "unanimous", oneDraft),
			"A deal needs one concession."},
		"no limits": {talksOf("north: {policy: {}}, south: {policy: {}}", "unanimous", twoPapers), "# The plans differ on 2 of 2 terms. No limit is recorded.", "| Term | North | South |", "!would be adopted"},
		"its own paper says otherwise": {talksOf(`north: {policy: {red_lines: [{guns: "> 40"}]}}, south: {policy: {red_lines: [{watch: joint}]}}`, "unanimous", twoPapers),
			"# A deal exists within these limits.", "| a | nothing | South |", "| b | 1 Guns: 40 or less · one change |"},
		"a tie": {talksOf("north: {policy: {red_lines: [{watch: un}]}}, south: {policy: {red_lines: [{guns: 10}]}}, isle: {policy: consent}", "{yes: 2}", oneDraft), "Several deals are equally close", "| 2 Watch | un | **joint or none, or keep un**", "| 1 Guns | 10 |"},
		"a late yes": {talksOf("north: {}, south: {}", "unanimous", oneDraft+"  - {at: 1d, consent: a, by: north}\n  - {at: 7d, consent: a, by: south}\n"),
			"# “a” has lapsed.", "South consented on day 8, three days late (votes were due by day 5).", "!No vote", "!did not vote"},
		"a policy was first": {talksOf("north: {policy: consent}, south: {policy: consent}", "unanimous", oneDraft+"  - {at: 1d, object: a, citing: watch, by: south}\n"),
			"South objected on day 2", "Rejected on day 6.", "!They have a deal", "!# “a” would be adopted"},
		"a lifted objection": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {}", "unanimous", oneDraft+"  - {at: 1d, object: a, citing: watch, by: south}\n  - {at: 2d, lift: a, by: south}\n"),
			"!No deal exists"},
		"an unsure limit beside a firm one": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: {needs: [{watch: none}]}}, isle: {policy: {unsure: {needs: [{watch: none}]}}}", "unanimous", oneDraft),
			"A deal needs one concession.", "!Must Isle"},
		"an unsure limit beside another clash": {talksOf(apart, "unanimous", twoPapers), "Must South refuse"},
		"a trade is not met by a gap": {talksOf("north: {policy: {needs: [{guns: 10}], red_lines: [{guns: 10, watch: [joint, none]}]}}, south: {policy: {red_lines: [{watch: un}]}}", "unanimous", oneDraft),
			"A deal needs one concession.", "!leaves out"},
		"no article is cited": {talksOf("north: {}, south: {}", "unanimous", oneDraft+"  - {at: 1d, object: a, by: south}\n"), "It is not known what must change.", "The terms, not agreed", "!change away"},
	} {
		check(t, name, markdown(t, parse(t, c[0]), Options{}), c[1:]...)
	}
}

func TestAPartysVersion(t *testing.T) {
	s := parse(t, talksOf("north: {policy: {red_lines: [{watch: un}], unsure: {red_lines: [{watch: none}]}}}, south: {}", "unanimous", strings.Replace(twoPapers, "by: north", "by: envoy", 1)))
	check(t, "one row", markdown(t, s, Options{Reader: "north"}), "As we understand your position", "| Refuses “un or none” | ✕ outside: un | ✕ outside: none |", "!within:")

	s = parse(t, talksOf("north: {}, south: {policy: {red_lines: [{watch: un}]}}, isle: {}", "{yes: 2, no_objection_from: south}, decides: at-close", oneDraft+"  - {at: 1d, consent: a, by: [north, isle]}\n"))
	b, err := Write(t.Context(), s, Options{Reader: "south"})
	if err != nil {
		t.Fatal(err)
	}
	check(t, "the version", b.Markdown(), "This counts only the moves that were made.", "!vetoed")
	check(t, "the warning", fmt.Sprint(b.Notes), "“a” is in force. With all policies, it would be vetoed.")
}

func TestACapitalThatConsentsIsNoAuthor(t *testing.T) {
	for _, working := range []string{"false", "true"} {
		s := parse(t, "capitals: [north, south, isle]\n"+
			"plans: {truce: {working: "+working+", terms: {zone: 10 km (fallback 1717)}}}\n"+
			"script: [{propose: truce, by: [north, south]}]\n")
		check(t, "the author's copy", markdown(t, s, Options{Reader: "north"}), "1717")
		check(t, "South's copy", markdown(t, s, Options{Reader: "south"}), "!1717")
	}
}

func TestAWithheldTextIsNoOtherOutcome(t *testing.T) {
	for _, plan := range []string{
		"terms: {watch: un, zone: 10 km (fallback 17)}",
		"terms: {watch: un, fallback: 17 km}",
		"terms: {watch: un}, title: Fallback plan",
	} {
		for isle, want := range map[string]string{"": "!differs", "policy: {red_lines: [{watch: un}]}": "it would be vetoed"} {
			s := parse(t, "capitals: {north: {}, south: {}, isle: {"+isle+"}}\n"+
				"procedure: {rule: {yes: 2, no_objection_from: isle}, decides: at-close, window: 5d}\n"+
				"plans: {truce: {"+plan+"}}\nscript: [{propose: truce, by: north}, {consent: truce, by: south}]\n")
			b, err := Write(t.Context(), s, Options{Reader: "south"})
			if err != nil {
				t.Fatal(err)
			}
			check(t, plan, fmt.Sprint(b.Notes), want)
		}
	}
}

func TestAMovedBoundIsOneLine(t *testing.T) {
	old := talksOf(apart, "unanimous", twoPapers)
	changes, err := Since(t.Context(), parse(t, old), parse(t, strings.Replace(old, `"> 40"`, `">= 65"`, 1)))
	if err != nil || len(changes) != 1 || changes[0].Text != "North takes up to 60 (was 40) in term 1 (Guns)." {
		t.Errorf("got %v, %v", changes, err)
	}
}

// TestTheLibraryDoesNotMislead has sentences of the library's briefings that a reader once took wrongly.
func TestTheLibraryDoesNotMislead(t *testing.T) {
	const warning = "some or all of this scenario is assumed or invented"
	for id, phrases := range map[string][]string{
		"oval-office-rift":      {warning, "About this scenario"},
		"colombia-2016":         {"Hypothetical: the agreement itself sets no later date"},
		"gaza-phases-2025":      {"It could not start as scheduled on 19 January 2025, 06:30"},
		"lebanon-2024":          {"counted as late on 26 January 2025 and 19 February 2025"},
		"the-council":           {"outside the limits of Cedar", "!outvoted"},
		"security-council-vote": {"!an earlier version", "!Seoul on one term"},
		"minsk-2015":            {"only if “Local elections are held” is done", "10 April 2015: OSCE", "We cannot verify the pull-back"},
		"temporary-pause":       {"so each accusation counts as one", "the agreement ends after two violations"},
		"energy-2025":           {"Expired on 18 April 2025", "!as agreed"},
		"eu-council-vote":       {"!They have a deal", "a real one also binds those who were outvoted"},
		"minerals-and-backstop": {"accepts if “The security guarantee” is adopted"},
		"washington-august": {"3 September 2025, two days late", "!The plans differ", "!consents to no text", "Its terms require that “A meeting of all three”",
			"it would lapse too, with no vote in time from Moscow.", "!This assumes consent from Moscow"},
		"points-28": {warning, "The sources below do not show the European version"},
	} {
		check(t, id, markdown(t, load(t, id), Options{}), phrases...)
	}
	check(t, "for all", markdown(t, load(t, "oval-office-rift"), Options{Reader: model.Everyone}), warning, "!About this scenario")
}

func TestWhatIsOnlyAssumed(t *testing.T) {
	positions := strings.ReplaceAll(twoPapers, "{terms:", "{working: true, terms:")
	check(t, "a position", markdown(t, parse(t, talksOf(apart, "unanimous", positions)), Options{}), "| assumed position |", "!it proposed this", "!own paper")
	unsure := talksOf("north: {policy: consent}, south: {policy: {unsure: {red_lines: [{watch: un}]}}}", "unanimous", oneDraft)
	check(t, "an unsure limit", markdown(t, parse(t, unsure), Options{}), "? may refuse term 2", "!would refuse")
}

func TestARowShowsWhoCanSettleAClashAlone(t *testing.T) {
	const limits = `north: {policy: {red_lines: [{guns: "< 25"}], unsure: {red_lines: [{watch: joint}]}}}, isle: {policy: {red_lines: [{guns: "< 35"}]}}, ` +
		`south: {policy: {red_lines: [{guns: ">= 35"}, {guns: ">= 20", watch: un}, {watch: un}], needs: [{watch: joint}]}}`
	src := strings.Replace(talksOf(limits, "unanimous", oneDraft), "[un, joint, none]", "[un, joint]", 1)
	check(t, "one party alone", markdown(t, parse(t, src), Options{}), "| South | **1 Guns: 35; 2 Watch: un**")
}

func TestTheAnswerForAPlanIsThatForItsRivals(t *testing.T) {
	talks, err := Play(t.Context(), parse(t, talksOf(`north: {policy: {red_lines: [{guns: "> 40"}]}}, south: {policy: {red_lines: [{watch: joint}]}}`, "unanimous", twoPapers)))
	if err != nil {
		t.Fatal(err)
	}
	lines := talks.Summary("b").Lines
	check(t, "the lines", fmt.Sprint(lines), "A deal exists within these limits.", "in “a”: nothing. Ask South.", "in “b”: 1 Guns: 40 or less (one change).")
}

func TestACutSearchClaimsLess(t *testing.T) {
	talks, err := Play(t.Context(), parse(t, string(grown.Assembly{Articles: 12, Parties: 27, Yes: 14}.Scenario())))
	if err != nil {
		t.Fatal(err)
	}
	a := talks.Answer(talks.s.Plans[0].ID)
	check(t, "the board", a.Headline+" "+a.lead(), "No deal was found within these limits. A deal needs at most ")
}

func TestALimitOutlastsItsArticle(t *testing.T) {
	check(t, "one-month-truce", markdown(t, load(t, "one-month-truce"), Options{}), "Other assumed limits", "| Paris | refuses “No attacks along the front line: yes” |")
}
