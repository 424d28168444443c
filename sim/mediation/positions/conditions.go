package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/matrix"
)

// This file reads trades: "only with 6: Automatic", "only if 5 is At once", "refuses unless 6 is Automatic".

const tradeExample = "only with 6: Automatic"

var (
	tradeStart   = grid.Pattern(`(?:^|[;,] ?)(?:(?:refuses|red line)(\??),? unless|(?:(?:accepts|ok),? )?only (?:with|if|when)|(?:accepts|ok) if) `)
	conditionGap = grid.Pattern(` ?[:=] ?| (?:is|are|has|stays) `)
	valueGap     = grid.Pattern(` or |, `)
	likeTrade    = grid.Pattern(`\b(?:if|unless|with|when|provided|in (?:exchange|return))\b`)
	widerBound   = grid.Pattern(`^([^;]+); ?(?:but )?(.+?),? (?:only )?(?:if|when|with) (.+)$`) // max 4,500; 6,000 if …
)

// cutTrades divides a key into its conditions, and what stands before them.
func cutTrades(word string) (rest string, conditions []string) {
	at := tradeStart().FindStringSubmatchIndex(word)
	if at == nil {
		return word, nil
	}
	conditions = strings.Split(word[at[1]:], "; only with ")
	if at[3] > at[2] { // "refuses? unless"
		conditions[0] += " (?)"
	}
	return word[:at[0]], conditions
}

// readTrades reads the conditions of a cell. The other article can be one that only the scenario has,
// since a sheet can be filtered.
func (r *reader) readTrades(home *Article, conditions []string, row, column int) (all []trade) {
	for _, words := range conditions {
		trades := r.condition(words, r.habit)
		if trades == nil && r.Into != nil {
			trades = r.Into.condition(words, r.habit)
		}
		if trades == nil || slices.ContainsFunc(trades, func(t trade) bool { return key(t.with.Title) == key(home.Title) }) {
			r.mistake(row, column, "%s does not refer to another term and one of its values. "+
				"Write the number or title of the term, and the value as the sheet has it, like this: %s.",
				grid.Quoted(r.cell(row, column)), tradeExample)
			return nil
		}
		all = append(all, trades...)
	}
	return all
}

// condition reads "6: automatic", or two of these with "and" between them. It returns nil if it cannot.
func (s *Sheet) condition(words string, h habit) []trade {
	const longest, mostTried = 2000, 8
	if len(words) > longest {
		return nil
	}
	one := func(words string, limit Limit) []trade {
		for _, gap := range conditionGap().FindAllStringIndex(words, mostTried) {
			if a := s.articleNamed(words[:gap[0]]); a != nil {
				if trades := a.allowing(words[gap[1]:], limit, h); trades != nil {
					return trades
				}
			}
		}
		return nil
	}
	if trades := one(words, Firm); trades != nil {
		return trades
	}
	words = strings.ReplaceAll(words, "（?）", "(?)")
	plain := strings.TrimRight(strings.TrimSuffix(words, "(?)"), "?. ")
	limit := stance{unsure: strings.Contains(words[len(plain):], "?")}.limit()
	trades := one(strings.TrimSuffix(words, " (?)"), limit)
	if trades == nil {
		trades = one(plain, limit)
	}
	if left, right, two := strings.Cut(plain, " and "); trades == nil && two && one(left, limit) != nil && one(right, limit) != nil {
		return append(one(left, limit), one(right, limit)...)
	}
	return trades
}

// articleNamed finds an article by its number, by its title, or by words that only its title has.
func (s *Sheet) articleNamed(name string) *Article {
	if s.byName == nil {
		s.byName = map[string][]*Article{}
		for _, a := range s.Articles {
			number, heading := matrix.Split(&a.Term)
			if number == "" {
				number = a.number
			}
			for _, word := range slices.Compact([]string{key(a.Title), key(heading), key(number)}) {
				s.byName[word] = append(s.byName[word], a)
			}
		}
	}
	short := strings.Trim(strings.TrimPrefix(strings.TrimPrefix(name, "article "), "art. "), `“”". `)
	found := s.byName[name]
	if found == nil {
		found = s.byName[short]
	}
	if words := wordsOf(short); found == nil && !isNumeral(short) {
		found = slices.DeleteFunc(slices.Clone(s.Articles), func(a *Article) bool {
			title := wordsOf(a.Title)
			return slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(title, word) })
		})
	}
	if len(found) != 1 || short == "" {
		return nil
	}
	return found[0]
}

// allowing reads the values of the article that a condition names. It returns nil if it cannot.
func (a *Article) allowing(words string, limit Limit, h habit) []trade {
	if a.isRange() {
		return a.allowingNumbers(words, limit, h)
	}
	t := trade{with: a, limit: limit}
	labels := map[string]string{}
	if a.Kind == terms.KindFlag {
		labels["yes"], labels["no"] = "yes", "no"
	}
	for _, row := range a.Rows {
		labels[key(row.Label)] = key(row.Label)
		if a.Kind == terms.KindFlag {
			labels[map[string]string{"true": "yes", "false": "no"}[row.Value]] = key(row.Label)
		}
	}
	for words != "" { // a value can have "or" in it, so the longest that fits comes first
		gaps := append(valueGap().FindAllStringIndex(words, -1), []int{len(words), len(words)})
		label := ""
		for _, gap := range slices.Backward(gaps) {
			label = labels[words[:gap[0]]]
			if label == "" {
				label = labels[strings.Trim(words[:gap[0]], `“”"`)]
			}
			if label != "" {
				words = words[gap[1]:]
				break
			}
		}
		if label == "" {
			return nil
		}
		t.labels = append(t.labels, label)
	}
	if t.labels == nil {
		return nil
	}
	return []trade{t}
}

// allowingNumbers reads "300 kg or less", "10 to 20" or "15". Each end is a trade of its own.
func (a *Article) allowingNumbers(words string, limit Limit, h habit) (all []trade) {
	words = strings.Trim(words, `“”"`)
	op, number := scenarios.SplitComparison(words)
	from, to, isStretch := strings.Cut(strings.Replace(number, "–", " to ", 1), " to ")
	if !isStretch || strings.TrimSpace(from) == "" {
		from, to = number, number
	}
	low, _, err1 := a.read(from, h)
	high, _, err2 := a.read(to, h)
	if err1 != nil || err2 != nil || op == terms.OpNot || low > high {
		return nil
	}
	below := func(n terms.Number) terms.Number { return n - ((n-a.Min)%a.Step+a.Step)%a.Step } // the number of the range at or below n
	atMost := func(n terms.Number) { all = append(all, trade{with: a, op: terms.OpAtMost, n: below(n), limit: limit}) }
	atLeast := func(n terms.Number) {
		all = append(all, trade{with: a, op: terms.OpAtLeast, n: below(n + a.Step - 1), limit: limit})
	}
	switch {
	case op == terms.OpAtMost, op == terms.OpIn && low <= a.Min:
		atMost(high)
	case op == terms.OpLess:
		atMost(high - 1)
	case op == terms.OpAtLeast, op == terms.OpIn && high >= a.Max:
		atLeast(low)
	case op == terms.OpMore:
		atLeast(low + 1)
	default:
		atLeast(low)
		atMost(high)
	}
	return all
}

// readWiderBound reads "max 4,500; 6,000 if 2 is at most 300", and reports whether a key has that form. The
// party refuses what lies beyond the second number, and takes what lies beyond the first only with the trade.
func (x *partyReader) readWiderBound(a *Article, row int) (bounds []bound, is bool) {
	m := widerBound().FindStringSubmatch(x.word(row, x.column))
	if m == nil || !a.isRange() {
		return nil, false
	}
	first, second := stanceOf(m[1]), stanceOf(m[2])
	op, _ := scenarios.SplitComparison(first.rest)
	if op == terms.OpIn {
		return nil, false
	}
	secondOp, number := scenarios.SplitComparison(second.rest)
	narrow := x.readBounds(a, row, first)
	n, _, err := x.numberIn(a, row, x.column, number)
	isUpper := op == terms.OpAtMost || op == terms.OpLess
	if len(narrow) != 1 || err != nil || first.word+second.word != "" || secondOp != terms.OpIn && secondOp != op || isUpper != (n > narrow[0].n) {
		x.mistake(row, x.column, "%s is not a valid trade. Write it like this: max 4500; 6000 only with 2: at most 300.",
			grid.Quoted(x.cell(row, x.column)))
		return nil, true
	}
	narrow[0].trades = x.readTrades(a, []string{m[3]}, row, x.column)
	for i := range narrow[0].trades {
		narrow[0].trades[i].limit = min(narrow[0].trades[i].limit, first.limit())
	}
	return append(narrow, bound{stance: second, op: op, n: n, row: row}), true
}
