package play

import (
	"fmt"
	"testing"
)

func TestTabCompletes(t *testing.T) {
	v := Vocabulary{[]string{"crash", "cut"}, []string{"new-delhi", "北京"}, []string{"New Delhi", "Sana'a"},
		[]string{"truce"}, []string{"The truce"}}
	for line, want := range map[string]string{
		"c":                    "[crash cut]",
		"crash N":              "crash [new-delhi]",
		"say --as kyiv,北":      "say --as kyiv,[北京]",
		"crash 'New D":         "crash '[New Delhi']",
		"crash sa":             `crash ["Sana'a"]`,
		"say the road is n":    "say the road is n[ ]",
		"parley report 'n":     "parley report 'n[ ]",
		"veto p --saying 'a n": "veto p --saying 'a n[ ]",
		"amend p --set a=n":    "amend p --set a=n[ ]",
		"amend p --set n":      "amend p --set [new-delhi]",
		"report t":             "report [truce]",
		"report 'The t":        "report '[The truce']",
		"report shots t":       "report shots t[ ]",
		"say t":                "say t[ ]",
		"object n":             "object [new-delhi]",
		"say no --as n":        "say no --as [new-delhi]",
		"crash c":              "crash []",
	} {
		if got := fmt.Sprint(v.complete(line)); got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}
