package editor

import (
	"fmt"

	"github.com/parley-sim/parley/node/support/textfile"
)

// encode answers the question "encode". The page edits UTF-8 with "\n". So that a saved file differs from the opened one
// only where it was changed, it gets its byte order mark and its line ends back.
func encode(q *question) (map[string][]byte, error) {
	opened, err := textfile.Decode(q.Bytes)
	if err != nil {
		return nil, fmt.Errorf("cannot read the original file: %w", err)
	}
	return map[string][]byte{"bytes": opened.Encode(q.Text)}, nil
}
