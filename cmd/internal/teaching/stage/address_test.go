package stage

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Serve starts the server of `parley stage`, and returns a function that asks it. See server_test.go.
var Serve func(t *testing.T) func(question []byte) (*Answer, error)

// lecture is an address, and the digest of all steps that it must give.
type lecture struct{ Address, Digest string }

func addressOf(s *Stage, step int) string {
	return fmt.Sprintf("%s.%d.%s", cmp.Or(s.began, noScene), step, writeClicks(s.clicks))
}

func digestOf(frames []Frame) string {
	frames = slices.Clone(frames)
	for i := range frames { // as from the server, whose fields have become maps
		data, _ := json.Marshal(frames[i].Messages)
		frames[i].Messages = nil
		must(json.Unmarshal(data, &frames[i].Messages))
	}
	data, _ := json.Marshal(frames)
	return fmt.Sprintf("%d steps, %x", len(frames), sha256.Sum256(data))
}

func asJSON(q Question) []byte {
	data, _ := json.Marshal(q)
	return data
}

func opening(address string) []byte {
	return asJSON(Question{Press: Press{Do: "open"}, Address: address})
}

func replayAll(t *testing.T, lectures []lecture, ask func([]byte) (*Answer, error)) {
	for _, l := range lectures {
		a, err := ask(opening(l.Address))
		if err != nil {
			t.Fatalf("%s: %v", l.Address, err)
		}
		if again := (lecture{fmt.Sprintf("%s.%d.%s", a.Scene, a.Step, a.Clicks), digestOf(a.Frames)}); again != l {
			t.Fatalf("the lecture\n%v\nis replayed as\n%v", l, again)
		}
	}
}

// replayInWebAssembly builds this package's tests for WebAssembly, and gives TestLecturesInAFile the lectures.
func replayInWebAssembly(t *testing.T, lectures []lecture) {
	if testing.Short() {
		t.Skip("only in the long form")
	}
	if _, err := exec.LookPath("node"); err != nil && os.Getenv("PARLEY_REQUIRE_TOOLS") == "" {
		t.Skip("no Node found")
	}
	file := filepath.Join(t.TempDir(), "lectures.json")
	data, _ := json.Marshal(lectures)
	if err := os.WriteFile(file, data, 0o666); err != nil {
		t.Fatal(err)
	}
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	// Go's runner has little room for the environment.
	runner := fmt.Sprintf("env -i 'PATH=%s' 'PARLEY_LECTURES=%s' '%s/lib/wasm/go_js_wasm_exec'", os.Getenv("PATH"), file, bytes.TrimSpace(root))
	run := exec.CommandContext(t.Context(), "go", "test", "-exec", runner, "-v", "-run", "^TestLecturesInAFile$", ".")
	run.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	if out, err := run.CombinedOutput(); err != nil || !bytes.Contains(out, []byte("--- PASS")) {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestLecturesInAFile(t *testing.T) {
	file := os.Getenv("PARLEY_LECTURES")
	if file == "" {
		t.Skip("TestRandomPresses runs this in WebAssembly")
	}
	var lectures []lecture
	data, err := os.ReadFile(file)
	if err = cmp.Or(err, json.Unmarshal(data, &lectures)); err != nil {
		t.Fatal(err)
	}
	var h House
	defer h.Close()
	replayAll(t, lectures, h.Ask)
}

// TestClickAfterBack clicks as the page does, and often from an earlier step. The steps up to that one must
// stay, and all must be those of the new address.
func TestClickAfterBack(t *testing.T) {
	var h House
	defer h.Close()
	ask := func(q Question) *Answer {
		a, err := h.Ask(asJSON(q))
		if err != nil {
			t.Fatalf("%+v: %v", q, err)
		}
		return a
	}
	for seed, scene := range Scenes() {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		a := ask(Question{Press: Press{Do: "open"}, Scene: scene.ID})
		frames := a.Frames
		for range 40 {
			shown := len(frames) - 1
			if r.IntN(8) == 0 {
				shown -= r.IntN(min(len(frames), 10))
			}
			whole := shown // a node handles a message in one go
			for frames[whole].Midway {
				whole++
			}
			click := randomPress(r, h.stages[len(h.stages)-1].Stage)
			a = ask(Question{Press: click, Stage: a.Stage, Address: fmt.Sprintf("%s.%d.%s", a.Scene, shown, a.Clicks)})
			if a.From != whole+1 {
				t.Fatalf("seed %d: a click at step %d makes step %d, want %d", seed, shown, a.From, whole+1)
			}
			frames = append(frames[:a.From], a.Frames...)
		}
		replayAll(t, []lecture{{a.Scene + ".0." + a.Clicks, digestOf(frames)}}, h.Ask)
	}
}

func TestAddresses(t *testing.T) {
	var h House
	defer h.Close()
	for address, want := range map[string]string{
		"free":                      "Click a node or a link",
		"figure8":                   "Can an entry",
		"election.2.n7":             "Paris starts term 3",
		"free.1.c2":                 "Kyiv crashes",
		"free.2.x13h13":             "The link between Paris and Moscow works again",
		"free.4.i4r4c1s1":           "Paris restarts",
		"free.2.v1l":                "Paris's veto does not reach London",
		"free.1.t3":                 "Moscow starts term 3",
		"free.12.y0n10a0":           "London stores its own abstention",
		"free.12.v0n10f0":           "London stores its own veto withdrawal",
		"free.1.n5000":              "London's heartbeat reaches",
		"free7.1.c6":                "Warsaw crashes",
		"free4.1.c4":                `invalid link: invalid click "c4"`,
		"free3.6.v1n3t1g1":          "This copy of Paris's veto is not stored",
		"free8":                     "2 to 7 nodes",
		"free.1.g0":                 "(g0) is not possible",
		"opera.0.":                  `unknown scene "opera"`,
		"election.7":                "invalid link: step 7 is past the end of the replay",
		"election.7.n7.n":           "invalid link: expected a scene",
		"election.2.n7.":            "Paris starts term 3",
		"split.":                    "two followers will time out",
		"split.0":                   "two followers will time out",
		"split.0.":                  "two followers will time out",
		"split.0..":                 "two followers will time out",
		"free.2.y0k2":               "is held back on its way to Kyiv",
		"free.1.y0d":                `invalid link: invalid click "d"`,
		"free.1.y0d01":              `invalid link: invalid click "d01"`,
		"free.1.y0d" + nines:        "invalid click",
		"free.1.y0d0":               "invalid link: click 2 (d0) is not possible",
		"free.1.y0m9":               "invalid link: click 2 (m9) is not possible",
		"free.1.y0k1k1":             "invalid link: click 3 (k1) is not possible",
		"election.-1.n":             `invalid link: invalid step number "-1"`,
		"election.17.n1":            "invalid link: step 17 is past the end of the replay",
		"free.1.c":                  `invalid link: invalid click "c"`,
		"free.1.c5":                 `invalid link: invalid click "c5"`,
		"free.1.c12":                `invalid link: invalid click "c12"`,
		"free.1.l1":                 `invalid link: invalid click "l1"`,
		"free.1.n0":                 `invalid link: invalid click "n0"`,
		"free.1.7n":                 `invalid link: invalid click "7"`,
		"free.1.né":                 `invalid link: invalid click "é"`,
		"free.1.c2c2":               "invalid link: click 2 (c2) is not possible",
		"free.1.x11":                "invalid link: click 1 (x11) is not possible",
		"free.1.n5000l":             "too long",
		"free.1.n" + nines:          "too long",
		strings.Repeat(nines, 2000): "too long",
	} {
		a, err := h.Ask(opening(address))
		got := fmt.Sprint(err)
		if err == nil {
			got = textOf(a.Frames[a.Step:][:1])
		}
		if !strings.Contains(got, want) {
			t.Errorf("%.40s gives %q, want %q in it", address, got, want)
		}
	}
}

// TestOldAddresses opens random lectures of release 0.7.0. The digests beside its addresses include its
// wording, so states-0.7.0.txt has those of the same steps without the wording, line for line.
func TestOldAddresses(t *testing.T) {
	linesOf := func(file string) []string {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return strings.Split(strings.TrimSpace(string(data)), "\n")
	}
	digests := linesOf("testdata/states-0.7.0.txt")
	for i, line := range linesOf("testdata/addresses-0.7.0.txt") {
		address, _, _ := strings.Cut(line, " ")
		_, frames := stepsOf(t, address)
		said := textOf(frames)
		if digestOf(withoutWording(withoutMessages(frames))) != strings.TrimSpace(digests[i]) {
			t.Errorf("%s gives other steps than in 0.7.0:\n%.3000s", address, said)
		}
	}
}

// withoutWording removes the sentences and labels, which may change between releases.
func withoutWording(frames []Frame) []Frame {
	for i := range frames {
		f := &frames[i]
		f.Head, f.Rest = "", ""
		for j := range f.Arrows {
			f.Arrows[j].Label = ""
		}
		for j := range f.Flying {
			f.Flying[j].Label = ""
		}
	}
	return frames
}

// withoutMessages takes out of frames what those of 0.7.0 did not have.
func withoutMessages(frames []Frame) []Frame {
	for i := range frames {
		f := &frames[i]
		f.Ended, f.Messages, f.Aside, f.Members = nil, nil, "", nil
		f.Snapshots = nil
		for j := range f.Flying {
			f.Flying[j].ID = 0
		}
		for c := range f.Nodes {
			f.Nodes[c].Applied, f.Nodes[c].Next, f.Nodes[c].Match = 0, nil, nil
			f.Nodes[c].Local = Local{}
			f.Nodes[c].Presses = slices.DeleteFunc(f.Nodes[c].Presses, func(p string) bool { return p == "amend" || p == "retry" || p == "read" })
		}
	}
	return frames
}

const nines = "999999999999999999999999"

// TestNoClickBeyondTheAddress sees to it that each address that the stage writes also opens.
func TestNoClickBeyondTheAddress(t *testing.T) {
	s, _ := open(t, "figure8")
	s.clicks = make([]Press, mostClicks-2)
	if frames := do(t, s, Press{Do: "run"}); len(frames) != 2 {
		t.Errorf("Autoplay makes %d steps, with room for 2 clicks", len(frames))
	}
	if frames, note, _ := s.Press(Press{Do: "next"}); len(frames) > 0 || !strings.Contains(note, "limit of 5000 clicks") {
		t.Errorf("one more click gives %q and the note %q", textOf(frames), note)
	}
}
