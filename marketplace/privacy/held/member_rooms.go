package held

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func (g *memberGatherer) readHomes(v command.View) error {
	for _, p := range append([]*core.Person{g.Person}, g.Duplicates...) {
		if err := g.addImportedStays(v, p.ID); err != nil {
			return err
		}
	}
	for _, h := range g.Homes {
		fields, err := g.opened(v, h.Last)
		if err != nil {
			return err
		}
		pairs := g.current(fields)
		if h.Facts.Limited() {
			pairs = append(pairs, "Most lodgers at a time", number(h.Facts.LodgerLimit))
		}
		if h.Facts.Allowance > 0 {
			pairs = append(pairs, "Rent a Room limit", h.Facts.Allowance.String())
		}
		g.add("Your home", pairs...)
	}
	return nil
}

// opened returns the sealed fields of a home, room or booking. A copy gives no lead an address that its host keeps back.
func (g *memberGatherer) opened(v command.View, ref core.Ref) (map[core.Field]string, error) {
	fields, err := v.Opened(ref)
	if g.homeHidden {
		fields = maps.Clone(fields)
		maps.DeleteFunc(fields, func(f core.Field, _ string) bool {
			return f == core.FieldAddress || f == core.FieldDoorNotes || f == core.FieldPhone
		})
	}
	return fields, err
}

func (g *memberGatherer) readRooms() error {
	for _, r := range g.Rooms {
		var title string
		var captions []string
		err := g.src.WithView(g.ctx, func(v command.View) (err error) {
			for _, p := range r.Photos {
				text, err := v.Text(p.Text)
				if err != nil {
					return err
				}
				captions = append(captions, text[core.FieldTitle])
			}
			title, err = g.addRoom(v, r)
			return err
		})
		for i := 0; i < len(r.Photos) && err == nil; i++ {
			err = g.addPhoto("Photo "+strconv.Itoa(i+1)+" of “"+title+"”", captions[i], r.Photos[i].Blob)
		}
		for i := 0; i < len(r.Bookings) && err == nil; i++ {
			err = g.addStay(title, r.Bookings[i])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (g *memberGatherer) addRoom(v command.View, r *core.Room) (title string, _ error) {
	words, err := r.Words(v.Text)
	if err != nil {
		return "", err
	}
	sealed, err := r.Opened(func(ref core.Ref) (map[core.Field]string, error) { return g.opened(v, ref) })
	pairs := slices.Concat(g.current(words), g.current(sealed), g.describeRoom(&r.Facts))
	g.firstMentions(pairs)
	pairs = append(pairs, "Status", rooms.StateAt(r, g.now).Label(), "Listed", r.ListedAt.Date().Long(), "Accepting requests", r.Instant.Label())
	for i, week := range slices.Backward(r.Prices) {
		if label := "Earlier rent"; week > 0 {
			if i == len(r.Prices)-1 {
				label = "Rent"
			}
			pairs = append(pairs, label, week.Week())
		}
	}
	for _, c := range r.Commutes {
		pairs = append(pairs, "Travel to "+g.ref.SiteName(c.Site), rooms.CommuteAnswer(c).Label())
	}
	for _, d := range r.Declarations {
		pairs = append(pairs, "The room is part of", d.Premises.Label(), "You have permission to let it", yesNo(d.Consents))
	}
	for _, b := range r.Blocks {
		pairs = append(pairs, "Blocked nights", b.String())
	}
	title = cmp.Or(words[core.FieldTitle], "Room in "+r.Facts.Outcode)
	g.add("Room: "+title, pairs...)
	return title, err
}

func (g *memberGatherer) describeRoom(f *core.RoomFacts) []string {
	return []string{
		"First part of the postcode", f.Outcode, "Rental area", f.Area, "Bed", f.Bed.Label(), "Bathroom", f.Bathroom.Label(),
		"Furnished", yesNo(f.Guards&core.Furnished != 0), "Shared space", f.Shared.Label(),
		"Features", strings.Join(f.Features.Labels(), ", "),
		"The rent includes", strings.ReplaceAll(strings.Join(f.Included.Names(), ", "), "_", " "), "Most guests", number(f.Guests),
		"Adults in your household", number(f.Household.Adults), "Children in your household", number(f.Household.Children),
		"Languages in your household", g.ref.LanguageNames(f.Household.Languages...),
		"Shortest stay in nights", number(f.MinNights), "Longest stay in nights", number(f.MaxNights),
		"Days of notice", number(f.NoticeDays), "Days between guests", number(f.GapDays),
	}
}

func (g *memberGatherer) addPhoto(heading, caption string, id core.BlobID) error {
	jpeg, err := g.src.Photo(g.ctx, id)
	if code := core.CodeOf(err); code == core.NotFound || code == core.NotAllowed {
		g.lacks(lacksPhotos)
		jpeg, err = nil, nil
	}
	g.Sections = append(g.Sections, Section{Heading: heading, Items: []Item{{"Caption", cmp.Or(caption, "None")}}, Photo: jpeg})
	return err
}

// addStay lists a booking without its guests.
func (g *memberGatherer) addStay(title string, b *core.Booking) error {
	if b.RequestedAt.IsZero() && b.AcceptedAt.IsZero() && b.ArrivedOn.IsZero() { // a lead's draft, which was never sent
		return nil
	}
	if b.Facts.People[0].IsZero() { // the user is kept from its guest
		return nil
	}
	stayed := bookings.ShownDates(bookings.BookingRow{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn})
	pairs := []string{
		"Nights", stayed.String(), "Guests", number(len(b.Facts.People)), "Rent", b.Week.Week(),
		"Status", b.StateAt(g.now).ForHost(b.Dates, b.LeftOn).Label(),
		"Requested by", g.nameOf(b.Facts.Lead) + ", " + g.ref.OrganisationName(b.Facts.GuestOrg),
		"Rent counted from", day(b.ArrivedOn), "Moved out", day(b.LeftOn),
	}
	if nights, rent := nights.SleptBy(b, g.now.Date()); nights > 0 {
		pairs = append(pairs, "Rent so far", rent.String()+" for "+plural.Of(nights, "night"))
	}
	if !b.AcceptedAt.IsZero() {
		pairs = append(pairs, "Accepted", b.AcceptedAt.String())
	}
	for _, check := range b.Checks {
		pairs = append(pairs, "Right to rent checked", day(check.On))
	}
	for _, read := range []func(*core.Booking) ([]string, error){g.stayDetails, g.hostSaid} {
		more, err := read(b)
		if err != nil && core.CodeOf(err) != core.NotAllowed {
			return err
		}
		pairs = append(pairs, more...)
	}
	messages, err := g.messages(b.ID, b.Facts.GuestOrg)
	g.add("Booking: "+title, append(pairs, messages...)...)
	return err
}

// stayDetails says why a booking ended only if the host's side ended it. Any other reason can be about the guest.
func (g *memberGatherer) stayDetails(b *core.Booking) (pairs []string, _ error) {
	detail, err := g.src.BookingDetail(g.ctx, b.ID)
	if err != nil {
		return nil, err
	}
	if why := detail.Fold.Reason; b.By == core.SideHost && why != core.ReasonOther && why != core.ReasonSafety {
		pairs = append(pairs, "Why it ended", why.Label())
	}
	pay, err := payment.ReadStay(g.ctx, g.src, &detail)
	if err == nil && (pay.Recorded() || pay.Deposit > 0) {
		pairs = append(pairs, "Who pays", strings.Join(pay.Summary(), " "))
	}
	return pairs, err
}

// hostSaid returns the host's own answers about a stay, and never the guest's.
func (g *memberGatherer) hostSaid(b *core.Booking) (pairs []string, _ error) {
	f, err := safety.Read(g.ctx, g.src, safety.FeedbackOn, b.ID)
	for _, a := range f.Given {
		if a.From == core.SideHost {
			pairs = append(pairs, "Your answers on "+a.At.Date().Long()+", recorded by "+a.RecordedBy, a.Words())
		}
	}
	return pairs, err
}

func (g *memberGatherer) readIncome() error {
	if len(g.Rooms) == 0 {
		return nil
	}
	years, err := g.src.HostYears(g.ctx, g.Member)
	if core.CodeOf(err) == core.NotAllowed {
		g.lacks(lacksIncome)
		return nil
	}
	var pairs []string
	for _, y := range years {
		if y.Expected > 0 {
			pairs = append(pairs, "Tax year "+y.Year, y.Earned.String()+" so far, and "+y.Expected.String()+" with all agreed nights")
		}
	}
	g.add("Your income from rooms", pairs...)
	return err
}

var memberFieldLabels = map[core.Field]string{
	core.FieldTitle: "Title", core.FieldDescription: "Description", core.FieldHouseRules: "House rules",
	core.FieldOffers: "Your note", core.FieldNote: "Note", core.FieldReference: "Reference",
	core.FieldAddress: "Address", core.FieldPhone: "Phone", core.FieldEmail: "Email",
	core.FieldDoorNotes: "How to get in", core.FieldVouchedBy: "Who vouched for you",
	core.FieldGasSafety: "Gas safety check", core.FieldSmokeAlarm: "Smoke alarm tested",
	core.FieldCOAlarm: "Carbon monoxide alarm tested", core.FieldElectrical: "Electrical check",
	core.FieldHousehold: "About your home", rooms.FieldPrivateTitle: "Title in the imported list",
}

func describeMemberFields(fields map[core.Field]string) (pairs []string) {
	for _, f := range slices.Sorted(maps.Keys(fields)) {
		value := strings.TrimSpace(fields[f])
		if f == core.FieldHousehold {
			notes := rooms.HouseholdFromStored(fields[f])
			value = strings.TrimSpace(notes.Company() + " " + notes.When())
		}
		if on, err := core.ParseDate(value); err == nil && f >= core.FieldGasSafety && f <= core.FieldElectrical {
			value = on.Long()
		}
		pairs = append(pairs, cmp.Or(memberFieldLabels[f], "Other detail"), value)
	}
	return pairs
}

// current describes the values in force, so that the earlier versions do not repeat them.
func (g *memberGatherer) current(fields map[core.Field]string) []string {
	pairs := describeMemberFields(fields)
	g.firstMentions(pairs)
	return pairs
}

// readVersions lists the values that were replaced, and notes the entries that do not open.
func (g *memberGatherer) readVersions(v command.View) error {
	contact, err := members.ContactOf(v, g.Member)
	if err != nil {
		return err
	}
	g.firstMentions([]string{"Email", contact.Email, "Phone", contact.Phone})
	for _, e := range g.Entries {
		text, err := v.Text(e.Ref)
		if err != nil {
			return err
		}
		what, pairs, err := g.describeVersion(v, e, text)
		if err != nil {
			return err
		}
		_, author := v.System().StandingOf(e.Ref)
		g.add(what+", recorded "+e.Clock.Instant().String()+" by "+g.nameOf(author.Person), g.firstMentions(pairs)...)
	}
	return g.readEarlierProfiles(v)
}

func (g *memberGatherer) describeVersion(v command.View, e *core.Entry, text map[core.Field]string) (what string, pairs []string, _ error) {
	sealed, err := v.Opened(e.Ref)
	if err != nil {
		return "", nil, err
	}
	shown, err := g.opened(v, e.Ref)
	needs := func(ok bool, what string) {
		if !ok {
			g.lacks(what)
		}
	}
	switch f := e.Fact.(type) {
	case *core.MemberContact:
		needs(len(sealed) > 0, lacksContact)
		return "Earlier contact details", describeMemberFields(sealed), err
	case *core.MemberChecked:
		needs(len(sealed) > 0, lacksChecks)
	case *core.HomeAdded, *core.HomeChanged:
		needs(len(shown) > 0, lacksHome)
		return "Earlier address", describeMemberFields(shown), err
	case *core.RoomListed:
		return "Earlier listing", slices.Concat(describeMemberFields(text), describeMemberFields(shown), g.describeRoom(&f.Facts)), err
	case *core.RoomChanged:
		return "Earlier listing", slices.Concat(describeMemberFields(text), describeMemberFields(shown), g.describeRoom(&f.Facts)), err
	case *core.OfferMade, *core.OfferMadeV2, *core.OfferChanged:
		return "Earlier offer of help", describeMemberFields(text), err
	case *core.BookingConsented, *core.KeeperAccepted, *core.BookingWayIn:
		return "Details given to a guest’s leads", describeMemberFields(shown), err
	case *core.PairingNoted:
		d, err := volunteers.ReadPairingDetails(v.Opened, []core.Ref{e.Ref})
		return "Details given for an arrival pack", []string{"Phone number for the pack", d.VolunteerPhone}, err
	case *core.MemberLeft:
		return "Given when you took over from a colleague", []string{"Work phone number", text[core.FieldDescription]}, err
	case *core.GuardianNamed:
		return "Your details as a guardian", []string{"Phone number and hours", text[core.FieldDescription]}, err
	}
	return "", nil, err
}

// readEarlierProfiles includes days away that have passed, which a new profile drops.
func (g *memberGatherer) readEarlierProfiles(v command.View) error {
	index := v.Index()
	all, err := index.Descriptions(g.Member)
	for _, other := range g.Duplicates {
		more, failed := index.Descriptions(other.ID)
		all, err = append(all, more...), cmp.Or(err, failed)
	}
	for _, e := range all {
		if f, ok := e.Fact.(*core.VolunteerDescribed); ok {
			profile := volunteers.VolunteerProfile{Limit: f.Limit, Away: f.Away, Group: f.Group, Site: f.Site}
			g.add("Earlier details as a volunteer, recorded "+e.Clock.Instant().String(), g.firstMentions(g.describeProfile(&profile))...)
		}
	}
	return err
}
