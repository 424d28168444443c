package htmlfile

import (
	"regexp"
	"strings"
	"testing"
)

// A browser changes CRLF to LF before it compares a script with the hash in the policy.
func TestPolicyIgnoresLineEnds(t *testing.T) {
	policy := func(end string) string {
		var b strings.Builder
		if err := (&Page{Script: "a()" + end + "b()", Style: "p{}" + end}).Write(&b); err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`default-src.*`).FindString(b.String())
	}
	for _, end := range []string{"\r\n", "\r"} {
		if got, want := policy(end), policy("\n"); got != want || want == "" {
			t.Errorf("with the line end %q, the policy is\n%s\nwant\n%s", end, got, want)
		}
	}
}
