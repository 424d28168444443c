package standing

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// verbs has each kind as said of one party, as said of several, and as computed.
var verbs = map[Kind][3]string{
	Own:              {"its own paper", "their own paper", "its assumed position"},
	Accepts:          {"accepts", "accept", "would accept"},
	NoKnownObjection: {2: "no known objection"},
	SilentConsent:    {"silent, which counts as consent", "silent, which counts as consent", "would be silent, which counts as consent"},
	AcceptsIf:        {"accepts if …", "accept if …", "would accept if …"},
	Objects:          {"objects", "object", "would refuse"},
	Vetoes:           {"vetoes", "veto", "would refuse"},
	HoldsBack:        {"holds back", "hold back", "would hold back"},
	Abstains:         {"abstains", "abstain", "would abstain"},
	NoAnswer:         {"did not vote", "did not vote", "would not vote"},
	NotAsked:         {"was not asked", "were not asked"},
	Waiting:          {"no vote yet", "no vote yet"},
	AskedAgain:       {"is asked again", "are asked again"},
	Left:             {"left the talks", "left the talks"},
	Expelled:         {"was expelled", "were expelled"},
	Notice:           {"gave notice", "gave notice"},
	Quit:             {"quit", "quit"},
	Excluded:         {"was excluded", "were excluded"},
}

// triedVerbs has what a party did whose answer a closed vote lacks: as said of one party, and of several.
var triedVerbs = map[account.Attempt][2]string{
	account.AttemptLost:       {"voted, but a fault kept its vote from counting", "voted, but a fault kept their votes from counting"},
	account.AttemptRefused:    {"cast a vote that did not count", "cast votes that did not count"},
	account.AttemptLifted:     {"only lifted its objection or veto", "only lifted their objections or vetoes"},
	account.AttemptOtherStage: {"voted only in an earlier stage", "voted only in an earlier stage"},
	account.AttemptOtherText:  {"voted only on an earlier version", "voted only on an earlier version"},
}

var lateVerbs = map[Kind]string{Accepts: "consented", AcceptsIf: "consented with a condition", Objects: "objected", Vetoes: "vetoed", Abstains: "abstained"}

// Word writes a standing for the party's cell: "objects", "would refuse".
func (x Standing) Word() string { return x.verb(0) }

// WordBeforeCondition is like Word for a consent whose condition follows.
func (x Standing) WordBeforeCondition() string {
	if x.Computed {
		return "would accept if"
	}
	return "accepts if"
}

func (x Standing) verb(form int) string {
	switch {
	case x.Unsure && x.Is == HoldsBack:
		return "may hold back"
	case x.Unsure:
		return "may refuse"
	case x.Late:
		return lateVerbs[x.Answer] + " too late"
	case x.Void:
		return lateVerbs[x.Answer] + ", which did not count"
	case x.Is == NoAnswer && x.Attempt != account.NoAttempt:
		return triedVerbs[x.Attempt][form]
	case x.Unheard:
		return [2]string{"has no vote recorded", "have no vote recorded"}[form]
	case x.Is == NotAsked && x.outrun:
		return [2]string{"was not needed to decide the vote", "were not needed to decide the vote"}[form]
	case x.Is == Uncounted:
		return verbs[x.Answer][form]
	}
	if x.Computed && verbs[x.Is][2] != "" {
		form = 2
	}
	return verbs[x.Is][form]
}

// Detail writes what follows the word: the articles, the condition, the last day. It can be "".
func (b *Book) Detail(x Standing) string {
	switch {
	case x.Is == NoKnownObjection && len(x.Unknown) > 0:
		return text.Count(len(x.Unknown), "term") + " unknown"
	case x.Is == SilentConsent:
		return x.Fate
	case x.If != nil:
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
			titles = append(titles, text.Quoted(heading))
			if number != "" {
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
		parts = append(parts, numbers[i])
		if last > i+1 {
			parts[len(parts)-1], i = numbers[i]+" to "+numbers[last], last
		}
	}
	return terse.Plural(len(numbers), "term ", "terms ") + text.Join(parts, "and")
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
		return "Simulated version of " + b.Words.Plan(plan)
	}
	return b.Words.Title(plan)
}

// Outcome writes the state of a plan or of its agreement: "rejected", "would be adopted".
func (b *Book) Outcome(v *terms.PlanView) string {
	switch would := v.Outcome != terms.Open && b.IsSimulated(v); {
	case IsOver(v.Agreement) && !would:
		return account.StatusOf(v.Agreement)
	case !would:
		return string(v.Outcome)
	case account.Successor(v.Agreement) != "":
		return "would be replaced"
	case IsOver(v.Agreement) && v.Agreement.Status == terms.Expired:
		return "would expire"
	case IsOver(v.Agreement):
		return "would collapse"
	case v.Outcome == terms.Lapsed:
		return "would lapse"
	}
	return "would be " + string(v.Outcome)
}
