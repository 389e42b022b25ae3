package thanks

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// RentSource is the store.
type RentSource interface {
	Source
	StayNews(ctx context.Context) (*probable.News, error)
}

// RentEmail is what one host can be sent after an export.
type RentEmail struct {
	payment.Statement
	Draft   notice.Draft // its To is empty if they cannot be emailed
	Phone   string
	LeftOut string // why there is no draft; empty if there is one

	Untold []UntoldDeparture // that they must hear of first, because the email would reveal it
}

// UntoldDeparture is a guest's early departure that no lead has told the host of.
type UntoldDeparture struct {
	On   core.Date
	Told command.Way // records that a lead now has
}

// Words gives the date, and what to check before telling the host.
func (d UntoldDeparture) Words() string {
	return "A guest left on " + d.On.Long() + ". " + notice.CheckSafeToTell
}

// Summary returns words such as "£257.14 for 12 nights".
func (e *RentEmail) Summary() string {
	sum := payment.Pounds(cmp.Or(e.ToPay, max(e.Paid, 0)))
	switch {
	case e.ToRecover > 0:
		return payment.Pounds(e.ToRecover) + " to recover"
	case len(e.Stays) > 1:
		return sum + " for " + plural.Of(len(e.Stays), "stay")
	case len(e.Stays) == 1 && len(e.Stays[0].Adjustments) == 0:
		return sum + " for " + plural.Of(e.Stays[0].Nights.Count, "night")
	}
	return sum + ", with an adjustment"
}

// Drafts returns the emails that can be sent.
func Drafts(all []RentEmail) (drafts []notice.Draft) {
	for i := range all {
		if all[i].Draft.To != "" {
			drafts = append(drafts, all[i].Draft)
		}
	}
	return drafts
}

// AfterExport explains a failure to save the emails, so that nobody thinks that the list was lost too.
func AfterExport(err error, list string) error {
	return &core.Error{Code: core.CodeOf(err), Err: err, Message: "The rent emails have not been saved. " +
		core.Sentence(err) + " This only affects the emails. " + list + " has been saved and recorded, so send it to finance."}
}

// Rent drafts an email to each host on a month's exported list, so that they can say if it is wrong.
func Rent(ctx context.Context, src RentSource, m *payment.Month) ([]RentEmail, error) {
	statements, err := m.Statements()
	if err != nil || len(statements) == 0 {
		return nil, err
	}
	var bookings []core.ID
	for _, s := range statements {
		for _, stay := range s.Stays {
			bookings = append(bookings, stay.Booking)
		}
	}
	var r rentReader
	if r.agreements, err = agreementsOf(ctx, src, bookings); err != nil {
		return nil, err
	}
	if r.news, err = src.StayNews(ctx); err != nil {
		return nil, err
	}
	all := make([]RentEmail, len(statements))
	for i, s := range statements {
		if all[i].Statement, err = r.asHeard(ctx, src, s); err != nil {
			return nil, err
		}
	}
	return all, src.WithView(ctx, func(v command.View) error {
		if err := r.readObstacles(v); err != nil {
			return err
		}
		for i := range all {
			if err := r.draft(v, &all[i]); err != nil {
				return err
			}
		}
		return nil
	})
}

// agreementsOf returns those of some bookings, and of any other whose host has not been told of a departure.
func agreementsOf(ctx context.Context, src Source, bookings []core.ID) (map[core.ID]*notice.Agreement, error) {
	current, err := src.Notices(ctx, core.ID{})
	if err != nil {
		return nil, err
	}
	requests, err := src.Requests(ctx, bookings)
	all := map[core.ID]*notice.Agreement{}
	for _, n := range current {
		if n.LeftEarly {
			all[n.ID] = n.Agreement
		}
	}
	for id, notices := range requests {
		all[id] = notices[len(notices)-1].Agreement
	}
	return all, err
}

// isUntold is never true of the user's own room, or the warning would tell them.
func isUntold(a *notice.Agreement) bool { return a.LeftEarly && a.Departure.IsSinceUpgrade() && !a.Own }

type rentReader struct {
	agreements map[core.ID]*notice.Agreement
	news       *probable.News
	obstacles  map[core.ID]string            // by each ID that can stand for a host
	untold     map[core.ID][]UntoldDeparture // in the same way
}

// asHeard adds each stay's leaving date and deposit.
func (r *rentReader) asHeard(ctx context.Context, src Source, s payment.Statement) (payment.Statement, error) {
	for i := range s.Stays {
		stay := &s.Stays[i]
		a := r.agreements[stay.Booking]
		if a == nil {
			continue
		}
		b, err := src.BookingDetail(ctx, stay.Booking)
		if err != nil {
			return s, err
		}
		if a.Stay != nil {
			stay.Deposit = a.Stay.Deposit
		}
		if stay.HasLeft = b.State.In(core.StateCancelled, core.StateNoShow); !stay.HasLeft && !b.StaysOn {
			stay.Leaves = cmp.Or(a.Heard.Nights.To, b.Dates.To)
			if stay.HasLeft = !b.LeftOn.IsZero(); stay.HasLeft {
				stay.Leaves = b.LeftOn
			}
			stay.IsPast = stay.Leaves < r.news.Now.Date()
		}
	}
	return s, nil
}

// readObstacles covers all a host's stays, whether or not they are on the list.
func (r *rentReader) readObstacles(v command.View) error {
	merges, err := v.Index().Merges()
	if err != nil {
		return err
	}
	reasons := map[core.ID]string{}
	for _, booking := range r.news.InDoubt() {
		reasons[booking] = "An email about one of their stays needs following up."
		if !r.news.WordAbout(booking).Left.IsZero() {
			reasons[booking] = "One of their guests has said that they have left."
		}
	}
	for booking, a := range r.agreements {
		if isUntold(a) {
			reasons[booking] = "They have not been told that a guest has left."
		}
	}
	r.obstacles, r.untold = map[core.ID]string{}, map[core.ID][]UntoldDeparture{}
	for booking, reason := range reasons {
		room, err := v.RoomOfBooking(booking)
		if core.CodeOf(err) == core.NotFound {
			continue
		} else if err != nil {
			return err
		}
		for _, id := range []core.ID{merges.Kept(room.HostPerson()), room.Facts.Home, room.ID} {
			r.obstacles[id] = max(r.obstacles[id], reason) // always the same one of several
			if a := r.agreements[booking]; a != nil && isUntold(a) {
				r.untold[id] = append(r.untold[id], r.departureFrom(a))
			}
		}
	}
	return nil
}

func (r *rentReader) departureFrom(a *notice.Agreement) UntoldDeparture {
	return UntoldDeparture{On: a.Departure.On, Told: command.Way{Label: "I have told them", Do: a.Told(r.news.Now)}}
}

func isStopped(v command.View, s *payment.Statement) (bool, error) {
	for _, stay := range s.Stays {
		room, err := v.RoomOfBooking(stay.Booking)
		if err != nil {
			return false, err
		}
		clearance, err := command.RoomClearance(v, room)
		if err != nil || clearance.Stopped {
			return clearance.Stopped, err
		}
	}
	return false, nil
}

func (r *rentReader) whyLeftOut(s *payment.Statement) string {
	isUnknown := func(stay payment.StatedStay) bool { return r.agreements[stay.Booking] == nil }
	switch {
	case r.obstacles[s.ID] != "":
		return r.obstacles[s.ID]
	case r.news.WordFrom(s.ID) != nil:
		return "An email from them needs following up."
	case s.LacksStay:
		return "One of their stays is not on the list."
	case s.NewHost:
		return "Their room now has another host."
	case slices.ContainsFunc(s.Stays, isUnknown):
		return "Settle does not email former members."
	}
	return ""
}

func (r *rentReader) draft(v command.View, e *RentEmail) error {
	stopped, err := isStopped(v, &e.Statement)
	if err != nil {
		return err
	}
	if stopped {
		e.LeftOut = "Placements with them have been stopped."
		return nil
	}
	if e.LeftOut = r.whyLeftOut(&e.Statement); e.LeftOut != "" {
		e.Untold = r.untold[e.ID]
		slices.SortFunc(e.Untold, func(x, y UntoldDeparture) int { return cmp.Compare(x.On, y.On) })
		return nil
	}

	a := *r.agreements[e.Stays[0].Booking]
	if me := v.Actor().Person; a.Lead != me { // the writer signs it
		contact, err := members.ContactOf(v, me)
		if err != nil {
			return err
		}
		a.Lead, a.LeadsOwnNumber = me, contact.AsLead().Phone
	}
	if err := a.Describe(v); err != nil {
		return err
	}
	if e.Phone = a.Phone; !a.Contact.MailOff && !a.HasLeft && !a.Refused {
		e.Draft = a.RentLetter(e.Statement)
	}
	return nil
}
