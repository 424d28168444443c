package identity

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/internal/undertest"
)

// handshake does a TLS handshake. It returns the state of the server, and the error of each side.
func handshake(t testing.TB, server, client *tls.Config) (state tls.ConnectionState, serverErr, clientErr error) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	b, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	a, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _, _, _ = a.Close(), b.Close(), l.Close() }()
	_ = a.SetDeadline(time.Now().Add(undertest.Patience))
	_ = b.SetDeadline(time.Now().Add(undertest.Patience))
	s, c := tls.Server(a, server), tls.Client(b, client)
	done := make(chan error, 1)
	go func() {
		err := c.Handshake()
		if err == nil {
			_, err = c.Read(make([]byte, 1)) // fails if the server has refused the client
		} else {
			_ = b.Close()
		}
		done <- err
	}()
	if serverErr = s.Handshake(); serverErr == nil {
		_, serverErr = s.Write([]byte{1})
	}
	if serverErr != nil {
		_ = a.Close()
	}
	return s.ConnectionState(), serverErr, <-done
}

func TestHandshakes(t *testing.T) {
	truce, other, sameName := testAuthority(t, "truce"), testAuthority(t, "other"), testAuthority(t, "truce")
	hour := ValidFor(time.Hour)
	past := Validity{time.Now().Add(-2 * time.Hour), time.Now().Add(-time.Hour)}
	future := Validity{time.Now().Add(time.Hour), time.Now().Add(2 * time.Hour)}
	kyiv := testIdentity(t, testCapital(t, truce, "kyiv", hour))

	client := func(a *Authority, id string, v Validity) *tls.Config {
		c := testIdentity(t, testCapital(t, a, id, v)).Client("")
		c.VerifyConnection = nil // only the server checks the certificates
		return c
	}
	noCertificate := client(truce, "moscow", hour)
	noCertificate.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &tls.Certificate{}, nil }
	authorityCertificate := client(truce, "moscow", hour)
	authorityCertificate.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		return &tls.Certificate{Certificate: [][]byte{truce.cert.Raw}, PrivateKey: truce.key.Signer()}, nil
	}
	tls12 := client(truce, "moscow", hour)
	tls12.MinVersion, tls12.MaxVersion = tls.VersionTLS12, tls.VersionTLS12
	for _, c := range []struct {
		name    string
		client  *tls.Config
		want    error
		message string
	}{
		{"valid", client(truce, "moscow", hour), nil, ""},
		{"expired", client(truce, "moscow", past), ErrExpired, "moscow's certificate was valid until " + formatTime(past.Until)},
		{"not valid yet", client(truce, "moscow", future), ErrNotYetValid, "moscow's certificate is valid from " + formatTime(future.From)},
		{"of another cluster", client(other, "moscow", hour), ErrOtherConference, "moscow of cluster other; this is cluster truce"},
		{"of another authority with the same name", client(sameName, "moscow", hour), ErrOtherAuthority, "names capital moscow of cluster truce"},
		{"expired and of another authority", client(sameName, "moscow", past), ErrOtherAuthority, "moscow"},
		{"without a certificate", noCertificate, ErrNoCertificate, ""},
		{"with the authority's certificate", authorityCertificate, ErrNotACapital, "it must have one URI"},
		{"TLS 1.2", tls12, errors.New("tls: client offered only unsupported versions"), ""},
	} {
		state, serverErr, clientErr := handshake(t, kyiv.Server(), c.client)
		if c.want == nil {
			conf, id, err := PeerOf(state)
			if serverErr != nil || clientErr != nil || conf != "truce" || id != "moscow" || err != nil {
				t.Errorf("%s: server error %v, client error %v; PeerOf returned %s of %s and the error %v; want moscow of truce and no errors", c.name, serverErr, clientErr, id, conf, err)
			}
			continue
		}
		if !errors.Is(serverErr, c.want) && !strings.Contains(fmt.Sprint(serverErr), c.want.Error()) ||
			!strings.Contains(fmt.Sprint(serverErr), c.message) || clientErr == nil {
			t.Errorf("%s: server error %v, client error %v; want %v with %q at the server, and an error at the client", c.name, serverErr, clientErr, c.want, c.message)
		}
	}

	for _, c := range []struct {
		name   string
		server *Capital
		to     string
		want   error
	}{
		{"the server is the expected capital", testCapital(t, truce, "moscow", hour), "moscow", nil},
		{"the client accepts any capital", testCapital(t, truce, "moscow", hour), "", nil},
		{"the server is another capital", testCapital(t, truce, "moscow", hour), "london", ErrOtherCapital},
		{"the server's certificate has expired", testCapital(t, truce, "moscow", past), "moscow", ErrExpired},
		{"the server is of another cluster", testCapital(t, other, "moscow", hour), "moscow", ErrOtherConference},
		{"the server's certificate is of another authority", testCapital(t, sameName, "moscow", hour), "moscow", ErrOtherAuthority},
	} {
		server := testIdentity(t, c.server).Server()
		server.VerifyConnection = nil
		if _, _, clientErr := handshake(t, server, kyiv.Client(c.to)); !errors.Is(clientErr, c.want) {
			t.Errorf("%s: client error %v, want %v", c.name, clientErr, c.want)
		}
	}
	server := testIdentity(t, testCapital(t, truce, "moscow", hour)).Server()
	server.ClientAuth, server.VerifyConnection = tls.NoClientCert, nil
	config := &tls.Config{InsecureSkipVerify: true, VerifyConnection: func(tls.ConnectionState) error {
		_, err := kyiv.VerifyServer(tls.ConnectionState{})
		return err
	}}
	if _, _, err := handshake(t, server, config); !errors.Is(err, ErrNoCertificate) {
		t.Errorf("VerifyServer without a certificate: error %v, want %v", err, ErrNoCertificate)
	}
}

func TestCheck(t *testing.T) {
	a := testAuthority(t, "truce")
	c := testCapital(t, a, "kyiv", ValidFor(time.Hour))
	template := *c.Certificate
	template.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageCodeSigning}
	der, err := x509.CreateCertificate(rand.Reader, &template, a.cert, c.Key.Signer().Public(), a.key.Signer())
	if err != nil {
		t.Fatal(err)
	}
	c.Certificate, _ = x509.ParseCertificate(der)
	if err := testIdentity(t, c).Check(); !errors.Is(err, ErrNotACapital) {
		t.Errorf("Check with a certificate that signs code = %v, want %v", err, ErrNotACapital)
	}
	if err := testIdentity(t, testCapital(t, a, "kyiv", Validity{time.Unix(0, 0), time.Unix(1, 0)})).Check(); !errors.Is(err, ErrExpired) {
		t.Errorf("Check with an expired certificate = %v, want %v", err, ErrExpired)
	}
	if err := testIdentity(t, testCapital(t, a, "kyiv", ValidFor(time.Hour))).Check(); err != nil {
		t.Error("Check with a valid certificate:", err)
	}
}
