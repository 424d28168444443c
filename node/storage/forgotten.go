package storage

// ForgottenKey is the key, in the stable store, of the sign that the stores may have forgotten a write.
// Any value but the empty one sets the sign. Package node clears it.
const ForgottenKey = "parley/forgotten"

// Forgotten returns why the stores may have forgotten a write, or "" if there is no sign of that.
func (s Stores) Forgotten() (string, error) { return s.text(ForgottenKey) }

// SetForgotten stores the sign, as a clause for people such as "its data file is a copy". "" clears it.
func (s Stores) SetForgotten(sign string) error {
	return s.Stable.Set([]byte(ForgottenKey), []byte(sign))
}
