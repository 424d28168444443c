package why

import (
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// ended is the run that an answer explains. It is empty in an answer that [Explain] has not made.
type ended struct {
	report     *sim.Report
	words      *wording.Words // have followed the whole record
	noMachines bool
}

// overview sums up all plans of the run. It returns "" if there is only one.
func (r ended) overview() string {
	if r.report == nil || len(r.report.Plans) < 2 {
		return ""
	}
	var plans []overview.Plan
	for i := range r.report.Plans {
		told := r.words.Book.Plan(&r.report.Plans[i])
		if r.noMachines {
			told.Culprits = nil
		}
		plans = append(plans, overview.PlanOf(told, r.words))
	}
	return overview.Of(plans)
}

func (p *printer) writeOverview() {
	if summary := p.answer.run.overview(); summary != "" {
		p.writePara(prose.Plain, "", "", summary)
		p.Blank()
	}
}
