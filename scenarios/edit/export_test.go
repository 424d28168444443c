package edit

func (l *Places) Text() string { return l.text }

func (l *Places) WrittenPath(path []string) []string { return l.writtenPath(path) }

func (l *Places) EditedAfterDeclaration(edits []Edit) (string, error) {
	return l.editedAfterDeclaration(edits)
}
