package api

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
)

// submit answers POST /v1/moves.
func (s *server) submit(w http.ResponseWriter, r *request) error {
	asked, given, err := r.readMove(w)
	if err != nil {
		return err
	}
	receipt, err := s.submitInOrder(r.Context(), &asked, given)
	expulsion := s.expulsion(err)
	isNotRecorded := errors.Is(err, node.ErrNotRecorded) && !receipt.MayBeRecorded
	if expulsion != "" && (isNotRecorded || s.isExpelledBefore(r.Context(), receipt.Number)) {
		// The rules refuse all moves of an expelled capital, except clock moves.
		receipt.Outcome, receipt.MayBeRecorded, err = node.Refused, false, nil
		receipt.Result = terms.Result{Refused: true, Code: terms.RefusedNotAllowed, Reason: expulsion}
	}
	s.meters.moves.WithLabelValues(string(receipt.Outcome)).Inc()
	answer := MoveAnswer{Outcome: receipt.Outcome, MayBeRecorded: receipt.MayBeRecorded, Number: receipt.Number, Index: receipt.Index,
		Result: receipt.Result, Via: receipt.Via, Unsaved: s.opt.Unsaved != nil && s.opt.Unsaved() != ""}
	answer.NumberSpent = receipt.NumberSpent
	switch {
	case err == nil:
		s.addVersion(r.Context(), &asked.Move, &answer)
		return sendJSON(w, http.StatusOK, answer)
	case answer.Code == terms.RefusedSignature && !receipt.InDoubt:
		return problem(http.StatusConflict, CodeWrongKey, "%s has no signing key that matches its public key in the record. "+
			"Copy the signing.key that signed %[1]s's last moves to %[1]s's directory, then resend the move. "+
			"If the record was restored in a new cluster, each capital needs its signing.key from the old cluster", s.capital.ID())
	case errors.Is(err, node.ErrMustUpgrade) && !receipt.InDoubt:
		return problem(http.StatusConflict, CodeMustUpgrade, "%s", answer.Reason)
	case errors.Is(err, node.ErrOutdated) && !receipt.InDoubt && receipt.Attempts == 0:
		return err
	case receipt.MayBeRecorded && expulsion != "":
		answer.Code = terms.RefusedNotAllowed
		answer.Reason = expulsion + ". Its node cannot determine whether the move came before that; ask a member"
		return sendJSON(w, http.StatusAccepted, answer)
	case receipt.MayBeRecorded:
		answer.Reason, answer.Version = cmp.Or(answer.Reason, fault.Why(err))+s.storageNote(), asked.Version
		answer.Code = "" // clients take RefusedTime for the proof that this request has recorded nothing
		w.Header().Set("Retry-After", "1")
		return sendJSON(w, http.StatusAccepted, answer)
	case errors.Is(err, node.ErrClosed), !errors.Is(err, node.ErrNotRecorded):
		return err
	}
	switch answer.Code {
	case terms.RefusedNumber:
		return problem(http.StatusConflict, CodeWrongNumber, "the move was definitely not recorded under this number: %s. "+
			"Read the plan and the record first: with a new number, the move would come after your capital's later moves, "+
			"so a consent would lift a later veto. If you still want the move and the record lacks it, send it again without a number", answer.Reason)
	case terms.RefusedNotFounded:
		return problem(http.StatusConflict, CodeNotFounded, "%s. To create the cluster, start all nodes",
			answer.Reason).retryIn(time.Second)
	}
	return problem(http.StatusServiceUnavailable, CodeNotRecorded, "the move was not recorded: %s%s. "+
		"Submit the move again in a moment. If this happens again, check whether the cluster has a quorum",
		fault.Why(err), s.storageNote()).retryIn(time.Second)
}

// expulsion says that the capital is expelled, if a move has failed and that is so. Otherwise it returns "".
func (s *server) expulsion(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, node.ErrExpelled):
		return cmp.Or(s.capital.Stats().Expelled, s.capital.ID()+" has been expelled from the talks")
	}
	return s.capital.Stats().Expelled
}

// storageNote returns a sentence to add to a technical failure if this capital has a storage error,
// and "" otherwise.
func (s *server) storageNote() string {
	why := s.capital.Stats().StorageError
	if why == "" {
		return ""
	}
	return fmt.Sprintf(". %s could not write to its disk: %s", s.capital.ID(), why)
}

// readMove reads the move of a request, and when it was given.
func (r *request) readMove(w http.ResponseWriter) (asked MoveRequest, given givenTime, err error) {
	text := r.Header.Get(headerWaited)
	waited, err := time.ParseDuration(cmp.Or(text, "0s"))
	if err != nil || waited < 0 {
		return asked, given, problem(http.StatusBadRequest, CodeMalformed, "invalid header %s: %.64q; expected a duration such as 5s",
			headerWaited, text)
	}
	given = givenTime{at: time.Now().Add(-waited), isStated: text != ""}
	if err := r.readBody(w, &asked); err != nil {
		return asked, given, err
	}
	return asked, given, checkMove(&asked)
}

// checkMove returns an error for a move that no client can submit over this interface. The node
// checks everything else.
func checkMove(asked *MoveRequest) error {
	m := &asked.Move
	switch {
	case m.Conference+m.History+m.Capital != "" || m.Charter != nil || m.Signature != nil || m.Vouch != nil:
		return problem(http.StatusBadRequest, CodeMalformed, `a request must not include the field "conference", "history", `+
			`"capital", "charter", "vouch" or "signature": only the node itself may set these fields`)
	case m.Verb == "":
		return problem(http.StatusUnprocessableEntity, CodeInvalid, `missing field "verb"; expected one of %q`, terms.Verbs())
	case m.Verb == terms.VerbCharter || m.Verb == terms.VerbHistory:
		return problem(http.StatusUnprocessableEntity, CodeInvalid,
			"the verb %q cannot be sent through the API; nodes make this move automatically at startup", m.Verb)
	}
	return nil
}

// sendJSON writes an answer in JSON. If it returns an error, it has written nothing.
func sendJSON(w http.ResponseWriter, status int, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return problem(http.StatusInternalServerError, CodeInternal, "internal error: the response cannot be written as JSON: %v",
			err)
	}
	send(w, status, "application/json", append(b, '\n'))
	return nil
}

// leader answers POST /v1/leader: it makes a capital the leader in Raft. Only the current leader
// can do that.
func (s *server) leader(w http.ResponseWriter, r *request) error {
	var asked LeaderRequest
	if err := r.readBody(w, &asked); err != nil {
		return err
	}
	if err := s.checkCanLead(r.Context(), asked.To); err != nil {
		return err
	}
	me, stats := s.capital.ID(), s.capital.Stats()
	if asked.To == me && stats.State == raft.Leader.String() {
		return sendJSON(w, http.StatusOK, LeaderAnswer{From: me, Leader: me})
	}
	if stats.State == raft.Leader.String() {
		s.opt.Logger.Warn("a client requested a leadership transfer",
			zap.String("client", r.client), zap.String("from", r.RemoteAddr), zap.String("to", asked.To))
	}
	err := s.capital.TransferLeadership(r.Context(), asked.To)
	switch {
	case err == nil:
		return sendJSON(w, http.StatusOK, LeaderAnswer{From: me, Leader: asked.To})
	case errors.Is(err, node.ErrClosed):
		return err
	case errors.Is(err, node.ErrNotLeader) && stats.Leader != "" && stats.Leader != me:
		p := problem(http.StatusConflict, CodeNotLeader, "only the leader can transfer leadership; send this request to %s",
			stats.Leader)
		p.Leader, p.API = stats.Leader, s.opt.InterfaceURL(stats.Leader)
		return p
	}
	return problem(http.StatusServiceUnavailable, CodeUnavailable,
		"it is not known whether %s has become the leader: %s. Check the leader with GET /v1/status, and try again if necessary",
		asked.To, fault.Why(err)).retryIn(time.Second)
}

// checkCanLead returns an error if the charter has no capital with this id, or if the capital's
// machine does not vote in Raft. Without a charter, Raft decides whether the capital can lead.
func (s *server) checkCanLead(ctx context.Context, id string) error {
	why := "" // why the capital cannot lead
	_, err := s.capital.Read(ctx, node.Local, func(state *terms.State) {
		if c := state.Charter(); c != nil {
			switch x := c.Capital(id); {
			case id == "":
				why = `missing field "to"`
			case x == nil:
				why = "it is not a member of this cluster"
			case state.IsExpelled(id):
				why = "it was expelled from the talks"
			case !x.VotesInRaft():
				why = "its node is a Raft non-voter"
			}
		}
	})
	if err == nil && why != "" {
		return problem(http.StatusUnprocessableEntity, CodeInvalid, "%.64q cannot be the leader: %s", id, why)
	}
	return err
}

// snapshot answers POST /v1/snapshot: it makes this capital's Raft write a snapshot.
func (s *server) snapshot(w http.ResponseWriter, r *request) error {
	err := s.capital.Snapshot(r.Context())
	if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	return sendJSON(w, http.StatusOK, SnapshotAnswer{Capital: s.capital.ID(), Taken: err == nil})
}

// backup answers GET /v1/backup: it sends a file from which the conference can be restored.
func (s *server) backup(w http.ResponseWriter, r *request) error {
	consistency := r.consistency()
	if r.err != nil {
		return r.err
	}
	b, err := s.capital.Backup(r.Context(), consistency)
	if err != nil {
		return err
	}
	index := strconv.FormatUint(b.Info.Index, 10)
	h := w.Header()
	h.Set("Content-Type", "application/vnd.parley.backup")
	h.Set("Content-Disposition", `attachment; filename="`+s.capital.ID()+"-"+index+`.parley-backup"`)
	h.Set(headerIndex, index)
	h.Set("Parley-State-Hash", b.Info.StateHash)
	return b.Write(w)
}

// chaos answers POST /v1/chaos: it causes or ends a fault. The route exists only if Options.Chaos
// is set.
func (s *server) chaos(w http.ResponseWriter, r *request) error {
	var f Fault
	if err := r.readBody(w, &f); err != nil {
		return err
	}
	if err := f.Validate(); err != nil {
		return problem(http.StatusUnprocessableEntity, CodeInvalid, "%v", err)
	}
	s.opt.Chaos(f)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// Fault is the body of POST /v1/chaos. It causes or ends a fault of the messages that this capital
// sends. To stop the messages between two capitals in both directions, cause the fault at both.
type Fault struct {
	Do   string   `json:"do"`             // cut, slow, drop, hold, release, heal or skip
	To   []string `json:"to,omitempty"`   // ids of capitals: only messages to them have the fault; if To is empty, messages to all capitals have it
	By   string   `json:"by,omitempty"`   // only for slow: the additional delay, such as 200ms
	Rate float64  `json:"rate,omitempty"` // only for drop: the share of messages that is lost, from 0 to 1
}

// The values of Fault.Do.
const (
	FaultCut     = "cut"     // all messages are lost
	FaultSlow    = "slow"    // messages arrive later: see Fault.By
	FaultDrop    = "drop"    // some messages are lost: see Fault.Rate
	FaultHold    = "hold"    // messages wait until FaultRelease or FaultHeal
	FaultRelease = "release" // the fault "hold" ends, and held messages are sent
	FaultHeal    = "heal"    // all these faults end, and held messages are sent

	// FaultSkip is no fault of messages: the capital goes at once by the skip that its folder notes.
	FaultSkip = "skip"
)

// maxDelay is the longest delay that a client can choose for the fault "slow", in Fault.By.
const maxDelay = time.Hour

// Validate returns an error if Do, By or Rate has a wrong value. The error begins with the field's
// name in JSON.
func (f *Fault) Validate() error {
	kinds := []string{FaultCut, FaultSlow, FaultDrop, FaultHold, FaultRelease, FaultHeal, FaultSkip}
	if !slices.Contains(kinds, f.Do) {
		return fmt.Errorf("do: %.32q is not one of %q", f.Do, kinds)
	}
	delay, err := time.ParseDuration(f.By)
	if f.Do != FaultSlow && f.By != "" || f.Do == FaultSlow && (err != nil || delay < 0 || delay > maxDelay) {
		return fmt.Errorf(`by: invalid value %.32q; "slow" needs a delay such as 200ms (at most %v), `+
			`and other faults must omit "by"`, f.By, textfile.Duration(maxDelay))
	}
	if f.Rate < 0 || f.Rate > 1 || f.Do != FaultDrop && f.Rate != 0 {
		return fmt.Errorf(`rate: invalid value %v; "drop" needs a number from 0 to 1, and other faults must omit "rate"`, f.Rate)
	}
	return nil
}
