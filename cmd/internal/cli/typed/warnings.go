package typed

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// nextOffer matches the ",b=" of --set a=1,b=2, but no comparison such as ", if b>=2".
var nextOffer = regexp.MustCompile(`[` + commas + `]\s*([^\s=<>!` + commas + `][^=<>!` + commas + `]*)=`)

// Warnings says where a move may not mean what its author expects.
func (l *Line) Warnings() (all []string) {
	for _, x := range l.Set {
		t := l.known.Charter.Term(x.Term)
		isDeclared := t != nil && !l.known.InfersTerms && slices.Contains(t.Options, x.Value)
		if !isDeclared && nextOffer.MatchString(x.Value) {
			all = append(all, fmt.Sprintf("--set gives the single term %q the value %q\n"+
				"To set several terms, repeat the flag: %s", x.Term, x.Value, x.asSeveral()))
		}
	}
	return all
}

// asSeveral writes a=1,b=2 as --set a=1 --set b=2.
func (x Offer) asSeveral() string {
	at := nextOffer.FindStringSubmatchIndex(x.Value)
	if at == nil {
		return "--set " + console.QuoteJoined("=", x.Term, x.Value)
	}
	first := Offer{x.Term, x.Value[:at[0]]}
	rest := Offer{x.Value[at[2]:at[3]], x.Value[at[1]:]}
	return first.asSeveral() + " " + rest.asSeveral()
}
