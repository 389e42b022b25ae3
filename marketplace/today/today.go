package today

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// Source looks up the details of single records in one snapshot. A lookup that fails returns a zero value, and whoever
// provides the Source must then discard the result.
type Source interface {
	// View gives the person, the time and the system. Commands are tried on it before they are offered.
	View() command.View

	PersonName(person core.ID) string
	OrgName(code string) string
	RoomTitle(room core.ID) string
	// ArrivalName and GuestName return the alias if the name cannot be read. A host or volunteer reads the name in
	// their booking or pairing, which is the agreement.
	ArrivalName(arrival core.ID) string
	GuestName(agreement, arrival core.ID) string
	// Party returns the names and needs that were sent with a request.
	Party(*core.Booking) ([]string, core.Needs)

	ArrivalRow(arrival core.ID) guests.ArrivalRow
	Journey(arrival core.ID) *arrivals.Journey
	BookingRow(booking core.ID) bookings.BookingRow
	Booking(booking core.ID) (*core.Room, *core.Booking)
	// CheckedBooking also opens the right to rent checks.
	CheckedBooking(booking core.ID) (*core.Room, *core.Booking)
	AddressKnown(booking core.ID) bool
	Keeper(*core.Room) command.KeeperRow
	// Entered returns when a record was first saved.
	Entered(record core.ID) core.Instant

	Calls(arrival core.ID) []bookings.CallStatus
	// OpenCalls returns the calls that have not found a bed, by arrival.
	OpenCalls() map[core.ID][]bookings.CallStatus
	Market() *cohort.Market

	// DescribePlan adds the texts of a plan, and Introduce adds a guest's details to a notice.
	DescribePlan(*coming.Plan)
	Introduce(*notice.Agreement)
	// OwnHelp returns the described plan of one-off help, if the reader is its volunteer.
	OwnHelp(pairing core.ID) coming.Plan

	// WhoPays and RentReview are as in [payment.Desk].
	WhoPays(booking core.ID) payment.Stay
	RentReview(org string) payment.Review
	PayeeName(payment.Payee) string

	WhyNoAddress(booking core.ID) notice.UnreadableCause
	WhyUnreadable(entry core.Ref) notice.UnreadableCause
	SharingRoute() computer.Route
}

// Query chooses the parts of an [Agenda].
type Query struct {
	Summary  bool // fill in Agenda.Summary and the figures
	Journeys bool // fill in Agenda.Journeys, which takes every journey under way

	// Brief is for people rather than scripts. The summary says each thing once, and other leads' routine work is left out
	// of a coordinator's tasks. Trust then lists that work for one trust instead.
	Brief bool
	Trust string

	NoScripts bool // leave out what to say in a phone call, because the window shows that when the call is opened

	Every         bool          // list each task separately, rather than one task for many rooms or journeys
	Kind          core.TaskKind // list only this kind
	Urgent        bool          // list only what must be done today
	Arriving      bool          // list only the people who land today or tonight
	Unheard       bool          // list only the guests whose first call is over 2 weeks late
	Offset, Limit int           // the part of the list to word; a Limit of 0 only counts

	// The summary and today's tasks never include quiet tasks. Other lists do, unless one of these is set.
	Current bool          // leave them out
	Quiet   command.Quiet // list only those with this reason
}

// lists reports whether a task belongs in the list. For people, the guests whom nobody has heard from have their own.
func (q *Query) lists(t *task) bool {
	switch {
	case !q.wants(t.quiet), q.Arriving && !t.landing:
		return false
	case q.Unheard:
		return t.unheard
	}
	return q.Kind == "" || t.kind == q.Kind && !(t.unheard && q.Current)
}

func (q *Query) wants(quiet command.Quiet) bool {
	return quiet == q.Quiet || q.Quiet == "" && !q.Current
}

// Agenda is a person's tasks.
type Agenda struct {
	query.Today
	Summary
	Journeys []command.Task // counts, without names
	Trusts   []Trust        // for a coordinator's brief summary, or for Query.Trust
	GapTally string         // the first count's detail, as scripts read it

	Separate int                // the number of tasks that are not quiet, counting each room or journey of a shared task
	ToAnswer int                // the requests and changes that wait for this person's own answer, apart from urgent ones
	Title    string             // for a list of one kind, if it says more than [Kind.Headline]
	Placing  Placing            // for a list of the people who need a bed
	Sites    map[core.ID]string // the workplace of each arrival whose gap was worded

	Counted map[core.TaskKind][]core.ID // what all the tasks are about, so that a bulk action covers no more
	Orgs    []string                    // the trusts whose guests the person is responsible for

	AskedAgain map[core.ID]string // why a request for help replaces one that was agreed, by pairing

	BeforeSettle []core.ID // the guests of [TaskBeforeSettle], by landing
}

// finders is every source of tasks.
var finders = []func(*reader){
	(*reader).findBookingTasks, (*reader).findTwins, (*reader).findPairingTasks, (*reader).findListingTasks,
	(*reader).findExpiringChecks, (*reader).findMissingAddresses, (*reader).findReplacedEdits,
	(*reader).findGapTasks, (*reader).findCallTasks, (*reader).findUnledOrgs, (*reader).findJourneyTasks,
	(*reader).findMoveTasks, (*reader).findArrivalEmails, (*reader).findComing, (*reader).findMessages,
	(*reader).findSearchTasks, (*reader).findWishesToMove, (*reader).findWorkloadTasks, (*reader).findAwaitedHelp,
	(*reader).findPhoneCalls, (*reader).findExpiredRequests, (*reader).findUnnamedNodes, (*reader).findSharingTasks,
	(*reader).findUnfinishedOffers, (*reader).findRequestsBeforeClaim, (*reader).findOfferedRooms, (*reader).findRentsToAgree,
	(*reader).findAwaitedHosts, (*reader).findAwaitedVolunteers, (*reader).findNamedHelpers, (*reader).findAgeingFacts, (*reader).findNewNumbers,
	(*reader).findUnreadyRooms, (*reader).findWrongClaims, (*reader).findGiveaways, (*reader).findOverloads, (*reader).findOutdatedHelp,
	(*reader).findComputerTasks, (*reader).findMemberTasks, (*reader).findAreaTasks, (*reader).findPledgeTasks,
	(*reader).findIncidentTasks, (*reader).findDisplacedGuests, (*reader).findStopTasks, (*reader).findApprovalTasks,
	(*reader).findUnhappyAnswers, (*reader).findOutingNews, (*reader).findHostsNews,
	(*reader).findWaitingMatches, (*reader).findReminders,
	(*reader).findHandoverTasks, (*reader).findAccessTasks, (*reader).findRentChanges, (*reader).findBackupTasks,
	(*reader).findHostsInTeams,
	(*reader).findOwnGuests, (*reader).findUncountedNights,
	(*reader).findRoomNews, (*reader).findLostWork, (*reader).findStrayAnswers,
	(*reader).findUndoneBookings, (*reader).findHeldUpBookings, (*reader).findDoubtfulBeds, (*reader).findLaterDepartures,
	(*reader).findInheritedGuests,
}

// AgendaOf works out the tasks of the person whom src views.
func AgendaOf(src Source, rows *Rows, q Query) Agenda {
	r := newReader(src, rows)
	r.every, r.brief, r.noScripts = q.Every, q.Brief, q.NoScripts
	r.inherited = inheritanceOf(rows.Journeys)
	r.tasks = make([]task, 0, len(rows.Gaps)+len(rows.Bookings)+2*len(rows.Journeys)) // growing a long list is slow
	for _, find := range finders {
		find(r)
	}
	r.tasks = slices.DeleteFunc(r.tasks, func(t task) bool { return slices.Contains(rows.Frozen, t.about) })
	r.rankTasks(r.tasks)
	r.left = r.leaveToLeads()
	r.quieten()
	if q.Trust != "" {
		r.tasks = r.left[q.Trust]
	}
	listed := r.sortTasks(q.Current && q.Quiet == "")
	a := Agenda{Sites: r.sites, Counted: map[core.TaskKind][]core.ID{}, Orgs: r.affairs.Orgs, AskedAgain: r.askedAgain}
	a.BeforeSettle = r.inherited.guests
	for _, t := range listed {
		if t.quiet == "" {
			a.Separate += max(t.count, 1)
		}
		if !q.wants(t.quiet) {
			continue
		}
		a.Counted[t.kind] = append(a.Counted[t.kind], t.about)
		if t.others != nil {
			a.Counted[t.kind] = append(a.Counted[t.kind], *t.others...)
		}
	}
	if q.Kind == command.TaskPlaceArrival {
		a.Placing = r.placing()
		a.Title = a.Placing.Title
	}
	if q.Summary {
		a.Summary, a.Trusts = r.summarise(), r.trustLines()
	}
	if q.Trust != "" {
		a.Title = plural.Of(len(r.tasks), "routine task") + " at " + r.OrgName(q.Trust)
		a.Trusts = slices.DeleteFunc(r.trustLines(), func(t Trust) bool { return t.Org != q.Trust })
	}
	if q.Journeys {
		gaps := r.listGaps(arrivals.GapFilter{})
		a.Journeys, a.GapTally = r.countJourneys(&gaps), gaps.Tally()
	}
	if q.Urgent || q.Arriving {
		a.ToAnswer = r.countOwnAnswers()
		listed = r.urgentTasks()
	}
	listed = slices.DeleteFunc(listed, func(t task) bool { return !q.lists(&t) })
	if q.Kind == arrivals.TaskJourneySteps {
		a.Title = kinds[q.Kind].Headline(peopleWithSteps(listed, true))
	}
	if q.Unheard {
		a.Title = unheardHeadline(len(listed))
	}
	if !q.Every && !q.Urgent && len(rows.OtherLeads) == 0 {
		listed = shareSteps(listed)
	}
	if a.TotalTasks = len(listed); q.Kind == command.TaskRightToRent {
		a.Title = r.rightToRentHeadline(listed, len(listed))
	}
	listed = listed[min(max(q.Offset, 0), len(listed)):]
	a.Tasks = r.wordTasks(listed[:min(max(q.Limit, 0), len(listed))])
	return a
}

// sortTasks sets the quiet tasks apart, and returns the tasks to list, in order.
func (r *reader) sortTasks(onlyCurrent bool) []task {
	all, current := r.tasks, 0
	for i := range all {
		if all[i].quiet == "" {
			all[current], all[i] = all[i], all[current]
			current++
		}
	}
	r.tasks, r.quiet = all[:current], all[current:]
	slices.SortFunc(r.tasks, compareTasks)
	if onlyCurrent {
		return r.tasks
	}
	slices.SortFunc(r.quiet, compareTasks)
	return all
}

// reader is the person whose tasks are being worked out, with the tasks found so far.
type reader struct {
	Source
	rows    *Rows
	sys     *core.System
	me      core.Actor
	affairs core.Affairs
	now     core.Instant
	today   core.Date
	every   bool // see Query.Every
	brief   bool // see Query.Brief
	tasks   []task
	quiet   []task            // taken out of tasks once they have been found
	left    map[string][]task // to the leads of each trust
	sites   map[core.ID]string

	noScripts  bool                          // see Query.NoScripts
	journeys   map[core.ID]*arrivals.Journey // see journeyOf
	news       *probable.News                // see stayNews
	olderNews  bool                          // see Summary.OlderNews
	askedAgain map[core.ID]string            // see Agenda.AskedAgain
	inherited  inheritance
}

// newReader takes nil rows for wording a single task.
func newReader(src Source, rows *Rows) *reader {
	if rows == nil {
		rows = &Rows{}
		rows.Delivery.Route = src.SharingRoute()
	}
	v := src.View()
	r := &reader{Source: src, rows: rows, sys: v.System(), me: v.Actor(), now: core.InstantOf(v.Now())}
	r.today, r.sites = r.now.Date(), map[core.ID]string{}
	r.askedAgain = map[core.ID]string{}
	r.affairs = members.AffairsOf(v)
	return r
}

// responsibleFor reports whether an organisation's arrivals are part of the reader's daily work.
func (r *reader) responsibleFor(org string) bool { return slices.Contains(r.affairs.Orgs, org) }

// mayActFor is wider than responsibleFor: a coordinator may act for any organisation.
func (r *reader) mayActFor(org string) bool {
	return r.me.Speaks(org) || r.responsibleFor(org)
}

// task is a task before it is worded.
type task struct {
	kind    core.TaskKind
	about   core.ID
	arrival core.ID // the person it concerns, if any
	person  core.ID // who a line counts, if they may have several tasks of its kind
	due     core.Instant
	owed    core.Instant       // from then on, it is for today until it is done
	count   int                // how many tasks it represents, if more than one
	urgent  bool               // must be done today; rankTasks also sets this from the table of kinds
	first   bool               // goes before every other task
	bedless bool               // its person has no bed for tonight or for their first night
	landing bool               // its person lands today or tonight
	anyTime bool               // it is due at a landing whose time is not known, so it may be needed early that day
	allDay  bool               // it can still be done in time on the day that it is due
	apart   bool               // today's list shows it even if its person has another task there
	own     bool               // a request for the reader's own room or help
	bed     arrivals.Provision // for TaskPlaceArrival: as in the grid's Bed column
	outing  waiting.OutingKey
	others  *[]core.ID // the outing's other pairings, which are found later
	rank    int
	found   int // its place before ranking, which settles ties
	words   func() text

	quiet        command.Quiet
	booking      *Booking
	step         *arrivals.PlannedStep // the one that it names
	group        stepGroup             // of that step
	call         *catchup.Call         // that it offers
	unheard      bool                  // see isLongUnheard
	asks         core.TaskKind         // of a phone call: the request that it gets an answer to
	covering     bool                  // it answers a quiet task
	rehousing    bool                  // its guest's room is not available, and they have no other yet
	mayHaveLeft  bool                  // that room, because their booking is over
	leftToOthers bool                  // see [notice.Notice]
	unlisted     bool                  // the page that lists its kind does not show it, so it never shares a line
	further      bool                  // its person has a more important step in another task
}

// text is what a task says and offers.
type text struct {
	title, detail, also string
	short               command.ShortWords
	why                 string // see [command.Task.Why]
	ways                []command.Way
	answers             []command.Way // further ways, for the request that it covers
	saysWhen            bool          // the title says when the person arrives
	forHost             bool          // see [command.Task.ForHost]
	host                core.ID       // see [command.Task.Host]
}

// add records a task whose wording needs lookups.
func (r *reader) add(t task, words func() text) {
	t.words = words
	r.tasks = append(r.tasks, t)
}

// addWorded records a task that is rare or cheap to word.
func (r *reader) addWorded(t task, words text) { r.add(t, func() text { return words }) }

func (r *reader) wordTasks(tasks []task) []command.Task {
	all := make([]command.Task, len(tasks))
	for i, t := range tasks {
		w := t.words()
		if t.call != nil {
			r.offerCall(&t, &w)
		}
		if t.covering {
			w.ways = append(w.ways, w.answers...)
		}
		if t.covering && t.rehousing {
			w.also = sentences(w.also, "Their pack still gives the old room, so send an update once the new one is confirmed.")
		}
		w.title = strings.ReplaceAll(w.title, " A colleague", " "+unnamed) // a guest whose name is erased or cannot be read
		w.short.Title = strings.ReplaceAll(w.short.Title, " A colleague", " "+unnamed)
		if t.landing && !w.saysWhen {
			a := r.ArrivalRow(t.arrival)
			w.detail = sentences(r.whoArrivesWhen(&a)+".", w.detail)
			if w.short.Detail != "" {
				w.short.Detail = sentences(r.whoArrivesWhen(&a)+".", w.short.Detail)
			}
		}
		all[i] = command.Task{
			Kind: t.kind, About: t.about, Due: t.due, Overdue: r.isOverdue(t), Title: w.title, Detail: w.detail, Also: w.also,
			Why: w.why, Short: w.short, ForHost: w.forHost, Host: w.host, Outing: t.others != nil && len(*t.others) > 0, Quiet: t.quiet,
		}
		all[i].MendedBy(w.ways)
	}
	return all
}

// isOverdue allows the rest of the day for a record that was entered after its deadline.
func (r *reader) isOverdue(t task) bool {
	if t.due.IsZero() || t.due >= r.now || isComing(t.kind) || t.allDay && t.due.Date() == r.today {
		return false
	}
	entered := r.Entered(cmp.Or(t.about, t.arrival))
	return entered <= t.due || entered.Date() < r.today
}

// Lengths of time, in the seconds of an Instant.
const (
	hour = 3600
	day  = 24 * hour
)

// isNews reports whether something happened recently enough to be mentioned.
func (r *reader) isNews(at core.Instant) bool { return at > r.now-NewsDays*day }

func startOf(d core.Date) core.Instant {
	year, month, date := d.Time().Date()
	return core.InstantOf(time.Date(year, month, date, 0, 0, 0, 0, core.London))
}

// deadlineWords leaves out the time of a deadline that is at the end of its day.
func deadlineWords(at core.Instant) string {
	if (at + 60).Date() > at.Date() {
		return at.Date().Long()
	}
	return at.String()
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// quoted marks off a room's title, which is often a phrase.
func quoted(title string) string { return "“" + title + "”" }
