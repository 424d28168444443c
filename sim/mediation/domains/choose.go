package domains

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// contents has the domains and parties that the files of a folder describe. Usually there is only
// one domain.
type contents struct {
	options *Options
	domains []*Domain // still without profiles
	parties []*party
}

// party is a party that a file describes. Its profile is read later, because this needs the issues
// of a domain.
type party struct {
	file, name string  // the names of the file and of the party
	domainName string  // the name of the domain to which the profile belongs; "" if the file does not say it
	own        *Domain // a domain with the issues that the profile itself lists; can be nil if it lists none

	// read reads the profile, with the utilities in the order of the domain's issues. It returns
	// nil for a file in the format Genius that has no utilities.
	read func(*Domain) (*Profile, error)
}

// domain returns the domain to import: see [contents.chooseDomain]. It adds the profiles that the
// user chose with --profile, or all profiles that belong to the domain.
func (c *contents) domain() (*Domain, error) {
	parties, err := c.chosenParties()
	if err != nil {
		return nil, err
	}
	d, err := c.chooseDomain(parties)
	switch {
	case err != nil:
		return nil, err
	case d.err != nil:
		return nil, d.err
	case len(d.Issues) == 0:
		return nil, fmt.Errorf("%s: the domain lists no issues to negotiate", d.Files[0])
	}
	for _, p := range parties {
		q, err := c.profile(p, d)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", p.file, err)
		}
		if q != nil {
			d.Profiles = append(d.Profiles, *q)
			if !slices.Contains(d.Files, p.file) {
				d.Files = append(d.Files, p.file)
			}
		}
	}
	switch n := len(d.Profiles); {
	case n == 0:
		return nil, fmt.Errorf("%s has no preference profiles; put them into the same directory. If they are already there, "+
			"choose them with --profile", d.Files[0])
	case n > maxProfiles:
		return nil, fmt.Errorf("%s has %d preference profiles, but a scenario can have at most %d; choose some with --profile",
			d.Files[0], n, maxProfiles)
	}
	return d, nil
}

// profile reads the profile of a party for a domain. It returns nil for a file in the format Genius
// that has no utilities. If the profile belongs to another domain, and the user did not choose this
// profile, the result is also nil. But if the user named a folder and not a file, such a profile is
// an error.
func (c *contents) profile(p *party, d *Domain) (*Profile, error) {
	fit, chosen := p.fit(d), len(c.options.Profiles) > 0 || p.file == c.options.named
	belongs := fit >= 0 && !slices.ContainsFunc(c.domains, func(x *Domain) bool { return p.fit(x) > fit })
	switch {
	case belongs || chosen && p.hasIssuesOf(d):
		return p.read(d)
	case chosen:
		return nil, fmt.Errorf("the profile's issues differ from those in %s; "+
			"use --profile to choose profiles with the same issues", d.Files[0])
	case c.options.named == "":
		return nil, fmt.Errorf("the profile belongs to a different domain than %s. To skip it, "+
			"import the file %[1]s instead of the directory", d.Files[0])
	}
	d.addLoss(p.file, "the profile was skipped because it belongs to another domain. If both domains have the same issues, "+
		"you can choose the profile with --profile")
	return nil, nil
}

// hasIssuesOf reports whether the issues that a party lists are those of a domain. It returns true
// if the party lists none. It also returns true for every file in the format Genius, because such a
// file may leave some issues out.
func (p *party) hasIssuesOf(d *Domain) bool {
	return p.own == nil || p.own.Format == Genius || d.sameIssues(p.own)
}

// fit returns how well a party fits a domain: the greater, the better. It returns -1 if the party
// certainly belongs to another domain. If several domains have the same issues, the names of the
// files decide: the party in car-seller.xml fits the domain in car.xml.
func (p *party) fit(d *Domain) int {
	if p.domainName != "" && p.domainName != d.Name || !p.hasIssuesOf(d) {
		return -1
	}
	name, fit := withoutExtension(d.Files[0]), 0
	for fit < min(len(name), len(p.file)) && name[fit] == p.file[fit] {
		fit++ // count the letters with which both file names begin
	}
	if fit == len(name) {
		fit += 1000 // the name of the party's file begins with the whole name of the domain's file, without its extension
	}
	if _, err := p.read(&Domain{Issues: d.Issues}); err == nil {
		fit += 10_000 // the profile can be read with the issues of the domain
	}
	return fit
}

// chosenParties returns the parties that the user named with --profile, in the user's order. If the
// user named none, it returns all parties.
func (c *contents) chosenParties() ([]*party, error) {
	if len(c.options.Profiles) == 0 {
		return c.parties, nil
	}
	var all []*party
	for _, name := range c.options.Profiles {
		var names []string
		found := false
		for _, p := range c.parties {
			names = append(names, p.name)
			if name == p.name || name == p.file || name == withoutExtension(p.file) {
				found = true
				if !slices.Contains(all, p) { // the user can name a profile twice, by its name and by its file
					all = append(all, p)
				}
			}
		}
		if !found {
			return nil, fmt.Errorf("unknown profile %.60q (available: %s)", name, cmp.Or(strings.Join(names, ", "), "none"))
		}
	}
	return all, nil
}

// chooseDomain returns the domain to import. If the user named a file, this is the domain in the
// file, or the domain that fits the profile in the file. Otherwise, it is the only domain in the
// folder. If no file describes a domain, chooseDomain returns the issues that a profile lists.
func (c *contents) chooseDomain(parties []*party) (*Domain, error) {
	if i := slices.IndexFunc(c.domains, func(d *Domain) bool { return d.Files[0] == c.options.named }); i >= 0 {
		return c.domains[i], nil
	}
	if i := slices.IndexFunc(c.parties, func(p *party) bool { return p.file == c.options.named }); i >= 0 {
		best, most := c.parties[i].own, -1
		for _, d := range c.domains {
			if fit := c.parties[i].fit(d); fit > most {
				best, most = d, fit
			}
		}
		if best != nil {
			return best, nil
		}
	}
	switch {
	case len(c.domains) > 1:
		return nil, fmt.Errorf("%s and %s are both domains; import one of these files instead of the directory",
			c.domains[0].Files[0], c.domains[1].Files[0])
	case len(c.domains) == 1:
		return c.domains[0], nil
	case len(parties) == 0:
		return nil, errors.New("no file lists the issues of a domain. Such a file has a <negotiation_template> (Genius), issuesValues (GeniusWeb) or issues (NegMAS). With --format, only files of that format are read")
	case parties[0].own != nil:
		return parties[0].own, nil
	}
	_, err := parties[0].read(&Domain{})
	return nil, fmt.Errorf("no file lists the issues of the domain; put the domain's file into the same directory as the "+
		"profiles. The first problem was: %s: %w", parties[0].file, cmp.Or(err, errors.New("the file does not list the issues")))
}
