//go:build !short

package commands

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// talksWithSecrets is a scenario of which South gets a copy. Of <a|b>, one part is drawn for what is public or
// South's own. Of «a|b», one part is drawn for a secret. A word that starts with @ is an id behind a title.
const talksWithSecrets = `format: 2
title: Lake talks
horizon: 30d
capitals:
  @north:
    name: North
    policy: «consent|{red_lines: [{@monitors: @un}]}|{needs: [{@zone: "at most 11"}]}|{red_lines: [{@water: true}]}|{bargains: true}»
    «scores: {@monitors: {@un: 1, @joint: 9}}|scores: {@monitors: {@un: 7, @spare: 2}}|brief: Hold out»
  @south:
    name: South
    policy: <consent|{needs: [{@monitors: [@un, @spare]}]}|{red_lines: [{@zone: "above 20"}]}|{needs: [{@length: [9d, 30d]}]}>
  @isle: {name: Isle, policy: «consent|{otherwise: silence}|{needs: [{@monitors: @joint}]}»}
  @host: {name: Host, role: mediator}
terms:
  @monitors: {title: Monitors, choice: {«@spare: Nobody, |@spare: Drones, @more: Kites, »@un: The UN, @joint: A joint centre}}
  @zone: {title: Zone, unit: km, wording: {"at most «17|18|19.5»": "Narrow, {value}"}, «quantity: 7..27, step: 10|quantity: 2..97, step: 5|quantity: 0..450|quantity: 6.5..40, step: 0.5»}
  @length: {title: Length, duration: «[9d, 30d]|[30d, 9d, 45d]»}
  @guards: {title: Guards, set: «[@north, @isle]|[@north, @isle, @host]»}
  @water: {title: Water sources, flag: true}
  @unused: {title: «Prisoners|Ports», flag: true}
deals: {require: [{if: {@monitors: @un}, then: {@zone: "at least «7|8»"}}]}
procedure: {rule: <unanimous|majority>, members: [@north, @south, @isle], window: 10d}
plans:
  @draft: {title: «Idea|Last resort», working: true, terms: {@zone: «7|27», @monitors: «@spare|@joint»}}
  @truce: {title: Truce, terms: {@monitors: @un, @zone: 17<|, @water: true><|, @length: 9d><|, @guards: [@north, @isle]>}}
  @rival: {title: Rival, terms: {@monitors: <@un|@joint>, @zone: 17}}
script:
«|  - {at: 1h, propose: @draft, by: @north}
»  - {at: <1d|20h..30h>, propose: @truce, by: @host}
<|  - {at: 2d, consent: @truce, by: @south}
><|  - {at: 2d, isolate: @isle, for: 3d}
><|  - {at: 3d, amend: @truce, set: {@monitors: @joint}, by: @south}
><|  - {at: 4d, propose: @rival, by: @north}
><|  - {at: 5d, object: @truce, citing: @zone, by: @isle}
>`

// drawTalks fills in talksWithSecrets. Files with the same public seed differ only in their secrets.
func drawTalks(public, secret uint64) (file, south string) {
	draw := func(text, pattern string, r *rand.Rand) string {
		groups := regexp.MustCompile(pattern)
		return groups.ReplaceAllStringFunc(text, func(group string) string {
			parts := strings.Split(groups.FindStringSubmatch(group)[1], "|")
			return parts[r.IntN(len(parts))]
		})
	}
	r := rand.New(rand.NewPCG(public, secret))
	file = draw(talksWithSecrets, `<([^>]*)>`, rand.New(rand.NewPCG(public, 0)))
	file = draw(file, `«([^»]*)»`, r)
	file = strings.NewReplacer("at most ", "<= ", "at least ", ">= ", "above ", "> ").Replace(file)
	ids := map[string]string{}
	file = regexp.MustCompile(`@\w+`).ReplaceAllStringFunc(file, func(word string) string {
		if ids[word] == "" {
			ids[word] = fmt.Sprintf("%c%d%s", 'a'+r.IntN(26), r.IntN(100), word[1:])
		}
		return ids[word]
	})
	return file, ids["@south"]
}

func TestNoSecretChangesACopy(t *testing.T) {
	seeds := uint64(12)
	if testing.Short() {
		seeds = 2
	}
	kinds := slices.DeleteFunc(slices.Clone(kindsOfCopy), func(kind string) bool {
		return strings.Contains(kind, "--simulated") || strings.Contains(kind, "--without")
	})
	kinds = append(kinds, "run", "run --json")
	newUser(t)
	for seed := range seeds {
		for _, kind := range kinds {
			var files, copies [2]string
			for i := range files {
				var reader string
				if files[i], reader = drawTalks(seed, uint64(i+1)); seed%4 == 3 {
					reader = "everyone"
				}
				write(t, "talks.yaml", files[i])
				copies[i], _ = makeCopy(t, kind, "talks.yaml", reader)
			}
			if a, b := firstDifference(copies[0], copies[1]); a != b {
				t.Errorf("seed %d, %s: one copy has\n%q\nand the other\n%q", seed, kind, a, b)
			}
		}
		if t.Failed() {
			a, _ := drawTalks(seed, 1)
			b, _ := drawTalks(seed, 2)
			t.Fatalf("the files:\n%s\n%s", a, b)
		}
	}
}

// firstDifference returns the surroundings of the first byte in which two texts differ.
func firstDifference(a, b string) (string, string) {
	at := 0
	for at < min(len(a), len(b)) && a[at] == b[at] {
		at++
	}
	around := func(s string) string { return s[max(0, at-100):min(len(s), at+100)] }
	return around(a), around(b)
}

func TestEveryCommandThatMakesACopyIsCovered(t *testing.T) {
	var visit func(path string, commands []*cli.Command)
	visit = func(path string, commands []*cli.Command) {
		for _, c := range commands {
			name := path + c.Name + " "
			makesCopy := slices.ContainsFunc(c.Flags, func(f cli.Flag) bool {
				return f.Names()[0] == "for" && !strings.Contains(f.String(), "--for TIME")
			})
			isCovered := slices.ContainsFunc(kindsOfCopy, func(kind string) bool { return strings.HasPrefix(kind, name) })
			if makesCopy != isCovered {
				t.Errorf("%shas --for: %t, but is in kindsOfCopy: %t", name, makesCopy, isCovered)
			}
			visit(name, c.Subcommands)
		}
	}
	visit("", App(&console.Env{}).Commands)
}
