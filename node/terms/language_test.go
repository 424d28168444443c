package terms

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The functions in this file parse the commands in testdata, and panic if they cannot read a
// command. The last functions write events as text. A rule and a condition look like this:
//
//	all(yes 9, no_objection_from us uk)
//	any(consented london to truce, pledged force by_at_least 5)

// splitList returns the parts of a list. For example, the list "all(a, b)" has the name "all", and
// the parts a and b. ok is false if the text is not a list with the given name.
func splitList(name, text string) (parts []string, ok bool) {
	inner, ok := strings.CutPrefix(text, name+"(")
	if !ok || !strings.HasSuffix(inner, ")") {
		return nil, false
	}
	inner = strings.TrimSuffix(inner, ")")
	depth, from := 0, 0
	for i, c := range inner {
		switch c {
		case '(':
			depth++
		case ')':
			depth--
		case ',':
			if depth == 0 {
				parts, from = append(parts, strings.TrimSpace(inner[from:i])), i+1
			}
		}
	}
	return append(parts, strings.TrimSpace(inner[from:])), true
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// parseMoment parses a duration or a date. An empty text gives the zero Moment.
func parseMoment(s string) Moment {
	var m Moment
	if s != "" {
		if err := m.UnmarshalText([]byte(s)); err != nil {
			panic(err)
		}
	}
	return m
}

// parseBody parses a [Body], such as "a b" or "a b c rule yes 2 silence consent".
func parseBody(text string) *Body {
	if text == "" {
		return nil
	}
	w := sections(text, "rule", "silence")
	b := &Body{Members: strings.Fields(w[""]), Rule: Rule{Kind: RuleUnanimous}, Silence: Silence(w["silence"])}
	if w["rule"] != "" {
		b.Rule = parseRule(w["rule"])
	}
	return b
}

// parseStep parses a [Step], such as "hostages by south within 3d verified_by un requires step x is
// done; plan y is open".
func parseStep(text string) Step {
	text, requires, conditional := strings.Cut(text, " requires ")
	w := sections(text, "by", "within", "verified_by", "after", "every", "within_term")
	x := Step{ID: w[""], By: w["by"], Within: parseMoment(w["within"]), VerifiedBy: parseBody(w["verified_by"]),
		After: parseMoment(w["after"]), Every: parseMoment(w["every"]).After, WithinTerm: w["within_term"]}
	if conditional {
		x.Requires = parseConditions(splitTrim(requires, ";"))
	}
	return x
}

// parseLifetimes parses "10d; 2025-01-20T00:00:00Z; term days; while plan peace is open".
func parseLifetimes(text string) []Lifetime {
	var all []Lifetime
	for _, part := range splitTrim(text, ";") {
		var l Lifetime
		if term, ok := strings.CutPrefix(part, "term "); ok {
			l.Term = term
		} else if while, ok := strings.CutPrefix(part, "while "); ok {
			c := parseCondition(while)
			l.While = &c
		} else {
			l.For = parseMoment(part)
		}
		all = append(all, l)
	}
	return all
}

func parseNumber(s string) Number {
	if p, ok := strings.CutSuffix(s, "%"); ok {
		return must(ParseNumber(p)) / 100
	}
	return must(ParseNumber(s))
}

func parseInteger(s string) int { return must(strconv.Atoi(s)) }

func parseRule(text string) Rule {
	for _, kind := range []RuleKind{RuleAll, RuleAny} {
		if parts, ok := splitList(string(kind), text); ok {
			r := Rule{Kind: kind}
			for _, p := range parts {
				if p != "" {
					r.Rules = append(r.Rules, parseRule(p))
				}
			}
			return r
		}
	}
	w := strings.Fields(text)
	r := Rule{Kind: RuleKind(w[0])}
	switch r.Kind {
	case RuleYes, RuleConsensusMinus, RuleAllBut:
		r.N = parseInteger(w[1])
	case RuleQuorum: // quorum 3, quorum 2/3
		if !strings.ContainsAny(w[1], "/%") {
			r.N = parseInteger(w[1])
			break
		}
		fallthrough
	case RuleWeight, RuleShare: // weight 12 of votes, share 55% of members, share >2/3 of cast
		n, strict := strings.CutPrefix(w[1], ">")
		n, over, fraction := strings.Cut(n, "/")
		if r.Number, r.Strict = parseNumber(n), strict; fraction {
			r.Over = parseNumber(over)
		}
		if len(w) > 3 {
			r.Of = w[3]
		}
	case RuleConsentOf, RuleNoObjectionFrom:
		r.Capitals = w[1:]
	}
	return r
}

func parseCondition(text string) Condition {
	if parts, ok := splitList("all", text); ok {
		return Condition{All: parseConditions(parts)}
	}
	if parts, ok := splitList("any", text); ok {
		return Condition{Any: parseConditions(parts)}
	}
	if parts, ok := splitList("not", text); ok {
		c := parseCondition(parts[0])
		c.Not = true
		return c
	}
	w := strings.Fields(text)
	switch {
	case w[0] == "consented": // consented a b [to plan]
		c := Condition{Consented: w[1:]}
		if i := slices.Index(w, "to"); i > 0 {
			c.Consented, c.To = w[1:i], w[i+1]
		}
		return c
	case w[0] == "pledged" && w[2] == "by_at_least":
		return Condition{Pledged: w[1], ByAtLeast: parseInteger(w[3])}
	case w[0] == "pledged" && w[2] == "total":
		return Condition{Pledged: w[1], TotalAtLeast: parseNumber(w[3])}
	case w[0] == "pledged" && w[2] == "by":
		return Condition{Pledged: w[1], By: w[3:]}
	case w[0] == "plan": // plan x is adopted
		return Condition{Plan: w[1], Is: w[3]}
	case w[0] == "step": // step x is done
		return Condition{Step: w[1], Is: w[3]}
	case w[0] == "bound": // bound a b to plan
		i := slices.Index(w, "to")
		return Condition{Bound: w[1:i], To: w[i+1]}
	case w[0] == "violated": // violated plan [by a b] [times 2]
		v := sections(text, "violated", "by", "times")
		c := Condition{Violated: v["violated"], By: strings.Fields(v["by"])}
		if v["times"] != "" {
			c.Times = parseInteger(v["times"])
		}
		return c
	case w[0] == "term" && len(w) == 3: // term force unset
		return Condition{Test: &Test{Term: w[1], Op: Op(w[2])}}
	case w[0] == "term": // term force in un nato; term troops >= 5000
		t := &Test{Term: w[1], Op: Op(w[2])}
		for _, v := range w[3:] {
			t.Values = append(t.Values, parseValue(v))
		}
		return Condition{Test: t}
	}
	panic("not a condition: " + text)
}

func parseConditions(parts []string) []Condition {
	var cs []Condition
	for _, p := range parts {
		cs = append(cs, parseCondition(p))
	}
	return cs
}

// parseValue parses a flag (true or false), a number, a duration such as 30d, or a set of capitals
// such as a+b. A single + is the empty set. Any other text is a choice.
func parseValue(s string) Value {
	if s == "true" || s == "false" {
		return Flag(s == "true")
	}
	if n, err := ParseNumber(s); err == nil {
		return Quantity(n)
	}
	if d, err := ParseDuration(s); err == nil {
		return Span(d)
	}
	if strings.Contains(s, "+") {
		return Set(strings.FieldsFunc(s, func(r rune) bool { return r == '+' })...)
	}
	return Choice(s)
}

// parseCharter parses a charter. A stage belongs to the procedure above it.
//
//	capitals moscow kyiv belligerent weights votes 3
//	term line choice current pre-2022 reserved_to kyiv moscow
//	procedure plan on_amendment stay proposers paris callers paris binds kyiv moscow
//	stage parties members kyiv moscow rule all(...) window 10d silence consent decides at-close
//
// The window of a stage can also be a date.
func parseCharter(lines []string) *Charter {
	c := &Charter{Conference: "test", Start: must(ParseInstant("2025-03-01T00:00:00Z"))}
	for _, line := range lines {
		what, rest, _ := strings.Cut(line, " ")
		switch what {
		case "capitals":
			c.Capitals = append(c.Capitals, parseCapitals(rest)...)
		case "edition":
			c.Edition = Edition(parseInteger(rest))
		case "term":
			c.Terms = append(c.Terms, parseTerm(strings.Fields(rest)))
		case "procedure":
			w := sections(rest, "on_amendment", "proposers", "amenders", "callers", "binds")
			c.Procedures = append(c.Procedures, Procedure{
				Name: w[""], OnAmendment: OnAmendment(w["on_amendment"]),
				Proposers: strings.Fields(w["proposers"]), Amenders: strings.Fields(w["amenders"]),
				Callers: strings.Fields(w["callers"]), Binds: strings.Fields(w["binds"]),
			})
		case "stage":
			w := sections(rest, "members", "rule", "window", "silence", "decides")
			st := Stage{
				Name: w[""], Members: strings.Fields(w["members"]), Rule: parseRule(w["rule"]),
				Silence: Silence(w["silence"]), Decides: DecisionTime(w["decides"]),
			}
			if w["window"] != "" {
				m := parseMoment(w["window"])
				st.Window, st.Closes = m.After, m.At
			}
			p := &c.Procedures[len(c.Procedures)-1]
			p.Stages = append(p.Stages, st)
		default:
			panic("not a line of a charter: " + line)
		}
	}
	return c
}

// parseCapitals parses the ids of capitals, and then their role and weights, which all of them get.
// If the text names no role, they are mediators.
func parseCapitals(text string) []Capital {
	w := sections(text, "weights")
	ids, role := strings.Fields(w[""]), Mediator
	if last := Role(ids[len(ids)-1]); slices.Contains([]Role{Belligerent, Guarantor, Mediator, Observer}, last) {
		ids, role = ids[:len(ids)-1], last
	}
	var weights []Weight
	for pair := range slices.Chunk(strings.Fields(w["weights"]), 2) {
		weights = append(weights, Weight{pair[0], parseNumber(pair[1])})
	}
	var cs []Capital
	for _, id := range ids {
		cs = append(cs, Capital{ID: id, Name: strings.ToUpper(id[:1]) + id[1:], Role: role, Weights: weights})
	}
	return cs
}

func parseTerm(w []string) Term {
	t := Term{ID: w[0], Kind: Kind(w[1])}
	w = w[2:]
	if i := slices.Index(w, "reserved_to"); i >= 0 {
		t.ReservedTo, w = w[i+1:], w[:i]
	}
	switch t.Kind {
	case KindChoice:
		t.Options = w
	case KindQuantity: // quantity 0..30000 [step 1000]
		low, high, _ := strings.Cut(w[0], "..")
		t.Min, t.Max = parseNumber(low), parseNumber(high)
		if len(w) > 2 {
			t.Step = parseNumber(w[2])
		}
	case KindDuration:
		for _, d := range w {
			t.Durations = append(t.Durations, must(ParseDuration(d)))
		}
	case KindSet:
		t.Members = w
	}
	return t
}

// sections returns the text after each keyword. The text before the first keyword has the key "".
func sections(text string, keywords ...string) map[string]string {
	parts := map[string]string{}
	key := ""
	for _, w := range strings.Fields(text) {
		if slices.Contains(keywords, w) {
			key = w
			continue
		}
		parts[key] = strings.TrimSpace(parts[key] + " " + w)
	}
	return parts
}

// parseMove parses a move, without its time, capital and number:
//
//	propose truce by plan set force=un troops=10000 lasts 30d
//	propose truce by plan requires pledged force by_at_least 5; plan x is adopted
//	amend truce set force=un drop troops version 1
//	consent truce if consented kyiv
//	veto truce citing force saying "no"
//	pledge force 5000 if plan x is adopted
//	do hostages
//	confirm hostages
//	object step hostages
//	extend step hostages for 2d
//	report truce against north saying shots
//	confirm saying shots
//	object saying shots
//
// A proposal can also have the other words in draftWords. For the text after longest_of, see
// parseLifetimes. With "consents false", a capital proposes or amends a plan without consenting.
func parseMove(text string) Move {
	if said, ok := strings.CutPrefix(text, "say "); ok {
		return Move{Verb: VerbSay, Text: said}
	}
	text, said, _ := strings.Cut(text, " saying ")
	w := sections(text, append(draftWords, "drop", "version", "citing", "against", "of", "for")...)
	if i := strings.Index(text, " if "); i >= 0 { // the condition can contain the same keywords
		w = sections(text[:i], "set", "drop", "version", "citing")
		w["if"] = text[i+4:]
	}
	if i := strings.Index(text, " requires "); i >= 0 {
		w = sections(text[:i], draftWords...)
		w["requires"] = text[i+10:]
	}
	head := strings.Fields(w[""])
	m := Move{Verb: Verb(head[0]), Text: strings.Trim(said, `"`), Citing: strings.Fields(w["citing"]), Drop: strings.Fields(w["drop"])}
	m.Of, m.Against = strings.Fields(w["of"]), w["against"]
	for _, pair := range strings.Fields(w["set"]) {
		term, v, _ := strings.Cut(pair, "=")
		m.Set = append(m.Set, Setting{term, parseValue(v)})
	}
	if w["version"] != "" {
		m.Version = parseInteger(w["version"])
	}
	extension := parseMoment(w["for"])
	m.For, m.Until, m.NoConsent = extension.After, extension.At, w["consents"] == "false"
	if w["if"] != "" {
		c := parseCondition(w["if"])
		m.If = &c
	}
	switch m.Verb {
	case VerbPledge, VerbUnpledge:
		m.Term = head[1]
		if len(head) > 2 {
			v := parseValue(head[2])
			m.Value = &v
		}
	case VerbPropose:
		d := &Draft{Procedure: w["by"], Terms: m.Set, LastsTerm: w["lasts_term"]}
		d.RivalOf = append(d.RivalOf, strings.Fields(w["rival_of"])...)
		d.Replaces = append(d.Replaces, strings.Fields(w["replaces"])...)
		if w["lasts"] != "" {
			d.Lasts = must(ParseDuration(w["lasts"]))
		}
		if w["collapses_after"] != "" {
			after := sections(w["collapses_after"], "within")
			d.CollapsesAfter, d.CollapsesWithin = parseInteger(after[""]), parseMoment(after["within"]).After
		}
		if w["excludes_after"] != "" {
			d.ExcludesAfter = parseInteger(w["excludes_after"])
		}
		if w["longest_of"] != "" {
			d.LongestOf = parseLifetimes(w["longest_of"])
		}
		d.Starts, d.Notice = parseMoment(w["starts"]), parseMoment(w["notice"]).After
		d.ExtendedBy, d.VerifiedBy = parseBody(w["extended_by"]), parseBody(w["verified_by"])
		if w["requires"] != "" {
			d.Requires = parseConditions(splitTrim(w["requires"], ";"))
		}
		m.Set, m.Draft = nil, d
	}
	switch {
	case m.Verb == VerbReport:
		m.Plan, m.Incident, m.Text = head[1], m.Text, ""
	case m.Verb == VerbConfirm && len(head) == 1, m.Verb == VerbObject && len(head) == 1:
		m.Incident, m.Text = m.Text, ""
	case m.Verb == VerbDo, m.Verb == VerbConfirm, (m.Verb == VerbObject || m.Verb == VerbExtend) && head[1] == "step":
		m.Step = head[len(head)-1]
	case len(head) > 1 && m.Term == "":
		m.Plan = head[1]
	}
	return m
}

// draftWords are the keywords of a proposal, except requires and saying.
var draftWords = []string{"replaces", "rival_of", "by", "set", "consents", "lasts", "lasts_term", "longest_of", "starts", "notice", "extended_by", "verified_by",
	"excludes_after", "collapses_after"}

func splitTrim(s, sep string) []string {
	parts := strings.Split(s, sep)
	for i := range parts {
		parts[i] = strings.TrimSpace(parts[i])
	}
	return parts
}

// eventLine returns an event as text. Its time is the time since the start of the conference.
func eventLine(e Event, start Instant) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %s", e.Time.Sub(start), e.Kind)
	if e.Plan != "" {
		fmt.Fprintf(&b, " %s v%d %s", e.Plan, e.Version, e.Stage)
	}
	for _, part := range []string{strings.Join(e.Capitals, " "), withLabel("of ", e.Terms), e.Detail} {
		if part != "" {
			b.WriteString(": " + part)
		}
	}
	if e.Until != 0 {
		fmt.Fprintf(&b, ": until %s", e.Until.Sub(start))
	}
	for _, r := range e.Reasons {
		b.WriteString("\n" + reasonLine(r))
	}
	return b.String()
}

func reasonLine(r Reason) string {
	return fmt.Sprintf("    %s %s%s- %s", r.Kind, withLabel("(", r.Capitals)+map[bool]string{true: ") "}[len(r.Capitals) > 0],
		withLabel("of ", r.Terms)+map[bool]string{true: " "}[len(r.Terms) > 0], r.Text)
}

// withLabel returns the label and the words, or "" if there are no words.
func withLabel(label string, words []string) string {
	if len(words) == 0 {
		return ""
	}
	return label + strings.Join(words, " ")
}
