package editor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/sheet"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Exported is a file to hand to somebody, and what its sender should know first.
type Exported struct {
	Name    string   `json:"name"`            // a name for the file
	Content string   `json:"content"`         // the file, if it is text
	Bytes   []byte   `json:"bytes,omitempty"` // the file, if it is not
	Holds   string   `json:"holds"`           // whose limits it holds, as a sentence
	Notes   []string `json:"notes,omitempty"` // the simulated answers that go out to a party, or what a spreadsheet cannot hold
	Rows    []string `json:"rows,omitempty"`  // for a party: the titles of the articles that go out
	Words   []string `json:"words,omitempty"` // for a party: what goes out of the others' papers, cells with brackets first
	Texts   []string `json:"texts,omitempty"` // for a party: the title and the other free text that can go out
}

// ExportOptions say what [ExportWithout] writes.
type ExportOptions struct {
	Format string // "html", "md" or "docx" for the briefing; "csv" or "xlsx" for the spreadsheet

	// If Reader is "", the result holds the limits of every party. For the id of a capital, it holds
	// only those of that capital, and for [model.Everyone] nobody's. If Reader is "", a spreadsheet
	// leaves out the capitals that have no vote.
	Reader string

	Simulated bool            // a party's briefing also holds the computed answers of the others
	RoleSheet bool            // a party's copy has every term and value, and nothing of the script
	Since     *model.Scenario // the mediator's briefing begins with what moved since this scenario
}

// export answers the question "export".
func export(ctx context.Context, q *question) (*Exported, error) {
	o := ExportOptions{Format: q.Format, Reader: q.For, Simulated: q.Simulated, RoleSheet: q.RoleSheet}
	if q.Since != "" {
		o.Since, _ = parse(q.Since)
		if o.Since == nil {
			return nil, errors.New("cannot compare with the earlier file because it has an error")
		}
	}
	return exportText(ctx, q.Text, o, q.Without...)
}

func exportText(ctx context.Context, source string, o ExportOptions, without ...string) (*Exported, error) {
	s, err := scenarios.Parse("-", []byte(source))
	if err != nil {
		return nil, errMistake
	}
	s.File = "the scenario"
	return ExportWithout(ctx, s, o, without...)
}

// ExportWithout plays a scenario without machines, and writes its briefing or its spreadsheet. It runs no programs.
// It leaves some rows out of a party's version. [Exported] has their titles.
func ExportWithout(ctx context.Context, s *model.Scenario, o ExportOptions, rows ...string) (*Exported, error) {
	if err := s.RequireFixedMembers("an export"); err != nil {
		return nil, err
	}
	if len(rows) > 0 && o.Reader == "" {
		return nil, errors.New("cannot omit rows from the mediator's copy; select a party to export for")
	}
	options := briefing.Options{Reader: o.Reader, Simulated: o.Simulated, RoleSheet: o.RoleSheet, Since: o.Since, Without: rows}
	if o.Since != nil && (o.Reader != "" || o.Format == "csv" || o.Format == "xlsx") {
		return nil, errors.New("only the mediator's briefing can compare rounds, because the " +
			"comparison reveals every party's limits")
	}
	x := &Exported{Name: exportName(s, o.Reader) + "." + o.Format, Holds: "Contains " + briefing.Whose(s, o.Reader) + " limits."}
	switch o.Format {
	case "html", "md", "docx":
	case "csv", "xlsx":
		return x, x.spreadsheet(ctx, s, o.Format, options)
	default:
		return nil, fmt.Errorf("unknown format %q (available: html, md, docx, csv, xlsx)", o.Format)
	}
	b, err := briefing.Write(ctx, s, options)
	if err != nil {
		return nil, err
	}
	x.Notes, x.Rows, x.Words, x.Texts = b.Notes, b.Rows, b.Words, b.Texts
	switch o.Format {
	case "md":
		x.Content = b.Markdown()
	case "html":
		x.Content = b.HTML()
	default:
		x.Bytes, err = b.DOCX()
	}
	return x, err
}

// exportName names a party's file after the party, since its id can be private.
func exportName(s *model.Scenario, reader string) string {
	if reader == "" {
		return s.ID
	}
	name := scenarios.IDFrom(s.Charter.Name(reader))
	if strings.EqualFold(name, reader) {
		return reader
	}
	return cmp.Or(strings.ToLower(name), "party")
}

func (x *Exported) spreadsheet(ctx context.Context, s *model.Scenario, format string, o briefing.Options) error {
	sh, err := briefing.Sheet(ctx, s, o)
	if err != nil {
		return err
	}
	x.Notes, x.Rows, x.Words, x.Texts = sh.Notes, sh.Rows, sh.Words, sh.Texts
	if len(sh.LeftOut) > 0 {
		x.Holds = "Contains the voting parties’ limits, but not those of " + text.Join(sh.LeftOut, "or") + "."
	}
	if len(sh.Partial) > 0 {
		x.Holds = "Contains " + briefing.Whose(s, o.Reader) + " limits, but not all of those on " + text.Join(sh.Partial, "and") + "."
	}
	if format == "xlsx" {
		x.Bytes, err = sh.XLSX()
		return err
	}
	var content strings.Builder
	err = sheet.Write(&content, sh.Cells())
	x.Content = content.String()
	return err
}

// MayBeForClass reports whether the sender must choose between a role sheet and an ordinary copy. Neither is a safe
// default: one discloses every value, and the other shows students the script.
func MayBeForClass(s *model.Scenario) bool { return len(s.Questions)+len(s.News) > 0 }

// readers returns for whom there can be a party's version.
func readers(s *model.Scenario) (all []map[string]string) {
	for _, id := range feasible.Alphabetical(&s.Charter, capitalsThat(&s.Charter, func(string) bool { return true })) {
		all = append(all, map[string]string{"id": id, "name": wording.WordsIn(s).Name(id)})
	}
	return append(all, map[string]string{"id": model.Everyone, "name": "All parties (no limits included)"})
}
