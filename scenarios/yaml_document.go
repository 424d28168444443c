package scenarios

// Document is a YAML text or a part of it, with aliases resolved and without quotes. It is for
// files that are not scenarios. They have the same limits, such as [MaxSize].
type Document struct {
	Kind  string      // "an empty value", "a word", "a list" or "a mapping"
	Text  string      // the text of a word
	Keys  []string    // the keys of a mapping
	Items []*Document // the items of a list, or the values of a mapping in the order of Keys
}

// documentKinds has the values of Document.Kind. Programs compare them, so they do not follow the wording of errors.
var documentKinds = [...]string{"an empty value", "a word", "a list", "a mapping"}

// ReadDocument reads a YAML text. The error is an [*Errors].
func ReadDocument(file string, src []byte) (d *Document, err error) {
	p := newParser(file)
	err = p.catch(func() { d = document(p.tree(src)) })
	return d, err
}

// document converts a node, and everything in it, into a [Document].
func document(n *node) *Document {
	d := &Document{Kind: documentKinds[n.kind], Text: n.text}
	for _, e := range n.entries {
		if d.Items = append(d.Items, document(e.value)); n.kind == mapping {
			d.Keys = append(d.Keys, e.key)
		}
	}
	return d
}

// ReadAnswers reads the file in which a student answers the questions of an exercise. The parameter
// questions has the ids of the questions. Each id must be a key in the file, with one word or text
// as its value. An empty answer is "". The error is an [*Errors].
func ReadAnswers(file string, src []byte, questions []string) (map[string]string, error) {
	answers := map[string]string{}
	_, err := readRespelled(file, src, func(p *parser, v value) {
		p.checkMapping(v, "an answers file", questions)
		for _, key := range questions {
			if answers[key] = readKey(v, key, p.text); v.kind == mapping && !v.has(key) {
				p.problem(Position{1, 1}, key, "", "missing answer to question %q; add a line with %q followed by your answer",
					key, key+":")
			}
		}
	})
	if err != nil {
		return nil, err
	}
	return answers, nil
}
