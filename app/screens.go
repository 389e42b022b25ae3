package app

import (
	"time"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/screen/capscreen"
	"settle.example/settle/app/screen/concerns"
	"settle.example/settle/app/screen/directoryscreen"
	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/screen/findbeds"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/screen/importer"
	"settle.example/settle/app/screen/listroom"
	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/screen/nightsreport"
	"settle.example/settle/app/screen/offer"
	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/screen/payments"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/screen/progressreport"
	"settle.example/settle/app/screen/room"
	"settle.example/settle/app/screen/scheme"
	"settle.example/settle/app/screen/settings"
	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/screen/steps"
	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// screens maps each page to its screen.
func (a *App) screens() map[ui.Page]ui.Maker {
	seen := data{a.store, a.connection.status, a.connection.want}
	return map[ui.Page]ui.Maker{
		ui.PageCallSheet: func(d ui.Desk, r ui.Route) ui.Screen { return callsheet.Open(d, seen, r, xwidget.RealTime) },
		ui.PagePayments:  func(d ui.Desk, r ui.Route) ui.Screen { return payments.New(d, seen, r) },
		ui.PageDirectory: func(d ui.Desk, r ui.Route) ui.Screen { return directoryscreen.New(d, seen, r) },
		ui.PageIncident:  func(d ui.Desk, r ui.Route) ui.Screen { return people.NewIncident(d, seen, r) },

		ui.PageHome:     func(d ui.Desk, r ui.Route) ui.Screen { return homePage(d, seen, r) },
		ui.PageFind:     func(d ui.Desk, r ui.Route) ui.Screen { return find.New(d, seen, r) },
		ui.PageCompare:  func(d ui.Desk, r ui.Route) ui.Screen { return find.NewCompare(d, seen, r) },
		ui.PageRoom:     func(d ui.Desk, r ui.Route) ui.Screen { return room.New(d, seen, r) },
		ui.PageListRoom: func(d ui.Desk, r ui.Route) ui.Screen { return a.listRoom(d, seen, r) },
		ui.PageMyRooms:  func(d ui.Desk, r ui.Route) ui.Screen { return myrooms.New(d, seen, r) },
		ui.PageBookings: func(d ui.Desk, r ui.Route) ui.Screen { return bookinglist.New(d, seen, r) },
		ui.PageWelcome:  func(d ui.Desk, r ui.Route) ui.Screen { return volunteering.New(d, seen, r) },
		ui.PageMatch:    func(d ui.Desk, r ui.Route) ui.Screen { return matching.New(d, seen, r) },
		ui.PageOffer:    func(d ui.Desk, r ui.Route) ui.Screen { return offer.New(d, seen, r) },
		ui.PageBooking:  func(d ui.Desk, r ui.Route) ui.Screen { return booking.New(d, seen, r) },
		ui.PageArrivals: func(d ui.Desk, r ui.Route) ui.Screen { return arrivallist.Open(d, seen, r) },
		ui.PageArrival:  func(d ui.Desk, r ui.Route) ui.Screen { return arrival.New(d, seen, r) },
		ui.PagePack:     func(d ui.Desk, r ui.Route) ui.Screen { return packscreen.New(d, seen, r) },
		ui.PagePacks:    func(d ui.Desk, r ui.Route) ui.Screen { return packscreen.NewCohort(d, seen, r) },
		ui.PageWords:    func(d ui.Desk, r ui.Route) ui.Screen { return packscreen.NewWords(d, seen, r) },
		ui.PageSteps:    func(d ui.Desk, r ui.Route) ui.Screen { return steps.New(d, seen, r) },
		ui.PageCohort:   func(d ui.Desk, r ui.Route) ui.Screen { return findbeds.New(d, a.store, r) },
		ui.PageImport:   func(d ui.Desk, r ui.Route) ui.Screen { return importer.New(d, peopleData{seen}, r) },
		ui.PageNights:   func(d ui.Desk, r ui.Route) ui.Screen { return nightsreport.New(d, seen, r) },
		ui.PageProgress: func(d ui.Desk, r ui.Route) ui.Screen { return progressreport.New(d, a.store, r) },
		ui.PagePeople: func(d ui.Desk, r ui.Route) ui.Screen {
			return people.New(d, peoplePage{peopleData{seen}, network{a}}, r)
		},
		ui.PageScheme:   func(d ui.Desk, r ui.Route) ui.Screen { return scheme.New(d, seen, r) },
		ui.PageCap:      func(d ui.Desk, r ui.Route) ui.Screen { return capscreen.New(d, seen, r) },
		ui.PageSettings: func(d ui.Desk, r ui.Route) ui.Screen { return settings.New(d, a.store, machine{a}, r) },
		ui.PageSpeakUp:  func(d ui.Desk, r ui.Route) ui.Screen { return concerns.New(d, seen, r, xwidget.RealTime) },
		ui.PageSharing:  func(d ui.Desk, _ ui.Route) ui.Screen { return sharing.New(d, seen, network{a}, time.Now) },
	}
}

// listRoom opens the form that the user's roles allow. With own=yes, it is for a room in the user's home.
func (a *App) listRoom(d ui.Desk, seen data, r ui.Route) ui.Screen {
	roles := d.Me().Roles
	listsOthers := roles.Has(core.RoleLead|core.RoleCoordinator) && r.Get("own") == ""
	if r.ID.IsZero() && !roles.Has(core.RoleHost) && !listsOthers {
		return firstrun.NewMemberOffer(d, seen, &firstRun{a: a})
	}
	return listroom.New(d, seen, r)
}

// homePage gives Home the cards of a host and a volunteer, because screens do not import one another.
func homePage(d ui.Desk, seen data, r ui.Route) ui.Screen {
	return home.New(d, seen, r, myrooms.Section(d, seen), volunteering.Section(d, seen))
}
