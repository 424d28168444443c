package connect

import "testing"

func TestExportedFolderNeedsNoFlag(t *testing.T) {
	exported, other := t.TempDir(), t.TempDir()
	t.Setenv("PARLEY_DATA", exported)
	if !IsDefault(exported) {
		t.Error("the folder in PARLEY_DATA needs a flag")
	}
	if IsDefault(other) {
		t.Error("another folder needs no flag")
	}
}
