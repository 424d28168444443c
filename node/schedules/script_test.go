package schedules

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// schedule has the settings of a conference, and the faults that happen during it.
type schedule struct {
	seed      int64         // for random delays and timeouts
	capitals  int           // number of capitals
	newcomers int           // how many of them, the last ones, are no members until they are admitted
	trailing  uint64        // node.Config.TrailingLogs: log entries that must stay after a snapshot
	batch     int           // node.Config.MaxAppendEntries: the most entries in one message
	every     time.Duration // average pause of a capital before it submits moves again
	bare      bool          // node.Config.BareLog: no protection of Raft's log
	talks     bool          // the capitals have clocks, use their interfaces, and negotiate: see talks
	mayLose   bool          // a move may be lost, if a node sets a record aside that has it
	steps     []step
}

// step is one fault. In a script it is one line:
//
//	at 1.5s crash follower1 before vote for 2s
//	at 2s slow kyiv -> leader by 300ms for 1s
//
// The first line means: from 1.5s on, follower1 crashes just before it writes a vote to its disk.
// At 3.5s, it restarts.
type step struct {
	at       time.Duration // since the start of the schedule
	fault    string        // a key of faultKinds
	capital  string        // its id, or its role at that moment: leader, follower1, follower2...
	to       string        // the receiving capital of a link, for "cut" and "slow"; the one that is left, for "confine"
	when     string        // for "crash": "before" or "after" a write; "" if the capital stops at once
	write    string        // the kind of this write
	delay    time.Duration // additional time for each message ("slow", "confine") or write ("slow-disk"); the error of a "wrong-clock"
	duration time.Duration // 0 if the fault ends at once
}

// faultKinds has all kinds of faults, with a description.
var faultKinds = map[string]string{
	"crash":         "the capital stops at once, or before or after a write; at the end of the step it restarts",
	"wipe":          "the capital stops, and restarts with an empty disk; skipped if a majority could lose its disks",
	"roll-back":     "the disk is copied; at the end of the step, the capital restarts with this old copy, and no sign of that",
	"old-copy":      "like roll-back, but the disk shows that it is a copy; can be skipped like wipe",
	"bad-header":    "at the end of the step, the capital restarts without its last write, and with a sign of that; can be skipped like wipe",
	"copy-all":      "at the end of the step, all capitals restart on copies of their disks",
	"cut":           "a link loses all messages, in one direction",
	"slow":          "a link delays all messages, in one direction",
	"isolate":       "all links from and to the capital are cut",
	"mute":          "all links from the capital are cut",
	"deafen":        "all links to the capital are cut",
	"confine":       "the capital keeps only its link to one other, until the last step has ended and each capital has answered once more",
	"wrong-clock":   "the capital's clock is off, for as long as confine lasts",
	"slow-disk":     "every write takes longer",
	"stall-disk":    "writes wait until the end of the step",
	"stall-commits": "the capital's log entries reach nobody, but its heartbeats do: it leads, and commits nothing",
	"transfer":      "the leader hands leadership over to the capital",
	"snapshot":      "the capital takes a snapshot",
	"admit":         "another capital submits the move that admits the capital",
	"expel":         "another capital submits the move that expels the capital, whose node keeps running",
	"seat":          "like admit, and the capital votes on new plans",
	"unseat":        "like expel, and the capital no longer votes on new plans",
	"remove":        "until the end of the step, the capital is not in Raft's configuration; can be skipped like wipe",
}

// capitalIDs has the ids of the capitals. The first one leads when a schedule begins.
var capitalIDs = []string{"kyiv", "london", "paris", "rome", "warsaw"}

// String returns the schedule as a script.
func (s schedule) String() string {
	var b strings.Builder
	set := func(name string, value, byDefault any) {
		if value != byDefault {
			fmt.Fprintf(&b, "%s %v\n", name, value)
		}
	}
	set("seed", s.seed, defaults.seed)
	set("capitals", s.capitals, defaults.capitals)
	set("newcomers", s.newcomers, defaults.newcomers)
	set("trailing", s.trailing, defaults.trailing)
	set("batch", s.batch, defaults.batch)
	set("every", s.every, defaults.every)
	set("bare-log", s.bare, defaults.bare)
	set("talks", s.talks, defaults.talks)
	set("may-lose", s.mayLose, defaults.mayLose)
	for _, step := range s.steps {
		fmt.Fprintln(&b, step)
	}
	return b.String()
}

// String returns the step as a line of a script.
func (s step) String() string {
	line := fmt.Sprintf("at %v %s %s", s.at, s.fault, s.capital)
	if s.to != "" {
		line += " -> " + s.to
	}
	if s.when != "" {
		line += " " + s.when + " " + s.write
	}
	if s.delay != 0 {
		line += " by " + s.delay.String()
	}
	if s.duration > 0 {
		line += " for " + s.duration.String()
	}
	return line
}

// defaults has the values of the settings that a script does not name.
var defaults = schedule{seed: 1, capitals: 3, trailing: 10240, batch: 256, every: 100 * time.Millisecond}

// parse reads a script. It ignores empty lines and those that begin with #.
func parse(script string) (schedule, error) {
	s := defaults
	for i, line := range strings.Split(script, "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		if err := s.parseLine(words); err != nil {
			return s, fmt.Errorf("line %d, %q: %w", i+1, line, err)
		}
	}
	if s.newcomers < 0 || s.newcomers >= s.capitals {
		return s, fmt.Errorf("there can be 0 to %d newcomers", s.capitals-1)
	}
	if !s.fits() {
		return s, fmt.Errorf("a step names a capital or role that does not exist in a conference of %d capitals: use one of %q", s.capitals, idsAndRoles(s.capitals))
	}
	return s, nil
}

// fits reports whether the conference has all capitals and roles that the steps name.
func (s *schedule) fits() bool {
	return !slices.ContainsFunc(s.steps, func(step step) bool {
		return !slices.Contains(idsAndRoles(s.capitals), step.capital) || step.to != "" && !slices.Contains(idsAndRoles(s.capitals), step.to)
	})
}

// idsAndRoles lists the names that a step can use for a capital, such as "kyiv" or "follower1".
func idsAndRoles(capitals int) []string {
	list := append(slices.Clone(capitalIDs[:capitals]), "leader")
	for i := 1; i < capitals; i++ {
		list = append(list, fmt.Sprintf("follower%d", i))
	}
	return list
}

func (s *schedule) parseLine(words []string) (err error) {
	if words[0] == "at" {
		step, err := parseStep(words[1:])
		s.steps = append(s.steps, step)
		return err
	}
	if len(words) != 2 {
		return fmt.Errorf("a setting must have exactly two words: its name and its value")
	}
	switch value := words[1]; words[0] {
	case "seed":
		s.seed, err = strconv.ParseInt(value, 10, 64)
	case "capitals":
		if s.capitals, err = strconv.Atoi(value); err == nil && (s.capitals < 3 || s.capitals > len(capitalIDs)) {
			err = fmt.Errorf("there can be 3 to %d capitals", len(capitalIDs))
		}
	case "newcomers":
		s.newcomers, err = strconv.Atoi(value)
	case "trailing":
		s.trailing, err = strconv.ParseUint(value, 10, 64)
	case "batch":
		s.batch, err = strconv.Atoi(value)
	case "every":
		s.every, err = time.ParseDuration(value)
	case "bare-log":
		s.bare, err = strconv.ParseBool(value)
	case "may-lose":
		s.mayLose, err = strconv.ParseBool(value)
	case "talks":
		s.talks, err = strconv.ParseBool(value)
	default:
		err = fmt.Errorf("there is no setting %q: use seed, capitals, newcomers, trailing, batch, every, bare-log, talks or may-lose", words[0])
	}
	return err
}

func parseStep(words []string) (s step, err error) {
	if len(words) < 3 || len(words)%2 == 0 {
		return s, fmt.Errorf("a step must have the form: at TIME FAULT CAPITAL, and then pairs of words, such as \"for 2s\"")
	}
	if s.at, err = time.ParseDuration(words[0]); err != nil {
		return s, err
	}
	s.fault, s.capital = words[1], words[2]
	if faultKinds[s.fault] == "" {
		return s, fmt.Errorf("there is no fault %q: use one of those in faultKinds", s.fault)
	}
	for i := 3; i < len(words) && err == nil; i += 2 {
		switch value := words[i+1]; words[i] {
		case "->":
			s.to = value
		case "before", "after":
			if s.when, s.write = words[i], value; !slices.Contains(writeKinds, value) {
				err = fmt.Errorf("there is no write %q: use one of %q", value, writeKinds)
			}
		case "by":
			s.delay, err = time.ParseDuration(value)
		case "for":
			s.duration, err = time.ParseDuration(value)
		default:
			err = fmt.Errorf("unknown word %q", words[i])
		}
	}
	if err == nil && (s.fault == "cut" || s.fault == "slow" || s.fault == "confine") != (s.to != "") {
		err = fmt.Errorf("%s: cut, slow and confine need two capitals, as in \"cut leader -> follower1\", and all other faults need one", s.fault)
	}
	return s, err
}
