//go:build unix

package cluster

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands/scenariocmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// headcount words who votes in Raft, and which of these do not answer.
func headcount(answers map[string]bool) string {
	voters := slices.Sorted(maps.Keys(answers))
	return fmt.Sprint("voters ", voters, ", down ", console.Those(voters, func(id string) bool { return !answers[id] }))
}

func jsonOf(m harness.LocalCluster, command string, into any) {
	m.T.Helper()
	if _, output := m.Try(command, "--json"); json.Unmarshal([]byte(output), into) != nil {
		m.T.Fatalf("parley %s --json: %s", command, output)
	}
}

// headcountsOfCommands returns the headcount of each command that has one.
func headcountsOfCommands(m harness.LocalCluster) map[string]string {
	var status host.ConferenceStatus
	var logs scenariocmd.ShownLogs
	var fault struct {
		CanRecord []string `json:"can_record"`
		Down      []string
	}
	jsonOf(m, "status", &status)
	jsonOf(m, "log", &logs)
	jsonOf(m, "heal", &fault)
	ofStatus, ofLog, ofFault := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, x := range status.Capitals {
		if x.Votes || x.State != host.Expelled {
			ofStatus[x.ID] = x.Votes && x.Answered()
		}
	}
	for _, x := range logs.Nodes {
		if x.Votes || x.State != host.Expelled {
			ofLog[x.Capital] = x.Votes && x.Read
		}
	}
	for _, id := range slices.Concat(fault.CanRecord, fault.Down) {
		ofFault[id] = slices.Contains(fault.CanRecord, id)
	}
	return map[string]string{"status": headcount(ofStatus), "log": headcount(ofLog), "heal": headcount(ofFault)}
}

// firstMatch returns the first group of the first line at an address that matches a pattern.
func firstMatch(t *testing.T, address, pattern string) string {
	answer, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	lines, wanted := bufio.NewReader(answer.Body), regexp.MustCompile(pattern)
	for {
		line, err := lines.ReadString('\n')
		if found := wanted.FindStringSubmatch(line); found != nil {
			return found[1]
		}
		if err != nil {
			t.Fatalf("%s has no %s: %v", address, pattern, err)
		}
	}
}

// headcountOfPage reads what the live page gets from its server. The ids are in the order of the record.
func headcountOfPage(t *testing.T, address string, ids []string) string {
	var parts []struct {
		Roles [][4]float64
		Reach []struct{ Voters []int }
	}
	stream := firstMatch(t, address, `(events\?film=\d+)`)
	if err := json.Unmarshal([]byte(firstMatch(t, address+stream, `^data: (.*)`)), &parts); err != nil {
		return "the page must be loaded again"
	}
	var voters []int
	roles := map[int]float64{}
	for _, part := range parts {
		for _, role := range part.Roles {
			roles[int(role[1])] = role[2]
		}
		for _, reach := range part.Reach {
			voters = reach.Voters
		}
	}
	const down, expelled = 0, 5
	answers := map[string]bool{}
	for c, id := range ids {
		if votes := slices.Contains(voters, c); votes || roles[c] != expelled {
			answers[id] = votes && roles[c] != down
		}
	}
	return headcount(answers)
}

// roster changes the members of a cluster, and knows by itself what must come of that.
type roster struct {
	harness.LocalCluster
	ids  []string        // of all capitals that ever were members, in the order of the record
	runs map[string]bool // by the id of each member
}

// agree lets all members but one make a move about that one.
func (m *roster) agree(about string, command func(first bool) string) {
	others := console.Those(m.ids, func(id string) bool { _, isMember := m.runs[id]; return isMember && id != about })
	for i, id := range others {
		if !m.runs[id] {
			m.Want(0, "restart "+id)
			m.runs[id] = true
		}
		m.Want(0, command(i == 0)+" --as "+id)
	}
}

func (m *roster) change(kind string, random *rand.Rand) {
	members := slices.Sorted(maps.Keys(m.runs))
	id := members[random.IntN(len(members))]
	switch kind {
	case "crash":
		m.Want(0, "crash "+id)
		m.runs[id] = false
	case "expel":
		m.agree(id, func(bool) string { return "expel " + id })
		delete(m.runs, id)
	case "admit":
		m.agree("oslo", func(first bool) string {
			if first {
				return "admit oslo --role guarantor --new-folder " + filepath.Join(m.Folder, "oslo")
			}
			return "admit oslo"
		})
		m.Want(0, "restart oslo")
		m.ids, m.runs["oslo"] = append(m.ids, "oslo"), true
	}
}

// TestCommandsAndTheLivePageCountTheSameMembers admits, expels and crashes capitals in a random order.
func TestCommandsAndTheLivePageCountTheSameMembers(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for seed := range depth.Cases(uint64(4)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random, founders := rand.New(rand.NewPCG(seed, 4)), []string{"north", "south", "isle", "hill"}
			m := roster{harness.UpDetached(t, founders...), founders, map[string]bool{"north": true, "south": true, "isle": true, "hill": true}}
			conference, _ := openCluster(t, m.Folder)
			client, err := conference.Client()
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()
			page, err := live.ServeTyped(t.Context(), 0, client, conference.Charter, page.Typed{})
			if err != nil {
				t.Fatal(err)
			}
			defer page.Close()
			first := random.IntN(2)
			kinds := []string{"admit", "expel"}
			for _, kind := range []string{"crash", kinds[first], "crash", kinds[1-first], "crash"} {
				if kind == "crash" && slices.Contains(slices.Collect(maps.Values(m.runs)), false) {
					continue
				}
				m.change(kind, random)
				want := headcount(m.runs)
				for began := time.Now(); ; host.Pause(t.Context(), 100*time.Millisecond) {
					got := headcountsOfCommands(m.LocalCluster)
					got["page"] = headcountOfPage(t, page.Address, m.ids)
					if maps.DeleteFunc(got, func(_, count string) bool { return count == want }); len(got) == 0 {
						break
					}
					if time.Since(began) > harness.Timeout {
						t.Fatalf("after %s: got %q, want %s", kind, got, want)
					}
				}
				t.Logf("after %s: %s", kind, want)
			}

			// While no node answers, nothing says who is a member.
			if got := m.Want(0, "crash "+strings.Join(m.ids, " "), "No nodes are running"); strings.Contains(got, "Down:") {
				t.Errorf("the crash of all lists members: %s", got)
			}
			m.Want(3, "log", "No node is responding.")
			m.Want(3, "status", "No node reported the current members")
		})
	}
}
