package clustercmd

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var trees = []string{"ash", "birch", "cedar", "dale", "elm", "fir"}

// talks is a record, and a cluster in memory that serves it. The node "lagging" has only the founding.
type talks struct {
	t              *testing.T
	random         *rand.Rand
	state, founded *terms.State
	record         []terms.Entry
}

func (k *talks) capital(id string) *terms.Capital {
	weight := terms.Int([]int64{1, 2, 3, 20}[k.random.IntN(4)])
	return &terms.Capital{ID: id, Name: strings.ToUpper(id[:1]) + id[1:], Role: terms.Mediator,
		Weights: []terms.Weight{{Name: "people", Value: weight}}}
}

func newTalks(t *testing.T, seed uint64) *talks {
	k := &talks{t: t, random: rand.New(rand.NewPCG(seed, 0)), state: terms.New(terms.Options{})}
	rule := terms.Rule{Kind: terms.RuleShare, Number: terms.One / 2, Strict: true, Of: []string{terms.Members, "people"}[seed%2]}
	if seed%4 < 2 {
		rule = terms.Rule{Kind: terms.RuleAll, Rules: []terms.Rule{rule, {Kind: terms.RuleNoObjectionFrom, Capitals: trees[2:4]}}}
	}
	stage := terms.Stage{Name: "vote", Members: trees[:4], Rule: rule, Decides: terms.AtClose}
	c := &terms.Charter{Conference: "trees", Edition: terms.EditionOpenAgenda,
		Procedures: []terms.Procedure{{Name: "p", Stages: []terms.Stage{stage}}}}
	for _, id := range trees[:4] {
		c.Capitals = append(c.Capitals, *k.capital(id))
	}
	if r := k.move("", terms.Move{Verb: terms.VerbCharter, Charter: c}); r.Refused {
		t.Fatal(r.Reason)
	}
	k.founded = k.state.Clone()
	return k
}

func apply(s *terms.State, who string, m terms.Move) terms.Entry {
	if who != "" {
		m.Conference, m.Capital, m.Number = "trees", who, s.LastNumber(who)+1
	}
	result := s.Apply(&m)
	return terms.Entry{Index: s.Sequence(), Move: m, Result: result}
}

func (k *talks) move(who string, m terms.Move) terms.Result {
	k.record = append(k.record, apply(k.state, who, m))
	return k.record[len(k.record)-1].Result
}

func membersOf(s *terms.State) (ids []string) {
	for _, x := range s.Members() {
		ids = append(ids, x.ID)
	}
	return ids
}

// changeMembers expels a capital, or admits it with a new weight. Only some of these motions change the voters.
func (k *talks) changeMembers() {
	id, members := trees[k.random.IntN(len(trees))], membersOf(k.state)
	if i := slices.IndexFunc(trees, k.state.IsExpelled); i >= 0 && k.random.IntN(2) == 0 {
		id = trees[i]
	}
	m := terms.Move{Verb: terms.VerbAdmit, Admit: k.capital(id), Seating: &terms.Seating{Seats: k.founded.Charter().SeatsOf("ash")}}
	if slices.Contains(members, id) {
		if len(members) == 2 {
			return
		}
		m = terms.Move{Verb: terms.VerbExpel, Against: id, Seating: &terms.Seating{}}
	}
	if k.random.IntN(3) > 0 {
		m.Seating = nil
	}
	for _, who := range members {
		if who != id {
			k.move(who, m)
		}
	}
}

func proposal(plan string) terms.Move {
	return terms.Move{Verb: terms.VerbPropose, Plan: plan, Draft: &terms.Draft{Procedure: "p"}, NoConsent: true}
}

func (k *talks) RoundTrip(q *http.Request) (*http.Response, error) {
	s := k.state
	if q.URL.Host == "lagging" && q.URL.Query().Get("consistency") != "linearizable" {
		s = k.founded
	}
	var answer any
	switch q.URL.Path {
	case "/v1/status":
		status := api.Status{}
		status.Capital, status.State, status.Sequence = q.URL.Host, "Follower", s.Sequence()
		answer = status
	case "/v1/charter":
		answer = api.CharterAnswer{Charter: s.Charter()}
	case "/v1/record":
		from, _ := strconv.Atoi(q.URL.Query().Get("from"))
		answer = api.Page{Entries: k.record[min(uint64(from-1), s.Sequence()):s.Sequence()]}
	case "/v1/capitals":
		list := api.CapitalList{Voting: s.Voting()}
		list.Capitals = slices.Grow(list.Capitals, len(trees))[:len(s.Charter().Capitals)]
		for i, x := range s.Charter().Capitals {
			list.Capitals[i].ID, list.Capitals[i].Expelled = x.ID, s.IsExpelled(x.ID)
		}
		answer = list
	}
	w := httptest.NewRecorder()
	err := json.NewEncoder(w).Encode(answer)
	return w.Result(), err
}

func (k *talks) session() *connect.Session {
	peers := []host.Peer{{Capital: "lagging", API: "lagging"}, {Capital: "current", API: "current"}}
	client := &host.Client{HTTP: &http.Client{Transport: k}, Peers: peers}
	return &connect.Session{Client: client, Config: &host.Config{Capital: "ash"}, Reader: client.Interfaces(peers...),
		Consistency: node.Linearizable}
}

// passesWith asks the state machine whether a plan is adopted if some more capitals consent, and the vote is called.
func (k *talks) passesWith(s *terms.State, plan string, consenting []string) bool {
	s = s.Clone()
	for _, id := range consenting {
		apply(s, id, terms.Move{Verb: terms.VerbConsent, Plan: plan})
	}
	for _, id := range membersOf(s) {
		apply(s, id, terms.Move{Verb: terms.VerbCall, Plan: plan})
	}
	return s.Outline(plan).Outcome == terms.Adopted
}

var (
	countClaim = regexp.MustCompile(`(\d+) of (\d+) consents`)
	vetoClaim  = regexp.MustCompile(`(?:[A-Z]\w+,? (?:or )?)+can veto|objection from (?:[A-Z]\w+,? ?(?:or |and )?)+`)
)

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// checkRule compares a statement of a plan's rule with the state machine. The plan has no votes yet.
func (k *talks) checkRule(where, told string, s *terms.State, plan string) {
	k.t.Helper()
	told = oneLine(told)
	k.checkVetoes(where, told, s, plan)
	claim := countClaim.FindStringSubmatch(told)
	if claim == nil {
		return
	}
	v, _ := s.Plan(plan)
	needed, _ := strconv.Atoi(claim[1])
	able := slices.DeleteFunc(slices.Clone(v.Tally.Absent), s.IsExpelled)
	isWrong := claim[2] != fmt.Sprint(len(v.Tally.Absent))
	for range able {
		able = append(able[1:], able[0])
		isWrong = isWrong || k.passesWith(s, plan, able[:min(needed-1, len(able))])
		isWrong = isWrong || needed <= len(able) && !k.passesWith(s, plan, able[:needed])
	}
	if isWrong {
		k.t.Fatalf("%s has a wrong count for the voters %v: %s", where, v.Tally.Absent, told)
	}
}

// checkVetoes fails if a text names a veto that the state machine would refuse.
func (k *talks) checkVetoes(where, told string, s *terms.State, plan string) {
	k.t.Helper()
	named := strings.ToLower(strings.Join(vetoClaim.FindAllString(told, -1), " "))
	for _, id := range trees {
		if strings.Contains(named, id) && apply(s.Clone(), id, terms.Move{Verb: terms.VerbVeto, Plan: plan}).Result.Refused {
			k.t.Fatalf("%s gives %s a veto: %s", where, id, told)
		}
	}
}

// checkVote compares the account of an open vote with the state machine. mustTell says that it has a line on the wait.
func (k *talks) checkVote(where, told string, v *terms.PlanView, mustTell bool) {
	k.t.Helper()
	told = oneLine(told)
	k.checkVetoes(where, told, k.state, v.ID)
	enough, possible := k.passesWith(k.state, v.ID, nil), k.passesWith(k.state, v.ID, membersOf(k.state))
	isAwaited := slices.ContainsFunc(v.Tally.Absent, func(id string) bool { return !k.state.IsExpelled(id) })
	saysEnough := strings.Contains(told, "enough consents")
	saysImpossible := strings.Contains(told, "cannot pass while") || strings.Contains(told, "cannot pass with the present members")
	isSilent := enough && isAwaited && !saysEnough || !possible && !saysImpossible
	if saysEnough && !enough || saysImpossible && possible || mustTell && isSilent {
		k.t.Fatalf("%s has enough consents: %t; it can pass: %t. But %s says: %s", v.ID, enough, possible, where, told)
	}
}

// pagePlans returns the last data that the live page has of each plan, and its last rule for new plans.
func (k *talks) pagePlans() (plans map[string]string, needs string) {
	live := page.NewLive(k.founded.Charter())
	for i := range k.record {
		live.Move(&k.record[i])
	}
	get := func(path string) string {
		w := httptest.NewRecorder()
		live.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w.Body.String()
	}
	html := get("/")
	rules := regexp.MustCompile(`"needs":\["([^"]*)"`).FindAllStringSubmatch(html, -1)
	_, data, _ := strings.Cut(get("/"+regexp.MustCompile(`events\?film=\d+`).FindString(html)+"&once"), "data: ")
	var parts []struct{ Plans []map[string]any }
	if err := json.NewDecoder(strings.NewReader(data)).Decode(&parts); err != nil || rules == nil {
		k.t.Fatalf("the page has the rules %q, and its events cannot be read: %v", rules, err)
	}
	plans = map[string]string{}
	for _, part := range parts {
		for _, p := range part.Plans {
			plans[fmt.Sprint(p["plan"])] = fmt.Sprint(p)
		}
	}
	return plans, rules[len(rules)-1][1]
}

func (k *talks) checkOutputs() {
	ctx, s, style := k.t.Context(), k.session(), report.Options{Width: 200}
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		k.t.Fatal(err)
	}
	words, plans := s.Words(charter), k.state.Plans()
	if _, err := s.TellRecord(ctx, words, plans); err != nil {
		k.t.Fatal(err)
	}
	status := &host.ConferenceStatus{ReadAt: "current", Capitals: []host.Machine{{}}, Network: &host.Network{}}
	status.Network.Expelled = slices.DeleteFunc(slices.Clone(trees), func(id string) bool { return !k.state.IsExpelled(id) })
	onPage, pageRule := k.pagePlans()
	for _, v := range plans {
		if v.Outcome != terms.Open {
			continue
		}
		var b strings.Builder
		_ = report.WriteVotes(words, &b, &v, nil, style)
		k.checkVote("plan", b.String(), &v, true)
		status.Plans = []terms.PlanView{v}
		k.checkVote("status", planLines(ctx, s, status, style), &v, false)
		k.checkVote("the page", onPage[v.ID], &v, true)
	}
	next := k.state.Clone()
	apply(next, membersOf(next)[0], proposal("next"))
	k.checkRule("status", (&shownStatus{ConferenceStatus: status}).readMembers(ctx, s), next, "next")
	k.checkRule("the page's head", pageRule, next, "next")
}

// checkRecord compares each row with the state after its move.
func (k *talks) checkRecord() {
	s := k.session()
	charter, err := s.ReadCharter(k.t.Context())
	if err != nil {
		k.t.Fatal(err)
	}
	var row strings.Builder
	then, write := terms.New(terms.Options{}), report.RecordWriterFrom(s.Words(charter), &row, 0, report.Options{Width: 200})
	for _, e := range k.record {
		row.Reset()
		then.Apply(&e.Move)
		if err := write(&e); err != nil {
			k.t.Fatal(err)
		}
		if _, rule, has := strings.Cut(row.String(), "New plans need"); has {
			next := then.Clone()
			apply(next, membersOf(next)[0], proposal("next"))
			k.checkRule("record", rule, next, "next")
		}
		if strings.Contains(oneLine(row.String()), "enough consents") && !k.passesWith(then, e.Move.Plan, nil) {
			k.t.Fatalf("the plan would not pass, but record says: %s", &row)
		}
	}
}

// TestOutputsAgreeWithTheStateMachine changes the members at random, with weights and readmissions, while plans are open.
// The commands ask a lagging node first.
func TestOutputsAgreeWithTheStateMachine(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(60), 0, 1, 2, 3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			k := newTalks(t, seed)
			for i := range 6 {
				k.move(membersOf(k.state)[0], proposal(fmt.Sprint("plan", i)))
				k.changeMembers()
				for range 2 {
					members, plan := membersOf(k.state), fmt.Sprint("plan", k.random.IntN(i+1))
					result := k.move(members[k.random.IntN(len(members))], terms.Move{Verb: terms.VerbConsent, Plan: plan})
					if v, _ := k.state.Plan(plan); !result.Refused && v.Outcome == terms.Open {
						answer := report.Answer(wording.WordsForCommands(k.founded.Charter()), "RECORDED:", k.record, report.Options{Width: 200})
						k.checkVote("the answer", answer, &v, false)
					}
				}
				if i%3 == 2 {
					k.checkOutputs()
				}
			}
			k.checkRecord()
		})
	}
}
