package listroom

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// aside says what happens next, and who can see the answers.
func (s *screen) aside() fyne.CanvasObject {
	all := xwidget.VBox(look.PageGap)
	if s.unfinished() {
		p := offering.ProgressOf(s.room, s.approval)
		all.Add(xwidget.NewTitledCard("What your trust does", xwidget.NewText(xwidget.Body, strings.TrimSpace(p.Sent+" "+p.Next))))
	}
	privacy := xwidget.VBox(look.Space8,
		xwidget.NewText(xwidget.Caption, rooms.ListingShown), xwidget.NewText(xwidget.Caption, rooms.ListingStored))
	later := xwidget.NewDetails("What you will need later", bullets(offering.Needed()))
	later.Hidden = s.room != nil || s.leads()
	all.Add(parts.Card(
		xwidget.NewText(xwidget.Body, "The people who run the scheme can see the listing and household details. The listing does not show the address."),
		xwidget.NewDetails("More about privacy", privacy), s.steps[stepHome].(*homeStep).earnings, later))
	return all
}

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Finishing later", Body: "You can save without the safety check dates, and add them later. A guest is not " +
			"ready to travel until their room has them. To block nights, open the room’s calendar."},
		{Heading: "The rent cap", Body: "The rent cannot be more than the cap for the area. The cap is higher if the rent " +
			"includes bills or meals. The rent for an agreed booking does not change. " + s.rule("fees")},
		whoSeesAddress,
		{Heading: "Who can see the safety check dates?", Body: "The coordinators can see them, and so can the host or leads who " +
			"entered them. Other people who run the scheme can tell when the next check is due. Settle does not store certificates."},
		{Heading: "Gas, alarms and electrical checks", Body: s.rule("gas_record", "co_alarm", "electrical_report")},
		{Heading: "Permission to let", Body: s.rule("consents")},
		{Heading: "Sharing space", Body: s.rule("occupier_excluded", "occupier_basic", "notice_fixed")},
		{Heading: "Furniture and television", Body: s.rule("furniture", "television")},
		{Heading: "Tax and benefits", Body: s.rule("rent_a_room_requires", "council_tax", "benefits", "capital_gains")},
	}
}

var whoSeesAddress = ui.HelpSection{Heading: "Who can see the address?", Body: "Once a booking is accepted, the address is shared with the guest, " +
	"their trust’s leads and the coordinators. Your own leads can see it if they manage the room, or if you let " +
	"them answer for you. Anyone who has your system’s recovery file can also see it. " +
	"Anyone else who can see the listing only sees the first part of the postcode and any travel times."}
