package partycopies_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// privateSheet has the cells of North, South and Isle, and of a tabled draft. South is the reader.
type privateSheet struct {
	layout   int
	issues   []string
	cells    map[[3]string]string // by party, issue and aspect
	aspects  []string
	hasDraft bool
}

var privateParties = []string{"North", "South", "Isle"}

func oneOf(r *rand.Rand, all ...string) string { return all[r.IntN(len(all))] }

// cell draws a cell. Only those of the others have "zzq" or the number 7351.
func (s *privateSheet) cell(r *rand.Rand, party, issue, aspect string) string {
	others := slices.DeleteFunc(slices.Clone(privateParties), func(p string) bool { return p == party })
	all := []string{"", oneOf(r, "Same as ", "Supports ") + oneOf(r, others...)}
	words := []string{"Drones", "The UN", "the un", "A joint centre"}
	numbers := []string{"40", "40 km", "At least 20", "No more than 50 km"}
	if party != "South" {
		words = append(words, "The UN (zzq would do)", "Zzq")
		numbers = append(numbers, "No more than 7351", "At least 7351 km", "35 km")
	}
	switch isNumber := issue == "Zone"; {
	case issue != "Monitors" && issue != "Border" && !isNumber:
		return oneOf(r, "Zzq by June", "Zzq is split")
	case !isNumber, aspect != "Position":
		all = append(all, words...)
	case party == "South" || s.hasDraft: // a paper's number is judged only in a row of numbers
		all = append(all, numbers...)
	default:
		all = slices.Concat(all, numbers, words, []string{"At least 9 zzq"})
	}
	cell := oneOf(r, all...)
	if cell == "" || aspect != "Position" {
		return cell
	}
	return cell + oneOf(r, "", "", " (red line)", " (red line?)")
}

func newPrivateSheet(r *rand.Rand) *privateSheet {
	remarks := oneOf(r, "Our assessment", "Internal notes", "Confidential", "Risk assessment", "Likely outcome")
	s := &privateSheet{layout: r.IntN(3), issues: []string{"Ceasefire", "Monitors", "Zone", "Border", remarks}, cells: map[[3]string]string{}, hasDraft: r.IntN(3) == 0}
	s.aspects = []string{"Position", "Red line", "Fallback"}[:1+r.IntN(3)]
	for _, party := range privateParties {
		for _, issue := range s.issues[1:] {
			for _, aspect := range s.aspects {
				if issue != "Zone" && issue != remarks || aspect == "Position" {
					s.cells[[3]string{party, issue, aspect}] = s.cell(r, party, issue, aspect)
				}
			}
		}
		s.cells[[3]string{party, "Ceasefire", "Position"}] = "At signature"
	}
	for _, issue := range []string{"Monitors", "Border", remarks} {
		s.cells[[3]string{privateDraft, issue, "Position"}] = oneOf(r, "Drones", "The UN", "Nobody", "Same as North")
	}
	s.cells[[3]string{privateDraft, "Ceasefire", "Position"}] = "In May"
	return s
}

const privateDraft = "Draft (by the mediator)"

func (s *privateSheet) String() string {
	holders := privateParties
	if s.hasDraft {
		holders = append(slices.Clip(holders), privateDraft)
	}
	rows := [][]string{[][]string{{"Issue"}, {"Party"}, append([]string{"Party", "Issue"}, s.aspects...)}[s.layout]}
	for i, holder := range holders {
		for j, issue := range s.issues {
			if s.layout == 2 {
				rows = append(rows, []string{holder, issue})
			}
			for k, aspect := range s.aspects {
				suffix, row := []string{"", " red line", " fallback"}[k], len(rows)-1
				switch {
				case s.layout == 0 && holder == privateDraft && k > 0:
					continue
				case s.layout == 0:
					rows, row = withCell(rows, j+1, issue, j == 0, holder+suffix), j+1
				case s.layout == 1 && j == len(s.issues)-1 && k > 0:
					continue
				case s.layout == 1:
					rows, row = withCell(rows, i+1, holder, i == 0, issue+suffix), i+1
				}
				rows[row] = append(rows[row], s.cells[[3]string{holder, issue, aspect}])
			}
		}
	}
	var b strings.Builder
	for _, row := range rows {
		b.WriteString(strings.Join(row, ",") + "\n")
	}
	return b.String()
}

// withCell adds the row and the heading that a cell needs.
func withCell(rows [][]string, row int, name string, isNewColumn bool, heading string) [][]string {
	if row == len(rows) {
		rows = append(rows, []string{name})
	}
	if isNewColumn {
		rows[0] = append(rows[0], heading)
	}
	return rows
}

func exportFor(t *testing.T, sheet string, o editor.ExportOptions) *editor.Exported {
	t.Helper()
	o.Format = "md"
	x, err := editor.ExportWithout(t.Context(), importSheet(t, sheet), o)
	if err != nil {
		t.Fatalf("%v\n%s", err, sheet)
	}
	return x
}

// TestNoOtherCellMovesAByte changes cells of the others in sheets with references and remarks: first one, then all.
func TestNoOtherCellMovesAByte(t *testing.T) {
	t.Parallel()
	sheets := depth.Cases(uint64(500))
	if testing.Short() {
		sheets = 20
	}
	for seed := range sheets {
		r := rand.New(rand.NewPCG(seed, 77))
		s := newPrivateSheet(r)
		first := s.String()
		want := exportFor(t, first, editor.ExportOptions{Reader: "south"})
		if lower := strings.ToLower(want.Content); strings.Contains(lower, "zzq") || strings.Contains(lower, "351") {
			t.Fatalf("seed %d: South's version has a secret of\n%s\n%s", seed, first, want.Content)
		}
		var others [][3]string
		for _, party := range []string{"North", "Isle"} {
			for _, issue := range s.issues[1:] {
				for _, aspect := range s.aspects {
					others = append(others, [3]string{party, issue, aspect})
				}
			}
		}
		others = slices.DeleteFunc(others, func(at [3]string) bool { _, has := s.cells[at]; return !has })
		for _, changed := range [][][3]string{{others[r.IntN(len(others))]}, others} {
			for _, at := range changed {
				s.cells[at] = s.cell(r, at[0], at[1], at[2])
			}
			if got := exportFor(t, s.String(), editor.ExportOptions{Reader: "south"}); got.Content != want.Content {
				t.Fatalf("seed %d: from\n%s\nto\n%s\nSouth's version changes from\n%s\nto\n%s", seed, first, s, want.Content, got.Content)
			}
		}
	}
}
