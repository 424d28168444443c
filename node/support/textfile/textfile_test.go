package textfile

import (
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func encoded(e encoding.Encoding, text string) string {
	b, _ := e.NewEncoder().String(text)
	return b
}

// TestReadExactlyOrRefused saves random texts in several scripts, in several encodings.
func TestReadExactlyOrRefused(t *testing.T) {
	words := []string{"Côte d’Isle", "Київ", "перемирие", "Ελλάδα", "שלום", "هدنة", "Łódź", "停戦", "🕊", "5 €"}
	forms := []struct {
		name     string
		encoding encoding.Encoding
		isRead   bool
	}{
		{"UTF-8", unicode.UTF8, true},
		{"UTF-8 with a mark", unicode.UTF8BOM, true},
		{"UTF-16LE", unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), true},
		{"UTF-16BE", unicode.UTF16(unicode.BigEndian, unicode.UseBOM), true},
		{"UTF-16LE without a mark", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), false},
		{"UTF-16BE without a mark", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), false},
		{"UTF-32LE", utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), false},
		{"UTF-32BE", utf32.UTF32(utf32.BigEndian, utf32.UseBOM), false},
		{"Windows-1250", charmap.Windows1250, false},
		{"Windows-1251", charmap.Windows1251, false},
		{"Windows-1252", charmap.Windows1252, false},
		{"Windows-1253", charmap.Windows1253, false},
		{"Windows-1255", charmap.Windows1255, false},
		{"Windows-1256", charmap.Windows1256, false},
		{"KOI8-U", charmap.KOI8U, false},
		{"Mac Roman", charmap.Macintosh, false},
	}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 0))
		form, end := forms[r.IntN(len(forms))], []string{"\n", "\r\n", "\r"}[r.IntN(3)]
		text, wrongLine := "", 0
		for line := range 1 + r.IntN(8) {
			word := words[r.IntN(len(words))]
			if encoded(form.encoding, word) == "" || r.IntN(3) == 0 {
				word = "truce"
			}
			text += "a: " + word + "\n"
			saved := encoded(form.encoding, "a: "+word)
			if wrongLine == 0 && !form.isRead && saved != "a: "+word {
				wrongLine = line + 1
			}
		}
		withEnds := strings.ReplaceAll(text, "\n", end)
		src := encoded(form.encoding, withEnds)
		f, err := Decode([]byte(src))
		if wrongLine > 0 {
			wrong, _ := errors.AsType[*Error](err)
			if wrong == nil || wrong.Line != wrongLine || !strings.Contains(wrong.Text, `"CSV UTF-8"`) {
				t.Fatalf("seed %d, %s: got %+v, %v; want an error in line %d of %q", seed, form.name, f, err, wrongLine, text)
			}
			continue
		}
		if err != nil || f.Text != text {
			t.Fatalf("seed %d, %s: got %+v, %v; want %q", seed, form.name, f, err, text)
		}
		streamed, err := io.ReadAll(iotest.OneByteReader(NewReader(iotest.OneByteReader(strings.NewReader(src)))))
		if err != nil || string(streamed) != text {
			t.Fatalf("seed %d, %s: the stream gives %q, %v; want %q", seed, form.name, streamed, err, text)
		}
		if !utf8.ValidString(src) {
			src = "\ufeff" + withEnds
		}
		if got := string(f.Encode(text)); got != src {
			t.Fatalf("seed %d, %s: saved again as %q, want %q", seed, form.name, got, src)
		}
	}
}

// TestStoredTexts checks what traces, sweeps and clusters can have, since they store a UTF-8 file as it was.
func TestStoredTexts(t *testing.T) {
	for src, want := range map[string]string{
		"a\r\nb\nc\r":           "a\nb\nc\n",
		"a\r\n\x1a":             "a\n",
		"a\u2029b\u2029c\u2029": "a\nb\nc\n",
		"a\u2028b\nc: \ufffd\n": "a\u2028b\nc: \ufffd\n",
	} {
		if f, err := Decode([]byte(src)); err != nil || f.Text != want {
			t.Errorf("%q: got %+v, %v; want %q", src, f, err, want)
		}
	}
}

func TestRefused(t *testing.T) {
	for src, want := range map[string]string{
		`{\rtf1\ansi a: b}`:                  "rich text",
		"PK\x03\x04\x14\x00":                 "Word",
		"%PDF-1.7":                           "PDF",
		"\n<!DOCTYPE html>":                  "web page",
		"a: é è\r\nb: \xe9\n":                "line 2: the file is not UTF-8",
		"a: b\nc\x00:\x00":                   "line 2: the file is not UTF-8",
		"# coding: shift_jis\na: \x93\xfa\n": "line 2: the file is not UTF-8",
		"# coding: cp1251\na: \xf2\n":        "line 2: the file is not UTF-8",
		"\xff\xfea\x00\n\x00\x3d\xd8b\x00":   "line 2: the file is not UTF-8", // half of a surrogate pair
		"\xff\xfea\x00\n\x00b":               "line 2: the file is not UTF-8", // cut off
	} {
		if _, err := Decode([]byte(src)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", src, err, want)
		}
	}
}

func TestJSON(t *testing.T) {
	if got, err := JSON([]byte("\ufeff{\r\n\u00a0\"a\":\u200b\"b\u00a0c\"}")); string(got) != "{\n \"a\":\"b\u00a0c\"}" {
		t.Errorf("got %q, %v", got, err)
	}
	for src, want := range map[string]string{
		"{\n\"a\": \"C:\\Users\"}": `line 2: invalid JSON: a backslash starts an escape sequence; use \\ or /`,
		`{"a": "c:\users"}`:        "a backslash",
		`{"a": 0,6}`:               "numbers cannot contain commas",
		"{\"a\": 1,\n}":            "line 2: invalid JSON: remove the trailing comma",
		`{"a": [1, ]}`:             "remove the trailing comma",
		`{“a”: 1}`:                 "straight double quotes",
		`{"a": 1} x`:               "unexpected text after",
		`{"a": 1`:                  "unexpected end of JSON",
		" \n":                      "the file is empty",
	} {
		if _, err := JSON([]byte(src)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", src, err, want)
		}
	}
}
