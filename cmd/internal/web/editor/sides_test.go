package editor_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestACommentedSideLosesItsFirstCapital(t *testing.T) {
	const north, south = "        - north # capital city\n", "        - south # far away\n"
	text := testdata(t, "commented-sides.yaml")
	gesture := object{"do": "turn", "step": 1, "verb": "partition", "nodes": list("north", "south", "cape")}
	want := strings.Replace(strings.Replace(text, north, "", 1), south, north+south, 1)
	if answer := ask(t, newEngine(), "play", object{"text": text, "gesture": gesture}); answer["text"] != want {
		t.Errorf("got (%v):\n%v\nwant:\n%s", answer["error"], answer["text"], want)
	}
}

func TestNoSideLosesItsCommentWhenSeveralCapitalsMove(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b, c, d]\nscript:\n  - at: day 2\n    for: 1h\n    partition:\n"
	gesture := object{"do": "turn", "step": 0, "verb": "partition", "nodes": list("a")}
	answer := ask(t, newEngine(), "play", object{"text": head + "      - [a, b, c] # large\n      - [d] # small\n", "gesture": gesture})
	wantParts(t, "the sides", fmt.Sprint(answer["text"], answer["error"]), "- [b, c, d] # large\n      - [a] # small\n")
}

// commentedPartition writes two sides in random styles. Each has the comment "side N", and capitals can have their own.
func commentedPartition(r *rand.Rand, sides [][]string) string {
	text := "format: 2\ncapitals: [ca, cb, cc, cd, ce]\nscript:\n  - {at: day 1, propose: truce, by: everyone}\n  - at: day 2\n    for: 1h\n    partition:\n"
	for i, side := range sides {
		var block, flow string
		for _, id := range side {
			above, beside := pick(r, "", "", "        # of "+id+"\n"), pick(r, "", " # of "+id)
			block += above + "        - " + id + beside + "\n"
			flow += above + "        " + id + "," + beside + "\n"
		}
		note, short := fmt.Sprint("# side ", i, "\n"), "      - ["+strings.Join(side, ", ")+"]"
		text += pick(r, "      - "+note+block, "      "+note+"      -\n"+block, "      "+note+"      - - "+strings.Join(side, "\n        - ")+"\n",
			short+" "+note, "      "+note+short+"\n", "      - [ "+note+flow+"        ]\n", "      - [\n"+flow+"        ] "+note)
	}
	return text
}

// commentedSide returns the index of the side that has a comment, or -1. A comment above a dash belongs to its side.
func commentedSide(text, comment string) int {
	_, partition, _ := strings.Cut(text, "partition:\n")
	before, _, found := strings.Cut(partition, comment)
	if !found {
		return -1
	}
	return len(regexp.MustCompile(`(?m)^ {6}(-|\z)`).FindAllString(before, -1)) - 1
}

func TestACommentStaysWithItsSide(t *testing.T) {
	e := newEngine()
	for seed := range max(15, depth.Cases(uint64(100))) {
		r, ids := rand.New(rand.NewPCG(seed, 4)), list("ca", "cb", "cc", "cd", "ce")
		r.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		n := 1 + r.IntN(4)
		sides := [][]string{slices.Clone(ids[:n]), slices.Clone(ids[n:])}
		text := commentedPartition(r, sides)
		for range 3 {
			from := r.IntN(2)
			if len(sides[from]) == 1 {
				from = 1 - from
			}
			moved := pick(r, sides[from]...)
			sides[from] = slices.DeleteFunc(sides[from], func(id string) bool { return id == moved })
			data := object{"gesture": object{"do": "dismiss", "nodes": list(moved)}}
			isDismissed := r.IntN(6) == 0
			if !isDismissed {
				sides[1-from] = append(sides[1-from], moved)
				data["gesture"] = object{"do": "turn", "step": 1, "verb": "partition", "nodes": sides[r.IntN(2)]}
			}
			data["text"] = text
			answer, err := try(t, e, "play", data)
			if err != nil {
				t.Fatalf("seed %d, %v: %v\n%s", seed, data["gesture"], err, text)
			}
			after := answer["text"].(string)
			now := parsed(t, []byte(after)).Script[1].Fault.Sides
			isWith := func(comment, id string) bool {
				i := commentedSide(after, comment)
				return i >= 0 && slices.Contains(now[i], id)
			}
			for i, side := range sides {
				for _, id := range side {
					own := "# of " + id
					if !isWith(fmt.Sprint("# side ", i), id) || strings.Contains(text, own) && !isWith(own, id) {
						t.Fatalf("seed %d: after %v, a comment on %s or its side is lost or has moved:\n%s\nIt was:\n%s", seed, data["gesture"], id, after, text)
					}
				}
			}
			if text = after; isDismissed {
				break
			}
		}
	}
}
