package grown

import (
	"fmt"
	"strings"
)

// Stream is a scenario in which three of five capitals, n1 to n5, make a proposal every two seconds. All should be adopted.
type Stream struct {
	Seed, Proposals int
	Window          string   // of each vote
	Faults          []string // the keys of each further step
}

// Scenario returns the file.
func (s Stream) Scenario() []byte {
	var b strings.Builder
	fmt.Fprintf(&b, `format: 2
seed: %d
capitals: [n1, n2, n3, n4, n5]
procedure: {rule: majority, window: %s}
script:
  - {at: 0s, propose: op, by: [n1, n2, n3], repeat: %d, every: 2s}
`, s.Seed, s.Window, s.Proposals)
	for _, keys := range s.Faults {
		fmt.Fprintf(&b, "  - {%s}\n", keys)
	}
	b.WriteString("expect:\n  - {plan: op, outcome: adopted, node: everyone}\n  - {logs: equal}\n")
	return []byte(b.String())
}

// Passing returns a stream whose 50 proposals all pass, under 16 faults.
func Passing() Stream {
	return Stream{1, 50, "60s", []string{
		"at: 0s, drop: everything, rate: 15%, for: 100s",
		"at: 0s..2s, crash: leader, for: 4s, repeat: 8, every: 12s",
		"at: 6s..8s, partition: [[n4, n5], [n1, n2, n3]], for: 4s, repeat: 7, every: 12s",
	}}
}

// ThreeOfForty returns a stream in which one of 100 proposals lapses, through 3 of 40 faults.
func ThreeOfForty() Stream {
	return Stream{2, 100, "10s", []string{
		"at: 0s..1s, crash: leader, for: 4s, repeat: 13, every: 15s",
		"at: 5s..6s, isolate: n3, for: 4s, repeat: 12, every: 15s",
		"at: 10s..11s, partition: [[n2, n5], [n1, n3, n4]], for: 4s, repeat: 12, every: 15s",
		"at: 95s, crash: n3, for: 5s", "at: 99s, isolate: n3, for: 5s", "at: 103s, crash: n3, for: 5s",
	}}
}

// Wiped returns a stream of 12 proposals in which three disks are wiped, so that no leader is elected again.
func Wiped() Stream {
	return Stream{1, 12, "10s", []string{
		"at: 0s..8s, crash: leader, for: 4s, repeat: 2, every: 12s", "at: 11s, wipe: [n1, n2, n3]", "at: 13s, restart: everything",
	}}
}

// EachEnough returns a stream of 100 proposals with eight faults. Each of six is enough to make the same proposal lapse.
func EachEnough() Stream {
	return Stream{1, 100, "10s", []string{
		"at: 11s, crash: leader, for: 4s, repeat: 2, every: 20s",
		"at: 95s, crash: n3, for: 13s", "at: 95s, isolate: n3, for: 13s", "at: 95s, partition: [[n3], [n1, n2, n4, n5]], for: 13s",
		"at: 95s, crash: n2, for: 13s", "at: 95s, isolate: n2, for: 13s", "at: 95s, partition: [[n2], [n1, n3, n4, n5]], for: 13s",
	}}
}
