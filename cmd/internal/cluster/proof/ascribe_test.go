package proof

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

var forgeries = flag.Int("forgeries", 0, "how many records TestNothingUnsignedIsAscribed forges; 0: 1,000, or 100 with -short")

// wide keeps each sentence of a summary on one line.
var wide = text.Options{Width: 100_000}

// drawCharter has one or two stages, and sometimes lets one capital expel and admit.
func drawCharter(t *testing.T, r *rand.Rand) *conference {
	all := []string{"kyiv", "moscow", "london"}
	stages := []terms.Stage{{Name: "parties", Members: all, Rule: pick(r, terms.Rule{Kind: terms.RuleUnanimous}, terms.Rule{Kind: terms.RuleYes, N: 2})}}
	if r.IntN(3) == 0 {
		stages = append(stages, terms.Stage{Name: "final", Members: all[:2], Rule: terms.Rule{Kind: terms.RuleYes, N: 1 + r.IntN(2)}})
	}
	for i := range stages {
		stages[i].Window, stages[i].Silence = 20, pick(r, "", terms.SilenceConsent)
	}
	return found(t, terms.Procedure{Name: "plan", Stages: stages, OnAmendment: pick(r, terms.Stay, terms.Restart)},
		pick(r, nil, &terms.Rule{Kind: terms.RuleYes, N: 1}))
}

func drawMove(r *rand.Rand) terms.Move {
	plan := pick(r, "a", "a", "a", "b")
	switch r.IntN(12) {
	case 0, 1:
		m := proposal(plan, pick(r, forces...))
		m.NoConsent = r.IntN(4) == 0
		return m
	case 2:
		return terms.Move{Verb: terms.VerbAmend, Plan: plan, Set: force(pick(r, forces...))}
	case 3:
		return terms.Move{Verb: terms.VerbConsent, Plan: plan, If: &terms.Condition{Plan: "b", Is: "adopted", Not: r.IntN(3) > 0}}
	case 4, 5, 6:
		return terms.Move{Verb: pick(r, terms.VerbObject, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain, terms.VerbLift, terms.VerbDenounce, terms.VerbDenounce), Plan: plan}
	case 7:
		return terms.Move{Verb: terms.VerbReport, Plan: plan, Against: "kyiv", Incident: "shots"}
	}
	return terms.Move{Verb: terms.VerbConsent, Plan: plan}
}

// plot is some capitals that continue a copy of the record without the keys of the others.
type plot struct {
	*conference
	r       *rand.Rand
	actors  []string // in whose names they can sign
	victims []string
	own     map[string][]ed25519.PrivateKey // all keys that each victim has ever held
	jump    uint64                          // the first unsigned move that advances the time
}

func (p *plot) all(m terms.Move) {
	for _, id := range p.actors {
		if m.Admit == nil || m.Admit.ID != id {
			p.submit(id, m)
		}
	}
}

// admit tries to admit a capital, and notes whether the plotters can sign for it now.
func (p *plot) admit(id, name string, key ed25519.PrivateKey, held bool) {
	p.all(terms.Move{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: id, Name: name, Role: terms.Belligerent, Key: public(key)}})
	p.fsm.View(func(s *terms.State) {
		if c := s.Charter().Capital(id); c == nil || !bytes.Equal(c.Key, public(key)) {
			return
		}
		p.actors = slices.DeleteFunc(p.actors, func(x string) bool { return x == id })
		if held {
			p.keys[id], p.actors = key, append(p.actors, id)
		}
	})
}

func (p *plot) step(n int) {
	r := p.r
	victim, who, fresh := pick(r, p.victims...), pick(r, p.actors...), keyOf(fmt.Sprint("forged ", n))
	own := p.own[victim]
	switch r.IntN(14) {
	case 0:
		p.history = fmt.Sprintf("%016x", 1000+n)
		jump := r.IntN(4) == 0
		if jump {
			p.now += 30
		}
		result := p.submit("", terms.Move{Verb: terms.VerbHistory, Text: text.UpperFirst(victim) + " has consented to all."})
		if jump && p.jump == 0 {
			p.jump = result.Sequence
		}
	case 1, 2, 3:
		p.all(terms.Move{Verb: terms.VerbExpel, Against: victim})
		if r.IntN(5) == 0 {
			p.admit(victim, "", pick(r, own...), false)
		} else {
			p.admit(victim, pick(r, "", "Kyiv", "Moscow"), fresh, true)
		}
	case 4:
		p.admit(fmt.Sprint("new", n), pick(r, text.UpperFirst(victim), victim, "London and "+text.UpperFirst(victim), "”, Moscow and “"), fresh, true)
	case 5:
		p.now += 30
		p.submit(who, terms.Move{Verb: terms.VerbClock})
	case 6:
		if !p.submit(who, terms.Move{Verb: terms.VerbRekey, Key: public(fresh)}).Refused {
			p.keys[who] = fresh
		}
	case 7: // a given key names the true one, and signs one more move with it in the same submission
		if slices.Contains(p.actors, victim) && !p.submit(victim, terms.Move{Verb: terms.VerbRekey, Key: public(own[len(own)-1])}, drawMove(r)).Refused {
			p.actors = slices.DeleteFunc(p.actors, func(x string) bool { return x == victim })
		}
	default:
		p.submit(who, drawMove(r))
	}
}

func drawPlot(t *testing.T, r *rand.Rand) *plot {
	c := drawCharter(t, r)
	order := slices.Clone(c.ids)
	r.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
	n := 1 + r.IntN(2)
	p := &plot{conference: c, r: r, actors: order[:n:n], victims: order[n:], own: map[string][]ed25519.PrivateKey{}}
	for _, id := range c.ids {
		p.own[id] = append(p.own[id], c.keys[id])
	}
	upgrade := pick(r, 0, 0, 0, r.IntN(8))
	c.old = upgrade > 0
	c.submit(pick(r, c.ids...), proposal("a", "un"))
	for step := range r.IntN(8) {
		c.old = step < upgrade
		who := pick(r, c.ids...)
		if r.IntN(8) > 0 {
			c.submit(who, drawMove(r))
			continue
		}
		next := keyOf(fmt.Sprint(who, step))
		c.submit(who, terms.Move{Verb: terms.VerbRekey, Key: public(next)})
		c.keys[who], p.own[who] = next, append(p.own[who], next)
	}
	c.old = false
	for n := range 4 + r.IntN(10) {
		p.step(n)
	}
	return p
}

// deeds is what a capital has signed with the keys that it held.
type deeds struct {
	moves   map[uint64]*terms.Move // by their numbers in the record
	vouches uint64
}

func (p *plot) deedsOf(id string) deeds {
	d, number := deeds{moves: map[uint64]*terms.Move{}}, uint64(0)
	for _, s := range p.log {
		for i := range s.Moves {
			number++
			m := &s.Moves[i]
			if m.Capital != id || !slices.ContainsFunc(p.own[id], func(k ed25519.PrivateKey) bool { return k.Equal(s.key) }) {
				continue
			}
			d.moves[number] = m
			if m.Vouch != nil {
				d.vouches = max(d.vouches, m.Vouch.Length)
			}
		}
	}
	return d
}

// did reports whether the capital has signed a move about a plan with one of the verbs.
func (d deeds) did(plan string, verbs ...terms.Verb) bool {
	for _, m := range d.moves {
		if m.Plan == plan && slices.Contains(verbs, m.Verb) && !m.NoConsent {
			return true
		}
	}
	return false
}

// consented reports whether the capital has signed a consent since the adopted text was made.
func (d deeds) consented(b *record.Backup, plan string) bool {
	made := record.MovesOf(b.Entries()).TextOf(plan).Made.Result.Sequence
	for number, m := range d.moves {
		if m.Plan == plan && (number > made && m.Verb == terms.VerbConsent || number == made && !m.NoConsent) {
			return true
		}
	}
	return false
}

// checkFacts compares what the JSON says of a capital with what it has signed.
func checkFacts(p *Proof, id string, d deeds) (faults []string) {
	want := func(holds bool, what string) {
		if !holds {
			faults = append(faults, what)
		}
	}
	want(p.byID[id].VouchesUpTo == d.vouches, "vouches_up_to")
	for _, key := range p.byID[id].Keys {
		want(key.GivenBy != nil || key.VouchesUpTo <= d.vouches, "vouches_up_to of a key")
	}
	for _, c := range p.Changes {
		want(c.By == nil || !slices.Contains(c.By.Capitals, id), "changes") // no victim admits or expels
	}
	for _, t := range p.Agreed {
		want(!slices.Contains(slices.Concat(t.Signed, t.Unproven), id) || d.consented(p.backup, t.Plan), "signed_by or unproven")
		want(slices.Contains(t.Vouching, id) == (d.vouches >= t.AdoptedBy), "adoption_vouched_by")
		for _, a := range slices.Concat(t.RefusedNoes, t.Conditions, t.Objected, t.Removed, t.Joined, t.Denounced) {
			m := d.moves[a.Move]
			want(a.Capital != id || m != nil && m.Plan == t.Plan && m.Verb == a.Verb, fmt.Sprint(a))
		}
		want(t.vote.version == t.Version, "the count of versions")
		for _, x := range t.EarlierNoes {
			m := d.moves[x.Move]
			want(x.Capital != id || m != nil && m.Plan == x.Plan && m.Verb == x.Verb, fmt.Sprint(x))
		}
		for _, a := range t.ByGivenKey {
			want(d.moves[a.Move] == nil, "by_given_key has its own move")
		}
		for _, counted := range t.view.Tally.Consent {
			want(slices.Contains(slices.Concat(t.Signed, t.Unproven, t.Silent, t.InNamesOf), counted), "a consent is in no list")
		}
	}
	return faults
}

// claims has every kind of sentence that may name a capital, and the verbs of which it must then have signed one.
var claims = []struct {
	sentence *regexp.Regexp
	verbs    []terms.Verb
}{
	{regexp.MustCompile(`^(Adopted on|Version \d+ was adopted|Signed consent|NOT PROVED: that the consent)`), []terms.Verb{terms.VerbConsent, terms.VerbPropose, terms.VerbAmend}},
	{regexp.MustCompile(`@ (consented only if|joined the agreement)|@[^;]* set a condition|@'s consent`), []terms.Verb{terms.VerbConsent}},
	{regexp.MustCompile(`@[^;]* voted after the vote`), []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain}},
	{regexp.MustCompile(`@[^;]* objected|@'s (objection|veto)`), []terms.Verb{terms.VerbObject, terms.VerbVeto}},
	{regexp.MustCompile(`@[^;]* abstained|@'s abstention`), []terms.Verb{terms.VerbAbstain}},
	{regexp.MustCompile(`; @ (only )?until|@ denounced|@[^.;]* quit`), []terms.Verb{terms.VerbDenounce}},
	{regexp.MustCompile(`@ accuses`), []terms.Verb{terms.VerbReport}},
	// These say what the rules or the others did, or that something is not signed.
	{regexp.MustCompile(`^(It (binds|bound)|Stage|Silence counted|A vote from|A move by|NOT PROVED: that @ (missed|allowed))|@[^;]* had no vote recorded|accuses @|only [^.]*@[^.]* left|^Move \d+ (expels|admits|readmits) @[^@]*$|^@( \(expelled\))? does not vouch for any moves`), nil},
}

var (
	notTheCapital = regexp.MustCompile(`“[^“”]*” \(new\d+\)|(gave|given) to \w+( \(\w+\))?|\w+( \(\w+\))? \(or a key that others gave it\)`)
	earlierNo     = regexp.MustCompile(`^@ (?:objected to|vetoed) (?:version \d+ of )?(\w+) \(move`)
	vouchesUpTo   = regexp.MustCompile(`^@.* vouches for the record up to move (\d+)\.$`)
)

// checkSentences returns the sentences that say more of a capital than it has signed, or that no claim explains.
func checkSentences(p *Proof, summary, id string, d deeds) (faults []string) {
	name := regexp.MustCompile(text.UpperFirst(id) + `( \(` + id + `\))?`)
	var agreed *Text
	next := 0
	for line := range strings.Lines(summary) {
		s := name.ReplaceAllString(notTheCapital.ReplaceAllString(text.OneLine(line), "X"), "@")
		if strings.HasPrefix(line, "Agreed: ") {
			agreed, next = &p.Agreed[next], next+1
		}
		explained := false
		switch upTo := vouchesUpTo.FindStringSubmatch(s); {
		case !strings.Contains(s, "@"):
			continue
		case upTo != nil:
			explained = upTo[1] == fmt.Sprint(d.vouches)
		case strings.HasPrefix(s, "The record up to the adoption is vouched for by"):
			explained = d.vouches >= agreed.AdoptedBy
		}
		if m := earlierNo.FindStringSubmatch(s); m != nil {
			if !d.did(m[1], terms.VerbObject, terms.VerbVeto) {
				faults = append(faults, line)
			}
			continue
		}
		for i, c := range claims {
			if !c.sentence.MatchString(s) {
				continue
			}
			explained = c.verbs == nil || d.did(agreed.Plan, c.verbs...) && (i > 0 || d.consented(p.backup, agreed.Plan) || strings.HasPrefix(s, "NOT PROVED"))
			break
		}
		if !explained {
			faults = append(faults, line)
		}
	}
	return faults
}

// TestNothingUnsignedIsAscribed lets any set of capitals restore, expel, admit and add unsigned moves. The
// summary must then say nothing of another capital that it has not signed.
func TestNothingUnsignedIsAscribed(t *testing.T) {
	t.Parallel()
	count := *forgeries
	if count == 0 {
		count = depth.Cases(1000)
	}
	seen := map[string]int{}
	for seed := range uint64(count) {
		plot := drawPlot(t, rand.New(rand.NewPCG(seed, 52)))
		b, err := plot.read(plot.log)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		changed := &record.ChangedError{}
		if err := b.CheckUnsigned(); err != nil && !errors.As(err, &changed) || changed.Move != plot.jump {
			t.Errorf("seed %d: got %v, but the first unsigned move that advances the time is %d", seed, err, plot.jump)
		}
		p := Of(b)
		summary := p.Describe(wide)
		for _, id := range plot.victims {
			d := plot.deedsOf(id)
			if faults := append(checkFacts(p, id, d), checkSentences(p, summary, id, d)...); len(faults) > 0 {
				t.Fatalf("seed %d: %s has not signed %q\n%s", seed, id, faults, summary)
			}
		}
		lines := 0
		for _, e := range b.Entries() {
			if e.Move.Verb == terms.VerbHistory || hasEvent(&e, terms.EventExpelled) || hasEvent(&e, terms.EventAdmitted) {
				lines++
			}
		}
		if got := strings.Count(summary, "\nMove "); got != lines {
			t.Errorf("seed %d: %d restores, expulsions and admissions have %d lines:\n%s", seed, lines, got, summary)
		}
		seen["unsigned time"] += min(1, int(plot.jump))
		for _, x := range p.Agreed {
			seen["signed"] += len(x.Signed)
			seen["silent"] += len(x.Silent)
			seen["consent by a given key"] += len(x.InNamesOf)
			seen["vouch by a given key"] += len(x.GivenVouching)
			seen["removed"] += len(x.Removed)
			seen["earlier no"] += len(x.EarlierNoes)
			seen["refused no"] += len(x.RefusedNoes)
			seen["joined"] += len(x.Joined)
		}
	}
	t.Log(seen)
	for kind, n := range seen {
		if n == 0 {
			t.Errorf("no record has the case %q", kind)
		}
	}
}
