package class

import (
	"strings"
	"testing"
)

const lastingTruce = `
format: 2
capitals: [north, south]
terms:
  length: {duration: [6min, 12min, 30min]}
  notice: {duration: [6min, 12min, 30min]}
procedure: {rule: unanimous, window: 10d}
plans:
  truce: {terms: {length: 30min, notice: 30min}, lasts: length}
`

// TestBareM checks that no request reads "6m" as the length of an agreement, and that all that a phone is offered can be sent back.
func TestBareM(t *testing.T) {
	t.Parallel()
	c := newTestClassWith(t, []byte(lastingTruce), 1)
	ada := c.joinAs("Ada", 1, "north")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	for _, path := range []string{"/seat/draft", "/seat/answer", "/seat/propose"} {
		got := ada.mustPost(400, path, object{"answer": "if", "version": 1, "values": object{"length": "6m"}})
		if want := "use 6min for minutes or 6mo for months"; !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
	ada.mustPost(200, "/seat/draft", object{"values": object{"notice": "6m"}})
	for _, offered := range ada.stateAt("text", "rows", 0, "values").([]any) {
		ada.mustPost(200, "/seat/draft", object{"values": object{"length": valueAt(offered, "value")}})
	}

	// A draft that an earlier release has stored keeps its meaning, and can be proposed.
	err := c.change(func(s *state) error {
		s.seatAt(place{1, "north"}).Draft = Draft{By: "Ada", Values: map[string]string{"length": "6m", "notice": "12min"}}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	ada.await("12min", "draft", "values", "notice")
	ada.mustPost(200, "/seat/propose", object{"version": 1, "values": ada.stateAt("draft", "values")})
	ada.await("6min", "text", "rows", 0, "now")
}
