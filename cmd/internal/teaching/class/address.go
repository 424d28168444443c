package class

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"unicode"

	qr "github.com/piglig/go-qr"
	"golang.org/x/net/idna"
)

// parseURL reads [Options.URL]. It returns nil for "". The path of the result ends with a slash.
func parseURL(address string) (*url.URL, error) {
	if address == "" {
		return nil, nil
	}
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || u.User != nil || strings.ContainsAny(address, "?#") || len(address) > 200 {
		return nil, inputf("invalid --url %.80q: expected the address that students open, "+
			"such as https://class.example.org or http://example.org:8080/parley", address)
	}
	// Browsers send the host in small ASCII letters, and without the usual port.
	if name := u.Hostname(); strings.ContainsFunc(name, func(r rune) bool { return r > unicode.MaxASCII }) {
		ascii, err := idna.Lookup.ToASCII(name)
		if err != nil {
			return nil, inputf("invalid host name %.80q in --url (%v); copy the address from a browser", name, err)
		}
		u.Host = ascii + strings.TrimPrefix(u.Host, name)
	}
	host := strings.TrimSuffix(strings.ToLower(u.Host), map[string]string{"http": ":80", "https": ":443"}[u.Scheme])
	return &url.URL{Scheme: u.Scheme, Host: host, Path: strings.TrimSuffix(u.Path, "/") + "/"}, nil
}

// origin returns the scheme and the host of [Options.URL], or "" if there is none.
func (c *Class) origin() string {
	if c.url == nil {
		return ""
	}
	return c.url.Scheme + "://" + c.url.Host
}

// knowsHost reports whether a request may name this host. A web site could make its own host name
// lead to this computer, so the only names are localhost and that of [Options.URL].
func (c *Class) knowsHost(hostPort string) bool {
	host := strings.ToLower((&url.URL{Host: hostPort}).Hostname())
	_, err := netip.ParseAddr(host)
	return err == nil || host == "localhost" || c.url != nil && host == c.url.Hostname()
}

// refuseHost answers a request to a host that the class does not know. It says how to let it in.
func (c *Class) refuseHost(w http.ResponseWriter, r *http.Request) {
	cure := "restart the class with --url set to the address that students open"
	if c.url != nil {
		cure = fmt.Sprintf(`configure the proxy to send the header "Host: %s" or "Host: localhost", or correct --url`, c.url.Host)
	}
	http.Error(w, fmt.Sprintf("This class is not available at host %.100q.\nStudents: "+
		"type the address shown on the projector.\nTeacher: if this request came through a proxy or tunnel, %s.", r.Host, cure),
		http.StatusMisdirectedRequest)
}

// setCookie sends a cookie to a phone. It is only for the class's own path, since a proxy can have
// other sites at the same host.
func (c *Class) setCookie(w http.ResponseWriter, r *http.Request, name, value string) {
	cookie := &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: cookieSeconds, HttpOnly: true, SameSite: http.SameSiteStrictMode}
	if c.url != nil && c.cameByURL(r) {
		cookie.Path, cookie.Secure = cmp.Or(strings.TrimSuffix(c.url.EscapedPath(), "/"), "/"), c.url.Scheme == "https" && r.Header.Get("Origin") == c.origin()
	} else if c.url != nil && r.Method == http.MethodPost {
		cookie.Path = "" // the browser takes the folder of /sit, wherever a proxy has put it
	}
	http.SetCookie(w, cookie)
}

// cameByURL reports whether a browser has opened the page at [Options.URL], and not in the room's
// network. A proxy can replace the host and the path, but not these two headers.
func (c *Class) cameByURL(r *http.Request) bool {
	return r.Header.Get("Origin") == c.origin() || strings.HasPrefix(r.Referer(), c.origin()+"/") || c.url.Path != "/" && strings.HasPrefix(r.RequestURI, c.url.EscapedPath())
}

// belowPath serves the pages also below the path of [Options.URL], for a proxy that passes this
// path on.
func (c *Class) belowPath(pages http.Handler) http.Handler {
	if c.url == nil || c.url.Path == "/" {
		return pages
	}
	prefix := strings.TrimSuffix(c.url.Path, "/")
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == prefix: // the pages use relative addresses
			http.Redirect(w, r, c.url.EscapedPath(), http.StatusFound)
		case strings.HasPrefix(r.URL.Path, c.url.Path):
			http.StripPrefix(prefix, pages).ServeHTTP(w, r)
		default:
			pages.ServeHTTP(w, r)
		}
	})
}

// Port returns the port of the students' pages, to which a proxy must pass requests on.
func (c *Class) Port() int { return c.phones.Addr().(*net.TCPAddr).Port }

// addresses returns the addresses at which phones can reach this computer, the best one first:
// [Options.URL], and IP addresses with their port. If there are none, it returns an address that
// works only on this computer. The caller holds c.mu.
func (c *Class) addresses() (all []string) {
	if c.url != nil {
		host := c.url.Host
		if name, err := idna.Display.ToUnicode(c.url.Hostname()); err == nil && strings.Contains(host, "xn--") { // as people write it
			host = name + strings.TrimPrefix(host, c.url.Hostname())
		}
		all = append(all, c.url.Scheme+"://"+host+strings.TrimSuffix(c.url.EscapedPath(), "/"))
	}
	if c.options.Network {
		interfaces, _ := net.Interfaces() // if none is found, only this computer can join
		for _, ip := range reachable(interfaces, (*net.Interface).Addrs) {
			all = append(all, fmt.Sprintf("%s:%d", ip, c.Port()))
		}
	}
	if len(all) == 0 {
		return []string{fmt.Sprint("127.0.0.1:", c.Port())}
	}
	return all
}

// reachable returns the IPv4 addresses of the interfaces that are up and connected. Those of
// tunnels such as a VPN come last, since the phones in the room are seldom in them.
func reachable(interfaces []net.Interface, addrs func(*net.Interface) ([]net.Addr, error)) []netip.Addr {
	var local, tunnels []netip.Addr
	for _, x := range interfaces {
		if x.Flags&net.FlagUp == 0 || x.Flags&net.FlagRunning == 0 {
			continue
		}
		found, _ := addrs(&x) // an interface that has just gone has no addresses
		for _, a := range found {
			switch p, err := netip.ParsePrefix(a.String()); {
			case err != nil || !p.Addr().Is4() || p.Addr().IsLoopback() || p.Addr().IsLinkLocalUnicast():
			case x.Flags&net.FlagPointToPoint != 0:
				tunnels = append(tunnels, p.Addr())
			default:
				local = append(local, p.Addr())
			}
		}
	}
	return append(local, tunnels...)
}

// invitation returns the address that students open, and a QR code with the address and the code of
// the class. The caller holds c.mu.
func (c *Class) invitation() (address string, code *qr.QrCode) {
	all := c.addresses()
	chosen := max(0, slices.Index(all, c.state.Address))
	// With capital letters only, the QR code is smaller. Phones open the same page: an IP address has
	// no letters, and browsers also accept "HTTP".
	link := "HTTP://" + all[chosen]
	if c.url != nil && chosen == 0 {
		link = strings.TrimSuffix(c.url.String(), "/")
	}
	code, _ = qr.EncodeText(link+"/"+c.state.Code, qr.Medium) // never fails for a short text
	return all[chosen], code
}
