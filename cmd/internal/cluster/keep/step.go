package keep

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// scripted writes a move as a step of a script.
func scripted(m *terms.Move, at terms.Duration, zone terms.Zone) mapping {
	keys := move(m, zone)
	return slices.Concat(mapping{"at: " + span(at), keys[0], "by: " + word(m.Capital)}, keys[1:])
}

// move writes what a move does, the verb first.
func move(m *terms.Move, zone terms.Zone) (keys mapping) {
	if m.Verb == terms.VerbSay {
		return mapping{"say: " + scenarios.WriteText(m.Text)}
	}
	if id := m.Subject(); id != "" {
		keys = mapping{string(m.Verb) + ": " + word(id), "change_voters: " + strconv.FormatBool(m.Seating != nil)}
		keys.add("saying", word(m.Text))
		return keys
	}
	subject := cmp.Or(m.Incident, m.Step, m.Plan, m.Term)
	keys.add(string(m.Verb), cmp.Or(word(subject), "true"))
	switch {
	case m.Verb == terms.VerbReport && m.Incident != "":
		keys.add("of", words(append([]string{m.Plan}, m.Of...)))
	case m.Incident != "":
		keys.add("of", word(m.Plan))
	default:
		keys.add("of", words(m.Of))
	}
	keys.add("against", word(m.Against))
	keys.add("citing", words(m.Citing))
	keys.add("consents", terse.Only(m.NoConsent, "false"))
	keys.add("saying", word(m.Text))
	keys.add("set", settings(m.Set))
	keys.add("drop", words(m.Drop))
	keys.add("for", moment(terms.Moment{After: m.For, At: m.Until}, zone))
	if m.Value != nil {
		keys.add("value", scenarios.WriteValue(*m.Value))
	}
	if m.If != nil {
		keys.add("if", condition(*m.If))
	}
	keys.add("version", count(m.Version))
	return keys
}

// fault writes a fault as a step of a script.
func fault(f *model.Fault, at terms.Duration) mapping {
	return mapping{"at: " + span(at), Fault(f)}
}

// Fault writes the keys of a fault, without a time and without braces.
func Fault(f *model.Fault) string {
	var keys mapping
	keys.add(word(f.Kind), cmp.Or(listOf(f.Sides, words), links(f.Links), targets(f), "everything"))
	keys.add("by", terse.Only(f.By > 0, textfile.Duration(f.By)))
	keys.add("rate", terse.Only(f.Rate > 0, strconv.FormatFloat(100*f.Rate, 'g', 5, 64)+"%"))
	return strings.Join(keys, ", ")
}

func targets(f *model.Fault) string {
	switch {
	case len(f.Capitals) == 1:
		return word(f.Capitals[0])
	case len(f.Capitals) == 2 && f.Kind == model.FaultHeal: // a pair would mean only the link between them
		return listOf(f.Capitals, func(id string) string { return words([]string{id, model.Everyone}) })
	}
	return words(f.Capitals)
}

func links(all []model.Link) string {
	var written []string
	for i, l := range all {
		switch back := slices.Index(all, model.Link{From: l.To, To: l.From}); {
		case back < 0:
			written = append(written, "{from: "+word(l.From)+", to: "+word(l.To)+"}")
		case back > i:
			written = append(written, words([]string{l.From, l.To}))
		}
	}
	if len(written) == 1 {
		return written[0]
	}
	return listOf(written, func(s string) string { return s })
}
