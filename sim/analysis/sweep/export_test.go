package sweep

import "github.com/parley-sim/parley/scenarios/model"

// ScenarioOfFile returns the scenario from which the saved examples of a run are made.
func (w *Sweep) ScenarioOfFile(run int) (*model.Scenario, error) {
	file, err := w.fileOf(run)
	if err != nil {
		return nil, err
	}
	return file.Scenario, nil
}
