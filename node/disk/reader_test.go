package disk

import (
	"testing"
	"time"
)

func TestOpenWaitsForAReader(t *testing.T) {
	if testing.Short() {
		t.Skip("the reader must outlast lockTimeout")
	}
	t.Parallel()
	dir := t.TempDir()
	first, err := Open(dir, nil)
	if err == nil {
		err = first.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	reader, err := Inspect(dir)
	if err != nil {
		t.Fatal(err)
	}
	time.AfterFunc(2*lockTimeout, func() { _ = reader.Close() })
	second, err := Open(dir, nil)
	if err == nil {
		err = second.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
}
