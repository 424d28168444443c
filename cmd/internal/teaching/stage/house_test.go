package stage

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
)

func TestHouse(t *testing.T) {
	var h House
	defer h.Close()
	var ids []string
	for range mostStages + 1 {
		a, err := h.Ask([]byte(`{"do": "open"}`))
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, a.Stage)
	}
	for _, test := range []struct{ stage, press, want string }{
		{ids[0], `"do": "next"`, "have shut down"}, // it has made room for the last
		{ids[1], `"do": "crash", "capital": 2`, "Kyiv crashes"},
		{ids[2], `"do": "crash", "capital": 2`, "Kyiv crashes"}, // each page has its own nodes
		{ids[2], `"do": "crash", "capital": 2`, "not available"},
		{ids[2], `"do": "timeout"`, "not available"}, // London leads
		{ids[2], `"do": "cut", "capital": 1, "other": 1`, "not available"},
		{ids[2], `"do": "dance"`, "not available"},
		{ids[2], `"do": "crash", "capital": 5`, "expected 0 to 4"},
		{ids[2], `"do": 1`, "invalid click"},
		{ids[3], `"do": "next"`, "London's heartbeat reaches"},
		{ids[3], `"do": "next"`, "Nothing more will happen"},
		{ids[4], `"do": "open", "scene": "opera"`, `unknown scene "opera"`},
	} {
		a, err := h.Ask(fmt.Appendf(nil, `{"stage": %q, %s}`, test.stage, test.press))
		got := fmt.Sprint(err)
		if err == nil {
			got = a.Note + textOf(a.Frames)
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("{%s} gives %q, want %q in it", test.press, got, test.want)
		}
	}
}

// BenchmarkHour makes 3,600 random clicks, and compares the time of the last 600 with that of the first 600.
func BenchmarkHour(b *testing.B) {
	var sixths [6]time.Duration
	for b.Loop() {
		r := rand.New(rand.NewPCG(1, 0))
		s, _ := open(b, "")
		for i := 0; i < 3600; i = len(s.clicks) {
			p, began := randomPress(r, s), time.Now()
			do(b, s, p)
			sixths[i/600] += time.Since(began)
		}
	}
	b.ReportMetric(float64(sixths[5].Microseconds())/float64(600*b.N), "µs/late-click")
	b.ReportMetric(float64(sixths[5])/float64(sixths[0]), "late/early")
}
