package bookinglist

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

// mostPeople is how many people have a row, so that a laptop still shows some rooms.
const mostPeople = 4

// readBedless returns the people whom Home counts, if they match a text. Only the first few and the guest are complete.
func (s *screen) readBedless(ctx context.Context, guest core.ID, text string) ([]*roster.Person, error) {
	if !placesGuests(s.desk.Me()) {
		return nil, nil
	}
	list, err := s.data.Roster(ctx, roster.Filter{Group: roster.NoBed, Text: text, First: mostPeople, InView: []core.ID{guest}})
	if err != nil || list.OtherDates {
		return nil, err
	}
	return list.People, nil
}

// readPeople returns the soonest few who match the search, and whoever is selected.
func (t *timeline) readPeople(ctx context.Context, c choices, bedless []*roster.Person) (people []*roster.Person, err error) {
	people = bedless
	if c.text != "" {
		if people, err = t.s.readBedless(ctx, c.guest, c.text); err != nil {
			return nil, err
		}
	}
	people = slices.Clone(people[:min(len(people), mostPeople)])
	if guest := personIn(bedless, c.guest); guest != nil && personIn(people, c.guest) == nil {
		people = slices.Insert(people, 0, guest)
	}
	return people, nil
}

func personIn(people []*roster.Person, arrival core.ID) *roster.Person {
	for _, p := range people {
		if p.Arrival == arrival {
			return p
		}
	}
	return nil
}

// selected returns nil unless the selected person still needs a bed.
func (t *timeline) selected() *roster.Person { return personIn(t.got.people, t.s.c.guest) }

func (t *timeline) peopleRows() []xwidget.TimelineRow {
	if len(t.got.people) == 0 {
		return nil
	}
	heading := xwidget.TimelineRow{Heading: true, Title: "Needs a bed", Note: "In the next 5 weeks. Select a person to see the available rooms"}
	if all := len(t.s.bedless); all > len(t.got.people) {
		heading.Key, heading.Link = keyEveryone, "View all "+people(all)
	}
	rows := []xwidget.TimelineRow{heading}
	for _, p := range t.got.people {
		rows = append(rows, t.personRow(p))
	}
	return rows
}

func (t *timeline) personRow(p *roster.Person) xwidget.TimelineRow {
	nights, ref := p.NightsToBook(t.today()), t.s.desk.Reference()
	bar := t.got.bar(nights)
	bar.Key, bar.Dashed, bar.Tone = keyOf(keyPerson, p.Arrival), true, look.Danger
	bar.Text = nights.From.Time().Format("2 Jan") + " to " + nights.To.Time().Format("2 Jan")
	bar.Detail = "Needs a bed from " + listing.Dates(nights)
	work := ref.StaffGroupLabel(p.StaffGroup) + ", " + cmp.Or(ref.SiteName(p.Site), t.s.trust(p.Org))
	row := xwidget.TimelineRow{Key: bar.Key, Title: p.Name, Note: strings.Trim(work, ", "), Selected: p.Arrival == t.stay().Arrival}
	if bed := p.Ready[arrivals.WantBed]; bed.State == arrivals.ProvisionToCheck { // another room may not be the answer
		row.Remark, bar.Tone = "check their booking first", look.Warning
		bar.Detail += " · " + bed.Note
	}
	row.Bars = []xwidget.TimelineBar{bar}
	return row
}

// findLabel is the text of the page's main button.
func (s *screen) findLabel() string {
	switch n := len(s.bedless); n {
	case 0, 1:
		return "Find a room"
	case 2:
		return "Find beds for both"
	default:
		return "Find beds for all " + plural.Number(n)
	}
}

func (s *screen) findBeds() {
	switch len(s.bedless) {
	case 0:
		s.desk.Go(ui.To(ui.PageFind))
	case 1:
		stay := listing.Stay{Arrival: s.bedless[0].Arrival, Dates: s.bedless[0].NightsToBook(s.weeks.today())}
		s.desk.Go(stay.On(ui.To(ui.PageFind)))
	default:
		s.desk.Go(ui.To(ui.PageCohort).WithPeople(roster.IDs(s.bedless)).Set("counted", "yes"))
	}
}
