package standing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/report/text"
)

// verbs has each kind as said of one party, as said of several, and as computed.
var verbs = map[Kind][3]string{
	Own:              {"its own paper", "their own paper"},
	Accepts:          {"accepts", "accept", "would accept"},
	NoKnownObjection: {2: "no known objection"},
	SilentConsent:    {"silent, which counts as consent", "silent, which counts as consent", "would be silent, which counts as consent"},
	AcceptsIf:        {"accepts if …", "accept if …", "would accept if …"},
	Objects:          {"objects", "object", "would refuse"},
	Vetoes:           {"vetoes", "veto", "would refuse"},
	HoldsBack:        {"holds back", "hold back", "would hold back"},
	Abstains:         {"abstains", "abstain", "would abstain"},
	NoAnswer:         {"did not answer", "did not answer", "would not answer"},
	NotAsked:         {"was not asked", "were not asked"},
	Waiting:          {"no answer yet", "no answer yet"},
	AskedAgain:       {"is asked again", "are asked again"},
	Left:             {"left the talks", "left the talks"},
	Expelled:         {"was expelled", "were expelled"},
	Notice:           {"gave notice", "gave notice"},
	Quit:             {"quit", "quit"},
	Excluded:         {"was excluded", "were excluded"},
}

// Word writes a standing for the party's cell: "objects", "would refuse".
func (x Standing) Word() string { return x.verb(0) }

func (x Standing) verb(form int) string {
	if x.Computed && verbs[x.Is][2] != "" {
		form = 2
	}
	return verbs[x.Is][form]
}

// Detail writes what follows the word: the articles, the condition, the last day. It can be "".
func (b *Book) Detail(x Standing) string {
	switch {
	case x.Is == NoKnownObjection:
		return text.Count(len(x.Unknown), "article") + " unknown"
	case x.Is == AcceptsIf:
		return b.Words.Condition(*x.If)
	case x.Is == Notice && x.Until != 0:
		return "bound until " + b.Words.Until(x.Until)
	case !x.Refuses() || len(x.Terms) == 0:
		return ""
	case x.Computed && x.Is == HoldsBack:
		return "on " + Articles(&b.Scenario.Charter, x.Terms)
	case x.Computed:
		return Articles(&b.Scenario.Charter, x.Terms)
	}
	return "citing " + Articles(&b.Scenario.Charter, x.Terms)
}

// Articles names terms in the order of the file: "articles 1, 3 to 7 and 9", or by their titles if
// some have no number.
func Articles(c *terms.Charter, ids []string) string {
	var numbers, titles []string
	for i := range c.Terms {
		if slices.Contains(ids, c.Terms[i].ID) {
			number, heading := matrix.Split(&c.Terms[i])
			if titles = append(titles, text.Quoted(heading)); number != "" {
				numbers = append(numbers, number)
			}
		}
	}
	if len(numbers) < len(titles) || len(titles) == 0 {
		return text.Join(titles, "and")
	}
	follows := func(i int) bool {
		n, err := strconv.Atoi(numbers[i-1])
		return err == nil && numbers[i] == strconv.Itoa(n+1)
	}
	var parts []string
	for i := 0; i < len(numbers); i++ {
		last := i
		for last+1 < len(numbers) && follows(last+1) {
			last++
		}
		if parts = append(parts, numbers[i]); last > i+1 {
			parts[len(parts)-1], i = numbers[i]+" to "+numbers[last], last
		}
	}
	return Plural(len(numbers), "article ", "articles ") + text.Join(parts, "and")
}

// Plural returns one if n is 1, else many.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Number writes a number up to twelve as a word, 0 as "no", and greater numbers in digits.
func Number(n int) string {
	words := [...]string{"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"}
	if n < len(words) {
		return words[n]
	}
	return strconv.Itoa(n)
}

// AllOf writes "both" or "all three".
func AllOf(n int) string {
	switch n {
	case 1:
		return "all"
	case 2:
		return "both"
	}
	return "all " + Number(n)
}

// Title returns the title of a plan's present text. A simulated text never bears that of the paper.
func (b *Book) Title(plan string) string {
	if b.papers[plan] != nil {
		return "Simulated text, from " + b.Words.Plan(plan)
	}
	return b.Words.Title(plan)
}

// Outcome writes the state of a plan or of its agreement: "rejected", "would be adopted".
func (b *Book) Outcome(v *terms.PlanView) string {
	state := string(v.Outcome)
	if IsOver(v.Agreement) {
		state = string(v.Agreement.Status)
	}
	if v.Outcome == terms.Open || !b.IsSimulated(v) {
		return state
	}
	if verb := map[string]string{"lapsed": "lapse", "expired": "expire", "collapsed": "collapse"}[state]; verb != "" {
		return "would " + verb
	}
	return "would be " + state
}

// Style says for whom a verdict is written.
type Style struct {
	Roomy bool // there is room for several names
	Class bool // students play: they say no, and the proposer's own consent counts as an answer
}

// Verdict says in a few words how the vote on a plan stands, from the standings of its parties. It
// blames only those whose answer was needed.
func (b *Book) Verdict(v *terms.PlanView, all []Standing, closed bool, style Style) string {
	closed = closed || v.Outcome != terms.Open
	positions, yes := b.Positions(v), 0
	for _, p := range positions {
		if p == terms.Consent {
			yes++
		}
	}
	has := func(kinds ...Kind) bool {
		return slices.ContainsFunc(all, func(x Standing) bool { return slices.Contains(kinds, x.Is) })
	}
	accept, adopted := Plural(yes, "accepts", "accept"), "Adopted."
	if v.Outcome == terms.Adopted && b.IsSimulated(v) || slices.ContainsFunc(all, func(x Standing) bool { return x.Computed && x.Consents() }) {
		accept, adopted = "would accept", "It would be adopted."
	}
	switch {
	case v.Outcome == terms.Withdrawn:
		return b.who([]string{v.Proposer}, "withdraws the text.", "withdraw the text.", style)
	case v.Outcome != terms.Adopted:
	case has(NoKnownObjection) && !has(Objects, Vetoes, HoldsBack):
		return "No known objection. " + adopted
	case has(NoKnownObjection, SilentConsent) && has(Objects, Vetoes, HoldsBack):
		return b.sentences(all, Standing.Refuses, style) + " " + adopted
	case !has(Objects, Vetoes) && (has(SilentConsent) || yes <= 1 && yes < len(positions)):
		if style.Class {
			return "Nobody says no. Adopted."
		}
		return map[bool]string{true: "Nobody objects. ", false: "Nobody would object. "}[adopted == "Adopted."] + adopted
	case yes < len(positions):
		return fmt.Sprintf("%d of %d %s. %s", yes, len(positions), accept, adopted)
	case yes == 1 && len(all) == 1:
		return b.Words.Name(all[0].Party) + " " + accept + "."
	default:
		return text.UpperFirst(AllOf(yes)) + " " + accept + "."
	}
	for _, kinds := range [][]Kind{{Objects, Vetoes}, {HoldsBack, Left, Expelled, NoAnswer}, {Abstains}, {AcceptsIf}} {
		// A class hears every no, since a capital that the rule leaves out is what it discusses.
		blamed := func(x Standing) bool { return (x.Needed || style.Class && x.Refuses()) && slices.Contains(kinds, x.Is) }
		if s := b.sentences(all, blamed, style); s != "" && (closed || kinds[0] != Abstains && kinds[0] != AcceptsIf) {
			return s
		}
	}
	answered := slices.DeleteFunc(slices.Clone(all), func(x Standing) bool {
		return x.Is == Waiting || x.Is == AskedAgain || !style.Class && x.Party == v.Proposer && x.Consents()
	})
	switch {
	case closed && v.Outcome != terms.Open:
		return "The rule is not met."
	case len(answered) == 0:
		return "Nobody has answered yet."
	case has(NoKnownObjection):
		return fmt.Sprintf("No known objection from %d of %d so far.", yes, len(positions))
	}
	return fmt.Sprintf("%d of %d %s so far.", yes, len(positions), accept)
}

// Refusers writes who refuses a plan, needed or not: "Europe objects. Kyiv would refuse." It can be "".
func (b *Book) Refusers(all []Standing) string {
	return b.sentences(all, Standing.Refuses, Style{Roomy: true})
}

// sentences writes a short sentence for each answer that some of the chosen parties give.
func (b *Book) sentences(all []Standing, chosen func(Standing) bool, style Style) string {
	var order [][2]string
	parties := map[[2]string][]string{}
	for _, x := range all {
		verb := [2]string{x.verb(0), x.verb(1)}
		switch {
		case !chosen(x):
			continue
		case style.Class && (x.Is == Objects || x.Is == Vetoes):
			verb = [2]string{"says no", "say no"}
		case x.Is == AcceptsIf:
			verb = [2]string{"sets a condition that is not met", "set conditions that are not met"}
		}
		if parties[verb] = append(parties[verb], x.Party); len(parties[verb]) == 1 {
			order = append(order, verb)
		}
	}
	written := make([]string, len(order))
	for i, verb := range order {
		written[i] = b.who(parties[verb], verb[0]+".", verb[1]+".", style)
	}
	return strings.Join(written, " ")
}

// who writes "South objects." or, if the names are too long for a headline, "Three object."
func (b *Book) who(ids []string, one, many string, style Style) string {
	s := b.Words.Do(ids, one, many)
	if n := utf8.RuneCountInString(s); len(ids) <= 2 && len(strings.Fields(s)) <= 6 && n <= 48 || style.Roomy && (n <= 64 || len(ids) == 1) {
		return s
	}
	return text.UpperFirst(Number(len(ids))) + " " + Plural(len(ids), one, many)
}
