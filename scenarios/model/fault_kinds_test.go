package model

import "testing"

func TestEachFaultThatBreaksHasARepairOfItsTarget(t *testing.T) {
	for _, kind := range FaultKinds() {
		traits := kind.Traits()
		if kind.CanLast() != (traits.Effect == Breaks) {
			t.Errorf("%s has the effect %d and the repair %q", kind, traits.Effect, traits.Repair)
		}
		repair := traits.Repair
		if kind.CanLast() && (!repair.Repairs() || !repair.Ends(kind) || repair.Traits().OnLinks != traits.OnLinks) {
			t.Errorf("%s does not repair %s", repair, kind)
		}
	}
}

func TestAnUnknownKindHasNoTraits(t *testing.T) {
	for _, kind := range []FaultKind{"", "flood"} {
		if kind.Traits() != (FaultTraits{}) || FaultHeal.Ends(kind) || kind.Ends(FaultChair) || kind.Keys() != nil {
			t.Errorf("%q has traits", kind)
		}
	}
}
