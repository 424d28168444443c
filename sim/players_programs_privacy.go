package sim

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// The comment of a policy names its red lines, needs, points or walk-away. It is part of the
// record's hash, so it stays there, but a program must not learn these limits from it.

// comment is the text of a move, with its capital.
type comment struct{ capital, text string }

// keepPrivate notes what programs are told in place of the comment of a policy's move about a plan.
func (pl *players) keepPrivate(c *capital, m *terms.Move, plan string, version int) {
	if m.Text == "" {
		return
	}
	if pl.publicComments == nil {
		pl.publicComments = map[comment]string{}
	}
	public := ""
	if m.Verb == terms.VerbSay { // that it holds back is an answer; what it needs is secret
		public = policy.Grounds{Plan: plan, Version: version}.Comment()
	}
	pl.publicComments[comment{c.id, m.Text}] = public
}

// publicMove returns a move as a program may know it.
func (pl *players) publicMove(m terms.Move) *terms.Move {
	if public, ok := pl.publicComments[comment{m.Capital, m.Text}]; ok {
		m.Text, m.Signature = public, nil
	}
	return &m
}

// publicState returns the state after the first n moves of the record, as a program may know it.
// The moves are applied anew, since vetoes and reasons repeat their comments.
func (pl *players) publicState(p *program, n uint64) *terms.State {
	if p.state == nil || p.state.Sequence() > n { // a machine that has restarted can know less than before
		p.state = terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	}
	for i := range pl.report.Record {
		if e := &pl.report.Record[i]; e.Result.Sequence > p.state.Sequence() && e.Result.Sequence <= n {
			p.state.Apply(pl.publicMove(e.Move))
		}
	}
	return p.state
}
