package peers

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// fakeTransport answers AppendEntries itself, and remembers the commit index of the last request.
type fakeTransport struct {
	*raft.InmemTransport
	accepts     bool // the answer to AppendEntries
	commitIndex uint64
}

func (f *fakeTransport) AppendEntries(_ raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	f.commitIndex = req.LeaderCommitIndex
	resp.Term, resp.Success = req.Term, f.accepts
	return nil
}

func (*fakeTransport) SetHeartbeatHandler(func(raft.RPC)) { panic("the handler was not ignored") }

func newFakeTransport() *fakeTransport {
	_, transport := raft.NewInmemTransport("london")
	return &fakeTransport{InmemTransport: transport}
}

var errNotAllowed = errors.New("not allowed")

func allowNothing(any) error { return errNotAllowed }

// TestCommitIndex checks that no message has a commit index beyond its last entry. If a message has
// no entries, the limit is the entry before the message.
func TestCommitIndex(t *testing.T) {
	for _, c := range []struct {
		before          uint64 // index of the entry before the message
		entries         int    // number of entries in the message
		committed, want uint64
	}{
		{before: 17, committed: 20, want: 17},
		{before: 17, entries: 2, committed: 20, want: 19},
		{before: 17, entries: 2, committed: 18, want: 18},
		{committed: 0, want: 0},
	} {
		for _, accepts := range []bool{false, true} {
			f := newFakeTransport()
			f.accepts = accepts
			p := New(f, allowNothing)
			transport, _ := p.Transport(false)
			req := raft.AppendEntriesRequest{Term: 3, PrevLogEntry: c.before, LeaderCommitIndex: c.committed, Entries: make([]*raft.Log, c.entries)}
			for i := range req.Entries {
				req.Entries[i] = &raft.Log{Index: c.before + uint64(i) + 1}
			}
			if err := transport.AppendEntries("kyiv", "kyiv", &req, &raft.AppendEntriesResponse{}); err != nil || f.commitIndex != c.want {
				t.Errorf("a message with %d entries after entry %d, when entry %d is committed: got the commit index %d and the error %v, want %d and no error",
					c.entries, c.before, c.committed, f.commitIndex, err, c.want)
			}
			want := uint64(0)
			if accepts && c.entries > 0 {
				want = c.before + uint64(c.entries)
			}
			if raftTerm, index := p.Position("kyiv"); raftTerm != 3 || index != want {
				t.Errorf("after a message with %d entries after entry %d (accepted: %t), Position returned entry %d and Raft term %d, want entry %d and term 3",
					c.entries, c.before, accepts, index, raftTerm, want)
			}
		}
	}
}

// TestMajoritySince checks that an answer counts only if a voter gave it, in the given Raft term,
// to a message that was not sent before the given time.
func TestMajoritySince(t *testing.T) {
	var servers []raft.Server
	for _, id := range []raft.ServerID{"kyiv", "london", "moscow"} {
		servers = append(servers, raft.Server{ID: id, Suffrage: raft.Voter})
	}
	servers = append(servers, raft.Server{ID: "oslo", Suffrage: raft.Nonvoter})
	began := time.Now()
	late := began.Add(time.Second)
	for name, c := range map[string]struct {
		id      raft.ServerID
		answers []peer
		want    bool
	}{
		"no answer":                                 {"london", nil, false},
		"an answer to an earlier message":           {"london", []peer{{4, 1, began.Add(-1)}}, false},
		"an answer to a later message":              {"london", []peer{{4, 1, late}}, true},
		"answers to a later and an earlier message": {"london", []peer{{4, 1, late}, {4, 1, began.Add(-1)}}, true},
		"an answer in an earlier Raft term":         {"london", []peer{{3, 1, late}}, false},
		"an answer, then one in a later Raft term":  {"london", []peer{{4, 1, late}, {raftTerm: 5}}, false},
		"an answer of a capital without a vote":     {"oslo", []peer{{4, 1, late}}, false},
	} {
		p := New(newFakeTransport(), allowNothing)
		for _, a := range c.answers {
			p.remember(c.id, a)
		}
		if p.MajoritySince(began, 4, "kyiv", servers) != c.want {
			t.Errorf("%s: MajoritySince = %t, want %t", name, !c.want, c.want)
		}
	}
}

// TestRefusedMessages checks that the transport refuses election messages that this capital may
// neither send nor answer.
func TestRefusedMessages(t *testing.T) {
	f := newFakeTransport()
	transport, stop := New(f, allowNothing).Transport(true)
	defer stop()
	for method, err := range map[string]error{
		"RequestVote":    transport.RequestVote("kyiv", "kyiv", &raft.RequestVoteRequest{}, nil),
		"RequestPreVote": transport.(raft.WithPreVote).RequestPreVote("kyiv", "kyiv", &raft.RequestPreVoteRequest{}, nil),
		"TimeoutNow":     transport.TimeoutNow("kyiv", "kyiv", &raft.TimeoutNowRequest{}, nil),
	} {
		if !errors.Is(err, errNotAllowed) {
			t.Errorf("%s returned %v, want %v", method, err, errNotAllowed)
		}
	}
	_, kyiv := raft.NewInmemTransport("kyiv")
	kyiv.Connect("london", f.InmemTransport)
	if err := kyiv.RequestVote("london", "london", &raft.RequestVoteRequest{}, &raft.RequestVoteResponse{}); !errors.Is(err, errNotAllowed) {
		t.Errorf("when kyiv asked for a vote, it got the error %v, want %v", err, errNotAllowed)
	}
}

func TestDisabledMethods(t *testing.T) {
	transport, _ := New(newFakeTransport(), allowNothing).Transport(false)
	if _, ok := transport.(raft.WithClose); ok {
		t.Error("the transport has a method Close, which Raft would call")
	}
	if _, err := transport.AppendEntriesPipeline("", ""); !errors.Is(err, raft.ErrPipelineReplicationNotSupported) {
		t.Errorf("AppendEntriesPipeline returned %v, want ErrPipelineReplicationNotSupported", err)
	}
	transport.SetHeartbeatHandler(func(raft.RPC) {}) // fakeTransport panics if it receives the handler
}

// Raft is still busy with a vote when the capital wants to stand. After that vote, it must not stand.
func TestStandingIsDecidedWhenRaftIsReady(t *testing.T) {
	for _, hasVoted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			p := New(newFakeTransport(), func(any) error { return nil })
			transport, stop := p.Transport(true)
			defer stop()
			var isLate atomic.Bool
			hasStood := false
			result := make(chan error)
			go func() { result <- p.StandIf(t.Context(), func() bool { return !isLate.Load() }) }()
			synctest.Wait()
			isLate.Store(hasVoted)
			for {
				select {
				case rpc := <-transport.Consumer():
					_, hasStood = rpc.Command.(*raft.TimeoutNowRequest)
					rpc.Respond(nil, nil)
				case err := <-result:
					if hasStood == hasVoted || errors.Is(err, errTooLate) != hasVoted {
						t.Errorf("has voted: %t; has stood: %t, with the error %v", hasVoted, hasStood, err)
					}
					return
				}
			}
		})
	}
}
