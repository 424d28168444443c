package host

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// nodeAt returns a running node that does not know what is committed. Each letter of voters is an id.
func nodeAt(id, state string, index uint64, voters string) Machine {
	return Machine{ID: id, State: state, LastIndex: index, lastTerm: 1, voters: strings.Split(voters, "")}
}

func electionAmong(machines []Machine, cuts ...[2]string) *Network {
	m := &members{machines: machines, voters: votersOf(machines, nil)}
	n := networkOf(m)
	for _, cut := range cuts {
		n.broken[cut], n.broken[[2]string{cut[1], cut[0]}] = true, true
	}
	n.BlockedElection = n.blockedElection(m)
	return n
}

func TestBlockedElectionNamesTheNodes(t *testing.T) {
	a, c, d := []string{"a"}, []string{"c"}, []string{"d"}
	newcomer, stale := nodeAt("d", candidate, 9, "acd"), nodeAt("c", candidate, 5, "abc")
	founder, starting := nodeAt("a", follower, 9, "acd"), nodeAt("c", Waiting, 7, "bcde")
	for name, test := range map[string]struct {
		others []Machine
		cuts   [][2]string
		want   *BlockedElection
	}{
		"down": {[]Machine{stale}, nil, &BlockedElection{Candidates: d, Stale: c, Down: a}},
		"lost": {[]Machine{stale, nodeAt("a", Waiting, 0, "")}, nil, &BlockedElection{Candidates: d, Stale: c, Lost: a}},
		"isolated": {[]Machine{stale, founder}, [][2]string{{"a", "c"}, {"a", "d"}},
			&BlockedElection{Candidates: d, Stale: c, BrokenLinks: true}},
		"old quorum is down": {[]Machine{starting}, nil, &BlockedElection{Candidates: d, Stale: c, Down: a}},
		"old quorum runs":    {others: []Machine{starting, nodeAt("b", Expelled, 8, "abcd")}},
		"missed a removal":   {others: []Machine{nodeAt("c", Waiting, 7, "abcd")}},
		"all run":            {others: []Machine{stale, founder}},
		"no quorum":          {},
	} {
		got := electionAmong(append(test.others, newcomer), test.cuts...).BlockedElection
		if !reflect.DeepEqual(got, test.want) || got != nil && got.NeedsRestore() != (name == "lost") {
			t.Errorf("%s: got %#v, want %#v", name, got, test.want)
		}
	}
}

// TestCanElectAgreesWithTheVotes changes the voters at random. Each change reaches only a bare majority.
func TestCanElectAgreesWithTheVotes(t *testing.T) {
	blocked := 0
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		voters, nodes := "abc", map[rune]Machine{}
		for _, id := range voters {
			nodes[id] = nodeAt(string(id), follower, 1, voters)
		}
		for i, newcomer := range "defg"[:random.IntN(5)] {
			if len(voters) > 3 && random.IntN(2) == 0 {
				voters = voters[1:]
			} else {
				nodes[newcomer] = nodeAt(string(newcomer), follower, uint64(i+1), voters)
				voters += string(newcomer)
			}
			for _, v := range random.Perm(len(voters))[:len(voters)/2+1] {
				nodes[rune(voters[v])] = nodeAt(voters[v:v+1], follower, uint64(i+2), voters)
			}
		}
		var running []Machine
		for _, v := range random.Perm(len(voters))[:len(voters)/2+1] {
			running = append(running, nodes[rune(voters[v])])
		}
		wins := func(x Machine) bool {
			votes := 0
			for _, y := range running {
				if slices.Contains(x.voters, y.ID) && slices.Contains(y.voters, x.ID) && y.LastIndex <= x.LastIndex {
					votes++
				}
			}
			return 2*votes > len(x.voters)
		}
		n, want := electionAmong(running), slices.ContainsFunc(running, wins)
		if n.CanElect() != want {
			t.Fatalf("seed %d: CanElect = %t, want %t", seed, n.CanElect(), want)
		}
		if !want {
			blocked++
		}
	}
	if blocked == 0 {
		t.Error("no seed has blocked an election")
	}
}
