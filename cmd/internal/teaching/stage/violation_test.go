package stage

import (
	"slices"
	"strings"
)

// checkViolation compares the words of a violation with what its frame draws and marks. The claims check their truth.
func (x *trial) checkViolation(now [capitals]truth) {
	f := x.last()
	v := f.Violation
	named := slices.Compact(slices.Sorted(slices.Values(capitalsIn(f.End))))
	if v == nil || !slices.Equal(v.Nodes, named) || v.Head+v.Rest != f.End {
		x.fail("the nodes %v are named, and the marks are %+v", named, v)
	}
	statement, cause, _ := strings.Cut(f.End, ". ")
	if len(capitalsIn(cause)) == 0 {
		x.fail("no node is named as the cause")
	}
	numbers := numbersIn(statement)
	var index, term int // the term is that of an entry that the logs may have lost
	switch f.Violates {
	case logMatching:
		index = numbers[2]
	case stateMachineSafety:
		index, term = numbers[0], numbers[1]
	case leaderCompleteness:
		index = numbers[0]
		for key := range x.referee.committed {
			if key[0] == index && key[2] == numbers[1] {
				term = key[1]
			}
		}
		knowing := those(func(c int) bool { return now[c].commit >= index && now[c].termAt(index) == term })
		if strings.Contains(cause, "counts as committed") != (len(knowing) == 0) {
			x.fail("the nodes %v know of the commit", knowing)
		}
	}
	isInView := f.First <= v.Index && v.Index < f.First+Columns
	if int(v.Index) != index || index > 0 && !isInView {
		x.fail("index %d offends, index %d is marked, and the columns begin at %d", index, v.Index, f.First)
	}
	column := index - int(f.First)
	drawsEntry := func(n Node) bool { return column < len(n.Entries) && int(n.Entries[column].Term) == term }
	if term > 0 && slices.ContainsFunc(f.Nodes, drawsEntry) == strings.Contains(cause, "No log still has") {
		x.fail("entry %d from term %d must be either drawn or called lost", index, term)
	}
}

func (x *trial) checkForgottenVotes() {
	for c, n := range x.last().Nodes {
		hasVoted := len(x.referee.votes[[2]int{c, int(n.Term)}]) > 0
		if n.ForgotVote != (hasVoted && n.VotedFor == "") {
			x.fail("%s is shown with forgotVote: %v", n.Name, n.ForgotVote)
		}
	}
}
