package stage

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

// inLibrary has, for each name that the stage shows, the field of hashicorp/raft's message.
var inLibrary = map[string]string{"term": "Term", "leaderId": "ID", "prevLogIndex": "PrevLogEntry", "prevLogTerm": "PrevLogTerm",
	"entries": "Entries", "leaderCommit": "LeaderCommitIndex", "success": "Success", "candidateId": "ID", "lastLogIndex": "LastLogIndex",
	"lastLogTerm": "LastLogTerm", "voteGranted": "Granted",
	"lastIncludedIndex": "LastLogIndex", "lastIncludedTerm": "LastLogTerm", "Success": "Success",
	"LastLog": "LastLog", "NoRetryBackoff": "NoRetryBackoff", "LeadershipTransfer": "LeadershipTransfer"}

// wiretap compares what a page would show of each message with what the transport carries.
type wiretap struct {
	shown   map[int]Message
	carried map[int]*message
}

// check reads the frames of a click, and returns what is wrong in them, or "". It looks at a message from
// the click that sends it to the one that ends it, so a change on the way is noticed.
func (w *wiretap) check(s *Stage, frames []Frame) string {
	for _, m := range s.underWay() {
		w.carried[m.id] = m
	}
	for _, f := range frames {
		for _, m := range f.Messages {
			if _, isKnown := w.shown[m.ID]; isKnown {
				return fmt.Sprintf("two messages have the id %d", m.ID)
			}
			w.shown[m.ID] = m
		}
		flights := slices.Concat(f.Ended, f.Flying)
		for _, a := range f.Arrows {
			if !slices.ContainsFunc(flights, func(m Flight) bool { return m.From == a.From && m.To == a.To }) {
				return fmt.Sprintf("the arrow %+v has no message", a)
			}
		}
		for _, flight := range flights {
			shown, isKnown := w.shown[flight.ID]
			if !isKnown {
				return fmt.Sprintf("the message %+v has no content", flight)
			}
			if m := w.carried[flight.ID]; m != nil && m.call != nil && !w.carries(m, shown) {
				return fmt.Sprintf("the message %+v is shown as %+v", m.body, shown)
			}
		}
	}
	return ""
}

func (w *wiretap) carries(m *message, shown Message) bool {
	body := reflect.ValueOf(m.body).Elem()
	kind := shown.Kind + "Request"
	if shown.Answers > 0 {
		kind = shown.Kind + "Response"
		if request := w.carried[shown.Answers]; request != nil && request.body != m.call.request {
			return false
		}
	}
	fields := map[string]json.RawMessage{}
	for _, part := range []any{shown.Fields, shown.Extra} {
		if data, _ := json.Marshal(part); part != nil {
			must(json.Unmarshal(data, &fields))
		}
	}
	if r, isSnapshot := m.body.(*snapshotRequest); isSnapshot {
		body = reflect.ValueOf(r.InstallSnapshotRequest)
		delete(fields, "data") // see history.wrongState
	}
	for name, value := range fields {
		if !isShownAs(body.FieldByName(inLibrary[name]).Interface(), value) {
			return false
		}
	}
	return body.Type().Name() == kind
}

func isShownAs(carried any, shown json.RawMessage) bool {
	switch v := carried.(type) {
	case []byte:
		return strings.EqualFold(`"`+string(v)+`"`, string(shown))
	case []*raft.Log:
		var stretches []stretch
		must(json.Unmarshal(shown, &stretches))
		var got, want [][2]uint64
		for _, s := range stretches {
			for index := s.First; index <= s.Last; index++ {
				got = append(got, [2]uint64{index, s.Term})
			}
		}
		for _, e := range v {
			want = append(want, [2]uint64{e.Index, e.Term})
		}
		return slices.Equal(got, want)
	}
	return fmt.Sprint(carried) == string(shown)
}

// progressOf reads a leader's nextIndex and matchIndex from the private fields of hashicorp/raft.
func progressOf(r *raft.Raft, leader int) (next, match []uint64) {
	state := reflect.ValueOf(r).Elem().FieldByName("leaderState")
	next, match = make([]uint64, capitals), make([]uint64, capitals)
	for _, c := range others(leader) {
		id := reflect.ValueOf(raft.ServerID(idOf(c)))
		if !state.FieldByName("replState").MapIndex(id).IsValid() { // not a member
			continue
		}
		next[c] = state.FieldByName("replState").MapIndex(id).Elem().FieldByName("nextIndex").Uint()
		match[c] = state.FieldByName("commitment").Elem().FieldByName("matchIndexes").MapIndex(id).Uint()
	}
	return next, match
}

func TestFieldsHaveThePapersNames(t *testing.T) {
	_, frames := stepsOf(t, "figure8.0.n80")
	var all []byte
	for _, f := range frames {
		data, _ := json.Marshal(f.Messages)
		all = append(all, data...)
	}
	for _, want := range []string{
		`"fields":{"term":3,"candidateId":"Washington","lastLogIndex":3,"lastLogTerm":2},"extra":{"LeadershipTransfer":true}`,
		`"fields":{"term":3,"voteGranted":false}}`,
		`"fields":{"term":4,"leaderId":"London","prevLogIndex":3,"prevLogTerm":2,` +
			`"entries":[{"first":4,"last":4,"term":2},{"first":5,"last":5,"term":4}],"leaderCommit":0}}`,
		`"fields":{"term":4,"success":false},"extra":{"LastLog":3,"NoRetryBackoff":true}`,
	} {
		if !strings.Contains(string(all), want) {
			t.Errorf("no message of Figure 8 has %s", want)
		}
	}
}

func TestALateRequestTellsOfAnEarlierLog(t *testing.T) {
	for address, isLate := range map[string]bool{"election.0.n3k2n12d2": true, "election.0.n3d2": false} {
		_, frames := stepsOf(t, address)
		if last := frames[len(frames)-1]; (last.Aside == "That was Paris's log when it asked.") != isLate {
			t.Errorf("%s: %s%s has the aside %q", address, last.Head, last.Rest, last.Aside)
		}
	}
}

// TestClicksOnMessages begins with London's consent, whose messages to Paris, Kyiv, Moscow and Washington are 1 to 4.
func TestClicksOnMessages(t *testing.T) {
	for clicks, want := range map[string]string{
		"y0d4":           "Washington stores entry 4",
		"y0m3":           "London's message with entry 4 does not reach Moscow: it is lost in transit.",
		"y0k2x02d2":      "does not reach Kyiv: the link is cut.",
		"y0k2n6d2":       "Kyiv stores entry 4",
		"y0k2n6d2n":      "London learns that Kyiv has entry 4.", // it has still waited
		"y0k2n7d2d8":     "Its matchIndex for Kyiv stays 3. In the Raft paper, the leader would raise it to 4.",
		"y0d1k5n40d5":    "Its matchIndex for Paris stays 4. A response never counts twice",
		"y0d1k5c0s0d5":   "London has crashed since sending the request",
		"y0k2n40t1n40d2": "Kyiv refuses London's entry 4: the message is from term 2, but Kyiv is already in term 3.",
		"ld2":            "Kyiv accepts London's heartbeat: its log matches London's up to entry 3.",
		"t1d2k5t1d5":     "Paris gets Kyiv's vote. It is no longer a candidate in term 3.",
		"y1k1t2n40d1":    "Paris's consent is not stored: London is not currently the leader.",
	} {
		if _, frames := stepsOf(t, "free.0."+clicks); !strings.Contains(textOf(frames[len(frames)-1:]), want) {
			t.Errorf("%s: the last step does not say %q:\n%s", clicks, want, textOf(frames))
		}
	}
}
