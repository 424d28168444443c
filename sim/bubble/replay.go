package bubble

import (
	"errors"
	"math/rand"
	unseeded "math/rand/v2"
	"os"
	"slices"
	"strings"
)

// seedSetting is the GODEBUG setting with which rand.Seed works.
const seedSetting = "randseednop=0"

// EnableSeed makes [Options.Seed] reach hashicorp/raft, which draws its timeouts from the global
// source of math/rand. sim.Play calls it, and more calls change nothing. It adds randseednop=0 to the
// environment variable GODEBUG. A //go:debug line would do the same, but would not compile under a
// Go that has dropped the setting.
func EnableSeed() {
	if settings := os.Getenv("GODEBUG"); godebug(settings, "randseednop") == "" {
		_ = os.Setenv("GODEBUG", strings.TrimPrefix(settings+","+seedSetting, ",")) // fails only for an invalid name
	}
}

// SeedWorks reports whether [Options.Seed] has an effect. It gives the global source of math/rand
// a random seed, and waits while a deterministic bubble runs.
func SeedWorks() bool {
	alone.Lock()
	defer alone.Unlock()
	defer forgetSeed()
	draw := func() int64 {
		//lint:ignore SA1019 deprecated, but SeedWorks must find out whether it works
		rand.Seed(1)
		return rand.Int63()
	}
	first, second := draw(), draw()
	return first == second
}

// forgetSeed makes the global source of math/rand as unpredictable as the rest of the program expects it to be.
func forgetSeed() {
	//lint:ignore SA1019 deprecated, but nothing else undoes an earlier call
	rand.Seed(unseeded.Int64())
}

// CheckReplay returns an error if this process lacks the setting for runs that can be repeated.
// Without the setting a run is still correct. CheckReplay changes the seed of the global math/rand
// source.
func CheckReplay() error {
	if !SeedWorks() {
		return errors.New("bubble: runs cannot be repeated, because math/rand ignores its seed; " +
			"add randseednop=0 to the environment variable GODEBUG")
	}
	return nil
}

// ChildEnv returns the environment for a process that this one starts. It lacks the setting of
// [EnableSeed], because a Go that has dropped a setting refuses to start with it.
func ChildEnv() []string {
	settings := strings.Split(os.Getenv("GODEBUG"), ",")
	settings = slices.DeleteFunc(settings, func(s string) bool { return strings.HasPrefix(s, "randseednop=") })
	env := slices.DeleteFunc(os.Environ(), func(s string) bool { return strings.HasPrefix(s, "GODEBUG=") })
	return append(env, "GODEBUG="+strings.Join(settings, ","))
}

// godebug returns the value of a setting in a GODEBUG list. If the list has the setting twice, the
// last value counts.
func godebug(list, name string) (value string) {
	for _, setting := range strings.Split(list, ",") {
		if n, v, ok := strings.Cut(setting, "="); ok && n == name {
			value = v
		}
	}
	return value
}
