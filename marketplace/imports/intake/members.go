package intake

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
)

// PeopleColumns are the columns of a list of hosts and volunteers.
var PeopleColumns = []Column{
	{"name", "Full name", []string{"host", "host name", "hosts name", "host s name", "volunteer", "volunteer name", "landlord", "landlord name", "owner name"}, true},
	{"email", "Email", []string{"host email", "hosts email", "host s email", "host email address", "landlord email", "contact email", "nhs email", "work email address"}, false},
	{"phone", "Phone", []string{"host phone", "hosts phone", "host s phone", "host mobile", "host phone number", "landlord phone", "contact phone", "mobile phone number"}, false},
	{"given_name", "First name", nil, false},
	{"family_name", "Last name", nil, false},
	{"trust_ods", "Organisation", nil, false},
	{"roles", "Roles", []string{"settle roles", "settle role", "role"}, false},
}

// PlanPeople plans an import of hosts and volunteers with a dry run, and changes nothing. An email address says who is who,
// so namesakes are two people. m is nil to detect the columns.
func PlanPeople(ctx context.Context, store Store, t *Table, m Mapping, a Answers) (*Plan, error) {
	return planKnownPeople(ctx, store, t, m, a, nil)
}

// planKnownPeople is [PlanPeople] for a list in which the members on some lines are already known.
func planKnownPeople(ctx context.Context, store Store, t *Table, m Mapping, a Answers, known map[int]*members.KnownMember) (*Plan, error) {
	read, err := readingFor(t, PeopleColumns, m, a)
	if err != nil {
		return nil, err
	}
	members, err := indexMembers(ctx, store)
	if err != nil {
		return nil, err
	}
	if !members.mayAdd && !(t.emailed && members.isLead) {
		return nil, core.Errorf(core.NotAllowed, "Only a coordinator, or a lead who is also a Settle registrar, can import people. Ask one of them.")
	}
	p := newPlan(t, read, PeopleColumns)
	list := peopleList{members: members, trust: namesIn(read.reference).trust, org: a.Org, earlier: map[string]imports.ImportPerson{}}
	list.offered, list.awaited = offeredRoles(t, a), map[string]imports.ImportPerson{}
	list.known = known
	list.findNamesakes(t, read)
	err = p.gather(ctx, store, "person", func(source *Row) (*reader, command.Command, [16]byte) {
		r := newReader(t, read, PeopleColumns, source)
		return &r, list.person(&r), [16]byte{}
	})
	if err != nil {
		return nil, err
	}
	p.people, p.awaited = list.earlier, list.awaited
	return p, nil
}

// Members returns the members whom a plan of people has matched or added. Call it after Apply.
func (p *Plan) Members(ctx context.Context, store Store) ([]members.KnownMember, error) {
	index, err := indexMembers(ctx, store)
	var all []members.KnownMember
	for _, c := range p.people {
		if m := index.withEmail(c.Email); m != nil {
			all = append(all, *m)
		} else if m := index.withName(c.Name, c.Org, c.Email); m != nil {
			all = append(all, *m)
		}
	}
	slices.SortFunc(all, func(a, b members.KnownMember) int {
		return strings.Compare(a.Name+a.ID.String(), b.Name+b.ID.String())
	})
	return slices.CompactFunc(all, func(a, b members.KnownMember) bool { return a.ID == b.ID }), err
}

type peopleList struct {
	members *memberIndex
	trust   func(string) (string, bool)
	org     string
	earlier map[string]imports.ImportPerson // by identity
	awaited map[string]imports.ImportPerson // see Plan.awaited
	emails  map[string][]string             // the list's addresses for each name
	lines   map[string]int                  // of each identity's last row
	known   map[int]*members.KnownMember    // by line
	others  namesakes
	offered func(*Row) core.Roles
}

func (l *peopleList) findNamesakes(t *Table, read *Reading) {
	l.emails, l.lines, l.others = map[string][]string{}, map[string]int{}, namesakes{}
	for _, key := range slices.Sorted(maps.Keys(l.members.byName)) {
		for _, m := range l.members.byName[key] {
			l.others.add(m.Org, namesake{name: m.Name, phone: m.Contact.Phone})
		}
	}
	for i := range t.Rows {
		r := newReader(t, read, PeopleColumns, &t.Rows[i])
		if name, email := wordsOf(r.fullName()), strings.ToLower(r.memberEmail()); email != "" {
			l.emails[name] = appendOnce(l.emails[name], email)
		}
	}
}

// identity tells the people of one list apart.
func identity(name, org, email string) string {
	if email != "" {
		return strings.ToLower(email)
	}
	return org + " " + wordsOf(name)
}

func (l *peopleList) person(r *reader) imports.ImportPerson {
	c := imports.ImportPerson{
		Name: r.fullName(), Org: r.org("trust_ods", l.org, l.trust), Email: r.memberEmail(), Roles: r.roles(l.offered(r.row)),
	}
	c.Org = l.members.orgOf(r, c.Name, c.Org)
	c.Phone = r.memberPhone(cmp.Or(l.known[r.row.Line], l.members.withEmail(c.Email)))
	if c.Name == "" {
		r.fail("name", "The name is missing. Enter the person’s name.")
	}
	if _, err := members.CheckEmail(c.Email); err != nil {
		r.fail("email", "“%s” is not an email address. Enter one address, like name@example.org.", spreadsheet.Short(c.Email))
	}
	if r.leftOut = l.members.whyErased(c.Name, c.Org, c.Email); r.leftOut != "" {
		return c
	}
	who := identity(c.Name, c.Org, c.Email)
	before, again := l.earlier[who]
	switch {
	case again && !mayBeOnePerson(before.Name, c.Name):
		r.fail("email", "The email address for %s is also listed for %s, on line %d. Enter a different email address for each person.",
			spreadsheet.Short(c.Name), spreadsheet.Short(before.Name), l.lines[who])
	case again && c.Email == "" && before.Phone != "" && c.Phone != "" && before.Phone != c.Phone:
		r.fail("email", "There are 2 people called %s. Add an email address for each of them.", spreadsheet.Short(c.Name))
	case c.Email == "" && len(l.emails[wordsOf(c.Name)]) > 0:
		r.fail("email", "%s is also on another row, with an email address. Add an email address to this row to show "+
			"whether it is the same person.", spreadsheet.Short(c.Name))
	case again && c.Phone == "":
		c.Phone = before.Phone
	}
	c.Roles |= before.Roles
	asListed := c
	if l.match(r, &c); r.reason != "" {
		return c
	}
	if c.Person.IsZero() && !l.members.mayAdd {
		switch offered := l.offered(r.row); {
		case c.Email != "" && offered.Has(core.RoleHost): // their room keeps their details
			r.leftOut = whyNewHost
		case c.Email != "" && offered.Has(core.RoleVolunteer):
			r.leftOut, l.awaited[who] = whyNewVolunteer, c
		default:
			r.fail("name", "%s is not a member yet, and you cannot add people. Forward their email to a coordinator.", spreadsheet.Short(c.Name))
		}
		return c
	}
	switch r.same = who; {
	case !c.Person.IsZero():
		r.same = c.Person.String() // a member may have answered from two addresses
	case again:
		r.warnOfOtherName(c.Name, before.Name, fmt.Sprint("on line ", l.lines[who]))
	default:
		l.others.warn(r, &c)
		l.others.add(c.Org, namesake{c.Name, c.Phone, c.Email, r.row.Line})
	}
	l.earlier[who], l.lines[who] = asListed, r.row.Line
	return c
}

// match finds the member that a row is about, if there is one.
func (l *peopleList) match(r *reader, c *imports.ImportPerson) {
	m := l.members.withEmail(c.Email)
	switch sameName := l.members.byName[c.Org+" "+wordsOf(c.Name)]; {
	case m == nil && l.known[r.row.Line] != nil:
		m = l.known[r.row.Line]
	case m != nil && !mayBeOnePerson(nameLike(m, c.Name), c.Name):
		r.fail("email", othersEmail, spreadsheet.Short(m.Name), spreadsheet.Short(c.Name))
	case m != nil:
		r.warnOfOtherName(c.Name, nameLike(m, c.Name), "in Settle")
		c.Email = "" // they may have a newer one
		if !r.namesRoles() {
			c.Roles = l.offered(r.row) // the default must not restore a role that was removed
		}
	case slices.ContainsFunc(sameName, func(m *members.KnownMember) bool { return !m.Contact.EmailIn.IsZero() && len(m.Emails) == 0 }):
		r.fail("email", "This computer cannot check the email address for %s yet. "+
			"Share changes with a recruitment lead’s computer, then try again.", spreadsheet.Short(c.Name))
	case c.Email == "" && len(sameName) > 1:
		r.fail("email", "There are %d members called %s. Add an email address to show which person you mean.", len(sameName), spreadsheet.Short(c.Name))
	case len(sameName) == 1 && onlyNamesake(sameName[0], c.Email, c.Phone):
	case len(l.emails[wordsOf(c.Name)]) <= 1:
		if m = l.members.withName(c.Name, c.Org, c.Email); r.mayBeNamesake(l.members, m, c.Email, c.Phone) {
			m = nil
		} else if m != nil && c.Email != "" && r.namesake == "" {
			r.warn("Someone called %s is already in Settle, without an email address. "+
				"Settle has assumed they are the same person. Check that this is right.", m.Name)
		} else if m != nil && !r.namesRoles() && m.Roles&members.ImportedRoles != 0 {
			c.Roles = l.offered(r.row)
		}
	}
	if m != nil && m.Roles == 0 {
		r.fail("name", "%s is no longer a member. To add them again, give them a role on the People page.", spreadsheet.Short(m.Name))
	}
	if m != nil {
		c.Person, c.Name, c.Org = m.ID, m.Name, m.Org
		r.dropRemovedRoles(c, m)
	} else if c.Email == "" && c.Phone == "" {
		r.warn("This person has no email address or phone number, so leads cannot contact them.")
	}
}

// onlyNamesake reports whether a row would give a member an email address although their phone numbers differ.
func onlyNamesake(m *members.KnownMember, email, phone string) bool {
	theirs, ours := lastDigits(m.Contact.Phone), lastDigits(phone)
	return email != "" && len(m.Emails) == 0 && theirs != "" && ours != "" && theirs != ours
}

const othersEmail = "This email address belongs to %s. Enter a different email address for %s."

// dropRemovedRoles stops a list from giving back a role that a member no longer has.
func (r *reader) dropRemovedRoles(c *imports.ImportPerson, m *members.KnownMember) {
	var removed core.Roles
	for _, term := range m.Terms {
		removed |= term.Roles & c.Roles &^ m.Roles
	}
	if c.Roles &^= removed; removed != 0 && r.namesRoles() {
		r.warn("“%s” is no longer a %s, so Settle has not given them that role again. You can change their roles on the People page.",
			m.Name, strings.Join(removed.Names(), " or "))
	}
}

func (r *reader) fullName() string {
	given, family := r.names()
	return strings.TrimSpace(given + " " + family)
}

func (r *reader) memberEmail() string {
	if sender := r.spareSender(); sender != "" && r.read.all[AskSender] == "yes" {
		return sender
	}
	email := strings.TrimRight(r.email(), "; ")
	if isPlaceholder(email) || saysNothing(email) {
		return ""
	}
	return email
}

// roles returns the roles that a row names, or else those for what it offers, or else both.
func (r *reader) roles(offered core.Roles) core.Roles {
	roles, other := rolesIn(r.text("roles"))
	switch {
	case other == "":
	case r.read.all["roles"] != "" || !mayHoldJobTitles(r.heading("roles")):
		r.fail("roles", "You cannot give someone the role “%s” by importing a list. Enter “host”, “volunteer” or both roles.", spreadsheet.Short(other))
	case offered == 0:
		r.warn("Settle has ignored the role “%s”. A list can only make someone a host or a volunteer. "+
			"A new person with neither role in the list is given both.", spreadsheet.Short(other))
	default:
		roles |= offered
	}
	return cmp.Or(roles, offered, members.ImportedRoles)
}

func (r *reader) namesRoles() bool {
	roles, _ := rolesIn(r.text("roles"))
	return roles != 0
}

func mayHoldJobTitles(heading string) bool { return slices.Contains(foldedWords(heading), "role") }

// rolesIn returns the roles in a cell that a list may give, and the first of any other parts.
func rolesIn(cell string) (roles core.Roles, other string) {
	for _, part := range listed(cell) {
		switch strings.TrimSuffix(written.Fold(part), "s") {
		case "host":
			roles |= core.RoleHost
		case "volunteer":
			roles |= core.RoleVolunteer
		case "both":
			roles |= members.ImportedRoles
		default:
			other = cmp.Or(other, part)
		}
	}
	return roles, other
}
