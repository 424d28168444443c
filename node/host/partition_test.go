package host_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/node/wire"
)

// TestMovesAndReadersOfACapitalThatIsCutOff cuts Moscow off while its moves wait, and Kyiv amends a plan.
func TestMovesAndReadersOfACapitalThatIsCutOff(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	for _, c := range configs {
		c.Chaos = true
		charter, err := c.LoadCharter()
		must(t, err)
		charter.Terms = []terms.Term{{ID: "air", Kind: terms.KindFlag}}
		must(t, os.WriteFile(filepath.Join(c.Folder(), c.Charter), mustJSON(t, charter), 0o600))
	}
	hosts := startAll(t, configs)
	cut := func(cut bool) {
		for _, other := range hosts[:2] {
			other.Wire().Faults().Change("moscow", func(l *wire.Line) { l.Cut = cut })
			hosts[2].Wire().Faults().Change(other.Node().ID(), func(l *wire.Line) { l.Cut = cut })
		}
	}
	air := func(on bool) []terms.Setting { return []terms.Setting{{Term: "air", Value: terms.Flag(on)}} }
	kyiv, moscow, consent := client(t, configs[0]), client(t, configs[2]), terms.Move{Verb: terms.VerbConsent, Plan: "truce"}
	makeMove(t, kyiv, terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "all", Terms: air(true)}})
	if a := makeMove(t, moscow, consent); a.Version != 1 || a.AmendedBy != "" {
		t.Errorf("the first consent: got %+v, want version 1", a)
	}
	cut(true)
	var waiting sync.WaitGroup
	for name, submit := range map[string]func() (node.Outcome, terms.Refusal, error){
		"one request": func() (node.Outcome, terms.Refusal, error) { return post(t, configs[2], consent) },
		"many requests": func() (node.Outcome, terms.Refusal, error) {
			a, err := moscow.SubmitUntilKnown(patiently(t), consent)
			return a.Outcome, a.Code, err
		},
	} {
		waiting.Go(func() {
			if outcome, code, err := submit(); err != nil || code != terms.RefusedVersion {
				t.Errorf("a consent in %s, given before an amendment: got %s, %q, %v; want it refused for its version", name, outcome, code, err)
			}
		})
	}
	waiting.Go(func() {
		if outcome, _, err := post(t, configs[2], terms.Move{Verb: terms.VerbSay, Text: "waited"}); err != nil || outcome != node.Recorded {
			t.Errorf("a move that waited: got %s, %v; want it recorded", outcome, err)
		}
	})
	say(t, kyiv, "news")
	for event, err := range clientOf(t, configs[2], configs[2], configs[1]).Follow(patiently(t), 0) {
		if must(t, err); event.Move != nil && event.Move.Move.Text == "news" { // it has gone on at London
			break
		}
	}
	makeMove(t, kyiv, terms.Move{Verb: terms.VerbAmend, Plan: "truce", Set: air(false)})
	awaitTooOld(t, kyiv, terms.Instant(time.Now().Unix()+1))
	healed := terms.Instant(time.Now().Unix())
	cut(false)
	waiting.Wait()
	_, err := moscow.Plan(patiently(t), "truce", node.Linearizable)
	must(t, err)
	if a := makeMove(t, moscow, consent); a.Version != 2 || a.AmendedBy != "kyiv" {
		t.Errorf("a consent after the amendment: got %+v, want version 2, amended by kyiv", a)
	}
	var times []terms.Instant
	for _, e := range hosts[2].Node().Record() {
		if e.Move.Text == "waited" {
			times = append(times, e.Move.Time)
		}
	}
	if len(times) != 1 || times[0] < healed-5 {
		t.Errorf("the move that waited until %v is recorded at %v", healed, times)
	}
}

// awaitTooOld waits until the leader refuses a move with this time, because it is dated back too far.
func awaitTooOld(t *testing.T, c *api.Client, at terms.Instant) {
	t.Helper()
	ctx := patiently(t)
	for {
		a, err := c.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: "in time?", Time: at})
		must(t, err)
		if a.Outcome == node.Refused {
			return
		}
		host.Pause(ctx, 200*time.Millisecond)
	}
}

// post sends a move in one request that waits for a minute.
func post(t *testing.T, c *host.Config, m terms.Move) (node.Outcome, terms.Refusal, error) {
	client, err := c.Client()
	if err != nil {
		return "", "", err
	}
	defer client.Close()
	answer, err := client.HTTP.Post("https://"+c.API.Address()+"/v1/moves?wait=1m", "application/json", bytes.NewReader(mustJSON(t, api.MoveRequest{Move: m})))
	if err != nil {
		return "", "", err
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode/100 != 2 {
		problem, _ := io.ReadAll(answer.Body)
		return "", "", errors.New(string(problem))
	}
	var a api.MoveAnswer
	err = json.NewDecoder(answer.Body).Decode(&a)
	return a.Outcome, a.Code, err
}

func mustJSON(t *testing.T, v any) []byte {
	b, err := json.Marshal(v)
	must(t, err)
	return b
}
