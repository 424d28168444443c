package turns

import "math/rand"

const (
	// maxRewinds limits how often a run goes back in the stream, since each time costs as much as
	// all draws so far. Each election and each start of several nodes takes at least one. After that,
	// numbers are dealt in the stream's order, so later leaders can differ from those of 0.6.0.
	maxRewinds = 48

	// maxSearch ends a search in a stream that something else in the process has seeded.
	maxSearch = 1 << 24
)

// stream moves in the global stream of math/rand, so that a chosen number is drawn next.
type stream struct {
	seed    int64
	twin    rand.Source // gives the same numbers, and so shows the position
	twinAt  int         // how many numbers twin has given
	at      int         // how many numbers the global stream has given; true only during a deal
	rewinds int         // how many are left; with 0, the stream is left alone
}

func newStream(seed int64) *stream {
	return &stream{seed: seed, twin: rand.NewSource(seed), rewinds: maxRewinds}
}

// locate begins a deal: it returns the position of the next number, and uses that number up.
func (s *stream) locate() int {
	if s.rewinds == 0 {
		return 0
	}
	next := rand.Int63()
	search := maxSearch
	if s.twinAt == 0 { // nothing has drawn yet, so another number shows that the seed has no effect: see bubble.EnableSeed
		search = 1
	}
	for range search {
		s.twinAt++
		if s.twin.Int63() == next {
			s.at = s.twinAt
			return s.at - 1
		}
	}
	s.rewinds = 0
	return 0
}

// seek makes the number at a position the next one.
func (s *stream) seek(position int) {
	if s.rewinds == 0 {
		return
	}
	if position < s.at {
		s.rewinds--
		s.rewind()
	}
	for ; s.at < position; s.at++ {
		rand.Int63()
	}
}

func (s *stream) rewind() {
	//lint:ignore SA1019 rand.Seed is deprecated, but hashicorp/raft uses the global source
	rand.Seed(s.seed)
	s.at = 0
}
