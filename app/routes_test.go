//go:build trials

package app

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// releasedRoutes has words that each route must show in the demo. People keep routes in shortcuts, so remove none.
var releasedRoutes = map[core.Roles]map[string]string{
	core.RoleHost: {
		"my-rooms":          "Room by the river",
		"my-rooms?view=tax": "Rent a Room",
		"list-room":         "Weekly rent",
		"bookings":          "Bookings",
	},
	core.RoleVolunteer: {
		"welcome":            "Airport pickup",
		"welcome?view=mine":  "Airport pickup",
		"welcome?view=asked": "Airport pickup",
	},
	core.RoleCoordinator: {
		"home":                   "Your tasks",
		"home?tasks=all":         "Back to Home",
		"home?view=reminders":    "Open reminders",
		"find":                   "Find a room",
		"compare":                "Compare",
		"room/{room}":            "a week",
		"my-rooms":               "Import rooms",
		"my-rooms?view=tax":      "Rent a Room",
		"list-room":              "Whose room is it?",
		"bookings":               "Chart",
		"bookings?view=list":     "Chart",
		"bookings?view=board":    "Save this list",
		"bookings?view=timeline": "Chart",
		"bookings?view=forecast": "Beds needed",
		"booking/{booking}":      "History",
		"call-sheet":             "Import replies",
		"who-pays":               "Rent owed",
		"who-pays?show=default":  "Who usually pays",
		"arrivals":               "need a bed",
		"arrivals?show=all":      "Overview",
		"arrival":                "Given name",
		"arrival/{arrival}":      "Add a note",
		"cohort":                 "Find beds",
		"pack/{arrival}":         "pack",
		"packs":                  "packs",
		"paragraphs":             "Pack text",
		"scheme":                 "Scheme details",
		"steps":                  "Arrival steps",
		"import?what=arrivals":   "Import arrivals",
		"import?what=rooms":      "Import rooms",
		"welcome":                "All offers",
		"welcome?view=mine":      "My volunteering",
		"match":                  "Match a cohort",
		"match?view=waiting":     "waiting for help",
		"match?view=colleagues":  "Colleagues",
		"offer":                  "Offer help",
		"directory":              "Directory",
		"nights":                 "Nights",
		"progress":               "Progress",
		"people":                 "People",
		"people?view=incidents":  "Incidents",
		"incident/{incident}":    "incident",
		"cap":                    "Rent cap",
		"settings":               "This computer",
		"sharing":                "Sharing",
		"speak-up":               "Speak up",
	},
}

func TestEveryReleasedRouteOpensItsContent(t *testing.T) {
	for role, routes := range releasedRoutes {
		t.Run(role.String(), func(t *testing.T) {
			d := newDesktop(t)
			first := d.emptyFolder()
			d.putDemo()
			d.dir = demo.Folder(d.dir, role)
			first.Open()
			d.untilItSays("Directory")
			ids := strings.NewReplacer()
			if role == core.RoleCoordinator {
				ids = d.firstRecords()
			}
			for address, words := range routes {
				route, err := ui.ParseRoute(ids.Replace(address))
				expect.NoError(t, err)
				d.shell.Go(route)
				d.until(address+" has loaded", func() bool { return !d.work.Busy() })
				if said := uitest.Said(d.page()); !strings.Contains(said, words) {
					t.Errorf("%s lacks %q: %.300s", address, words, said)
				}
				if !route.ID.IsZero() && uitest.Find(d.page(), func(b *xwidget.Button) bool { return b.Icon.Name() == look.IconArrowLeft.Name() }) == nil {
					t.Errorf("%s has no way back", address)
				}
			}
		})
	}
}

// page leaves out the menu, which also names pages.
func (d *theDesktop) page() fyne.CanvasObject {
	frame := d.window.Content().(*fyne.Container).Objects[0]
	return frame.(*fyne.Container).Objects[0]
}

// firstRecords replaces {room} and the like with the ID of the first one.
func (d *theDesktop) firstRecords() *strings.Replacer {
	t, ctx := d.t, d.t.Context()
	return strings.NewReplacer(
		"{room}", firstOf[rooms.RoomRow](t)(d.store.Rooms(ctx, rooms.RoomFilter{})).Room.String(),
		"{booking}", firstOf[bookings.BookingRow](t)(d.store.Bookings(ctx, bookings.BookingFilter{})).Booking.String(),
		"{arrival}", firstOf[guests.ArrivalRow](t)(d.store.Arrivals(ctx, guests.ArrivalFilter{})).Arrival.String(),
		"{incident}", firstOf[safety.Incident](t)(safety.ReadAll(ctx, d.store, safety.Incidents)).ID.String(),
		"{offer}", firstOf[volunteers.OfferRow](t)(d.store.Offers(ctx, volunteers.OfferFilter{})).Offer.String())
}
