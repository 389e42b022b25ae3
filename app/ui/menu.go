package ui

import (
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// menuItem is one item of the menu at the left. The search box offers them all, including those that the menu leaves out.
type menuItem struct {
	label    string
	short    string // of a label that is too long for a narrow window
	keywords string // for the search box
	icon     look.Icon
	route    Route
	also     []Route    // further pages that belong to it
	parts    []menuItem // shown under it while one of its pages is open

	roles  core.Roles // any of these sees it; zero means everyone
	except core.Roles // unless they have one of these
	foot   bool       // it never scrolls away

	onHome     bool // Home has the same content, so only a registrar also has it in the menu
	afterOffer bool // it is in the menu once the user has offered help
}

const leads = core.RoleLead | core.RoleCoordinator

func importOf(what string) Route { return To(PageImport).Set("what", what) }

// menu is every item, from top to bottom.
var menu = []menuItem{
	{label: "Home", keywords: "start today tasks", icon: look.IconHome, route: To(PageHome)},
	{
		label: "My rooms", keywords: "host home calendar list income tax requests rent price earnings dates address photos", icon: look.IconRooms, route: To(PageMyRooms),
		also: []Route{To(PageListRoom), To(PageRoom)}, roles: core.RoleHost, except: leads, onHome: true,
		parts: []menuItem{
			{label: "Bookings", keywords: "guests requests stays who pays rent payments messages cancel agreement", icon: look.IconBookings, route: To(PageBookings), also: []Route{To(PageBooking)}},
		},
	},
	{
		label: "My volunteering", short: "Helping", keywords: "buddy pickup volunteer offer help", icon: look.IconWelcome,
		route: To(PageWelcome), also: []Route{To(PageOffer)}, roles: core.RoleVolunteer, except: leads, onHome: true, afterOffer: true,
	},
	{
		label: "Arrivals", keywords: "cohort nurses flights people coming gaps", icon: look.IconArrivals, route: To(PageArrivals),
		also: []Route{To(PageArrival), To(PagePack), To(PagePacks), To(PageCohort), To(PageImport)}, roles: visibility.Arrivals.Roles(),
	},
	{
		label: "Requests", keywords: "call sheet phone hosts volunteers answers replies confirm arranged help", icon: look.IconPhone,
		route: To(PageCallSheet), roles: leads,
	},
	{
		label: "Bookings", keywords: "requests stays confirm cancel extend change dates messages agreement", icon: look.IconBookings,
		route: To(PageBookings), also: []Route{To(PageBooking)}, roles: visibility.Stays.Roles(),
	},
	{label: "Rooms", icon: look.IconRooms, route: To(PageFind), roles: visibility.Stays.Roles(), parts: []menuItem{
		{
			label: "Find a room", short: "Find", keywords: "search bed availability free book", icon: look.IconFind,
			route: To(PageFind), also: []Route{To(PageRoom), To(PageCompare)},
		},
		{
			label: "Our rooms", short: "Ours", keywords: "my rooms listings host home calendar list income tax rent price", icon: look.IconRooms,
			route: To(PageMyRooms), also: []Route{To(PageListRoom), importOf("rooms")},
		},
		{label: "Add a room", keywords: "new host offer list", icon: look.IconPlus, route: AddRoom(), roles: leads},
	}},
	{
		label: "Volunteers", keywords: "welcome buddy pickup volunteer offer meet mentor waiting", icon: look.IconWelcome, route: WaitingForHelp(),
		also: []Route{To(PageWelcome), To(PageMatch), To(PageOffer), importOf("offers")}, roles: leads,
	},
	{
		label: "People", keywords: "members roles users invite invitation remove lost computer erase approvals access log", icon: look.IconPeople,
		route: To(PagePeople), also: []Route{importOf("people")}, roles: visibility.Access.Roles(),
		parts: []menuItem{{
			label: "Organisations", short: "Trusts", keywords: "employers workplaces hospitals trusts", icon: look.IconBuilding,
			route: peopleView("organisations"), also: []Route{peopleView("workplaces")},
		}},
	},
	{
		label: "Safety", keywords: "incidents safeguarding unsafe stopped placements record report an incident problem", icon: look.IconWarning,
		route: peopleView("incidents"), also: []Route{peopleView("stops"), To(PageIncident)}, roles: leads,
	},
	{
		label: "Directory", keywords: "services networks unions landlords events counselling wellbeing worship contacts", icon: look.IconPin,
		route: To(PageDirectory), also: []Route{importOf("directory")},
	},
	{
		label: "Rent owed", short: "Owed", keywords: "who pays hosts finance payments export", icon: look.IconPound,
		route: To(PagePayments), roles: visibility.Planning.Roles(),
	},
	{label: "Reports", icon: look.IconReports, route: To(PageNights), roles: visibility.Planning.Roles(), parts: []menuItem{
		{label: "Nights", keywords: "report export figures numbers statistics", icon: look.IconNights, route: To(PageNights), also: []Route{importOf("stays")}},
		{label: "Progress", keywords: "board paper assessment", icon: look.IconReports, route: To(PageProgress)},
		{label: "Beds needed", short: "Beds", keywords: "forecast shortage appeal to staff poster", icon: look.IconBed, route: To(PageBookings).Set("view", "forecast")},
	}},

	{label: "Speak up", keywords: "guardian raise a concern complaint whistleblowing bullying worried", icon: look.IconMessage, route: To(PageSpeakUp), foot: true},
	{label: "Settings", icon: look.IconSettings, route: To(PageSettings), foot: true, parts: []menuItem{
		{
			label: "This computer", short: "Computer", keywords: "backup theme dark light contrast text size zoom larger accessibility data verify about " +
				"high bigger font back up restore set change passphrase password lock log version notifications",
			icon: look.IconSettings, route: To(PageSettings),
		},
		{
			label: "Sharing", keywords: "share other computers sync network offline bundle connect machines always-on server " +
				"save import a transfer file usb memory stick",
			icon: look.IconSynced, route: To(PageSharing), also: []Route{AlwaysOnComputer()},
		},
		{label: "Rent cap", keywords: "policy price area average postcode rates", icon: look.IconPound, route: To(PageCap), roles: leads},
		{label: "Arrival steps", short: "Steps", keywords: "journey template checklist onboarding", icon: look.IconEdit, route: To(PageSteps), roles: leads},
		{label: "Pack text", keywords: "paragraphs words welcome arrival language translate", icon: look.IconEdit, route: To(PageWords), roles: leads},
		{
			label: "Scheme details", short: "Scheme", keywords: "who usually pays rent default out of hours mailbox email domains", icon: look.IconPound,
			route: To(PageScheme), also: []Route{To(PagePayments).Set("show", "default")}, roles: leads,
		},
	}},
}

// menuFor returns the items, and their parts, that the user may open.
func menuFor(me command.Me, items []menuItem) (allowed []menuItem) {
	for _, item := range items {
		hasRole := (item.roles == 0 || me.Roles.Has(item.roles)) && !me.Roles.Has(item.except)
		if hasRole && (!me.Removed || item.route.Page == PageHome || opensWhenRemoved(item.route.Page)) {
			item.parts = menuFor(me, item.parts)
			allowed = append(allowed, item)
		}
	}
	return allowed
}

// isListed reports whether the menu shows an item that the user may open.
func (m *menuItem) isListed(roles core.Roles, offersHelp bool) bool {
	return (!m.onHome || roles.Has(core.RoleRegistrar)) && (!m.afterOffer || offersHelp)
}

// fit says how closely a route belongs to the item: 0 for not at all, and more for each parameter that they share.
func (m *menuItem) fit(r Route) (best int) {
	for _, own := range slices.Concat([]Route{m.route}, m.also) {
		fit := 0
		if own.Page == r.Page {
			fit = 1
		}
		for key, values := range own.values() {
			if fit *= 2; r.Get(key) != values[0] {
				fit = 0
			}
		}
		best = max(best, fit)
	}
	return best
}

// placeIn returns the item that a route belongs to, and its part or else the item again. Both are nil if there is none.
func placeIn(items []menuItem, r Route) (item, part *menuItem) {
	best := 0
	for i := range items {
		for j := range items[i].parts {
			if fit := items[i].parts[j].fit(r); fit > best {
				best, item, part = fit, &items[i], &items[i].parts[j]
			}
		}
		if fit := items[i].fit(r); fit > best {
			best, item, part = fit, &items[i], &items[i]
		}
	}
	return item, part
}

// OfferOwnRoom returns the route on which any member can start to offer a room in their home.
func OfferOwnRoom() Route { return To(PageListRoom).SetFlag("own", true) }

// AddRoom returns the route on which a lead takes down a room, starting with a new host's.
func AddRoom() Route { return To(PageListRoom).Set("whose", "new") }
