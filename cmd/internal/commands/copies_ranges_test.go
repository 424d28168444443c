//go:build !short

package commands

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const talksOnARange = `format: 2
capitals:
  north: {policy: consent}
  south: {policy: %s}
terms:
  zone: {title: Zone, unit: km, quantity: %s}
  port: {title: Port, flag: true}
plans:
  truce: {title: Truce, terms: {zone: %s, port: true}}
  rival: {title: Rival, terms: {zone: %s}}
script:
  - {at: 1d, propose: truce, by: north}
  - {at: 2d, propose: rival, by: south}
`

// rangeAndRefusals describes the term of a file, and which of some numbers South refuses.
func rangeAndRefusals(t *testing.T, name string, numbers []terms.Number) (term string, refused []terms.Number) {
	s, err := scenarios.Parse(name, []byte(read(t, name)))
	check(t, err)
	for _, n := range numbers {
		text := []terms.Setting{{Term: "zone", Value: terms.Quantity(n)}}
		for _, line := range feasible.PartyOf(s, "south").Policy.RedLines {
			if policy.AllHold(line, text) {
				refused = append(refused, n)
				break
			}
		}
	}
	x := s.Charter.Term("zone")
	return fmt.Sprint(x.Min, x.Max, x.Step, x.Unit), refused
}

func TestAPartysSheetHasOnlyItsNumbersAndReturnsOnTheWholeRange(t *testing.T) {
	newUser(t)
	for seed := range depth.Cases(uint64(400)) {
		r := rand.New(rand.NewPCG(seed, 233))
		step := []terms.Number{terms.One, terms.One / 2, 5 * terms.One, 250 * terms.One}[r.IntN(4)]
		numbers := []terms.Number{terms.Number(r.IntN(8)-3) * step}
		for range []int{3, 12, 50}[r.IntN(3)] {
			numbers = append(numbers, numbers[len(numbers)-1]+step)
		}
		draw := func() terms.Number { return numbers[r.IntN(min(len(numbers), 12))] }
		truce, rival, limit := draw(), draw(), draw()
		scale := fmt.Sprintf("%s..%s", numbers[0], numbers[len(numbers)-1])
		if r.IntN(3) > 0 {
			scale += ", step: " + step.String()
		}
		own := []string{"consent", `{red_lines: [{zone: "> %s"}]}`, `{red_lines: [{zone: "< %s"}]}`}[seed%3]
		own = strings.Replace(own, "%s", limit.String(), 1)
		file := fmt.Sprintf(talksOnARange, own, scale, truce, rival)
		if seed%5 == 0 {
			file = strings.Replace(file, "unit: km", "unit: 900-m strips", 1)
		}
		write(t, "talks.yaml", file)
		sheet, _ := makeCopy(t, "export -o copy.csv", "talks.yaml", "south")

		for _, written := range regexp.MustCompile(`-?\d+(\.\d+)?`).FindAllString(strings.ReplaceAll(sheet, "900-m", ""), -1) {
			n, err := terms.ParseNumber(written)
			check(t, err)
			bordersLimit := seed%3 > 0 && limit-terms.One <= n && n <= limit+terms.One
			if n != truce && n != rival && !bordersLimit {
				t.Fatalf("seed %d: nobody has named %s\n%s\n%s", seed, n, sheet, file)
			}
		}

		term, refused := rangeAndRefusals(t, "talks.yaml", numbers)
		if seed%3 == 0 { // South answers with a limit
			sheet = regexp.MustCompile(`(?m)^(Zone,.*,)(\r?)$`).ReplaceAllString(sheet, "${1}max "+limit.String()+"$2")
			for _, n := range numbers {
				if n > limit {
					refused = append(refused, n)
				}
			}
		}
		write(t, "answer.csv", sheet)
		parley(t, 0, "import answer.csv --into talks.yaml -o talks.yaml")
		if gotTerm, got := rangeAndRefusals(t, "talks.yaml", numbers); gotTerm != term || fmt.Sprint(got) != fmt.Sprint(refused) {
			t.Fatalf("seed %d: the term is %s, and South refuses %v; want %s and %v\n%s\n%s", seed, gotTerm, got, term, refused, sheet, file)
		}
	}
}

func TestAPrivateMarkOnAProposedBoundChangesNoCopy(t *testing.T) {
	newUser(t)
	var copies []string
	for _, mark := range []string{"", " (red line)"} {
		write(t, "talks.yaml", fmt.Sprintf(talksOnARange, "consent", "0..90", "20", "30"))
		write(t, "round.csv", "Issue,North (by North),South (by South)\nZone,At most 40 km"+mark+",30 km\nPort,yes,no\n")
		parley(t, 0, "import round.csv --into talks.yaml -o talks.yaml")
		sheet, _ := makeCopy(t, "export -o copy.csv", "talks.yaml", "south")
		copies = append(copies, sheet)
	}
	if copies[0] != copies[1] {
		t.Errorf("without the mark, South reads\n%s\nand with it\n%s", copies[0], copies[1])
	}
}
