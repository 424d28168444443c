package class

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"
)

// pollTime is how long a page that polls counts as open after its last request. It asks every
// second.
const pollTime = 6 * time.Second

// stream calls the function state, and sends its result to a page. It does so again after each
// change in the class. It ends when ctx or the request ends, or when the function returns nil.
//
// Some tunnels hold back an answer until it has ended. Then the page polls: it asks with ?once, and
// gets one state.
func (c *Class) stream(ctx context.Context, w http.ResponseWriter, r *http.Request, state func() any) {
	asked, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	w.Header().Set("Content-Type", "text/event-stream")
	once := r.URL.Query().Has("once")
	if once {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	}
	w.Header().Set("X-Accel-Buffering", "no") // otherwise nginx holds the messages back
	out := http.NewResponseController(w)
	for sent := []byte(nil); asked.Err() == nil; {
		changed, now := *c.changed.Load(), state()
		if now == nil {
			return
		}
		data, err := json.Marshal(now)
		message := fmt.Appendf(nil, "event: state\ndata: %s\n\n", data)
		if bytes.Equal(message, sent) {
			message = []byte(": still here\n\n")
		} else {
			sent = message
		}
		_ = out.SetWriteDeadline(time.Now().Add(bodyTime))
		if _, failed := w.Write(message); errors.Join(err, failed, out.Flush()) != nil || once {
			return
		}
		time.Sleep(streamPause)
		select {
		case <-changed:
		case <-time.After(heartbeat):
		case <-asked.Done():
		}
	}
}

// streamTo calls stream for the page of a student or for the wall. The parameter "reader" is, for
// example, "seat Mina" or, for the wall, "wall 10.0.0.5". If a reader has more than most
// streams, streamTo ends the oldest one. A phone that has lost its connection can leave an old stream open.
func (c *Class) streamTo(ctx context.Context, w http.ResponseWriter, r *http.Request, reader string, most int, state func() any) {
	if r.URL.Query().Has("once") {
		c.mu.Lock()
		now := c.now()
		maps.DeleteFunc(c.polled, func(_ string, at time.Time) bool { return now.Sub(at) >= pollTime })
		_, known := c.polled[reader]
		c.polled[reader] = now
		c.mu.Unlock()
		if !known {
			c.wake()
		}
		c.stream(ctx, w, r, state)
		return
	}
	asked, end := context.WithCancel(r.Context())
	defer end()
	c.mu.Lock()
	c.pages[reader] = append(c.pages[reader], &end)
	if all := c.pages[reader]; len(all) > most {
		(*all[0])()
	}
	c.mu.Unlock()
	c.wake() // the lecturer's page shows who has a page open
	c.stream(ctx, w, r.WithContext(asked), state)
	c.mu.Lock()
	c.pages[reader] = slices.DeleteFunc(c.pages[reader], func(p *context.CancelFunc) bool { return p == &end })
	if len(c.pages[reader]) == 0 {
		delete(c.pages, reader)
	}
	c.mu.Unlock()
	c.wake()
}

// online reports whether a student has a page open. The caller holds c.mu.
func (c *Class) online(name string) bool {
	return len(c.pages["seat "+name]) > 0 || c.now().Sub(c.polled["seat "+name]) < pollTime
}
