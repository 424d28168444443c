package report

import (
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
)

// jsonPassedOver is the JSON of a veto holder without whose vote an adopted plan has passed a stage.
type jsonPassedOver struct {
	Capital string          `json:"capital"`
	Stage   string          `json:"stage,omitempty"` // only if the procedure has several
	Closed  terms.Closing   `json:"closed"`
	Caller  string          `json:"caller,omitempty"`
	Away    account.Absence `json:"away,omitempty"`
	Vetoed  *jsonPastVeto   `json:"vetoed,omitempty"`
}

type jsonPastVeto struct {
	Plan      string   `json:"plan"`
	Version   int      `json:"version"`
	Unchanged []string `json:"unchanged"`
}

func passedOverObjects(w wording.Words, p *account.Plan) (all []jsonPassedOver) {
	for _, x := range p.PassedOver {
		o := jsonPassedOver{Capital: x.Answer.Capital, Closed: x.Closed, Caller: x.Caller, Away: x.Answer.Away}
		o.Stage = terse.Only(w.HasSeveralStages(p.View), x.Answer.Stage)
		if past := x.Vetoed; past != nil && !past.IsObjection {
			o.Vetoed = &jsonPastVeto{past.Plan, past.Version, list(past.Unchanged)}
		}
		all = append(all, o)
	}
	return all
}
