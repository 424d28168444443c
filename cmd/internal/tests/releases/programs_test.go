package releases

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// testPrograms compares all that the latest release offers to programs.
func testPrograms(t *testing.T, commit string, release, present version) {
	was := cachedAnswers(t, release, func() offer { return answersOf(t, release, release) })
	compare(t, commit, release, was, answersOf(t, present, withFormatLines(t, release, present)))
}

// testOutcomes compares only what comes of the scenario files of an earlier release.
func testOutcomes(t *testing.T, commit string, release, present version) {
	play := func(v, release version) offer {
		o := offer{}
		o.addScenarios(newUser(t, v), filepath.Join(release.source, "scenarios"))
		return o
	}
	was := cachedAnswers(t, release, func() offer { return play(release, release) })
	maps.DeleteFunc(was, func(line string, _ bool) bool { return !scenarioLine.MatchString(line) })
	compare(t, commit, release, was, play(present, withFormatLines(t, release, present)))
}

// compare reports the answers of a release that no longer hold, unless exceptions.txt has them.
func compare(t *testing.T, commit string, release version, was, is offer) {
	if len(was) == 0 {
		t.Fatal("the release has given no answers")
	}
	var broken []string
	for _, line := range slices.Sorted(maps.Keys(was)) {
		if !is[line] {
			broken = append(broken, line)
		}
	}
	for _, exception := range lines(t, "testdata/exceptions.txt") {
		line, reason, _ := strings.Cut(exception, "  # ")
		if line, ofThis := strings.CutPrefix(line, commit+" "); ofThis {
			if reason == "" || !slices.Contains(broken, line) {
				t.Errorf("this exception has no reason, or is not needed: %s", exception)
			}
			broken = slices.DeleteFunc(broken, func(l string) bool { return l == line })
		}
	}
	for _, line := range broken {
		if wasChance(t, release, line) {
			t.Logf("%s does not repeat its own answer: %s", commit, line)
			continue
		}
		t.Errorf("no longer holds: %s %s", commit, line)
	}
	t.Logf("compared %d answers", len(was))
}

var scenarioLine = regexp.MustCompile(`^scenario (\S+\.yaml)`)

// wasChance reports whether a line is the result of a scenario, and the release gives another when it is asked again.
// Before 0.7.0, the seed did not fix the elections, so a busy machine can get a rare result into the cache.
func wasChance(t *testing.T, release version, line string) bool {
	match := scenarioLine.FindStringSubmatch(line)
	if match == nil {
		return false
	}
	name := match[1]
	out, _, status := newUser(t, release).try("run", filepath.Join(release.source, "scenarios", name), "--json")
	again := offer{}
	again.addRun(t, name, out, status)
	return !again[line]
}
