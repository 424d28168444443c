package host

import (
	"net/http"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
)

// identify returns the capital of a request's client. It refuses a certificate that has been replaced.
func identify(id *identity.Identity, r *http.Request) (capital string, err error) {
	if r.TLS == nil {
		return "", identity.ErrNoCertificate
	}
	if r.Method != http.MethodPost { // an open connection must not read what is recorded right after a rotation
		id.CheckFiles()
	}
	if capital, err = id.VerifyClient(*r.TLS); err != nil {
		return capital, err
	}
	return capital, id.CheckLatestOfClient(capital, *r.TLS)
}

// keepLatestCertificates makes the node refuse replaced certificates after a restart, too, even if their nodes are down.
func (h *Host) keepLatestCertificates(id *identity.Identity) {
	isReplaced := h.stores.Replaced
	mayWrite := func() bool { return h.atHome() && (isReplaced == nil || !isReplaced()) }
	id.KeepLatestIn(h.config.DataFolder(), mayWrite, func(err error) {
		h.log.Warn("cannot keep the other capitals' latest certificates, so a restart can forget that one was replaced; check the disk",
			zap.Error(err))
	})
}
