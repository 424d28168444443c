package console

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
)

// hasChecksum reports whether files of a kind end with a checksum, because people may edit them and other tools write them.
func (k Kind) hasChecksum() bool { return k == Page || k == JUnit }

// checksumOf returns the last line for a file. It is a comment in both HTML and XML.
func checksumOf(content []byte) []byte {
	return fmt.Appendf(nil, "<!-- parley sha256:%x -->\n", sha256.Sum256(content))
}

// withChecksum returns the bytes that are written to an output file.
func (e *Env) withChecksum(name string, content []byte) []byte {
	if o := e.outputAt(name); o == nil || !o.kind.hasChecksum() || len(content) == 0 {
		return content
	}
	return slices.Concat(content, checksumOf(content))
}

// isUnedited reports whether a file ends with the checksum of all that comes before.
func isUnedited(name string) bool {
	all, err := os.ReadFile(name)
	end := len(all) - len(checksumOf(nil))
	return err == nil && end > 0 && bytes.Equal(all[end:], checksumOf(all[:end]))
}
