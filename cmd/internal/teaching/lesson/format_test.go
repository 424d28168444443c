package lesson_test

import "testing"

// In 0.10.0 the exercise had format 1, so the line only spelled out its default.
func TestWorkThatPassedUnderFormatOneStillPasses(t *testing.T) {
	const head, spelledOut = "format: 2\n", "answers_wait: false\n"
	for name, c := range map[string]struct {
		changes []string
		passes  bool
	}{
		"begun in 0.10.0":   {[]string{head, spelledOut}, true},
		"wrong in 0.10.0":   {[]string{head, spelledOut, "consent: truce, by: moscow", "object: truce, by: moscow"}, false},
		"a changed default": {[]string{head, head + spelledOut}, false},
	} {
		l, files := homework(t, "1", c.changes...)
		if g := grade(t, l, files, 1); g.Passed != c.passes {
			t.Errorf("%s: passed is %t, want %t", name, g.Passed, c.passes)
		}
	}
}
