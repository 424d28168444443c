package web_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestDoubleTap presses Send twice before the server has answered. Other words meanwhile, and the same words later, are new.
func TestDoubleTap(t *testing.T) {
	for page, address := range map[string]string{"/4271": "/seat/note", "/desk": "/desk/news"} {
		t.Run(address[1:], func(t *testing.T) {
			s := newFakeServer(t)
			var sent []any // guarded by s.mu
			s.setAnswer(func(_ string, body object) (int, object) {
				s.change("", func(object) { sent = append(sent, body["text"]) })
				return 200, object{}
			})
			p := openOnPhone(t, s, page)
			if page != "/desk" {
				click(p, "[data-tab=notes]")
			}
			for _, texts := range []string{`["Hello", "Hello"]`, `["Hello"]`, `["Later", "Other", "Other"]`} {
				browser.Eval[int](p, fmt.Sprintf(`{
					const field = document.querySelector("textarea");
					for (field.value of %s) field.form.querySelector("button.btn").click();
					0;
				}`, texts))
				p.Await(`document.querySelector("textarea").value === ""`)
			}
			s.awaitRequest(address, "Later")
			s.change("", func(object) {
				if len(sent) > 4 || !slices.Equal(sent[:2], []any{"Hello", "Hello"}) {
					t.Errorf("the page sent %v, want Hello twice, and Later and Other once", sent)
				}
			})
		})
	}
}

// TestNoResumingAfterTheEnd checks the teacher's pages when Parley has stopped. After the end, the same command starts another class.
func TestNoResumingAfterTheEnd(t *testing.T) {
	s := newFakeServer(t)
	p := browser.Open(t, s.URL+"/desk", 1440, 900, false)
	const stop = `(dispatchEvent(new Event("offline")), document.querySelector(".notice:not([hidden])").textContent)`
	p.Await(stop + `.includes("same command")`)
	s.change("", func(object) { s.end("desk") })
	p.Await(`document.body.innerText.includes("The class has ended")`)
	const pointsToFile = `((text) => text.includes("discussion.html") && !/resum|same command/.test(text))`
	if !browser.Eval[bool](p, pointsToFile+"("+stop+")") {
		t.Errorf("the console says %q, want only where the discussion is", browser.Eval[string](p, stop))
	}

	alone := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/after" {
			panic(http.ErrAbortHandler)
		}
		web.After.ServeHTTP(w, r)
	}))
	t.Cleanup(alone.Close)
	p = browser.Open(t, alone.URL+"/after", 1440, 900, false)
	if !browser.Eval[bool](p, pointsToFile+`(document.body.innerText)`) {
		t.Errorf("the discussion says %q, want only where its file is", browser.Eval[string](p, `document.body.innerText`))
	}
}
