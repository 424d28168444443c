package workbook

// formats shows numbers as the styles of a workbook say.
type formats struct {
	styles struct {
		Codes []struct {
			ID   int    `xml:"numFmtId,attr"`
			Code string `xml:"formatCode,attr"`
		} `xml:"numFmts>numFmt"`
		Fonts []font `xml:"fonts>font"`
		Cells []struct {
			Format int `xml:"numFmtId,attr"`
			Font   int `xml:"fontId,attr"`
		} `xml:"cellXfs>xf"`
	}
	codes map[int]string  // by their ids in the workbook
	known map[int]*format // likewise
}

func (f *formats) struck(style int) bool {
	if style < 0 || style >= len(f.styles.Cells) {
		return false
	}
	i := f.styles.Cells[style].Font
	return i >= 0 && i < len(f.styles.Fonts) && f.styles.Fonts[i].struck()
}

// format returns the format of numbers in a style.
func (f *formats) format(style int) *format {
	const longestCode = 255 // as in Excel
	if style < 0 || style >= len(f.styles.Cells) {
		return &format{}
	}
	if f.known == nil {
		f.known, f.codes = map[int]*format{}, map[int]string{}
		for _, c := range f.styles.Codes {
			if c.Code != "" && len(c.Code) <= longestCode {
				f.codes[c.ID] = c.Code
			}
		}
	}
	id := f.styles.Cells[style].Format
	if f.known[id] == nil {
		code, has := f.codes[id]
		if !has {
			code = builtIn(id)
		}
		f.known[id] = parseFormat(code)
	}
	return f.known[id]
}

// builtIn returns the code of a format that a workbook names only by its id. Most dates depend on the
// reader's country, and have a year of two digits: they all get one code, and are read as ISO dates.
func builtIn(id int) string {
	switch {
	case id == 2, id == 4, id == 39, id == 40:
		return "0.00"
	case id == 9:
		return "0%"
	case id == 10:
		return "0.00%"
	case id == 12:
		return "# ?/?"
	case id == 13:
		return "# ??/??"
	case id == 46:
		return "[h]:mm:ss"
	case id >= 14 && id <= 22, id >= 27 && id <= 36, id == 45, id == 47, id >= 50 && id <= 58:
		return "yyyy-mm-dd"
	}
	return ""
}
