package disk

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// checkedLog stores each log entry with a checksum, because bbolt has none. The checksum is at the
// end of the entry's field Extensions. GetLog verifies the checksum and returns the entry without
// it, so other capitals receive no checksum.
//
// Only the first release stored entries without a checksum, and it cannot open a later one's data. So such
// entries are valid only at the beginning of a log. checkEntries reads the log in order, and so finds the others.
type checkedLog struct {
	raft.LogStore
	firstChecked atomic.Uint64 // the lowest index at which GetLog has found a checksum, or 0
}

// checksumBytes is the size of a checksum.
const checksumBytes = 4

// castagnoli is the table for CRC-32C, the kind of checksum that is used here.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// checksum returns the checksum of an entry. The parameter "extensions" is the entry's field
// Extensions, but without the checksum that is stored at its end.
func checksum(l *raft.Log, extensions []byte) uint32 {
	var head [25]byte
	binary.BigEndian.PutUint64(head[:], l.Index)
	binary.BigEndian.PutUint64(head[8:], l.Term)
	head[16] = byte(l.Type)
	binary.BigEndian.PutUint64(head[17:], uint64(len(l.Data)))
	sum := crc32.Update(0, castagnoli, head[:])
	return crc32.Update(crc32.Update(sum, castagnoli, l.Data), castagnoli, extensions)
}

func (c *checkedLog) StoreLog(l *raft.Log) error { return c.StoreLogs([]*raft.Log{l}) }

func (c *checkedLog) StoreLogs(logs []*raft.Log) error {
	copies := make([]raft.Log, len(logs)) // Raft still uses the originals
	stored := make([]*raft.Log, len(logs))
	for i, l := range logs {
		copies[i] = *l
		copies[i].Extensions = binary.BigEndian.AppendUint32(slices.Clip(l.Extensions), checksum(l, l.Extensions))
		stored[i] = &copies[i]
	}
	return c.LogStore.StoreLogs(stored)
}

func (c *checkedLog) GetLog(index uint64, l *raft.Log) error {
	if err := c.LogStore.GetLog(index, l); err != nil {
		return err
	}
	at, firstChecked := len(l.Extensions)-checksumBytes, c.firstChecked.Load()
	switch {
	case l.Index != index:
		return fmt.Errorf("%w: the log has entry %d in place of entry %d", ErrDamaged, l.Index, index)
	case len(l.Extensions) == 0 && (firstChecked == 0 || index < firstChecked):
		return nil
	case len(l.Extensions) == 0:
		return fmt.Errorf("%w: entry %d has lost its checksum", ErrDamaged, index)
	case at < 0 || binary.BigEndian.Uint32(l.Extensions[at:]) != checksum(l, l.Extensions[:at]):
		return fmt.Errorf("%w: checksum mismatch in entry %d", ErrDamaged, index)
	}
	if firstChecked == 0 || index < firstChecked {
		c.firstChecked.Store(index)
	}
	if l.Extensions = l.Extensions[:at]; at == 0 {
		l.Extensions = nil
	}
	return nil
}
