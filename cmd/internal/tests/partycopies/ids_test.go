package partycopies_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// secretIDs has a secret in every kind of id. Of <a|b>, one part is drawn.
const secretIDs = `format: 2
horizon: 20d
capitals:
  qznorth:
    name: North
    weights: {qzweight: 2}
    scores: {qzzone: {qzwide: 1, qznarrow: 9}}
    policy: <{}|{red_lines: [{qzzone: qzwide}]}|{needs: [{qzzone: qznarrow}]}|{needs: [{qzaid: 200}]}|{bargains: true}>
  qzsouth:
    name: <South|Everyone|Юг|North>
    weights: {qzweight: 1}
    scores: {qzzone: {qzwide: 9, qznarrow: 1}}
    policy: <{}|{}|{needs: [{qzzone: qznarrow}]}|{bargains: true}>
  qzisle: {name: <Isle|Zeta|"?">, weights: {qzweight: 1}}
groups: {qzgroup: [qznorth, qzsouth]}
terms:
  qzaid: {title: Aid, quantity: 0..900}
  qzzone: {title: <Zone|Aid>, choice: {qzwide: Wide, qznarrow: <Narrow|"Wide!">}}
  qzguards: {title: Guards, set: [qznorth, qzsouth, qzisle]}
  qzlength: {title: Length, duration: [9d, 30d]}
  qzspare: {title: Spare, flag: true}
procedures:
  qzvote:
    proposers: [qzisle]
    amenders: [qzisle, qznorth]
    stages: [{name: qzstage, members: qzgroup, rule: <unanimous|{weight: 2, of: qzweight}>, window: 5d}]
  qzother: {rule: unanimous, window: 4d}
plans:
  qztruce:
    title: Truce
    procedure: qzvote
    terms: {qzaid: 100, qzzone: qzwide, qzguards: [qzisle, qznorth], qzlength: 9d}
    lasts: qzlength
    steps:
      qzleave: {title: <Leave|Aid|Truce>, by: qzsouth, within: 4d}
      qzpay: {title: Pay, by: qznorth, requires: [{step: <qzleave|qzlater>, is: done}], within: 3d}
  qzrival: {title: <Rival|Truce>, procedure: qzother, terms: {qzzone: qznarrow}}
  qzreserve: {procedure: qzvote, steps: {qzlater: {by: qznorth}}}
script:
  - {at: 1d, propose: qztruce, by: qzisle}
`

var movesWithSecretIDs = []string{
	"at: 0h, consent: qztruce, by: qzsouth",
	"at: 0h, unpledge: qzaid, by: qzsouth",
	"at: 0h, propose: <qzreserve|qztruce>, by: qzsouth",
	"at: 2h, isolate: qzsouth, for: <2d|7d|30d>",
	"at: 25h, propose: qzrival, by: qzsouth",
	"at: 25h, amend: qztruce, set: {qzzone: qznarrow}, by: <qzsouth|qzisle>",
	"at: 26h, amend: qztruce, drop: qzspare, by: qzisle",
	"at: 27h, <object|veto>: <qztruce|qzrival>, citing: qzzone, by: <qzsouth|qzisle>",
	"at: 28h, consent: <qztruce|qzrival>, by: qzsouth, if: <{plan: qzreserve, is: adopted}|{consented: qzisle}>",
	"at: 29h, pledge: qzaid, value: 5, by: qzsouth, if: {pledged: qzspare, by: qznorth}",
	"at: 30h, pledge: qzzone, value: qznarrow, by: qznorth",
	"at: 2d, consent: qztruce, by: qzgroup",
	"at: 3d, do: <qzleave|qzpay|qzlater>, by: qzsouth",
	"at: 4d, extend: <qzleave|qzpay|qztruce>, for: 2d, by: qzgroup",
	"at: 5d, report: qztruce, of: <qzzone|qzspare>, against: qzsouth, by: qznorth",
	"at: 6d, <denounce|withdraw|call|lift>: qztruce, by: qzsouth",
}

var (
	secretID     = regexp.MustCompile(`\b[qQ]z[a-z]{3,}\b`)
	alternatives = regexp.MustCompile(`<.*?>`)
)

func fileWithSecretIDs(r *rand.Rand) string {
	file, share := secretIDs, r.Float64()
	for _, move := range movesWithSecretIDs {
		if r.Float64() < share {
			file += "  - {" + move + "}\n"
		}
	}
	return alternatives.ReplaceAllStringFunc(file, func(all string) string {
		return oneOf(r, strings.Split(strings.Trim(all, "<>"), "|")...)
	})
}

// delivery is what a party gets, and what its sender is told.
type delivery struct{ way, content, list string }

func deliveries(t *testing.T, run, version *report.Run) (all []delivery) {
	t.Helper()
	reader := report.Reader(version)
	for _, o := range []editor.ExportOptions{{Format: "md"}, {Format: "html", Simulated: true}, {Format: "csv"}} {
		o.Reader = reader
		x, err := editor.ExportWithout(t.Context(), run.Scenario, o)
		_, isMisplaced := errors.AsType[*briefing.MisplacedVoteError](err)
		if isRepeatedTitle(err) || isMisplaced {
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		all = append(all, delivery{o.Format, x.Name + "\n" + x.Content, fmt.Sprint(x.Texts)})
	}
	verbose := *version
	verbose.Verbose = true
	var prose, view, forScripts strings.Builder
	err := errors.Join(
		report.Text(&prose, version, report.Options{}),
		report.Text(&prose, &verbose, report.Options{}),
		page.Write(&view, "", &page.Run{Run: &trace.Run{Scenario: run.Scenario, Report: run.Report}, For: reader}),
		report.Summary(&forScripts, version, report.Options{}),
		json.NewEncoder(&forScripts).Encode(report.JSON([]report.Run{*version})),
	)
	if err != nil {
		t.Fatal(err)
	}
	note := report.OutgoingOf(version).String()
	return append(all, delivery{"run", prose.String(), note}, delivery{"view", view.String(), note},
		delivery{"--quiet or --json", forScripts.String(), note})
}

// courseOf tells what happened in a run, without any id.
func courseOf(r *sim.Report) (all []string) {
	for _, it := range r.Timeline {
		all = append(all, fmt.Sprint(it.At, it.Kind, len(it.Events)))
	}
	for _, e := range r.Record {
		all = append(all, string(e.Result.Code))
	}
	for _, v := range r.Plans {
		all = append(all, fmt.Sprint(v.Title, v.Version, v.Outcome))
	}
	return all
}

func TestEveryIDIsAbsentOrAnnounced(t *testing.T) {
	t.Parallel()
	refused := 0
	for _, seed := range depth.Seeds(uint64(100)) {
		r := rand.New(rand.NewPCG(seed, 13))
		file := fileWithSecretIDs(r)
		run, options := &report.Run{Scenario: scenarioOf(t, file)}, sim.Options{On: sim.Direct}
		if strings.Contains(file, "isolate") {
			options.On = sim.Virtual
		}
		var err error
		if run.Report, err = sim.PlayVariant(t.Context(), run.Scenario, options); err != nil {
			t.Fatal(err)
		}
		version, err := run.For(oneOf(r, "qznorth", "qzsouth", model.Everyone))
		if err != nil {
			t.Fatal(err)
		}
		refused += version.Report.Moves.Refused
		if got, want := courseOf(report.WithoutIDs(version)[0].Report), courseOf(version.Report); !slices.Equal(got, want) {
			t.Errorf("with new ids the run is\n%q, want\n%q", got, want)
		}
		for _, d := range deliveries(t, run, version) {
			for _, at := range secretID.FindAllStringIndex(d.content, -1) {
				if id := strings.ToLower(d.content[at[0]:at[1]]); !strings.Contains(d.list, id) {
					t.Errorf("%s has %s, and the sender is not told: %q", d.way, id, d.content[max(0, at[0]-80):at[1]])
				}
			}
		}
		if t.Failed() {
			t.Fatalf("seed %d, for %s:\n%s", seed, report.Reader(version), file)
		}
	}
	if refused == 0 {
		t.Error("no move was refused")
	}
}
