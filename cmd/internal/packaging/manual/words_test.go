package manual

import (
	"regexp"
	"strings"
	"testing"
)

// TestPagesSayClusterOrTalks allows the older word only in the name of a key, a field or a function, which cannot change.
func TestPagesSayClusterOrTalks(t *testing.T) {
	pages, err := readPages(project)
	if err != nil {
		t.Fatal(err)
	}
	key := regexp.MustCompile("`conference[`:]|`CreateConference`")
	for _, p := range pages.inOrder {
		for i, line := range strings.Split(string(p.source), "\n") {
			if strings.Contains(strings.ToLower(key.ReplaceAllString(line, "")), "conference") {
				t.Errorf(`%s:%d: say "cluster" of the nodes, and "talks" of the parties: %s`, p.Path, i+1, line)
			}
		}
	}
}
