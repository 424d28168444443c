package editor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/mediation/workbook"
	"github.com/parley-sim/parley/sim/text"
)

// MaxSheet is the size in bytes of the largest spreadsheet that is read.
const MaxSheet = grid.MaxSize

// Imported is the scenario that a spreadsheet of positions means.
type Imported struct {
	Text    string   // the scenario's file
	Layout  string   // how the sheet was read: see [ImportOptions]
	Says    string   // the same as a sentence
	Columns []string // how each column was read
	Notes   []string // what was not read, what was assumed where the sheet is silent, or what was kept from the scenario that it returned into
	Changes []string // what it changes in that scenario
}

// ImportOptions say what a spreadsheet does not.
type ImportOptions struct {
	Name   string   // of a new scenario
	Into   string   // the text of a scenario: then only what differs in the sheet is written into that text
	Sheet  string   // of a workbook; "" for the one that is open
	Layout string   // what has a row: "values", "issues", "parties", or "long" for each party and issue; "" for the one that fits
	Roles  []string // the roles of columns, such as "C=notes" or "Priority=party"
	Same   []string // with Into: "OLD=NEW" for what was renamed, and "=NEW" for what is new

	// Command has the words of the command line that asks; the default is "parley import" and the file. Where
	// the headings name no layout, the error repeats it with the flags for each.
	Command []string
}

func (o ImportOptions) forSheet(into *positions.Sheet) positions.Options {
	words := slices.Clone(o.Command)
	for i, word := range words {
		words[i] = child.Quote(word)
	}
	return positions.Options{Roles: o.Roles, Layout: positions.Layout(o.Layout), Command: strings.Join(words, " "), Into: into}
}

// ImportFile reads a spreadsheet of positions: a workbook, or a text with commas, semicolons or tabs.
// file is its name. An error has a line for each wrong cell, with its cure.
func ImportFile(ctx context.Context, file string, src []byte, o ImportOptions) (*Imported, error) {
	g, err := gridOf(file, src, o.Sheet)
	if err != nil {
		return nil, err
	}
	if o.Command == nil {
		o.Command = []string{"parley", "import", advice.File(file)}
	}
	return importGrid(ctx, g, o).result()
}

func isWorkbook(file string) bool {
	return slices.Contains([]string{".xlsx", ".xlsm", ".xls", ".ods"}, strings.ToLower(path.Ext(file)))
}

func gridOf(file string, src []byte, sheet string) (*grid.Grid, error) {
	switch extension := strings.ToLower(path.Ext(file)); {
	case len(src) > MaxSheet:
		return nil, fmt.Errorf("the spreadsheet is too large (the limit is %d MB)", MaxSheet>>20)
	case extension == ".xls" || extension == ".ods":
		return nil, fmt.Errorf("unsupported file type %s; save the file as .xlsx or .csv", extension)
	case isWorkbook(file):
		return workbook.Read(src, sheet, positions.HasHeadings)
	case sheet != "":
		return nil, errors.New("selecting a sheet requires an .xlsx file")
	}
	f, err := textfile.Decode(src)
	if err != nil {
		return nil, err
	}
	t, _ := positions.Split(f.Text)
	if strings.EqualFold(path.Ext(file), ".tsv") && strings.Contains(f.Text, "\t") {
		t, _ = positions.SplitAt(f.Text, "\t")
	}
	return t.Grid()
}

// importing is how far the import of a sheet came.
type importing struct {
	sheet     *positions.Sheet // never nil
	text      string
	assumed   []string // or, for a scenario that it returned into, what is kept
	changes   []string
	warnings  []string // for the command line, whose flags they name
	questions []positions.Question
	err       error
}

func importGrid(ctx context.Context, g *grid.Grid, o ImportOptions) *importing {
	if o.Into != "" {
		return importInto(ctx, g, o)
	}
	x := &importing{}
	if x.sheet, x.err = positions.Read(g, o.forSheet(nil)); x.err != nil {
		return x
	}
	x.text, x.assumed = x.sheet.Scenario(o.Name)
	if x.err = checkSize(x.text); x.err != nil {
		return x
	}
	if s, mistakes := parse(x.text); s == nil {
		x.err = positions.Mistakes{"Cannot create a scenario from the sheet: " + text.OneLine(mistakes[0].Text) + "."}
	}
	return x
}

func checkSize(scenario string) error {
	if len(scenario) <= scenarios.MaxSize {
		return nil
	}
	return positions.Mistakes{fmt.Sprintf("The scenario would be too large (%d KB; the limit is %d KB). "+
		"Split the sheet, or remove some drafts, parties or points.",
		(len(scenario)+1023)>>10, scenarios.MaxSize>>10)}
}

// result words an import for the command line.
func (x *importing) result() (*Imported, error) {
	r := &Imported{Text: x.text, Notes: slices.Concat(x.sheet.Notes, x.assumed, x.warnings), Changes: x.changes}
	r.Layout, r.Says = string(x.sheet.Layout), "The sheet was read as "+x.sheet.Layout.Words()+"."
	var doubts []string
	for _, c := range x.sheet.Columns {
		if r.Columns = append(r.Columns, c.String()); c.Doubt != "" {
			doubts = append(doubts, c.String())
		}
	}
	if i := slices.IndexFunc(x.sheet.Columns, func(c *positions.Column) bool { return c.Doubt != "" }); i >= 0 {
		c := x.sheet.Columns[i]
		other := cmp.Or(c.Instead, positions.RoleParty)
		if c.Role == other {
			other = positions.RoleDraft
		}
		flags := fmt.Sprintf("--column %s=%s", c.Name, other)
		if other == positions.RoleArticle { // else that column would be taken for the one with all articles
			flags += " --layout " + r.Layout
		}
		hint := "To change a column's role, use an option such as " + flags + "."
		r.Notes, doubts = append(r.Notes, hint), append(doubts, hint)
	}
	var lines positions.Mistakes
	for _, q := range x.questions {
		ifSame, ifNew := pastedFlag("--same", q.Old+"="+q.New), pastedFlag("--new", q.New)
		lines = append(lines, fmt.Sprintf("%s If so, add: %s. If not, add: %s.", q.Text, ifSame, ifNew))
	}
	if mistakes, is := errors.AsType[positions.Mistakes](x.err); is { // a note can tell their cause
		lines = slices.Concat(mistakes, doubts, x.sheet.Notes[:min(len(x.sheet.Notes), 10)])
		if x.sheet.Layout != "" {
			lines = append(lines, r.Says+" Use --layout to choose a different layout: values, issues, parties or long.")
		}
	}
	if lines != nil {
		return nil, lines
	}
	if x.err != nil {
		return nil, x.err
	}
	return r, nil
}

// pastedFlag returns a flag and its value, as a user can paste them into a command.
func pastedFlag(flag, value string) string { return advice.Bare(flag + " " + child.Quote(value)) }

// opened is a file that somebody has opened in the page, or cells that somebody has pasted.
type opened struct {
	Text     string              `json:"text"`
	Sheet    bool                `json:"sheet,omitempty"`
	Layout   positions.Layout    `json:"layout,omitempty"`
	Layouts  [][2]string         `json:"layouts,omitempty"` // each with its words
	Columns  []string            `json:"columns,omitempty"`
	Read     []*positions.Column `json:"read,omitempty"`  // the same in parts, also after a mistake
	Roles    []positions.Role    `json:"roles,omitempty"` // that a column can have
	Notes    []string            `json:"notes,omitempty"` // what was not read, or could mean something else
	Defaults []string            `json:"defaults,omitempty"`
	Mistakes []string            `json:"mistakes,omitempty"` // why it gives no new scenario

	// If the sheet fits the present file:
	Merged    string               `json:"merged,omitempty"` // that file with the sheet in it
	Kept      string               `json:"kept,omitempty"`   // what then stays
	Changes   []string             `json:"changes,omitempty"`
	Questions []positions.Question `json:"questions,omitempty"` // to answer first, with Same
}

// open answers the question "open". With the format "table", the bytes are a list of [grid.Pasted] in JSON.
func open(q *question) (*opened, error) {
	var g *grid.Grid
	var err error
	if q.Format == "table" {
		g, err = grid.OfPasted(q.Bytes)
	} else if f := scenarioIn(q.Name, q.Bytes); f != nil {
		return &opened{Text: f.Text}, nil
	} else {
		g, err = gridOf(q.Name, q.Bytes, "")
	}
	if err != nil {
		return nil, err
	}
	g.Pasted = q.Name == ""
	ctx, options := context.Background(), ImportOptions{Name: cmp.Or(strings.TrimSuffix(q.Name, path.Ext(q.Name)), "positions"), Layout: q.Layout, Roles: q.Roles, Same: q.Same}
	x := importGrid(ctx, g, options)
	o := &opened{Sheet: true, Read: x.sheet.Columns, Roles: positions.Roles, Notes: x.sheet.Notes, Layout: x.sheet.Layout}
	for _, l := range positions.Layouts {
		o.Layouts = append(o.Layouts, [2]string{string(l), text.UpperFirst(l.Words())})
	}
	if o.Mistakes, _ = errors.AsType[positions.Mistakes](x.err); x.err == nil {
		o.Text, o.Defaults = x.text, x.assumed
	}
	if options.Into = q.Text; q.s != nil {
		switch y := importGrid(ctx, g, options); {
		case y.err == nil: // also a part of a sheet, which gives no scenario of its own
			o.Merged, o.Kept, o.Changes, o.Questions, o.Read, o.Notes = y.text, strings.Join(y.assumed, " "), y.changes, y.questions, y.sheet.Columns, y.sheet.Notes
			o.Layout = y.sheet.Layout
		case x.err == nil && !errors.Is(y.err, positions.ErrOtherText):
			o.Notes = append(o.Notes, "Cannot import the sheet into the open scenario. "+sentenceOf(y.err))
		}
	}
	for _, c := range o.Read {
		o.Columns = append(o.Columns, c.String())
	}
	return o, nil
}

// sentenceOf words an error for the page. Mistakes are sentences already.
func sentenceOf(err error) string {
	if mistakes, is := errors.AsType[positions.Mistakes](err); is {
		return strings.Join(mistakes, " ")
	}
	return text.UpperFirst(err.Error()) + "."
}

// scenarioKey matches a line that only a scenario has. Such a file opens with its mistakes, so that they can be corrected.
var scenarioKey = lazy.Compile(`(?m)^(scenario|capitals):`)

// scenarioIn returns the text of a file if it is a scenario, and else nil.
func scenarioIn(name string, src []byte) *textfile.File {
	f, err := textfile.Decode(src)
	if err != nil || isWorkbook(name) {
		return nil
	}
	if s, _ := parse(f.Text); s != nil {
		return f
	}
	extension := strings.ToLower(path.Ext(name))
	_, hasHeadings := positions.Split(f.Text)
	isYAML := extension == ".yaml" || extension == ".yml"
	isSheet := extension == ".csv" || !scenarioKey().MatchString(f.Text) && (hasHeadings || !isYAML)
	if isSheet {
		return nil
	}
	return f
}
