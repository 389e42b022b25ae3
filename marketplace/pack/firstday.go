package pack

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// firstDay answers the questions that people ask first.
func (d *document) firstDay() {
	d.page(pageDay)
	d.topic("welcome")
	d.whoMeetsYou()
	d.whereYouStay()
	d.ifUnsafe()
	d.whatYouPay()
	d.whenYouStart()
	d.topic("phone", d.numbers()...)
	if !d.hasNumber() {
		d.say("Ask your recruitment lead for a number you can call for help.")
	}
	if d.hasUKOnlyNumber() {
		d.say("If you are calling from a non-UK phone, replace the first 0 with +44.")
	}
	d.say(marketplace.RuleOn("urgent_help", d.Journey.Today).String())
}

func (d *document) whoMeetsYou() {
	a := d.Arrival
	if !d.flies() {
		d.heading = "When you arrive"
		d.say("We are expecting you on " + fullDay(a.At.Date()) + ".")
		if a.PickupArranged {
			d.say(d.taxi())
		} else {
			d.unconfirmedTaxi()
		}
		return
	}
	d.heading = "Who will meet you"
	switch driver := d.acceptedPickup(); {
	case driver != nil:
		meets := " will meet you at the airport"
		if !marketplace.MayLackTime(driver.At) && (driver.At > a.At+1 || !d.timed()) {
			meets += " at " + clock(driver.At)
		}
		d.stress(firstName(driver.Volunteer, "A colleague") + meets + ". " + d.driverNumber())
		if driver.VolunteerPhone == "" {
			d.say("We do not have their phone number yet. Ask your recruitment lead for it before you fly.")
		}
	case a.PickupArranged && a.Personal.TaxiWords() != "":
		d.stress("A taxi has been arranged for you. " + d.taxi())
		if a.Personal.TaxiFare == "" {
			d.say("Before you fly, ask your recruitment lead who pays for the taxi.")
		}
	case a.PickupArranged:
		d.stress("To travel from the airport, follow the plan you agreed with your recruitment lead.")
		d.say(d.taxi())
	default:
		d.stress("We have not yet arranged for anyone to meet you.")
		d.say("Before you fly, ask your recruitment lead how to get to your " + d.ifHosted("room.", "home."))
		d.unconfirmedTaxi()
	}
	when, unknown := fullDay(a.At.Date()), " Please confirm your landing time with your recruitment lead."
	if d.timed() {
		when, unknown = when+" at "+clock(a.At)+" UK time", ""
	}
	where := join(", ", d.airportName(), labelled("terminal ", a.Terminal), labelled("flight ", a.Flight))
	d.say("You land on "+when+"."+unknown, where)
}

func (p *Pack) taxi() string {
	taxi := &p.Arrival.Personal
	return join(" · ", labelled("Taxi firm: ", taxi.Taxi), labelled("Taxi phone: ", taxi.TaxiPhone), labelled("Who pays: ", taxi.TaxiFare))
}

// unconfirmedTaxi gives a taxi that is on the record, but is not marked as arranged for this landing.
func (d *document) unconfirmedTaxi() {
	if taxi := d.taxi(); taxi != "" {
		d.say("Ask your recruitment lead whether this taxi is booked for you.", taxi)
	}
}

func (p *Pack) driverNumber() string {
	if driver := p.acceptedPickup(); driver != nil {
		return labelled("Phone: ", driver.VolunteerPhone)
	}
	return ""
}

func (p *Pack) airportName() string {
	airport, _ := p.ref.Airport(p.Arrival.Airport)
	return cmp.Or(airport.Name, p.Arrival.Airport)
}

// whereYouStay accounts for every wanted night, in order.
func (d *document) whereYouStay() {
	type bed struct {
		nights         marketplace.Range
		open           bool
		stressed, rest string
	}
	var beds []bed
	for _, s := range d.stays {
		address := cmp.Or(join(", ", strings.Split(d.address(&s), "\n")...), "Ask your recruitment lead for the address before you travel.")
		for _, a := range d.elsewhere() {
			if a.Days.From <= s.Dates.From && s.Dates.From < a.Days.To { // she goes there first
				s.Dates.From = a.Days.To
			}
		}
		beds = append(beds, bed{s.Dates, false, address, join("\n",
			s.RoomTitle, s.sharing(), join(" · ", s.host(), labelled("Phone: ", s.Phone)), d.household(&s), labelled("When you get there: ", s.DoorNotes))})
	}
	for _, a := range d.elsewhere() {
		address := join(", ", strings.Split(d.Arrival.Addresses[a.Said], "\n")...)
		beds = append(beds, bed{a.Days, false, address, "You will stay in the accommodation you agreed with your recruitment " +
			"lead. Keep the address with you when you travel."})
	}
	for _, nights := range d.bedless() {
		beds = append(beds, bed{nights, true, "We have not yet confirmed a room for you.", "Your recruitment lead will " +
			"send you the address as soon as a room is confirmed."})
	}
	slices.SortStableFunc(beds, func(a, b bed) int { return cmp.Compare(a.nights.From, b.nights.From) })
	for _, b := range beds {
		d.heading = "Where you will stay from " + b.nights.String()
		if b.open && d.Arrival.Nights == 0 { // nobody has said for how long
			d.heading = "Where you will stay from " + b.nights.From.Long()
		}
		d.stress(b.stressed)
		d.say(b.rest)
	}
}

// sharing names nobody, because the other guests may not have agreed yet.
func (s *stay) sharing() string {
	if s.People < 2 {
		return ""
	}
	return "You will share this bedroom with " + plural.Of(s.People-1, "other guest") + "."
}

func (s *stay) inHome() bool { return s.room.Facts.Supply == marketplace.SupplyHome }

// host gives the host's first name, or the organisation that offers the room.
func (s *stay) host() string {
	if s.inHome() {
		return labelled("Your host: ", firstName(s.HostName, ""))
	}
	return labelled("Room provided by: ", s.room.HostOrgName)
}

// household says only what the listing says. A feature that is not ticked may be unknown, so it is not denied.
func (d *document) household(s *stay) string {
	facts := s.room.Facts
	var all []string
	switch h := facts.Household; {
	case !s.inHome(), h.Adults == 0 && s.room.Household.Residents != "":
	case h.Adults == 0:
		all = append(all, "Ask your recruitment lead who lives there.")
	case h.Children > 0:
		all = append(all, plural.Of(h.Adults, "adult")+" and "+plural.Count(h.Children, "child", "children")+" live there.")
	default:
		all = append(all, plural.Count(h.Adults, "adult lives", "adults live")+" there.")
	}
	if codes := facts.Household.Languages; len(codes) > 0 {
		all = append(all, "They speak "+plural.And(strings.Split(d.ref.LanguageNames(codes...), ", "))+".")
	}
	for _, f := range homeFeatures {
		if facts.Features.Has(f.feature) {
			all = append(all, f.sentence)
		}
	}
	return join(" ", append(all, s.room.Household.Company())...)
}

var homeFeatures = []struct {
	feature  marketplace.Features
	sentence string
}{
	{marketplace.WomenOnly, "The home is for women only."},
	{marketplace.NoSmoking, "Nobody smokes in the home."},
	{marketplace.NoPets, "There are no pets."},
}

func (d *document) whatYouPay() {
	d.heading = "What you will pay"
	if d.mayRentElsewhere() {
		d.say("Ask your recruitment lead what the rent will be and who will pay it.")
	}
	for _, s := range d.stays {
		rent := "The rent is "
		if len(d.stays) > 1 {
			rent = "The rent for “" + s.RoomTitle + "” is "
		}
		total := ". The total for your stay is " + s.Total.String() + "."
		if s.pay.Shared() {
			total = " for the whole room. Each night’s rent is divided equally between the guests who have the room. " +
				"Your part is " + s.pay.Rent().String() + " in total."
			if s.People > 1 {
				total += " Your part may go up if another guest leaves."
			}
		}
		d.say(join(" ", rent+s.Fold.Rents()+total, s.included()))
		d.say(s.tenantMayOweMore(d.Journey.Today))
		d.stress(s.pay.ForGuest()...)
		d.say(join(" ", s.pay.DepositForGuest(), s.openPayment()))
	}
}

// tenantMayOweMore qualifies the dates and the total, which do not bind an assured tenancy.
func (s *stay) tenantMayOweMore(today marketplace.Date) string {
	if !s.room.ProbablyTenancy() {
		return ""
	}
	return "You will probably be a tenant, so your stay will not end automatically. You may have to give " +
		marketplace.RuleOn("tenant_gives_notice", today).String() + " of notice and pay more than this total. " +
		"Ask for your leaving date to be agreed in writing."
}

func (s *stay) included() string {
	text := labelled("The rent includes ", plural.And(s.Fold.Included.Names()))
	if text != "" {
		text += "."
	}
	if s.Fold.Included&marketplace.IncludesBills == 0 {
		return join(" ", text, "Ask whether the rent includes bills, such as heating.")
	}
	return text
}

// openPayment says what has not been agreed yet.
func (s *stay) openPayment() string {
	switch {
	case !s.pay.Recorded():
		return "We have not yet confirmed who will pay the rent. Ask your recruitment lead before you pay anything."
	case s.pay.WhenIsOpen():
		return "Ask your recruitment lead when to pay."
	}
	return ""
}

func (d *document) whenYouStart() {
	start, site := d.firstWorkingDay(), d.workplace()
	var facts, open []string
	if start.IsZero() {
		open = append(open, "We have not yet confirmed your first working day.")
	} else {
		facts = append(facts, "Your first working day is "+fullDay(start)+".")
	}
	if site == "" {
		open = append(open, "Ask your recruitment lead where you will work.")
	} else {
		facts = append(facts, "You will work at "+site+".")
	}
	d.heading = "Where and when you start work"
	d.stress(facts...)
	d.say(strings.Join(open, " "))
}

// travel says how to prepare, and what to do at the airport.
func (d *document) travel() {
	d.page(pageTravel)
	if d.flies() {
		d.heading = "Check your eVisa before you fly"
		d.say(marketplace.RuleText(d.Journey.Today, "evisa"))
	}
	if d.needsRentCheck() {
		d.heading = "Get your right to rent share code"
		d.say("Before you move in, your host must check that each adult has the right to rent a home in England. "+
			"Give your host your right to rent share code and your date of birth.", marketplace.RuleText(d.Journey.Today, "right_to_rent_code"))
	}
	if d.flies() {
		d.topic("packing")
		if d.acceptedPickup() != nil {
			d.topic("meeting")
		}
		d.topic("nobody_there")
	}
	if !d.hasNoHost() {
		d.topic("way")
	}
	for _, s := range d.stays {
		d.heading = "Getting to work"
		if len(d.stays) > 1 {
			d.heading += " from “" + s.RoomTitle + "”"
		}
		d.say(d.gettingToWork(&s))
	}
}

func (p *Pack) needsRentCheck() bool {
	return p.mayRentElsewhere() || slices.ContainsFunc(p.stays, func(s stay) bool { return s.RTRNeeded })
}

// mayRentElsewhere reports whether the guest has no room in Settle, and is not staying in their own home.
func (p *Pack) mayRentElsewhere() bool {
	return len(p.stays) == 0 && !p.hasNoHost() && (p.flies() || p.needsNextHome())
}
