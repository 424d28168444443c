package connect

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/advice"
)

func TestAWatchedFrameHasACommandWholeOrNotAtAll(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 200 {
		view := &Screen{Width: 20 + random.IntN(80), height: 4 + random.IntN(10)}
		command := "  " + advice.Line("heal", "--data", strings.Repeat("d", 1+random.IntN(200)))
		got := view.fit(strings.Repeat("row ", 40) + "\n" + command + "\n")

		table, rest, _ := strings.Cut(got, "\n")
		want := command + "\n"
		if len(command) > (view.Room()-1)*view.Width {
			want = ""
		}
		if !strings.HasSuffix(table, "…") || rest != want {
			t.Fatalf("%+v shows\n%swant a shortened row, and then %q", *view, got, want)
		}
	}
}
