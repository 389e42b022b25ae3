package pack

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
)

// RoomPageFor returns the page that shows a guest a booking's room, for [report.WriteHTML]. A zero guest means the first.
// It does not say where the home is or how to reach the host. Only the guest's leads and coordinators may ask. phone is as
// in [Pack], and may be empty.
func RoomPageFor(
	ctx context.Context, from Source, booking, guest core.ID, phone string, now time.Time,
) (report.Report, error) {
	p, err := readForRoomPage(ctx, from, booking, guest, now)
	if err != nil {
		return report.Report{}, err
	}
	p.Phone = strings.TrimSpace(phone)
	d, s := document{Pack: p}, &p.stays[0]
	photos, err := p.everyPhoto(ctx, s)
	if err != nil {
		return report.Report{}, err
	}
	if len(photos) > 0 {
		s.picture, photos = photos[0], photos[1:]
	}
	d.roomAtAGlance(s)
	d.aboutTheHome(s)
	if len(photos) > 0 {
		d.card("More photos", "")
	}
	for _, photo := range photos {
		d.sections = append(d.sections, report.Section{Minor: true, Picture: photo})
	}
	d.card("The rent", "")
	d.stress(s.Dates.String() + " (" + plural.Of(s.Dates.Nights(), "night") + ")")
	d.rent(s)
	d.heading = pagePayments
	d.listPayments()
	d.youCanSayNo(s)
	return d.handout("A room for you", "You can say no."), nil
}

// DescriptionWarning asks a lead to read a room's description before [RoomPageFor] is sent. Early versions imported private
// notes as descriptions. It is empty unless the room was imported and has one.
func DescriptionWarning(room *rooms.RoomDetail) string {
	if room.Facts.Import == [16]byte{} || room.Description == "" {
		return ""
	}
	warning := "The guest will read this imported description. Check it for private notes and door codes before you send the page."
	if !room.Mine {
		warning += " To change it, ask the host or a lead at " + room.HostOrgName + "."
	}
	return warning
}

func (d *document) roomAtAGlance(s *stay) {
	d.part(report.Section{Heading: s.RoomTitle, Layout: report.Glance, Picture: s.picture})
	cost := d.cost(true)
	if !s.pay.Recorded() {
		cost[1] = "The rent is " + s.pay.Rows(payment.ToGuest).Rent.Value + "."
	}
	d.answer(report.Section{}, "You pay", cost...)
	d.answer(report.Section{Beside: true}, "Your stay", plural.Of(s.Dates.Nights(), "night"), "from "+d.shortDay(s.Dates.From))
	d.heading = cmp.Or(s.host(), "Who you will live with")
	d.say(cmp.Or(join(" ", d.household(s), s.sharing()), "Ask your recruitment lead who lives there."))
	d.heading = "Getting to work"
	d.say(d.gettingToWork(s))
	d.heading = "Read about the room below, then answer"
	if d.mailbox() == "" {
		d.stress(d.howToAnswer())
		return
	}
	d.roomLinks(s)
}

// readForRoomPage returns the guest's pack with this booking as its only stay.
func readForRoomPage(ctx context.Context, from Source, booking, guest core.ID, now time.Time) (*Pack, error) {
	b, err := from.BookingDetail(ctx, booking)
	if err != nil {
		return nil, err
	}
	if guest = cmp.Or(guest, b.Arrival); guest != b.Arrival && !slices.Contains(b.Fold.Guests(), guest) {
		return nil, core.Errorf(core.Invalid, "This person is not on the booking. Choose one of its guests.")
	}
	p, err := readPlans(ctx, from, guest, now)
	switch {
	case err != nil && core.CodeOf(err) == core.NotAllowed:
		return nil, core.Errorf(core.NotAllowed, "Only a lead at the guest’s trust or a coordinator can "+
			"create this page. Ask one of them.")
	case err != nil:
		return nil, err
	case !b.State.Open() || b.State == core.StateConflict:
		return nil, core.Errorf(core.Refused, "You cannot show this room to the guest, because the booking "+
			"has ended or is not going ahead. Request a room for them first.")
	case b.Clearance.Stopped:
		return nil, core.Errorf(core.Refused, "%s", command.NotAvailable)
	}
	s, err := readStay(ctx, from, b.BookingRow, guest, 0)
	if err != nil {
		return nil, err
	}
	s.hideContacts()
	p.stays = []stay{s}
	return p, p.readHosts(ctx, from, booking)
}

// howToAnswer is for a page that has no buttons.
func (p *Pack) howToAnswer() string {
	if p.mayReply() {
		return "Reply to the person who sent you this page."
	}
	return "Give your answer to " + p.rolesToAsk()[0] + "."
}

func (s *stay) certainty() string {
	switch s.State {
	case core.StateDraft:
		return "We have not requested this room yet, so it may not be available."
	case core.StateRequested:
		return "We have requested this room and are waiting for an answer."
	case core.StateAccepted:
		return "This room is being held for you for a short time. We have not confirmed it yet."
	default:
		return "This room is booked for you."
	}
}

func (d *document) whereItIs(s *stay) {
	d.heading = "Where it is"
	if town, ok := d.ref.OutcodeTown(s.Outcode); ok {
		d.say("The room is in the " + town + " area.")
	}
	d.say("Your recruitment lead can give you the address once the room is confirmed.")
}

func (p *Pack) gettingToWork(s *stay) string {
	trip := rooms.TripTo(&s.room.Room, rooms.Workplace(p.ref, p.Arrival.Site, p.Arrival.Org))
	switch {
	case p.Arrival.Site == "" && trip.To != "":
		return trip.Sentence() + " Ask your recruitment lead whether you will work there."
	case trip.By == "" || trip.By == rooms.TravelNone:
		return trip.Sentence() + " Ask your recruitment lead how you will get to work."
	}
	return trip.Sentence()
}

func (d *document) aboutTheHome(s *stay) {
	facts := s.room.Facts
	d.card(s.RoomTitle, "")
	d.stress(s.certainty())
	d.say(s.room.Description)
	var features []string
	if facts.Bed != core.BedUnknown {
		features = append(features, facts.Bed.Label())
	}
	if facts.Bathroom != core.BathroomUnknown {
		features = append(features, facts.Bathroom.Label())
	}
	d.heading = "Room features"
	d.say(strings.Join(append(features, facts.Features.Labels()...), " · "))
	d.heading = "House rules"
	d.say(cmp.Or(s.room.Rules, "Ask your recruitment lead whether the host has any rules that are not on this page."))
	d.whereItIs(s)
}

func (d *document) youCanSayNo(s *stay) {
	d.card("You can say no", report.Amber)
	d.stress("You do not have to take this room, and you do not have to give a reason.")
	d.say("Tell " + d.rolesToAsk()[0] + " as soon as you can whether you agree or would like another room. " +
		"You do not need to speak to the host.")
	if d.mailbox() != "" {
		d.say("Select a button to start an email, then send it without changing the subject.")
		d.roomLinks(s)
	}
	contacts := d.numbers()
	switch {
	case !d.mayReply():
	case len(contacts) == 0:
		d.say("To give your answer, reply to the person who sent you this page.")
	default:
		d.say("To give your answer, reply to the person who sent you this page, or contact:")
	}
	d.stress(contacts...)
}
