package api

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// A node that ignored the focus would still give right answers, only slowly.
func TestAFocusLeavesOutOtherPlans(t *testing.T) {
	const plans = 20
	client, ctx := newCluster(t).clients["kyiv"], within(t, testTime)
	for i := range plans {
		draft := &terms.Draft{Procedure: "plain", Terms: []terms.Setting{{Term: "truce", Value: terms.Flag(true)}}}
		a, err := client.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbPropose, Plan: fmt.Sprint("p", i), Draft: draft})
		if err != nil || a.Outcome != node.Recorded {
			t.Fatalf("proposal %d: got %+v, %v", i, a, err)
		}
	}
	if state, err := client.StateFor(ctx, "p3", node.Linearizable); err != nil || len(state.Plans) != 1 {
		t.Errorf("StateFor returned %d plans and %v, want one plan", len(state.Plans), err)
	}
	page, err := client.Excerpt(ctx, record.Focus{Topics: []string{"p3"}}, 1, node.Linearizable)
	var proposed []string
	for _, e := range page.Entries {
		if e.Move.Verb == terms.VerbPropose {
			proposed = append(proposed, e.Move.Plan)
		}
	}
	if err != nil || len(proposed) != 1 || proposed[0] != "p3" {
		t.Errorf("Excerpt returned the proposals %q and %v, want only p3", proposed, err)
	}
}

func TestTheWaitBeginsAnewWithEachPart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, parts, cancel := forEachPart(WithWait(t.Context(), time.Second))
		defer cancel()
		start := time.Now()
		for range 5 {
			time.Sleep(900 * time.Millisecond)
			_, _ = parts.Write(nil)
		}
		<-ctx.Done()
		if took := time.Since(start); took != 5500*time.Millisecond || context.Cause(ctx) != context.DeadlineExceeded {
			t.Errorf("the wait ended after %v with %v, want a second after the last part", took, context.Cause(ctx))
		}
	})
}
