package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/volunteers"
)

// journeyColumns is the columns of arrivals that hold team, answers and first working day. Only a whole heading finds them.
var journeyColumns = []Column{
	{"lead", "Recruitment lead", []string{"named lead", "ir lead", "international recruitment lead"}, false},
	{"pastoral", "Pastoral support", []string{"pastoral lead", "pastoral person", "pastoral care", "pastoral officer", "pastoral support officer"}, false},
	{"manager", "Manager", []string{"line manager", "ward manager", "hiring manager", "recruiting manager"}, false},
	{"supervisor", "Supervisor", []string{"educational supervisor", "clinical supervisor"}, false},
	{"first_day", "First working day", []string{"start date", "employment start date", "work start date", "first day work", "starts work", "first shift", "joining date", "date joining"}, false},
	{"buddy", "Wants a buddy", []string{"wants buddy", "want buddy", "buddy wanted", "buddy required", "buddy needed", "buddy requested", "buddy y n", "would like buddy"}, false},
	{"contact_by", "How to contact", []string{"preferred contact", "contact preference", "contact method", "preferred contact method", "preferred method contact", "how to be contacted"}, false},
	{"help", "Help wanted", []string{"help needed", "help with", "wants help with", "support wanted"}, false},
	{"motives", "Reasons for coming", []string{"motivation", "reason for coming"}, false},
	{"worries", "Worries", []string{"concerns"}, false},
	{"companions", "Who comes along", nil, false},
	{"match_by", "Buddy preference", []string{"volunteer preference", "would like a volunteer who"}, false},
}

// contactParts is the words that, behind a role, head a column of that person's contact.
var contactParts = map[string]string{
	"name": "", "contact": "contact", "contact details": "contact", "email": "email", "e mail": "email", "email address": "email",
	"phone": "phone", "phone number": "phone", "telephone": "phone", "tel": "phone", "mobile": "phone",
}

func ofJourney(c Column) bool {
	return slices.ContainsFunc(journeyColumns, func(j Column) bool { return j.Field == c.Field })
}

// learnJourney adds the headings without their single words, so that "Visa start date" stays unread.
func (v *vocabulary) learnJourney() {
	for i, c := range journeyColumns {
		for _, name := range append([]string{written.Fold(c.Field), written.Fold(c.Label)}, c.Aliases...) {
			v.senses[name] = []sense{{key: c.Field}}
			for word, part := range contactParts {
				if core.TeamRole(i) <= core.TeamSupervisor {
					v.senses[name+" "+word] = []sense{{key: keyOf(c.Field, part)}}
					v.senses[name+"s "+word] = v.senses[name+" "+word] // "Manager's email"
				}
			}
		}
	}
}

// memberLists is a command that writes nothing and lists who can be named for a team, and who has left.
type memberLists struct{ active, left []query.MemberRow }

// Decide implements [command.Command].
func (m *memberLists) Decide(v command.View) ([]core.Draft, error) {
	*m = memberLists{}
	for id, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return nil, err
		}
		row := query.MemberRow{Person: *p, Name: text[core.FieldName]}
		if row.FormerNames, err = p.FormerNames(v.Text); err != nil {
			return nil, err
		}
		if v.System().HasLeft(id, 0) {
			m.left = append(m.left, row)
		} else {
			m.active = append(m.active, row)
		}
	}
	return nil, nil
}

// staff finds members of an organisation by name. See [volunteerFinder].
type staff struct {
	lead, anybody, left func(name, org string) (core.ID, error)
}

// staff counts a coordinator as a lead of every organisation.
func (m *memberLists) staff() staff {
	leads := map[string]func(name, org string) (core.ID, error){}
	return staff{anybody: volunteerFinder(m.active), left: volunteerFinder(m.left), lead: func(name, org string) (core.ID, error) {
		if leads[org] == nil {
			var rows []query.MemberRow
			for _, row := range m.active {
				if (core.Actor{Org: row.Person.Org, Roles: row.Person.Roles}).Speaks(org) {
					row.Person.Org = org
					rows = append(rows, row)
				}
			}
			leads[org] = volunteerFinder(rows)
		}
		return leads[org](name, org)
	}}
}

// journey reads the journey's columns. A value that is not understood is remarked on and keeps nobody out.
func (r *arrivalReader) journey(org string, lands core.Date) *arrivals.ImportedJourney {
	if r.staff.lead == nil {
		return nil
	}
	j := &arrivals.ImportedJourney{Start: r.firstDay(lands)}
	for role := range j.Team {
		j.Team[role] = r.member(core.TeamRole(role), org)
	}
	j.Answers.Buddy, _ = r.buddy()
	j.Answers.Texts = map[core.Field]string{
		core.FieldContactBy: r.answer("contact_by"), core.FieldHelp: r.help(), core.FieldMotives: r.answer("motives"),
		core.FieldWorries: r.worries(), core.FieldCompanions: r.answer("companions"),
		core.FieldMatchBy: r.matchWishes(),
	}
	return j
}

// wantsBuddy matches what a lead writes before she has found one.
var wantsBuddy = regexp.MustCompile(`\b(need(s|ed)?|want(s|ed)?|required|requested|please|awaiting|pending|to be|not yet|looking|maybe|unsure|sure|asked)\b`)

// buddy reads a cell that has either a wish or a name.
func (r *arrivalReader) buddy() (wish core.Wish, name string) {
	said := r.answer("buddy")
	folded := written.Fold(said)
	first, _, _ := strings.Cut(folded, " ")
	switch yes, isAnswer := written.YesNo(said); {
	case said == "", folded == "not yet":
		return core.WishUnsaid, ""
	case isAnswer && yes:
		return core.WishYes, ""
	case isAnswer, first == "declined":
		return core.WishNo, ""
	case first == "yes" || first == "no" || first == "not" || wantsBuddy.MatchString(folded) || strings.Contains(said, "?"):
		r.leaveOut("buddy", "is not a name, or a yes or no answer")
		return core.WishUnsaid, ""
	}
	return core.WishUnsaid, said
}

// nameBuddy keeps a name under "Buddy" as if it had been typed. Nobody is matched or approved.
func (r *arrivalReader) nameBuddy(who *core.Personal) {
	if _, said := r.buddy(); said != "" && who.Buddy == "" {
		buddy, _ := readHostCell(said)
		phone := cmp.Or(r.localNumber(numberToRing(r.answer("named_buddy_phone"))), buddy.phone)
		who.SetHelper(core.OfferBuddy, cmp.Or(buddy.name, said), phone)
	}
}

// answer returns a cell, or "" for such as "TBC".
func (r *reader) answer(key string) string {
	if text := r.text(key); !written.NoName(text) {
		return text
	}
	return ""
}

func (r *arrivalReader) leaveOut(field, why string) {
	r.warn("In the “%s” column, “%s” %s, so Settle has left this detail out.", labelOf(r.columns, field), spreadsheet.Short(r.text(field)), why)
}

func (r *arrivalReader) member(role core.TeamRole, org string) core.TeamMember {
	field := role.String()
	m := core.TeamMember{Named: true, Name: r.name(field)}
	if _, flag := written.YesNo(m.Name); m.Name == "" || flag {
		return core.TeamMember{}
	}
	contacts := []string{r.localNumber(r.answer(field + ":contact")), r.localNumber(written.Telephone(r.answer(field + ":phone"))), r.answer(field + ":email")}
	m.Contact = strings.Join(slices.DeleteFunc(contacts, func(s string) bool { return s == "" || written.SpoiltNumber(s) }), ", ")
	if role > core.TeamPastoral {
		return m
	}
	lead, _ := r.staff.lead(m.Name, org) // zero where nobody, or more than one, has the name
	left, _ := r.staff.left(m.Name, org)
	switch member, _ := r.staff.anybody(m.Name, org); {
	case !lead.IsZero() || role == core.TeamPastoral && !member.IsZero():
		m.Person, m.Name = cmp.Or(lead, member), ""
	case !left.IsZero():
		r.leaveOut(field, "is no longer a member")
		return core.TeamMember{}
	case role == core.TeamLead:
		r.leaveOut(field, "does not match a lead at "+org+" (or matches more than one)")
		return core.TeamMember{}
	default:
		r.warn("“%s” is listed for pastoral support. Settle found no member at %s with this name, or found more than one. "+
			"Settle will record the name and send the pastoral support reminders to the lead.", spreadsheet.Short(m.Name), org)
	}
	return m
}

func (r *arrivalReader) firstDay(lands core.Date) core.Date {
	if r.answer("first_day") == "" {
		return 0
	}
	trial := r.reader // its failure must not refuse the row
	switch day, ok := trial.moment("first_day", lands.Time().AddDate(0, -2, 0)); {
	case !ok:
		r.leaveOut("first_day", "is not a date")
	case day.date() < lands && r.text("arrival_airport") != "":
		r.leaveOut("first_day", "is before the landing date")
	default:
		return day.date()
	}
	return 0
}

// helpWords is other words for [arrivals.HelpKinds].
var helpWords = map[string]string{
	"airport": "pickup", "pick": "pickup", "phone": "sim", "banking": "bank", "insurance": "ni", "nino": "ni", "doctor": "gp", "bus": "transport",
	"town": "tour", "schools": "school", "church": "worship", "mosque": "worship", "temple": "worship", "mentoring": "mentor", "coaching": "coach",
	"shops": "shopping", "exams": "exam", "osce": "exam",
}

// wanting is what a refusal of help denies. "Cannot open a bank account" asks for it.
var wanting = regexp.MustCompile(`\b(need|want|require)\b`)

func (r *arrivalReader) help() string {
	var kinds []string
	for _, item := range listed(r.answer("help")) {
		words := strings.Fields(written.Fold(item))
		_, unwanted := withoutDenied(item, wanting)
		if len(words) == 0 || unwanted || slices.ContainsFunc(words, func(w string) bool { return w == "no" || w == "not" || w == "none" }) {
			continue
		}
		before := len(kinds)
		for _, kind := range arrivals.HelpKinds {
			if strings.EqualFold(item, guests.HelpLabel(kind)) || slices.ContainsFunc(words, func(w string) bool { return w == kind || helpWords[w] == kind }) {
				kinds = append(kinds, kind)
			}
		}
		if len(kinds) == before && !volunteers.IsConfidentialHelp(item) {
			r.keep("help", item)
		}
	}
	return strings.Join(kinds, ",")
}

// worries includes any confidential help that is wanted, because coordinators can read the notes.
func (r *arrivalReader) worries() string {
	all := r.answer("worries")
	for _, item := range listed(r.answer("help")) {
		if volunteers.IsConfidentialHelp(item) {
			all += "\nHelp wanted: " + item
			r.warn("“%s” is confidential, so it goes under “Worries”. Only the trust’s leads and the pastoral contact can read it.", spreadsheet.Short(item))
		}
	}
	return strings.TrimSpace(all)
}

// keepWorries stops confidential wishes from replacing recorded worries, which the importer may be unable to read.
func (p *Plan) keepWorries(v command.View, source *Row, a *core.Arrival, j *arrivals.ImportedJourney) error {
	if j == nil || !strings.HasPrefix(j.Answers.Texts[core.FieldWorries], "Help wanted: ") {
		return nil
	}
	known, err := volunteers.MatchFactsOf(a, v.Opened)
	stored, wishes := known.Answers.Texts[core.FieldWorries], j.Answers.Texts[core.FieldWorries]
	if !strings.Contains(wishes, stored) || !v.System().IsLeadAt(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) {
		delete(j.Answers.Texts, core.FieldWorries)
		if !strings.Contains(stored, wishes) {
			p.remark(source, "Settle has not added the confidential wish this time, because it could replace earlier worries. Their lead can add it.")
		}
	}
	return err
}

// matchPhrases is matched whole, because "a different language" must not be read as a wish for the same one.
var matchPhrases = map[string][]string{
	guests.MatchByLanguage: {"language", "same language", "speaks my language", "speaks their language"},
	guests.MatchByOrigin:   {"abroad", "from abroad", "came from abroad", "also came from abroad", "from overseas"},
}

func (r *arrivalReader) matchWishes() string {
	var wishes []string
	for _, item := range listed(strings.ReplaceAll(r.answer("match_by"), " and ", ",")) {
		said, before := written.Fold(item), len(wishes)
		for wish, phrases := range matchPhrases {
			if said == "both" || slices.Contains(phrases, said) {
				wishes = append(wishes, wish)
			}
		}
		if len(wishes) == before && said != "no preference" && r.wishInPreference() == "" {
			r.leaveOut("match_by", "is not one of the options (“same language”, “from abroad” or “both”)")
			return ""
		}
	}
	slices.Sort(wishes)
	return strings.Join(wishes, ",")
}

// journey notes what a draft changes of a journey.
func (c *Change) journey(v command.View, d *core.Draft) error {
	switch f := d.Fact.(type) {
	case *core.TeamNamed:
		var name string
		if p := v.System().Persons[f.Person]; p != nil {
			text, err := v.Text(p.Name)
			if err != nil {
				return err
			}
			name = text[core.FieldName]
		}
		m := core.TeamMember{Named: true, Name: name}
		for _, seal := range d.Private.Seal {
			m.Name, m.Contact = cmp.Or(name, seal.Fields[core.FieldName]), seal.Fields[core.FieldPhone]
		}
		c.add("Their %s is now %s.", strings.ToLower(f.Role.Label()), m.Label())
	case *core.AnswersGiven:
		c.add("This person has new questionnaire answers.")
	case *core.ArrivalStep:
		for _, seal := range d.Private.Seal {
			for _, cell := range guests.OwnColumnsIn(seal.Fields) {
				c.add("“%s” is now “%s”.", cell.Heading, spreadsheet.Short(cell.Text))
			}
		}
	case *core.StepTicked:
		switch {
		case f.Step == arrivals.StepFromTracker:
			return nil
		case f.Step != core.StepInUK:
			c.add("Their first working day is now %s.", f.On.Long())
		case f.State == core.StepDone:
			c.add("They are already in the UK, so they need no flight.")
		default:
			c.add("They are now coming from abroad.")
		}
	default:
		return nil
	}
	a, err := v.Arrival(c.Subject)
	if err != nil {
		return err
	}
	opened, err := a.Opened(v.Opened)
	c.Name = cmp.Or(nameOf(new(guests.PersonalOf(opened))), a.Facts.Alias())
	return err
}
