package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// answerFetch answers a fetchRequest of the capital "from".
func (n *Node) answerFetch(ctx context.Context, from string, body []byte) ([]byte, error) {
	var q fetchRequest
	if err := errors.Join(terms.Decode(body, q.fields), n.outdated(), n.fork.err()); err != nil {
		return nil, err
	}
	var sources []string
	if leader := n.Leader(); q.PassOn && n.cfg.Vouch && leader != "" && leader != from && leader != n.cfg.ID {
		sources = []string{leader}
	}
	if err := n.waitOrFetch(ctx, fetchRequest{Index: q.Index}, sources, raftPatience); err != nil {
		return nil, err
	}
	fsm, expelled := n.latest(), false
	fsm.View(func(s *terms.State) { expelled = s.IsExpelled(from) })
	if expelled {
		return nil, ErrExpelled
	}
	moves := fsm.Moves()
	if q.Have > uint64(moves.Len()) {
		return terms.Encode((&fetchReply{Complete: true}).fields), nil
	}
	if hash := moves.First(int(q.Have)).Hash(); !bytes.Equal(hash[:], q.Hash) {
		return nil, fmt.Errorf("the records of %s and %s differ", n.cfg.ID, from)
	}
	a := replyWith(moves.Log(int(q.Have)))
	return terms.Encode(a.fields), nil
}

// replyWith returns the first submissions of a part of the record, as entries of the log.
func replyWith(log iter.Seq[raft.Log]) (a fetchReply) {
	size := 0
	for entry := range log {
		if size > fetchBytes {
			return a
		}
		a.Log = append(a.Log, entry)
		size += len(entry.Data)
	}
	a.Complete = true
	return a
}
