package live

import (
	"context"
	"net/http"
	"slices"
	"sync/atomic"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Stepped serves the page of a cluster that plays a scenario. Days can pass between two moments there, so a node that
// was asked a moment ago would seem to be days behind. So this page has no clock of its own: the caller shows it each pause.
type Stepped struct {
	*Server
	page   *page.Live
	opened atomic.Bool

	client       *host.Client
	moves, items int // of the report, as far as the page has them
	notes        []page.Note
}

// ServeStepped starts the server of an empty page.
func ServeStepped(ctx context.Context, played *model.Scenario) (s *Stepped, err error) {
	s = &Stepped{page: page.NewLive(&played.Charter)}
	notes := func([]terms.Entry) []page.Note { return s.notes }
	s.page.SetTyped(page.Typed{Notes: notes, InDays: played.Dating == model.DayNumbers, Seconds: played.UsesSeconds})
	handler := s.page.Handler()
	s.Server, err = LocalOn(ctx, 0, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.opened.Store(true)
		handler.ServeHTTP(w, r)
	}))
	return s, err
}

// WasOpened reports whether anybody has asked for the page.
func (s *Stepped) WasOpened() bool { return s.opened.Load() }

// Begin empties the page for a run that begins.
func (s *Stepped) Begin(c *host.Client, charter *terms.Charter) {
	s.client, s.moves, s.items, s.notes = c, 0, 0, nil
	s.page.Reset(charter)
}

// Show adds what has happened up to a pause.
func (s *Stepped) Show(ctx context.Context, at *sim.Pause) {
	items := at.Report.Timeline[s.items:]
	if len(items) == 0 {
		return
	}
	s.items += len(items)
	s.addMoves(at.Report.Record[:1])
	for i := range items {
		s.addItem(at, &items[i])
	}
	s.addMoves(at.Report.Record)
	s.Poll(ctx, at.Now, slices.ContainsFunc(items, func(it sim.Item) bool { return it.Kind == sim.ItemFault }))
}

func (s *Stepped) addItem(at *sim.Pause, it *sim.Item) {
	note := page.Note{After: s.moves, At: it.At, Ended: it.At}
	switch {
	case it.Kind == sim.ItemMove:
		place := slices.IndexFunc(at.Report.Record, func(e terms.Entry) bool { return e.Index == it.Move.Index })
		s.addMoves(at.Report.Record[:place+1])
		return
	case it.Kind == sim.ItemFault && it.Fault != nil && it.Failed == "":
		note.Fault = it.Fault
	case it.Kind == sim.ItemWaiting && !it.Held && it.Move.Index == 0:
		note.Move, note.Waits = new(it.Move.Move), !it.Move.GivenUp
	default:
		return
	}
	note.Down, note.NoQuorum = at.Out()
	s.notes = append(s.notes, note)
	s.page.ReadNotes()
}

func (s *Stepped) addMoves(record []terms.Entry) {
	for ; s.moves < len(record); s.moves++ {
		s.page.Move(&record[s.moves])
	}
}

// Poll asks the nodes, and shows their answers at a time of the scenario. To try the links takes long if some are cut.
func (s *Stepped) Poll(ctx context.Context, now terms.Instant, triesLinks bool) {
	s.page.SetTime(now.Time())
	showStatus(ctx, s.client, s.page, now.Time)
	if triesLinks {
		showNetwork(ctx, s.client, s.page, s.client.Network(ctx), `Type "status" at the prompt`, now.Time)
	} else {
		showLogs(ctx, s.client, s.page, s.client.Machines(ctx, s.client.Peers), now.Time)
	}
}
