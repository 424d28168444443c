package editor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/report/wording"
)

// makeRoom moves the horizon and widens a term's declaration, if a gesture goes beyond them. It says what it has done.
func (q *question) makeRoom(g *faultfile.Gesture) (note string, err error) {
	at := q.timeOf(g).RoundedUp()
	if err := checkLasting(q.s, g.Term, g.Value); err != nil || q.lesson != nil {
		return "", err
	}
	f := q.file()
	if at > q.s.Longest() && !q.s.RunsOn {
		days := at/terms.Day + 1
		f.set(fmt.Sprintf("%dd", days), "horizon")
		note = fmt.Sprintf("The run was extended to %d days. ", days)
	}
	if g.Term != "" && g.Value != "" && f.has("terms") && declare(q.s, f, g) {
		note += "The term was updated to allow this value."
	}
	if note == "" {
		return "", nil
	}
	if _, err := f.parse(); err != nil {
		return "", err
	}
	q.Text = f.text
	q.read(q.readings)
	return strings.TrimSpace(note), nil
}

// timeOf returns the latest time that a gesture names. One that is typed as the axis shows it gets the words of a script.
func (q *question) timeOf(g *faultfile.Gesture) model.Millis {
	if g.Do == faultfile.Remove || g.Do == faultfile.Turn {
		return 0
	}
	if g.Typed == "" || g.Do != faultfile.Add && g.Do != faultfile.TypeAt {
		return model.MillisOf(g.At + g.For)
	}
	at, fraction, err := wording.WordsIn(q.s).ReadTime(g.Typed)
	if err != nil || at < q.s.Start { // the parser reads a range, and explains a mistake
		return 0
	}
	since := model.MillisOf(at.Sub(q.s.Start)) + fraction
	whole, _ := scenarios.ReadFraction(g.Typed)
	_, notLength := scenarios.ReadLength(whole)
	if _, notDate := scenarios.ReadInstant(g.Typed); notLength != nil && notDate != nil {
		g.Typed = q.s.WriteExactTime(since)
	}
	whole, fraction = scenarios.ReadFraction(g.TypedFor)
	length, _ := scenarios.ReadDuration(whole)
	return since + model.MillisOf(length) + fraction
}

// declare lets a file that declares its terms have the term and the value of a gesture. It reports whether that was needed.
func declare(s *model.Scenario, f *sourceFile, g *faultfile.Gesture) bool {
	t, value := s.Charter.Term(g.Term), scenarios.WriteText(g.Value)
	if t == nil {
		other := "none" // a choice has two values or more
		if strings.EqualFold(g.Value, other) {
			other = "some"
		}
		title := scenarios.WriteText(g.Term)
		g.Term = idsOf(s).New(g.Term, "article")
		f.set("{title: "+title+", choice: ["+value+", "+other+"]}", "terms", g.Term)
		return true
	}
	if _, err := readValue(s, t.ID, value); err == nil {
		return false
	}
	kind := string(t.Kind)
	values, _ := f.places().Written("terms", t.ID, kind)
	n, notNumber := scenarios.ReadNumber(g.Value, cmp.Or(t.Unit, t.ID))
	switch {
	case t.Kind == terms.KindQuantity && notNumber == nil:
		f.set(scenarios.WriteNumber(min(t.Min, n))+".."+scenarios.WriteNumber(max(t.Max, n)), "terms", t.ID, kind)
	case t.Kind == terms.KindChoice && strings.HasPrefix(values.YAML, "{"):
		f.set(value, "terms", t.ID, kind, value)
	case len(t.Options)+len(t.Durations) > 0:
		f.set(value, "terms", t.ID, kind, strconv.Itoa(len(t.Options)+len(t.Durations)))
	default:
		return false
	}
	return true
}

// givePlan gives a proposal a plan that no other step proposes. If it has to add one to the file, it says so.
func (e *Engine) givePlan(ctx context.Context, q *question, g *faultfile.Gesture) (note string, err error) {
	setsVerb := g.Do == faultfile.Add || g.Do == faultfile.Turn
	if !setsVerb || g.Verb != string(terms.VerbPropose) || q.lesson != nil {
		return "", nil
	}
	steps := q.steps()
	if g.Do == faultfile.Turn && g.Step >= 0 && g.Step < len(q.s.Script) {
		g.Plan = cmp.Or(g.Plan, handleOf(steps, g.Step).Plan)
	}
	selected := q.s.Plan(g.Plan)
	if g.Plan = steps.PlanToPropose(*g); g.Plan != "" || selected == nil {
		return "", nil
	}
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return "", err
	}
	f, version := q.file(), textOf(replay(q.s, q.recordBefore(run.Report, *g)), selected.ID)
	id, title := nextPlan(q.s, "Plan")
	f.set(steps.CopyOf(selected, version, title), "plans", id)
	if _, err := f.parse(); err != nil {
		return "", err
	}
	g.Plan, q.Text = id, f.text
	q.read(q.readings)
	if !steps.LendsTerms(selected) || len(version) == 0 {
		return title + " was created with no terms.", nil
	}
	return fmt.Sprintf("%s was created with the terms of “%s”.", title, wording.WordsIn(q.s).Title(selected.ID)), nil
}

// recordBefore returns what a run has recorded before the step that a gesture adds or turns.
func (q *question) recordBefore(r *sim.Report, g faultfile.Gesture) []terms.Entry {
	at, own := q.s.Start.Add(q.timeOf(&g).Whole()), (*sim.Played)(nil)
	if g.Do == faultfile.Turn && g.Step >= 0 && g.Step < len(q.s.Script) {
		step := &q.s.Script[g.Step]
		isOfStep := func(item sim.Item) bool { return item.Kind == sim.ItemMove && item.Move.Pos == step.Pos }
		if i := slices.IndexFunc(r.Timeline, isOfStep); i >= 0 {
			at, own = r.Timeline[i].At, r.Timeline[i].Move
		} else if step.At != nil {
			at = q.s.Start.Add(step.At.Min)
		} else { // its condition never holds
			return r.Record
		}
	}
	isLater := func(e terms.Entry) bool {
		return e.Move.Time > at || own != nil && e.Move.Capital == own.Capital && e.Move.Number == own.Number
	}
	if i := slices.IndexFunc(r.Record, isLater); i >= 0 {
		return r.Record[:i]
	}
	return r.Record
}
