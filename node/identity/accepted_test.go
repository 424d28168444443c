package identity

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

func stateOf(certificates ...*x509.Certificate) tls.ConnectionState {
	return tls.ConnectionState{PeerCertificates: certificates}
}

// reissued returns a changed copy of a certificate, which an authority has signed.
func reissued(t *testing.T, a *Authority, cert x509.Certificate, change func(*x509.Certificate)) *x509.Certificate {
	t.Helper()
	change(&cert)
	signed, err := a.sign(&cert, cert.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	return signed
}

// trust does what a changed ca.crt does.
func trust(i *Identity, authorities ...*x509.Certificate) {
	c := *i.loaded.Load()
	c.Authorities = authorities
	i.loaded.Store(&c)
}

func TestEachCheckGetsTheAnswerOfAFullOne(t *testing.T) {
	old, next, now := testAuthority(t, "truce"), testAuthority(t, "truce"), time.Now()
	own := testCapital(t, old, "kyiv", ValidFor(time.Hour))
	usages := []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth}
	shorten := func(c *x509.Certificate) { c.NotBefore, c.NotAfter = now.Add(-time.Minute), now.Add(time.Minute) }
	authorities := []*x509.Certificate{old.cert, next.cert, reissued(t, old, *old.cert, shorten)}
	peers := []tls.ConnectionState{
		stateOf(),
		stateOf(own.Certificate),
		stateOf(reissued(t, old, *own.Certificate, shorten)),
		stateOf(reissued(t, old, *own.Certificate, func(c *x509.Certificate) { c.ExtKeyUsage = usages[:1] })),
		stateOf(reissued(t, next, *own.Certificate, func(*x509.Certificate) {})),
		stateOf(testCapital(t, old, "oslo", ValidFor(time.Hour)).Certificate),
		stateOf(testCapital(t, testAuthority(t, "other"), "kyiv", ValidFor(time.Hour)).Certificate),
	}
	times := []time.Time{now}
	for _, c := range []*x509.Certificate{own.Certificate, authorities[2]} {
		times = append(times, c.NotBefore.Add(-1), c.NotBefore, c.NotAfter, c.NotAfter.Add(1))
	}
	i, r := testIdentity(t, own), rand.New(rand.NewPCG(1, 2))
	for step := range 2000 {
		if r.IntN(60) == 0 {
			trust(i, authorities[r.IntN(3)], authorities[r.IntN(3)])
		}
		peer, usage, at := peers[r.IntN(len(peers))], usages[r.IntN(2)], times[r.IntN(len(times))]
		got, want := fmt.Sprint(i.verify(peer, usage, at)), fmt.Sprint(i.current().verify(peer, usage, at))
		if got != want {
			t.Fatalf("step %d: got %s, want %s", step, got, want)
		}
	}
}

func TestAChainIsVerifiedOnce(t *testing.T) {
	a := testAuthority(t, "truce")
	kyiv, oslo := testCapital(t, a, "kyiv", ValidFor(time.Hour)), testCapital(t, a, "oslo", ValidFor(time.Hour))
	i := testIdentity(t, kyiv)
	expired := reissued(t, a, *a.cert, func(c *x509.Certificate) { c.NotAfter = c.NotBefore })
	trust(i, expired, a.cert)
	for _, c := range []*Capital{kyiv, oslo, kyiv, oslo} {
		if got, err := i.VerifyClient(stateOf(c.Certificate)); got != c.ID || err != nil {
			t.Errorf("got %q, %v, want %s", got, err, c.ID)
		}
		c.Certificate.Signature = nil // another full check would fail
	}
}

func TestAcceptedCertificatesAreBounded(t *testing.T) {
	var all acceptances
	for n := range maxAccepted + 1 {
		all.put(presented{der: fmt.Sprint(n)}, acceptance{})
	}
	if len(all.known) > maxAccepted {
		t.Errorf("%d certificates are remembered, want at most %d", len(all.known), maxAccepted)
	}
}
