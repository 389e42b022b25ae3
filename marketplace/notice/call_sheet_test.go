package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

type edit = func(*notice.Agreement)

func edited(a notice.Agreement, edits ...edit) notice.Agreement {
	for _, e := range edits {
		e(&a)
	}
	return a
}

func stage(s notice.Stage) edit { return func(a *notice.Agreement) { a.Stage = s } }

func landsIn(hours core.Instant) edit {
	return func(a *notice.Agreement) {
		a.Lands, a.Airport = asked+hours*hour, "LHR"
		a.Dates = core.Range{From: a.Lands.Date(), To: a.Lands.Date() + 28}
	}
}

func help(kind core.OfferKind) edit {
	return func(a *notice.Agreement) { a.Room, a.Dates, a.Help = core.ID{}, core.Range{}, kind }
}

func noAddress(a *notice.Agreement)  { a.Contact.EmailIn = core.Ref{} }
func usesSettle(a *notice.Agreement) { a.UsesSettle = true }
func moved(a *notice.Agreement)      { a.Moved = asked }

func newest(a notice.Agreement) *notice.Notice {
	all := notice.Of([]notice.Agreement{a}, asked)
	return &all[len(all)-1]
}

func TestWhenALeadMustPhone(t *testing.T) {
	emailed, cancelled := given(core.NoticeMailed, 0), stage(notice.Cancelled)
	for name, c := range map[string]struct {
		edits []edit
		after core.Instant // seconds
		phone bool
	}{
		"no email address":              {[]edit{noAddress}, 0, true},
		"an address that was refused":   {[]edit{func(a *notice.Agreement) { a.Refused = true }}, 0, true},
		"they want no emails":           {[]edit{func(a *notice.Agreement) { a.Contact.MailOff = true }}, 0, true},
		"unsent for under an hour":      {nil, hour - 1, false},
		"unsent for an hour":            {nil, hour, true},
		"before two thirds of the time": {[]edit{emailed}, 16*hour - 1, false},
		"after two thirds of the time":  {[]edit{emailed}, 16 * hour, true},
		"phoned after two thirds":       {[]edit{given(core.NoticePhoned, 17)}, 18 * hour, false},
		"cancelled 48 hours before":     {[]edit{cancelled, landsIn(48), emailed}, 0, true},
		"cancelled 49 hours before":     {[]edit{cancelled, landsIn(49), emailed}, 0, false},
		"cancelled by the host":         {[]edit{cancelled, landsIn(5), func(a *notice.Agreement) { a.ByThem = true }}, 0, false},
		"a landing moved to tomorrow":   {[]edit{stage(notice.Accepted), landsIn(24), moved, emailed}, 0, true},
		"confirmed, and cannot be told": {[]edit{stage(notice.Confirmed), noAddress}, 0, true},
		"confirmed, and uses Settle":    {[]edit{stage(notice.Confirmed), noAddress, usesSettle}, 0, false},
		"cancelled, and uses Settle":    {[]edit{cancelled, noAddress, usesSettle}, 0, true},
		"placements have been stopped":  {[]edit{noAddress, func(a *notice.Agreement) { a.Stopped = true }}, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			sheet := notice.CallSheet(notice.Of([]notice.Agreement{edited(request(), c.edits...)}, asked+c.after))
			expect.Equal(t, notice.CountCalls(sheet) == 1, c.phone)
		})
	}
}

func TestWhatThereIsToTell(t *testing.T) {
	proposed := func(a *notice.Agreement) {
		a.Changes = []notice.Change{{ID: core.ID{7}, Asked: asked, Deadline: asked + 72*hour}}
	}
	for name, c := range map[string]struct {
		edits []edit
		days  core.Instant
		want  string
	}{
		"accepted":                        {[]edit{stage(notice.Accepted)}, 0, ""},
		"withdrawn after they heard":      {[]edit{given(core.NoticeMailed, 0), stage(notice.Withdrawn)}, 0, "withdrawn"},
		"withdrawn before they heard":     {[]edit{stage(notice.Withdrawn)}, 0, ""},
		"withdrawn after a refused email": {[]edit{given(core.NoticeRefused, 0), stage(notice.Withdrawn)}, 0, ""},
		"confirmed 13 days ago":           {[]edit{stage(notice.Confirmed)}, 13, "confirmed"},
		"confirmed 14 days ago":           {[]edit{stage(notice.Confirmed)}, 14, ""},
		"the landing moved":               {[]edit{stage(notice.Confirmed), landsIn(200), moved}, 0, "confirmed landing_moved"},
		"moved, but cancelled":            {[]edit{stage(notice.Cancelled), landsIn(200), moved}, 0, "cancelled"},
		"a change during the stay":        {[]edit{stage(notice.Over), proposed}, 0, string(command.TaskAnswerChange)},
		"the lead has left":               {[]edit{stage(notice.Accepted), func(a *notice.Agreement) { a.LeadChanged = asked }}, 0, "lead_changed"},
	} {
		t.Run(name, func(t *testing.T) {
			a := edited(request(), c.edits...)
			var kinds []string
			for _, told := range a.Told(asked + c.days*24*hour) {
				kinds = append(kinds, string(told.Key.Kind))
			}
			expect.Equal(t, strings.Join(kinds, " "), c.want)
		})
	}
}

func TestALandingThatMovesAgainIsToldAgain(t *testing.T) {
	a := edited(request(), stage(notice.Accepted), landsIn(200), moved, given(core.NoticeMailed, 0))
	expect.Equal(t, newest(a).State, notice.Mailed)
	expect.Equal(t, newest(edited(a, landsIn(203))).State, notice.Waiting)
}

func TestCallsComeFirstByDeadline(t *testing.T) {
	row := func(name string, hours core.Instant, edits ...edit) notice.Agreement {
		a := request()
		a.ID, a.Name, a.AnswerBy, a.MayAnswer = core.ID{byte(hours)}, name, asked+hours*hour, true
		return edited(a, edits...)
	}
	var names []string
	for _, n := range notice.CallSheet(notice.Of([]notice.Agreement{
		row("no host", 1, func(a *notice.Agreement) { a.OfTrust = true }),
		row("emailed", 2),
		row("another trust's call", 3, noAddress, func(a *notice.Agreement) { a.MayAnswer = false }),
		row("no deadline", 4, noAddress, help(core.OfferBuddy), stage(notice.Confirmed)),
		row("later", 6, noAddress),
		row("sooner", 5, noAddress),
	}, asked)) {
		names = append(names, n.Name)
	}
	expect.Equal(t, names, []string{"sooner", "later", "no deadline", "another trust's call", "emailed", "no host"})
}

func TestAnUnansweredCallTellsNobody(t *testing.T) {
	a := edited(request(), noAddress)
	key := newest(a).NoAnswer().Key
	a.Unanswered = []notice.Try{{ID: core.ID{4}, Key: key, At: asked}, {ID: core.ID{5}, Key: key, At: asked + 1}, {ID: core.ID{6}}}
	n := newest(a)
	expect.NotEqual(t, n.Call, "")
	expect.Equal(t, n.Tries.Count, 2)
	expect.Equal(t, n.UndoNoAnswer().Undoes, core.ID{5})
}

func TestAnAnswerIsRecordedForTheQuestionThatWasAsked(t *testing.T) {
	id, change := request().ID, core.ID{7}
	for name, c := range map[string]struct {
		edit            edit
		accept, decline command.Command
	}{
		"a room": {func(*notice.Agreement) {}, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone}, bookings.DeclineBooking{Booking: id}},
		"help":   {help(core.OfferBuddy), volunteers.AcceptPairing{Pairing: id}, volunteers.AnswerPairing{Pairing: id}},
		"a change": {
			func(a *notice.Agreement) { a.Stage, a.Changes = notice.Confirmed, []notice.Change{{ID: change}} },
			bookings.AnswerChange{Booking: id, Change: change, Agree: true},
			bookings.AnswerChange{Booking: id, Change: change, ForHost: true},
		},
	} {
		n := newest(edited(request(), c.edit))
		expect.Equal(t, []command.Command{n.Answer(true), n.Answer(false)}, []command.Command{c.accept, c.decline}, name)
	}
}

func TestAReplyDoesNotAcceptOtherTerms(t *testing.T) {
	room, pickup := request(), edited(request(), help(core.OfferPickup))
	for name, c := range map[string]struct {
		was    notice.Agreement
		change edit
	}{
		"rent":    {room, func(a *notice.Agreement) { a.Week++ }},
		"dates":   {room, func(a *notice.Agreement) { a.Dates.To++ }},
		"guests":  {room, func(a *notice.Agreement) { a.People++ }},
		"landing": {pickup, func(a *notice.Agreement) { a.Lands = asked + 99*hour }},
		"airport": {pickup, func(a *notice.Agreement) { a.Airport = "LGW" }},
	} {
		expect.NotEqual(t, newest(edited(c.was, c.change)).Check(), newest(c.was).Check(), name)
	}
}

func TestAnEmailThatCrossesWithACallDoesNotAskForAnother(t *testing.T) {
	a := edited(request(), stage(notice.Cancelled), landsIn(24), given(core.NoticePhoned, 0))
	a.Given = append(a.Given, notice.Given{Key: a.Given[0].Key, Outcome: core.NoticeMailed, At: asked})
	expect.Equal(t, newest(a).Call, "")
}

func TestUnansweredRequestsAreCountedByWhoHasBeenTold(t *testing.T) {
	var all []notice.Agreement
	for i, e := range []edit{noAddress, given(core.NoticeMailed, 0), given(core.NoticePhoned, 0), usesSettle, ofTrust, pickup} {
		a := request()
		a.ID = core.ID{byte(i + 1)}
		all = append(all, edited(a, e))
	}
	noAddress(&all[4])
	notices := notice.Of(all, asked)
	expect.Equal(t, notice.TallyOf(notices, command.TaskAnswerRequest), notice.Tally{ToPhone: 1, Emailed: 1, Phoned: 1, Waiting: 1, InSettle: 1})
	expect.Equal(t, notice.Tally{Emailed: 2}.String(), "Unanswered requests: 2 emailed.")
	expect.Equal(t, notice.CountPeople(notices, (*notice.Notice).NeedsAnswer), 2, "one person and one trust")
	expect.Equal(t, notice.CountPeople(notices, (*notice.Notice).NeedsCall), 1)
}

func TestOneCallCoversAllOfABookingsNews(t *testing.T) {
	sheet := notice.CallSheet(notice.Of([]notice.Agreement{edited(request(), introduced, noAddress)}, asked))
	expect.Len(t, sheet, 1)
	expect.Equal(t, sheet[0].Label(), "Confirmation")
}

func TestATrustsOwnAcceptanceIsNotRecordedAsACall(t *testing.T) {
	expect.Equal(t, newest(edited(request(), ofTrust)).Answer(true), command.Command(bookings.AcceptBooking{Booking: core.ID{1}}))
}
