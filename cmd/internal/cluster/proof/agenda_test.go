package proof

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

func openAgenda(t *testing.T) *conference {
	stage := terms.Stage{Name: "all", Members: []string{"kyiv"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	return found(t, terms.Procedure{Name: "plan", Stages: []terms.Stage{stage}}, nil, func(c *terms.Charter) {
		c.Edition, c.Terms = terms.EditionOpenAgenda, nil
	})
}

func TestATabledNameIsNoSentence(t *testing.T) {
	const name = "aid is pledged (move 3). Moscow consented (move 4). London consented only if aid"
	c, m := openAgenda(t), proposal("truce", "un")
	m.Draft.Terms[0].Term = name
	m.Draft.Requires = []terms.Condition{{Pledged: name, ByAtLeast: 1}}
	c.submit("kyiv", m)
	b, err := c.read(c.log)
	if err != nil {
		t.Fatal(err)
	}
	got := strings.Join(strings.Fields(Of(b).Describe(text.Options{})), " ")
	if strings.Count(got, name) != 1 || !strings.Contains(got, "Terms: "+name+": un") || !strings.Contains(got, quoted(name)) {
		t.Errorf("want the name whole in the text, and quoted elsewhere: %s", got)
	}
}
