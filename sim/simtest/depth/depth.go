// Package depth tells a test how many of its cases to run, and how long to wait. Only tests import it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// There are three depths: "short" (go test -short), "ci" (PARLEY_DEPTH=ci) and "full" (neither).
// The Makefile sets both from its variable DEPTH.
package depth

import (
	"hash/crc32"
	"os"
	"slices"
	"testing"
	"time"
)

// Patience limits each wait that only guards against a hang. It is so long that a slow machine does not reach it.
const Patience = 5 * time.Minute

type count interface{ ~int | ~int64 | ~uint64 }

// IsFull reports whether every case runs.
func IsFull() bool {
	return !testing.Short() && os.Getenv("PARLEY_DEPTH") != "ci"
}

// Cases returns how many cases a test runs: all at full depth, a tenth at the depth ci, and a twentieth at the short depth.
func Cases[N count](all N) N {
	switch {
	case IsFull():
		return all
	case testing.Short():
		return (all + 19) / 20
	}
	return (all + 9) / 10
}

// Seeds returns the first Cases(all) seeds. It adds those that once found a bug, at every depth.
func Seeds[N count](all N, foundBugs ...N) []N {
	seeds := slices.Clone(foundBugs)
	for seed := N(0); seed < Cases(all); seed++ {
		seeds = append(seeds, seed)
	}
	slices.Sort(seeds)
	return slices.Compact(seeds)
}

// Sample returns Cases(len(all)) items, spread evenly over the list and starting with the first.
func Sample[T any](all []T) []T {
	sample := make([]T, Cases(len(all)))
	for i := range sample {
		sample[i] = all[i*len(all)/len(sample)]
	}
	return sample
}

// Share returns every fifth item at the short depth, and otherwise all. It is for lists that grow with Parley,
// such as the built-in scenarios. The test's name picks the first item, so that different tests see different items.
func Share[T any](t testing.TB, all []T) (share []T) {
	if !testing.Short() || len(all) == 0 {
		return all
	}
	stride := min(5, len(all))
	first := int(crc32.ChecksumIEEE([]byte(t.Name())) % uint32(stride))
	for i := first; i < len(all); i += stride {
		share = append(share, all[i])
	}
	return share
}

// Floor scales how often something must occur among all cases, for a test to prove anything.
// A sample varies too much, so only the full depth demands anything.
func Floor(amongAll int) int {
	if IsFull() {
		return amongAll
	}
	return 0
}
