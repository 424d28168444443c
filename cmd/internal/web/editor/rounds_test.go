package editor_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// passage is some lines of a file, with what they are about: a plan, or "crash".
type passage struct {
	topic, text string
	rounds      int // of a step
}

// commentedTalks returns a file with repeated and single proposals in several layouts, and comments on most lines.
func commentedTalks(r *rand.Rand) []passage {
	plans := []passage{{text: "plans: # the drafts\n"}}
	script := []passage{{text: "script:\n"}}
	step := func(topic string, rounds int, keys ...string) {
		keys = append([]string{fmt.Sprintf("at: %dh", len(script))}, keys...)
		if rounds > 1 {
			keys = append(keys, fmt.Sprint("repeat: ", rounds), "every: 10min")
		}
		comment := fmt.Sprint(" # step ", len(script))
		text := pick(r, "{"+strings.Join(keys, ",  ")+"}"+comment, strings.Join(keys, comment+"\n    "))
		script = append(script, passage{text: "  # above" + comment + "\n"}, passage{topic, "  - " + text + "\n", rounds})
	}
	hasPlansKey := r.IntN(3) > 0
	for _, i := range r.Perm(4) {
		id, rounds := []string{"aid", "truce", "swap", "accord"}[i], []int{3, 1, pick(r, 1, 2), 1}[i]
		switch layout := r.IntN(3); {
		case !hasPlansKey && layout == 0:
			step(id, rounds, "propose: "+id, "by: a")
		case !hasPlansKey || layout == 0:
			step(id, rounds, "propose: "+id, "title: 'The "+id+"'", "terms: {zone: 20 km}", "by: a")
		default:
			layout := pick(r, "  ID: {title: 'The ID',  terms: {zone: 20 km}} # on ID\n",
				"  ID: # on ID\n    title: The ID\n    terms:\n      # from a letter on ID\n      zone: 30 km # ID is not confirmed\n")
			plans = append(plans, passage{text: "\n  # above " + id + "\n"}, passage{topic: id, text: strings.ReplaceAll(layout, "ID", id)})
			step(id, rounds, "propose: "+id, "by: a")
		}
		step(id, rounds, "consent: "+id, "by: [b, c]")
	}
	step("crash", 2, "crash: c", "for: 2min")
	if len(plans) == 1 {
		plans = nil
	}
	return slices.Concat([]passage{{text: "# Talks\nformat: 2\ncapitals: [a, b, c] # all three\n"}}, plans, script)
}

// plansToWriteOut returns the topics of the plans that must go under "plans" if a step is removed.
// The plan of a removed proposal does, then those without terms do, and none may overtake an earlier plan.
func plansToWriteOut(passages []passage, removed passage) (topics []string) {
	if !strings.Contains(removed.text, "propose:") {
		return nil
	}
	hasPlansKey := strings.HasPrefix(passages[1].text, "plans:")
	var inProposals []string
	for _, p := range passages {
		hasTerms := strings.Contains(p.text, "terms:")
		if !strings.Contains(p.text, "propose:") || hasPlansKey && !hasTerms {
			continue
		}
		inProposals = append(inProposals, p.topic)
		if p == removed || !hasTerms {
			topics = inProposals
		}
	}
	return topics
}

func planIDs(t *testing.T, text string) (ids []string) {
	for _, plan := range parsed(t, []byte(text)).Plans {
		ids = append(ids, plan.ID)
	}
	return ids
}

func TestAGestureChangesOnlyTheLinesOfWhatItEdits(t *testing.T) {
	e := newEngine()
	for _, seed := range depth.Seeds[uint64](200, 105) {
		r := rand.New(rand.NewPCG(seed, 0))
		passages, before := commentedTalks(r), ""
		var steps []passage // one for each round
		for _, p := range passages {
			before += p.text
			steps = append(steps, slices.Repeat([]passage{p}, p.rounds)...)
		}
		i := r.IntN(len(steps))
		edited, at := steps[i], int(parsed(t, []byte(before)).Script[i].At.Min)
		isProposal := strings.Contains(edited.text, "propose:")
		gestures := []object{{"do": "move", "step": i, "at": at + 60}, {"do": "remove", "step": i}}
		if isProposal {
			gestures = append(gestures, object{"do": "turn", "step": i, "verb": "propose", "title": "Another title"})
		}
		gesture := pick(r, gestures...)
		answer, err := try(t, e, "play", object{"text": before, "gesture": gesture})
		if err != nil {
			t.Fatalf("seed %d, %v: %v\n%s", seed, gesture, err, before)
		}
		after := answer["text"].(string)
		if after == before {
			t.Fatalf("seed %d: %v changes nothing", seed, gesture)
		}
		if got, want := planIDs(t, after), planIDs(t, before); !slices.Equal(got, want) {
			t.Fatalf("seed %d: %v gives the plans %v, want %v\nbefore:\n%s\nafter:\n%s", seed, gesture, got, want, before, after)
		}
		var writtenOut []string
		if gesture["do"] == "remove" {
			writtenOut = plansToWriteOut(passages, edited)
		}
		rest := after
		for n, p := range passages {
			if isAboveIt := n+1 < len(passages) && passages[n+1] == edited && p.rounds == 0; isAboveIt && gesture["do"] == "remove" && edited.rounds == 1 {
				continue
			}
			losesItsPlan := strings.Contains(p.text, "propose:") && slices.Contains(writtenOut, p.topic)
			if p == edited || isProposal && p.topic == edited.topic || losesItsPlan {
				continue
			}
			var isKept bool
			if _, rest, isKept = strings.Cut(rest, p.text); !isKept {
				t.Fatalf("seed %d: %v changes or moves\n%s\nbefore:\n%s\nafter:\n%s", seed, gesture, p.text, before, after)
			}
		}
		if losesComments := strings.Count(after, "#") < strings.Count(before, "#"); losesComments && gesture["do"] != "remove" {
			t.Errorf("seed %d: %v loses a comment:\n%s", seed, gesture, after)
		}
		note, _ := answer["note"].(string)
		if strings.Contains(note, "written out") != (edited.rounds > 1) {
			t.Errorf("seed %d: %v on a step with %d rounds has the note %q", seed, gesture, edited.rounds, note)
		}
	}
}
