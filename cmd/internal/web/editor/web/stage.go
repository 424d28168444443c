package web

import "io"

// WriteStage writes a page that has only the stage. It sends each click to the server that it came from.
func WriteStage(w io.Writer) error {
	return (&Page{Opening: map[string]bool{"onlyStage": true}}).Write(w)
}
