package page

import (
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// topOf has the top of the page in one line: the badge, the headline, its reason and the cards.
const topOf = `[".outcome", ".parties"].map((x) => document.querySelector(x).innerText).join(" ").replace(/\s+/g, " ")`

// TestPagesOfTheLibraryTellTheRecord reads the top of each page in a browser, beside the JSON of its run.
func TestPagesOfTheLibraryTellTheRecord(t *testing.T) {
	ids := depth.Sample(scenarios.All())
	if testing.Short() {
		ids = []string{"one-month-truce"}
	}
	words := map[string]string{"on-condition": "consented conditionally", "silent": "silent, counted as consent", "kept-out": "not counted due to a fault",
		"none": "(no vote recorded|voted too late|refused: old version|holds back consent|stage not reached|left the talks|expelled)"}
	for _, id := range ids {
		t.Run(id, func(t *testing.T) {
			run := playLibrary(t, id)
			p, w := browser.Open(t, savePage(t, "", run), wide, 900, false), wording.WordsFor(run.Report)
			for _, v := range run.Report.Plans {
				if v.Version == 0 {
					continue
				}
				browser.Eval[int](p, `document.querySelector('.plan-name[data-plan="`+v.ID+`"]')?.click(); 0`)
				browser.Eval[int](p, `document.querySelector(".timeline .unfold").click(); 0`)
				top := browser.Eval[string](p, topOf)
				for _, ofAuthor := range wording.Paragraphs(run.Scenario.About) {
					top = strings.Replace(top, strings.Join(strings.Fields(ofAuthor), " "), "", 1)
				}
				if regexp.MustCompile(`(?i)would (be|expire|refuse|object|accept|lapse|collapse|hold|not)|no known|terms? unknown`).MatchString(top) {
					t.Errorf("%s is worded as a hypothesis: %s", v.ID, top)
				}
				headline := browser.Eval[string](p, textsOf("h1"))
				// Among several plans, the outcome follows the title, or the id if plans share a title.
				for _, name := range []string{w.Title(v.ID), "(" + v.ID + ")"} {
					if _, own, isOneOfSeveral := strings.Cut(headline, name+": "); isOneOfSeveral {
						headline = own
					}
				}
				if !strings.HasPrefix(strings.ToLower(strings.NewReplacer("Still ", "", "Undecided", "open").Replace(headline)), string(v.Outcome)) {
					t.Errorf("%s is %s, but its headline is %q", v.ID, v.Outcome, headline)
				}
				for _, a := range w.Book.Plan(&v).Answers {
					word, differs := words[string(a.Is)]
					if !differs {
						word = string(a.Is)
					}
					if !regexp.MustCompile(regexp.QuoteMeta(w.Name(a.Capital)) + " " + word).MatchString(top) {
						t.Errorf("%s: no row has %s as %s: %s", v.ID, a.Capital, a.Is, top)
					}
				}
			}
		})
	}
}

// TestTheTopOfAPageHidesNothing checks what a reader sees first, where a short telling would be one-sided.
func TestTheTopOfAPageHidesNothing(t *testing.T) {
	const talks = `format: 1
scenario: s
capitals: [london, kyiv, moscow]
terms: {days: {quantity: 1..9}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, silence: consent, window: 2d}]}}
plans: {a: {terms: {days: 2}}, b: {terms: {days: 3}}}
script:
  - {at: 0h, propose: a, by: london}
`
	for _, c := range []struct{ script, want, not string }{
		{"{at: 1h, isolate: moscow}; {at: 2h, veto: a, by: moscow}; {at: 3d, heal: everything}; {at: 4d, propose: b, by: london}",
			"a ! adopted · due to a fault .* a: adopted .* A partition isolated Moscow and kept its veto from counting", "b ! adopted ·"},
		{"{at: 1h, veto: a, by: moscow}; {at: 2h, amend: a, set: {days: 5}, by: london}; {at: 3h, amend: a, set: {days: 2}, by: london}",
			"for Moscow: it had vetoed version 1, which has the same terms.* Moscow silent, counted as consent it had vetoed version 1", " fault"},
		{"{at: 1h, isolate: moscow}; {at: 2h, consent: a, by: moscow}; {at: 3h, veto: a, by: moscow}",
			"kept Moscow's consent and Moscow's veto from counting.* its vote was not recorded in time", "its consent"},
		{"{at: 3d, veto: a, by: moscow}", "for Moscow: its veto came after .* and was refused.* Moscow silent, counted as consent its veto was refused", " fault"},
		{"{at: 1h, crash: [london, moscow]}; {at: 1d, veto: a, by: moscow}",
			"a: undecided .due to a fault.. The crash of .* left the nodes unable to commit.* Kyiv no vote recorded.* Moscow not counted due to a fault", "will"},
		{"{at: 1h, chair: london}; {at: 2h, isolate: london, for: 1h}; {at: 4h, crash: leader}; {at: 5h, crash: london}",
			"a: undecided .due to a fault.. The crash[^.]* left the nodes unable to commit", "will"},
	} {
		run := play(t, "s.yaml", []byte(talks+"  - "+strings.ReplaceAll(c.script, "; ", "\n  - ")+"\n"))
		p := browser.Open(t, savePage(t, "", run), wide, 900, false)
		got := browser.Eval[string](p, `[".plan-list", ".outcome", ".parties", ".reasons"]
			.map((x) => document.querySelector(x).innerText).join(" | ").replace(/\s+/g, " ")`)
		if !regexp.MustCompile(c.want).MatchString(got) || strings.Contains(got, c.not) {
			t.Errorf("%s: the page has %q, want %q and not %q", c.script, got, c.want, c.not)
		}
	}
}

// TestALostVetoStandsInTheHeadline also checks that the row says so from the moment of the veto on.
func TestALostVetoStandsInTheHeadline(t *testing.T) {
	run := play(t, "lost.yaml", []byte(`scenario: lost
capitals: [london, kyiv, moscow]
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, silence: consent, window: 2d}]}}
plans: {truce: {title: Truce}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, isolate: moscow}
  - {at: 1d, veto: truce, by: moscow}
`))
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	for _, c := range []struct{ at, want string }{
		{"", "Adopted. A partition isolated Moscow and kept its veto from counting."},
		{"", "Kyiv silent, counted as consent ! Moscow not counted due to a fault its veto was not recorded in time"},
		{"at=2", "Silence will then count as consent."},
		{"at=2", "London does not vote Kyiv no vote recorded yet Moscow no vote recorded yet"},
		{"at=4", "Kyiv no vote recorded yet ! Moscow vote pending"},
	} {
		// Only the event has the moment, as when the player has overwritten the address before the event arrives.
		newURL := `new URL("#` + c.at + `", location).href`
		browser.Eval[int](p, `dispatchEvent(new HashChangeEvent("hashchange", {newURL: `+newURL+`})); 0`)
		if top := browser.Eval[string](p, topOf); !strings.Contains(top, c.want) {
			t.Errorf("at %q, the page has %q, want %q in it", c.at, top, c.want)
		}
	}
}

func TestTheStoryHasTheTrueTimes(t *testing.T) {
	run := play(t, "s.yaml", []byte(`capitals: [london, kyiv, moscow]
procedure: {rule: unanimous, window: 2d}
plans: {a: {title: Truce}}
script:
  - {at: 0h, propose: a, by: london}
  - {at: 1h, crash: [london, moscow], for: 5d}
  - {at: 1d, veto: a, by: moscow}
`))
	p := browser.Open(t, savePage(t, "", run), wide, 900, false)
	p.Await(`/Moscow's veto.*is queued.*Deadline of day.3, not committed until now/s.test([...document.querySelectorAll(".story .line")].map(e => e.textContent))`)
}

// lateConsent is adopted at the same time with and without its fault.
const lateConsent = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {buffer: 10 km}, by: north}
  - {at: day 2, crash: isle}
  - {at: day 3, consent: truce, by: [south, isle]}
`

func TestAFaultIsBlamedOnlyForWhatItChanged(t *testing.T) {
	const unreplaced = `capitals: [north, south, isle]
script:
  - {at: day 1, propose: truce, terms: {buffer: 10 km}, by: north}
  - {at: day 2, consent: truce, by: [south, isle]}
  - {at: day 10, propose: peace, terms: {buffer: 5 km}, replaces: truce, by: north}
  - {at: day 11, isolate: isle, for: 5d}
  - {at: day 12, consent: peace, by: [south, isle]}
`
	for file, want := range map[string]string{lateConsent: "whom it binds", unreplaced: "what followed"} {
		got := ""
		for _, p := range filmOf(play(t, "s.yaml", []byte(file))).Plans {
			if p.Plan == "truce" {
				got = p.ByFault
			}
		}
		if got != "a fault changed "+want {
			t.Errorf("the page says %q, want that a fault changed %s:\n%s", got, want, file)
		}
	}
}
