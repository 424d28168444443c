package briefing

import (
	"strings"
	"testing"
)

// Only North's policy adopts the truce. Without it, there is nothing for the peace to replace.
const replacesAssumedTruce = `format: 2
capitals: {north: {policy: consent}, isle: {}}
procedure: {rule: unanimous, window: 4d}
plans:
  truce: {terms: {buffer: 20 km}}
  peace: {terms: {buffer: 5 km}, replaces: truce}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 6, propose: peace, by: isle}
`

func TestARefusedProposalIsNotCalledUnproposed(t *testing.T) {
	const refused = "does not come to a vote, because the rules refuse the proposal."
	for policy, want := range map[string]string{
		"{policy: consent}": "Based on the moves actually made, it " + refused,
		"{}":                "It " + refused,
	} {
		s := parse(t, strings.Replace(replacesAssumedTruce, "{policy: consent}", policy, 1)+"  - {at: day 7, say: Hello, by: isle}\n")
		check(t, policy, markdown(t, s, Options{}), want)
	}
}

func TestOnlyTheSenderLearnsThatACopyLacksARefusedPlan(t *testing.T) {
	const note = "Note that this copy leaves out “peace”, because the rules refuse its proposal"
	copies := map[string]bool{}
	for policy, want := range map[string]string{
		"consent":                            note + " if only the moves in this copy count. With all policies, it would be in force.",
		`{red_lines: [{buffer: "> 17 km"}]}`: note + ".",
	} {
		s := parse(t, strings.Replace(replacesAssumedTruce, "consent", policy, 1))
		b, err := Write(t.Context(), s, Options{Reader: "isle"})
		if err != nil {
			t.Fatal(err)
		}
		check(t, policy, strings.Join(b.Notes, "\n"), want)
		copies[markdown(t, s, Options{Reader: "isle"})] = true
	}
	if len(copies) != 1 {
		t.Errorf("the copy depends on North's policy: %v", copies)
	}
}
