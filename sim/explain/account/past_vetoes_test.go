package account_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/meaning"
)

func TestOnlySpellingsOfOneValueShareAKey(t *testing.T) {
	keys, owners := meaning.Keys{}, map[string]string{}
	for _, spellings := range [][]string{
		{"10 km", "10km", "10 KM"}, {"10 miles", "10 mile"}, {"100 km"}, {"500 m", "500m", "500 M"}, {"500 ms"}, {"500 minutes", "8h20m"},
		{"48 hours", "2 days", "2 Days", "48h"}, {"48 hours notice", "2 days notice"},
		{"1,000 troops", "1000 troops", "1 000 Troops"}, {"up to 1,000", "Up to 1000"}, {"1,000,000", "1000000"},
		{"true", "Yes"}, {"false", "no"}, {"1"}, {"zone 1 1/2"}, {"zone 11/2"}, {"0600 hours"}, {"25 days"},
	} {
		key := keys.Of(terms.Choice(spellings[0]))
		if other, isTaken := owners[key]; isTaken {
			t.Errorf("%q counts as %q", spellings[0], other)
		}
		owners[key] = spellings[0]
		for _, s := range spellings {
			if keys.Of(terms.Choice(s)) != key {
				t.Errorf("%q does not count as %q", s, spellings[0])
			}
		}
	}
}
