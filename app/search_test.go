package app

import (
	"strings"
	"testing"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// searches has what each role might type, by the title that must come first.
var searches = map[core.Roles]map[string]string{
	core.RoleLead: {
		"Report that someone is not safe":                  "not safe; unsafe; she doesn't feel safe; guest is scared of her host; safeguarding; safety concern; host touched her",
		"Report a problem with a room, money or behaviour": "boiler broken; guest is behind with rent",
		"Correct a mistake in a booking":                   "marked arrived by mistake",
		"Count nights and savings":                         "monthly numbers for my manager",
		"Change who pays for a stay":                       "deposit back",
		"Change a flight":                                  "flight changed; changed flights; her plane is delayed; she missed her flight; fligth; the flight was cancelled",
		"Record a right to rent check":                     "right to rent; Right-to-Rent checks; share code",
		"Move a guest to another room":                     "move; moving a nurse; Samuel wants to move; change rooms",
		"Extend or change a stay":                          "extend; exte; extension; how do I extend a stay?; she wants to stay longer; change the dates",
		"Cancel a booking":                                 "cancel; cancelled; cancellation; booking cancel; the host pulled out",
		"Record that a guest did not come":                 "did not come; didn't come; didn’t turn up; no show; no-shows; guest never arrived",
		"Record that a guest has arrived":                  "she has arrived; moved in; check in",
		"Record that a guest has left":                     "guest moved out; left early",
		"Hand over your arrivals before leave":             "on leave; annual leave; I'm going on holiday; handover; leave cover",
		"Close an arrival":                                 "visa refused; she resigned; no longer coming",
		"Pay hosts":                                        "pay hosts; paying a host; host payments; host hasn't been paid",
		"Add a new host":                                   "new host; add host; sign up a landlord",
		"Create a board paper":                             "board paper; report for the board",
		"Back up your data":                                "back up; backup; backups; backing up",
		"Arrange an airport pickup":                        "airport pick up; book a taxi",
		"Send an arrival pack":                             "resend the welcome pack",
		"Approve a host or volunteer":                      "DBS check; approve host",
		"Let any colleague ask for support":                "support page; existing staff",
		"Reserve rooms":                                    "reserve rooms",
		"Gas, alarms and electrical checks":                "electrical checks",
		"Directory":                                        "open the directory; Directory",
		"Bookings":                                         "Bookings; booking",
		"Nights":                                           "Nights",
		"Find a room":                                      "Find a room",
		"Import arrivals":                                  "Import arrivals; how do I import arrivals",
		"Offer a room":                                     "Offer a room",
		"Offer a room for a host or trust":                 "Offer a room for a host",
		"Samuel Addo":                                      "Samuel Addo; addo",
		noResults:                                          "xyzzy; what is the",
	},
	core.RoleCoordinator: {
		"Add or invite a person":           "invite someone; new user",
		"Change someone’s roles":           "make someone a lead; permissions",
		"Remove a lost or stolen computer": "laptop stolen; lost laptop",
		"Record that a colleague has left": "a lead has left; remove user",
		"Change the rent cap":              "raise the rent cap",
	},
	core.RoleHost: {
		"Report a problem with a guest":    "not safe; I feel unsafe; my lodger threatened me",
		"Block nights in your room":        "on leave; going on holiday; block dates",
		"Check what you have been paid":    "when do I get paid; I haven't been paid; pay hosts",
		"Check your income for tax":        "tax return; HMRC",
		"Change your rent or listing":      "put my rent up; add photos",
		"Pause or stop hosting":            "I want to stop hosting",
		"Record that a guest did not come": "my guest didn't arrive",
		"Cancel a booking":                 "cancel",
		"See who is coming to stay":        "flight changed",
		"Who to tell about a lodger":       "do I tell my insurer",
		noResults:                          "board paper",
	},
	core.RoleVolunteer: {
		"Report a problem with someone you help":       "not safe",
		"Add days when you cannot help":                "on leave; holiday",
		"Stop helping someone":                         "cancel; I can't make it",
		"Check a pickup or a changed flight":           "flight changed",
		"Record whether a pickup or outing took place": "no show",
		noResults: "board paper",
	},
	core.RoleGuardian: {
		"Read concerns sent to you":         "new concerns; reply to a concern",
		"Change your details as a guardian": "on leave",
		"Raise a concern with a guardian":   "not safe; bullying",
	},
}

const noResults = "No results. Open Help, or try other words"

func TestSearchFindsJobsInPeoplesOwnWords(t *testing.T) {
	for role, wanted := range searches {
		t.Run(role.String(), func(t *testing.T) {
			d := newDesktop(t)
			first := d.emptyFolder()
			d.putDemo()
			d.dir = demo.Folder(d.dir, role)
			first.Open()
			d.untilItSays("Directory")
			d.shell.OpenPalette()
			palette := d.shell.Window().Canvas().Overlays().Top().(*xwidget.CommandPalette)
			search := uitest.All[*xwidget.TextField](palette)[0]
			for title, phrases := range wanted {
				for phrase := range strings.SplitSeq(phrases, "; ") {
					search.SetText(phrase)
					search.OnChanged(phrase)
					d.until("the search has ended", func() bool { return !d.work.Busy() })
					if got := palette.AccessibilityLabel(); got != "Commands: "+title {
						t.Errorf("%q finds %q, not %q", phrase, got, title)
					}
				}
			}
		})
	}
}
