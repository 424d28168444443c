package browser

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/chromedp"
)

// heapSnapshot is the part of Chromium's format that gives the type and the size of each object.
type heapSnapshot struct {
	Snapshot struct {
		Meta struct {
			Fields []string `json:"node_fields"`
			Types  []any    `json:"node_types"` // for each field; that of the first is a list of names
		}
	}
	Nodes []int // the fields of all objects, one after the other
}

// Heap collects the page's garbage, and returns how many bytes its objects and elements still use. It leaves
// out compiled code, because the browser goes on to optimize a script for as long as that runs.
func (p *Tab) Heap() float64 {
	p.t.Helper()
	heap := p.snapshot()
	fields := heap.Snapshot.Meta.Fields
	code := slices.Index(heap.Snapshot.Meta.Types[0].([]any), any("code"))
	size, total := slices.Index(fields, "self_size"), 0
	for object := range slices.Chunk(heap.Nodes, len(fields)) {
		if object[0] != code {
			total += object[size]
		}
	}
	return float64(total)
}

func (p *Tab) snapshot() (heap heapSnapshot) {
	p.t.Helper()
	var text strings.Builder
	collect := func(e any) {
		if e, ok := e.(*heapprofiler.EventAddHeapSnapshotChunk); ok {
			p.mu.Lock()
			defer p.mu.Unlock()
			text.WriteString(e.Chunk)
		}
	}
	if err := chromedp.Listen(p.ctx, collect); err != nil {
		p.t.Fatal(err)
	}
	call(p, heapprofiler.TakeHeapSnapshot, heapprofiler.TakeHeapSnapshotParams{})
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := json.Unmarshal([]byte(text.String()), &heap); err != nil {
		p.t.Fatal(err)
	}
	return heap
}
