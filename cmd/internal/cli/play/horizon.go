package play

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
)

// lastInstant returns how far a play can go: to the horizon that its file sets, or else as far as any run.
func (s *Script) lastInstant() terms.Instant {
	own := *s.Own
	own.RunsOn = own.RunsOn || !s.hasHorizon
	return own.Start.Add(own.Longest())
}

// lengthen lets the text's run last until a time, and longer if it needs to.
func (s *Script) lengthen(until terms.Instant) error {
	edit := horizonEdit(until.Sub(s.Own.Start))
	s.Horizon = edit.Values[0]
	return s.editText(edit)
}

func horizonEdit(least terms.Duration) edit.Edit {
	value := "at least " + scenarios.WriteValue(terms.Span(least))
	return edit.Edit{Path: []string{"horizon"}, Values: []string{value}, Last: true}
}

// passHorizon lengthens the run if the player has skipped over something that is due after its end.
func (g *Game) passHorizon() error {
	until := min(g.Now, g.Script.lastInstant())
	if !g.IsOver() || !g.At.IsDueBy(until) {
		return nil
	}
	script := g.Script
	err := script.lengthen(until)
	if err == nil {
		err = script.read()
	}
	if err == nil {
		err = g.Player.Save(&script)
	}
	if err != nil {
		g.Now = g.At.End
		return err
	}
	g.Script = script
	if g.At.Lengthen(script.Played) != nil {
		g.goal = thePresent
		g.Player.Print("This changes how the scenario runs.\n" +
			"Restarting the nodes with empty logs, and replaying the session so far.\n")
	}
	return nil
}

// stopAtEnd keeps the clock within the horizon, and says what is left.
func (g *Game) stopAtEnd() {
	if !g.IsOver() {
		return
	}
	last := g.Script.lastInstant()
	if g.Now > last {
		g.Now = last
		g.Player.Print("The scenario's horizon is " + g.Rows.Time(g.Now) + ".\n")
	}
	switch deadline := g.At.Deadline; {
	case deadline == nil:
		g.Player.Print("No events remain. ")
	case *deadline > last:
		g.Player.Print("The next deadline, " + g.Rows.Time(*deadline) + ", is beyond the scenario's horizon.\n")
	default:
		g.Player.Print("The run ends here, unless you skip to the next deadline, " + g.Rows.Time(*deadline) + ".\n")
	}
	g.Player.Print("Press Enter to see the result and stop the nodes.\n")
}
