package cluster

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
)

func TestAPlanIsNegotiatedFromTheCommandLine(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	harness.WantText(t, m.Do(0, "propose", "truce", "--as", "london").Out, "RECORDED", "London proposes truce v1", "waiting for Kyiv and Moscow")
	harness.WantText(t, m.Do(1, "veto", "truce", "--as", "london", "--citing", "force").Out, "REFUSED: ", "London has no veto")
	unknown := m.Do(1, "consent", "harbour", "--as", "london").Out
	if strings.Count(unknown, "REFUSED") != 1 || strings.Contains(unknown, "v1") {
		t.Errorf("the answer must say REFUSED once, and give no version to an unknown plan: %s", unknown)
	}
	m.Do(0, "veto", "truce", "--as", "moscow", "--citing", "force,air", "--saying", "No troops of NATO")
	m.Do(0, "object", "truce", "--as", "kyiv", "--citing", "troops")
	m.Do(0, "amend", "truce", "--as", "london", "--set", "force=un", "--drop", "troops", "--drop=air")
	m.Do(0, "consent", "truce", "--as", "kyiv", "--if", "{pledged: {force: {by_at_least: 1}}}", "--version", "2")
	m.Do(0, "consent", "truce", "--as", "moscow")
	harness.WantText(t, m.Do(0, "plan", "truce").Out, `truce v2: OPEN in stage “parties”`,
		"Kyiv conditional consents only if force is pledged by at least 1 capital")
	m.Do(0, "pledge", "force", "--value", "un", "--as", "london")
	var plan struct {
		Outcome string
		Version int
		Terms   map[string]any
		Tally   terms.Tally
	}
	m.Read(&plan, 0, "plan", "truce")
	if plan.Outcome != "adopted" || plan.Version != 2 || fmt.Sprint(plan.Terms) != "map[force:un]" || len(plan.Tally.Consent) != 3 {
		t.Errorf("got the plan %+v, want version 2 with only the term force: un, adopted with the consent of 3 capitals", plan)
	}
	var plans []any
	m.Read(&plans, 0, "plans")
	if len(plans) != 1 {
		t.Errorf("parley plans lists %d plans, want 1", len(plans))
	}
	m.Do(0, "unpledge", "force", "--as", "london")
	m.Do(0, "leave", "--as", "london")
	m.Do(0, "return", "--as", "london")
	m.Do(0, "say", "It", "holds", "--as", "london")
	record := m.Do(0, "record").Out
	harness.WantText(t, m.Do(0, "record", "--width", "200").Out, "YES 1 2025-03-02 15:00",
		"Cluster talks is created with 3 capitals.", "Moscow VETOES v1, citing force and air: “No troops of NATO”",
		"Kyiv objects to v1, citing troops", "force: coalition → un", "REFUSED: ", "London says: “It holds”")
	for _, line := range strings.Split(record, "\n") {
		if n := len([]rune(line)); n > 80 {
			t.Errorf("parley record printed a line of %d columns, want at most 80: %s", n, line)
		}
	}
	for from := 2; from <= 8; from++ {
		_, got, _ := strings.Cut(m.Do(0, "record", "--from", fmt.Sprint(from)).Out, "YES\n")
		if !strings.HasSuffix(record, got) || !strings.HasPrefix(got, fmt.Sprintf("%4d ", from)) {
			t.Errorf("parley record --from %d is not that part of the whole record:\n%s", from, got)
		}
	}
	lines := strings.Split(strings.TrimSpace(m.Do(0, "record", "--json", "--from", "3").Out), "\n")
	var entry terms.Entry
	if err := json.Unmarshal([]byte(lines[0]), &entry); err != nil || entry.Result.Sequence != 3 || entry.Move.Verb != terms.VerbVeto {
		t.Errorf("parley record --from 3 begins with %s (error: %v), want move 3, a veto", lines[0], err)
	}
	m.Do(1, "plan", "nothing")
}

func TestErrorsOfDo(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	m.Do(0, "propose", "exchange", "--as", "london")
	for word, want := range map[string]string{
		"Prisoners": `parley: do: obligation "prisoners" belongs to plan "exchange", which has not been adopted` + "\n",
		"hostages":  `parley: do: unknown obligation "hostages"`,
		" ":         "parley: do: the argument is empty\nSpecify what the move applies to",
	} {
		if got := m.Do(2, "do", word, "--as", "kyiv").Stderr; !strings.HasPrefix(got, want) {
			t.Errorf("parley do %q: got %q, want it to begin with %q", word, got, want)
		}
	}
}

func TestAnAgreementIsCarriedOutFromTheCommandLine(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	for _, step := range [][2]string{
		{"propose exchange --as london --no-consent", "RECORDED"},
		{"consent exchange --as kyiv", "RECORDED"},
		{"consent exchange --as moscow", "is ADOPTED"},
		{"do prisoners --as kyiv", "RECORDED"},
		{"object prisoners --as london", "RECORDED"},
		{"do prisoners --as kyiv", "RECORDED"},
		{"confirm prisoners --as london", "“prisoners” is done"},
		{"report shots at the bridge --against moscow --as kyiv", "RECORDED"},
		{"confirm shots at the bridge --as london", "violation of exchange by Moscow"},
		{"report shelling --of exchange --against kyiv --as moscow", "RECORDED"},
		{"object shelling --as london", "RECORDED"},
		{"extend exchange --for 2400-01-01 --as kyiv", "RECORDED"},
		{"extend exchange --as moscow", "RECORDED"},
		{"abstain exchange --as london", "exchange is EXTENDED until"},
	} {
		harness.WantText(t, m.Do(0, strings.Fields(step[0])...).Out, step[1])
	}
	m.Do(0, "extend", "exchange", "--for", "2d", "--as", "kyiv")
	harness.WantText(t, m.Do(0, "plan", "exchange").Out, "IN FORCE until 2400-01-01", "Votes on an extension by 2 days: consent (1): Kyiv", "soldiers Moscow")
	harness.WantText(t, m.Do(2, "do", "soldier", "--as", "moscow").Stderr, `unknown obligation "soldier"`, `did you mean "soldiers"?`)
	harness.WantText(t, m.Do(2, "report", "truce", "--as", "kyiv").Stderr, "against")
	m.Stop("kyiv") // the other two are still a majority
	m.Do(0, "do", "soldiers", "--as", "moscow")
	var plan struct {
		Tally     terms.Tally
		Agreement struct {
			Status, Until string
			Steps         []struct{ ID, Is string }
			Violations    []struct{ By, Text string }
		}
	}
	m.Read(&plan, 0, "plan", "exchange", "--as", "moscow")
	want := "{in-force 2400-01-02T00:00:00Z [{prisoners done} {soldiers due}] [{moscow shots at the bridge}]}"
	if got := fmt.Sprint(plan.Agreement); got != want || len(plan.Tally.Absent) != 1 {
		t.Errorf("parley plan exchange\n got %s, absent: %v\nwant %s, absent: one capital", got, plan.Tally.Absent, want)
	}
	harness.WantText(t, m.Do(0, "denounce", "exchange", "--as", "moscow").Out, "exchange has COLLAPSED")
}

func TestIDsInAnotherCase(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	for _, step := range [][2]string{
		{"propose Exchange --as London", "London proposes exchange"},
		{"consent EXCHANGE --as Kyiv", "RECORDED"},
		{"consent Exchange --as moscow", "is ADOPTED"},
		{"report shots --against Moscow --as kyiv", "RECORDED"},
		{"extend Exchange --for 2d --as kyiv", "RECORDED"},
		{"plan Exchange --at Moscow", "IN FORCE"},
		{"propose Truce --set force=un --as london", "proposes Truce"}, // a new plan, beside truce of the scenario
		{"object Truce --as kyiv", "objects to Truce"},
		{"consent Truce --as moscow", "consents to Truce"},
	} {
		harness.WantText(t, m.Do(0, strings.Fields(step[0])...).Out, step[1])
	}
}

func TestUnknownOutcome(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "kyiv")
	harness.AwaitApplied(t, m.Folder)
	m.Stop("london", "moscow")
	var a struct {
		Outcome, Reason string
		Index           *uint64
		MayBeRecorded   bool `json:"may_be_recorded"`
	}
	m.Read(&a, 3, "consent", "truce", "--as", "kyiv", "--wait", "1s")
	if a.Outcome != "unknown" || a.Index == nil || a.Reason == "" || a.MayBeRecorded {
		t.Errorf("parley consent without a majority: got %+v, want the outcome unknown, the field index, a reason, and MayBeRecorded false", a)
	}
	// With --number, the move may be in the record already, because of an earlier command.
	harness.WantText(t, m.Do(3, "consent", "truce", "--as", "kyiv", "--number", "2", "--wait", "1s").Out, "UNKNOWN: Kyiv's consent to truce",
		"run the same command with --number 2")
	harness.WantText(t, harness.RunInProcess(t, "consent", "truce", "--as", "moscow", "--data", m.Folder).Out, "NOT RECORDED", "Moscow's node is not responding", "no other node can sign")
	harness.WantText(t, m.Do(0, "status", "--as", "kyiv", "--wait", "20s").Out, "london mediator down", "No leader with a quorum responded. Showing the local state on node kyiv")
	harness.WantText(t, m.Do(0, "plan", "truce", "--as", "kyiv", "--local").Out, "truce v1: OPEN")
	harness.WantText(t, m.Do(1, "plan", "later", "--as", "kyiv", "--local").Stderr, "whose copy may be stale")
	m.Do(3, "plan", "truce", "--as", "kyiv", "--wait", "1s")

	m.Start("london", "moscow")
	harness.WantText(t, m.Do(0, "consent", "truce", "--as", "kyiv", "--number", "2").Out, "RECORDED")
	harness.WantText(t, m.Do(0, "consent", "truce", "--as", "kyiv", "--number", "2").Out, "This move had already been recorded")
	// If another move already has this number, that is not a refusal by the conference.
	harness.WantText(t, m.Do(3, "object", "truce", "--as", "kyiv", "--number", "2").Out, "NOT RECORDED", "definitely not recorded", "already used move number 2")
	m.StopAll()
	m.Do(3, "status", "--wait", "5s")
	m.Do(3, "leader", "--wait", "1s")
	if text := m.Do(3, "record").Stderr; !strings.Contains(text, "The cluster is stopped") || strings.Contains(text, "dial") {
		t.Errorf("the error of parley record must say how to start capitals, without technical words such as dial, got: %s", text)
	}
}

// TestFutureMove checks that a move with a time far in the future is refused, and ends no stage.
func TestFutureMove(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "london")
	for _, year := range []string{"2400", "9000"} {
		harness.WantText(t, m.Do(1, "say", "hello", "--as", "london", "--time", year+"-01-01T00:00:00Z").Out, "REFUSED", year+"-01-01", time.Now().UTC().Format("2006-01"))
	}
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: OPEN")
	m.Do(0, "consent", "truce", "--as", "kyiv")
	m.Do(0, "consent", "truce", "--as", "moscow")
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: ADOPTED, IN FORCE")
}

func TestAMoveDropsNoFlagSilently(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	joined := m.Do(2, "propose", "truce", "--set", "force=un,air=true", "--as", "london")
	harness.WantText(t, joined.Stderr, `the single term "force"`)
	m.Do(0, "propose", "exchange", "--as", "london")
	m.Do(0, "propose", "truce", "--as", "london")
	harness.WantText(t, m.Do(2, "consent", "truce", "--as", "moscow", "--as", "kyiv").Stderr, "--as moscow,kyiv")
	m.Do(0, "consent", "truce", "--as", "kyiv")
	m.Do(0, "consent", "truce", "--as", "moscow", "--if", "exchange", "--if", "{consented: kyiv, to: truce}")
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: OPEN")
	m.Do(0, "consent", "exchange", "--as", "kyiv,moscow")
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: ADOPTED")
}

func TestAReplacementIsExplainedWherePeopleAct(t *testing.T) {
	t.Parallel()
	m := harness.LocalCluster{T: t, Folder: t.TempDir()}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	harness.RunParley(t, 0, "up", "ash", "birch", "cedar", "--rule", "majority", "--detach", "--data", m.Folder)
	m.Want(0, "propose truce --set buffer=10km --as all")
	m.Want(1, "amend truce --set buffer=5km --as ash", "--replaces")
	m.Want(0, "propose peace --replaces truce --set border=open --as ash")
	m.Want(0, "consent peace --as birch", "peace does not replace truce until it also binds Cedar")
	m.Want(0, "terms", "truce stays in force: peace does not bind Cedar.")
	m.Want(0, "consent peace --as cedar", "REPLACED by peace")
	if out := m.Want(0, "terms"); strings.Contains(out, "Cedar") {
		t.Errorf("the replacement is complete, but: %s", out)
	}
	if out := m.Want(1, "amend truce --set buffer=5km --as ash"); strings.Contains(out, "--replaces") {
		t.Errorf("the agreement has ended, but: %s", out)
	}
}

func TestSeveralCapitalsGetAWarningOnce(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	if got := m.Do(0, "expel", "moscow", "--as", "all").Out; strings.Count(got, "The voting rules do not change") != 1 {
		t.Errorf("want one warning about the expulsion, got:\n%s", got)
	}
}
