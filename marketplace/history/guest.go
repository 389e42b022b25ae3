package history

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// OfGuest returns the changes to a guest's record, bookings and matches, with their notes, oldest first.
func OfGuest(ctx context.Context, src Source, ref *assets.Reference, guest core.ID) ([]Line, error) {
	return read(ctx, src, func(r *reader) {
		entries, arrival := ask(r, r.shown.ShownEntries, guest), ask(r, r.view.Arrival, guest)
		if r.err != nil {
			return
		}
		r.addRecord(entries, ref)
		for _, e := range r.termsOf(arrival.Facts.Org) {
			if f, ok := e.Fact.(*core.GuestPayerSet); ok && f.Arrival == guest {
				r.add(e, guestPayers[f.Payer], "")
			}
		}
		r.addBookings(guest, func(d *bookings.BookingDetail) string { return d.RoomTitle })
		r.addPairings(guest)
		r.addNotes(guest)
	})
}

var guestPayers = map[core.Payer]string{
	core.PayerGuest: "recorded that the guest pays the rent",
	core.PayerTrust: "recorded that the trust pays the rent",
}

func (r *reader) addRecord(entries []*core.Entry, ref *assets.Reference) {
	var was version
	team := map[core.TeamRole]core.ID{}
	for i, e := range entries {
		switch f := e.Fact.(type) {
		case *core.ArrivalRecorded, *core.ColleagueRecorded:
			r.add(e, "added this record", "")
			was = r.versionAfter(entries, i)
		case *core.ArrivalChanged:
			is := r.versionAfter(entries, i)
			for _, what := range append(changedPlans(was.facts, is.facts, ref), changedDetails(was.sealed, is.sealed)...) {
				r.add(e, what, "")
			}
			was = is
		case *core.TeamNamed:
			if !f.Person.IsZero() && team[f.Role] != f.Person {
				r.add(e, "assigned "+r.name(f.Person)+" as "+strings.ToLower(f.Role.Label()), "")
			}
			team[f.Role] = f.Person
		case *core.ArrivalMoveAsked:
			if f.Org != "" {
				r.add(e, "asked to move this record to "+ref.OrganisationName(f.Org), "")
			}
		case *core.ArrivalJoined:
			r.add(e, "merged 2 records of this person", "")
		case *core.ArrivalClosed:
			r.add(e, "closed this record", "")
		case *core.ArrivalReopened:
			r.add(e, "reopened this record", "")
		case *core.ArrivalErased:
			if len(f.Lifts) == 0 {
				r.add(e, "erased the personal details", "")
			}
		}
	}
}

// version is a guest's record at one time.
type version struct {
	facts  core.ArrivalFacts
	sealed map[core.Field]string // empty if the user cannot read them
}

// versionAfter folds the record as far as one entry. A change holds the whole record as its author knew it, so comparing
// entries would blame someone who was offline for undoing a colleague's edit.
func (r *reader) versionAfter(entries []*core.Entry, last int) version {
	known := slices.Clone(entries[:last+1])
	for _, e := range entries[last+1:] {
		if _, ok := e.Fact.(*core.RecordEdited); ok { // each follows its change
			known = append(known, e)
		}
	}
	arrival, _ := core.FoldArrival(r.view.System(), known)
	if arrival == nil {
		return version{}
	}
	return version{arrival.Facts, ask(r, arrival.Opened, r.view.Opened)}
}

func changedPlans(was, is core.ArrivalFacts, ref *assets.Reference) []string {
	return []string{
		changed("organisation", ref.OrganisationName(was.Org), ref.OrganisationName(is.Org)),
		changed("workplace", ref.SiteName(was.Site), ref.SiteName(is.Site)),
		changed("staff group", ref.StaffGroupLabel(was.Group), ref.StaffGroupLabel(is.Group)),
		changed(arrivals.LandingNoun(is.Airport), core.LandingInFull(was.At), core.LandingInFull(is.At)),
		changed("airport", was.Airport, is.Airport),
		changed("nights needed", strconv.Itoa(was.Nights), strconv.Itoa(is.Nights)),
		changed("weekly budget", pounds(was.Budget), pounds(is.Budget)),
	}
}

var detailNames = map[core.Field]string{
	core.FieldGivenName: "given name", core.FieldFamilyName: "family name", core.FieldPhone: "phone number",
	core.FieldEmail: "email address", core.FieldNote: "general note", core.FieldReference: "reference",
	core.FieldNeeds: "needs", core.FieldLanguages: "languages", core.FieldRoute: "recruitment route",
}

// changedDetails quotes only the flight. A name, number or need that was corrected should not be read again.
func changedDetails(was, is map[core.Field]string) []string {
	_, readBefore := was[core.FieldGivenName]
	_, readAfter := is[core.FieldGivenName]
	if !readBefore || !readAfter {
		return nil
	}
	old, now := guests.PersonalOf(was), guests.PersonalOf(is)
	all := []string{changed("flight", old.Flight, now.Flight), changed("terminal", old.Terminal, now.Terminal)}
	var names []string
	for _, field := range slices.Sorted(maps.Keys(detailNames)) {
		_, before := arrivals.DescribeField(field, was[field])
		if _, after := arrivals.DescribeField(field, is[field]); before != after {
			names = append(names, detailNames[field])
		}
	}
	if old.TaxiWords() != now.TaxiWords() || old.TaxiFare != now.TaxiFare {
		names = append(names, "taxi details")
	}
	if old.MeeterWords() != now.MeeterWords() {
		names = append(names, "details of who will meet them")
	}
	if old.Buddy+old.BuddyPhone+old.Mentor+old.MentorPhone != now.Buddy+now.BuddyPhone+now.Mentor+now.MentorPhone {
		names = append(names, "named buddy or mentor")
	}
	if old.Wish != now.Wish || old.WomensRoom != now.WomensRoom {
		names = append(names, "preferences for a room or volunteer")
	}
	if len(names) > 0 {
		all = append(all, "changed the "+plural.And(names))
	}
	return all
}
