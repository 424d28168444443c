package api

import (
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// write makes the next version of the plan "peace", as london.
func (f *fake) write() {
	f.mu.Lock()
	plan, _ := f.state.Plan("peace")
	m := terms.Move{Capital: "london", Number: f.state.LastNumber("london") + 1, Time: f.state.Now(), Plan: "peace", NoConsent: true}
	f.mu.Unlock()
	text := []terms.Setting{{Term: "truce", Value: terms.Flag(plan.Version%2 == 0)}}
	if plan.Version == 0 {
		m.Verb, m.Draft = terms.VerbPropose, &terms.Draft{Procedure: "plain", Terms: text}
	} else {
		m.Verb, m.Set = terms.VerbAmend, text
	}
	f.apply(m)
}

// stoppedClock leaves each move the time of the record, so that no window ends.
func stoppedClock() terms.Instant { return 1_000_000_000 }

// behindRelay is a capital whose log ends with the charter.
type behindRelay struct{ *fake }

func (b behindRelay) Stats() node.Stats {
	s := b.fake.Stats()
	s.LastIndex = 1
	return s
}

func TestWhichVersionAnAnswerGoesTo(t *testing.T) {
	days := []terms.Setting{{Term: "days", Value: terms.Value{Kind: terms.KindDuration, Duration: terms.Week}}}
	for _, c := range []struct {
		steps string // the last one is the answer
		lacks bool   // the capital's log lacks the plan
		want  terms.Refusal
	}{
		{"write write consent", false, terms.RefusedUnseen},
		{"write write abstain", false, terms.RefusedUnseen},
		{"write write lift", false, terms.RefusedUnseen},
		{"write write amend", false, terms.RefusedUnseen},
		{"write consent write consent", false, terms.RefusedUnseen},
		{"write amend consent", false, ""},
		{"write write fail-to-read consent", false, terms.RefusedUnseen},
		{"write read write consent", false, terms.RefusedVersion},
		{"write read write abstain", false, terms.RefusedVersion},
		{"write read write amend", false, terms.RefusedVersion},
		{"write read write object", false, ""},
		{"write read write veto", false, ""},
		{"write read write read consent", false, ""},
		{"write read amend consent", false, ""},
		{"write write others-read consent", false, terms.RefusedUnseen},
		{"write fail-to-read write consent", false, terms.RefusedUnseen},
		{"fail-to-read write write consent", false, terms.RefusedUnseen},
		{"fail-to-read write consent", false, ""},
		{"miss write write consent", false, terms.RefusedUnseen},
		{"miss write consent", false, ""},
		{"miss write write read consent", false, ""},
		{"write read restart write fail-to-read consent", false, terms.RefusedUnseen},
		{"write restart write consent", false, terms.RefusedUnseen},
		{"write read restart fail-to-read consent", false, ""},
		{"write read write fail-to-read consent", false, terms.RefusedVersion},
		{"write read draft consent", false, ""},
		{"write read write draft consent", false, terms.RefusedVersion},
		{"write write draft consent", true, terms.RefusedUnseen},
		{"write consent", true, ""},
		{"write write consent", true, terms.RefusedUnseen},
		{"write write object", true, ""},
		{"write write read consent", true, ""},
		{"write read write consent", true, terms.RefusedVersion},
		{"consent", true, terms.RefusedUnknown},
	} {
		for _, untilKnown := range []bool{false, true} {
			f := newFake(t, "kyiv")
			var capital Capital = f
			if c.lacks {
				capital = behindRelay{f}
			}
			client, srv := serve(t, capital, Options{Clock: stoppedClock})
			submit := (*Client).Submit
			if untilKnown {
				submit = (*Client).SubmitUntilKnown
			}
			var a MoveAnswer
			var err error
			for step := range strings.FieldsSeq(c.steps) {
				switch step {
				case "write":
					f.write()
				case "read":
					_, err = client.Plan(t.Context(), "peace", node.Local)
				case "fail-to-read":
					f.readErr = node.ErrUnavailable
					_, _ = client.Plan(t.Context(), "peace", node.Linearizable)
					f.readErr = nil
				case "miss": // nobody has proposed it, as far as this node knows
					_, _ = client.Plan(t.Context(), "peace", node.Local)
				case "restart":
					client, srv = serve(t, capital, Options{Clock: stoppedClock, Restarted: true})
				case "others-read":
					_, err = clientOf(t, "london", srv.URL).Plan(t.Context(), "peace", node.Local)
				case "amend", "draft":
					a, err = submit(client, t.Context(), terms.Move{Verb: terms.VerbAmend, Plan: "peace", Set: days, NoConsent: step == "draft"})
				default:
					a, err = submit(client, t.Context(), terms.Move{Verb: terms.Verb(step), Plan: "peace"})
				}
				if err != nil {
					t.Fatalf("%s: %v", c.steps, err)
				}
			}
			if a.Code != c.want || c.want == terms.RefusedVersion && !strings.Contains(a.Reason, readAgain) {
				t.Errorf("%s (lacks: %v, until known: %v): got %q: %s; want %q", c.steps, c.lacks, untilKnown, a.Code, a.Reason, c.want)
			}
			if a.Refused && strings.Contains(a.Reason, "restarted") != strings.Contains(c.steps, "restart") {
				t.Errorf("%s: the refusal has the wrong cause: %s", c.steps, a.Reason)
			}
		}
	}
}

// TestARetryKeepsItsVersion sends the same body again, with its number, after an amendment.
func TestARetryKeepsItsVersion(t *testing.T) {
	f := newFake(t, "kyiv")
	client, _ := serve(t, f, Options{Clock: stoppedClock})
	f.write()
	f.submit = func(terms.Move) (node.Receipt, error, bool) {
		return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: 1}, node.ErrUnknown, true
	}
	consent := terms.Move{Verb: terms.VerbConsent, Plan: "peace"}
	if a, _ := client.Submit(t.Context(), consent); a.Number != 1 || a.Version != 1 {
		t.Fatalf("got %+v, want number 1 and version 1 for the retry", a)
	}
	f.submit, consent.Number = nil, 1
	f.write()
	if a, err := client.Submit(t.Context(), consent); err != nil || a.Code != terms.RefusedVersion {
		t.Errorf("the retry: got %+v, %v; want it refused for its version", a, err)
	}
	restarted, _ := serve(t, f, Options{Clock: stoppedClock})
	if a, err := restarted.Submit(t.Context(), consent); err != nil || !a.Repeat {
		t.Errorf("the retry after a restart: got %+v, %v; want its first result", a, err)
	}
}

// TestAConsentWaitsForItsNode gives a consent while the capital's node is down.
func TestAConsentWaitsForItsNode(t *testing.T) {
	for versions, want := range map[int]terms.Refusal{1: "", 2: terms.RefusedUnseen} {
		f := newFake(t, "kyiv")
		client, _ := serve(t, f, Options{Clock: stoppedClock})
		lost := false
		client.http = &http.Client{Transport: lossyTransport{client.http.Transport, func(*http.Request) bool {
			for i := 0; i < versions && !lost; i++ {
				f.write()
			}
			first := !lost
			lost = true
			return first
		}}}
		if a, err := client.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbConsent, Plan: "peace"}); err != nil || a.Code != want {
			t.Errorf("%d versions: got %+v, %v; want the code %q", versions, a, err, want)
		}
	}
}

func TestAConsentDoesNotWaitForAProposal(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	proposed := f.Record()[1].Move.Time
	s := newServer(f, withDefaults(Options{Clock: func() terms.Instant { return proposed + 10 }}))
	for waited, refused := range map[time.Duration]bool{5 * time.Second: false, time.Minute: true} {
		if a, err := s.versionSeen(t.Context(), "peace", s.answerGiven(waited)); err != nil || (a.Refusal != "") != refused {
			t.Errorf("a consent of %v ago, to a proposal of 10 s ago: got %+v, %v", waited, a, err)
		}
	}
}

// TestAMoveWithoutATimeIsNotRefusedForIt lets a leader refuse every time.
func TestAMoveWithoutATimeIsNotRefusedForIt(t *testing.T) {
	f := newFake(t, "kyiv")
	client, _ := serve(t, f, Options{Clock: stoppedClock})
	f.submit = func(terms.Move) (node.Receipt, error, bool) {
		return node.Receipt{Outcome: node.Refused, Result: terms.Result{Refused: true, Code: terms.RefusedTime}}, nil, true
	}
	if a, err := client.Submit(t.Context(), terms.Move{Verb: terms.VerbSay}); !isCode(err, CodeNotRecorded) {
		t.Errorf("got %+v, %v; want a technical failure", a, err)
	}
}

// TestANumberedYesAfterARestart sends a consent that an earlier process may have got before an amendment.
func TestANumberedYesAfterARestart(t *testing.T) {
	f := newFake(t, "kyiv")
	client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: true})
	f.write()
	f.write()
	consent := terms.Move{Verb: terms.VerbConsent, Plan: "peace", Number: 1}
	if a, err := client.SubmitUntilKnown(within(t, testTime), consent); err != nil || a.Code != terms.RefusedUnseen {
		t.Errorf("as the first move: got %+v, %v; want it refused", a, err)
	}
	_, _ = client.Submit(t.Context(), terms.Move{Verb: terms.VerbAbstain, Plan: "peace", Version: 2})
	consent.Number = 3 // the refusal has used one
	if a, err := client.Submit(t.Context(), consent); err != nil || a.Outcome != node.Recorded {
		t.Errorf("after another move: got %+v, %v; want it recorded", a, err)
	}
}

func TestAYesThatItsCallerHeldBack(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	f.write()
	client, _ := serve(t, f, Options{Clock: stoppedClock})
	consent := terms.Move{Verb: terms.VerbConsent, Plan: "peace"}
	for _, when := range []string{"unread", "read after it was given"} {
		if a, err := client.SubmitGivenAt(within(t, testTime), consent, time.Now(), time.Now().Add(-time.Hour)); err != nil || a.Code != terms.RefusedUnseen {
			t.Errorf("%s: got %+v, %v; want it refused", when, a, err)
		}
		_, _ = client.Plan(t.Context(), "peace", node.Local)
	}
}

func TestReadsOfUnknownPlansTakeLittleMemory(t *testing.T) {
	s := newServer(newFake(t, "kyiv"), withDefaults(Options{}))
	s.noteRead(strings.Repeat("x", maxIDBytes+1), 0, 0)
	long := len(s.texts.plans)
	for i := range 2 * maxAsked {
		s.noteRead(strconv.Itoa(i), 0, 0)
	}
	if long != 0 || len(s.texts.plans) != maxAsked {
		t.Errorf("%d long and %d short ids are kept", long, len(s.texts.plans))
	}
}

func TestARestartForgetsWhatWasRead(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: true})
	f.write()
	for _, want := range []terms.Refusal{terms.RefusedUnseen, ""} {
		if a, err := client.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbConsent, Plan: "peace"}); err != nil || a.Code != want {
			t.Errorf("got %+v, %v; want the code %q", a, err, want)
		}
		_, _ = client.Plan(t.Context(), "peace", node.Local)
	}
}

func TestAPlanComesWithItsWholeDraft(t *testing.T) {
	f := newFake(t, "kyiv")
	want := terms.Draft{Procedure: "plain", Lasts: 77 * terms.Day, Steps: []terms.Step{{ID: "go", By: "kyiv"}}}
	f.apply(terms.Move{Capital: "paris", Number: 1, Time: stoppedClock(), Verb: terms.VerbPropose, Plan: "peace", Draft: new(want)})
	f.write()
	want.Terms = []terms.Setting{{Term: "truce", Value: terms.Flag(false)}}
	client, _ := serve(t, f, Options{})
	if a, err := client.Plan(t.Context(), "peace", node.Local); err != nil || !reflect.DeepEqual(a.Draft, &want) {
		t.Errorf("got %+v, %v; want %+v", a.Draft, err, want)
	}
}
