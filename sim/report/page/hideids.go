package page

import "fmt"

// hideIDs replaces the ids of plans and terms by numbers, since a party can read the source of its page.
func (f *filmRun) hideIDs() {
	numbers := map[string]string{"": ""}
	hide := func(id *string) {
		if _, has := numbers[*id]; !has {
			numbers[*id] = fmt.Sprint("plan-", len(numbers))
		}
		*id = numbers[*id]
	}
	for i := range f.Plans {
		hide(&f.Plans[i].Plan)
	}
	for i := range f.Steps {
		hide(&f.Steps[i].Plan)
	}
	for i := range f.Agreements {
		hide(&f.Agreements[i].Plan)
	}
	for i := range f.Ending.Talks {
		hide(&f.Ending.Talks[i].Plan)
	}
	f.AtStart.Plan, f.AtStart.Text = "", nil
	f.Course.hideIDs(hide)
}

func (c *course) hideIDs(hide func(plan *string)) {
	for i := range c.Spans {
		hide(&c.Spans[i].Plan)
	}
	for i := range c.Marks {
		hide(&c.Marks[i].Plan)
	}
	for i := range c.Deadlines {
		hide(&c.Deadlines[i].Plan)
	}
	for i := range c.Texts {
		hide(&c.Texts[i].Plan)
	}
	for i := range c.Stakes {
		hide(&c.Stakes[i].Plan)
		for n := range c.Stakes[i].Rows {
			c.Stakes[i].Rows[n].hideIDs(n, hide)
		}
	}
}

func (r *stakeRow) hideIDs(place int, hide func(plan *string)) {
	if r.term != "" {
		r.Key = fmt.Sprint("term ", place)
	}
	hide(&r.Source)
	for _, all := range []pieces{r.Pieces, r.Flags} {
		for i := range all {
			hide(&all[i].Plan)
		}
	}
}
