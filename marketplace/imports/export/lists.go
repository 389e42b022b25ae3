package export

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

func (x *export) readRooms(ctx context.Context) error {
	rows, err := pages(func(limit, offset int) ([]rooms.RoomRow, error) {
		return x.store.Rooms(ctx, rooms.RoomFilter{Limit: limit, Offset: offset})
	})
	if err != nil {
		return err
	}
	listed, taken := &sheet{name: "rooms.csv"}, &sheet{name: "unavailable.csv"}
	head := []string{"ref", "title", "host_org", "outcode", "lat", "lon", "rental_area", "rent_week", "supply", "beds", "bathroom", "max_guests", "min_nights", "max_nights", "description", "house_rules"}
	for name := range intake.FeatureColumns {
		head = append(head, name)
	}
	listed.add(append(head, "pets_in_home", "rent_includes", "address", "email", "phone", "smoking_in_home", "women_only")...)
	if x.All {
		listed.extend("host_name")
	}
	listed.extend("women_guests", "who_lives_there", "when_free", "journey")
	taken.add("ref", "from", "to")
	selfListed := 0
	for _, r := range rows {
		d, err := x.store.RoomDetail(ctx, r.Room)
		if err != nil {
			return err
		}
		host, responsible := x.members[d.HostPerson()]
		if !d.Mine && !responsible || d.State == core.RoomRetired {
			if x.booked[r.Room] {
				x.Notes = append(x.Notes, "“"+d.Title+"” has a stay that has not finished, but you cannot export the room. "+
					"List it in the other system before you import the stays.")
			}
			continue
		}
		if d.Mine && d.State == core.RoomLive {
			x.Closing = append(x.Closing, rooms.SetListingState{Room: r.Room, To: core.RoomPaused})
		}
		if d.Clearance.Stopped || d.State == core.RoomSuspended { // the other system would offer it
			x.Notes = append(x.Notes, "“"+d.Title+"” has not been exported because it is not available. Ask a coordinator.")
			if x.booked[r.Room] {
				x.Notes = append(x.Notes, "“"+d.Title+"” has a stay that has not finished, which the other system will reject. "+
					"Move the guest to another room, then export again.")
			}
			continue
		}
		if !d.Mine {
			selfListed++
		}
		ref, f := r.Room.String(), d.Facts
		row := []string{
			ref, d.Title, f.HostOrg, f.Outcode, degrees(f.Cell.Lat), degrees(f.Cell.Lon), f.Area, report.PlainPounds(d.Week), f.Supply.String(), report.StringIf(f.Bed != core.BedUnknown, f.Bed.String()), report.StringIf(f.Bathroom != core.BathroomUnknown, f.Bathroom.String()),
			strconv.Itoa(max(f.Guests, 1)), report.NumberOrBlank(f.MinNights), report.NumberOrBlank(f.MaxNights), d.Description, d.Rules,
		}
		for _, feature := range intake.FeatureColumns {
			row = append(row, report.YesNo(f.Features.Has(feature)))
		}
		row = append(row, cmp.Or(d.Household.Pets, report.StringIf(f.Features.Has(core.NoPets), "no")))
		listed.add(append(row, strings.Join(f.Included.Names(), "; "), d.Address,
			cmp.Or(d.Email, d.OwnerDetails.Email, host.Contact.Email), cmp.Or(d.Phone, d.OwnerDetails.Phone),
			report.StringIf(f.Features.Has(core.NoSmoking), "no"), report.YesNo(f.Features.Has(core.WomenOnly)))...)
		if x.All {
			listed.extend(host.Name)
		}
		listed.extend(report.YesNo(f.Features.Has(core.WomenGuests)), d.Household.Residents, d.Household.Availability, journeys(d.Commutes))
		if f.Supply == core.SupplyHome {
			listed.people = append(listed.people, cmp.Or(f.Host, d.OwnerDetails.Person, f.Home, r.Room).String())
		}
		for _, b := range d.Busy {
			if b.To > x.Today && !x.booked[b.Booking] {
				taken.add(ref, b.From.String(), b.To.String())
			}
		}
	}
	if selfListed > 0 {
		x.Notes = append(x.Notes, "The export includes "+plural.Of(selfListed, "room")+" that only the host can change. "+
			"Ask each host for their address, and to pause their listing in this system.")
	}
	x.sheets = append(x.sheets, listed, taken)
	return nil
}

func journeys(all []core.Commute) string {
	var said []string
	for _, c := range all {
		said = append(said, c.Site+": "+rooms.CommuteAnswer(c).Label())
	}
	return strings.Join(said, "; ")
}

func degrees(hundredths int32) string {
	return strconv.FormatFloat(float64(hundredths)/100, 'f', 2, 64)
}

// readArrivals only includes those who have a bed if their stays are exported too.
func (x *export) readArrivals(ctx context.Context) error {
	rows, err := pages(func(limit, offset int) ([]guests.ArrivalRow, error) {
		return x.store.Arrivals(ctx, guests.ArrivalFilter{NeedsBed: true, Limit: limit, Offset: offset})
	})
	if err != nil {
		return err
	}
	waiting := map[core.ID]bool{}
	for _, r := range rows {
		waiting[r.Arrival] = true
	}
	if x.All {
		if rows, err = pages(func(limit, offset int) ([]guests.ArrivalRow, error) {
			return x.store.Arrivals(ctx, guests.ArrivalFilter{Closed: true, Limit: limit, Offset: offset})
		}); err != nil {
			return err
		}
	}
	groups := map[string]string{}
	for _, g := range x.Reference.StaffGroups() {
		groups[g.Code] = g.Label
	}
	table := &sheet{name: "arrivals.csv"}
	table.add("ref", "given_name", "family_name", "profession", "trust_ods", "work_site", "arrival_airport", "arrival_local", "nights_wanted", "need", "budget_week", "email", "phone", "flight", "note", "terminal",
		"lead", "lead_contact", "pastoral", "pastoral_contact", "manager", "manager_contact", "supervisor", "supervisor_contact", "first_day", "buddy",
		"taxi", "taxi_phone", "volunteer_wish", "taxi_fare", "womens_room", "meeter", "meeter_phone", "route", "languages",
		"named_buddy", "named_buddy_phone", "named_mentor", "named_mentor_phone")
	ownHeadings := guests.OwnHeadings(rows)
	table.extend(ownHeadings...)
	past := &sheet{name: "past-arrivals.csv", rows: slices.Clone(table.rows)}
	if x.sheets = append(x.sheets, table); x.All {
		x.sheets = append(x.sheets, past)
	}
	for _, r := range rows {
		d, err := x.store.ArrivalDetail(ctx, r.Arrival)
		if err != nil {
			return err
		}
		if d.Given == "" && d.Family == "" {
			continue // another trust's, whose names are sealed
		}
		budget := ""
		if d.Budget > 0 {
			budget = report.PlainPounds(d.Budget)
		}
		j, err := x.store.Journey(ctx, r.Arrival)
		if err != nil {
			return err
		}
		lands := d.At.Date().String()
		if !core.MayLackTime(d.At) {
			lands += d.At.Time().In(core.London).Format("T15:04")
		}
		row := []string{
			r.Arrival.String(), d.Given, d.Family, groups[d.Group], d.Org, d.Site, d.Airport + report.StringIf(j.InUK, arrivals.InUKLabel), lands,
			report.NumberOrBlank(d.Nights), strings.Join(d.Needs.Labels(), ", "), budget, d.Email, d.Phone, d.Flight, d.Note, d.Terminal,
		}
		for _, m := range j.Team {
			row = append(row, report.StringIf(j.Begun && !m.Gone, m.Name), report.StringIf(!m.Gone, m.Contact))
		}
		table := table
		if d.Closed || d.At.Date()+core.Date(d.Nights) < x.Today && !x.booked[r.Arrival] {
			table = past
		}
		table.add(append(row, j.Days[core.DayStart].String(), report.StringIf(j.Answers.Buddy != core.WishUnsaid, j.Answers.Buddy.String()),
			d.Personal.Taxi, d.Personal.TaxiPhone, d.Personal.Wish, d.Personal.TaxiFare, d.Personal.WomensRoom, d.Personal.MetBy, d.Personal.MetByPhone,
			report.StringIf(d.Route != core.RouteUnknown, d.Route.Label()), strings.Join(d.Languages, ", "),
			d.Personal.Buddy, d.Personal.BuddyPhone, d.Personal.Mentor, d.Personal.MentorPhone)...)
		for _, heading := range ownHeadings {
			table.extend(r.Own.Text(heading))
		}
		table.people = append(table.people, r.Arrival.String())
		if waiting[r.Arrival] {
			x.Closing = append(x.Closing, arrivals.CloseArrival{Arrival: r.Arrival, Reason: core.ReasonPlansChanged})
		}
	}
	return nil
}

func (x *export) readOffers(ctx context.Context) error {
	me, err := x.store.Me(ctx)
	if err != nil {
		return err
	}
	onlyOwn := !visibility.Listings.OpenTo(me.Roles)
	rows, err := pages(func(limit, offset int) ([]volunteers.OfferRow, error) {
		return x.store.Offers(ctx, volunteers.OfferFilter{Mine: onlyOwn, Limit: limit, Offset: offset})
	})
	if err != nil {
		return err
	}
	table := &sheet{name: "offers.csv"}
	table.add("ref", "volunteer", "trust_ods", "kind", "days", "from", "until", "capacity", "languages", "title", "note",
		"airports", "outcodes")
	for _, r := range rows {
		if r.State == core.OfferClosed {
			continue
		}
		if r.Mine && r.State.IsOffered() {
			x.Closing = append(x.Closing, volunteers.MoveOffer{Offer: r.Offer, To: core.OfferPaused})
		}
		if r.Clearance.Stopped { // the other system would offer it
			x.Notes = append(x.Notes, "An offer from "+r.Volunteer+" has not been exported because it is not available. Ask a coordinator.")
			continue
		}
		var days []string
		for day := range 7 {
			if r.Facts.Days&(1<<day) != 0 {
				days = append(days, time.Weekday((day+1)%7).String())
			}
		}
		table.add(r.Offer.String(), r.Volunteer, r.Facts.Org, r.Facts.Kind.String(), strings.Join(days, ", "), r.Facts.From.String(), r.Facts.Until.String(),
			strconv.Itoa(r.Facts.Capacity), strings.Join(r.Facts.Languages, ", "), r.Title, r.Note,
			strings.Join(r.Facts.Airports, ", "), strings.Join(r.Facts.Outcodes, ", "))
		table.people = append(table.people, cmp.Or(r.Facts.Volunteer, r.Offer).String())
	}
	x.sheets = append(x.sheets, table)
	return nil
}

// readDirectory adds every organisation's entries, if there are any.
func (x *export) readDirectory(ctx context.Context) error {
	orgs, err := x.store.Organisations(ctx)
	if err != nil {
		return err
	}
	var all []directory.Item
	for _, org := range slices.Insert(orgs, 0, members.OrgRow{}) {
		d, err := x.store.Directory(ctx, org.Code)
		if err != nil {
			return err
		}
		// Merged organisations share their entries.
		all = append(all, slices.DeleteFunc(d.Own(), func(it directory.Item) bool { return it.Org != org.Code })...)
	}
	if len(all) == 0 {
		return nil
	}
	x.sheets = append(x.sheets, &sheet{name: "directory.csv", rows: intake.DirectoryTable(all, true)})
	return nil
}

// readMembers adds the hosts and volunteers whom the user is responsible for.
func (x *export) readMembers(ctx context.Context) error {
	hosts, volunteers := &sheet{name: "hosts.csv"}, &sheet{name: "volunteers.csv"}
	hosts.add("name", "email", "phone", "trust_ods", "roles")
	volunteers.add(hosts.rows[0]...)
	x.sheets, x.members = append(x.sheets, hosts, volunteers), map[core.ID]members.KnownMember{}
	return x.store.WithView(ctx, func(v command.View) error {
		all, err := members.AllKnown(v)
		slices.SortStableFunc(all, func(a, b members.KnownMember) int { return strings.Compare(a.Name, b.Name) })
		for _, m := range all {
			if me := v.Actor(); m.Name == "" || m.ID != me.Person && !me.Speaks(m.Org) {
				continue
			}
			x.members[m.ID] = m
			offer := core.Offer{Facts: core.OfferFacts{Volunteer: m.ID, Org: m.Org}}
			if clearance, err := command.OfferClearance(v, &offer); err != nil {
				return err
			} else if clearance.Stopped { // the other system would not know
				x.Notes = append(x.Notes, m.Name+" has not been exported because they are not available. Ask a coordinator.")
				continue
			}
			isComputer, err := members.IsComputer(v, m.ID, m.Name)
			if err != nil {
				return err
			}
			for role, table := range map[core.Roles]*sheet{core.RoleHost: hosts, core.RoleVolunteer: volunteers} {
				if m.Roles.Has(role) && !isComputer {
					table.add(m.Name, m.Contact.Email, m.Contact.Phone, m.Org, strings.Join((m.Roles&members.ImportedRoles).Names(), "; "))
					table.people = append(table.people, m.ID.String())
				}
			}
		}
		return err
	})
}
