package reports

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// everyCase has a verb or a kind of rule that decides an outcome, and what the commands say of it.
type everyCase struct {
	rule, plan, script string // parts of everyFile
	run, why           string
}

const everyFile = `scenario: every
horizon: 20d
capitals: {north: {weights: {votes: 2}}, south: {weights: {votes: 2}}, isle: {weights: {votes: 1}}}
terms: {troops: {quantity: 0..9}}
procedures: {signing: {stages: [{rule: RULE, window: 5d}]}}
plans: {truce: {terms: {troops: 1}, PLAN}}
script: [{at: 0h, propose: truce, by: isle}, SCRIPT]
`

const (
	allSign = "{at: 2d, consent: truce, by: [north, south]}"
	split   = "{at: 1d, consent: truce, by: north}, {at: 1d, object: truce, by: south}"
	pledged = "{at: 1h, pledge: troops, value: 5, by: north}, "
	accused = allSign + ", {at: 3d, report: shots, of: truce, against: north, by: south}"
)

var verbCases = map[string]everyCase{
	"propose":  {script: "", run: "Isle proposes", why: "had consented"},
	"amend":    {script: "{at: 1h, consent: truce, by: north}, {at: 1d, amend: truce, set: {troops: 2}, by: isle}, {at: 2d, consent: truce, by: south}", run: "Isle amends", why: "amend"},
	"consent":  {script: "{at: 1d, consent: truce, by: north}", run: "North consents", why: "South had consented"},
	"object":   {script: split, run: "South objects", why: "object"},
	"abstain":  {script: "{at: 1d, consent: truce, by: north}, {at: 1d, abstain: truce, by: south}", run: "South abstains", why: "abstain"},
	"veto":     {script: "{at: 1d, consent: truce, by: north}, {at: 1d, veto: truce, by: south}", run: "South vetoes", why: "veto"},
	"lift":     {rule: "{yes: 1, no_objection_from: south}, decides: at-close", script: "{at: 1d, veto: truce, by: south}, {at: 2d, lift: truce, by: south}", run: "South lifts", why: "had not lifted"},
	"call":     {script: "{at: 1d, call: truce, by: isle}, " + allSign, run: "Isle closes the vote", why: "had not closed the vote"},
	"withdraw": {script: "{at: 1d, withdraw: truce, by: isle}, " + allSign, run: "Isle withdraws", why: "had not withdrawn"},
	"pledge":   {script: pledged + "{at: 2d, consent: truce, if: {pledged: troops}, by: [north, south]}", run: "North pledges", why: "had not pledged"},
	"unpledge": {script: pledged + "{at: 1d, unpledge: troops, by: north}, {at: 2d, consent: truce, if: {pledged: troops}, by: [north, south]}", run: "withdraws its pledge", why: "had not withdrawn the pledge"},
	"leave":    {script: "{at: 1d, leave: south}, " + allSign, run: "South leaves", why: "had not left"},
	"return":   {script: "{at: 1h, leave: south}, {at: 1d, return: south}, " + allSign, run: "South returns", why: "had not returned"},
	"report":   {plan: "collapses_after: 1", script: accused, run: "shots", why: "had not accused North"},
	"confirm": {plan: "collapses_after: 1, verified_by: isle", script: accused + ", {at: 4d, confirm: shots, by: isle}",
		run: "Isle confirms", why: "had not violated it"},
	"denounce": {script: allSign + ", {at: 3d, denounce: truce, by: north}", run: "North denounces", why: "had not denounced"},
	"extend":   {plan: "lasts: 3d, extended_by: [north, south]", script: allSign + ", {at: 3d, extend: truce, for: 30d, by: north}", run: "North wants to extend", why: "South had agreed to extend"},
	"do":       {plan: "collapses_after: 1, steps: {guns: {by: [north, south], within: 2d}}", script: allSign + ", {at: 3d, do: guns, by: north}", run: "is done", why: "South had fulfilled"},
	"say":      {script: "{at: 1d, say: Never, by: south}", run: "Never", why: "had consented"},
}

var ruleCases = map[string]everyCase{
	"yes":               {rule: "{yes: 3}", run: "3 or more consent", why: "{yes: 2}"},
	"weight":            {rule: "{weight: 4, of: votes}", run: "4 or more of the votes", why: "{weight: 3, of: votes}"},
	"share":             {rule: "{share: 90%}", run: "90", why: "{share: "},
	"consent_of":        {rule: "{consent_of: [north, south]}", run: "North and South consent", why: "consent_of: north"},
	"no_objection_from": {rule: "{yes: 1, no_objection_from: [north, south]}, decides: at-close", run: "North or South can veto", why: "no_objection_from: north"},
	"unanimous":         {rule: "unanimous", run: "every member consents", why: "{all_but: 1}"},
	"consensus":         {rule: "consensus, decides: at-close", run: "none objects", why: "{consensus_minus: 1}"},
	"consensus_minus":   {rule: "{consensus_minus: 0}, decides: at-close", run: "at most 0", why: "{consensus_minus: 1}"},
	"all_but":           {rule: "{all_but: 0}", run: "not consent", why: "{all_but: 1}"},
	"quorum":            {rule: "{quorum: 3, share: 1/2, of: cast}, decides: at-close", script: "{at: 1d, consent: truce, by: north}", run: "cast a vote", why: "quorum: 2"},
	"all":               {rule: "{all: [{yes: 3}, {consent_of: north}]}", run: ", and North consents", why: "yes: 2"},
	"any":               {rule: "{any: [{yes: 3}, {consent_of: south}]}", run: ", or South consents", why: "yes: 2"},
}

// TestEveryVerbAndRule finds the verbs and the kinds of rule in the source of package terms. So a new
// one fails here until the API, the reports, the second calculation and why know it.
func TestEveryVerbAndRule(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: each verb and rule in every command")
	}
	t.Parallel()
	source := func(folder string) (all string) {
		files, _ := filepath.Glob("../../../../../" + folder)
		for _, file := range files {
			if b, err := os.ReadFile(file); err == nil && !strings.HasSuffix(file, "_test.go") {
				all += string(b)
			}
		}
		return all
	}
	constants := regexp.MustCompile(`(?m)^\t(\w+) +(Verb|RuleKind) += "(\w+)"`).FindAllStringSubmatch(source("node/terms/*.go"), -1)
	if len(constants) < len(verbCases)+len(ruleCases) {
		t.Fatalf("found only %d constants", len(constants))
	}
	enums := map[string][]string{}
	for _, m := range regexp.MustCompile(`"enum": (\[[^\]]*\])`).FindAllStringSubmatch(source("node/api/openapi.json"), -1) {
		var words []string
		if _ = json.Unmarshal([]byte(m[1]), &words); slices.Contains(words, "propose") {
			enums["Verb"] = append(enums["Verb"], words...)
		} else if slices.Contains(words, "unanimous") {
			enums["RuleKind"] = append(enums["RuleKind"], words...)
		}
	}
	for _, m := range constants {
		name, kind, word := m[1], m[2], m[3]
		t.Run(word, func(t *testing.T) {
			if !slices.Contains(enums[kind], word) {
				t.Error("openapi.json does not list it")
			}
			if kind == "Verb" && !slices.Contains(terms.Verbs(), terms.Verb(word)) { // no script has it, so check and why never meet it
				if !strings.Contains(source("sim/report/wording/*.go"), "terms."+name) {
					t.Error("the reports have no words for it")
				}
				return
			}
			c, found := verbCases[word]
			expect := "expect: [{recorded: " + word + "}]\n"
			if kind == "RuleKind" {
				if c, found = ruleCases[word]; c.script == "" {
					c.script = split
				}
				expect = ""
			}
			if !found {
				t.Fatal("add a case in which it decides the outcome")
			} else if c.rule == "" {
				c.rule = "unanimous"
			}
			file := strings.NewReplacer("RULE", c.rule, "PLAN", c.plan, "SCRIPT", c.script).Replace(everyFile) + expect
			// run has the status 0 only if the second calculation agrees.
			for command, want := range map[string]string{"run - --on direct --verbose": c.run, "why - --max-changes 2": c.why} {
				cmd := exec.CommandContext(t.Context(), "parley", append(strings.Fields(command), "--width", "400")...)
				cmd.Stdin = strings.NewReader(file)
				out, err := cmd.CombinedOutput()
				answer := strings.Join(strings.Fields(string(out)), " ")
				if strings.HasPrefix(command, "why") { // before its answer, why tells the story of the run
					_, answer, _ = strings.Cut(answer, " if:")
				}
				if err != nil || !strings.Contains(answer, want) || strings.Contains(string(out), "%!") {
					t.Errorf("parley %s: %v; want %q in:\n%s", command, err, want, out)
				}
			}
		})
	}
}
