package connect

import "testing"

func TestExportedFolderNeedsNoFlag(t *testing.T) {
	exported, other := t.TempDir(), t.TempDir()
	t.Setenv("PARLEY_DATA", exported)
	if flag := DataFlag(exported); flag != "" {
		t.Errorf("the folder in PARLEY_DATA gets %q, want no flag", flag)
	}
	if DataFlag(other) == "" {
		t.Error("another folder gets no flag")
	}
}
