package why

import (
	"fmt"
	"io"
	"strings"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// WriteText writes the cause and the smallest changes of each answer. Lines that start with "~" are about machines.
// WriteText returns an error only if w does.
func WriteText(w io.Writer, s *model.Scenario, answers []*Answer, o report.Options) error {
	return write(w, s, answers, o, false)
}

// WriteVerbose is like [WriteText], but retells the run, lists all changes, and says what was tried.
func WriteVerbose(w io.Writer, s *model.Scenario, answers []*Answer, o report.Options) error {
	return write(w, s, answers, o, true)
}

func write(w io.Writer, s *model.Scenario, answers []*Answer, o report.Options, verbose bool) error {
	for i, a := range answers {
		p := &printer{Page: prose.NewPage(prose.Options(o)), words: wordsIn(s), answer: a, verbose: verbose}
		if i == 0 {
			p.writePara(prose.Faint, "", "", fmt.Sprintf("%s · seed %d", a.Scenario, a.Seed))
			if added := report.AddedSteps(s); added != "" {
				p.Para(prose.Plain, "", "", added)
			}
			p.writeOverview()
		} else {
			p.Blank()
			p.Blank()
		}
		p.writeAnswer()
		if _, err := io.WriteString(w, p.String()); err != nil {
			return err
		}
	}
	return nil
}

// printer writes an [Answer]: why one plan ended as it did.
type printer struct {
	*prose.Page
	words   words
	answer  *Answer
	verbose bool
}

// writePara writes a paragraph. Its first line begins with firstPrefix, and all other lines begin
// with prefix. No line ends within a word such as air-shield.jets.
func (p *printer) writePara(look prose.Look, firstPrefix, prefix, text string) {
	p.Para(look, firstPrefix, prefix, strings.ReplaceAll(text, "-", "\u2011"))
}

func (p *printer) writeHeading(title string) {
	p.Gap()
	p.writePara(prose.Bold, "", "", title)
}

func (p *printer) writeAnswer() {
	p.writePara(prose.Bold, "", "", p.words.Plan(p.answer.Plan)+": "+p.answer.Status+p.answer.vetoedBy)
	if p.answer.Details != "" {
		p.writePara(prose.Plain, "", "", p.answer.Details)
	}
	p.Blank()
	for _, l := range p.answer.lead {
		if l.Item {
			p.writePara(l.Look, "  · ", "    ", l.Text)
		} else {
			p.writePara(l.Look, "", "", l.Text)
		}
	}
	p.Gap()
	if p.verbose {
		p.writeStory()
		unlisted := p.writeLists()
		p.writeTried(unlisted)
		return
	}
	for _, sentence := range p.answer.cause {
		p.writePara(prose.Plain, "", "", sentence)
	}
	unlisted := p.writeLists()
	p.writeLeftOut(unlisted)
}

// shownInShort is how many changes [WriteText] lists, unless the options have a limit.
const shownInShort = 3

func (p *printer) writeStory() {
	p.writeCauses()
	if facts := p.answer.Facts[len(p.answer.lead):]; len(facts) > 0 {
		p.writeHeading("Observations")
		for _, f := range facts {
			p.writePara(prose.Plain, "  · ", "    ", f.Text)
		}
	}
}

// writeCauses writes the steps that led to the outcome, day by day. Technical steps are in a
// separate list, unless they decided the outcome.
func (p *printer) writeCauses() {
	width, last, kind := 0, "", Political
	for _, c := range p.answer.Causes {
		width = max(width, len(p.words.day(c.At))+1)
	}
	for _, c := range p.answer.Causes {
		mark, look := "  ", prose.Plain
		if c.Kind == Technical {
			if mark, look = "~ ", prose.Faint; kind != Technical && !p.answer.Technical {
				kind, last = Technical, ""
				p.writeHeading("Meanwhile, on the nodes")
			}
		}
		day := p.words.day(c.At)
		if day == last {
			day = ""
		} else {
			last = day
		}
		p.writeCause(look, mark+fmt.Sprintf("%-*s", width, day), mark+strings.Repeat(" ", width), &c)
	}
}

// writeCause writes a cause as a paragraph, but each article of a text on a line of its own.
func (p *printer) writeCause(look prose.Look, first, indent string, c *Cause) {
	if c.step == nil {
		p.writePara(look, first, indent, c.Text)
		return
	}
	part := wording.Step{Text: c.step.Text}
	flush := func() {
		if text := strings.TrimSpace(part.Paragraph()); text != "" {
			p.writePara(look, first, indent, text)
		}
		part, first = wording.Step{}, indent
	}
	for _, l := range c.step.Lines {
		if l.Kind != wording.AboutText {
			part.Lines = append(part.Lines, l)
			continue
		}
		flush()
		p.writePara(look, indent+"  ", indent+"    ", l.Text)
	}
	flush()
}

func (a *Answer) untried() int {
	t := &a.Tried
	return t.LeftOut + t.LongSingles + t.LongPairs + t.Failed + a.hiddenTrials + t.Unwritten + t.PairsOfAnswers + t.PairsOfValues
}

// writeLeftOut says if the search, or its list of changes, is not complete.
func (p *printer) writeLeftOut(unlisted int) {
	var notes []string
	if p.answer.untried() > 0 {
		notes = append(notes, "Some changes were not tried (see --verbose).")
	}
	if unlisted > 0 {
		notes = append(notes, "Use --verbose to see the timeline and more changes.")
	}
	if notes != nil {
		p.Blank()
		p.writePara(prose.Plain, "", "", strings.Join(notes, " "))
	}
}

// writeTried writes how many changes and runs were tried.
func (p *printer) writeTried(unlisted int) {
	a, t := p.answer, &p.answer.Tried
	p.writeHeading("What was tried")
	counts := []string{prose.Count(t.Singles, "single change"), prose.Count(t.Pairs, "pair") + " of changes"}
	if t.Larger > 0 {
		counts = append(counts, prose.Count(t.Larger, "larger group")+" of votes, values or deadlines")
	}
	text := prose.Join(counts, "and") + ". " + prose.Count(t.Plays, "run")
	if t.RealRuns > 0 {
		text += fmt.Sprintf(", %d of them on real Raft", t.RealRuns)
	}
	text += "."
	add := func(n int, one, several string) {
		if n == 1 {
			text += " 1 " + one
		} else if n > 1 {
			text += fmt.Sprintf(" %d %s", n, several)
		}
	}
	add(t.LeftOut, "change was skipped because it needs more runs on real Raft than --plays allows.",
		"changes were skipped because they need more runs on real Raft than --plays allows.")
	add(t.LongSingles, "single change was skipped to avoid rerunning the whole negotiation.",
		"single changes were skipped to avoid rerunning the whole negotiation.")
	add(t.LongPairs, "pair of changes was skipped to avoid rerunning the whole negotiation.",
		"pairs of changes were skipped to avoid rerunning the whole negotiation.")
	add(t.Failed, "run ended in a technical failure.", "runs ended in a technical failure.")
	add(a.hiddenTrials, "change was skipped for technical reasons.", "changes were skipped for technical reasons.")
	add(t.Unwritten, "change was skipped because it could not be applied to the file.",
		"changes were skipped because they could not be applied to the file.")
	add(t.Void, "change was discarded because it makes the file invalid or works only by getting a move refused.",
		"changes were discarded because they make the file invalid or work only by getting a move refused.")
	add(t.Idle, "change was skipped because no capital cares about the term that it affects.",
		"changes were skipped because no capital cares about the terms that they affect.")
	add(t.PairsOfAnswers, "pair of vote changes was not tried separately, because all votes were changed at once.",
		"pairs of vote changes were not tried separately, because all votes were changed at once.")
	add(t.PairsOfValues, "pair of changes that involves a term's value was skipped because there are too many pairs to try.",
		"pairs of changes that involve a term's value were skipped because there are too many pairs to try.")
	if t.PairsOfValues > 0 && a.Prospect != nil && a.Goal.Name == "adopted" {
		text += " Parley searched for the nearest deal instead."
	}
	add(t.BreakLinks, "change was discarded because it breaks a constraint under “deals”.",
		"changes were discarded because they break a constraint under “deals”.")
	add(unlisted, "other way to change the outcome is not listed. Use --limit to list it.",
		"other ways to change the outcome are not listed. Use --limit to list more.")
	if t.LongSingles+t.LongPairs > 0 {
		text += " Use --negotiations to raise the limit on negotiations."
	}
	p.writePara(prose.Plain, "  ", "  ", text)
	p.writePara(prose.Faint, "  ", "  ", "Only policies and “when” steps react to a change; other steps run as scripted.")
}
