package manual

import (
	"fmt"
	"io/fs"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
)

func TestRaftSettingsAreThoseOfACluster(t *testing.T) {
	page, err := fs.ReadFile(project, "docs/engineers/cluster-reference.md")
	if err != nil {
		t.Fatal(err)
	}
	setting := regexp.MustCompile("(?m)^\\| `([A-Z]\\w+)` \\| (.+?) \\|")
	rows := setting.FindAllStringSubmatch(string(page), -1)
	if len(rows) == 0 {
		t.Fatal("the page has no table of Raft's settings")
	}
	config := reflect.ValueOf(node.LiveConfig())
	separators := strings.NewReplacer(" ", "", ",", "")
	for _, row := range rows {
		name, got := row[1], separators.Replace(row[2])
		if duration, err := time.ParseDuration(got); err == nil {
			got = duration.String()
		}
		if want := fmt.Sprint(config.FieldByName(name)); got != want {
			t.Errorf("the page says that %s is %s, want %s", name, got, want)
		}
	}
}
