package child

import (
	"math/rand/v2"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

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

func TestShellLineGivesAShellItsArguments(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs sh")
	}
	alphabet := []rune("xë名0  \t\n''\"\\$`&|;()[]{}*?!#~=,%+-:’“")
	script := `parley() { printf '%s\0' "$@"; printf '\1'; }`
	var commands [][]string
	random := rand.New(rand.NewPCG(1, 0))
	for range 500 {
		arguments := make([]string, 1+random.IntN(4))
		for i := range arguments {
			for range random.IntN(6) {
				arguments[i] += string(alphabet[random.IntN(len(alphabet))])
			}
		}
		commands = append(commands, arguments)
		script += "\n" + ShellLine(arguments...)
	}
	sh := exec.Command("sh", "-c", script)
	sh.Dir = t.TempDir()
	out, err := sh.CombinedOutput()
	if err != nil {
		t.Fatalf("sh: %v: %q", err, out)
	}
	rest := string(out)
	for _, arguments := range commands {
		var got string
		got, rest, _ = strings.Cut(rest, "\x00\x01")
		if want := strings.Join(arguments, "\x00"); got != want {
			t.Fatalf("%s: got %q, want %q", ShellLine(arguments...), got, want)
		}
	}
}
