package held

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Source is what the record is read from.
type Source interface {
	payment.StaySource
	WithView(ctx context.Context, read func(command.View) error) error
	Me(ctx context.Context) (command.Me, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	Journey(ctx context.Context, id core.ID) (arrivals.Journey, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)
}

// Read gathers a person's records, including duplicates that were joined. It is for their leads and for coordinators.
func Read(ctx context.Context, src Source, ref *assets.Reference, id core.ID) (*Record, error) {
	me, err := src.Me(ctx)
	if err != nil {
		return nil, err
	}
	members, err := src.Members(ctx)
	if err != nil {
		return nil, err
	}
	g := gatherer{Record: &Record{system: report.SystemOf(me), practice: me.Rehearsal}, ref: ref, members: members, device: me.Device, listed: map[Item]bool{}}
	if err := src.WithView(ctx, func(v command.View) error { return g.readRecords(v, id) }); err != nil {
		return nil, err
	}
	for _, a := range g.records {
		if err := g.readPlan(ctx, src, a); err != nil {
			return nil, err
		}
	}
	if err := src.WithView(ctx, g.readHistory); err != nil { // after the bookings, which say whether the user is a host
		return nil, err
	}
	if err := src.WithView(ctx, g.readNotes); err != nil {
		return nil, err
	}
	return g.Record, nil
}

type gatherer struct {
	*Record
	ref     *assets.Reference
	members []query.MemberRow
	device  core.DeviceID
	records []*core.Arrival
	listed  map[Item]bool // in the history
}

func (g *gatherer) readRecords(v command.View, id core.ID) (err error) {
	if g.records, err = guests.RecordsOf(v, id); err != nil {
		return err
	}
	kept, sys, me := g.records[0], v.System(), v.Actor()
	if !me.Speaks(kept.Facts.Org) && !sys.IsLeadAt(me, kept.Facts.Org, core.DateOf(v.Now())) {
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can do this. Ask one of them.", command.OrgLabel(kept.Facts.Org))
	}
	g.Arrival, g.Made = kept.ID, v.Now().In(core.London).Truncate(time.Second)
	for i, a := range g.records {
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return err
		}
		heading := "A duplicate record that was merged with your main record"
		if i == 0 {
			p := guests.PersonalOf(opened)
			heading, g.Name = "Your details", strings.TrimSpace(p.Given+" "+p.Family)
		}
		g.add(heading, slices.Concat(g.describe(opened), g.describeFacts(a.Facts, a.Resident), describeStatus(sys, a))...)
		if err := g.addImportedStays(v, a.ID); err != nil {
			return err
		}
	}
	return g.readIncidents(v)
}

func (g *gatherer) describeFacts(f core.ArrivalFacts, resident bool) []string {
	site, _ := g.ref.Workplace(f.Site)
	pairs := []string{
		"Employer", g.ref.OrganisationName(f.Org), "Workplace", site.Name, "Staff group", g.ref.StaffGroupLabel(f.Group),
		"Needs", strings.Join(f.Needs.Labels(), ", "), "Languages", g.ref.LanguageNames(f.Languages...),
	}
	if f.Route != core.RouteUnknown {
		pairs = append(pairs, "Route", f.Route.Label())
	}
	if !resident && f.Airport == "" {
		pairs = append(pairs, "Expected on", core.LandingInFull(f.At))
	} else if !resident {
		airport, _ := g.ref.Airport(f.Airport)
		pairs = append(pairs, "Landing", core.LandingInFull(f.At), "Airport", cmp.Or(airport.Name, f.Airport))
	}
	if f.Nights > 0 {
		pairs = append(pairs, "Nights needed", strconv.Itoa(f.Nights))
	}
	if f.Budget > 0 {
		pairs = append(pairs, "Maximum rent", f.Budget.Week())
	}
	return pairs
}

func describeStatus(sys *core.System, a *core.Arrival) (pairs []string) {
	for _, x := range a.Arranged {
		pairs = append(pairs, "Arranged outside Settle", x.Label())
	}
	if a.Closed && a.Reason == core.ReasonSafety { // from an older version; the user may be the host
		pairs = append(pairs, "Record closed", core.ReasonOther.Label())
	} else if a.Closed {
		pairs = append(pairs, "Record closed", a.Reason.Label())
	}
	if a.Erased {
		return append(pairs, "Erased", "Your personal details have been erased. Settle keeps a short code based on "+
			"your name. This stops you being added again if someone imports an old list. "+
			"Settle also keeps "+diary.LeftAfterErasing+".")
	}
	return append(pairs, "How long details are kept", "Your personal details are deleted "+
		plural.Of(sys.Retention(a.Facts.Org), "day")+" after the last night you need a room. "+
		"If your trust changed this period after your details were saved, the earlier period still applies. "+
		"Messages and the names on bookings are kept for a year.")
}

func (g *gatherer) readPlan(ctx context.Context, src Source, a *core.Arrival) error {
	j, err := src.Journey(ctx, a.ID)
	if err != nil {
		return err
	}
	if a.JoinedTo.IsZero() { // the journey of a duplicate was copied to the record that stays
		g.addJourney(&j)
	}
	bookings, err := src.Bookings(ctx, bookings.BookingFilter{Arrival: a.ID, Sort: "dates"})
	if err != nil {
		return err
	}
	for i := range bookings {
		if err := g.addBooking(ctx, src, bookings[i].Booking, a.ID); err != nil {
			return err
		}
	}
	pairings, err := src.Pairings(ctx, volunteers.PairingFilter{Arrival: a.ID})
	for i := range pairings {
		g.addPairing(&pairings[i])
	}
	return err
}

func (g *gatherer) addJourney(j *arrivals.Journey) {
	if j.Answers.Given {
		g.add("Your answers", j.Answers.Pairs()...)
	}
	var team, steps []string
	for role, m := range j.Team {
		if m.Named {
			team = append(team, core.TeamRole(role).Label(), m.Label())
		}
	}
	g.add("The people who support you", team...)
	for _, key := range arrivals.JourneyDays {
		steps = append(steps, arrivals.DayLabel(key), day(j.Days[key]))
	}
	for i := range j.Steps {
		if s := &j.Steps[i]; s.Answered() || s.Planned {
			steps = append(steps, s.Title, s.Note(j.Today))
		}
	}
	g.add("Your steps", append(steps, "Left the trust", day(j.Left))...)
	if h := j.Home; h != (core.NextHome{}) {
		g.add("Your next home", "Search", h.State.Label(), "From", day(h.From),
			"Guarantor", strings.TrimSpace(h.Guarantor.Label()+" "+g.ref.OrganisationName(h.Org)))
	}
}

func (g *gatherer) addBooking(ctx context.Context, src Source, id, guest core.ID) error {
	b, err := src.BookingDetail(ctx, id)
	if err != nil {
		return err
	}
	pay, err := payment.ReadStay(ctx, src, &b)
	if err != nil {
		return err
	}
	for _, left := range b.Fold.GuestsLeft {
		if left.Arrival == guest { // the booking continued for those who shared it
			own := command.PlannedBed{ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}.For(&left)
			b.State, b.ArrivedOn, b.LeftOn = own.State, own.ArrivedOn, own.LeftOn
		}
	}
	movedIn, on := bookings.StayDaysFor(&b.Fold, guest).Arrival("Moved in")
	if b.ArrivedOn.IsZero() { // she was taken off it before she came
		on = 0
	}
	pairs := []string{
		"Area", b.Outcode, "Host", b.HostName, "Nights", bookings.ShownDates(b.BookingRow).String(), "Rent", b.Week.Week(), "Status", b.State.Label(),
		movedIn, day(on), "Moved out", day(b.LeftOn),
	}
	if pay.Recorded() || pay.Deposit > 0 {
		pairs = append(pairs, "Who pays", strings.Join(pay.Summary(), " "))
	}
	// The host's health is their own business, and a safety concern may be the host's, so it is reviewed with its incident.
	why := b.Fold.Reason
	toReview := why == core.ReasonSafety && slices.ContainsFunc(g.Incidents, func(x safety.Incident) bool { return x.Booking == id })
	if why != core.ReasonOther && why != core.ReasonHostUnwell && !toReview {
		pairs = append(pairs, "Why it ended", why.Label())
	}
	for _, check := range b.Fold.Checks {
		pairs = append(pairs, "Right to rent checked", day(check.On))
	}
	g.add("Booking: "+b.RoomTitle, pairs...)
	return src.WithView(ctx, func(v command.View) error { return g.readAnswers(v, &b) })
}

func (g *gatherer) addPairing(p *volunteers.PairingRow) {
	pairs := []string{"Volunteer", p.Volunteer, "Status", p.State.Label()}
	if !p.At.IsZero() {
		pairs = append(pairs, "When", p.Kind.When(p.At))
	}
	for _, c := range p.Contacts {
		pairs = append(pairs, "Contact on "+c.On.Long(), c.How.Label())
	}
	g.add("Help from a volunteer: "+p.Kind.Label(), pairs...)
}
