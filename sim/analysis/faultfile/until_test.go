package faultfile

import "testing"

func TestGesturesKeepUntil(t *testing.T) {
	const crash, reaction = "at: day 2, crash: a, ", "when: deal, crash: a, "
	checkChanges(t, []change{
		{crash + "until: day 5", Gesture{Do: End, At: 7 * day}, crash + "until: day 7"},
		{crash + "until: day 5", Gesture{Do: End, At: 7*day + day/2}, crash + "until: day 8 12:00"},
		{crash + "until: 2025-03-05", Gesture{Do: End, At: 7 * day}, crash + "until: 2025-03-07"},
		{crash + "until: 5d", Gesture{Do: End, At: 6 * day}, crash + "until: 6d"},
		{crash + "for: day 5", Gesture{Do: End, At: 7 * day}, crash + "for: day 7"},
		{crash + "for: forever", Gesture{Do: End, At: 3 * day}, crash + "for: 2d"},
		{crash + "until: day 5", Gesture{Do: Start, At: 2 * day}, "at: day 3, crash: a, until: day 5"},
		{crash + "until: day 5", Gesture{Do: Move, At: 9 * day}, "at: day 10, crash: a, until: day 13"},
		{crash + "until: day 5", Gesture{Do: TypeFor, Typed: "2d"}, crash + "until: day 3"},
		{crash + "until: day 5", Gesture{Do: TypeFor}, "at: day 2, crash: a"},
		{reaction + "until: day 5", Gesture{Do: TypeFor, Typed: "2d"}, reaction + "for: 2d"},
	})
}
