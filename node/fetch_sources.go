package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"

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
	entries := fsm.Entries()
	if q.Have > uint64(len(entries)) {
		return terms.Encode((&fetchReply{Complete: true}).fields), nil
	}
	if hash := fsm.HashOf(entries[:q.Have]); !bytes.Equal(hash[:], q.Hash) {
		return nil, fmt.Errorf("the records of %s and %s differ", n.cfg.ID, from)
	}
	a, err := replyWith(entries[q.Have:])
	if err != nil {
		return nil, err
	}
	return terms.Encode(a.fields), nil
}

// replyWith returns the first submissions of a part of the record, as entries of the log.
func replyWith(entries []terms.Entry) (a fetchReply, err error) {
	size := 0
	for first, submission := range terms.Submissions(entries) {
		if size > fetchBytes {
			return a, nil
		}
		data, err := submission.Encode()
		if err != nil {
			return a, err
		}
		a.Log = append(a.Log, raft.Log{Index: entries[first].Index, Term: entries[first].RaftTerm, Data: data})
		size += len(data)
	}
	a.Complete = true
	return a, nil
}
