package textfile

import (
	"regexp"
	"strings"
	"sync"
)

var (
	digitGroups = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d+(?:[, ]\d+)+`) })
	thousands   = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[1-9]\d{0,2}(?:[, ]\d{3})+$`) })
)

// Fold returns a key for comparing typed text. It ignores case, spaces and the commas of thousands.
// A space between other digits counts: 1 1/2 is not 11/2.
func Fold(s string) string {
	s = digitGroups().ReplaceAllStringFunc(strings.Join(strings.Fields(s), " "), func(digits string) string {
		if thousands().MatchString(digits) {
			return strings.ReplaceAll(digits, ",", "")
		}
		return strings.ReplaceAll(digits, " ", "\t")
	})
	return strings.ToLower(strings.ToUpper(strings.ReplaceAll(s, " ", "")))
}
