// Package workbook reads the cells of .xlsx files. It does so without a library, because excelize makes
// room for every cell above and to the left of the last one, slows the start of every command, and does
// not fit into the browser's page.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package workbook

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// book is a workbook.
type book struct {
	parts   map[string]*zip.File
	room    int64 // how many more bytes may be unpacked
	sheets  []tab
	open    int  // the sheet that was open when the workbook was saved
	from04  bool // its days count from 1904
	pending bool // it asks to be computed when it is opened, as one that a program has written does
	strings []richText
	formats
}

type tab struct {
	Name  string `xml:"name,attr"`
	State string `xml:"state,attr"`
	ID    string `xml:"id,attr"`
	part  string
}

var errUnpacked = fmt.Errorf("the workbook is too large: the limit is %d MB uncompressed. "+
	"Copy the positions to a separate workbook", grid.MaxSize>>20)

// Read returns the sheet with a name. For "", it returns the open sheet or, if that does not fit,
// the first visible one that does. A note names the other sheets.
//
// A formula is read as its stored result. Without one, the cell is [grid.Failed], which an import reports as an error.
func Read(src []byte, name string, fits func(*grid.Grid) bool) (*grid.Grid, error) {
	b := &book{parts: map[string]*zip.File{}, room: grid.MaxSize}
	if err := b.read(src); err != nil {
		return nil, damaged(err)
	}
	chosen := b.open
	if name != "" {
		if chosen = slices.IndexFunc(b.sheets, func(t tab) bool { return strings.EqualFold(strings.TrimSpace(t.Name), strings.TrimSpace(name)) }); chosen < 0 {
			return nil, fmt.Errorf("the workbook has no sheet %s: choose %s", grid.Quoted(name), text.Join(b.namesWithout(-1), "or"))
		}
	}
	g, err := b.grid(chosen)
	if name == "" && (err != nil || !fits(g)) {
		for i, t := range b.sheets {
			if i == b.open || cmp.Or(t.State, "visible") != "visible" {
				continue
			}
			if other, wrong := b.grid(i); wrong == nil && fits(other) {
				g, err, chosen = other, nil, i
				break
			}
		}
	}
	if err != nil {
		return nil, damaged(err)
	}
	if len(b.sheets) > 1 {
		g.Notes = append(g.Notes, fmt.Sprintf("Read sheet %s and skipped %s. "+
			"To read a different sheet, save the workbook with that sheet open, or import it on the command line with --sheet.",
			grid.Quoted(b.sheets[chosen].Name), text.Join(b.namesWithout(chosen), "and")))
	}
	return g, nil
}

func damaged(err error) error {
	if errors.Is(err, errUnpacked) || errors.Is(err, grid.ErrTooLarge) {
		return err
	}
	return fmt.Errorf("it cannot be read as a workbook (%s): save it again as .xlsx without a password, or as .csv", text.OneLine(err.Error()))
}

func (b *book) namesWithout(sheet int) (names []string) {
	for i, t := range b.sheets {
		if i != sheet {
			names = append(names, grid.Quoted(t.Name))
		}
	}
	return names
}

// read reads all but the cells.
func (b *book) read(src []byte) error {
	archive, err := zip.NewReader(bytes.NewReader(src), int64(len(src)))
	if err != nil {
		return err
	}
	for _, f := range archive.File {
		b.parts[strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))] = f
	}
	top, err := b.links("")
	if err != nil {
		return err
	}
	var workbook struct {
		Properties struct {
			From04 bool `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Views []struct {
			Open int `xml:"activeTab,attr"`
		} `xml:"bookViews>workbookView"`
		Sheets      []tab `xml:"sheets>sheet"`
		Calculation struct {
			OnLoad bool `xml:"fullCalcOnLoad,attr"`
		} `xml:"calcPr"`
	}
	var shared struct {
		Items []richText `xml:"si"`
	}
	links, err := b.links(top["officeDocument"])
	if err = cmp.Or(err, b.decode(top["officeDocument"], &workbook), b.decode(links["sharedStrings"], &shared), b.decode(links["styles"], &b.styles)); err != nil {
		return err
	}
	if b.sheets, b.from04, b.strings = workbook.Sheets, workbook.Properties.From04, shared.Items; len(b.sheets) == 0 {
		return errors.New("it has no sheet")
	}
	b.pending = workbook.Calculation.OnLoad
	for i := range b.sheets {
		b.sheets[i].part = links[b.sheets[i].ID]
	}
	if len(workbook.Views) > 0 {
		b.open = max(0, min(workbook.Views[0].Open, len(b.sheets)-1))
	}
	return nil
}

// links returns the parts to which a part refers, under their ids and under their kinds.
func (b *book) links(part string) (map[string]string, error) {
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Type   string `xml:"Type,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	folder, name := path.Split(part)
	err := b.decode(folder+"_rels/"+name+".rels", &links)
	all := map[string]string{}
	for _, l := range links.All {
		target, whole := strings.CutPrefix(l.Target, "/")
		if !whole {
			target = path.Join(folder, target)
		}
		all[l.ID], all[path.Base(l.Type)] = target, target
	}
	return all, err
}

// decode reads a part. For the name "", it does nothing.
func (b *book) decode(part string, into any) error {
	f := b.parts[strings.ToLower(part)]
	switch {
	case part == "":
		return nil
	case f == nil:
		return fmt.Errorf("its part %s is missing", part)
	case f.UncompressedSize64 > uint64(b.room): // package zip refuses more than this size
		return errUnpacked
	}
	b.room -= int64(f.UncompressedSize64)
	r, err := f.Open()
	if err != nil {
		return err
	}
	d := xml.NewDecoder(textfile.NewReader(r))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // UTF-16 is decoded already
	return errors.Join(d.Decode(into), r.Close())
}
