package today

import (
	"slices"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Records is the store, for [Gather].
type Records interface {
	command.Lookups
	Notices() *notice.Desk
	Affairs() *core.Affairs
	// Device is this computer.
	Device() core.DeviceID
	SeesAll(visibility.Topic) bool
	// IsHidden reports whether the user is kept from a guest. IsAgreementHidden does the same for a booking or pairing.
	IsHidden(guest core.ID) bool
	IsAgreementHidden(agreement core.ID) bool

	// ShownEntries returns those of a guest's record that the user may see.
	ShownEntries(guest core.ID) []*core.Entry
	PairingDetails(pairing, guest core.ID) volunteers.PairingDetails
	// LastOutingCall returns the cause of the last call of a kind that a guest had after a time.
	LastOutingCall(guest core.ID, kind core.TaskKind, after core.Clock) (cause int64, found bool)
	// FoldedGuest returns a guest who is in [Rows.Journeys].
	FoldedGuest(guest core.ID) *core.Arrival

	// AgreedOutings returns the last plan that each of the user's guests had with each offer, if it is still ahead.
	AgreedOutings() []AgreedOuting
	// MaybeUncounted returns the bookings of the last year that were ended, replaced or postponed after their first night.
	MaybeUncounted() []MaybeUncounted
	// OverlapsOfHosts returns the pairs of overlapping bookings in different listings of one of some hosts.
	OverlapsOfHosts(hosts []core.ID) []Twin
	// EditableListings puts the user's own rooms first, then other homes. The oldest come first, so that a new room ends no task.
	EditableListings() []ListingWords
	// PrivateDetails returns a listing's address and door notes, if the user can read them.
	PrivateDetails(*ListingWords) (address, doorNotes string)
	HasNoOwner(room core.ID) bool

	// PlanOf returns a guest's plan as the user knows it. ChangedPlans returns those that differ from the stored ones, and
	// Displaced the agreements that stops affect.
	PlanOf(guest core.ID) *arrivals.GuestPlan
	ChangedPlans() map[core.ID]*arrivals.GuestPlan
	Displaced() []safety.Displaced
	FindRooms(bookings.RoomSearch) []bookings.RoomHit

	Tracker() *computer.Tracker
	WrittenAt(core.Instant, notice.Subjects) []core.Ref
	// CancelledByHelpers returns when hosts and volunteers called off what is still ahead, in the store's order.
	CancelledByHelpers() []Cancellation
	// OwnEntries returns those that this computer wrote after a place in its log, or after a time.
	OwnEntries(afterSeq uint64, afterTime core.Instant) []*core.Entry
	// BookingOfChange is zero for any other ID.
	BookingOfChange(change core.ID) core.ID
}

// gatherer adds to the rows that the store has read.
type gatherer struct {
	command.Desk
	store   Records
	notices *notice.Desk
	rows    *Rows
	trusts  []string     // that the user acts for
	since   core.Instant // anything that happened by then is no longer news
}

func newGatherer(store Records, rows *Rows) *gatherer {
	g := &gatherer{Desk: command.DeskOf(store.View()), store: store, notices: store.Notices(), rows: rows, trusts: store.Affairs().Orgs}
	g.since = g.Now - NewsDays*day
	return g
}

// Gather adds the rows that other features' rules decide. The store has read the others, apart from the journeys.
func Gather(store Records, rows *Rows, q Query) {
	g := newGatherer(store, rows)
	g.addNotices()
	g.addUncounted()
	g.addMaybeTwins()
	g.addLostNeeds()
	g.addGiveaways()
	g.addAwaitedHosts()
	g.addBusyVolunteers()
	g.addWishesToMove()
	g.addOutings()
	g.addSetup()
	g.addPledges()
	rows.NewNumbers = g.notices.NewNumbers()
	rows.Plans = g.notices.OwnPlansAhead()
	if q.Brief && g.Me.Roles.Has(core.RoleCoordinator) {
		rows.OtherLeads = g.otherLeads()
	}

	if g.Me.Device == store.Device() { // these depend on this computer's keys and notes
		g.addSafety()
		g.addUnheardStops()
		g.addUnheard()
		g.addLeavers()
		g.addOwnAlerts()
	}
}

// addNotices adds the user's own news, and the calls that a lead has to make.
func (g *gatherer) addNotices() {
	notices, agreements := g.notices.Current()
	if len(g.trusts) > 0 {
		g.rows.CallSheet = notice.CallSheet(notices)
	}
	g.rows.News = map[core.ID][]notice.Notice{}
	for _, n := range notices {
		if n.OnHome(g.Now) {
			g.rows.News[n.ID] = append(g.rows.News[n.ID], n)
		}
	}

	for i := range agreements {
		if a := &agreements[i]; a.Own && a.LeftEarly {
			g.withholdDeparture(a.ID)
		}
	}
}

// withholdDeparture is for a host who has not been told. If she is a lead too, it leaves the guest's next bed to another
// lead, if their trust has one.
func (g *gatherer) withholdDeparture(booking core.ID) {
	g.rows.Untold = append(g.rows.Untold, booking)
	g.rows.Gaps = slices.DeleteFunc(g.rows.Gaps, func(gap Gap) bool {
		return gap.About == booking && len(g.otherLeads()[g.Sys.OrgOn(gap.Org, g.Today)]) > 0
	})
}

// otherLeads leaves out anyone who is kept from a guest, because they do not get all of their trust's tasks.
func (g *gatherer) otherLeads() map[string][]core.ID {
	byTrust, keptAway := map[string][]core.ID{}, safety.Guards{}.KeptFromGuests(g.View)
	for id, p := range g.Sys.Persons {
		isActiveLead := p.Roles.Has(core.RoleLead) && g.Sys.Reachable(id)
		if isActiveLead && id != g.Me.Person && !slices.Contains(keptAway, id) {
			trust := g.Sys.OrgOn(p.Org, g.Today)
			byTrust[trust] = append(byTrust[trust], id)
		}
	}
	return byTrust
}

// addSetup adds what the user's trust has yet to say.
func (g *gatherer) addSetup() {
	if !g.Me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return
	}
	number, err := notice.OutOfHoursText(g.View, g.Me.Org)
	g.store.Keep(err)
	g.rows.Setup.NoOutOfHours = number == ""

	isOwnDefault := func(s command.Statement) bool {
		usual, ok := s.Fact.(*core.PaymentDefaultSet)
		return ok && g.Sys.OrgOn(usual.Org, g.Today) == g.Sys.OrgOn(g.Me.Org, g.Today)
	}
	g.rows.Setup.NoPayer = !slices.ContainsFunc(g.statements(core.PaymentDefaultSet{}), isOwnDefault)
}

func (g *gatherer) addPledges() {
	pledges, err := recorded.Pledges(g.Sys, g.View.Statements, g.Today)
	g.store.Keep(err)
	g.rows.Pledges = pledges
}

func (g *gatherer) addOwnAlerts() {
	reminders, err := diary.Due(g.View)
	g.store.Keep(err)
	g.rows.Reminders = reminders

	alerts, err := accesslog.Alerts(g.View, g.trusts)
	g.store.Keep(err)
	g.rows.Access = alerts
}

// addLeavers adds who has left, with the new contact's number if it has been shared for one of the user's arrangements.
func (g *gatherer) addLeavers() {
	all, err := leaver.NewsFor(g.View)
	g.store.Keep(err)
	g.rows.Leavers = all

	for i := range all {
		news := &all[i]
		if news.Contact.IsZero() {
			continue
		}
		for _, p := range g.notices.OwnCurrentPlans() {
			if p.Lead != news.Contact {
				continue
			}
			if g.notices.DescribeLead(&p); p.LeadPhone.Text != "" {
				news.Detail += " " + p.LeadName + "’s phone number is " + p.LeadPhone.Text + "."
				break
			}
		}
	}
}

func (g *gatherer) statements(kind core.Fact) []command.Statement {
	all, err := g.View.Statements(kind.Kind())
	g.store.Keep(err)
	return all
}

func (g *gatherer) merges() command.Merges {
	merges, err := g.View.Index().Merges()
	g.store.Keep(err)
	return merges
}

func (g *gatherer) opened(entry core.Ref) map[core.Field]string {
	fields, err := g.View.Opened(entry)
	g.store.Keep(err)
	return fields
}
