package disk

import (
	"encoding/binary"
	"hash/crc32"
	"os"
	"path/filepath"
	"sync"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/system"
)

// The file of the commitNote has a log index, a Raft term and their CRC-32, all big-endian.
const (
	committedFile = "committed"
	noteFields    = 16 // the number of bytes before the checksum
)

// commitNote implements storage.CommitNote with a plain write. A commit of bbolt would wait for the disk twice.
type commitNote struct {
	data *ownFile
	file *os.File // nil if the note is only read

	mu              sync.Mutex // protects the fields below, and the file's content
	index, raftTerm uint64
	raised          bool // false while the position is from before the start
}

// openCommitNote reads the note in a data folder. A missing or damaged note counts as empty.
func openCommitNote(dir string, data *ownFile, logger *zap.Logger, readOnly bool) *commitNote {
	path, n := filepath.Join(dir, committedFile), &commitNote{data: data}
	b, _ := os.ReadFile(path)
	if len(b) == noteFields+crc32.Size && crc32.ChecksumIEEE(b[:noteFields]) == binary.BigEndian.Uint32(b[noteFields:]) {
		n.index, n.raftTerm = binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:])
	}
	if readOnly {
		return n
	}
	var err error
	if n.file, err = os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600); err != nil {
		logger.Warn("cannot open the file that notes the latest committed entry; check the disk", zap.Error(err))
		return n
	}
	system.OwnLike(n.file, dir)
	return n
}

func (n *commitNote) Position() (index, raftTerm uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.index, n.raftTerm
}

func (n *commitNote) Raise(index, raftTerm uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	isOld := n.raised && index <= n.index
	if isOld || n.file == nil || n.data.overwritten.Load() {
		return
	}
	n.index, n.raftTerm, n.raised = index, raftTerm, true
	b := make([]byte, 0, noteFields+crc32.Size)
	b = binary.BigEndian.AppendUint64(b, index)
	b = binary.BigEndian.AppendUint64(b, raftTerm)
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
	_, _ = n.file.WriteAt(b, 0) // the entry is committed whatever happens here, and the log's writes report a failing disk
}

func (n *commitNote) close() error {
	if n.file == nil {
		return nil
	}
	return n.file.Close()
}
