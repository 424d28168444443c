package positions_test

import (
	"strings"
	"testing"
)

// TestWords puts each word of a kind into the same place, where all must give the same.
func TestWords(t *testing.T) {
	t.Parallel()
	const value, mark = "Article,Value,North\nAid,Now,WORD\n,Later,\n", "Issue,North,South,Isle\nAid,WORD,against,for\n"
	const column, beside = "Issue,North,South,WORD\nZone,Wide,Narrow,Half\n", "Issue,North,North WORD,South\nZone,Wide,Narrow,Narrow\n"
	const row = "Article,Value,North\nAid,Now,1\n,Later,2\nWORD,,2\n"
	for _, c := range [][3]string{
		{value, "North: policy: red_lines: - {aid: now}\n", "refuse|refuses|refused|red line|red-line|redline|rejects|rejected|veto|vetoed|unacceptable|against|no"},
		{value, "North: policy: needs: - {aid: now}\n", "need|needs|needed|must|must have|must-have|requires|required"},
		{value, "North: policy: accepts: - {aid: now} otherwise: consent\n", "accept|accepted|acceptable|can accept|would accept|ok|okay|prefers|preferred|for"},
		{value, "North: policy: unsure: red_lines: - {aid: now}\n", "refuses?|refuses (?)|refuses؟"},
		{value, "nothing is recorded: C2.", "?|??|n/a|NA|n.a.|TBD|tbc|unknown|unclear|not known|no view|no stated position|flexible|undecided|not mentioned|neutral"},
		{value, "North = silent party", "-|–|—"},
		{"Article,Value,Geneva,North\nAid,Now,WORD,\n,Later,,\n", "geneva: title: Geneva working: true terms: aid: now\n", "x|X|х|χ|✓|✔|☑|☒|✅|√|×|TRUE"},
		{mark, "North: policy: accepts:", "✓|✔️|👍|🟢|+|for*|in favour|pro|strongly agree|tends to support|backs|approves|dafür|pour|за|yes|y|true|ja|oui|sí|да"},
		{mark, "North: policy: red_lines:", "✗|✘|×|❌|👎|🔴|contra|disagrees|mostly opposed|not in favor|does not support|nay|dagegen|contre|против|no|n|false|nein|нет"},
		{mark, "and neutral (“", "~|±|○|🟡|o|Neutral|neither|abstained|absent|did not vote|Enthaltung"},
		{column, " = notes\n", "Note|Comments|Remarks|Source|References|Refs.|Link|URL|Observations|Commentary|Bemerkung|My notes|Confidence"},
		{column, "It looks like remarks", "Analysis|Assessment|Background|Context|Summary|Outlook|Next steps|Our view|Internal|Why|Status quo"},
		{column, "does not look like the name", "Priority|Range|Importance|Weight (1-5)|Rank|Total points|Gap|BATNA|Score|Status|Date|Owner|Category|Page|Rationale|Description"},
		{column, "row numbers", "#|No.|Nr|№|Number|ID|Art.|Row id"},
		{column, " = bridge:", "Bridge|Bridging idea|Compromise|Landing zone|Middle ground|Alternatives|Ideas"},
		{column, " = draft: a private draft", "Draft 2|Proposal|Our paper|Plan|Chair's text|Memorandum|Framework|Version 3|Offer|Entwurf"},
		{beside, "the red lines of North", "red line|red lines|redline|(red line)"},
		{beside, "the fallbacks of North", "fallback|fall-back|fallbacks|fallback position"},
		{beside, "notes on North", "interests|priority|salience|flexibility|BATNA|reasons"},
		{"WORD,Aldria,Borvia\nEld,Ours,Theirs\n", "members: [aldria, borvia]", "Article|Issues|Issue:|Term|Key question|Statement|Item|Clause|Motion|Policy area|Topic|Subject|Thema|Статья"},
		{"WORD,Eld,Fen\nAldria,Ours,Theirs\n", "members: [aldria]", "Party|Political party|Party name|Countries|Member state|Actor|Side|Stakeholder|Delegation|Candidate|Partei|Страна"},
		{"Issue,WORD,North\nZone,Wide,5\n,Narrow,2\n", "North = party that gives points, in vain\n#untabled", "Value|Values|Option|Valeur|Wert|Вариант"},
		{"Party,Issue,May,WORD\nAldria,Eld,Ours,Theirs\n", "Aldria asks eld: theirs", "Position|Stance|Answer|Response|Vote|Opinion|View|Antwort"},
		{"Party,Zone,WORD\nNorth,Wide,5\n", "describe the parties", "Total|Salience|Power|Leader|Seats|Region|ISO code|Full name|Bloc|Updated"},
		{row, "walk_away: 2", "Walk-away|Walkaway|walks away|BATNA|Reservation value|Walk-away point|Minimum score|Threshold|No-deal points"},
		{row, "it looks like a sum", "Total|Subtotal|Grand total|Sum|Summe|Average|Max points"},
		{"Issue,North,South\nZone,WORD South,Wide\n", "another position: B2 (South)", "Same as|as|like|supports|backs|agrees with|follows|aligned with"},
		{"Article,Value,North\nAid,yes,WORD\nTax,yes,\n", "{aid: true, tax: false}", "only if Tax is yes|only when Tax = yes|accepts only with Tax: yes|ok if Tax stays yes|red line unless Tax has yes"},
	} {
		for word := range strings.SplitSeq(c[2], "|") {
			sheet := strings.Replace(c[0], "WORD", word, 1)
			if _, got := (sheetCase{sheet: sheet}).run(t); !strings.Contains(got, c[1]) {
				t.Errorf("%s-- got\n%s-- want\n%s", sheet, got, c[1])
			}
		}
	}
}
