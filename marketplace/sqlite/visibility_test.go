package sqlite_test

import (
	"context"
	"errors"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/feature/support"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/letterrows"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/visibility"
	"settle.example/settle/sync/oplog"
)

var forLeads = []privateThing{theListing, theStay, theArrival, theMatch, thePause, theBlock, theHoliday, theInvitee}

// shownTo is everything that each member sees, in all queries together. A host and a volunteer see who they are helping.
var shownTo = map[string][]privateThing{
	"a coordinator":        forLeads,
	"the lead":             forLeads,
	"another trust's lead": forLeads,
	"the host":             {theListing, theStay, theArrival, theDraft, thePause, theBlock},
	"the volunteer":        {theListing, theMatch, theArrival, theHoliday},
	"the pastoral contact": {theListing, theStay, theArrival, theMatch},
	"another host":         {theListing},
	"another volunteer":    {theListing},
	"a guardian":           {theListing},
	"a registrar":          {theListing, theInvitee},
	removedLead:            nil,
}

// notQueries are the store's methods that show no records: they write, or carry entries between computers.
var notQueries = strings.Fields(`Abandon Addresses Admission Admit Append BeforeLetters Blob Close Cuts Device Digest Dir Do Flush Fork ForkProof
	FormerKeys FreeSpace GiveWay GuardianSecrets HashAt Heads HeldBlobs Identity Invite InviteMany JoinAgain KeepTry Landmarks Length Lock AwaitLock Misplaced
	MissingBlobs MovedSince NoteCall NoteClock NoteHolders NoteNodeHolders PhotosNotAt Kept CaughtUp NeedsInvitation
	NoteReceipts NoteRemoved NoteSilent NoteVersion Owed OwnPhotos Part Proof Protection PutBlob PutPart
	PutPhoto ReadRuns Rebuild RecentRemovals Recipients Recover RecoverFrom Redate Refused Reissue Renew RenewalDue Ripen Runs SaveAddresses SetPassphrase
	SetSetting Setting SkipFlushes Standings Subscribe Used Vector Verify WrittenAgain FailedDuty Health Repair
	Decrypted DoUnguarded Dump Project NoteBackup NoteAhead BackupPlanChanged
	BackUpUnencrypted CheckBackup Recovery LockRecovery UnlockRecovery ReleaseRecovery`)

// aboutTheComputer are the queries that a removed computer still answers.
var aboutTheComputer = strings.Fields("Audit ClockOff Computers Delivery IsRecoveryKept Me Members Nodes Organisations Reference")

// queries returns the arguments of each query that takes any, aimed at the scheme's private things.
func (w *scheme) queries(t *testing.T) map[string][][]any {
	t.Helper()
	year := marketplace.Range{From: w.today, To: w.today + 365}
	hosts := w.computers["the host"].Device()
	return map[string][][]any{
		"Agenda":          {{today.Query{Summary: true, Journeys: true}}, {today.Query{Limit: 50}}},
		"Alternatives":    {{w.booking}},
		"ArrivalDetail":   {{w.arrival}},
		"Arrivals":        {{marketplace.ArrivalFilter{}}, {marketplace.ArrivalFilter{Text: "LHR", Sort: "name"}}},
		"Backup":          {{filepath.Join(t.TempDir(), "backup"), sqlite.Progress(nil)}},
		"BookingDetail":   {{w.booking}},
		"Bookings":        {{marketplace.BookingFilter{}}, {marketplace.BookingFilter{Room: w.room}}, {marketplace.BookingFilter{Arrival: w.arrival}}},
		"RoomsOver":       {{marketplace.SetCap{Percent: 90}}},
		"ClosedNights":    {{[]marketplace.ID{w.room}, year}},
		"Contact":         {{w.host}},
		"Conversation":    {{w.booking}},
		"Plan":            {{w.booking}},
		"WhoPays":         {{w.booking}},
		"CountArrivals":   {{marketplace.ArrivalFilter{}}},
		"CountBookings":   {{marketplace.BookingFilter{}}},
		"CountRooms":      {{marketplace.RoomFilter{}}},
		"Directory":       {{"RA2"}},
		"DueEmails":       {{marketplace.Instant(0)}},
		"FindRooms":       {{marketplace.RoomSearch{}}},
		"OutdatedPickups": {{}},
		"Gaps":            {{marketplace.GapFilter{}}},
		"HelpPairings":    {{false}},
		"Home":            {{today.Query{Summary: true}}},
		"HostRent":        {{w.host}},
		"OwnYear":         {{}},
		"HostYears":       {{w.host}},
		"Journey":         {{w.arrival}},
		"KnownStays":      {{[]marketplace.ID{w.booking}}},
		"KeptBy":          {{hosts}},
		"KeptRooms":       {{hosts}},
		"FixBlocks":       {{8}},
		"Caveats":         {{marketplace.NightsFilter{}}},

		"UnrecordedNights": {{marketplace.NightsFilter{}}},
		"BookedUnchecked":  {{marketplace.Range{From: marketplace.MinDate, To: marketplace.MaxDate}}},

		"Arrived": {
			{support.Filter{Landed: marketplace.Range{To: marketplace.MaxDate}}},
			{support.Filter{Landed: marketplace.Range{To: marketplace.MaxDate}, Detail: support.Steps}},
			{support.Filter{Landed: marketplace.Range{To: marketplace.MaxDate}, Detail: support.Wishes}},
			{support.Filter{Landed: marketplace.Range{To: marketplace.MaxDate}, Detail: support.Registration}},
		},

		"Nights":         {{marketplace.NightsFilter{}}},
		"Notices":        {{marketplace.ID{}}, {w.booking}},
		"OfferDetail":    {{w.offer}},
		"Offers":         {{marketplace.OfferFilter{}}},
		"OpenLetters":    {{letterrows.Query{}}},
		"Overview":       {{today.OverviewFilter{}}},
		"WaitingForHelp": {{waiting.Filter{}}},

		"Roster":       {{roster.Filter{First: 9}}, {roster.Filter{Group: roster.Landing, Text: "LHR", First: 9}}},
		"PackFacts":    {{w.arrival, "RA2"}},
		"Pairings":     {{marketplace.PairingFilter{}}, {marketplace.PairingFilter{Offer: w.offer}}},
		"PaymentBooks": {{"RA2"}},
		"PaymentFacts": {{"RA2"}},
		"Photo":        {{marketplace.BlobID{}}},
		"Referenced":   {{w.booking.String()[:10]}},
		"Requests":     {{[]marketplace.ID{w.booking}}},
		"RoomChoice":   {{marketplace.RoomSearch{Dates: year}}},
		"RoomDetail":   {{w.room}, {w.draft}, {w.paused}},
		"Rooms":        {{marketplace.RoomFilter{}}, {marketplace.RoomFilter{Text: "Attic"}}},
		"Starters":     {{[]marketplace.ID{w.arrival}}},
		"ArrivalLeads": {{""}},
		"Stays":        {{marketplace.NightsFilter{}}},
		"Steps":        {{"RA2"}},
		"Thread":       {{w.booking}},
		"Untold":       {{w.arrival}},

		"DueEmailsOverTLS": {{marketplace.Instant(0)}},

		"Turns":         {{[]marketplace.ID{w.booking}}},
		"Words":         {{"RA2"}},
		"WrittenBefore": {{hosts, marketplace.Instant(0)}},
	}
}

// answer is the result of one query.
type answer struct {
	query string
	value any
	err   error
}

// askEverything calls every method of the store that is a query. It fails for a method that this file does not know.
func (w *scheme) askEverything(t *testing.T, s *sqlite.Store) []answer {
	t.Helper()
	all, arguments := w.askWithCallbacks(t.Context(), s), w.queries(t)
	for method, call := range reflect.ValueOf(s).Methods() {
		if slices.Contains(notQueries, method.Name) || method.Name == "WithView" || method.Name == "WithShown" {
			continue
		}
		calls := arguments[method.Name]
		if calls == nil && call.Type().NumIn() != 1 {
			t.Fatalf("add Store.%s to queries, or to notQueries if it shows no records", method.Name)
		} else if calls == nil {
			calls = [][]any{nil}
		}
		for _, given := range calls {
			in := []reflect.Value{reflect.ValueOf(t.Context())}
			for _, argument := range given {
				in = append(in, reflect.ValueOf(argument))
			}
			out := call.Call(in)
			err, _ := reflect.TypeAssert[error](out[len(out)-1])
			all = append(all, answer{method.Name, out[0].Interface(), err})
		}
	}
	return all
}

// askWithCallbacks runs the queries that feature packages build on the store.
func (w *scheme) askWithCallbacks(ctx context.Context, s *sqlite.Store) []answer {
	var all []answer
	add := func(query string) func(any, error) {
		return func(value any, err error) { all = append(all, answer{query, value, err}) }
	}
	add("match.WorkloadOf")(match.Read(ctx, s, match.WorkloadOf, w.volunteer))
	add("match.Rank")(match.Read(ctx, s, match.Rank, match.Need{Arrival: w.arrival, Kind: marketplace.OfferBuddy}))
	add("match.Searches")(match.Read(ctx, s, match.Searches, []marketplace.ID{w.arrival}))
	add("match.Colleagues")(match.Read(ctx, s, match.Colleagues, ""))
	return all
}

func TestEveryRoleAgainstEveryQuery(t *testing.T) {
	w := newScheme(t)
	expect.Equal(t, len(w.computers), len(shownTo))
	for who, s := range w.computers {
		t.Run(who, func(t *testing.T) {
			seen := map[privateThing]bool{}
			for _, a := range w.askEverything(t, s) {
				removed := who == removedLead && !slices.Contains(aboutTheComputer, a.query)
				code := marketplace.CodeOf(a.err)
				switch {
				case removed != errors.Is(a.err, visibility.ErrRemoved):
					t.Errorf("%s: got error %v", a.query, a.err)
				case !removed && a.err != nil && code != marketplace.NotAllowed && code != marketplace.NotFound:
					t.Errorf("%s fails: %v", a.query, a.err)
				}
				for _, thing := range w.thingsIn(a.value) {
					// To take over a lost computer's calendars, a registrar needs the IDs of its rooms.
					idOnly := who == "a registrar" && thing == thePause && strings.HasPrefix(a.query, "Kept")
					if seen[thing] = true; !idOnly && !slices.Contains(shownTo[who], thing) {
						t.Errorf("%s shows %s", a.query, thing)
					}
				}
			}
			for _, thing := range shownTo[who] {
				if !seen[thing] {
					t.Errorf("no query shows %s", thing)
				}
			}
		})
	}

	t.Run("counts and searches give nothing away", func(t *testing.T) {
		stranger, lead := w.computers["another volunteer"], w.computers["the lead"]
		count := must[int](t)
		expect.Equal(t, count(stranger.CountArrivals(t.Context(), marketplace.ArrivalFilter{})), 0)
		expect.Equal(t, count(stranger.CountBookings(t.Context(), marketplace.BookingFilter{})), 0)
		expect.Equal(t, count(stranger.CountRooms(t.Context(), marketplace.RoomFilter{})), 1)
		for _, first := range []marketplace.Date{w.today + 40, w.today + 102} { // booked, and blocked
			search := marketplace.RoomSearch{Dates: marketplace.Range{From: first, To: first + 14}}
			expect.Len(t, must[[]marketplace.RoomHit](t)(stranger.FindRooms(t.Context(), search)), 1)
			expect.Len(t, must[[]marketplace.RoomHit](t)(lead.FindRooms(t.Context(), search)), 0)
		}
	})

	t.Run("the totals on the Home page are for leads", func(t *testing.T) {
		expect.Equal(t, must[marketplace.Today](t)(w.computers["the lead"].Today(t.Context())).FreeTonight, 1)
		expect.Equal(t, must[marketplace.Today](t)(w.computers["another host"].Today(t.Context())).FreeTonight, 0)
	})

	t.Run("helping someone does not open their record", func(t *testing.T) {
		for _, who := range []string{"the host", "the volunteer"} {
			_, err := w.computers[who].ArrivalDetail(t.Context(), w.arrival)
			expect.Equal(t, marketplace.CodeOf(err), marketplace.NotAllowed, who)
		}
	})
}

func TestARemovedComputerStaysClosedUntilItIsLetBackIn(t *testing.T) {
	type computers struct{ founder, colleague, lead *sqlite.Store }
	greet := func(t *testing.T, s, by *sqlite.Store, refused bool) {
		t.Helper()
		expect.NoError(t, s.NoteRemoved(t.Context(), oplog.DeviceID(by.Device()), refused))
	}
	for name, c := range map[string]struct {
		next  func(*testing.T, computers)
		opens bool
	}{
		"a computer that has not heard accepts it": {next: func(t *testing.T, c computers) { greet(t, c.lead, c.founder, false) }},
		"it takes a new key":                       {next: func(t *testing.T, c computers) { expect.NoError(t, c.lead.Renew(t.Context())) }},
		"it uses an invitation that nobody has confirmed": {next: func(t *testing.T, c computers) {
			i, err := c.founder.Invite(t.Context(), marketplace.InvitePerson{Person: personAt(t, c.lead)})
			expect.NoError(t, errors.Join(err, c.lead.JoinAgain(t.Context(), i)))
		}},
		"the computer that refused it accepts it": {opens: true, next: func(t *testing.T, c computers) { greet(t, c.lead, c.colleague, false) }},
		"the computer that refused it is removed": {opens: true, next: func(t *testing.T, c computers) {
			do(t, c.founder, marketplace.RevokeDevice{Device: c.colleague.Device(), Reason: marketplace.ReasonLost})
			carry(t, c.founder, c.lead)
		}},
		"it is invited again": {opens: true, next: func(t *testing.T, c computers) {
			do(t, c.founder, marketplace.RevokeDevice{Device: c.lead.Device(), Reason: marketplace.ReasonOther})
			inviteBack(t, c.founder, c.lead, marketplace.InvitePerson{Person: personAt(t, c.lead)})
			evenAll(t, c.founder, c.lead)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			founder, clock := found(t)
			colleague := invite(t, founder, clock, t.TempDir(), "Cal Colleague", "RA2", marketplace.RoleHost)
			lead := invite(t, founder, clock, t.TempDir(), "Lea Lead", "RA2", marketplace.RoleLead)
			evenAll(t, founder, colleague, lead)
			unshared := arrival(t, lead, clock, "RA2")
			expect.NoError(t, lead.NoteRemoved(t.Context(), oplog.DeviceID{1}, true))
			expect.Equal(t, countArrivals(t, lead), 1, "a stranger's word")

			greet(t, lead, colleague, true)
			_, err := lead.Do(t.Context(), marketplace.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
			expect.Equal(t, errors.Is(err, visibility.ErrRemoved), true, err)

			c.next(t, computers{founder, colleague, lead})
			detail, err := lead.ArrivalDetail(t.Context(), unshared)
			expect.Equal(t, errors.Is(err, visibility.ErrRemoved), !c.opens, err)
			expect.Equal(t, detail.Given == "Adaeze", c.opens, detail.Given)
			expect.Equal(t, must[marketplace.Me](t)(lead.Me(t.Context())).Removed, !c.opens)
		})
	}
}

func TestAReceiptNamesBrokenPlansOnlyToThoseWhoSeeThem(t *testing.T) {
	for roles, want := range map[marketplace.Roles]bool{marketplace.RoleRegistrar: false, marketplace.RoleCoordinator: true} {
		founder, c := found(t)
		host := invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", marketplace.RoleHost)
		remover := invite(t, founder, c, t.TempDir(), "Reg Access", "RA2", roles)
		evenAll(t, founder, host, remover)
		room, landing := live(t, host, c, 0), marketplace.DateOf(c.now)+35
		evenAll(t, founder, host)
		booking := do(t, founder, marketplace.RequestBooking{
			Room: room, Arrivals: []marketplace.ID{arrival(t, founder, c, "RA2")}, Dates: marketplace.Range{From: landing, To: landing + 28},
		}).Began[0]
		evenAll(t, founder, host)
		do(t, host, marketplace.AcceptBooking{Booking: booking})
		evenAll(t, founder, host)
		do(t, founder, marketplace.ConfirmBooking{Booking: booking})
		evenAll(t, founder, remover)
		receipt := do(t, remover, marketplace.RevokeDevice{Device: host.Device(), Reason: marketplace.ReasonLeft})
		expect.Equal(t, len(receipt.Broke) > 0, want, roles, receipt.Broke)
	}
}
