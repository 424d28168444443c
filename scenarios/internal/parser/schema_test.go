package parser_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/santhosh-tekuri/jsonschema/v6"
)

// schemaDoc has the keys of a JSON Schema that these tests read.
type schemaDoc struct {
	Description string               `json:"description"`
	Ref         string               `json:"$ref"`
	Properties  map[string]schemaDoc `json:"properties"`
	Defs        map[string]schemaDoc `json:"$defs"`
}

func readSchema(t *testing.T) schemaDoc {
	t.Helper()
	var doc schemaDoc
	if err := json.Unmarshal(scenarios.Schema(), &doc); err != nil {
		t.Fatal(err)
	}
	return doc
}

// TestSchemaKeys checks that the parser and the schema have the same keys.
func TestSchemaKeys(t *testing.T) {
	doc := readSchema(t)
	keys := func(d schemaDoc) []string {
		var all []string
		for k := range d.Properties {
			all = append(all, k)
		}
		slices.Sort(all)
		return all
	}
	known := map[string][]string{}
	for name, list := range syntax.KeysOf {
		known[name] = list
	}
	for _, verb := range syntax.Verbs() {
		known["step."+verb] = syntax.WrittenKeysOfVerb(verb)
	}
	for name, list := range known {
		d := doc.Defs[name]
		if name == "scenario" {
			d = doc
		}
		list = slices.Clone(list)
		slices.Sort(list)
		if got := keys(d); !slices.Equal(got, list) {
			t.Errorf("%s: the schema has the keys %v, but the parser has %v", name, got, list)
		}
	}
	for name, d := range doc.Defs {
		if _, ok := known[name]; !ok && len(d.Properties) > 0 {
			t.Errorf("the schema has keys for %s, but the parser has none", name)
		}
	}
}

// TestSchemaDescriptions checks that each key and definition of the schema has a description. It
// skips the keys inside anyOf.
func TestSchemaDescriptions(t *testing.T) {
	doc := readSchema(t)
	if doc.Description == "" {
		t.Error("the schema has no description")
	}
	check := func(where string, d schemaDoc) {
		for key, p := range d.Properties {
			if p.Description == "" {
				t.Errorf("the key %s.%s of the schema has no description", where, key)
			}
		}
	}
	check("scenario", doc)
	for name, d := range doc.Defs {
		if d.Description == "" {
			t.Errorf("the definition %s of the schema has no description", name)
		}
		check(name, d)
		if d.Ref != "" && doc.Defs[strings.TrimPrefix(d.Ref, "#/$defs/")].Description == "" {
			t.Errorf("the definition %s refers to %s, which is missing or has no description", name, d.Ref)
		}
	}
}

// validFiles returns scenarios, by name, that both the parser and the schema must accept.
func validFiles(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, name := range append(scenarios.All(), "testdata/one-month-truce.yaml") {
		_, b, err := scenarios.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = string(b)
	}
	for i, c := range readCases(t, "testdata/warnings/all.yaml") {
		all[fmt.Sprintf("testdata/warnings/all.yaml, case %d", i+1)] = c
	}
	eachForm(func(short, _ string) { all[short] = formFile(short) })
	for _, x := range impliedForms {
		all[x[0]] = testutil.FileOfParts(x[0])
	}
	for _, short := range []string{"adopted", "{outcome: adopted}", "[{is: open, at: 1d}]"} {
		all[short] = testutil.FileOfParts("plans: {p: {}} | expect: " + short)
	}
	all["Starter"] = scenarios.Starter
	for name := range 20 {
		if name := fmt.Sprintf("d%02d", name+1); cures[name] == nil {
			all[name] = readDraft(t, name)
		}
	}
	all["agreementFile"] = withDefaults(agreementFile)
	for i, c := range moreValidFiles {
		all[fmt.Sprintf("moreValidFiles[%d]", i)] = withDefaults(c)
	}
	return all
}

// moreValidFiles have keys and forms that the library and the files in testdata do not have.
var moreValidFiles = []string{
	`script: [{when: [peace, {recorded: veto, times: 2, node: [kyiv, paris]}, {leader: [none, kyiv]}], say: x, by: kyiv}]
expect:
  - {any: [{plan: peace, is: [vetoed, expired]}, {all: [{consented: kyiv}, {force: un, in: peace}]}], node: everyone, at: 1d}
  - {plan: peace, agreement: adopted, not: true}`,
	"script:\n" + strings.Join([]string{
		"  - {at: 0, propose: peace, by: kyiv}",
		"  - {at: 2025-01-02T00:00:00Z, pledge: {troops: 2000}, by: [kyiv, parties]}",
		"  - {at: 1d..2d, leave: kyiv}", "  - {at: 1d, return: , by: kyiv}",
		"  - {at: 2025-01-02, report: A drone, of: [peace, truce], against: moscow, by: kyiv}",
		"  - {when: peace, after: 1h..2h, extend: peace, for: 30d, by: kyiv, settle: false}",
		"  - {when: [peace, {any: [{pledged: {force: 2, troops: {total_at_least: 1_000}}}, {term: {force: {set: true}}, in: peace}]}], say: 1, by: everyone}",
		"  - {at: 0, cut: [[kyiv, moscow], {from: paris, to: [kyiv, london]}]}", "  - {at: 0, heal: }", "  - {at: 0, heal: true}", "  - {at: 0, heal: [kyiv, paris, london]}",
		"  - {at: 0, slow: {from: kyiv, to: moscow, by: 1.5s}}", "  - {at: 0, slow: kyiv, by: 20ms}", "  - {at: 0, drop: {link: [kyiv, moscow], rate: 0.3}}",
		"  - {at: 0, hold: {link: [kyiv, moscow]}}", "  - {at: 0, release: kyiv}", "  - {at: 0, partition: [parties, [paris, london]]}",
		"  - {at: 0, crash: [kyiv]}", "  - {at: 0, restart: kyiv}", "  - {at: 0, wipe: kyiv}", "  - {at: 0, chair: kyiv}", "  - {at: 0, isolate: parties}",
		"  - {at: 0, lift: peace, by: kyiv}", "  - {at: 0, call: peace, by: kyiv}", "  - {at: 0, withdraw: peace, by: kyiv}", "  - {at: 0, unpledge: troops, by: kyiv}",
		"  - {at: 0, when: peace, denounce: peace, by: kyiv}", "  - {at: 0, abstain: peace, by: kyiv, version: 1}", "  - {at: 0, object: peace, by: kyiv}",
		"  - {at: 0, consent: peace, by: kyiv, if: {consented: moscow}}",
	}, "\n") + "\nexpect:\n" + strings.Join([]string{
		"  - {plan: peace, outcome: open, version: 1, stage: drafting, blocked_by: kyiv, at: 3d, not: true}",
		"  - {plan: peace, agreement: awaiting, within: 3d}", "  - {refused: veto}", "  - {recorded: say, by: kyiv, plan: peace, within: 1d}",
		"  - {pledged: {troops: {by_at_least: 2}}}", "  - {pledged: troops, by: [kyiv]}", "  - {pledged: troops, total_at_least: 5}", "  - {leader: kyiv, at: 1d}", "  - {elections: 1..3}", "  - {elections: 1}",
	}, "\n"),
	`deals: {require: {if: {force: [un, none], truce: true}, then: {troops: ">= 5000", guards: {set: true}}}}
capitals:
  london: {weights: {votes: 2.5}, policy: scripted, voter: true}
  paris:
  kyiv:
    scores: {force: {un: 10}, troops: {">= 10_000": 5}, guards: {"london, paris": -1}}
    walk_away: -2.5
    policy: {replies_in: 1h..2h, red_lines: {force: un}, needs: [{troops: [1000, 2000], length: "> 3d", guards: [[london]]}], accepts: [{truce: true}], unsure: {needs: {truce: true}, walk_away: true, scores: [force]}, otherwise: silence, concession: {boulware: 0.2, initial: 0.1, over: 3d}, joins: {truce: , troops: 3, force: {when: 1, value: un, requires: [peace]}}}
  moscow: {policy: object}
rules: {a: {any: [unanimous, b, {consensus_minus: 1}]}, b: {share: "> 66.6 %", of: votes}, c: {weight: 2, of: votes, all_but: 3}, d: b, e: {share: 2/3}, f: consensus}
procedures: {way: {on_amendment: stay, amenders: kyiv, stages: {rule: {all: [a, b, c, d, e, f]}, window: 90m}}}
plans: {peace: {terms: {length: 14d}, lasts: length, collapses_after: 1}, other: {requires: peace, lasts: 1w2d}, third: {working: true}}`,
	"script: [{at: 0, say: x, by: kyiv, settle: 1}, {at: 0, say: x, by: kyiv, settle: 0}, {at: 0, crash: kyiv, settle: 1}]",
	"script: [{at: 0, say: x, by: kyiv, settle: y, retry: N}]",
	"rules: {a: {unanimous: 1}, b: {unanimous: On}}",
	"expect: [{peace: adopted, terms: {force: un}}]",
	"expect: [{peace: adopted, is: in-force, tally: {consent: 2}, at: 1d, not: true}]",
	classFile,
	`start: 1 March 2025
horizon: 6 months
capitals: [london, paris, kyiv, {moscow: {voter: yes, weights: {votes: 12 million}}}, दिल्ली]
terms: {troops: {quantity: 0 to 30 000}, truce: {flag: yes}}
procedures: {way: {stages: [{rule: {share: two thirds}, window: 2 weeks}, {rule: {share: ≥ 65 %}, window: 20.03.2025}]}}
plans: {peace: {terms: {troops: 5k}, lasts: 90 days}}
script: [{at: 2025-03-02 15:00, propose: peace, by: kyiv}, {at: 2-3 days, consent: peace, by: moscow}]`,
}

// classFile has the keys that are only for a class of students, and a term whose options have
// titles.
const classFile = `brief: Two states share a strait.
capitals: {kyiv: {brief: You need the grain.}, london: {brief: }, paris: , moscow: }
terms: {force: {choice: {none: , un: The UN, 3: Three states}}, truce: {flag: true}}
plans: {peace: {terms: {force: un}}}
script: [{at: 0, object: peace, citing: [force, truce], by: kyiv}]
talk: 40m
news: [{text: A storm sinks two boats., left: 10m, to: [kyiv, moscow]}, {text: The harvest was good.}]
questions: [Who gave more?, Was there a better text?]`

// agreementFile has keys and moves for the time after a plan is adopted, such as steps.
const agreementFile = `start: 2025-01-01
procedures:
  way: {callers: paris, binds: everyone, stages: [{rule: {quorum: 3, share: "> 1/2", of: cast}, decides: at-close, window: 2025-01-05}]}
  talks: {stages: [{rule: {quorum: 2/3, yes: 1}}]}
plans:
  peace:
    procedure: way
    terms: {length: 14d}
    starts: 72h
    requires: [other, {bound: kyiv, to: other}]
    lasts: [length, 3d, 2025-02-01, {plan: other, is: open}, {violated: peace, by: kyiv, times: 2, not: true}]
    notice: 10d
    extended_by: {members: everyone, rule: consensus, silence: consent}
    verified_by: {members: [london, paris, ankara], rule: {yes: 2}}
    excludes_after: 3
    collapses_after: {times: 10, within: 7d}
    steps:
      hostages: {by: kyiv, within: 3d, verified_by: ankara}
      soldiers: {by: moscow, requires: hostages, within: 2025-01-20}
  other: {procedure: talks, starts: 2025-01-03, lasts: forever, requires: {step: soldiers, is: [due, done]}, collapses_after: 2}
script:
  - {at: 0, propose: peace, by: kyiv, consents: false}
  - {at: 1d, when: {plan: other, is: adopted, not: true}, after: 1h, amend: peace, set: {length: 30d}, by: kyiv, consents: true}
  - {at: 2d, do: hostages, by: kyiv}
  - {at: 2d, confirm: hostages, by: ankara}
  - {at: 2d, object: soldiers, by: [london, paris]}
  - {at: 3d, report: shots at the bridge, of: peace, against: moscow, by: kyiv}
  - {at: 3d, confirm: shots at the bridge, of: peace, against: moscow, by: london}
  - {at: 3d, object: shots at the bridge, by: paris}
  - {at: 4d, extend: peace, by: kyiv}
  - {at: 4d, extend: peace, for: 2025-03-01, by: moscow}
expect:
  - {step: soldiers, is: late, within: 21d}
  - {step: soldiers, is: [due, late], at: 21d, not: true}
  - {bound: [kyiv, moscow], to: peace}
  - {violated: peace, by: moscow, times: 2, at: 5d}
  - {refused: do}
  - {recorded: confirm, by: ankara}
`

// invalidFiles have mistakes that both the parser and the schema must find.
var invalidFiles = []string{
	"scenario: 'a b'", "titel: x", "title: [x]", "start: today", "horizon: 5", "seed: x", "capitals: []",
	"capitals: {kyiv: {role: king}}", "capitals: {kyiv: {rol: mediator}}", "capitals: {kyiv: mediator}", "capitals: {'a *b': {}}", "capitals: {kyiv: {voter: maybe}}",
	"capitals: {kyiv: {weights: {votes: x}}}", "capitals: {kyiv: {policy: angry}}", "capitals: {kyiv: {policy: {replies_in: soon}}}",
	"capitals: {kyiv: {policy: {otherwise: maybe}}}", "capitals: {kyiv: {policy: {x: 1}}}", "capitals: {kyiv: {scores: {force: {un: x}}}}",
	"capitals: {kyiv: {scores: {force: {un: 1}}, policy: {concession: {boulware: 2}}}}", "capitals: {kyiv: {policy: {joins: {troops: {wen: 1}}}}}",
	"terms: {a: {}}", "terms: {a: {flag: true, choice: [x, y]}}", "terms: {a: {flag: false}}", "terms: {a: {choice: [x]}}", "terms: {a: {quantity: 5}}", "terms: {a: {duration: [x]}}", "terms: {a: {set: []}}",
	"rules: {a: {yes: 0}}", "rules: {a: {yess: 1}}", "rules: {a: {unanimous: false}}", "rules: {a: {share: most}}", "rules: {a: {all: []}}", "rules: {a: []}", "rules: {a: {}}",
	"procedures: {way: {veto: kyiv}}", "procedures: {way: {stages: []}}", "procedures: {way: {stages: [{}]}}", "procedures: {way: {stages: [{rule: {yes: 1}, window: x}]}}",
	"procedures: {way: {stages: [{rule: {yes: 1}, silence: gold}]}}", "procedures: {way: {on_amendment: x, stages: [{rule: {yes: 1}}]}}", "procedures: {way: {stages: [{rule: {yes: 1}, decides: x}]}}",
	"plans: {peace: {term: {}}}", "plans: {peace: {collapses_after: 0}}", "plans: {peace: x}", "plans: {peace: {requires: {plan: peace}}}",
	"deals: [x]", "deals: {requires: []}", "deals: {require: [{if: {force: un}}]}", "deals: {require: [{if: {force: un}, then: {}}]}",
	"script: {}", "script: [x]", "script: [{at: 0h}]", "script: [{at: 0h, say: x}]", "script: [{at: 0h, say: x, by: kyiv, propose: peace}]", "script: [{at: soon, say: x, by: kyiv}]",
	"script: [{at: 0h, after: 1h, say: x, by: kyiv}]", "script: [{at: 0h, amend: peace, by: kyiv}]", "script: [{at: 0h, consent: peace, by: kyiv, citing: force}]",
	"script: [{at: 0h, consent: peace, by: []}]", "script: [{at: 0h, report: peace, by: kyiv}]", "script: [{at: 0h, cut: [kyiv]}]", "script: [{at: 0h, cut: [kyiv, moscow], by: kyiv}]", "script: [{at: 0h, cut: kyiv}]",
	"script: [{at: 0h, slow: {link: [kyiv, moscow], by: 2d}}]", "script: [{at: 0h, drop: {link: [kyiv, moscow], rat: 1}}]", "script: [{at: 0h, partition: [[kyiv]]}]", "script: [{when: {is: open}, say: x, by: kyiv}]",
	"script: [{at: 0h, consent: peace, by: kyiv, version: 0}]", "script: [{at: 0h, say: x, by: kyiv, settle: never}]", "script: [{at: 0h, clock: x}]",
	"expect: [x]", "expect: [{}]", "expect: [{plan: peace}]", "expect: [{plan: peace, outcome: []}]", "expect: [{leader: kyiv, node: kyiv}]", "expect: [{refused: vote}]", "expect: [{leader: kyiv, elections: 1}]",
	"plans: {peace: {lasts: []}}", "plans: {peace: {starts: soon}}", "plans: {peace: {collapses_after: {within: 7d}}}", "plans: {peace: {excludes_after: 0}}",
	"plans: {peace: {extended_by: {rule: consensus}}}", "plans: {peace: {verified_by: {members: kyiv, silence: consent}}}", "plans: {peace: {steps: {a: {within: 3d}}}}",
	"plans: {peace: {steps: {a: {by: kyiv, until: 3d}}}}", "plans: {peace: {steps: [a]}}", "plans: {peace: {requires: {step: a}}}", "plans: {peace: {requires: {times: 2}}}",
	"script: [{at: 0h, do: a}]", "script: [{at: 0h, propose: peace, by: kyiv, consents: maybe}]", "expect: [{step: a}]", "expect: [{bound: []}]", "expect: [{violated: peace, times: 0}]",
	"terms: {a: {choice: {x: X}}}", "terms: {a: {choice: {x: [X], y: Y}}}", "brief: [x]", "talk: long", "capitals: {kyiv: {brief: {}}}", "news: x", "news: [{left: 10m}]", "news: [{text: x, left: soon}]",
	"news: [{text: x, to: []}]", "news: [{text: x, at: 10m}]", "questions: [[x]]",
	"script: [{at: 0, say: x, by: kyiv, settle: 2}]", "rules: {a: {unanimous: 0}}",
	"expect: [{terms: {force: un}}]", "expect: [{peace: adopted, tally: {consent: x}}]",
	"expect: [{elections: x}]", "expect: [{refused: veto, within: 1d}]", "expect: [{plan: peace, outcome: open, not: never}]", "expect: [{pledged: force, by_at_least: 0}]",
}

func TestParseValidAndInvalidFiles(t *testing.T) {
	for name, src := range validFiles(t) {
		if _, err := parser.Parse("-", []byte(src)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, src := range invalidFiles {
		if _, err := parser.Parse("-", []byte(withDefaults(src))); err == nil {
			t.Errorf("%s: Parse returned no error, want one", src)
		}
	}
}

// TestSchemaValidation checks that the schema accepts the valid files and rejects the invalid ones.
func TestSchemaValidation(t *testing.T) {
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(scenarios.Schema()))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	if err := c.AddResource("schema.json", doc); err != nil {
		t.Fatal(err)
	}
	schema, err := c.Compile("schema.json")
	if err != nil {
		t.Fatal(err)
	}
	for name, src := range validFiles(t) {
		if err := schema.Validate(fileAsJSON(t, src)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, src := range invalidFiles {
		if schema.Validate(fileAsJSON(t, withDefaults(src))) == nil {
			t.Errorf("%s: the schema accepts the file, want an error", src)
		}
	}
}

// fileAsJSON returns a scenario file in the form that an editor checks against the schema. The word
// true becomes a boolean, and 5 becomes a number, but "yes" stays a text.
func fileAsJSON(t *testing.T, src string) any {
	t.Helper()
	p := parser.NewParser("-")
	var root *syntax.Node
	if err := p.Catch(func() { root = p.Tree([]byte(src)) }); err != nil {
		t.Fatal(err)
	}
	return jsonValue(root)
}

func jsonValue(n *syntax.Node) any {
	switch n.Kind {
	case syntax.Scalar:
		var v any
		d := json.NewDecoder(bytes.NewReader([]byte(n.Text)))
		d.UseNumber()
		if err := d.Decode(&v); err == nil && !d.More() {
			switch v.(type) {
			case json.Number, bool:
				if b, err := json.Marshal(v); err == nil && string(b) == n.Text {
					return v
				}
			}
		}
		return n.Text
	case syntax.List:
		all := make([]any, len(n.Entries))
		for i, e := range n.Entries {
			all[i] = jsonValue(e.Value)
		}
		return all
	case syntax.Mapping:
		all := map[string]any{}
		for _, e := range n.Entries {
			all[e.Key] = jsonValue(e.Value)
		}
		return all
	}
	return nil
}
