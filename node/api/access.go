package api

import (
	"context"
	"net/http"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// checkMember refuses the certificate of an expelled capital. That capital keeps its own interface,
// which has no later moves, so that it can read and save what it had.
func (s *server) checkMember(rt route, r *request) error {
	if r.client == s.capital.ID() && rt.access != anyMember {
		return nil
	}
	expelled := false
	look := func(state *terms.State) { expelled = state.IsExpelled(r.client) }
	if _, err := s.capital.Read(context.Background(), node.Local, look); err != nil {
		_, _ = s.capital.ReadExclusive(context.Background(), node.Local, look) // this works after a fork, too
	}
	if expelled {
		return problem(http.StatusForbidden, CodeClientExpelled, "%s has been expelled from the talks, "+
			"so its certificate is no longer accepted. It can still read what its own node has already received", r.client)
	}
	return nil
}

// checkAgain returns an error if a request that was allowed would now be refused.
func (s *server) checkAgain(rt route, r *request) error {
	if _, err := s.opt.Identify(r.Request); err != nil {
		return err
	}
	return s.checkMember(rt, r)
}

// recheckInterval is the time between two checks of the certificate of an open stream.
const recheckInterval = time.Second

// endWithAccess ends the context of a request when its certificate would no longer be accepted: it
// has expired or was replaced, its authority is no longer trusted, or its capital was expelled. Call the returned
// function when the request has ended.
func (s *server) endWithAccess(rt route, r *request) (stop func()) {
	ctx, cancel := context.WithCancel(r.Context())
	r.Request = r.WithContext(ctx)
	opened, done := *r, make(chan struct{}) // the handler may change r
	go func() {
		defer close(done)
		tick := time.NewTicker(recheckInterval)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
			if err := s.checkAgain(rt, &opened); err != nil {
				s.opt.Logger.Info("closed a stream because its certificate is no longer accepted",
					zap.String("client", opened.client), zap.Error(err))
				cancel()
			}
		}
	}()
	return func() {
		cancel()
		<-done
	}
}
