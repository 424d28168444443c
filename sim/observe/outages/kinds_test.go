package outages

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
)

func TestEachFaultThatBreaksHasARepairOfItsTarget(t *testing.T) {
	for _, kind := range model.FaultKinds() {
		traits := kind.Traits()
		if kind.CanLast() != (traits.Effect == model.Breaks) {
			t.Errorf("%s has the effect %d and the repair %q", kind, traits.Effect, traits.Repair)
		}
		repair := traits.Repair
		if kind.CanLast() && (!repair.Repairs() || !repair.Ends(kind) || repair.Traits().OnLinks != traits.OnLinks) {
			t.Errorf("%s does not repair %s", repair, kind)
		}
	}
}

func TestAnUnknownKindHasNoTraits(t *testing.T) {
	for _, kind := range []model.FaultKind{"", "flood"} {
		if kind.Traits() != (model.FaultTraits{}) || model.FaultHeal.Ends(kind) || kind.Ends(model.FaultChair) || kind.Keys() != nil {
			t.Errorf("%q has traits", kind)
		}
	}
}
