package stage

import (
	"cmp"
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"
)

// The claims are about five nodes.
var (
	five          = &Stage{nodes: make([]*node, capitals)}
	those, others = five.those, five.others
)

// moment is a step, with the nodes before and after its click.
type moment struct {
	before, now [capitals]truth
	frame       *Frame
	history     *history
	referee     *referee    // only while a rule is off
	sent        map[int]any // only then: the bodies of the messages, by id

	subject int   // the first capital that the step names
	who     []int // the capitals in the words that are checked
	n       []int // the numbers in them
	words   string
}

// A claim reads a sentence, and compares it with the nodes. In a pattern, @ is
// one or more capitals, # a number, and % some entries, which give two numbers.
type claim struct {
	pattern string
	holds   func(m *moment) bool
}

// claims has each sentence that the stage can say.
var claims = slices.Concat(ruleClaims, rareRuleClaims, snapshotClaims, rareSnapshotClaims, memberClaims, basicClaims)

var basicClaims = []claim{
	{`@ starts term # as a candidate and votes for itself: its election timer has run out.`, func(m *moment) bool {
		return m.is().role == "candidate" && m.is().term == m.n[0] && m.was().term == m.n[0]-1 && m.is().votedFor == m.subject
	}},
	{`It requests votes from (the other nodes|@).`, (*moment).namesOtherMembers},
	{`@ votes for @:`, func(m *moment) bool { return m.is().votedFor == m.who[1] }},
	{`@ does not vote for @:`, func(m *moment) bool {
		if !m.was().counts(m.who[1]) {
			return strings.Contains(m.frame.Rest, "not a voter")
		}
		return m.is().votedFor != m.who[1] || strings.Contains(m.frame.Rest, "already")
	}},
	{`both logs end with the same entry \(index #, term #\).`, func(m *moment) bool { return len(m.is().log) == m.n[0] && m.is().termAt(m.n[0]) == m.n[1] }},
	{`@'s last entry \(term #\) is (newer|older) than its own \(term #\).`, func(m *moment) bool {
		return m.is().termAt(len(m.is().log)) == m.n[1] && m.has("newer") == (m.n[0] > m.n[1]) && m.has("newer") == m.grants()
	}},
	{`both logs end in term #, and @'s \(up to index #\) is (longer|shorter) than its own \(up to index #\).`, func(m *moment) bool {
		if m.is().snapshot > 0 || m.now[m.who[0]].snapshot > 0 {
			return false
		}
		return len(m.is().log) == m.n[2] && m.is().termAt(m.n[2]) == m.n[0] && m.has("longer") == (m.n[1] > m.n[2]) && m.has("longer") == m.grants()
	}},
	{`it has already voted for (itself|@) in term #.`, func(m *moment) bool {
		return m.was().votedFor == append(m.who, m.subject)[0] && m.was().term == m.n[0] && !m.grants()
	}},
	{`the request is for term #, but it is already in term #.`, func(m *moment) bool { return m.was().term == m.n[1] && m.n[0] < m.n[1] && !m.grants() }},
	{`It is now in term #.`, func(m *moment) bool { return m.is().term == m.n[0] && m.was().term < m.n[0] }},
	{`It is no longer a candidate, and becomes a follower in term #.`, func(m *moment) bool {
		return m.was().role == "candidate" && m.is().role == "follower" && m.is().term == m.n[0]
	}},
	{`@ gets @'s (vote|refusal|response).`, func(m *moment) bool { return m.is().role != "down" && m.is().commit == m.was().commit }},
	{`It is already the leader.`, func(m *moment) bool { return m.was().role == "leader" }},
	{`It is no longer a candidate in term #.`, func(m *moment) bool { return m.was().role != "candidate" || m.was().term > m.n[0] }},
	{`The response is from term #, so @ becomes a follower in that term.`, func(m *moment) bool { return m.is().role == "follower" && m.is().term == m.n[0] }},
	{`It has # votes? and needs # to win.`, func(m *moment) bool {
		lacksVotes := m.n[0] < m.n[1] && m.n[1] == m.is().majority()
		return m.is().role == "candidate" && lacksVotes && m.mayHaveVotes(m.n[0]) && m.frame.Nodes[m.subject].Votes == m.n[0]
	}},
	{`The vote is split between @: no leader can be elected until a new term starts.`, func(m *moment) bool {
		_, won := m.history.leaders[m.is().term]
		return !won && len(m.who) > 1 && m.each(m.who, func(c int) bool { return m.now[c].role == "candidate" && m.now[c].term == m.is().term })
	}},
	{`@ is elected leader of term #: it has # of the # votes.`, func(m *moment) bool {
		isMajority := m.n[1] == m.is().majority() && m.n[2] == len(m.is().members)
		return m.is().role == "leader" && m.is().term == m.n[0] && isMajority && m.mayHaveVotes(m.n[1])
	}},
	{`It appends a no-op \(an empty entry\) at index # and sends it to (the others|@).`, func(m *moment) bool {
		return len(m.is().log) == m.n[0] && m.is().termAt(m.n[0]) == m.is().term && m.namesOtherMembers()
	}},
	{`@ steps down: it was leader in term #, but a message from @ carries term #.`, func(m *moment) bool {
		return m.was().role == "leader" && m.was().term == m.n[0] && m.is().role == "follower" && m.n[0] < m.n[1] && m.now[m.who[1]].term >= m.n[1]
	}},
	{`In the Raft paper, it would adopt term # from this response; in hashicorp/raft, it stays in term #.`, func(m *moment) bool {
		sender := m.now[capitalsIn(m.frame.Head + m.frame.Rest)[1]]
		return m.was().term == m.n[1] && m.is().term == m.n[1] && m.n[1] < m.n[0] && m.n[0] <= sender.term
	}},

	{`@'s [a-z ]+ is on its way to @: @ believes that node is the leader, and only a leader adds entries to the log.`, func(m *moment) bool {
		return m.history.leaders[m.is().term] == m.who[1] && m.noLogChanges()
	}},
	{`(This copy of )?@'s [a-z ]+ is not stored: @ (does not know of a leader. Only a leader adds entries to the log|is not currently the leader).`, func(m *moment) bool {
		return m.now[m.who[1]].role != "leader" && m.noLogChanges()
	}},
	{`@ stores (its own|@'s) [a-z ]+ as entry #: it believes it is the leader in term #.`, func(m *moment) bool {
		made := m.moveAt(m.is(), m.n[0])
		return m.is().role == "leader" && m.is().termAt(m.n[0]) == m.n[1] && len(m.was().log) == m.n[0]-1 && m.is().commit < m.n[0] &&
			made.By == m.who[len(m.who)-1] && m.has(made.noun())
	}},
	{`This \w+ has no effect until it is committed.`, func(m *moment) bool { return !m.isRepeat(len(m.is().log)) }},
	{`This entry is a duplicate: an earlier entry has the same client and serial number.`, func(m *moment) bool { return m.isRepeat(len(m.is().log)) }},
	{`The client gets a response when its own node applies this entry.`, func(m *moment) bool { return m.isRead(len(m.is().log)) }},
	{`The duplicate has no effect.`, func(m *moment) bool { return m.commitsAny(m.isRepeat) }},
	{`A read changes nothing.`, func(m *moment) bool { return m.commitsAny(m.isRead) }},
	{`@ stores %: its log matches @'s up to entry #.`, func(m *moment) bool {
		return m.was().termAt(m.n[0]) != m.is().termAt(m.n[0]) && len(m.is().log) == m.n[1] && m.n[2] == m.n[0]-1 && startsWith(m.was().log, m.is().log[:m.n[2]])
	}},
	{`@ retries, sending % to @: its previous messages? got no response.`, func(m *moment) bool {
		return m.is().role == "leader" && len(m.is().log) >= m.n[1] && m.noLogChanges() && !slices.ContainsFunc(m.who[1:], m.isCutFrom)
	}},
	{`@ stores nothing new: it already has %, and sends another acknowledgment.`, func(m *moment) bool { return m.noLogChanges() && len(m.was().log) >= m.n[1] }},
	{`@ refuses @'s (heartbeat|%):`, func(m *moment) bool { return m.noLogChanges() && m.is().commit == m.was().commit }},
	{`the message is from term #, but @ is already in term #.`, func(m *moment) bool { return m.n[0] < m.n[1] && m.was().term == m.n[1] }},
	{`the message expects @'s log to contain entry #, which is missing.`, func(m *moment) bool {
		return m.who[0] == m.subject && len(m.was().log) < m.n[0]
	}},
	{`the message expects entry # to be from term #, but @'s entry # is from term #.`, func(m *moment) bool {
		return m.who[0] == m.subject && m.n[0] == m.n[2] && m.n[1] != m.n[3] && m.was().termAt(m.n[0]) == m.n[3]
	}},
	{`@ backtracks and sends @ %: after a refusal, it looks for the last entry that both logs share.`, func(m *moment) bool {
		return m.is().role == "leader" && len(m.is().log) >= m.n[1] && m.n[0] < int(m.was().next[m.who[1]])
	}},
	{`@ deletes its %: (it|its entry \d+) is from term #, and the leader's entry #, which replaces it, is from term #.` +
		`( (It was|They were) never committed)?`, func(m *moment) bool {
		first, old := m.n[0], m.n[2]
		wasCommitted := first <= len(m.history.committed) && int(m.history.committed[first-1].Term) == old
		wasCommitted = wasCommitted || m.referee != nil && m.referee.isCommitted(first, old)
		return len(m.was().log) == m.n[1] && m.was().termAt(first) == old && m.is().termAt(first) == m.n[4] && old != m.n[4] &&
			m.has("never") != wasCommitted
	}},
	{`, so the (\w+ in (it|them)|moves in those entries) never took effect.`, func(m *moment) bool { return m.frame.Nodes[m.subject].GoneFrom > 0 }},
	{`A majority has entry #, but @ cannot commit it yet: the entry is from term #, and @ is leader in term #. The entry can only be committed along with a later entry from the leader's own term.`, func(m *moment) bool {
		return m.is().role == "leader" && m.is().term == m.n[2] && m.n[1] < m.n[2] && m.copies(m.n[0], m.n[1]) >= m.is().majority() && len(m.history.committed) < m.n[0]
	}},
	{`@ learns that @ has entry #.`, func(m *moment) bool {
		return m.is().role == "leader" && m.is().commit == m.was().commit && m.frame.Without != entryStorage
	}},
	{`The entry is already committed.`, func(m *moment) bool { return m.was().commit >= numbersIn(m.frame.Head)[0] }},
	{`The entry is known to be in # (of the # members' )?logs; it must be in # to be committed.`, func(m *moment) bool {
		leader, index, needed := m.is(), numbersIn(m.frame.Head)[0], m.n[len(m.n)-1]
		known := those(func(c int) bool { return leader.counts(c) && (c == m.subject || int(leader.match[c]) >= index) })
		if m.has("members") && m.n[1] != len(leader.members) {
			return false
		}
		return m.n[0] == len(known) && m.n[0] < needed && needed == leader.majority() && leader.commit < index
	}},
	{`It is no longer the leader of term #, so nothing changes.`, func(m *moment) bool {
		return (m.was().role != "leader" || m.was().term > m.n[0]) && m.is().role == m.was().role && m.is().term == m.was().term
	}},
	{`@'s commit index rises to #: (after @'s response, @ knows that )?a majority has stored entry #, which is from @'s own term \(#\).`, func(m *moment) bool {
		return m.was().commit < m.n[0] && m.is().commit == m.n[0] && m.is().term == m.n[2] && m.is().termAt(m.n[0]) == m.n[2] && m.copies(m.n[0], m.n[2]) >= m.is().majority()
	}},
	{`@'s [a-z ]+ now counts(, and stops the plan|, and the plan is \w+)?.`, func(m *moment) bool {
		standing := m.frame.Plan
		return m.isNewlyCommitted() && (!m.has("stops") || standing == "stopped") && (!m.has("plan is") || m.has(standing))
	}},
	{`# moves now count(, and the plan is \w+)?.`, func(m *moment) bool { return m.is().commit-m.was().commit >= m.n[0] }},
	{`The negotiation rules refuse (# moves, starting with )?@'s [a-z ]+ \(.*`, (*moment).isNewlyCommitted},
	{`@ learns? that entry # is committed: the leader, @, sends its commit index.`, func(m *moment) bool {
		return m.each(m.who[:len(m.who)-1], func(c int) bool { return m.before[c].commit < m.n[0] && m.now[c].commit == m.n[0] })
	}},
	{`It learns that entry # is committed.`, func(m *moment) bool { return m.was().commit < m.n[0] && m.is().commit == m.n[0] }},
	{`@'s heartbeat reaches @. A heartbeat is an AppendEntries with no entries.`, func(m *moment) bool {
		return m.noLogChanges() && m.each(m.who[1:], func(c int) bool { return m.history.leaders[m.now[c].term] == m.subject })
	}},

	{`@ accepts @'s heartbeat: its log matches @'s up to entry #.`, func(m *moment) bool {
		return m.noLogChanges() && m.history.leaders[m.is().term] == m.who[1] && m.is().termAt(m.n[0]) == m.is().term
	}},
	{`The response only acknowledges a heartbeat, so no index changes.`, func(m *moment) bool { return reflect.DeepEqual(m.was(), m.is()) }},

	{`@'s [a-z0-9 ]+ is held back on its way to @. The message will not arrive until you deliver it. The nodes are not notified.`, func(m *moment) bool {
		return reflect.DeepEqual(m.before, m.now) && m.holds(m.who[0], m.who[1])
	}},
	{`@ gives up waiting for @'s response: the request has timed out. The leader cannot tell whether its request or the response was lost. ` +
		`The [a-z0-9 ]+ is still held back.`, func(m *moment) bool {
		return m.is().role == "leader" && (m.holds(m.who[0], m.who[1]) || m.holds(m.who[1], m.who[0]))
	}},
	{`@ ignores @'s late response: hashicorp/raft discards responses to requests that have timed out.`, func(m *moment) bool {
		return reflect.DeepEqual(m.before, m.now)
	}},
	{`Its matchIndex for @ stays #. In the Raft paper, the leader would raise it to #.`, func(m *moment) bool {
		wasSent := m.is().termAt(m.n[1]) == m.is().term || m.n[1] <= m.is().snapshot
		return int(m.is().match[m.who[0]]) == m.n[0] && m.n[0] < m.n[1] && wasSent
	}},
	{`Its matchIndex for @ stays #. A response never counts twice, because the leader keeps one matchIndex per follower.`, func(m *moment) bool {
		return int(m.is().match[m.who[0]]) == m.n[0]
	}},
	{`It keeps %, because a follower deletes entries only if they conflict with the leader's.`, func(m *moment) bool { return m.noLogChanges() && len(m.is().log) == m.n[1] }},
	{`Its commit index stays at #, although the message carries an older one \(#\).`, func(m *moment) bool {
		return m.was().commit == m.n[0] && m.is().commit == m.n[0] && m.n[1] < m.n[0]
	}},

	{`@'s [a-z0-9 ]+ does not reach @: the (link is|links are) cut.`, func(m *moment) bool { return m.each(m.who[1:], m.isCutFrom) }},
	{`@'s [a-z0-9 ]+ does not reach @: (@ is|they are) down.`, func(m *moment) bool {
		return m.each(m.who[1:], func(c int) bool { return m.now[c].role == "down" })
	}},
	{`@'s response does not reach @: (@ has|they have) crashed since sending the request.`, (*moment).noLogChanges},
	{`@'s [a-z0-9 :]+ does not reach @: it is lost in transit. The nodes are not notified.`, (*moment).noLogChanges},
	{`@ crashes. Its log, term and vote are saved on disk. Its role and commit index are lost.`, func(m *moment) bool {
		return m.is().role == "down" && m.noLogChanges() && m.is().term == m.was().term && m.is().votedFor == m.was().votedFor
	}},
	{`@ restarts as a follower in term #. The node still has its log, but does not know which entries are committed.`, func(m *moment) bool {
		if m.is().snapshot > 0 || m.is().applied > 0 || m.referee != nil && m.referee.hasLostEntries[m.subject] {
			return false
		}
		return m.is().role == "follower" && m.is().term == m.n[0] && m.is().commit == 0 && m.noLogChanges()
	}},
	{`@ (is isolated from all other nodes|are cut off from the others). The nodes are not notified.`, func(m *moment) bool { return m.each(others(m.who...), m.isCutFrom) }},
	{`The link between @ is cut. The nodes are not notified.`, func(m *moment) bool { return m.isCutFrom(m.who[1]) }},
	{`The link between @ works again.`, func(m *moment) bool { return !m.isCutFrom(m.who[1]) }},
	{`All( of @'s)? links work again.`, func(m *moment) bool { return !slices.ContainsFunc(others(), m.isCutFrom) }},

	{`Each election timeout is now (drawn from # to|exactly) # ms. All timers restart. ` +
		`The clock is Parley's, and the votes are hashicorp/raft's.`, func(m *moment) bool {
		k, least, most := m.frame.Clock, m.n[0], m.n[len(m.n)-1]
		return reflect.DeepEqual(m.before, m.now) && k.Longest == most && m.each(others(), func(c int) bool {
			hasTimer := m.now[c].role == "follower" && m.now[c].counts(c) || m.now[c].role == "candidate"
			return !hasTimer || k.Now+least <= k.Ends[c] && k.Ends[c] <= k.Now+most
		})
	}},
	{`Time stands still. You control the timers again.`, func(m *moment) bool { return m.frame.Clock == nil }},
	{`@ sends AppendEntries to @: a leader does so every # ms, to restart its followers' election timers.`, func(m *moment) bool {
		return m.is().role == "leader" && m.n[0] == heartbeatPause && m.each(m.who[1:], m.hasJustSentTo)
	}},
	{`@ skips a heartbeat: its last messages are still waiting for responses.`, func(m *moment) bool {
		return m.is().role == "leader" && len(m.frame.Flying) > 0 && len(m.frame.Messages) == 0
	}},
}

var (
	capitalNames = []string{"London", "Paris", "Kyiv", "Moscow", "Washington"}
	aName        = regexp.MustCompile(strings.Join(capitalNames, "|"))
	aNumber      = regexp.MustCompile(`\d+`)
	expressions  = compileClaims()
)

func compileClaims() (all []*regexp.Regexp) {
	name := "(?:" + aName.String() + ")"
	expand := strings.NewReplacer("@", name+"(?:(?:, | and )"+name+")*", "#", `(?P<n>\d+)`, "%", `entr(?:y|ies) (?P<range>\d+(?: (?:and|to) \d+)?)`)
	for _, c := range claims {
		all = append(all, regexp.MustCompile("^"+expand.Replace(c.pattern)))
	}
	return all
}

// falseIn returns the first words of a step that are false, or that no claim reads. It notes which claims it has used.
func falseIn(m *moment, used map[string]bool) string {
	rest := m.frame.Head + m.frame.Rest
	m.subject = append(capitalsIn(rest), london)[0]
	for ; rest != "" && rest != "."; rest = strings.TrimSpace(rest[len(m.words):]) {
		i := slices.IndexFunc(expressions, func(x *regexp.Regexp) bool { return x.MatchString(rest) })
		if i < 0 {
			return rest
		}
		groups := expressions[i].FindStringSubmatch(rest)
		m.words, m.who, m.n, used[claims[i].pattern] = groups[0], capitalsIn(groups[0]), nil, true
		for g, kind := range expressions[i].SubexpNames() {
			if numbers := numbersIn(groups[g]); kind == "n" {
				m.n = append(m.n, numbers...)
			} else if kind == "range" && numbers != nil {
				m.n = append(m.n, numbers[0], numbers[len(numbers)-1])
			}
		}
		if !claims[i].holds(m) {
			return m.words
		}
	}
	return ""
}

func capitalsIn(words string) (all []int) {
	for _, name := range aName.FindAllString(words, -1) {
		all = append(all, slices.Index(capitalNames, name))
	}
	return all
}

func numbersIn(words string) (all []int) {
	for _, digits := range aNumber.FindAllString(words, -1) {
		n, _ := strconv.Atoi(digits)
		all = append(all, n)
	}
	return all
}

func (m *moment) was() truth            { return m.before[m.subject] }
func (m *moment) is() truth             { return m.now[m.subject] }
func (m *moment) has(words string) bool { return strings.Contains(m.words, words) }

// grants reports whether the reason in a step is one for a vote, and not for a real or a waived refusal.
func (m *moment) grants() bool {
	return !strings.Contains(m.frame.Head, "does not") && !(m.frame.Waived && m.frame.Without == restriction)
}

func (m *moment) each(some []int, is func(int) bool) bool {
	return !slices.ContainsFunc(some, func(c int) bool { return !is(c) })
}

func (m *moment) noLogChanges() bool {
	return m.each(others(), func(c int) bool { return slices.EqualFunc(m.before[c].log, m.now[c].log, same) })
}

func (m *moment) isCutFrom(c int) bool {
	return slices.Contains(m.frame.Cut, [2]int{min(c, m.subject), max(c, m.subject)})
}

func (m *moment) holds(from, to int) bool {
	return slices.ContainsFunc(m.frame.Flying, func(f Flight) bool { return f.Held && f.From == from && f.To == to })
}

func (m *moment) hasJustSentTo(c int) bool {
	return slices.ContainsFunc(m.frame.Flying, func(f Flight) bool {
		return f.Label != "snapshot" && f.From == m.subject && f.To == c && f.Due == m.frame.Clock.Now+travelTime
	})
}

// mayHaveVotes allows for voters that have gone on to a later term.
func (m *moment) mayHaveVotes(votes int) bool {
	return votes <= len(those(func(c int) bool {
		order := cmp.Compare(m.now[c].term, m.is().term)
		hasForgotten := m.referee != nil && slices.Contains(m.referee.votes[[2]int{c, m.is().term}], m.subject)
		return order > 0 || order == 0 && m.now[c].votedFor == m.subject || hasForgotten
	}))
}

func (m *moment) copies(index, term int) int {
	return len(those(func(c int) bool { return m.is().counts(c) && m.now[c].termAt(index) == term }))
}

func (m *moment) moveAt(n truth, index int) (made move) {
	_ = json.Unmarshal(n.log[index-1].Data, &made) // other entries give no move
	return made
}

func (m *moment) isRead(index int) bool { return m.moveAt(m.is(), index).Verb == verbRead }

func (m *moment) isRepeat(index int) bool {
	log := m.is().log
	data := string(log[index-1].Data)
	return data != "" && slices.ContainsFunc(log[:index-1], func(l raft.Log) bool { return string(l.Data) == data })
}

func (m *moment) commitsAny(is func(index int) bool) bool {
	for index := m.was().commit + 1; index <= m.is().commit; index++ {
		if is(index) {
			return true
		}
	}
	return false
}

// isNewlyCommitted reports whether the subject has just committed the move that the words name.
func (m *moment) isNewlyCommitted() bool {
	for index := m.was().commit + 1; index <= m.is().commit; index++ {
		if made := m.moveAt(m.is(), index); made.Verb != "" && m.has(made.words(capitalNames)) {
			return true
		}
	}
	return false
}
