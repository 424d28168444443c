package scenarios

import (
	"slices"
	"testing"
)

func TestDocumentKindsStayAsDocumented(t *testing.T) {
	d, err := ReadDocument("-", []byte("a:\nb: word\nc: [1]\nd: {e: 1}\n"))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, item := range d.Items {
		got = append(got, item.Kind)
	}
	if want := []string{"an empty value", "a word", "a list", "a mapping"}; !slices.Equal(got, want) {
		t.Errorf("got the kinds %q, want %q", got, want)
	}
}
