package stage

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// An address names a moment of a lecture as SCENE.STEP.CLICKS, such as "election.9.n7c2n": the scene, the
// step that is shown, and all clicks since the scene began. That is the whole state, since the same clicks
// give the same steps. The step comes before the clicks so that an address that was cut short is noticed.
// A scene alone names its beginning. Full stops at the end do not count, since programs that find links in a
// text add or drop them.
//
// Slides hold addresses, so the letters and the ids of scenes must keep their meaning.
type address struct {
	scene  string // "" for none
	step   int
	clicks []Press
}

const (
	// mostClicks bounds the time that an address takes to open.
	mostClicks = 5000

	// longestAddress has room for that many clicks on messages, which take up to six characters each.
	longestAddress = 6*mostClicks + 100

	// noScene stands in an address in place of a scene.
	noScene = "free"
)

// sizeIn returns the number of nodes that stands in place of a scene, as in "free4", that of a puzzle, or 0.
func sizeIn(scene string) int {
	if p := puzzleIn(scene); p != nil {
		return p.start.size
	}
	scene, _ = switchIn(scene)
	for size := fewestNodes; size <= mostNodes; size++ {
		if scene == noScene+strconv.Itoa(size) {
			return size
		}
	}
	return 0
}

// letters has the letter of each click. The numbers of its nodes, or the id of its message, follow the letter;
// after that of "next", a number says how often. "Autoplay" has none, since it is kept as so many clicks on Next.
var letters = map[string]string{"next": "n", "lose": "l", "cut": "x", "heal": "h", "consent": "y", "abstain": "a", "veto": "v",
	"lift": "f", "timeout": "t", "isolate": "i", "reconnect": "r", "crash": "c", "restart": "s", "deliver": "d", "drop": "m", "hold": "k",
	"amend": "e", "retry": "g", "read": "q", "clock": "w", "remove": "o", "add": "j", "snapshot": "z"}

var errTooLong = fmt.Errorf("this link is too long: the visualizer can replay at most %d clicks", mostClicks)

func damaged(format string, args ...any) error {
	return fmt.Errorf("invalid link: %s. Copy the whole link and try again", fmt.Sprintf(format, args...))
}

// code returns a click as an address has it.
func (p Press) code() string {
	switch p.Do {
	case "next", "lose":
		return letters[p.Do]
	case "cut", "heal", "remove", "add":
		return fmt.Sprintf("%s%d%d", letters[p.Do], p.Capital, p.Other)
	case "deliver", "drop", "hold":
		return letters[p.Do] + strconv.Itoa(p.Message)
	case "clock":
		return letters[p.Do] + strconv.Itoa(p.Longest)
	}
	return fmt.Sprintf("%s%d", letters[p.Do], p.Capital)
}

// writeClicks returns the last part of an address.
func writeClicks(clicks []Press) string {
	var b strings.Builder
	for len(clicks) > 0 {
		times := 1
		for clicks[0].Do == "next" && times < len(clicks) && clicks[times].Do == "next" {
			times++
		}
		b.WriteString(clicks[0].code())
		if times > 1 {
			b.WriteString(strconv.Itoa(times))
		}
		clicks = clicks[times:]
	}
	return b.String()
}

func parseAddress(written string) (a address, err error) {
	if len(written) > longestAddress {
		return a, errTooLong
	}
	parts := strings.Split(strings.TrimRight(written, "."), ".")
	if parts[0] != noScene {
		a.scene = parts[0]
	}
	if len(parts) == 1 {
		return a, nil
	}
	if len(parts) > 3 {
		return a, damaged("expected a scene, a step and a list of clicks, separated by dots")
	}
	if a.step, err = strconv.Atoi(parts[1]); err != nil || a.step < 0 {
		return a, damaged("invalid step number %.12q", parts[1])
	}
	if len(parts) == 3 {
		a.clicks, err = parseClicks(parts[2], cmp.Or(sizeIn(a.scene), capitals))
	}
	return a, err
}

func parseClicks(written string, size int) (clicks []Press, err error) {
	for _, code := range regexp.MustCompile(`\D\d*|\d+`).FindAllString(written, -1) {
		click, times := parseClick(code, size)
		if times == 0 {
			return nil, damaged("invalid click %.12q", code)
		}
		if times > mostClicks-len(clicks) {
			return nil, errTooLong
		}
		clicks = append(clicks, slices.Repeat([]Press{click}, times)...)
	}
	return clicks, nil
}

// parseClick reads a letter with its digits. It returns 0 times if they are no click.
func parseClick(code string, size int) (click Press, times int) {
	for do, letter := range letters {
		if letter == code[:1] {
			click.Do = do
		}
	}
	digits := code[1:]
	if click.Do == "next" {
		times, _ = strconv.Atoi(cmp.Or(digits, "1")) // too many digits give the largest number
		return click, times
	}
	switch {
	case click.isOnMessage():
		click.Message, _ = strconv.Atoi(digits) // after an error, the code below differs
	case click.Do == "clock":
		click.Longest, _ = strconv.Atoi(digits)
	case len(digits) == 1:
		click.Capital = int(digits[0] - '0')
	case len(digits) == 2:
		click.Capital, click.Other = int(digits[0]-'0'), int(digits[1]-'0')
	}
	if click.Do == "" || click.code() != code || !click.isOnStage(size) {
		return Press{}, 0
	}
	return click, 1
}

// replay starts a stage, makes the clicks of an address, and returns all steps. With toStep, it stops
// after the click that makes the address's step. Unless it fails, the caller must call Close.
func replay(a address, toStep bool) (*Stage, []Frame, error) {
	s, first, err := Open(a.scene)
	if err != nil {
		return nil, nil, err
	}
	frames := []Frame{first}
	if err := s.follow(a, toStep, func(more []Frame) { frames = append(frames, more...) }); err != nil {
		s.Close()
		return nil, nil, err
	}
	return s, frames, nil
}

// CheckAddress returns an error unless all clicks of an address can be replayed.
func CheckAddress(written string) error {
	a, err := parseAddress(written)
	if err != nil {
		return err
	}
	s, _, err := replay(a, false)
	if err == nil {
		s.Close()
	}
	return err
}

// follow makes the clicks of an address on a new stage, and passes the steps of each to use.
func (s *Stage) follow(a address, toStep bool, use func([]Frame)) error {
	for i, click := range a.clicks {
		if s.hasEnded() || toStep && s.steps > a.step {
			break
		}
		if !s.allows(click.Do, click.Capital) {
			where := "in the puzzle"
			if s.puzzle == nil {
				where = "while a rule is switched off"
			}
			return fmt.Errorf("click %d (%s) in this link is not allowed %s", i+1, click.code(), where)
		}
		if !s.offers(click) {
			return damaged("click %d (%s) is not possible at that point", i+1, click.code())
		}
		use(s.click(click))
	}
	if a.step >= s.steps {
		return damaged("step %d is past the end of the replay", a.step)
	}
	return nil
}

// isAt reports whether the nodes are where an address's step has left them.
func (s *Stage) isAt(a address) bool {
	isOfLastClick := s.lastClick <= a.step && a.step < s.steps
	return isOfLastClick && s.began == a.scene && slices.Equal(s.clicks, a.clicks)
}
