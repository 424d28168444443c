package lesson

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/text"
)

// Marking says how the work of a class is graded.
type Marking struct {
	Player func(*exercises.Lesson) Player // returns the player for the work in an exercise

	// Originals are a teacher's own exercises. They replace the copies in the students' work, which a
	// student can change. Of several versions of one exercise, the one that the student had counts, or
	// else the first.
	Originals []*exercises.Lesson

	// Programs says that the players run programs. Work from a zip or a download is then written to a
	// temporary folder.
	Programs bool

	// StudentsAt is the level of the students' directories below each path: 0 for the path itself, 1 for class/ana,
	// and 2 for class/section/ana. A zip counts as a directory. With nil, each entry of a class's directory is one
	// student, a zip's sole top directory is skipped, and an entry that could be several students is an error.
	StudentsAt *int
}

// level returns StudentsAt, or 0 without it.
func (m Marking) level() int { return *cmp.Or(m.StudentsAt, new(0)) }

// marker is one call of [Marking.GradeAll].
type marker struct {
	Marking
	ctx     context.Context
	all     []Summary
	senders []sender           // in the order in which they were found
	sent    map[sender][]entry // their files, with the paths that they gave them
	where   map[sender]string  // the folder or first file of each
	zips    []*os.File         // open until all is graded
	strays  []stray
	skipped []string // the paths that were taken for the teacher's own

	wrapsZip map[string]bool // the absolute paths of the sole top directories of the named zips
}

// GradeAll grades all that a class has handed in below some paths: directories of exercises, saved files, the same
// in zips, and downloads of Moodle and Canvas, zipped or not. A student in a download has one summary for
// each exercise, or else one with the reason why there is none. Elsewhere, each copy of an exercise has a summary,
// and so has each hand-in that cannot be read. The error is that of the context, or says that StudentsAt is negative
// or that the layout leaves open whose work something is.
func (m Marking) GradeAll(ctx context.Context, paths []string) ([]Summary, error) {
	if m.level() < 0 {
		return nil, inputf("--students-at must not be negative (got %d); use 0 for one student, 1 for class/ana, or 2 for class/section/ana", m.level())
	}
	k := &marker{Marking: m, ctx: ctx, sent: map[sender][]entry{}, where: map[sender]string{}, wrapsZip: map[string]bool{}}
	defer func() {
		for _, f := range k.zips {
			_ = f.Close() // it was only read
		}
	}()
	for _, top := range paths {
		k.gradePath(top)
	}
	if err := cmp.Or(ctx.Err(), k.nameOwners()); err != nil {
		return nil, err
	}
	outside := len(k.all) // of downloads
	k.gradeSenders()
	tellNamesakesApart(k.all)
	noteCopies(k.all[:outside])
	if k.StudentsAt != nil { // otherwise a student's own copy could be taken for a classmate's
		noteSameWork(k.all[:outside])
	}
	noteSameWork(k.all[outside:])
	for i := range k.all {
		k.all[i].skipped = k.skipped
	}
	return k.all, ctx.Err()
}

// add gives a file to the student whom a platform names in the path below a folder, if it names one.
func (k *marker) add(folder string, e entry) bool {
	who, own, ok := senderOf(strings.TrimPrefix(e.path, folder+"/"))
	if !ok {
		return false
	}
	who.download = path.Join(folder, who.download)
	e.sentAs, _, _ = strings.Cut(strings.TrimPrefix(e.path, who.download+"/"), "/")
	if _, known := k.where[who]; !known {
		k.senders, k.where[who] = append(k.senders, who), filepath.FromSlash(path.Join(who.download, e.sentAs))
	}
	e.path = own
	k.sent[who] = append(k.sent[who], e)
	return true
}

// addFromDisk notes a file or folder of a download that was unpacked.
func (k *marker) addFromDisk(top string) {
	top = filepath.Clean(top)
	for _, e := range (walk{}).list(top, 0, false) {
		k.add(filepath.ToSlash(filepath.Dir(top)), e)
	}
}

// gradeSenders grades what the students in downloads have sent.
func (k *marker) gradeSenders() {
	for i, who := range k.senders {
		if group, files, ok := asGroup(who, k.sent[who]); ok {
			k.senders[i], k.sent[group], k.where[group] = group, files, k.where[who]
		}
	}
	for _, who := range k.senders {
		owner := who.name + "_" + who.id // the same in every download from Canvas
		if who.id == "" {
			owner = absolute(k.where[who])
		}
		for _, g := range k.gradeSender(who) {
			g.Student, g.StudentID, g.Folder, g.owner, g.inDownload = who.name, who.id, k.where[who], owner, true
			k.all = append(k.all, g)
		}
	}
}

// noteSameWork adds a remark to checked work of which a classmate has an exact copy.
func noteSameWork(rows []Summary) {
	authors := map[[sha256.Size]byte][]string{}
	for _, g := range rows {
		if !slices.Contains(authors[g.content], g.Student) {
			authors[g.content] = append(authors[g.content], g.Student)
		}
	}
	for i := range rows {
		g := &rows[i]
		var others []string
		for _, student := range authors[g.content] {
			if student != g.Student && g.Checks > 0 && g.Error == "" {
				others = append(others, student)
			}
		}
		if n := len(others); n > 3 {
			others = append(others[:2], fmt.Sprintf("%d others", n-2))
		}
		if others != nil {
			g.Notes = append(g.Notes, "same submission as "+text.Join(others, "and"))
		}
	}
}

// gradeSender returns the best work of a student in each exercise, or one summary with the reason why
// she has none.
func (k *marker) gradeSender(who sender) (rows []Summary) {
	b := studentBudget()
	pieces, rest := b.piecesIn(b.expand(k.sent[who], func(entry) bool { return false }))
	var unread, unreadable []string
	for i := range pieces {
		p := &pieces[i]
		g := k.grade(p, b)
		if p.folder == nil {
			unread = append(unread, g.Error)
			unreadable = append(unreadable, g.asOtherWork())
			continue
		}
		g.noteOtherName(who.name)
		at := slices.IndexFunc(rows, func(x Summary) bool { return x.ID == g.ID })
		if at < 0 {
			rows = append(rows, g)
			continue
		}
		rows[at] = bestCopy(rows[at], g)
	}
	if rows != nil {
		unread = slices.Clone(unreadable)
	}
	var others []entry
	for _, e := range rest {
		if e.err != nil && !e.isHidden {
			unread = append(unread, fmt.Sprintf("%s: %v", path.Base(e.path), e.err))
		} else if e.isFile() && !e.isHidden {
			others = append(others, e)
		}
	}
	if n := len(unread); n > 4 {
		unread = append(unread[:3], fmt.Sprintf("%d more files cannot be read", n-3))
	}
	if rows == nil {
		if others != nil || unread == nil {
			unread = append(unread, noWorkIn(others).Error())
		}
		return []Summary{Summarize(nil, nil, inputf("%s", strings.Join(unread, "; ")))}
	}
	rows[0].Notes = append(rows[0].Notes, unread...)
	for i := range rows {
		rows[i].unread = slices.Concat(rows[i].unread, unread)
		rows[i].unreadable = unreadable
	}
	return rows
}

// asOtherWork words the error of a hand-in for the summaries of its student's other exercises.
func (g *Summary) asOtherWork() string {
	if g.Folder == "." {
		return "other work was not graded: " + g.Error
	}
	return fmt.Sprintf("%s was not graded: %s", text.OneLine(g.Folder), g.Error)
}

// noteOtherName adds a remark if the name in a saved file cannot be that of the student who has handed it in.
func (g *Summary) noteOtherName(student string) {
	if !couldBe(g.typedName, student) {
		g.note(fmt.Sprintf("the name in the file is “%.60s”", text.OneLine(g.typedName)))
	}
}

// gradeAsNamed grades the files that [fileNamed] chooses.
func (k *marker) gradeAsNamed(p *piece, b *budget) Summary {
	f, err, version := p.folder, p.err, ""
	if err != nil {
		err = &InputError{err}
	}
	var g *Grade
	var files map[string][]byte
	byCopy := false
	if err == nil {
		f.Lesson, version, byCopy = k.originalOf(f.Lesson)
		if p.beside == nil {
			files, err = f.Files()
		} else if files, err = b.readFiles(p, f.Lesson); err != nil {
			err = &InputError{err}
		}
	}
	if err = cmp.Or(err, k.ctx.Err()); err == nil {
		g, err = k.play(p, files, b, p.canRunInPlace())
	}
	out := Summarize(f, g, err)
	out.Version = version
	out = k.orPassed(out, p, b)
	out.Folder, out.Version, out.byCopy = p.path, version, byCopy
	if f != nil {
		out.content = sha256.Sum256(fmt.Append(f.State.encode(), files))
		out.isSaved, out.typedName = p.beside == nil, f.typedName
		out.note(p.ungradedCopies()...)
		out.unread = p.ungradedYAML()
		out.note(out.unread...)
	}
	return out
}

// originalOf returns the exercise by which work with this copy is graded, and how the copy differs.
func (k *marker) originalOf(copied *exercises.Lesson) (l *exercises.Lesson, version string, byCopy bool) {
	versions := slices.DeleteFunc(slices.Clone(k.Originals), func(x *exercises.Lesson) bool { return x.ID != copied.ID })
	if len(versions) == 0 {
		return copied, "", copied.Number == 0
	}
	at := slices.IndexFunc(versions, func(x *exercises.Lesson) bool { return versionOf(copied, x) != OtherTask })
	return versions[max(0, at)], versionOf(copied, versions[0]), false
}

// play grades the files of a piece of work. Programs run in a temporary copy, unless inPlace is set.
func (k *marker) play(p *piece, files map[string][]byte, b *budget, inPlace bool) (g *Grade, err error) {
	l, o := p.folder.Lesson, Options{First: p.folder.State.Predictions()}
	if inPlace {
		o.Folder = filepath.FromSlash(p.path)
	} else if s, mistake := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, files[l.Edit]); k.Programs && (len(files) > 2 || mistake == nil && len(sim.Programs(s)) > 0) {
		if o.Folder, err = os.MkdirTemp("", "parley-lesson"); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(o.Folder)) }()
		if err := b.write(o.Folder, files, p.beside); err != nil {
			return nil, &InputError{err}
		}
	}
	return gradeHandedIn(k.ctx, l, files, k.Player(l), o)
}

// Status returns the exit status of a report on a class.
func Status(all []Summary) sim.Status {
	status := sim.StatusHeld
	for i := range all {
		switch g := &all[i]; {
		case g.technical:
			status = report.Worse(status, sim.StatusUnknown)
		case g.Error != "" || len(g.unreadable) > 0:
			status = report.Worse(status, sim.StatusInvalid)
		case !g.Passed:
			status = report.Worse(status, sim.StatusFailed)
		}
	}
	return status
}
