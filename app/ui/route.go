package ui

import (
	"net/url"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/volunteers/match"
)

// Page names a page of the desktop.
type Page string

// The pages.
const (
	PageHome     Page = "home"
	PageFind     Page = "find"
	PageRoom     Page = "room" // one room, by ID
	PageCompare  Page = "compare"
	PageMyRooms  Page = "my-rooms"
	PageListRoom Page = "list-room" // the steps to list or change one; ID for an existing room
	PageBookings Page = "bookings"
	PageBooking  Page = "booking" // one booking, by ID
	PageArrivals Page = "arrivals"
	PageArrival  Page = "arrival"    // one arrival, by ID
	PagePack     Page = "pack"       // of one arrival, by ID
	PageWords    Page = "paragraphs" // of a trust's packs
	PageSteps    Page = "steps"      // of a trust's journeys
	PageCohort   Page = "cohort"     // placing many arrivals
	PageImport   Page = "import"     // With["what"] is rooms or arrivals
	PageWelcome  Page = "welcome"
	PageMatch    Page = "match" // finding volunteers: view is cohort or colleagues; arrival; kind
	PageOffer    Page = "offer" // one offer, by ID
	PageNights   Page = "nights"
	PageProgress Page = "progress" // With["view"] chooses the part; ID for a pledge
	PagePeople   Page = "people"   // members and organisations
	PageCap      Page = "cap"      // the cap policy
	PageSettings Page = "settings" // this machine: data, backup, look
	PageSharing  Page = "sharing"  // sync status
	PageSpeakUp  Page = "speak-up" // never kept in the history

	PageCallSheet Page = "call-sheet" // Requests: who, status and text filter it; call selects
	PagePacks     Page = "packs"      // of many arrivals: see PacksFor
	PagePayments  Page = "who-pays"   // a trust's default, and what it owes for a month
	PageDirectory Page = "directory"  // services, groups and events; ID opens one
	PageIncident  Page = "incident"   // one incident, by ID
	PageScheme    Page = "scheme"     // what hosts and guests are told about the user's trust
)

// Route identifies a page, its subject and its parameters. Equal routes show the same thing.
type Route struct {
	Page Page
	ID   core.ID
	With string // parameters as a URL query, such as "arrive=2026-12-07&near=RA201"
}

// To returns the route of a page.
func To(p Page) Route { return Route{Page: p} }

// ToID returns the route of a page about one thing.
func ToID(p Page, id core.ID) Route { return Route{Page: p, ID: id} }

// Set returns the route with a parameter set. An empty value removes it.
func (r Route) Set(key, value string) Route {
	v := r.values()
	if value == "" {
		v.Del(key)
	} else {
		v.Set(key, value)
	}
	r.With = v.Encode()
	return r
}

// SetFlag sets a parameter to "yes", or removes it.
func (r Route) SetFlag(key string, on bool) Route {
	if on {
		return r.Set(key, "yes")
	}
	return r.Set(key, "")
}

// Get returns a parameter, or "".
func (r Route) Get(key string) string { return r.values().Get(key) }

// GetID returns a parameter as an id, or zero.
func (r Route) GetID(key string) core.ID {
	id, err := core.ParseID(r.Get(key))
	if err != nil {
		return core.ID{}
	}
	return id
}

func (r Route) values() url.Values {
	v, err := url.ParseQuery(r.With)
	if err != nil {
		return url.Values{}
	}
	return v
}

// String returns the route as the --route flag takes it: page, page/ID, page/ID?key=value.
func (r Route) String() string {
	s := string(r.Page)
	if !r.ID.IsZero() {
		s += "/" + r.ID.String()
	}
	if r.With != "" {
		s += "?" + r.With
	}
	return s
}

// ParseRoute reads what String wrote.
func ParseRoute(s string) (Route, error) {
	path, with, _ := strings.Cut(s, "?")
	page, id, found := strings.Cut(path, "/")
	r := Route{Page: Page(page), With: with}
	if found {
		parsed, err := core.ParseID(id)
		if err != nil {
			return Route{}, err
		}
		r.ID = parsed
	}
	if _, err := url.ParseQuery(with); err != nil {
		return Route{}, core.Errorf(core.Invalid, "The page address %q is not valid.", s)
	}
	return r, nil
}

// PacksFor returns the route that checks some people's packs and saves them in one folder.
func PacksFor(arrivals []core.ID) Route {
	ids := make([]string, len(arrivals))
	for i, id := range arrivals {
		ids[i] = id.String()
	}
	return To(PagePacks).Set("arrivals", strings.Join(ids, ","))
}

// Safekeeping returns the route that chooses where backups go, and moves or prints the recovery file.
func Safekeeping() Route { return To(PageSettings).Set("view", "safekeeping") }

// AlwaysOnComputer returns the route that sets up and lists always-on computers.
func AlwaysOnComputer() Route { return peopleView("always-on") }

func peopleView(view string) Route { return To(PagePeople).Set("view", view) }

// HostsAnswers returns the route of the requests to hosts.
func HostsAnswers() Route { return To(PageCallSheet).Set("who", "hosts") }

// CallAbout returns the route of Requests with one booking's host, or one pairing's volunteer, selected.
func CallAbout(id core.ID) Route {
	return To(PageCallSheet).SetID("call", id).Set("then", "back")
}

// VolunteerRequests returns the route of the requests to volunteers.
func VolunteerRequests() Route { return To(PageCallSheet).Set("who", "volunteers") }

// WaitingForHelp returns the route of the people who are waiting for a volunteer.
func WaitingForHelp() Route { return To(PageMatch).Set("view", "waiting") }

// FindVolunteer returns the route that suggests volunteers for a need: for a whole cohort, if it names nobody.
func FindVolunteer(n match.Need) Route {
	r := To(PageMatch).Set("kind", n.Kind.String())
	if !n.Arrival.IsZero() {
		r = r.Set("arrival", n.Arrival.String())
	}
	if !n.At.IsZero() {
		r = r.Set("at", n.At.Time().UTC().Format(time.RFC3339))
	}
	return r
}

// Reminders is the list of open reminders.
func Reminders() Route { return To(PageHome).Set("view", "reminders") }

// ToNote returns the page that shows a note.
func ToNote(n *diary.Note) Route {
	switch {
	case n.About == diary.Nobody:
		return Reminders()
	case n.OnMember:
		return ToID(PagePeople, n.About)
	}
	return ToID(PageArrival, n.About)
}
