package identity

import (
	"errors"
	"testing"
	"time"
)

func TestOnlyTheLatestCertificateCounts(t *testing.T) {
	first, second := testAuthority(t, "truce"), testAuthority(t, "truce")
	valid := ValidFor(time.Hour)
	kyiv, oslo := testIdentity(t, testCapital(t, first, "kyiv", valid)), testCapital(t, first, "oslo", valid)
	old := oslo.Certificate
	if err := oslo.Renew(first, nil, valid); err != nil { // in the same second
		t.Fatal(err)
	}
	want := func(what string, c *Capital, wanted error) {
		t.Helper()
		if err := kyiv.CheckLatest(c.ID, stateOf(c.Certificate)); !errors.Is(err, wanted) {
			t.Errorf("%s: got %v, want %v", what, err, wanted)
		}
	}
	before := &Capital{ID: "oslo", Certificate: old}
	want("the old one, before the new one is seen", before, nil)
	if kyiv.CheckLatestOfClient("oslo", stateOf(oslo.Certificate)) != nil || kyiv.CheckLatestOfClient("oslo", stateOf(old)) == nil {
		t.Error("a client's new certificate has not shut out the clients with the old one")
	}
	want("the node's old one, after only a client has shown the new one", before, nil)
	want("one from a clock that was ahead", testCapital(t, first, "oslo", Validity{time.Now().Add(30 * time.Minute), valid.Until}), nil)
	want("the new one", oslo, nil)
	want("the old one", before, ErrReplaced)
	want("another own one of the same second", testCapital(t, first, "kyiv", valid), ErrReplaced)

	want("a forgery with a stolen authority", testCapital(t, first, "oslo", Validity{time.Now(), valid.Until}), nil)
	trust(kyiv, second.cert)
	want("an earlier one from the next authority", testCapital(t, second, "oslo", valid), nil)
}
