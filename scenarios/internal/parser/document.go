package parser

import (
	"bytes"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// documentKinds has the kind of a document for each kind of node.
var documentKinds = [...]model.DocumentKind{model.DocumentEmpty, model.DocumentWord, model.DocumentList, model.DocumentMapping}

// ReadDocument reads a YAML text. The error is an [*model.Errors].
func ReadDocument(file string, src []byte) (d *model.Document, err error) {
	p := NewParser(file)
	err = p.Catch(func() { d = document(p.Tree(src)) })
	return d, err
}

// document converts a node, and everything in it, into a [model.Document].
func document(n *syntax.Node) *model.Document {
	d := &model.Document{Kind: documentKinds[n.Kind], Text: n.Text}
	for _, e := range n.Entries {
		if d.Items = append(d.Items, document(e.Value)); n.Kind == syntax.Mapping {
			d.Keys = append(d.Keys, e.Key)
		}
	}
	return d
}

// ReadAnswers reads the file in which a student answers the questions of an exercise. The parameter
// questions has the ids of the questions. Each id must be a key in the file, with one word or text
// as its value. An empty answer is "". The error is an [*model.Errors].
func ReadAnswers(file string, src []byte, questions []string) (map[string]string, error) {
	if len(bytes.TrimSpace(src)) == 0 { // the usual advice for an empty file is about scenarios
		const empty = `the file is empty; add a line such as "QUESTION: ANSWER" for each of these questions: %s`
		p := NewParser(file)
		return nil, p.Catch(func() { p.Stop(model.Position{Line: 1, Column: 1}, "", empty, strings.Join(questions, ", ")) })
	}
	answers := map[string]string{}
	_, err := ReadRespelled(file, src, func(p *Parser, v syntax.Value) {
		p.checkMapping(v, "an answers file", questions)
		for _, key := range questions {
			if answers[key] = syntax.ReadKey(v, key, p.Text); v.Kind == syntax.Mapping && !v.Has(key) {
				p.Problem(model.Position{Line: 1, Column: 1}, key, "", "missing answer to question %q; add a line with %q followed by your answer",
					key, key+":")
			}
		}
	})
	if err != nil {
		return nil, err
	}
	return answers, nil
}
