package class

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/support/textfile"
)

// Limits and settings of the two servers that the method listen starts.
const (
	usualPort         = 7300                   // the port that a new class first tries to open for phones
	notesPerMinute    = 10                     // for one person
	requestsPerMinute = 300                    // for one person; the page can send a request for each value that a student tries
	connections       = 2048                   // how many connections the server for phones keeps open at the same time
	idleTime          = 15 * time.Second       // how long a connection to the server for phones can stay open between two requests
	mostPages         = 2 * mostPhones         // how many pages a student can have open at the same time; also how many pages for the projector one IP address can have open
	bodyBytes         = 16 << 10               // the largest body of a request
	bodyTime          = 10 * time.Second       // the longest time to read the body of a request, to answer a phone, or to send a message to a page
	streamPause       = 200 * time.Millisecond // the shortest time between two messages to a page
	heartbeat         = 5 * time.Second        // if nothing changes, a page gets a message after this time; after 12 s without a message, the page connects again
	cookieName        = "parley-seat"          // the cookie by which the server knows a phone
	cookieSeconds     = 30 * 24 * 3600         // how long a phone keeps its seat
)

// refused is the error of a request that was refused.
type refused struct {
	Status int    `json:"-"`               // the HTTP status
	Text   string `json:"error,omitempty"` // why the request was refused
	Ask    string `json:"ask,omitempty"`   // a question; if the answer is yes, the page repeats the request with this answer
}

func (e *refused) Error() string { return e.Text + e.Ask }

// refusef returns the error for a request that is refused. status is the HTTP status.
func refusef(status int, format string, args ...any) error {
	return &refused{Status: status, Text: fmt.Sprintf(format, args...)}
}

// request is a request of a page. The server sets id and sender, and the other fields come from the
// request's body. Each kind of request uses only some of them.
type request struct {
	id     string // a random id; if the page gets no answer and sends the request again, the id is the same: see state.storeIfNew
	sender string // the name of the student who sent the request; "" if the server does not know the phone; not used for requests of the lecturer
	place         // the room or the seat that somebody chooses or changes, if the request names one

	Code     string            `json:"code"`     // the code of the class, to join it
	Person   string            `json:"person"`   // who joins, gets the pen (the right to make moves for a seat), or is moved or removed
	Any      bool              `json:"any"`      // who joins wants the next free seat
	Number   int               `json:"number"`   // the number that a phone shows while it asks to join as somebody
	Answer   string            `json:"answer"`   // "yes", "if" (a condition), "no" or "abstain"
	Version  int               `json:"version"`  // the version of the text that the student has read
	Terms    []string          `json:"terms"`    // the ids of the terms because of which the answer is no
	Values   map[string]string `json:"values"`   // the values in a draft, a proposal or a condition, by term
	Sure     bool              `json:"sure"`     // the answer to a question of the server is yes
	To       string            `json:"to"`       // who gets a note (see Message.To) or news (see News.To)
	Text     string            `json:"text"`     // the text of a note or of news, or the address that the QR code shows
	On       bool              `json:"on"`       // from a student: they have a question; from the lecturer: students can send notes, or can join; about a phone that asks to join: it may
	Do       string            `json:"do"`       // what to do with the clock, a seat, a machine or a line; for example, "pause" stops the clock
	Seconds  int               `json:"seconds"`  // how many seconds longer the talk lasts; for news: how many seconds of the talk are left when it is sent, or 0 to send it now
	Capitals []string          `json:"capitals"` // the capital whose machine crashes or restarts, or the two capitals whose line is cut or healed
	Index    int               `json:"index"`    // which prepared news to send: its index in state.News
}

// requestFunc carries out a request.
type requestFunc func(ctx context.Context, q *request) error

// listen starts the two servers of a class: one for the lecturer on this computer, and one for
// phones. If the class continues, they have the same addresses as before, if possible. So pages
// that are still open connect again.
func (c *Class) listen(ctx context.Context) (err error) {
	host, port := "127.0.0.1", cmp.Or(c.options.Port, c.state.Port, usualPort)
	oldDesk := cmp.Or(c.state.Desk, c.options.deskAt) // read now, because requests can change the state once the servers run
	if c.options.Network {
		host = ""
	}
	if c.options.anyPort && c.state.Port == 0 {
		port = 0
	}
	if c.phones, err = net.Listen("tcp", fmt.Sprintf("%s:%d", host, port)); err != nil && c.options.Port != 0 {
		return inputf("cannot listen on port %d (choose another with --port): %v", port, err)
	} else if err != nil {
		c.phones, err = net.Listen("tcp", host+":0") // another program has the port
	}
	if err != nil {
		return fmt.Errorf("cannot open a port for phones: %w", err)
	}
	limits := api.DefaultLimits()
	limits.Connections, limits.IdleTimeout, limits.Grace = connections, idleTime, time.Second
	c.work.Go(func() {
		_ = api.Serve(ctx, c.phones, c.guardPhones(c.belowPath(c.phonePages(ctx))), limits, nil) // after an error, the lecturer's page still works
	})
	if c.desk, err = live.Local(ctx, c.deskPages(ctx), oldDesk); err != nil {
		return err
	}
	port = c.Port()
	return c.change(func(s *state) error {
		if s.Port != 0 && s.Port != port && c.options.Port == 0 {
			c.tell("The class address has changed because another program is using the old one. " +
				"Students must open the new address shown on the projector.")
		}
		s.Desk, s.Port = c.desk.Address, port
		return nil
	})
}

// Desk returns the address of the lecturer's page.
func (c *Class) Desk() string { return c.desk.Address + "desk" }

// guardPhones protects the pages for phones. It refuses POST requests that another web site sends,
// and requests to a host name that the class does not know.
func (c *Class) guardPhones(inner http.Handler) http.Handler {
	protection := http.NewCrossOriginProtection()
	if c.url != nil { // a proxy can replace the host of a request
		_ = protection.AddTrustedOrigin(c.origin()) // never fails for a scheme and a host
	}
	protection.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reply(w, nil, refusef(403, "This class does not accept requests from %.100q. If students use that address, "+
			"the teacher must pass it to --url when starting the class.", r.Header.Get("Origin")))
	}))
	inner = protection.Handler(inner)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(bodyTime)) // a stream sets its own deadlines
		h := w.Header()
		h.Set("Cache-Control", "no-store")
		h.Set("Referrer-Policy", "same-origin")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("X-Frame-Options", "DENY")
		if !c.knowsHost(r.Host) {
			c.refuseHost(w, r)
			return
		}
		inner.ServeHTTP(w, r)
	})
}

// phonePages returns the handler for the students' pages and the page on the wall.
func (c *Class) phonePages(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /{$}", web.Seat)
	mux.Handle("GET /{code}", web.Seat)
	mux.HandleFunc("GET /join/{code}", c.join)
	mux.HandleFunc("POST /sit", func(w http.ResponseWriter, r *http.Request) {
		c.carryOut(w, r, func(_ context.Context, q *request) error { return c.sit(w, r, q) })
	})
	mux.HandleFunc("GET /seat/events", func(w http.ResponseWriter, r *http.Request) { c.seatEvents(ctx, w, r) })
	// These requests always use the student's own seat, so no student can change another seat.
	c.accept(mux, "POST /seat/", map[string]requestFunc{"answer": c.answer, "propose": c.propose, "draft": c.draft, "note": c.note, "pen": c.pen, "hand": c.hand, "claim": c.answerClaim})
	c.wallPages(ctx, mux, c.url != nil)
	return mux
}

// deskPages returns the handler for the lecturer's pages, which open only on this computer.
func (c *Class) deskPages(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /desk", web.Desk)
	mux.HandleFunc("GET /desk/events", func(w http.ResponseWriter, r *http.Request) { c.stream(ctx, w, r, c.deskState) })
	c.accept(mux, "POST /desk/", c.deskRequests())
	mux.Handle("GET /after", web.After)
	mux.HandleFunc("GET /after/{file}", c.after)
	c.wallPages(ctx, mux, false)
	return mux
}

// accept makes the server carry out requests. If the prefix is "POST /seat/", the action with the
// key "answer" carries out the request POST /seat/answer.
func (c *Class) accept(mux *http.ServeMux, prefix string, actions map[string]requestFunc) {
	for path, do := range actions {
		mux.HandleFunc(prefix+path, func(w http.ResponseWriter, r *http.Request) { c.carryOut(w, r, do) })
	}
}

// carryOut reads the body of a request, and calls the function do with the request. It answers with
// {} or with an error.
func (c *Class) carryOut(w http.ResponseWriter, r *http.Request, do requestFunc) {
	q := &request{id: r.Header.Get("Parley"), sender: c.senderOf(r)}
	if q.id == "" || len(q.id) > 64 { // another web site cannot send this header
		reply(w, nil, refusef(403, "Missing or invalid \"Parley\" request header. Reload the class page and try again."))
		return
	}
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(bodyTime))
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, bodyBytes))
	if err == nil {
		err = textfile.Unmarshal(body, q)
	}
	if err != nil {
		err = refusef(400, "Invalid request: %v.", err)
	} else {
		err = do(r.Context(), q)
	}
	reply(w, struct{}{}, err)
}

// reply answers a request with a result or an error, as JSON.
func reply(w http.ResponseWriter, result any, err error) {
	w.Header().Set("Content-Type", "application/json")
	if err != nil {
		why := &refused{Status: http.StatusInternalServerError, Text: err.Error()}
		errors.As(err, &why)
		w.WriteHeader(why.Status)
		result = why
	}
	_ = json.NewEncoder(w).Encode(result) // an error means that the connection is lost
}

// keyOf returns the hash of the secret in a request's cookie, or "".
func keyOf(r *http.Request) string {
	cookie, err := r.Cookie(cookieName)
	if err != nil {
		return ""
	}
	return hashOf(cookie.Value)
}

// senderOf returns the name of the student to whom a request's cookie belongs, or "".
func (c *Class) senderOf(r *http.Request) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.state.withKey(keyOf(r)); p != nil {
		return p.Name
	}
	return ""
}

// hashOf returns the SHA-256 hash of a phone's secret. Only this hash is stored on the disk.
func hashOf(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// newKey sends a new secret to a phone, as a cookie. It returns the hash of the secret.
func (c *Class) newKey(w http.ResponseWriter, r *http.Request) string {
	secret := rand.Text()
	c.setCookie(w, r, cookieName, secret)
	return hashOf(secret)
}
