package sqlite_test

import (
	"context"
	"errors"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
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
	"another host":         nil,
	"another volunteer":    nil,
	"a guardian":           {theListing},
	"a registrar":          {theListing, theInvitee},
	removedLead:            nil,
}

// notQueries are the store's methods that show no records: they write, or carry entries between computers.
var notQueries = strings.Fields(`Abandon Addresses Admission AdmissionBy Admit Append BeforeLetters Blob Close Cuts Device Digest Dir Do Flush Fork ForkProof
	FormerKeys FreeSpace GiveWay GuardianSecrets HashAt Heads HeldBlobs Identity Invite InviteMany JoinAgain KeepTry Landmarks Length Lock AwaitLock Misplaced
	MissingBlobs MovedSince NoteCall NoteClock NoteHolders NoteNodeHolders PhotosNotAt Kept CaughtUp NeedsInvitation
	NoteDelivered NoteReceipts NoteRemoved NoteSilent NoteVersion Owed OwnPhotos Part Proof Protection PutBlob PutPart
	PutPhoto ReadRuns Rebuild RecentRemovals Recipients Recover RecoverFrom Redate Refused Reissue Renew RenewalDue Ripen Runs SaveAddresses SetPassphrase
	SetSetting Setting SkipFlushes Standings Subscribe Used Vector Verify WrittenAgain FailedDuty Health Repair
	AnswerFor FillList HasDroppedRecords Holdings IsForNewcomer IsOnlyFull IsPartial Listed NoteList RecipientOf Revision TakeExcerpt
	Decrypted DoUnguarded Dump Project NoteBackup NoteAhead BackupPlanChanged
	BackUpUnencrypted CheckBackup Recovery LockRecovery UnlockRecovery ReleaseRecovery RenewRecovery NoteUntaken`)

// aboutTheComputer are the queries that a removed computer still answers.
var aboutTheComputer = strings.Fields("Audit ClockOff Computers Delivery IsRecoveryKept Me Members Nodes Organisations Reference")

// queries returns the arguments of each query that takes any, aimed at the scheme's private things.
func (w *scheme) queries(t *testing.T) map[string][][]any {
	t.Helper()
	year := core.Range{From: w.today, To: w.today + 365}
	hosts := w.computers["the host"].Device()
	return map[string][][]any{
		"Agenda":          {{today.Query{Summary: true, Journeys: true}}, {today.Query{Limit: 50}}},
		"Alternatives":    {{w.booking}},
		"ArrivalDetail":   {{w.arrival}},
		"Arrivals":        {{guests.ArrivalFilter{}}, {guests.ArrivalFilter{Text: "LHR", Sort: "name"}}},
		"Backup":          {{filepath.Join(t.TempDir(), "backup"), sqlite.Progress(nil)}},
		"BookingDetail":   {{w.booking}},
		"Bookings":        {{bookings.BookingFilter{}}, {bookings.BookingFilter{Room: w.room}}, {bookings.BookingFilter{Arrival: w.arrival}}},
		"RoomsOver":       {{rooms.SetCap{Percent: 90}}},
		"ClosedNights":    {{[]core.ID{w.room}, year}},
		"Contact":         {{w.host}},
		"Conversation":    {{w.booking}},
		"Plan":            {{w.booking}},
		"WhoPays":         {{w.booking}},
		"CountArrivals":   {{guests.ArrivalFilter{}}},
		"CountBookings":   {{bookings.BookingFilter{}}},
		"CountRooms":      {{rooms.RoomFilter{}}},
		"Directory":       {{"RA2"}},
		"DueEmails":       {{core.Instant(0)}},
		"FindRooms":       {{bookings.RoomSearch{}}},
		"OutdatedPickups": {{}},
		"Gaps":            {{arrivals.GapFilter{}}},
		"HelpPairings":    {{false}},
		"Home":            {{today.Query{Summary: true}}},
		"HostRent":        {{w.host}},
		"OwnYear":         {{}},
		"HostYears":       {{w.host}},
		"Journey":         {{w.arrival}},
		"KnownStays":      {{[]core.ID{w.booking}}},
		"KeptBy":          {{hosts}},
		"KeptRooms":       {{hosts}},
		"FixBlocks":       {{8}},
		"Caveats":         {{nights.Filter{}}},

		"HotelNights":      {{nights.Filter{}}},
		"UnrecordedNights": {{nights.Filter{}}},
		"BookedUnchecked":  {{core.Range{From: core.MinDate, To: core.MaxDate}}},

		"Arrived": {
			{support.Filter{Landed: core.Range{To: core.MaxDate}}},
			{support.Filter{Landed: core.Range{To: core.MaxDate}, Detail: support.Steps}},
			{support.Filter{Landed: core.Range{To: core.MaxDate}, Detail: support.Wishes}},
			{support.Filter{Landed: core.Range{To: core.MaxDate}, Detail: support.Private}},
		},

		"Nights":         {{nights.Filter{}}},
		"Notices":        {{core.ID{}}, {w.booking}},
		"OfferDetail":    {{w.offer}},
		"Offers":         {{volunteers.OfferFilter{}}},
		"OpenLetters":    {{letterrows.Query{}}},
		"Overview":       {{today.OverviewFilter{}}},
		"WaitingForHelp": {{waiting.Filter{}}},

		"OutsideStays": {{roster.OutsideFilter{Nights: core.Range{From: w.today, To: w.today + 365}}}},
		"Roster":       {{roster.Filter{First: 9, Private: true}}, {roster.Filter{Group: roster.Landing, Text: "LHR", First: 9}}},
		"PackFacts":    {{w.arrival, "RA2"}},
		"Pairings":     {{volunteers.PairingFilter{}}, {volunteers.PairingFilter{Offer: w.offer}}},
		"PaymentBooks": {{"RA2"}},
		"PaymentFacts": {{"RA2"}},
		"Photo":        {{core.BlobID{}}},
		"Referenced":   {{w.booking.String()[:10]}},
		"Requests":     {{[]core.ID{w.booking}}},
		"RoomChoice":   {{bookings.RoomSearch{Dates: year}}},
		"RoomDetail":   {{w.room}, {w.draft}, {w.paused}},
		"Rooms":        {{rooms.RoomFilter{}}, {rooms.RoomFilter{Text: "Attic"}}},
		"Starters":     {{[]core.ID{w.arrival}}},
		"ArrivalLeads": {{""}},
		"Stays":        {{nights.Filter{}}},
		"Steps":        {{"RA2"}},
		"Thread":       {{w.booking}},
		"Untold":       {{w.arrival}},

		"DueEmailsOverTLS": {{core.Instant(0)}},

		"Turns":         {{[]core.ID{w.booking}}},
		"Words":         {{"RA2"}},
		"WrittenBefore": {{hosts, core.Instant(0)}},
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
	add("match.Rank")(match.Read(ctx, s, match.Rank, match.Need{Arrival: w.arrival, Kind: core.OfferBuddy}))
	add("match.Searches")(match.Read(ctx, s, match.Searches, []core.ID{w.arrival}))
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
				code := core.CodeOf(a.err)
				switch {
				case removed != errors.Is(a.err, visibility.ErrRemoved):
					t.Errorf("%s: got error %v", a.query, a.err)
				case !removed && a.err != nil && code != core.NotAllowed && code != core.NotFound:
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
		stranger, lead := w.computers["a guardian"], w.computers["the lead"]
		count := must[int](t)
		expect.Equal(t, count(stranger.CountArrivals(t.Context(), guests.ArrivalFilter{})), 0)
		expect.Equal(t, count(stranger.CountBookings(t.Context(), bookings.BookingFilter{})), 0)
		expect.Equal(t, count(stranger.CountRooms(t.Context(), rooms.RoomFilter{})), 1)
		for _, first := range []core.Date{w.today + 40, w.today + 102} { // booked, and blocked
			search := bookings.RoomSearch{Dates: core.Range{From: first, To: first + 14}}
			expect.Len(t, must[[]bookings.RoomHit](t)(stranger.FindRooms(t.Context(), search)), 1)
			expect.Len(t, must[[]bookings.RoomHit](t)(lead.FindRooms(t.Context(), search)), 0)
		}
	})

	t.Run("other people’s listings and the totals need a full role", func(t *testing.T) {
		for who, want := range map[string]struct{ rooms, offers, totals bool }{
			"the host":             {rooms: true},
			"the volunteer":        {offers: true},
			"the pastoral contact": {rooms: true, offers: true},
			"another host":         {},
			"a guardian":           {true, true, true},
			"a registrar":          {true, true, true},
		} {
			s, ctx := w.computers[who], t.Context()
			allowed := func(_ any, err error) bool { return core.CodeOf(err) != core.NotAllowed }
			expect.Equal(t, allowed(s.RoomDetail(ctx, w.room)), want.rooms, who)
			expect.Equal(t, len(must[[]rooms.RoomRow](t)(s.Rooms(ctx, rooms.RoomFilter{}))) > 0, want.rooms, who)
			expect.Equal(t, len(must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{}))) > 0, want.rooms, who)
			expect.Equal(t, allowed(s.OfferDetail(ctx, w.offer)), want.offers, who)
			expect.Equal(t, len(must[[]volunteers.OfferRow](t)(s.Offers(ctx, volunteers.OfferFilter{}))) > 0, want.offers, who)
			for _, total := range []bool{
				allowed(s.Nights(ctx, nights.Filter{})), allowed(s.HelpPairings(ctx, false)),
				allowed(s.Arrived(ctx, support.Filter{})), allowed(s.RoomsOver(ctx, rooms.SetCap{Percent: 90})), allowed(s.BedShortages(ctx)),
			} {
				expect.Equal(t, total, want.totals, who)
			}
		}
	})

	t.Run("the totals on the Home page are for leads", func(t *testing.T) {
		expect.Equal(t, must[query.Today](t)(w.computers["the lead"].Today(t.Context())).FreeTonight, 1)
		expect.Equal(t, must[query.Today](t)(w.computers["another host"].Today(t.Context())).FreeTonight, 0)
	})

	t.Run("helping someone does not open their record", func(t *testing.T) {
		for _, who := range []string{"the host", "the volunteer"} {
			_, err := w.computers[who].ArrivalDetail(t.Context(), w.arrival)
			expect.Equal(t, core.CodeOf(err), core.NotAllowed, who)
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
			i, err := c.founder.Invite(t.Context(), members.InvitePerson{Person: storetest.PersonAt(t, c.lead)})
			expect.NoError(t, errors.Join(err, c.lead.JoinAgain(t.Context(), i)))
		}},
		"the computer that refused it accepts it": {opens: true, next: func(t *testing.T, c computers) { greet(t, c.lead, c.colleague, false) }},
		"the computer that refused it is removed": {opens: true, next: func(t *testing.T, c computers) {
			storetest.Do(t, c.founder, members.RevokeDevice{Device: c.colleague.Device(), Reason: core.ReasonLost})
			storetest.Carry(t, c.founder, c.lead)
		}},
		"it is invited again": {opens: true, next: func(t *testing.T, c computers) {
			storetest.Do(t, c.founder, members.RevokeDevice{Device: c.lead.Device(), Reason: core.ReasonOther})
			inviteBack(t, c.founder, c.lead, members.InvitePerson{Person: storetest.PersonAt(t, c.lead)})
			storetest.ExchangeAll(t, c.founder, c.lead)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			founder, clock := storetest.Found(t)
			colleague := storetest.Invite(t, founder, clock, t.TempDir(), "Cal Colleague", "RA2", core.RoleLead)
			lead := storetest.Invite(t, founder, clock, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
			storetest.ExchangeAll(t, founder, colleague, lead)
			unshared := storetest.AddArrival(t, lead, clock, "RA2")
			expect.NoError(t, lead.NoteRemoved(t.Context(), oplog.DeviceID{1}, true))
			expect.Equal(t, countArrivals(t, lead), 1, "a stranger's word")

			greet(t, lead, colleague, true)
			_, err := lead.Do(t.Context(), rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
			expect.Equal(t, errors.Is(err, visibility.ErrRemoved), true, err)

			c.next(t, computers{founder, colleague, lead})
			detail, err := lead.ArrivalDetail(t.Context(), unshared)
			expect.Equal(t, errors.Is(err, visibility.ErrRemoved), !c.opens, err)
			expect.Equal(t, detail.Given == "Adaeze", c.opens, detail.Given)
			expect.Equal(t, must[command.Me](t)(lead.Me(t.Context())).Removed, !c.opens)
		})
	}
}

func TestAReceiptNamesBrokenPlansOnlyToThoseWhoSeeThem(t *testing.T) {
	for roles, want := range map[core.Roles]bool{core.RoleRegistrar: false, core.RoleCoordinator: true} {
		founder, c := storetest.Found(t)
		host := storetest.Invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
		remover := storetest.Invite(t, founder, c, t.TempDir(), "Reg Access", "RA2", roles)
		storetest.ExchangeAll(t, founder, host, remover)
		room, landing := storetest.AddRoom(t, host, c, 0), core.DateOf(c.Time)+35
		storetest.ExchangeAll(t, founder, host)
		booking := storetest.Do(t, founder, bookings.RequestBooking{
			Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: core.Range{From: landing, To: landing + 28},
		}).Began[0]
		storetest.ExchangeAll(t, founder, host)
		storetest.Do(t, host, bookings.AcceptBooking{Booking: booking})
		storetest.ExchangeAll(t, founder, host)
		storetest.Do(t, founder, bookings.ConfirmBooking{Booking: booking})
		storetest.ExchangeAll(t, founder, remover)
		receipt := storetest.Do(t, remover, members.RevokeDevice{Device: host.Device(), Reason: core.ReasonLeft})
		expect.Equal(t, len(receipt.Broke) > 0, want, roles, receipt.Broke)
	}
}

func TestAGuestInAnUnpublishedRoomHasAPackAndRent(t *testing.T) {
	ctx := t.Context()
	lead, clock := storetest.Found(t)
	host := storetest.Invite(t, lead, clock, t.TempDir(), "Hana", "RA2", core.RoleHost)
	storetest.Exchange(t, lead, host)
	home := storetest.Must(host.Do(ctx, rooms.AddHome{LodgerLimit: 1, Address: "1 Invented Road"})).Began[0]
	listing := storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home, l.Live = home, false })
	draft := storetest.Must(host.Do(ctx, listing)).Began[0]
	storetest.Exchange(t, lead, host)
	_, err := lead.RoomDetail(ctx, draft)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)

	today := core.DateOf(clock.Time)
	guest := storetest.Must(lead.Do(ctx, storetest.Nurse(today-1, "Zuri", "Quill", func(a *arrivals.RecordArrival) { a.Facts.Org = "RA2" }))).Began[0]
	storetest.Must(lead.Do(ctx, payment.SetDefault{Org: "RA2", From: today - 7, Terms: core.PaymentTerms{Payer: core.PayerTrust}}))
	storetest.Must(lead.Do(ctx, imports.ImportStay{Guests: []imports.StayGuest{{Arrival: guest}}, Traces: "none", Stay: core.StayImported{
		Org: "RA2", HostOrg: "RA2", Stay: guest, Group: "nurse", Room: draft, Week: listing.Week,
		Nights: core.Range{From: today - 1, To: today + 20},
	}}))
	storetest.ExchangeAll(t, lead, host)
	expect.Len(t, storetest.Must(payment.ReadMonth(ctx, lead, "RA2", today, today)).Hosts, 1)
	_, err = pack.Read(ctx, lead, guest, clock.Time)
	expect.NoError(t, err)
}

// TestAHostSeesNoUnsentDrafts has a lead draft a request for a room whose host sits at another computer.
func TestAHostSeesNoUnsentDrafts(t *testing.T) {
	s, c := storetest.Found(t)
	host := storetest.Invite(t, s, c, t.TempDir(), "Siân Rees", "RXX", core.RoleHost)
	storetest.Exchange(t, s, host)
	r := lodging(t, host)
	storetest.Exchange(t, s, host)
	guest := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), "Zara", "Nwosu")).Began[0]
	dates := core.Range{From: date(2026, 12, 7), To: date(2027, 1, 4)}
	draft := storetest.Do(t, s, bookings.DraftBooking{Room: r, Arrivals: []core.ID{guest}, Dates: dates}).Began[0]
	storetest.Exchange(t, s, host)
	sees := func(s query.Queries) (listed, counted, open int) {
		for _, f := range []bookings.BookingFilter{{}, {Mine: true}, {Room: r}, {States: []core.BookingState{core.StateDraft}}, {Sort: "guest"}} {
			listed += len(must[[]bookings.BookingRow](t)(s.Bookings(ctx, f)))
			counted += must[int](t)(s.CountBookings(ctx, f))
		}
		rows := must[[]rooms.RoomRow](t)(s.Rooms(ctx, rooms.RoomFilter{}))
		return listed, counted, rows[0].Open
	}
	if listed, counted, open := sees(host); listed != 0 || counted != 0 || open != 0 {
		t.Errorf("the host sees the draft: %d listed, %d counted, %d open", listed, counted, open)
	}
	if listed, counted, _ := sees(s); listed != 5 || counted != 5 {
		t.Errorf("the lead does not see it everywhere: %d listed, %d counted", listed, counted)
	}
	if d := must[rooms.RoomDetail](t)(host.RoomDetail(ctx, r)); len(d.Busy) != 0 {
		t.Errorf("the calendar shows it: %+v", d.Busy)
	}
	expect.Len(t, must[query.Today](t)(host.Today(ctx)).Tasks, 0) // the host is not asked
	if _, err := host.BookingDetail(ctx, draft); core.CodeOf(err) != core.NotFound {
		t.Errorf("the host opens it: %v", err)
	}
	storetest.Do(t, s, bookings.RequestBooking{Booking: draft})
	storetest.Exchange(t, s, host)
	if listed, _, open := sees(host); listed != 4 || open != 1 {
		t.Errorf("once it is sent the host sees %d and %d open", listed, open)
	}
}

// A private thing is something in a scheme that not every member may see.
type privateThing string

const (
	theStay     privateThing = "the stay"
	theArrival  privateThing = "the arrival"
	theMatch    privateThing = "the match"
	theDraft    privateThing = "the draft"
	thePause    privateThing = "the paused listing"
	theBlock    privateThing = "the blocked nights"
	theHoliday  privateThing = "the days away"
	theInvitee  privateThing = "the invitation"
	theListing  privateThing = "the published listing"
	removedLead              = "a removed lead"
)

// scheme is a small system with one computer for each kind of member.
type scheme struct {
	computers map[string]*sqlite.Store
	traces    map[privateThing][]any // values that give each thing away

	room, draft, paused, booking, arrival, offer, volunteer, host core.ID
	today                                                         core.Date
}

func newScheme(t *testing.T) *scheme {
	t.Helper()
	founder, c := storetest.Found(t)
	w := &scheme{computers: map[string]*sqlite.Store{"a coordinator": founder}, today: core.DateOf(c.Time)}
	var others []*sqlite.Store
	join := func(name, org string, roles core.Roles) *sqlite.Store {
		s := storetest.Invite(t, founder, c, t.TempDir(), name, org, roles)
		w.computers[name], others = s, append(others, s)
		return s
	}
	lead, host := join("the lead", "RA2", core.RoleLead), join("the host", "RA2", core.RoleHost)
	volunteer, pastoral := join("the volunteer", "RA2", core.RoleVolunteer), join("the pastoral contact", "RA2", core.RoleVolunteer)
	removed := join(removedLead, "RA2", core.RoleLead)
	join("another trust's lead", "RTP", core.RoleLead)
	join("another host", "RA2", core.RoleHost)
	join("another volunteer", "RTP", core.RoleVolunteer)
	join("a registrar", "RA2", core.RoleRegistrar)
	join("a guardian", "RA2", core.RoleGuardian)
	storetest.ExchangeAll(t, founder, others...)

	w.host, w.volunteer = storetest.PersonAt(t, host), storetest.PersonAt(t, volunteer)
	w.room, w.paused = storetest.AddRoom(t, host, c, 0), storetest.AddRoom(t, host, c, 1)
	storetest.Do(t, host, rooms.SetListingState{Room: w.paused, To: core.RoomPaused})
	facts := must[rooms.RoomDetail](t)(host.RoomDetail(t.Context(), w.room)).Facts
	w.draft = storetest.Do(t, host, rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Attic once he moves out"}}).Began[0]
	blocked, away := core.Range{From: w.today + 101, To: w.today + 109}, core.Range{From: w.today + 201, To: w.today + 209}
	storetest.Do(t, host, rooms.BlockDates{Room: w.room, Ranges: []core.Range{blocked}})
	storetest.Do(t, volunteer, volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Away: []core.Range{away}}})
	w.offer = storetest.Do(t, volunteer, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 2}}).Began[0]
	storetest.ExchangeAll(t, founder, lead, host, volunteer)

	w.arrival = storetest.AddArrival(t, lead, c, "RA2")
	nights := core.Range{From: w.today + 37, To: w.today + 59}
	w.booking = storetest.Do(t, lead, bookings.RequestBooking{Room: w.room, Arrivals: []core.ID{w.arrival}, Dates: nights}).Began[0]
	pairing := storetest.Do(t, lead, volunteers.AskVolunteer{Offer: w.offer, Arrival: w.arrival}).Began[0]
	storetest.Do(t, lead, arrivals.NameTeam{Arrival: w.arrival, Role: core.TeamPastoral, Person: storetest.PersonAt(t, pastoral)})
	storetest.ExchangeAll(t, founder, lead, host, volunteer)
	storetest.Do(t, host, bookings.AcceptBooking{Booking: w.booking})
	storetest.Do(t, volunteer, volunteers.AnswerPairing{Pairing: pairing, Accept: true})
	storetest.ExchangeAll(t, founder, host, volunteer, lead)
	storetest.Do(t, lead, bookings.ConfirmBooking{Booking: w.booking})
	storetest.Do(t, lead, payment.Set{Booking: w.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expiry := core.InstantOf(c.Time.Add(77 * time.Hour))
	_, err := founder.Invite(t.Context(), members.InvitePerson{Name: "Ivy Invited", Org: "RA2", Roles: core.RoleHost, Until: expiry})
	expect.NoError(t, err)
	storetest.ExchangeAll(t, founder, others...)
	expect.NoError(t, removed.NoteRemoved(t.Context(), oplog.DeviceID(founder.Device()), true))

	w.traces = map[privateThing][]any{
		theStay: {w.booking, nights.From}, theArrival: {w.arrival}, theMatch: {pairing}, theDraft: {"Attic once he moves out"},
		thePause: {w.paused}, theBlock: {blocked.From}, theHoliday: {away.From}, theListing: {w.room, w.offer},
		theInvitee: {expiry},
	}
	return w
}

// thingsIn returns the private things that an answer gives away, in any field at any depth.
func (w *scheme) thingsIn(answer any) (things []privateThing) {
	for thing, traces := range w.traces {
		holds := func(trace any) bool { return holdsValue(reflect.ValueOf(answer), reflect.ValueOf(trace)) }
		if slices.ContainsFunc(traces, holds) {
			things = append(things, thing)
		}
	}
	slices.Sort(things)
	return things
}

func holdsValue(v, trace reflect.Value) bool {
	switch {
	case !v.IsValid(), v.Type() == reflect.TypeFor[*core.System](): // members and roles, which everyone sees
		return false
	case v.Type() == trace.Type():
		return v.Equal(trace)
	}
	var parts []reflect.Value
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		parts = append(parts, v.Elem())
	case reflect.Struct:
		for _, field := range v.Fields() {
			parts = append(parts, field)
		}
	case reflect.Slice, reflect.Map:
		for key, element := range v.Seq2() {
			parts = append(parts, key, element)
		}
	default:
	}
	return slices.ContainsFunc(parts, func(part reflect.Value) bool { return holdsValue(part, trace) })
}
