package attach

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// margin is more than the real time that elections take, during which the clocks of a cluster run on.
const margin terms.Duration = 30

// headStart keeps the beginning of day 1, which is a whole minute, at least ten seconds ahead of the cluster's clock.
const headStart = 70 * time.Second

// rehearse simulates the file as it is written and then, if it fits the cluster, as the cluster would get it.
func (t *target) rehearse(ctx context.Context, fits bool) error {
	began := time.Now()
	written, err := t.simulateWritten(ctx)
	if err != nil {
		return err
	}
	t.checkRaces(written)
	if t.state == nil {
		return nil
	}
	lead := headStart + 2*time.Since(began) // the second simulation takes about as long as the first
	start := terms.Instant(host.SkippedIn(t.Configs).Now().Add(lead).Truncate(time.Minute).Unix())
	t.checkDeadlines(start.Add(written.EndedAt.Sub(written.Scenario.Start)))
	if !fits || hasFixedDates(written.Scenario) {
		return nil
	}
	t.horizon = written.Scenario.Horizon
	moved := t.onCluster(written.Scenario, start)
	if !t.checkTermLimits(moved) {
		return nil
	}
	if moved.Openings, err = openingsOf(written); err != nil {
		return err
	}
	if t.rehearsed, err = t.simulate(ctx, moved); err != nil {
		return err
	}
	if !t.checkMoveLimits(written) {
		return nil
	}
	changes := differences(t.rehearsed, written)
	if changes != nil {
		t.refuse("The file would have a different result on this cluster, where day 1 is the cluster's present day, "+
			"and undeclared terms are text: %s.\nIf the file counts in months, use days. "+
			`If it compares or bargains over values, declare them under "terms", and start over with %s.`,
			strings.Join(changes, "; "), t.startOver())
		return nil
	}
	t.checkRaces(t.rehearsed) // months have other lengths now
	t.checkDeadlines(t.rehearsed.EndedAt)
	t.checkConditions()
	if t.reasons == nil { // the replay would only stumble over the same things
		t.checkAfterRecord()
	}
	if connect.ClockOf(t.Config) > start {
		t.trouble += "The cluster's clock passed the start of day 1 while Parley checked the file. Try again."
	}
	return nil
}

func (t *target) simulate(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
	result := t.e.Pool.Play(ctx, &worker.Job{Scenario: s, Seed: &t.seed, On: sim.Virtual})
	return result.Report, result.Err
}

// simulateWritten plays the file. If nothing in it asks how the votes end, the run ends after the last move or fault.
func (t *target) simulateWritten(ctx context.Context) (*sim.Report, error) {
	file := *t.source.Scenario
	_, hasHorizon := edit.Locate(file.File, t.source.Text).At("horizon")
	t.isOpenEnded = len(file.Expect) == 0 && (file.RunsOn || !hasHorizon)
	whole, err := t.simulate(ctx, t.source.Scenario)
	if err != nil || !t.isOpenEnded {
		return whole, err
	}
	last := file.Start
	for _, it := range whole.Timeline {
		if it.Move != nil || it.Fault != nil {
			last = it.At
		}
	}
	if file.Bargains() && whole.EndedAt == last { // bargainers give in towards the horizon, so it should stay
		return whole, nil
	}
	file.Horizon, file.RunsOn = max(1, last.Sub(file.Start)), false
	short, err := t.simulate(ctx, &file)
	if err == nil && file.Bargains() && !slices.Equal(movesOf(short), movesOf(whole)) {
		t.refuse(`The capitals would bargain differently in a run that ends after their last move. Set "horizon".`)
	}
	return short, err
}

func movesOf(r *sim.Report) (digests [][32]byte) {
	for _, it := range r.Timeline {
		if it.Kind == sim.ItemMove {
			digests = append(digests, it.Move.Digest())
		}
	}
	return digests
}

// onCluster returns a scenario with the cluster's name, terms and date.
func (t *target) onCluster(file *model.Scenario, start terms.Instant) *model.Scenario {
	live := t.state.Charter()
	s := agenda.Whole(live, file)
	s.Start, s.Charter.Start, s.Charter.Conference = start, start, live.Conference
	if len(s.Plans) == 0 { // the report still reads the earlier plans in the record
		s.Charter.Procedures = live.Procedures
	}
	if len(s.Charter.Terms) == 0 {
		s.Charter.Terms = live.Terms
	}
	if !t.isOpenEnded && !s.Bargains() {
		s.Horizon += margin // a deadline at the horizon can be seconds later
	}
	return s
}

// openingsOf returns the events from which the policies of a run have drawn their delays.
func openingsOf(r *sim.Report) (all []terms.Event, err error) {
	timeline := r.Timeline
	if r.Scenario.AnswersWait { // then the policies keep the delays of the fault-free run
		faultFree, err := sim.Compile(r.Scenario)
		if err != nil {
			return nil, err
		}
		timeline = slices.Concat(timeline, faultFree.Play(r.Seed).Timeline)
	}
	for _, it := range timeline {
		for _, e := range it.Events {
			if e.Kind == terms.EventStageOpened {
				all = append(all, e)
			}
		}
	}
	return all, nil
}

// checkDeadlines refuses a run whose end is after a deadline of an earlier plan.
func (t *target) checkDeadlines(end terms.Instant) {
	clock := terms.Move{Verb: terms.VerbClock, Capital: t.Config.Capital, Time: end.Add(margin)}
	for _, e := range try(t.state.Clone(), clock).Events {
		if e.Plan == "" || t.isInFile(e.Plan) {
			continue
		}
		effect := "closes the vote as it stands"
		if t.state.Outline(e.Plan).Outcome == terms.Adopted {
			effect = "can end the agreement"
		}
		t.refuse("The run would skip past a deadline of %s, which is not in the file. "+
			`Shorten the script or its "horizon", or first pass that deadline with %s, which %s.`,
			e.Plan, t.Command("skip"), effect)
	}
}

// try applies an unsigned move to a copy of the cluster's state.
func try(s *terms.State, m terms.Move) terms.Result {
	m.Conference, m.History, m.Signature = s.Charter().Conference, s.History(), nil
	m.Number = s.LastNumber(m.Capital) + 1
	return s.Apply(&m)
}

// checkConditions refuses a test of a term that names no plan, if an earlier agreement meets it.
func (t *target) checkConditions() {
	var isMet func(terms.Condition) bool
	isMet = func(c terms.Condition) bool {
		if c.Test != nil {
			return c.To == "" && t.state.Holds(c)
		}
		return slices.ContainsFunc(slices.Concat(c.All, c.Any), isMet)
	}
	for _, e := range claimsOf(t.rehearsed.Scenario) {
		if e.Condition != nil && isMet(*e.Condition) {
			t.refuse(`%s tests a term in any adopted plan, and an earlier plan already meets that test. `+
				`Name the file's plan with "in".`, placeOf(t.source.Scenario, e.Pos))
		}
	}
}

// checkAfterRecord replays the rehearsal after the cluster's record, which the simulator did not have. Each move must
// have the same effects there.
func (t *target) checkAfterRecord() {
	state := t.state.Clone()
	isAlike := func(a, b terms.Event) bool { return a.Kind == b.Kind && a.Plan == b.Plan && a.Version == b.Version }
	for _, e := range t.rehearsed.Record {
		if e.Move.Verb.HasNoCapital() {
			continue
		}
		result := try(state, e.Move)
		if result.Code == e.Result.Code && slices.EqualFunc(result.Events, e.Result.Events, isAlike) {
			continue
		}
		if isPastLimit(result.Code) {
			t.refusePastLimit(&e.Move, result.Reason)
			return
		}
		effect := "have a different effect"
		if result.Refused {
			effect = "be refused: " + result.Reason
		}
		t.refuse("After the cluster's earlier moves, the move %q by %s would %s. Change the file, or start over with %s.",
			e.Move.Verb, e.Move.Capital, effect, t.startOver())
		return
	}
}

// checkRaces refuses what is so close to a deadline that a few seconds of real time could change the result.
func (t *target) checkRaces(r *sim.Report) {
	state := terms.New(terms.Options{NoHashes: true})
	for i := range r.Record {
		state.Apply(&r.Record[i].Move)
		due, isDue := state.NextDeadline()
		if !isDue {
			continue
		}
		if i+1 == len(r.Record) {
			t.checkFaultsBefore(r, due)
			break
		}
		switch next := &r.Record[i+1].Move; {
		case next.Time > due: // a lost quorum kept the deadline from being recorded in time
			t.checkFaultsBefore(r, due)
		case next.Verb == terms.VerbClock:
			t.checkExpectationsAfter(r.Scenario, due)
		case isJustBefore(next.Time, due):
			t.refuse("The move %q by %s comes at a deadline, or less than 30 seconds before it. A cluster's clock "+
				"keeps running, so the move could be late. Make it a minute earlier.",
				moveName(next), next.Capital)
		}
	}
}

func moveName(m *terms.Move) string { return strings.TrimSpace(string(m.Verb) + " " + m.Plan) }

func isJustBefore(a, b terms.Instant) bool { return a <= b && b.Sub(a) < margin }

// checkFaultsBefore is for a deadline that the simulator does not record in time, whereas a cluster could.
func (t *target) checkFaultsBefore(r *sim.Report, due terms.Instant) {
	for _, it := range r.Timeline {
		if it.Fault != nil && !it.Fault.Kind.Repairs() && isJustBefore(it.At, due) {
			t.refuse("%s has a fault at a deadline, or less than 30 seconds before it. A cluster could record the "+
				"deadline first. Make the fault a minute earlier.", placeOf(r.Scenario, it.Pos))
		}
	}
}

func (t *target) checkExpectationsAfter(s *model.Scenario, due terms.Instant) {
	for _, e := range s.Expect {
		if e.At != nil && isJustBefore(due, s.Start.Add(e.At.Min)) {
			t.refuse("%s is checked at a deadline, or less than 30 seconds after it. On a cluster, the deadline "+
				"can be seconds later. Check it a minute later.", placeOf(s, e.Pos))
		}
	}
}
