package lesson

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// readAnswers reads answers.yaml. Free text need not be YAML: people write colons, # and new lines.
// So it is cut out first, from its key up to the next key, without the lines that begin with "# ".
func readAnswers(l *exercises.Lesson, name string, src []byte) (map[string]string, error) {
	var all, marked []string
	for _, q := range l.Questions {
		if all = append(all, q.ID); !q.IsText() {
			marked = append(marked, q.ID)
		}
	}
	file, err := textfile.Decode(src)
	if err != nil || len(marked) == len(all) {
		return scenarios.ReadAnswers(name, src, all)
	}
	var rest strings.Builder
	written, in := map[string]string{}, "" // in: the free text that the line belongs to
	for line := range strings.Lines(strings.ReplaceAll(string(file.Text), "\r\n", "\n")) {
		if key, after, found := strings.Cut(line, ":"); found && slices.Contains(all, key) {
			if in = ""; !slices.Contains(marked, key) {
				in, line = key, after
			}
		}
		if in == "" || strings.HasPrefix(line, "# ") {
			rest.WriteString(line)
			continue
		}
		written[in] += line
		rest.WriteString("\n") // messages count lines
	}
	answers := map[string]string{}
	if len(marked) > 0 {
		if answers, err = scenarios.ReadAnswers(name, []byte(rest.String()), marked); err != nil {
			if whole, mistake := scenarios.ReadAnswers(name, src, all); mistake == nil { // YAML in another layout
				return whole, nil
			}
			return nil, err
		}
	}
	for id, text := range written {
		answers[id] = freeText(text)
	}
	return answers, nil
}

// freeText returns what a student has written after the key of a question.
func freeText(written string) string {
	written = strings.TrimSpace(written)
	if text, err := strconv.Unquote(written); err == nil && written[0] == '"' { // as the workbench writes it, at any length
		return text
	}
	if strings.IndexAny(written, `"'|>`) == 0 {
		if read, err := scenarios.ReadAnswers("", []byte("text: "+written+"\n"), []string{"text"}); err == nil {
			return strings.TrimSpace(read["text"])
		}
	}
	lines := strings.Split(strings.TrimPrefix(written, "|\n"), "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, "\n")
}
