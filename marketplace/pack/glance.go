package pack

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// glance answers the questions that people ask first, on one screen. What is missing leads, with who to call about it.
func (d *document) glance(beds []bed, current int) {
	title, travelling := pageDay, !d.hasArrived()
	if !travelling {
		title = "Your main details"
	}
	d.part(report.Section{Heading: title, Layout: report.Glance})
	bedless := d.bedless()
	var later []core.Range // gaps that follow the address
	if i := slices.IndexFunc(bedless, func(r core.Range) bool { return current >= 0 && r.From > beds[current].nights.From }); i >= 0 {
		bedless, later = bedless[:i], bedless[i:]
	}
	unmet := travelling && d.flies() && d.acceptedPickup() == nil && !d.Arrival.PickupArranged
	missing := unmet || len(bedless) > 0
	for _, nights := range bedless {
		d.noBed(nights)
	}
	if unmet {
		d.nobodyMeetsYou()
	}
	if missing {
		d.whoToCall(report.Green)
	}
	if travelling && !unmet {
		d.whoMeetsYou()
	}
	if current >= 0 {
		d.whereYouStay(beds[current])
		if current < len(beds)-1 {
			d.add(report.Section{LeadsTo: anchorNextBed}, "Your next address is further down.")
		}
	}
	for _, nights := range later {
		d.noBed(nights)
	}
	if !missing {
		d.whoToCall("")
	}
	d.whenYouStart()
	d.yourCost()
	d.answer(report.Section{Tone: report.Red}, "In an emergency", "Call 999")
	d.answer(report.Section{Tone: report.Red, Beside: true}, "Urgent medical advice", "Call 111")
}

// answer adds a heading and its texts, with the first one large.
func (d *document) answer(s report.Section, heading string, texts ...string) {
	d.heading, s.Lead = heading, true
	d.add(s, texts...)
}

// hasArrived allows a day for a late flight, unless someone has recorded that the guest moved in.
func (p *Pack) hasArrived() bool {
	days := p.Journey.Today - p.Arrival.At.Date()
	movedIn := slices.ContainsFunc(p.stays, func(s stay) bool { return s.State == core.StateArrived })
	return days > 1 || days >= 0 && movedIn
}

// whoToCall gives the first person who has a phone number, or else whatever the trust has written.
func (d *document) whoToCall(tone report.Tone) {
	all := d.team()
	if first := slices.IndexFunc(all, contact.hasPhone); first >= 0 {
		d.heading = "For help" + labelled(", call your ", all[first].role)
		d.add(report.Section{Tone: tone, Calls: []report.Call{all[first].Call}})
		return
	}
	d.topic("phone", d.numbers()...)
	if !d.hasNumber() {
		d.say("Ask " + d.rolesToAsk()[0] + " for a number you can call for help.")
	}
}

func (d *document) whenYouStart() {
	heading, day := "You start work", "Date not confirmed"
	if start := d.firstWorkingDay(); !start.IsZero() {
		day = d.weekday(start)
		if start < d.Journey.Today {
			heading = "Your start date"
		}
	}
	site, known := d.ref.Workplace(d.Arrival.Site)
	if !known {
		site.Name = "Ask us where to go."
	}
	d.answer(report.Section{}, heading, day, site.Name)
}

// shortDay leaves out the year of a date that is too near to be mistaken.
func (p *Pack) shortDay(day core.Date) string {
	const near = 180
	if days := day - p.Journey.Today; days > near || days < -near {
		return day.Long()
	}
	return day.DayAndMonth()
}

func (p *Pack) weekday(day core.Date) string {
	return day.Time().Format("Monday ") + p.shortDay(day)
}

func (p *Pack) shortDates(r core.Range) string {
	return p.shortDay(r.From) + " to " + p.shortDay(r.To)
}

// callTo returns no button without a number.
func callTo(who, phone string) []report.Call {
	if phone == "" {
		return nil
	}
	return []report.Call{{Who: who, Contact: phone}}
}
