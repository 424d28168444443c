package positions

import (
	"strings"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// This file tells names of parties from titles of issues. That decides the layout only if no heading does.

var (
	acronym   = grid.Pattern(`^\p{Lu}[\p{Lu}./&+-]{1,7}$`)
	partyWord = grid.Pattern(`(?:^| )(?:north|south|east|west|government|opposition|rebels?|party|parties|partei|parti|partido|alliance|coalition|movement|front|league|` +
		`republic|kingdom|states|democrats?|republicans?|conservatives?|labou?r|liberals?|greens?|socialists?|employers|unions?|side|delegation|bloc|group)(?: \w)?$`)
	country = anyOf(`(?:the )?(?:afghanistan|albania|algeria|angola|argentina|armenia|australia|austria|azerbaijan|bangladesh|belarus|belgium|bolivia|brazil|bulgaria|cambodia|` +
		`canada|chad|chile|china|colombia|croatia|cuba|cyprus|czechia|denmark|egypt|eritrea|estonia|ethiopia|finland|france|georgia|germany|ghana|greece|hungary|iceland|india|` +
		`indonesia|iran|iraq|ireland|israel|italy|japan|jordan|kazakhstan|kenya|kosovo|latvia|lebanon|libya|lithuania|luxembourg|malaysia|mali|malta|mexico|moldova|morocco|` +
		`myanmar|netherlands|new zealand|nigeria|(?:north |south )?korea|norway|pakistan|palestine|peru|philippines|poland|portugal|qatar|romania|russia|rwanda|saudi arabia|` +
		`serbia|slovakia|slovenia|somalia|south africa|spain|(?:south )?sudan|sweden|switzerland|syria|thailand|turkey|türkiye|uganda|ukraine|venezuela|vietnam|yemen)`)
)

// look says what some names look like.
type look int

const (
	likeIssues look = iota - 1
	likeNeither
	likeParties
)

func (x *guesser) look(names []string) look { return lookOf(names, x.Into) }

// clearLead is the share of names by which one look must lead.
const clearLead = 0.25

// lookOf returns the look that leads among some names. into can be nil.
func lookOf(names []string, into *Sheet) look {
	switch lead := leadOfParties(names, into); {
	case lead >= clearLead:
		return likeParties
	case lead <= -clearLead:
		return likeIssues
	}
	return likeNeither
}

// leadOfParties returns the share of names that look like parties, less the share that look like issues.
func leadOfParties(names []string, into *Sheet) float64 {
	const sample, longName = 200, 6 // names, and words
	names = names[:min(len(names), sample)]
	known, count := map[string]look{}, map[look]int{}
	if into != nil {
		for _, a := range into.Articles {
			known[key(a.Title)] = likeIssues
		}
		for _, p := range into.Parties {
			known[key(p.Name)] = likeParties
		}
	}
	for _, name := range names {
		name, _ = splitAspect(name)
		switch word := key(name); {
		case known[word] != likeNeither:
			count[known[word]]++
		case country().MatchString(word), author().MatchString(name):
			count[likeParties]++
		case remarks.IssueWord().MatchString(word), strings.Count(word, " ") >= longName:
			count[likeIssues]++
		case partyWord().MatchString(word), acronym().MatchString(name):
			count[likeParties]++
		}
	}
	return float64(count[likeParties]-count[likeIssues]) / float64(max(1, len(names)))
}
