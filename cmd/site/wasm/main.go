//go:build js && wasm

// The program wasm is the engine of the workbench for a browser. It gives the page this
// function, which asks the engine a question:
//
//	parleyAsk(name, data, onProgress, onAnswer)
//
// Then the program calls the page's function parleyReady. A question has a name, such as "run", and
// data: see the method Ask of editor.Engine. onProgress can be called several times, each time
// with a part of the answer. onAnswer is called once, with the whole answer. The data and all
// answers are JSON texts. If there is an error, the answer is {"error": "..."}.
package main

import (
	"context"
	"encoding/json"
	"runtime/debug"
	"syscall/js"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/sim/bubble"
)

func main() {
	bubble.EnableSeed()
	debug.SetGCPercent(400) // the collector has no thread of its own here, so each of its runs delays an answer
	engine := editor.New(editor.LocalPlayer(), page.Film)
	js.Global().Set("parleyAsk", js.FuncOf(func(_ js.Value, args []js.Value) any {
		name, data, onProgress, onAnswer := args[0].String(), args[1].String(), args[2], args[3]
		go func() { // a callback from JavaScript must not wait
			paused := time.Now()
			answer, err := engine.Ask(context.Background(), name, json.RawMessage(data), func(part any) {
				onProgress.Invoke(toJSON(part))
				if time.Since(paused) > 15*time.Millisecond { // a pause can take 4 ms
					// Lets JavaScript run, so that the page can ask another question. A shorter pause can be
					// over before Go has left its scheduler.
					time.Sleep(time.Millisecond)
					paused = time.Now()
				}
			})
			if err != nil {
				answer = map[string]string{"error": err.Error()}
			}
			onAnswer.Invoke(toJSON(answer))
		}()
		return nil
	}))
	js.Global().Call("parleyReady")
	select {}
}

// toJSON writes a value as JSON.
func toJSON(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		return `{"error":"internal error: cannot encode the response as JSON. ` +
			`Please report it: see “Report a bug” in Parley's CONTRIBUTING.md"}`
	}
	return string(b)
}
