package class

import (
	"cmp"
	"crypto/rand"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"time"
)

// allowance says how many wrong codes somebody can send at once, and after which time one more.
type allowance struct {
	most  time.Duration // a number
	pause time.Duration
}

// A wrong code counts for the browser, for its address, and for the proxy through which it came.
// Each allows less than the next. So one student cannot use up what a class behind one address has,
// and one address cannot use up what all have.
var (
	ofBrowser = allowance{10, 30 * time.Second}
	ofAddress = allowance{30, 12 * time.Second}
	ofProxy   = allowance{90, 6 * time.Second} // it also limits those who make up addresses
)

// guestCookie is the cookie by which the server knows a browser that has sent a wrong code.
const guestCookie = "parley-guest"

// checkCode checks the code of the class. If a sender has sent too many wrong codes, it refuses the
// right one, too: otherwise the answer would still tell which code is right. The caller holds c.mu.
func (c *Class) checkCode(w http.ResponseWriter, r *http.Request, code string) error {
	guest := rand.Text()
	if cookie, err := r.Cookie(guestCookie); err == nil && len(cookie.Value) == len(guest) {
		guest = cookie.Value
	}
	peer, _, _ := net.SplitHostPort(r.RemoteAddr)
	senders := map[string]allowance{"browser " + guest: ofBrowser}
	if from := forwardedFor(r); from != "" && c.url != nil {
		senders["address "+from], senders["proxy "+peer] = ofAddress, ofProxy
	} else {
		senders["address "+peer] = ofAddress
	}
	now := c.now()
	maps.DeleteFunc(c.forgiven, func(_ string, at time.Time) bool { return !at.After(now) })
	for sender, may := range senders {
		if cmp.Or(c.forgiven[sender], now).Sub(now) > (may.most-1)*may.pause {
			return refusef(429, "Too many wrong codes. Wait 30 seconds, then check the code on the projector.")
		}
	}
	if code == c.state.Code {
		return nil
	}
	for sender, may := range senders {
		c.forgiven[sender] = cmp.Or(c.forgiven[sender], now).Add(may.pause)
	}
	c.setCookie(w, r, guestCookie, guest)
	return refusef(404, "No class has this code. Check the code on the projector.")
}

// forwardedFor returns the address from which a proxy has got a request, or "". It is the last one
// in the header, since the sender can make up the others. For IPv6 it is the network, in which a
// sender can choose any address.
func forwardedFor(r *http.Request) string {
	all := strings.Join(r.Header.Values("X-Forwarded-For"), ",")
	last := strings.TrimSpace(all[strings.LastIndex(all, ",")+1:])
	if withPort, err := netip.ParseAddrPort(last); err == nil {
		last = withPort.Addr().String()
	}
	from, err := netip.ParseAddr(last)
	if err != nil {
		return ""
	}
	if from = from.Unmap(); from.Is6() {
		return netip.PrefixFrom(from, 64).Masked().String()
	}
	return from.String()
}
