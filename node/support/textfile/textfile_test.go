package textfile

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func encoded(e encoding.Encoding, text string) string {
	b, _ := e.NewEncoder().String(text)
	return b
}

// TestSaved checks that each way to save a text gives this text, and that Encode gives the file again.
func TestSaved(t *testing.T) {
	const text = "a: Côte d’Isle\n\nb: 2\n"
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	for name, src := range map[string]string{
		"UTF-8":            text,
		"mark":             "\ufeff" + windows,
		"CR":               strings.ReplaceAll(text, "\n", "\r"),
		"mixed ends":       strings.Replace(text, "\n", "\r\n", 2),
		"paragraphs":       strings.ReplaceAll(text, "\n", "\u2029"),
		"UTF-16":           encoded(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), windows),
		"UTF-16, big":      encoded(unicode.UTF16(unicode.BigEndian, unicode.UseBOM), text),
		"UTF-16, no mark":  encoded(unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), text),
		"big, and no mark": encoded(unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), text),
		"UTF-32":           encoded(utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), text),
		"Windows-1252":     encoded(charmap.Windows1252, windows),
	} {
		f, err := Decode([]byte(src))
		if err != nil || f.Text != text {
			t.Errorf("%s: got %+v, %v", name, f, err)
			continue
		}
		if guessed := name == "Windows-1252"; strings.Contains(f.Note, `"Côte"`) != guessed {
			t.Errorf("%s: got the note %q", name, f.Note)
		}
		if got := string(f.Encode(text)); got != src {
			t.Errorf("%s: saved again as %q, want %q", name, got, src)
		}
		if again, err := Decode(f.Encode(text + "c: Київ\n")); err != nil || again.Text != text+"c: Київ\n" {
			t.Errorf("%s: a new line is read back as %+v, %v", name, again, err)
		}
		if name != "Windows-1252" && name != "paragraphs" {
			if got, err := io.ReadAll(iotest.OneByteReader(NewReader(iotest.OneByteReader(strings.NewReader(src))))); string(got) != text || err != nil {
				t.Errorf("%s: the stream gives %q, %v", name, got, err)
			}
		}
	}
}

func TestDeclared(t *testing.T) {
	for head, e := range map[string]encoding.Encoding{
		`<?xml version="1.0" encoding="windows-1251"?>`: charmap.Windows1251,
		"# -*- coding: cp1251 -*-":                      charmap.Windows1251,
		"# talks\n# encoding: KOI8-R":                   charmap.KOI8R,
		"# vim: fileencoding=cp866":                     charmap.CodePage866,
		`<?xml version="1.0" encoding="ISO-8859-5"?>`:   charmap.ISO8859_5,
		"# encoding: cp1251, but saved again":           unicode.UTF8,
	} {
		text := head + "\nторт\n"
		if f, err := Decode([]byte(encoded(e, text))); err != nil || f.Text != text || f.Note != "" {
			t.Errorf("%s: got %+v, %v", head, f, err)
		}
	}
}

func TestRefused(t *testing.T) {
	for src, want := range map[string]string{
		`{\rtf1\ansi a: b}`:                  "rich text",
		"PK\x03\x04\x14\x00":                 "Word",
		"%PDF-1.7":                           "PDF",
		"\n<!DOCTYPE html>":                  "web page",
		"a: é è\r\nb: \xe9\n":                "line 2: invalid UTF-8 byte 0xe9",
		"a: b\nc\x00:\x00":                   "line 2: unexpected NUL byte",
		"# coding: shift_jis\na: \x93\xfa\n": `unsupported encoding "shift_jis"`,
	} {
		if _, err := Decode([]byte(src)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", src, err, want)
		}
	}
}

func TestGarbled(t *testing.T) {
	for text, doubtful := range map[string]bool{"CÃ´te": true, "dΓÇÖIsle": true, "C├┤te": true, "SÃO PAULO, Çanakkale, 5 €": false, "a\n├── b": false} {
		if f, err := Decode([]byte("\n" + text)); err != nil || (f.NoteLine == 2) != doubtful {
			t.Errorf("%s: got %+v, %v", text, f, err)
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
