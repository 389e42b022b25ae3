package held

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/internal/household"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

func (g *memberGatherer) readHomes(v marketplace.View) error {
	for _, p := range append([]*marketplace.Person{g.Person}, g.Duplicates...) {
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
func (g *memberGatherer) opened(v marketplace.View, ref marketplace.Ref) (map[marketplace.Field]string, error) {
	fields, err := v.Opened(ref)
	if g.homeHidden {
		fields = maps.Clone(fields)
		maps.DeleteFunc(fields, func(f marketplace.Field, _ string) bool {
			return f == marketplace.FieldAddress || f == marketplace.FieldDoorNotes || f == marketplace.FieldPhone
		})
	}
	return fields, err
}

func (g *memberGatherer) readRooms() error {
	for _, r := range g.Rooms {
		var title string
		var captions []string
		err := g.src.WithView(g.ctx, func(v marketplace.View) (err error) {
			for _, p := range r.Photos {
				text, err := v.Text(p.Text)
				if err != nil {
					return err
				}
				captions = append(captions, text[marketplace.FieldTitle])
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

func (g *memberGatherer) addRoom(v marketplace.View, r *marketplace.Room) (title string, _ error) {
	words, err := r.Words(v.Text)
	if err != nil {
		return "", err
	}
	sealed, err := r.Opened(func(ref marketplace.Ref) (map[marketplace.Field]string, error) { return g.opened(v, ref) })
	pairs := slices.Concat(g.current(words), g.current(sealed), g.describeRoom(&r.Facts))
	g.firstMentions(pairs)
	pairs = append(pairs, "Status", r.StateAt(g.now).Label(), "Listed", r.ListedAt.Date().Long(), "Accepting requests", r.Instant.Label())
	for i, week := range slices.Backward(r.Prices) {
		if label := "Earlier rent"; week > 0 {
			if i == len(r.Prices)-1 {
				label = "Rent"
			}
			pairs = append(pairs, label, week.Week())
		}
	}
	for _, c := range r.Commutes {
		pairs = append(pairs, "Travel to "+g.ref.SiteName(c.Site), commute.Answer(c).Label())
	}
	for _, d := range r.Declarations {
		pairs = append(pairs, "The room is part of", d.Premises.Label(), "You have permission to let it", yesNo(d.Consents))
	}
	for _, b := range r.Blocks {
		pairs = append(pairs, "Blocked nights", b.String())
	}
	title = cmp.Or(words[marketplace.FieldTitle], "Room in "+r.Facts.Outcode)
	g.add("Room: "+title, pairs...)
	return title, err
}

func (g *memberGatherer) describeRoom(f *marketplace.RoomFacts) []string {
	return []string{
		"First part of the postcode", f.Outcode, "Rental area", f.Area, "Bed", f.Bed.Label(), "Bathroom", f.Bathroom.Label(),
		"Furnished", yesNo(f.Guards&marketplace.Furnished != 0), "Shared space", f.Shared.Label(),
		"Features", strings.Join(f.Features.Labels(), ", "),
		"The rent includes", strings.ReplaceAll(strings.Join(f.Included.Names(), ", "), "_", " "), "Most guests", number(f.Guests),
		"Adults in your household", number(f.Household.Adults), "Children in your household", number(f.Household.Children),
		"Languages in your household", g.ref.LanguageNames(f.Household.Languages...),
		"Shortest stay in nights", number(f.MinNights), "Longest stay in nights", number(f.MaxNights),
		"Days of notice", number(f.NoticeDays), "Days between guests", number(f.GapDays),
	}
}

func (g *memberGatherer) addPhoto(heading, caption string, id marketplace.BlobID) error {
	jpeg, err := g.src.Photo(g.ctx, id)
	if code := marketplace.CodeOf(err); code == marketplace.NotFound || code == marketplace.NotAllowed {
		g.lacks(lacksPhotos)
		jpeg, err = nil, nil
	}
	g.Sections = append(g.Sections, Section{Heading: heading, Items: []Item{{"Caption", cmp.Or(caption, "None")}}, Photo: jpeg})
	return err
}

// addStay lists a booking without its guests.
func (g *memberGatherer) addStay(title string, b *marketplace.Booking) error {
	if b.RequestedAt.IsZero() && b.AcceptedAt.IsZero() && b.ArrivedOn.IsZero() { // a lead's draft, which was never sent
		return nil
	}
	if b.Facts.People[0].IsZero() { // the user is kept from its guest
		return nil
	}
	nights := stayed.Dates(marketplace.BookingRow{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn})
	pairs := []string{
		"Nights", nights.String(), "Guests", number(len(b.Facts.People)), "Rent", b.Week.Week(),
		"Status", b.StateAt(g.now).ForHost(b.Dates, b.LeftOn).Label(),
		"Requested by", g.nameOf(b.Facts.Lead) + ", " + g.ref.OrganisationName(b.Facts.GuestOrg),
		"Rent counted from", day(b.ArrivedOn), "Moved out", day(b.LeftOn),
	}
	if nights, rent := b.SleptBy(g.now.Date()); nights > 0 {
		pairs = append(pairs, "Rent so far", rent.String()+" for "+plural.Of(nights, "night"))
	}
	if !b.AcceptedAt.IsZero() {
		pairs = append(pairs, "Accepted", b.AcceptedAt.String())
	}
	for _, check := range b.Checks {
		pairs = append(pairs, "Right to rent checked", day(check.On))
	}
	for _, read := range []func(*marketplace.Booking) ([]string, error){g.stayDetails, g.hostSaid} {
		more, err := read(b)
		if err != nil && marketplace.CodeOf(err) != marketplace.NotAllowed {
			return err
		}
		pairs = append(pairs, more...)
	}
	messages, err := g.messages(b.ID, b.Facts.GuestOrg)
	g.add("Booking: "+title, append(pairs, messages...)...)
	return err
}

// stayDetails says why a booking ended only if the host's side ended it. Any other reason can be about the guest.
func (g *memberGatherer) stayDetails(b *marketplace.Booking) (pairs []string, _ error) {
	detail, err := g.src.BookingDetail(g.ctx, b.ID)
	if err != nil {
		return nil, err
	}
	if why := detail.Fold.Reason; b.By == marketplace.SideHost && why != marketplace.ReasonOther && why != marketplace.ReasonSafety {
		pairs = append(pairs, "Why it ended", why.Label())
	}
	pay, err := payment.Read(g.ctx, g.src, &detail)
	if err == nil && (pay.Recorded() || pay.Deposit > 0) {
		pairs = append(pairs, "Who pays", strings.Join(pay.Summary(), " "))
	}
	return pairs, err
}

// hostSaid returns the host's own answers about a stay, and never the guest's.
func (g *memberGatherer) hostSaid(b *marketplace.Booking) (pairs []string, _ error) {
	f, err := safety.Read(g.ctx, g.src, safety.FeedbackOn, b.ID)
	for _, a := range f.Given {
		if a.From == marketplace.SideHost {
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
	if marketplace.CodeOf(err) == marketplace.NotAllowed {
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

var memberFieldLabels = map[marketplace.Field]string{
	marketplace.FieldTitle: "Title", marketplace.FieldDescription: "Description", marketplace.FieldHouseRules: "House rules",
	marketplace.FieldOffers: "Your note", marketplace.FieldNote: "Note", marketplace.FieldReference: "Reference",
	marketplace.FieldAddress: "Address", marketplace.FieldPhone: "Phone", marketplace.FieldEmail: "Email",
	marketplace.FieldDoorNotes: "How to get in", marketplace.FieldVouchedBy: "Who vouched for you",
	marketplace.FieldGasSafety: "Gas safety check", marketplace.FieldSmokeAlarm: "Smoke alarm tested",
	marketplace.FieldCOAlarm: "Carbon monoxide alarm tested", marketplace.FieldElectrical: "Electrical check",
	marketplace.FieldHousehold: "About your home", marketplace.FieldPrivateTitle: "Title in the imported list",
}

func describeMemberFields(fields map[marketplace.Field]string) (pairs []string) {
	for _, f := range slices.Sorted(maps.Keys(fields)) {
		value := strings.TrimSpace(fields[f])
		if f == marketplace.FieldHousehold {
			notes := household.FromStored(fields[f])
			value = strings.TrimSpace(notes.Company() + " " + notes.When())
		}
		if on, err := marketplace.ParseDate(value); err == nil && f >= marketplace.FieldGasSafety && f <= marketplace.FieldElectrical {
			value = on.Long()
		}
		pairs = append(pairs, cmp.Or(memberFieldLabels[f], "Other detail"), value)
	}
	return pairs
}

// current describes the values in force, so that the earlier versions do not repeat them.
func (g *memberGatherer) current(fields map[marketplace.Field]string) []string {
	pairs := describeMemberFields(fields)
	g.firstMentions(pairs)
	return pairs
}

// readVersions lists the values that were replaced, and notes the entries that do not open.
func (g *memberGatherer) readVersions(v marketplace.View) error {
	contact, err := marketplace.ContactOf(v, g.Member)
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

func (g *memberGatherer) describeVersion(v marketplace.View, e *marketplace.Entry, text map[marketplace.Field]string) (what string, pairs []string, _ error) {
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
	case *marketplace.MemberContact:
		needs(len(sealed) > 0, lacksContact)
		return "Earlier contact details", describeMemberFields(sealed), err
	case *marketplace.MemberChecked:
		needs(len(sealed) > 0, lacksChecks)
	case *marketplace.HomeAdded, *marketplace.HomeChanged:
		needs(len(shown) > 0, lacksHome)
		return "Earlier address", describeMemberFields(shown), err
	case *marketplace.RoomListed:
		return "Earlier listing", slices.Concat(describeMemberFields(text), describeMemberFields(shown), g.describeRoom(&f.Facts)), err
	case *marketplace.RoomChanged:
		return "Earlier listing", slices.Concat(describeMemberFields(text), describeMemberFields(shown), g.describeRoom(&f.Facts)), err
	case *marketplace.OfferMade, *marketplace.OfferMadeV2, *marketplace.OfferChanged:
		return "Earlier offer of help", describeMemberFields(text), err
	case *marketplace.BookingConsented, *marketplace.KeeperAccepted, *marketplace.BookingWayIn:
		return "Details given to a guest’s leads", describeMemberFields(shown), err
	case *marketplace.PairingNoted:
		d, err := marketplace.ReadPairingDetails(v.Opened, []marketplace.Ref{e.Ref})
		return "Details given for an arrival pack", []string{"Phone number for the pack", d.VolunteerPhone}, err
	case *marketplace.MemberLeft:
		return "Given when you took over from a colleague", []string{"Work phone number", text[marketplace.FieldDescription]}, err
	case *marketplace.GuardianNamed:
		return "Your details as a guardian", []string{"Phone number and hours", text[marketplace.FieldDescription]}, err
	}
	return "", nil, err
}

// readEarlierProfiles includes days away that have passed, which a new profile drops.
func (g *memberGatherer) readEarlierProfiles(v marketplace.View) error {
	index := v.Index()
	all, err := index.Descriptions(g.Member)
	for _, other := range g.Duplicates {
		more, failed := index.Descriptions(other.ID)
		all, err = append(all, more...), cmp.Or(err, failed)
	}
	for _, e := range all {
		if f, ok := e.Fact.(*marketplace.VolunteerDescribed); ok {
			profile := marketplace.VolunteerProfile{Limit: f.Limit, Away: f.Away, Group: f.Group, Site: f.Site}
			g.add("Earlier details as a volunteer, recorded "+e.Clock.Instant().String(), g.firstMentions(g.describeProfile(&profile))...)
		}
	}
	return err
}
