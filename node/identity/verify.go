package identity

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/support/advice"
)

// Errors for certificates and keys. This package usually adds details to them, such as the id of
// the capital. So compare them with errors.Is.
var (
	ErrNoCertificate   = errors.New("no certificate was sent")
	ErrNotACapital     = errors.New("the certificate is not valid for a capital") // for all faults that no other error here describes
	ErrOtherConference = errors.New("the certificate belongs to another cluster")
	ErrOtherCapital    = errors.New("the certificate belongs to another capital")
	ErrOtherAuthority  = errors.New("the certificate was not issued by a trusted authority")
	ErrExpired         = errors.New("the certificate has expired")
	ErrNotYetValid     = errors.New("the certificate is not valid yet") // or this machine's clock is wrong
	ErrReadableKey     = errors.New("other users can read the key")
)

// ExpiredError is [ErrExpired] with its details.
type ExpiredError struct {
	Cause error // says which certificate has expired, and what to do
}

func (e *ExpiredError) Error() string { return ErrExpired.Error() + ": " + e.Cause.Error() }

// Unwrap returns ErrExpired and the cause.
func (e *ExpiredError) Unwrap() []error { return []error{ErrExpired, e.Cause} }

// PeerOf returns the conference and the capital that the certificate of a peer names. It does not
// verify the certificate. If the connection uses Identity.Server or Identity.Client, the handshake
// does this.
func PeerOf(state tls.ConnectionState) (conference, capital string, err error) {
	if len(state.PeerCertificates) == 0 {
		return "", "", ErrNoCertificate
	}
	return namesOf(state.PeerCertificates[0])
}

// verify checks the certificate of a peer. The certificate must belong to a capital of the
// conference, come from a trusted authority, and be valid now. The parameter "usage" says whether
// the peer is a client or a server. The certificate must allow this usage. Even after an error,
// verify returns the capital that the certificate names, or "" if the certificate names none.
func (c *Capital) verify(state tls.ConnectionState, usage x509.ExtKeyUsage, now time.Time) (capital string, err error) {
	conference, capital, err := PeerOf(state)
	if err != nil {
		return "", err
	}
	leaf := state.PeerCertificates[0]
	if conference != c.Conference {
		return capital, fmt.Errorf("%w: it names capital %s of cluster %s; this is cluster %s. Check the addresses in the config.json of both capitals", ErrOtherConference, capital, conference,
			c.Conference)
	}
	roots := x509.NewCertPool()
	for _, a := range c.Authorities {
		roots.AddCert(a)
	}
	// CurrentTime is always a time at which the certificate is valid. The real time is checked
	// below. So an expired certificate of another authority gives ErrOtherAuthority, not
	// ErrExpired. There are no intermediates, because authorities issue certificates only for
	// capitals.
	opts := x509.VerifyOptions{Roots: roots, KeyUsages: []x509.ExtKeyUsage{usage}, CurrentTime: now}
	if now.Before(leaf.NotBefore) {
		opts.CurrentTime = leaf.NotBefore
	} else if now.After(leaf.NotAfter) {
		opts.CurrentTime = leaf.NotAfter
	}
	if _, err := leaf.Verify(opts); err != nil {
		var invalid x509.CertificateInvalidError
		if errors.As(err, &invalid) && invalid.Reason == x509.Expired {
			return capital, &ExpiredError{fmt.Errorf("%s's certificate was issued by an authority whose own certificate is not "+
				"valid (%w). The cluster needs a new authority and new certificates", capital, err)}
		}
		var unknown x509.UnknownAuthorityError
		if errors.As(err, &unknown) {
			return capital, fmt.Errorf("%w: it names capital %s of cluster %s, but comes from another cluster with the same "+
				"name, or from an authority of this cluster that is not in %s's ca.crt. If the authority is new, "+
				"add its certificate to this ca.crt. If the certificate is old, %s",
				ErrOtherAuthority, capital, conference, c.ID, howToRenew(capital))
		}
		return capital, fmt.Errorf("%w: it names %s, but cannot be used (%w); %s", ErrNotACapital, capital, err, howToRenew(capital))
	}
	if now.After(leaf.NotAfter) {
		return capital, &ExpiredError{fmt.Errorf("%s's certificate was valid until %s; %s",
			capital, formatTime(leaf.NotAfter), howToRenew(capital))}
	}
	if now.Before(leaf.NotBefore) {
		return capital, fmt.Errorf("%w: %s's certificate is valid from %s, but the time here is %s; "+
			"check the clocks of this machine and of the machine that issued the certificate", ErrNotYetValid, capital,
			formatTime(leaf.NotBefore), formatTime(now.Truncate(time.Minute))) // whole minutes, so that the log can leave out repeated messages
	}
	return capital, nil
}

const (
	maxConferenceBytes = 63       // the greatest length of a conference's name: in the URI, it is a host name without dots, which cannot be longer
	maxCapitalBytes    = 256      // the greatest length of a capital's id; the record has the same limit
	scheme             = "parley" // the first part of the URI in a certificate
)

// checkConference returns an error if a text cannot be the name of a conference. A name has 1 to 63
// characters: letters from A to Z or a to z, digits, and hyphens between them.
func checkConference(name string) error {
	isForbidden := func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && r != '-'
	}
	if name == "" || len(name) > maxConferenceBytes || strings.ContainsFunc(name, isForbidden) ||
		name[0] == '-' || name[len(name)-1] == '-' {
		return fmt.Errorf("identity: %.80q is not a valid cluster name for certificates. "+
			"Rename the scenario using 1 to %d characters, only letters from a to z or A to Z, digits, and hyphens between them",
			name, maxConferenceBytes)
	}
	return nil
}

// checkCapital returns an error for an id that is empty or too long.
func checkCapital(id string) error {
	if id == "" || len(id) > maxCapitalBytes {
		return fmt.Errorf("identity: the id %.80q is %d bytes long; a capital id must be 1 to %d bytes",
			id, len(id), maxCapitalBytes)
	}
	return nil
}

// uriOf returns the URI for the certificate of a capital, such as parley://talks/kyiv.
func uriOf(conference, capital string) *url.URL {
	return &url.URL{Scheme: scheme, Host: conference, Path: "/" + capital, RawPath: "/" + url.PathEscape(capital)}
}

// namesOf returns the conference and the capital to which a certificate belongs. The certificate
// must have one URI, of the form parley://CONFERENCE/CAPITAL. namesOf does not verify the
// certificate.
func namesOf(cert *x509.Certificate) (conference, capital string, err error) {
	if len(cert.URIs) == 1 {
		u := cert.URIs[0]
		capital = strings.TrimPrefix(u.Path, "/")
		if u.String() == uriOf(u.Host, capital).String() && checkConference(u.Host) == nil && checkCapital(capital) == nil {
			return u.Host, capital, nil
		}
	}
	return "", "", fmt.Errorf("%w: it must have one URI, parley://CLUSTER/CAPITAL, but its URIs are %.200q. "+
		"Use the certificate that Parley issued for the capital", ErrNotACapital, cert.URIs)
}

// noticeTime is how much time a certificate has left when ExpiryNotice begins to warn.
const noticeTime = 30 * 24 * time.Hour

// ExpiryNotice returns a warning if the certificate of a capital has expired, or will expire within
// 30 days. The warning says how to renew the certificate. Otherwise ExpiryNotice returns "".
func ExpiryNotice(capital string, until, now time.Time) string {
	day := until.UTC().Format("2 January 2006")
	switch left := until.Sub(now); {
	case left > noticeTime:
		return ""
	case left <= 0:
		return fmt.Sprintf("%s's certificate expired on %s, and no node accepts it now; %s", capital, day, howToRenew(capital))
	}
	return fmt.Sprintf("%s's certificate expires on %s; %s", capital, day, howToRenew(capital))
}

// howToRenew says with which command a person renews the certificate of a capital.
func howToRenew(capital string) string {
	return "renew it on the machine that has the cluster's ca.key: " + advice.Command("rotate", "certificate", "--as", capital)
}
