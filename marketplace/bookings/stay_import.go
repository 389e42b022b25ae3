package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// checkFirst leaves a future stay as a request, for the lead to look at.
const checkFirst = rooms.Stopped | rooms.LevelNeverSuggest&^(rooms.RequestFindings|rooms.TurnedDown|rooms.JustDeclined|rooms.WomenOnly)

// BookImportedStay drafts the booking of a current or future stay.
func BookImportedStay(f *core.StayImported, b *command.BatchView, confirmed bool) ([]core.Draft, error) {
	r, err := b.Room(f.Room)
	if err != nil {
		return nil, err
	}
	prices, err := listRent(b, f, r)
	if err != nil {
		return nil, err
	}
	begun := f.Nights.From < core.DateOf(b.Now())
	request, err := RequestBooking{Room: r.ID, Arrivals: f.People, Dates: f.Nights}.decide(b, rooms.WaivableFindings|livingThere.If(begun))
	if err != nil {
		return nil, err
	}
	asked, id := &request[0].Fact.(*core.BookingRequested).Facts, core.SubjectOf(b.Next(len(prices)))
	asked.Week = f.Week
	if begun { // all the nights have one rent
		request[len(request)-1], asked.Deadline = movedIn(r.ID, id, f.Nights.From), command.AnswerBy(core.InstantOf(b.Now()), f.Nights.To)
	}
	if begun || confirmed {
		agreed, err := AgreeImportedStay(b, f, id, slices.Concat(prices, request))
		if err == nil {
			return append(b.Drafts, agreed...), nil
		}
		if !command.IsRefusal(err) {
			return nil, err
		}
	}
	return slices.Concat(b.Drafts, prices, request), nil
}

// listRent sets the stay's weekly rent. A request needs a rent that has been listed, so it may draft a pair of prices.
func listRent(v command.View, f *core.StayImported, r *core.Room) ([]core.Draft, error) {
	if nights := core.Pence(f.Nights.Nights()); f.Total == core.Rent(r.Week, int(nights)) {
		f.Week = r.Week
	} else if f.Total > 0 {
		f.Week = (f.Total*7 + nights/2) / nights
	}
	if f.Week <= 0 {
		return nil, core.Errorf(core.Invalid, "This stay has not finished, so it needs a rent. Enter the weekly rent.").On("rent")
	}
	if _, listed := r.CapOf(f.Week); listed {
		return nil, nil
	}
	price, err := rooms.PriceRoom{Room: r.ID, Week: f.Week}.Decide(v)
	restorable, _ := core.UnderCap(v.System(), r.Cap, r.Facts.Area, r.Week, core.DateOf(v.Now()))
	switch {
	case core.CodeOf(err) == core.OverCap:
		return nil, core.Errorf(core.Invalid, "%s", core.Sentence(err)).On("rent")
	case err != nil && !command.IsRefusal(err):
		return nil, err
	case err != nil, f.Week > r.Week, restorable != core.Applied:
		return nil, core.Errorf(core.Invalid, "This room is offered at %s. Ask whoever manages the listing to change its rent to %s, "+
			"then try again.", r.Week.Week(), f.Week.Week()).On("rent")
	}
	return append(price, core.Draft{Subject: r.ID, Fact: &core.RoomPriced{Week: r.Week, Cap: r.Cap}}), nil
}

// AgreeImportedStay returns the drafts of a request with the answers of both sides. It fails if someone has to look at it first.
func AgreeImportedStay(v command.View, f *core.StayImported, id core.ID, request []core.Draft) ([]core.Draft, error) {
	b := command.NewBatchView(v)
	if err := b.Follow(f.Room); err != nil {
		return nil, err
	}
	b.Take(request)
	r, booking, err := BookingOf(b, id)
	if err != nil {
		return nil, err
	}
	if err := checkWarnings(v, f, r, booking); err != nil {
		return nil, err
	}
	waits := !rooms.KeptBy(r, v.Actor().Device)
	if waits { // before the consent, so that the keeper has it when it answers
		b.Take([]core.Draft{{Fact: &core.StayAgreed{Org: booking.Facts.GuestOrg, Booking: id, Room: r.ID, From: f.Nights.From}}})
	} else {
		b.Take(releaseWithdrawn(r))
	}
	if err := b.Decide(AcceptBooking{Booking: id, Via: core.ViaPhone}); err != nil || waits {
		return b.Drafts, err
	}
	confirmed, err := ConfirmStay(b, id, f.Nights.From)
	return append(b.Drafts, confirmed...), err
}

// releaseWithdrawn frees the nights of an expired acceptance that the request replaces. The keeper's duty would come too late.
func releaseWithdrawn(r *core.Room) (drafts []core.Draft) {
	for _, b := range r.Bookings {
		if release, isDue := b.ReleaseDue(); isDue && b.State == core.StateWithdrawn {
			drafts = append(drafts, core.Draft{Subject: r.ID, Fact: release})
		}
	}
	return drafts
}

func checkWarnings(v command.View, f *core.StayImported, r *core.Room, b *core.Booking) error {
	party, err := ReadParty(v, b.Guests())
	if err != nil || f.Nights.From < b.Dates.From {
		return err
	}
	placement := Placement{Room: r, Party: party, Nights: f.Nights}
	if err := placement.Read(v, checkFirst); err != nil {
		return err
	}
	return placement.Refusal(placement.Check(checkFirst))
}

// ConfirmStay confirms an imported stay whose nights are held, and records the arrival if it has begun.
func ConfirmStay(v command.View, booking core.ID, from core.Date) ([]core.Draft, error) {
	r, b, err := OnSide(v, booking, core.SideGuest)
	if err != nil {
		return nil, err
	}
	if from >= b.Facts.Dates.From {
		return ConfirmBooking{Booking: b.ID}.Decide(v)
	}
	confirmed := core.Draft{Subject: r.ID, Fact: &core.BookingConfirmed{Booking: b.ID}}
	if !b.ArrivedOn.IsZero() {
		return []core.Draft{confirmed}, nil
	}
	return []core.Draft{confirmed, movedIn(r.ID, b.ID, from), {Subject: r.ID, Fact: &core.BookingArrivedOn{Booking: b.ID, On: b.Dates.From}}}, nil
}

// ImportedStayID includes the organisation, so that one cannot replace another's stays.
type ImportedStayID struct {
	Org  string
	Stay core.ID
}

// ImportedStays returns the statements of kind stay.imported that apply. It takes and returns them oldest first.
func ImportedStays(all []command.Statement) (current []command.Statement) {
	seen := make(map[ImportedStayID]bool, len(all))
	for _, s := range slices.Backward(all) {
		if f, ok := s.Fact.(*core.StayImported); ok && !seen[ImportedStayID{f.Org, f.Stay}] {
			if seen[ImportedStayID{f.Org, f.Stay}] = true; f.Nights.Nights() > 0 {
				current = append(current, s)
			}
		}
	}
	slices.Reverse(current)
	return current
}

// ImportedStayDraft seals the traces by which a list finds its stay again.
func ImportedStayDraft(f *core.StayImported, traces string) core.Draft {
	readers := []core.Audience{{Ring: core.RingLeads, Org: f.Org}, {Ring: core.RingRecovery, Org: f.Org}}
	seal := core.Seal{Class: core.ClassB, To: readers, Fields: map[core.Field]string{core.FieldReference: traces}}
	return core.Draft{Fact: f, Private: core.Private{Seal: []core.Seal{seal}}}
}

// takeOverImported lets a booking have the first or last nights of a stay from a list, so that they can be paid for. It
// shortens that stay, so that no night counts twice.
func (p *party) takeOverImported(v command.View, nights core.Range) ([]core.Draft, error) {
	all, err := v.Statements(core.StayImported{}.Kind())
	if err != nil {
		return nil, err
	}

	var drafts []core.Draft
	for _, s := range ImportedStays(all) {
		stay := *s.Fact.(*core.StayImported)
		if !stay.Nights.Overlaps(nights) || !p.includesAny(stay.People) {
			continue
		}
		opened, err := v.Opened(s.Ref)
		if err != nil {
			return nil, err
		}
		rest := stay.Nights.Without(nights)
		isSameParty := len(stay.People) == len(p.facts.People) && !slices.ContainsFunc(stay.People, func(id core.ID) bool {
			return !slices.Contains(p.facts.People, id)
		})
		mayShorten := command.MayState(v.System(), v.Actor(), stay.Org, core.DateOf(v.Now())) == nil

		switch {
		case len(rest) > 1 || !isSameParty || !mayShorten:
			return nil, core.Errorf(core.Invalid, "This guest’s stay from %s has already been imported. "+
				"Their lead can record its first or last nights, for the same guests. "+
				"To change it in any other way, correct your list of stays and import it again.", stay.Nights).On("dates")
		case len(rest) == 0:
			drafts = append(drafts, core.Draft{Fact: &core.StayImported{Org: stay.Org, Stay: stay.Stay}})
		default:
			stay.Total = stay.Total * core.Pence(rest[0].Nights()) / core.Pence(stay.Nights.Nights())
			stay.Nights = rest[0]
			drafts = append(drafts, ImportedStayDraft(&stay, opened[core.FieldReference]))
		}
	}
	return drafts, nil
}

// undoNotedStay also gives an imported stay back the nights that the booking took over.
type undoNotedStay struct {
	end     MarkLeft
	written []core.Ref
}

// Decide implements [command.Command].
func (c undoNotedStay) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := c.end.Decide(v)
	if err != nil {
		return nil, err
	}
	all, err := v.Statements(core.StayImported{}.Kind())
	if err != nil {
		return nil, err
	}

	var own, others []command.Statement
	for _, s := range all {
		if slices.Contains(c.written, s.Ref) {
			own = append(own, s)
		} else {
			others = append(others, s)
		}
	}
	for _, was := range ImportedStays(others) {
		stay := was.Fact.(*core.StayImported)
		isShortened := func(s command.Statement) bool {
			f, ok := s.Fact.(*core.StayImported)
			return ok && f.Stay == stay.Stay && s.Clock > was.Clock
		}
		if !slices.ContainsFunc(own, isShortened) {
			continue
		}
		opened, err := v.Opened(was.Ref)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, ImportedStayDraft(stay, opened[core.FieldReference]))
	}
	return drafts, nil
}
