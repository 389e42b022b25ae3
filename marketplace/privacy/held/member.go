package held

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// MemberSource is what a member's record is read from.
type MemberSource interface {
	Source
	Computers(ctx context.Context) ([]query.ComputerRow, error)
	HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error)
	Thread(ctx context.Context, about core.ID) ([]bookings.Letter, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
}

// What a member's record may lack, as it is listed to the reader.
const (
	lacksContact = "contact details"
	lacksHome    = "home address, and details of getting in"
	lacksIncome  = "income by tax year"
	lacksPhotos  = "photos that are on another computer"
	lacksChecks  = "details of approval checks"
	lacksLetters = "messages about bookings or matches with another trust"
)

type memberGatherer struct {
	gatherer
	*amend.MemberRecords
	ctx context.Context // of ReadMember
	src MemberSource
	me  core.Actor
	now core.Instant

	homeHidden bool // they use Settle and have not shared their address with the reader
}

// ReadMember gathers what is held about a member. It is for the member, their leads and the coordinators.
func ReadMember(ctx context.Context, src MemberSource, ref *assets.Reference, person core.ID) (*Record, error) {
	me, err := src.Me(ctx)
	if err != nil {
		return nil, err
	}
	members, err := src.Members(ctx)
	if err != nil {
		return nil, err
	}
	g := &memberGatherer{ctx: command.BeginSeries(ctx), src: src} // each stay needs its room
	g.gatherer = gatherer{Record: &Record{system: report.SystemOf(me), practice: me.Rehearsal, Member: person}, ref: ref, members: members, listed: map[Item]bool{}}
	inView := func(read func(command.View) error) func() error {
		return func() error { return src.WithView(ctx, read) }
	}
	for _, read := range []func() error{
		inView(g.readPerson), g.readComputers, inView(g.readApproval), inView(g.readHomes), g.readRooms, g.readIncome,
		inView(g.readVolunteer), g.readOffers, inView(g.readNotices), inView(g.readVersions), inView(g.readNotes),
	} {
		if err := read(); err != nil {
			return nil, err
		}
	}
	g.Unreadable = len(g.NotOpened)
	return g.Record, nil
}

func (g *memberGatherer) lacks(what string) {
	if !slices.Contains(g.NotOpened, what) {
		g.NotOpened = append(g.NotOpened, what)
	}
}

func (g *memberGatherer) readPerson(v command.View) (err error) {
	sys := v.System()
	g.me, g.now, g.Made = v.Actor(), core.InstantOf(v.Now()), v.Now().In(core.London).Truncate(time.Second)
	merges, err := v.Index().Merges()
	if err != nil {
		return err
	}
	g.Member = merges.Kept(g.Member)
	if g.MemberRecords, err = amend.RecordsOfMember(v, g.Member); err != nil {
		return err
	}
	p := g.Person
	if g.own = p.ID == g.me.Person; !g.own && !g.me.Speaks(p.Org) && !sys.IsLeadAt(g.me, p.Org, g.now.Date()) {
		return core.Errorf(core.NotAllowed, "Only this person, a lead at %s or a coordinator can do this. "+
			"Ask one of them.", command.OrgLabel(p.Org))
	}
	contact, err := members.ContactOf(v, p.ID)
	if err != nil {
		return err
	}
	text, err := v.Text(p.Name)
	if err != nil {
		return err
	}
	g.Name, g.usesSettle = text[core.FieldName], sys.Reachable(p.ID)
	g.homeHidden = !g.own && g.usesSettle && !contact.SharesAddress
	pairs := []string{
		"Name", g.Name, "Organisation", g.ref.OrganisationName(p.Org), "Roles", rolesWords(p.Roles),
		"Email", contact.Email, "Phone", contact.Phone, "Settle can email you", yesNo(contact.Mail()),
		"Your leads can answer requests for you", yesNo(contact.LeadsAnswer),
	}
	for _, t := range p.Terms[:max(0, len(p.Terms)-1)] {
		pairs = append(pairs, "Earlier roles", rolesWords(t.Roles)+" at "+g.ref.OrganisationName(t.Org))
	}
	former, err := p.FormerNames(v.Text)
	if err != nil {
		return err
	}
	for _, name := range former {
		pairs = append(pairs, "Earlier name", name)
	}
	for _, other := range g.Duplicates {
		text, err := v.Text(other.Name)
		if err != nil {
			return err
		}
		pairs = append(pairs, "Name on a merged record", text[core.FieldName])
	}
	if g.Erased != 0 {
		pairs = append(pairs, "Erased", "Your personal details were erased on "+g.Erased.Instant().Date().Long()+". "+
			"Settle keeps short codes based on your name and email address. "+
			"These stop you being added again if someone imports an old list.")
	}
	g.add("Your details", pairs...)
	if g.own {
		return nil
	}
	all, err := safety.Incidents(v)
	g.Incidents = slices.DeleteFunc(all, func(x safety.Incident) bool { return !g.isInvolvedIn(&x) })
	return err
}

func (g *memberGatherer) isInvolvedIn(x *safety.Incident) bool {
	return x.Person == g.Member || slices.ContainsFunc(g.Rooms, func(r *core.Room) bool { return r.ID == x.Room }) ||
		slices.ContainsFunc(g.Offers, func(o *core.Offer) bool {
			return slices.ContainsFunc(o.Pairings, func(p *core.Pairing) bool { return p.ID == x.Pairing })
		})
}

func (g *memberGatherer) readComputers() error {
	all, err := g.src.Computers(g.ctx)
	var pairs []string
	for _, c := range all {
		if c.Person != g.Member {
			continue
		}
		words := "Joined on " + c.Joined.Date().Long() + "."
		if !c.Seen.IsZero() {
			words += " Last connected on " + c.Seen.Date().Long() + "."
		}
		if c.Revoked {
			words += " It has been removed."
		}
		pairs = append(pairs, "Computer "+c.Device.String()[:4], words)
	}
	g.add("Your computers", pairs...)
	return err
}

func (g *memberGatherer) readApproval(v command.View) error {
	a, err := safety.ApprovalOf(v, g.Member)
	if err != nil || a.Person.IsZero() {
		return err
	}
	pairs := []string{"Status", a.State.Label(), "Approved until", day(a.Until)}
	for _, c := range a.Made {
		pairs = append(pairs, strings.TrimSpace(c.Check.Label()+" "+c.Outcode), "Checked on "+c.On.Long())
	}
	g.add("Your approval", pairs...)
	return nil
}

func (g *memberGatherer) readVolunteer(v command.View) error {
	w, err := volunteers.VolunteerOf(v, g.Member)
	if err != nil {
		return err
	}
	pairs := g.describeProfile(&w.VolunteerProfile)
	g.firstMentions(pairs)
	g.add("About you as a volunteer", pairs...)
	return nil
}

func (g *memberGatherer) describeProfile(p *volunteers.VolunteerProfile) []string {
	site, _ := g.ref.Workplace(p.Site)
	pairs := []string{"Most people you will help at a time", number(p.Limit), "Workplace", site.Name}
	if p.Group != "" {
		pairs = append(pairs, "Staff group", g.ref.StaffGroupLabel(p.Group))
	}
	if p.FromAbroad {
		pairs = append(pairs, "You moved to the UK", "Yes")
	}
	for _, away := range p.Away {
		pairs = append(pairs, "Days away", away.From.Long()+" to "+(away.To-1).Long())
	}
	return pairs
}

func (g *memberGatherer) readOffers() error {
	for _, o := range g.Offers {
		if err := g.src.WithView(g.ctx, func(v command.View) error { return g.addOffer(v, o) }); err != nil {
			return err
		}
		for _, p := range o.Pairings {
			if p.Facts.Arrival.IsZero() { // the user is kept from its guest
				continue
			}
			pairs := []string{
				"Requested", p.AskedAt.String(), "Requested by", g.nameOf(p.Facts.Lead), "Status", p.StateAt(g.now).Label(),
				"Ended", day(p.FinishedOn),
			}
			if !p.Facts.At.IsZero() {
				pairs = append(pairs, "When", o.Facts.Kind.When(p.Facts.At))
			}
			for _, c := range p.Contacts {
				pairs = append(pairs, "Contact on "+c.On.Long(), c.How.Label())
			}
			messages, err := g.messages(p.ID, p.Facts.GuestOrg)
			if err != nil {
				return err
			}
			g.add("Match: "+o.Facts.Kind.Label(), append(pairs, messages...)...)
		}
	}
	return nil
}

func (g *memberGatherer) addOffer(v command.View, o *core.Offer) error {
	words, err := volunteers.OfferWords(o, v.Text)
	f := &o.Facts
	var days []string
	for i := range 7 {
		if f.Days>>i&1 != 0 {
			days = append(days, time.Weekday((i+1)%7).String())
		}
	}
	g.add("Offer of help: "+cmp.Or(words[core.FieldTitle], f.Kind.Label()), append(g.current(words),
		"Type of help", f.Kind.Label(), "Status", o.State.Label(), "People at a time", number(o.Means),
		"Languages", g.ref.LanguageNames(f.Languages...), "Areas", strings.Join(f.Outcodes, ", "), "Airports", strings.Join(f.Airports, ", "),
		"Days", strings.Join(days, ", "), "First day", day(f.From), "Last day", day(f.Until))...)
	return err
}

// messages returns the messages about a booking or pairing.
func (g *memberGatherer) messages(about core.ID, guestOrg string) (pairs []string, _ error) {
	letters, err := g.src.Thread(g.ctx, about)
	if core.CodeOf(err) == core.NotAllowed {
		err = nil
	}
	if !g.own && g.usesSettle && !g.me.Speaks(guestOrg) { // nobody can tell whether an unreadable letter is about it
		g.lacks(lacksLetters)
	}
	for _, l := range letters {
		pairs = append(pairs, "Message from "+cmp.Or(l.From, "a former member")+", "+l.At.String(), l.Text)
	}
	return pairs, err
}

func (g *memberGatherer) readNotices(v command.View) error {
	all, err := v.Index().NoticesTo(g.Member)
	how := map[core.NoticeOutcome]string{
		core.NoticeMailed: "Email sent", core.NoticeRefused: "Email not delivered", core.NoticePhoned: "Phone call",
	}
	var pairs []string
	for _, e := range all {
		if f, ok := e.Fact.(*core.NoticeGiven); ok {
			outcome := f.Outcome
			if outcome == core.NoticePhoned && !f.Address.IsZero() { // a lead's own email
				outcome = core.NoticeMailed
			}
			pairs = append(pairs, how[outcome]+", "+e.Clock.Instant().String(), cmp.Or(noticeTopics[f.Key.Kind], "About hosting or volunteering"))
		}
		if f, ok := e.Fact.(*core.NoticeUnanswered); ok {
			what := "Phone call with no answer, "
			if !f.Undoes.IsZero() {
				what = "Record of an unanswered call undone, "
			}
			pairs = append(pairs, what+e.Clock.Instant().String(), cmp.Or(noticeTopics[f.Key.Kind], "About hosting or volunteering"))
		}
	}
	g.add("Emails and phone calls to you", pairs...)
	return err
}

var noticeTopics = map[core.TaskKind]string{
	command.TaskAnswerRequest: "A request for your room", command.TaskAnswerChange: "A change to a booking",
	command.TaskAnswerPairing: "A request for your help", command.TaskReconfirm: "Whether your room is still available",
	command.TaskRenewCheck: "A safety check", command.TaskRightToRent: "A right to rent check",
	"confirmed": "A booking or match was confirmed", "cancelled": "A booking or match was cancelled",
	"withdrawn": "A request was withdrawn", "landing_moved": "A landing time changed",
	"stay_corrected": "A stay was corrected",
	"day_before":     "A reminder of a guest or pickup", "message": "A new message about a booking",
}

func rolesWords(r core.Roles) string { return cmp.Or(strings.Join(r.Names(), ", "), "No role") }

func yesNo(yes bool) string {
	if yes {
		return "Yes"
	}
	return "No"
}

func number(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

func (r *Record) memberNotes() []string {
	notes := []string{
		"Your employer uses Settle to find rooms and support for colleagues from overseas. " +
			"Your details come from you or from your recruitment leads.",
		"Your trust’s recruitment leads and the coordinators can see your contact details. " +
			"Recruitment leads at every trust can see your name, and any room or help that you offer. " +
			"If you accept a booking, your guest and their recruitment leads get your address and phone number. " +
			"If you agree to help someone, they and their recruitment leads get your phone number.",
		"Your details and listings are kept until they are erased. " +
			"Messages, and the details that are copied into a booking or match, are kept for about a year. " +
			"For a booking, that year starts when the stay ends. Dates and rents are kept permanently.",
		"This file does not include your guests’ personal details, or anything sent to a Freedom to Speak Up guardian.",
		"This file does not include reports of incidents, or what guests say about a stay. Your employer reviews these separately.",
	}
	if r.hasPhotos() {
		notes = append(notes, "The photos are included if this file is a web page, PDF or JSON file.")
	}
	if r.NotOpened != nil {
		notes = slices.Insert(notes, 0, "This file may be incomplete. Settle could not open the following when it was created: "+
			strings.Join(r.NotOpened, "; ")+".")
	}
	return notes
}

func (r *Record) memberAdvice() string {
	advice := "Read the file before you send it, because notes and messages can mention other people. The file is not encrypted."
	if r.own {
		advice = "The file is not encrypted, so keep it somewhere safe. For any notes that leads have written about you, ask a coordinator."
	}
	if r.NotOpened == nil {
		return advice
	}
	lacks := "The file may be incomplete. Settle could not open the following on this computer: " + strings.Join(r.NotOpened, "; ") + ". "
	if r.usesSettle && !r.own {
		lacks += "This person can save their own copy on their computer. "
	}
	return lacks + advice
}
