package child

import "testing"

func TestQuote(t *testing.T) {
	for _, c := range [][3]string{ // the argument, for sh, for Windows
		{"talks/Zoë.yaml", "talks/Zoë.yaml", "talks/Zoë.yaml"},
		{"My talks.yaml", "'My talks.yaml'", `"My talks.yaml"`},
		{`C:\Ana's`, `'C:\Ana'\''s'`, `"C:\Ana's"`},
		{"$(x)", "'$(x)'", "'$(x)'"},
		{`say: "a & b"`, `'say: "a & b"'`, `"say: ""a & b"""`},
		{"", "''", `""`},
	} {
		if sh, windows := quoteFor("linux", c[0]), quoteFor("windows", c[0]); sh != c[1] || windows != c[2] {
			t.Errorf("%s: got %s and %s, want %s and %s", c[0], sh, windows, c[1], c[2])
		}
	}
}
