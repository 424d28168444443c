package api

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// slowLink is a capital whose moves can stay on the way to the leader, while london writes a plan.
type slowLink struct {
	*fake
	random *rand.Rand
	copies []terms.Move
	early  terms.Instant // when the last copy left that was ahead of the proposal
}

func wallClock() terms.Instant { return terms.Instant(time.Now().Unix()) }

// send is the hook for fake.submit.
func (l *slowLink) send(m terms.Move) (node.Receipt, error, bool) {
	if record.MovesOf(l.record).TextOf("peace").Made == nil {
		l.early = wallClock()
	}
	l.meanwhile()
	if l.random.IntN(2) == 0 {
		return node.Receipt{}, nil, false
	}
	m.Capital, m.Number = l.id, cmp.Or(m.Number, 1)
	l.copies = append(l.copies, m)
	return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, InDoubt: true, Number: m.Number}, node.ErrUnknown, true
}

// meanwhile lets a few things happen elsewhere.
func (l *slowLink) meanwhile() {
	for range l.random.IntN(4) {
		switch l.random.IntN(6) {
		case 0:
			l.deliver()
		case 1, 2:
			time.Sleep(10 * time.Second)
			l.tick()
		default:
			l.write()
		}
	}
}

// tick brings the record to the present time.
func (l *slowLink) tick() {
	l.apply(terms.Move{Capital: "paris", Number: l.state.LastNumber("paris") + 1, Verb: terms.VerbSay, Time: wallClock()})
}

func (l *slowLink) deliver() {
	for _, m := range l.copies {
		l.apply(m)
	}
	l.copies = nil
}

// submitUntilKnown sends a move again with its number, as a client over HTTP does.
func (l *slowLink) submitUntilKnown(t *testing.T, move terms.Move) node.Receipt {
	s := newServer(l, withDefaults(Options{Clock: wallClock}))
	if version := record.MovesOf(l.record).TextOf("peace").Version; version > 1 && l.random.IntN(4) > 0 {
		s.noteRead("peace", version, 0)
	}
	namesTime, namesVersion := l.random.IntN(4) == 0, l.random.IntN(2) == 0
	for range 100 {
		asked := MoveRequest{Move: move}
		if now := wallClock(); namesTime {
			asked.Time = &now
		}
		receipt, _ := s.submitWithTime(t.Context(), &asked)
		if !receipt.MayBeRecorded {
			return receipt
		}
		move.Number = receipt.Number
		if namesVersion {
			move.Version = asked.Version
		}
		l.meanwhile()
		l.readErr = []error{nil, nil, node.ErrUnavailable}[l.random.IntN(3)]
	}
	t.Fatal("the move gets no outcome")
	return node.Receipt{}
}

// counted returns the text for which a move of the capital has counted.
func (l *slowLink) counted() (text record.Text, found bool) {
	for i, e := range l.record {
		if e.Move.Capital == l.id && e.Move.Plan != "" && !e.Result.Refused {
			return record.MovesOf(l.record[:i]).TextOf("peace"), true
		}
	}
	return text, false
}

// TestTheAnswerToAYesIsFinal gives a yes without a version, often before its plan is proposed. However
// late its copies arrive, it counts only if the client was told so, and never for a later text.
func TestTheAnswerToAYesIsFinal(t *testing.T) {
	days := []terms.Setting{{Term: "days", Value: terms.Value{Kind: terms.KindDuration, Duration: terms.Week}}}
	moves := []terms.Move{{Verb: terms.VerbConsent}, {Verb: terms.VerbAbstain}, {Verb: terms.VerbAmend, Set: days}}
	codes := map[terms.Refusal]int{}
	for seed := range uint64(1000) {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Until(stoppedClock().Time()))
			l := &slowLink{fake: newFake(t, "kyiv"), random: rand.New(rand.NewPCG(seed, 1))}
			l.submit = l.send
			l.meanwhile()
			move := moves[l.random.IntN(len(moves))]
			move.Plan, move.Number = "peace", l.random.Uint64N(2)
			given, version := wallClock(), max(1, record.MovesOf(l.record).TextOf("peace").Version)

			receipt := l.submitUntilKnown(t, move)
			codes[receipt.Result.Code]++
			l.deliver()
			isOwn := func(e terms.Entry) bool { return e.Move.Capital == l.id && e.Move.Verb == move.Verb }
			if hasEntry := slices.ContainsFunc(l.record, isOwn); hasEntry != (receipt.Result.Sequence > 0) {
				t.Errorf("seed %d: the answer is %+v, but the move has an entry: %v", seed, receipt.Result, hasEntry)
			}
			text, counts := l.counted()
			if counts != (receipt.Outcome == node.Recorded) {
				t.Errorf("seed %d: the answer is %s (%s), but the move counts: %v", seed, receipt.Outcome, receipt.Result.Reason, counts)
			}
			if counts && text.Version != version {
				t.Errorf("seed %d: a yes to version %d counts for version %d", seed, version, text.Version)
			}
			if counts && text.Made.Move.Time > max(given, l.early) { // a proposal of the same second can overtake a copy
				t.Errorf("seed %d: a yes of %v counts for a text of %v", seed, given, text.Made.Move.Time)
			}
		})
	}
	for _, code := range []terms.Refusal{"", terms.RefusedUnknown, terms.RefusedVersion, terms.RefusedUnseen} {
		if codes[code] == 0 {
			t.Errorf("no answer has the code %q: %v", code, codes)
		}
	}
}

// withoutAnswer submits a move that stays on its way, and returns that copy.
func withoutAnswer(t *testing.T, s *server, f *fake, move terms.Move) (held terms.Move) {
	f.submit = func(m terms.Move) (node.Receipt, error, bool) {
		held = m
		return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: m.Number}, node.ErrUnknown, true
	}
	_, _ = s.submitWithTime(t.Context(), &MoveRequest{Move: move})
	f.submit, held.Capital = nil, f.id
	return held
}

// afterReading returns a server at which the capital has read a version of "peace".
func afterReading(f *fake, version int) *server {
	s := newServer(f, withDefaults(Options{Clock: stoppedClock}))
	s.noteRead("peace", version, 0)
	return s
}

var firstConsent = terms.Move{Verb: terms.VerbConsent, Plan: "peace", Number: 1}

func TestOtherRequestsLeaveAYesItsVersion(t *testing.T) {
	rival := firstConsent
	rival.Verb = terms.VerbAbstain
	for name, other := range map[string]func(*server, *fake){
		"another yes with its number":   func(s *server, f *fake) { withoutAnswer(t, s, f, rival) },
		"a slower try whose read fails": func(s *server, _ *fake) { s.texts.noteSent(firstConsent, s.answerGiven(0)) },
	} {
		f := newFake(t, "kyiv")
		s := newServer(f, withDefaults(Options{Clock: stoppedClock}))
		f.write()
		withoutAnswer(t, s, f, firstConsent)
		other(s, f)
		f.write()
		if r, err := s.submitWithTime(t.Context(), &MoveRequest{Move: firstConsent}); r.Result.Code != terms.RefusedVersion {
			t.Errorf("%s: got %+v, %v; want it refused for its version", name, r, err)
		}
	}
}

// TestTheLogDecidesAboutACopy lets the copy of an earlier process come just before the stand-in, or at any time after it.
func TestTheLogDecidesAboutACopy(t *testing.T) {
	for comesFirst, want := range map[bool]node.Outcome{true: node.Recorded, false: node.Refused} {
		f := newFake(t, "kyiv")
		f.write()
		f.write()
		held := withoutAnswer(t, afterReading(f, 2), f, firstConsent)
		f.submit = func(terms.Move) (node.Receipt, error, bool) {
			if comesFirst {
				f.apply(held)
			}
			return node.Receipt{}, nil, false
		}
		for _, hasRead := range []bool{false, true} { // the first answer is lost
			s := newServer(f, withDefaults(Options{Clock: stoppedClock, Restarted: true}))
			if hasRead {
				s.noteRead("peace", 2, 0)
			}
			r, err := s.submitWithTime(t.Context(), &MoveRequest{Move: firstConsent})
			if counts := !f.apply(held).Refused; r.Outcome != want || counts != comesFirst {
				t.Errorf("got %+v, %v; want %s. The copy counts: %v", r, err, want, counts)
			}
		}
	}
}

func TestARefusedYesWithTooHighANumberEnds(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	f.write()
	client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: true})
	yes := firstConsent
	yes.Number = 7
	if a, err := client.Submit(t.Context(), yes); !isCode(err, CodeWrongNumber) {
		t.Errorf("got %+v, %v; want a wrong number", a, err)
	}
}

func TestAnExpelledCapitalStopsRetrying(t *testing.T) {
	for hasExpulsion, want := range map[bool]node.Outcome{true: node.Refused, false: node.Unknown} {
		f := newFake(t, "kyiv")
		f.write()
		for _, id := range []string{"london", "paris"} {
			if hasExpulsion {
				f.apply(terms.Move{Capital: id, Number: f.state.LastNumber(id) + 1, Time: stoppedClock(), Verb: terms.VerbExpel, Against: "kyiv"})
			}
		}
		f.readErr = node.ErrExpelled
		client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: true})
		client.pause = func(context.Context, int) error {
			t.Error("the client tries again")
			return context.Canceled
		}
		if a, _ := client.SubmitUntilKnown(t.Context(), firstConsent); a.Outcome != want {
			t.Errorf("got %+v, want %s", a, want)
		}
	}
}

// The leader refuses the time of a retry. The first copy, for which an earlier process has chosen another version, counts.
func TestAnEarlyRetryFindsItsCopy(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	s := newServer(f, withDefaults(Options{Clock: stoppedClock, Restarted: true}))
	s.noteRead("peace", 1, 0)
	f.write()
	held := withoutAnswer(t, afterReading(f, 2), f, firstConsent)
	f.submit = func(m terms.Move) (node.Receipt, error, bool) {
		f.apply(held)
		return node.Receipt{Outcome: node.Refused, Number: 1, Result: terms.Result{Code: terms.RefusedTime}}, nil, m.Time > stoppedClock()
	}
	if r, err := s.submitWithTime(t.Context(), &MoveRequest{firstConsent, new(stoppedClock() + 60)}); r.Outcome != node.Recorded {
		t.Errorf("got %+v, %v; want it recorded", r, err)
	}
}

func TestASpentNumberIsPassedOn(t *testing.T) {
	f := newFake(t, "kyiv")
	f.write()
	f.write()
	afterRestart := func(m terms.Move) (MoveAnswer, error) {
		client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: true})
		return client.Submit(t.Context(), m)
	}
	named := firstConsent
	named.Version = 2
	timed := named
	timed.Time = stoppedClock()
	for _, isRetry := range []bool{false, true} {
		if a, err := afterRestart(firstConsent); a.Code != terms.RefusedUnseen || !a.NumberSpent {
			t.Errorf("without a version: got %+v, %v; want it refused, and the number spent", a, err)
		}
		if a, err := afterRestart(timed); !isCode(err, CodeWrongNumber) {
			t.Errorf("with a time: got %+v, %v; want a wrong number", a, err)
		}
		a, err := afterRestart(named)
		if a.Outcome != node.Recorded || a.Number != 2 || a.Repeat != isRetry || a.NumberSpent {
			t.Errorf("with a version: got %+v, %v; want it recorded once, with number 2", a, err)
		}
	}
}

func TestAClientRetriesWithTheNumberThatItsMoveGot(t *testing.T) {
	f := newFake(t, "kyiv")
	for number := range uint64(2) {
		m := standIn(number + 1)
		m.Capital, m.Time = f.id, stoppedClock()
		f.apply(m)
	}
	var sent []uint64
	f.submit = func(m terms.Move) (node.Receipt, error, bool) {
		sent = append(sent, m.Number)
		return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: m.Number}, node.ErrUnknown, len(sent) == 3
	}
	client, _ := serve(t, f, Options{Clock: stoppedClock})
	a, err := client.SubmitUntilKnown(t.Context(), terms.Move{Verb: terms.VerbSay, Text: "hello", Number: 1})
	if a.Outcome != node.Recorded || !slices.Equal(sent, []uint64{1, 2, 3, 3}) {
		t.Errorf("got %+v, %v, after the numbers %v", a, err, sent)
	}
}

func TestAClientDoesNotRenumberAYesPastALaterMove(t *testing.T) {
	for verb, wantsNewNumber := range map[terms.Verb]bool{terms.VerbConsent: false, terms.VerbVeto: true} {
		f := newFake(t, "kyiv")
		isFirst := true
		f.submit = func(m terms.Move) (node.Receipt, error, bool) {
			if !isFirst {
				return node.Receipt{}, nil, false
			}
			isFirst = false
			f.say("a later move")
			return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: m.Number}, node.ErrUnknown, true
		}
		client, _ := serve(t, f, Options{})
		a, err := client.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: verb, Plan: "truce", Version: 1})
		if (a.Number == 2) != wantsNewNumber || isCode(err, CodeWrongNumber) == wantsNewNumber {
			t.Errorf("%s: got %+v, %v; want a new number: %v", verb, a, err, wantsNewNumber)
		}
	}
}
