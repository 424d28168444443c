package api

import (
	"strings"
	"testing"
)

func TestARefusalOfTermsShowsAShapeThatIsAccepted(t *testing.T) {
	for body, want := range map[string]string{
		`{"verb": "propose", "terms": {"buffer": "5 km"}}`:                              `"draft"`,
		`{"verb": "propose", "terms": ` + exampleTerms + `}`:                            `"draft"`,
		`{"verb": "propose", "draft": {"terms": {"buffer": "5 km"}}}`:                   `"draft"`,
		`{"verb": "propose", "draft": {"terms": [{"term": "buffer", "value": "far"}]}}`: `"draft"`,
		`{"verb": "amend", "terms": {"buffer": "5 km"}}`:                                `"set"`,
		`{"verb": "amend", "set": [{"buffer": "5 km"}]}`:                                `"set"`,
	} {
		_, shape, _ := strings.Cut(termsHint([]byte(body)), " as in ")
		var asked MoveRequest
		err := decodeStrict([]byte("{"+shape+"}"), &asked)
		if err != nil || !strings.HasPrefix(shape, want) {
			t.Errorf("for %s, the hint shows %q (%v); want a valid %s", body, shape, err, want)
		}
	}
}

func TestOtherMistakesGetNoHintAboutTerms(t *testing.T) {
	for _, body := range []string{``, `[]`, `{"verb": "say", "txet": ""}`, `{"plan": 1, "draft": {"terms": ` + exampleTerms + `}}`} {
		if hint := termsHint([]byte(body)); hint != "" {
			t.Errorf("%s gets the hint %q", body, hint)
		}
	}
}
