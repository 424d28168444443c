package sim

import (
	"errors"
	"path/filepath"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/agent"
)

// This file starts and ends the processes of the programs.

// ErrPrograms is returned by Play if programs play capitals in the scenario, and Options.Programs
// does not allow this.
var ErrPrograms = errors.New("this scenario runs external programs. If you trust them, " +
	`pass --allow-programs to "parley run" or "parley lesson report"`)

// MaxPatience is the greatest value of Options.Patience that has an effect.
const MaxPatience = 24 * time.Hour

// limits returns the limits for the programs of a run.
func (o *Options) limits() agent.Limits {
	l := agent.DefaultLimits()
	if p := min(o.Patience, MaxPatience); p > 0 {
		l.Hello, l.Answer, l.Total = p, p, (maxProgramAsks+2)*p
	}
	return l
}

// Programs returns the commands of the programs that play capitals, such as [python3, capital.py].
// The keys of the map are the ids of the capitals.
func Programs(s *model.Scenario) map[string][]string {
	all := map[string][]string{}
	for i := range s.Parties {
		if p := s.Parties[i].Policy; p != nil && len(p.Program) > 0 {
			all[s.Parties[i].Capital] = p.Program
		}
	}
	return all
}

// startPrograms starts the programs that play capitals in a scenario. The caller must close them.
// Do not call startPrograms in virtual time, because the programs have limits in real time.
func startPrograms(s *model.Scenario, o Options) (map[string]*agent.Agent, error) {
	commands := Programs(s)
	if len(commands) > 0 && !o.Programs {
		return nil, ErrPrograms
	}
	if len(commands) == 0 {
		return nil, nil
	}
	dir, err := filepath.Abs(filepath.Dir(s.File))
	if err != nil {
		return nil, err
	}
	all := map[string]*agent.Agent{}
	for id, command := range commands {
		all[id] = agent.Start(command, dir, o.limits())
	}
	return all, nil
}

// addLogs ends the programs, so that their last words have arrived, and adds their logs to the report.
func addLogs(report *Report, agents map[string]*agent.Agent) {
	for i := range report.Programs {
		p := &report.Programs[i]
		agents[p.Capital].Close()
		p.Log = agents[p.Capital].Log()
	}
}
