//go:build race

package harness

// RaceEnabled says whether the tests run with the race detector.
const RaceEnabled = true
