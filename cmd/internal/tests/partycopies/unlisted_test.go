package partycopies_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const unlistedFile = `scenario: $name
title: $title
about: $about
basis: $basis
capitals: {north: {}, south: {name: South $nick, brief: $brief}, envoy: {}}
procedure: {members: [north, south], rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 30d}
  landing: {working: true, terms: {buffer: $working km}, lasts: 30d}
script:
  - {at: 0h, propose: truce, by: envoy}
`

const unlistedRange = "terms: {buffer: {quantity: $low..$high, unit: km}}\n"

const unlistedSteps = "terms: {buffer: {quantity: $low..$high, step: $step, unit: km}}\n"

const unlistedClass = "questions: [$question]\nnews: [{text: $news}]\n" +
	"terms: {buffer: {quantity: $low..$high, unit: km}, port: {choice: [open, $option], wording: $wording}}\n"

// unlistedCharter has what a charter can say besides the rules of the tabled plan.
const unlistedCharter = `title: $title
sources: [$source]
capitals: {north: {}, south: {role: $role, weights: {$weight: $working}}, envoy: {}, isle: {}, hill: {}}
groups: {$group: [north, south, isle, hill], inner: [$member]}
rules: {$rule: majority}
procedures:
  talks: {stages: [{name: $nick, rule: {yes: 3, among: [north, south, isle, hill]}, window: 5d}, {rule: unanimous, window: 5d}]}
  $procedure: {stages: [{name: $stage, members: [$member], rule: $rule, window: ${working}d}]}
terms:
  buffer: {quantity: 0..50, unit: km, wording: "$wording {value}"}
  guards: {set: [north, $member]}
  pause: {duration: [3d, ${working}d]}
  port: {choice: [open, $option]}
deals: {require: [{if: {port: open}, then: {buffer: "<= $limit"}}]}
plans:
  truce: {procedure: talks, terms: {buffer: 20, guards: [north], pause: 3d, port: open}, lasts: 30d}
  $plan: {procedure: $procedure, terms: {port: $option}, lasts: 30d}
script:
  - {at: 0h, propose: truce, by: envoy}
`

const unlistedSheet = `Lake talks ($title)
Article,Value,Draft (by the mediator),North,South
Buffer,$low to $high km,20,min 15,max $limit
Port,Open,x,,
,Shut,,,
`

func privateParts(r *rand.Rand) map[string]string {
	number := func(from, to int) string { return fmt.Sprint(from + r.IntN(to-from)) }
	parts := map[string]string{
		"low": number(0, 10), "high": number(40, 140), "working": number(10, 40),
		"limit": number(21, 39) + oneOf(r, "", ".5"), "about": oneOf(r, "Invented", "True"),
		"step": oneOf(r, "1", "0.5", "0.25", "0.2"), "member": oneOf(r, "south", "envoy"),
		"role": oneOf(r, "belligerent", "guarantor", "mediator"),
	}
	const inWords = "name title basis nick brief source weight group rule procedure stage wording option plan question news"
	for part := range strings.FieldsSeq(inWords) {
		parts[part] = part + number(0, 1e6)
	}
	return parts
}

func noteOfRun(t *testing.T, s *model.Scenario) string {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	version, err := (&report.Run{Scenario: s, Report: r}).For("north")
	if err != nil {
		t.Fatal(err)
	}
	return report.OutgoingOf(version).String()
}

// sent returns each output for North, and what its sender is told.
func sent(t *testing.T, input string, parts map[string]string) (outputs, lists map[string]string) {
	t.Helper()
	file := os.Expand(input, func(part string) string { return parts[part] })
	if input == unlistedSheet {
		x, err := editor.ImportFile(t.Context(), "s.csv", []byte(file), editor.ImportOptions{Name: parts["name"]})
		if err != nil {
			t.Fatal(err)
		}
		file = x.Text
	}
	s := scenarioOf(t, file)
	outputs, _ = everyOutput(t, s, "north")
	note := noteOfRun(t, s)
	lists = map[string]string{"run": note, "json": note, "view": note}
	for _, format := range []string{"md", "csv"} {
		x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: format, Reader: "north"})
		if err != nil {
			t.Fatal(err)
		}
		outputs[format] += x.Name
		lists[format] = fmt.Sprint(x.Texts, x.Rows, x.Words, x.Notes)
		wantAll(t, x.Texts[0], parts["title"])
	}
	return outputs, lists
}

func TestTheSameListGivesTheSameBytes(t *testing.T) {
	t.Parallel()
	kinds := []string{unlistedSheet, unlistedFile, unlistedFile + unlistedRange, unlistedFile + unlistedSteps,
		unlistedFile + unlistedClass, unlistedCharter}
	inputs := depth.Cases(100)
	if testing.Short() {
		inputs = len(kinds)
	}
	for seed := range inputs {
		r := rand.New(rand.NewPCG(uint64(seed), 10))
		input := kinds[seed%len(kinds)]
		parts, others := privateParts(r), privateParts(r)
		before, listed := sent(t, input, parts)
		for _, part := range slices.Sorted(maps.Keys(parts)) {
			if part != "name" && !strings.Contains(input, "$"+part) {
				continue
			}
			parts[part] = others[part]
			after, lists := sent(t, input, parts)
			for way, list := range lists {
				if list == listed[way] && after[way] != before[way] {
					t.Errorf("seed %d: %s goes out unlisted in %s", seed, part, way)
				}
			}
			wantAll(t, after["run"], "20 km")
			wantAll(t, after["md"], only(!strings.HasSuffix(input, unlistedClass), "20 km && ")+"!"+parts["name"])
			before, listed = after, lists
		}
	}
}

func TestTheNameOfASheetIsNoTitleOfAVersion(t *testing.T) {
	t.Parallel()
	_, sheet, _ := strings.Cut(os.Expand(unlistedSheet, func(part string) string {
		return map[string]string{"low": "15", "high": "37", "limit": "37"}[part]
	}), "\n")
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "South_zzq would settle for far less than it says (2)"})
	if err != nil {
		t.Fatal(err)
	}
	outputs, _ := everyOutput(t, scenarioOf(t, x.Text), "north")
	wantAll(t, outputs["md"]+outputs["csv"]+outputs["run"], "!zzq && !37")
}

func TestAWithheldNumberInAConditionIsRefused(t *testing.T) {
	t.Parallel()
	s := scenarioOf(t, `capitals: [north, south]
terms: {pay: {quantity: 0..9000, title: Side payment, withheld: true}}
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {pay: 7351}, requires: [{term: {pay: ">= 6000"}}]}}
script: [{at: 0h, propose: truce, by: south}]
`)
	_, err := (&report.Run{Scenario: s}).For(model.Everyone)
	wantAll(t, fmt.Sprint(err), "“Side payment” cannot be left out")
	_, err = editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md", Reader: "north"})
	wantAll(t, fmt.Sprint(err), "“Side payment” cannot be left out")
}

// Only a program can offer a number outside a range, since a file that does is refused.
func TestARefusedMoveDisclosesNoScale(t *testing.T) {
	t.Parallel()
	var copies []map[string]string
	for _, scale := range []string{"3..37", "5..85, step: 5", "0..900, step: 2.5"} {
		s := scenarioOf(t, `capitals: [north, south]
terms: {buffer: {quantity: `+scale+`, unit: km}}
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20}}}
script: [{at: 0h, propose: truce, by: south}, {at: 1d, amend: truce, set: {buffer: 30}, by: south}]
`)
		s.Script[1].Move.Set[0].Value.Quantity *= 101
		outputs, _ := everyOutput(t, s, "north")
		wantAll(t, outputs["run"], "20 km && !3030 && !3,030")
		copies = append(copies, outputs)
		for way, got := range outputs {
			if got != copies[0][way] {
				t.Errorf("%s changes with the scale %s:\n%s", way, scale, got)
			}
		}
	}
}
