package pack

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
)

const askForNumber = "We do not have their phone number yet. Ask your recruitment lead for it before you fly."

// meeter returns the colleague who is meeting this landing, unless a volunteer is.
func (p *Pack) meeter() (name, phone string) {
	if !p.Arrival.PickupArranged || p.acceptedPickup() != nil {
		return "", ""
	}
	return p.Arrival.Personal.Meeter()
}

func (d *document) whoMeetsYou() {
	a := &d.Arrival
	panel := report.Section{Tone: report.Green}
	meeter, phone := d.meeter()
	switch driver := d.acceptedPickup(); {
	case !d.flies():
		d.answer(panel, "We are expecting you on", d.weekday(d.expectedOn()))
		if a.PickupArranged {
			d.say(d.taxi(), labelled("Meeting you: ", join(", ", meeter, phone)))
		} else {
			d.unconfirmedTaxi()
		}
	case driver != nil:
		meets := firstName(driver.Volunteer, "A colleague") + " will meet you"
		if !core.MayLackTime(driver.At) && (driver.At > a.At+1 || !d.timed()) {
			meets += " at " + clock(driver.At)
		}
		panel.Calls = callTo(firstName(driver.Volunteer, "your driver"), driver.VolunteerPhone)
		d.landing(panel, meets)
		if driver.VolunteerPhone == "" {
			d.say(askForNumber)
		}
	case meeter != "":
		panel.Calls = callTo(meeter, phone)
		d.landing(panel, meeter+" will meet you")
		if phone == "" {
			d.say(askForNumber)
		}
	case a.Personal.MakesOwnWay():
		d.landing(panel, "You are making your own way", "We are not sending anyone to meet you. If you need a lift, tell us before you fly.")
	case a.Personal.TaxiWords() != "":
		firm := labelled("Taxi firm: ", a.Personal.Taxi)
		if a.Personal.TaxiPhone != "" {
			panel.Calls, firm = callTo(cmp.Or(a.Personal.Taxi, "the taxi"), a.Personal.TaxiPhone), ""
		}
		fare := cmp.Or(labelled("Who pays for the taxi: ", a.Personal.TaxiFare), "Before you fly, ask us who pays for the taxi.")
		d.landing(panel, "A taxi is arranged for you", firm, fare)
	default:
		d.landing(panel, "Your travel is arranged", "From the airport, follow the plan you agreed with your recruitment lead.", d.taxi())
	}
}

func (d *document) nobodyMeetsYou() {
	d.landing(report.Section{Tone: report.Amber}, "No driver is arranged yet",
		"Before you fly, ask your recruitment lead how to get to your "+d.ifHosted("room.", "home."))
	d.unconfirmedTaxi()
}

// landing says when and where the flight lands, around the news of who is there.
func (d *document) landing(panel report.Section, news string, more ...string) {
	when := "You land on " + d.weekday(d.Arrival.At.Date())
	if d.timed() {
		when += ", " + clock(d.Arrival.At) + " UK time"
	} else {
		more = append(more, "Please confirm your landing time with us.")
	}
	d.answer(panel, when, append([]string{news, d.flight()}, more...)...)
}

func (p *Pack) flight() string {
	return join(", ", p.airportName(), labelled("terminal ", p.Arrival.Terminal), labelled("flight ", p.Arrival.Flight))
}

// isToFly reports whether the flight is still to come, or has only just landed.
func (p *Pack) isToFly() bool { return p.flies() && !p.hasArrived() }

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
	_, phone := p.meeter()
	return labelled("Phone: ", phone)
}

func (p *Pack) airportName() string {
	airport, _ := p.ref.Airport(p.Arrival.Airport)
	return cmp.Or(airport.Name, p.Arrival.Airport)
}

// atTheAirport is safety advice, so it is never folded.
func (d *document) atTheAirport() {
	if meeter, _ := d.meeter(); meeter != "" || d.acceptedPickup() != nil {
		d.card("At the airport", "")
		d.topicText("meeting")
		d.topic("nobody_there")
	} else {
		t, _ := TopicOf("nobody_there")
		d.card(t.Heading, "")
		d.topicText(t.Key)
	}
	if slices.ContainsFunc(d.team(), contact.hasPhone) { // otherwise this is on the first screen
		d.topicText("phone")
	}
	if number := d.outOfHours(); number.Text != "" { // many flights land while the lead's office is closed
		d.say("At night or at weekends, call:")
		d.paragraph(number, true)
	}
}

// beforeYouFly points to the steps that cannot wait, because they are folded.
func (d *document) beforeYouFly() {
	steps := "Check your eVisa"
	if d.needsRentCheck() {
		steps += " and get a right to rent share code for each adult"
	}
	d.card("Before you fly", report.Amber)
	d.say(steps + ". “" + pageTravel + "”, below, explains how.")
	d.whereToMeetTaxi()
}

// whereToMeetTaxi tells the reader to ask, because the trust's meeting point is written for volunteers.
func (d *document) whereToMeetTaxi() {
	if d.isToFly() && d.acceptedPickup() == nil && d.Arrival.PickupArranged && d.Arrival.Personal.TaxiWords() != "" {
		d.say("Ask your recruitment lead where to meet your taxi driver at the airport.")
	}
}

// travel says how to prepare.
func (d *document) travel() {
	summary := "Getting ready and getting to work"
	if d.isToFly() {
		summary = "Your documents and what to pack"
	}
	d.fold(pageTravel, summary)
	if d.flies() {
		d.heading = "Your flight"
		d.say(join(", ", fullDay(d.Arrival.At.Date()), d.flight()))
		d.whereToMeetTaxi()
		if d.hasArrived() {
			d.say(d.taxi())
			d.heading = "Your eVisa"
		} else {
			d.heading = "Check your eVisa before you fly"
		}
		d.say(rooms.RuleText(d.Journey.Today, "evisa"))
	}
	if d.needsRentCheck() {
		d.heading = "Get your right to rent share code"
		d.say("Before you move in, your host must check that each adult has the right to rent a home in England. "+
			"Give your host your right to rent share code and your date of birth.", rooms.RuleText(d.Journey.Today, "right_to_rent_code"))
	}
	if d.isToFly() {
		d.topic("packing")
	}
	if !d.hasNoHost() && !d.Journey.InUK { // the text describes the way from each airport
		d.topic("way")
	}
	for _, s := range d.stays {
		d.heading = "Getting to work"
		if len(d.stays) > 1 {
			d.heading += " from “" + s.RoomTitle + "”"
		}
		d.say(d.gettingToWork(&s))
	}
	d.heading = "Where and when you start work"
	if start := d.firstWorkingDay(); !start.IsZero() {
		d.say("Your first working day is " + fullDay(start) + ".")
	}
	d.say(cmp.Or(labelled("You will work at ", d.workplace()), "Ask your recruitment lead where you will work") + ".")
}

func (p *Pack) needsRentCheck() bool {
	return p.mayRentElsewhere() || slices.ContainsFunc(p.stays, func(s stay) bool { return s.RTRNeeded })
}

// mayRentElsewhere reports whether the guest has no room in Settle, and is not staying in their own home.
func (p *Pack) mayRentElsewhere() bool {
	return len(p.stays) == 0 && !p.hasNoHost() && (p.flies() || p.needsNextHome())
}
