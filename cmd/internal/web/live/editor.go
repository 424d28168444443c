package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
)

// editorServer serves the page in which one scenario file is edited. It answers the page's questions,
// such as "how does the negotiation end?". It also saves the text, and tells the page when the file
// has changed.
type editorServer struct {
	file   string                               // the path of the scenario file
	engine *editor.Engine                       // answers the questions of the page
	page   func(w io.Writer, text string) error // writes the page with the text of the file
	seed   []byte                               // stands for the file until it exists; nil if it has existed from the start
	saving sync.Mutex                           // so that only one request at a time writes the file

	wasSeen atomic.Bool // the file has existed, so the seed no longer stands for it
}

// Edit starts a server for the page in which a scenario file is edited. The file must exist. The
// parameter "page" is a function that writes the page with the file's text.
func Edit(ctx context.Context, file string, engine *editor.Engine, page func(w io.Writer, text string) error) (*Server, error) {
	file, err := filepath.EvalSymlinks(file) // if the file is a symbolic link, the page edits the file to which the link points
	if err != nil {
		return nil, fmt.Errorf("the scenario cannot be edited: %w", err)
	}
	return (&editorServer{file: file, engine: engine, page: page}).start(ctx)
}

// EditCopy is like [Edit] for a file that does not exist yet. The page begins with the text src, and makes the file
// at the first change.
func EditCopy(ctx context.Context, file string, src []byte, engine *editor.Engine, page func(w io.Writer, text string) error) (*Server, error) {
	return (&editorServer{file: file, seed: src, engine: engine, page: page}).start(ctx)
}

func (e *editorServer) start(ctx context.Context) (*Server, error) {
	if _, err := e.read(); err != nil {
		return nil, fmt.Errorf("the scenario cannot be edited: %w", err)
	}
	return start(ctx, func(ctx context.Context, _ *sync.WaitGroup) (http.Handler, error) {
		mux := http.NewServeMux()
		mux.HandleFunc("GET /{$}", e.serve)
		mux.HandleFunc("GET /events", func(w http.ResponseWriter, r *http.Request) { e.follow(ctx, w, r) })
		mux.HandleFunc("POST /engine", func(w http.ResponseWriter, r *http.Request) { e.answer(ctx, w, r) })
		if manual := Manual(); manual != "" {
			mux.HandleFunc("GET /manual.html", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, manual) })
		}
		return mux, nil
	})
}

// Manual returns the path of the manual that an archive of Parley has beside the program, or "" if there is none.
// The server of [Edit] offers it as manual.html.
func Manual() string {
	program, err := os.Executable()
	manual := filepath.Join(filepath.Dir(program), "manual.html")
	if _, missing := os.Stat(manual); err != nil || missing != nil {
		return ""
	}
	return manual
}

// read returns the text of the file. The page always gets UTF-8 with "\n" as its line end, which is
// what its text field gives back. Otherwise it would save a file that nobody has changed.
func (e *editorServer) read() (string, error) {
	saved, err := e.open()
	if err != nil {
		return "", err
	}
	return saved.Text, nil
}

// open returns the text of the file, and how it was saved.
func (e *editorServer) open() (*textfile.File, error) {
	f, err := os.Open(e.file)
	if errors.Is(err, fs.ErrNotExist) && e.seed != nil && !e.wasSeen.Load() {
		return textfile.Decode(e.seed)
	} else if err != nil {
		return nil, err
	}
	e.wasSeen.Store(true)
	defer func() { _ = f.Close() }()
	src, err := io.ReadAll(io.LimitReader(f, scenarios.MaxSize+1))
	if err != nil {
		return nil, err
	} else if len(src) > scenarios.MaxSize {
		return nil, fmt.Errorf("%s is too large: a scenario can have at most %d bytes", e.file, scenarios.MaxSize)
	}
	saved, err := textfile.Decode(src)
	if err != nil && utf8.Valid(src) && !slices.Contains(src, 0) { // the page shows what is wrong with it, and it can be corrected there
		return &textfile.File{Text: string(src)}, nil
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", e.file, err)
	}
	return saved, nil
}

// serve sends the page with the text of the file.
func (e *editorServer) serve(w http.ResponseWriter, _ *http.Request) {
	text, err := e.read()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = e.page(w, text) // an error means that the browser has closed the connection, or that the server stops
}

// line is one line of the response to a request of the page. Lines with progress come first. The
// last line has the answer or an error.
type line struct {
	Progress any    `json:"progress,omitempty"`
	Answer   any    `json:"answer,omitempty"`
	Error    string `json:"error,omitempty"`
}

// answer carries out a request of the page: it saves or reads the file, or the engine answers a question.
func (e *editorServer) answer(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	var q struct {
		Name string          `json:"name"`
		Data json.RawMessage `json:"data"`
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	out, flush := json.NewEncoder(w), http.NewResponseController(w)
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, editor.MaxQuestion)).Decode(&q); err != nil {
		_ = out.Encode(line{Error: "The server cannot read the page's request: " + err.Error() + "."})
		return
	}
	asked, cancel := context.WithCancel(r.Context()) // when the page is closed, its questions end
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	var last line
	var err error
	switch q.Name {
	case "save":
		last.Answer, err = struct{}{}, e.save(q.Data)
	case "read": // the page asks again and again, since a browser keeps only six streams to a server
		text, failed := e.read()
		last.Answer, err = map[string]string{"text": text}, failed
		if errors.Is(failed, fs.ErrNotExist) {
			last.Answer, err = map[string]bool{"gone": true}, nil
		}
	default:
		last.Answer, err = e.engine.Ask(asked, q.Name, q.Data, func(part any) {
			_ = out.Encode(line{Progress: part}) // an error means that the connection is lost, which also ends the question
			_ = flush.Flush()
		})
	}
	if err != nil {
		last = line{Error: err.Error()}
	}
	_ = out.Encode(last)
}

// save writes a new text to the file, in UTF-8 and with the line ends that the file has.
// The page also sends the old text: the text that the file had
// when the page last read or saved it. If the file now has neither the old text nor the new one,
// the file has changed meanwhile, and save returns an error.
func (e *editorServer) save(data json.RawMessage) error {
	var q struct {
		Text   *string `json:"text"`
		Before *string `json:"before"`

		OrBefore *string `json:"orBefore"` // the text of a save whose answer a closing page cannot await
	}
	if err := json.Unmarshal(data, &q); err != nil || q.Text == nil || q.Before == nil {
		return errors.New("the file was not saved: the page did not send both the new text and the old text. Copy your text, " +
			"and reload the page")
	}
	if len(*q.Text) > scenarios.MaxSize {
		return fmt.Errorf("the file was not saved: it would be %d bytes, but a scenario can have at most %d",
			len(*q.Text), scenarios.MaxSize)
	}
	e.saving.Lock()
	defer e.saving.Unlock()
	now, err := e.open()
	unix := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace
	switch {
	case errors.Is(err, fs.ErrNotExist): // only the page still has the text, so the file is written again
		now = &textfile.File{}
	case err != nil:
		return fmt.Errorf("the file was not saved: %w", err)
	case now.Text == unix(*q.Text):
		return nil
	case q.OrBefore != nil && now.Text == unix(*q.OrBefore):
	case now.Text != unix(*q.Before):
		return errors.New("the file was not saved: it was changed elsewhere after this page loaded it. Copy your text, " +
			"and reload the page")
	}
	src := now.Encode(*q.Text)
	if len(src) > scenarios.MaxSize {
		return fmt.Errorf("the file was not saved: with its line endings it would have %d bytes, but a scenario can have at most %d", len(src), scenarios.MaxSize)
	}
	if err := replace(e.file, src); err != nil {
		return fmt.Errorf("the file was not saved: %w", err)
	}
	e.wasSeen.Store(true)
	return nil
}

// replace gives a file another text, and keeps its permissions. At each moment, the file has either
// the whole old text or the whole new text.
func replace(file string, text []byte) error {
	mode := fs.FileMode(0o644)
	if info, err := os.Stat(file); err == nil {
		mode = info.Mode().Perm()
		if isReadOnly(file, mode) {
			return errors.New("it is read-only. Make it writable, or copy your text into another file")
		}
	}
	return textfile.Replace(file, text, 0o600, func(f *os.File) error { return f.Chmod(mode) })
}

// isReadOnly reports whether a file is protected against writing, which does not stop a rename over it.
func isReadOnly(file string, mode fs.FileMode) bool {
	f, err := os.OpenFile(file, os.O_WRONLY, 0)
	if err == nil {
		_ = f.Close() // nothing was written
	}
	return errors.Is(err, fs.ErrPermission) || mode&0o222 == 0 // root can open any file
}

// filePause is how long follow waits before it reads the file again.
const filePause = 500 * time.Millisecond

// follow sends the text of the file to the browser: at once, and again after each change.
func (e *editorServer) follow(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	tick := time.NewTicker(filePause)
	defer tick.Stop()
	for sent := (*string)(nil); ; {
		if now, err := e.read(); err == nil && (sent == nil || now != *sent) {
			sent = &now
			data, err := json.Marshal(map[string]string{"text": now})
			if err == nil {
				_, err = fmt.Fprintf(w, "event: file\ndata: %s\n\n", data)
			}
			if errors.Join(err, http.NewResponseController(w).Flush()) != nil {
				return
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-r.Context().Done():
			return
		case <-tick.C:
		}
	}
}
