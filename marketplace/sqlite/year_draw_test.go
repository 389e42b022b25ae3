//go:build trials

package sqlite_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// commandDraw makes random commands of one type.
type commandDraw struct {
	name  string
	times int // at most, in one history
	make  func(*scene) command.Command
}

func draw[C command.Command](f func(*scene) C) commandDraw {
	var zero C
	return commandDraw{commandName(zero), 1, func(s *scene) command.Command { return f(s) }}
}

func (d commandDraw) repeated(times int) commandDraw {
	d.times = times
	return d
}

func everyDraw() []commandDraw {
	return slices.Concat(guestDraws, stayDraws, helpDraws, roomDraws, memberDraws, safetyDraws)
}

// seldomPossible is the commands that may be refused in every history. They need a rare event before them.
var seldomPossible = []string{
	"arrivals.ShareConfidences", "safety.ShareIncident", "safety.FollowUpHost", "safety.FollowUpGuest",
	"bookings.RestoreGuest", "bookings.ReadMessages",
	"bookings.AddGuest", "volunteers.ReopenPairing", "volunteers.StillGo",
}

// notDrawn lists the other commands, by the reason.
var notDrawn = map[string]string{
	"every history runs it at a fixed point": "members.NameNode bookings.RecordNotices payment.SetDefault",
	"the stores run it as a duty":            "bookings.AdvanceCalls match.Advance leaver.nameSuccessor leaver.passPledge",
	"it is part of a command that is drawn": `command.Batch safety.guarded safety.CarryChecks safety.ReturnChecks
		safety.CarryVisit merge.decided storetest.despiteStop`,
	"it writes what drawn commands write": `demo.changeDays listroom.newRoom listroom.changeInHome intake.noted intake.watched
		intake.saveRoom imports.pastStay bookings.undoNotedStay
		reimport.Undo imports.TakeBack rooms.undoDates reply.saveMessage bookings.AcceptExpired region.moveToArea
		listroom.addHost matching.afterMatch reply.SupportRequest waiting.Want match.AddHelper match.ConfirmHelper imports.AddVolunteer`,
	"TestNoTrackerPaysAHostTwice runs it over random imports": "reimport.PaidMonthsGiven payment.takenBack",
	"it writes nothing of its own": `demo.failed command.Preview intake.memberLists intake.inspection markettest.looking
		markettest.deciding arrivals.RefuseExpired payment.CheckAndExport payment.ViewBooking`,
	"it only changes who can open a backup":                     "computer.RenewRecovery computer.AnswerRenewal",
	"it only records that something was read":                   "accesslog.MarkRead accesslog.Export intake.laterAnswers payment.List",
	"the simulated year runs it, because it needs whole months": "payment.markPaid payment.markPayee payment.paidOutside",
	"TestRentClerk runs it, because it needs whole months":      "payment.MarkNet",
	"changeUnrecordedStays draws it from a task":                "probable.Stayed probable.Never",
	"importStay draws it":                                       "bookings.BookCurrentStay",
	"upsetFirstNights draws it":                                 "arrivals.SetFirstWorkingDay",
	"no promise depends on a photo":                             "rooms.AddPhoto rooms.RemovePhoto",
	"only a guardian can read what it writes":                   "members.SealLetter",
	"it is about an organisation or a region": `rooms.SetCap amend.SetRetention members.NameGuardian speakup.Details
		members.RecordOrganisation pack.SetWords arrivals.SetJourney progress.SaveAnswers progress.SaveFigures
		nights.FixBlocks progress.MakePledge progress.ChangePledge directory.Save directory.TakeBack directory.EraseHistory region.SetArea
		region.AddEmployer region.ConfirmAreas region.SaveWorkplace rentcap.Proposal rentcap.Shortfall rentcap.CapHomesOnly`,
	"it is about the network, or a second or forked computer, and nobody here has one": `members.WithdrawInvitation
		members.ChooseInvitee amend.WriteAgain members.PlaceNode sqlite.noteCall sqlite.findings safety.ConfirmComputers`,
}

var decideMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*?(\w+)(?:\[.*\])?\) Decide\([^)]*View\)`)

func TestBusyWeeksKnowEveryCommand(t *testing.T) {
	listed := map[string]int{}
	for _, d := range everyDraw() {
		listed[d.name] = 1 // a command may have several draws
	}
	for _, names := range notDrawn {
		for name := range strings.FieldsSeq(names) {
			listed[name]++
		}
	}
	source := os.DirFS("../..")
	expect.NoError(t, fs.WalkDir(source, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, file)
		for _, method := range decideMethod.FindAllSubmatch(text, -1) {
			name := path.Base(path.Dir(file)) + "." + string(method[1])
			if listed[name] != 1 {
				t.Errorf("%s needs either a draw or a reason in notDrawn", name)
			}
			delete(listed, name)
		}
		return err
	}))
	for name := range listed {
		t.Errorf("%s is no longer a command", name)
	}
}

var guestDraws = []commandDraw{
	draw((*scene).recordArrival).repeated(3),
	draw(func(s *scene) arrivals.ChangeArrival {
		id, facts, personal := s.newFlight()
		return arrivals.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal}
	}).repeated(4),
	draw(func(s *scene) imports.ImportArrival {
		id, facts, personal := s.newFlight()
		facts.Import = core.ImportKey(core.AggregateArrival, facts.Org, personal.Given)
		return imports.ImportArrival{Arrival: id, Facts: facts, Personal: personal}
	}),
	draw(func(s *scene) arrivals.EditPersonal {
		phone := s.phone()
		return arrivals.EditPersonal{Arrival: s.aGuest().ID, Edit: func(p *core.Personal) { p.Phone = phone }}
	}).repeated(3),
	draw(func(s *scene) match.NoteHelper {
		return match.NoteHelper{Guest: s.aGuest().ID, Kind: anyOf(s.week, arrivals.NamedKinds...), Name: s.unique("Helper%d"), Phone: s.phone()}
	}),
	draw(func(s *scene) arrivals.CloseArrival {
		g, open := s.aGuest(), &arrivals.Agreed{}
		for _, b := range s.staysOf(g) {
			open.Bookings = append(open.Bookings, b.ID)
		}
		return arrivals.CloseArrival{Arrival: g.ID, Reason: core.ReasonArrivalCancelled, Open: anyOf(s.week, open, nil)}
	}),
	draw(func(s *scene) guests.ReopenArrival {
		return guests.ReopenArrival{Arrival: s.guestWho(func(g *weekGuest) bool { return g.Closed }).ID}
	}),
	draw(func(s *scene) amend.SamePerson {
		return amend.SamePerson{Arrival: s.aGuest().ID, Other: s.aGuest().ID}
	}),
	draw(func(s *scene) arrivals.MoveArrival {
		s.by(s.coordinator)
		return arrivals.MoveArrival{Arrival: s.aGuest().ID, Org: anyOf(s.week, weekTrusts...)}
	}).repeated(2),
	draw(func(s *scene) amend.EraseSubject {
		return amend.EraseSubject{Subject: s.guestWho(func(g *weekGuest) bool { return g.Closed }).ID}
	}),
	draw(func(s *scene) arrivals.Arrange {
		return arrivals.Arrange{Arrival: s.aGuest().ID, Gap: core.GapBed, Place: guests.OtherPlace{Address: s.address(), Night: 79_00}}
	}),
	draw(func(s *scene) arrivals.SetOwnColumns {
		return arrivals.SetOwnColumns{Arrival: s.aGuest().ID, Cells: guests.OwnColumns{{Heading: "Ward", Text: s.words()}}}
	}),
	draw(func(s *scene) arrivals.Unarrange {
		return arrivals.Unarrange{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Arranged) > 0 }).ID, Gap: core.GapBed}
	}),
	draw(func(s *scene) arrivals.RecordMessage {
		return arrivals.RecordMessage{Arrival: s.aGuest().ID, Topic: anyOf(s.week, arrivals.MessageTalk, arrivals.MessageFlight), Words: s.words()}
	}),
	draw(func(s *scene) arrivals.FollowUpMessage {
		g := s.aGuest()
		journey, _ := s.leads[g.Facts.Org].store.Journey(s.t.Context(), g.ID) // empty if the computer has been off
		message := choose(s, journey.Messages, arrivals.ArrivalMessage{}, func(arrivals.ArrivalMessage) bool { return true })
		return arrivals.FollowUpMessage{Arrival: g.ID, Key: message.Key}
	}),
	draw(func(s *scene) arrivals.NameTeam {
		return arrivals.NameTeam{Arrival: s.aGuest().ID, Role: anyOf(s.week, core.TeamLead, core.TeamPastoral), Person: s.aMember().id}
	}).repeated(3),
	draw(func(s *scene) arrivals.RecordAnswers {
		return arrivals.RecordAnswers{Arrival: s.aGuest().ID, Buddy: core.WishYes, Texts: map[core.Field]string{
			core.FieldWorries: s.words(), core.FieldContactBy: s.words(), core.FieldHelp: anyOf(s.week, "mentor", "worship", "coach,bank,worship"),
		}}
	}).repeated(2),
	draw(func(s *scene) waiting.Withdraw {
		return waiting.Withdraw{Arrival: s.aGuest().ID, Kind: anyOf(s.week, core.OfferBuddy, core.OfferMentor)}
	}),
	draw(func(s *scene) arrivals.TickStep {
		return arrivals.TickStep{Arrival: s.aGuest().ID, Step: core.DayStart, State: core.StepPlanned, On: s.today() + 14}
	}),
	draw(func(s *scene) arrivals.PlanNextHome {
		return arrivals.PlanNextHome{Arrival: s.aGuest().ID, Home: core.NextHome{State: core.HomeLooking}}
	}),
	draw(func(s *scene) arrivals.RecordOwnHome { return arrivals.RecordOwnHome{Arrival: s.aGuest().ID} }),
	draw(func(s *scene) arrivals.RecordLeaving {
		g := s.aGuest()
		detail, _ := s.leads[g.Facts.Org].store.ArrivalDetail(s.t.Context(), g.ID) // empty if the computer has been off
		closing, _ := detail.Closing(core.ReasonLeft)
		return arrivals.RecordLeaving{Arrival: g.ID, Why: s.words(), Open: closing.Open}
	}),
	draw(func(s *scene) arrivals.PassOnJourney {
		s.by(s.coordinator, s.leads["RXX"], s.leads["RTP"])
		return arrivals.PassOnJourney{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Former) > 0 }).ID}
	}).repeated(2),
	draw(func(s *scene) arrivals.ShareConfidences {
		return arrivals.ShareConfidences{Arrival: s.aGuest().ID, With: s.twoRoles().id}
	}),
	draw(func(s *scene) arrivals.RecordNoAnswer { return arrivals.RecordNoAnswer{Arrival: s.aGuest().ID} }),
	draw(func(s *scene) arrivals.RecordColleague {
		return arrivals.RecordColleague{Org: "RXX", Personal: core.Personal{Given: s.unique("Colleague%d"), Family: "Invented"}}
	}),
	draw(func(s *scene) match.RemoveColleague {
		return match.RemoveColleague{Colleague: s.guestWho(func(g *weekGuest) bool { return g.Resident }).ID}
	}),
}

var stayDraws = []commandDraw{
	draw((*scene).requestBooking).repeated(2),
	draw((*scene).acceptBooking),
	draw((*scene).confirmBooking),
	draw(func(s *scene) bookings.BookOwnRoom {
		c := s.requestBooking()
		flat := s.importedRoom(s.guest(c.Arrivals[0]).Facts.Org, core.ID{})
		flat.Facts.Supply = core.SupplyTrust
		s.must(anyOf(s.week, s.leads[flat.Facts.HostOrg], s.coordinator), flat) // who then keeps its calendar
		c.Room, c.Instead = s.roomThat(func(r *core.Room) bool { return r.Facts.Import == flat.Facts.Import }).ID, core.ID{}
		return bookings.BookOwnRoom{Room: c.Room, Request: c}
	}).repeated(2),
	draw(func(s *scene) bookings.BookByPhone {
		if s.chance(50) {
			return bookings.BookByPhone{Booking: s.stayIn(core.StateRequested).ID}
		}
		return bookings.BookByPhone{Request: new(s.requestBooking()), Answer: anyOf(s.week, bookings.PhoneBook, bookings.PhoneBook, bookings.PhoneHold, bookings.PhoneDecline)}
	}).repeated(2),
	draw(func(s *scene) bookings.DraftBooking {
		c := s.requestBooking()
		return bookings.DraftBooking{Room: c.Room, Arrivals: c.Arrivals, Dates: c.Dates, Note: c.Note}
	}),
	draw(func(s *scene) bookings.CallHosts {
		c := s.requestBooking()
		return bookings.CallHosts{Arrivals: c.Arrivals, Nights: c.Dates, Rooms: slices.Compact([]core.ID{c.Room, s.aRoom().ID})}
	}).repeated(2),
	draw(func(s *scene) bookings.StopCalls {
		return bookings.StopCalls{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Calls) > 0 }).ID}
	}).repeated(2),
	draw(func(s *scene) bookings.WithdrawBooking {
		return bookings.WithdrawBooking{Booking: s.stayIn(core.StateDraft, core.StateRequested, core.StateAccepted).ID}
	}),
	draw(func(s *scene) bookings.DeclineBooking {
		return bookings.DeclineBooking{Booking: s.stayIn(core.StateRequested).ID, Reason: core.ReasonOther}
	}),
	draw(func(s *scene) bookings.ReleaseBooking {
		return bookings.ReleaseBooking{Booking: s.stayIn(core.StateAccepted).ID}
	}),
	draw(func(s *scene) bookings.CancelBooking {
		return bookings.CancelBooking{Booking: s.aStay().ID, Side: s.side(), Reason: core.ReasonOther}
	}),
	draw((*scene).proposeChange).repeated(3),
	draw(func(s *scene) bookings.AnswerChange {
		return bookings.AnswerChange{Booking: s.stayThat(func(b weekStay) bool { return len(b.Changes) > 0 }).ID, Agree: s.chance(85)}
	}).repeated(3),
	draw(func(s *scene) bookings.MarkArrived {
		b := s.stayDue()
		return bookings.MarkArrived{Booking: b.ID, On: b.Dates.From}
	}).repeated(3),
	draw(func(s *scene) bookings.MarkNoShow { return bookings.MarkNoShow{Booking: s.stayDue().ID} }),
	draw(func(s *scene) bookings.MarkLeft {
		return bookings.MarkLeft{Booking: s.stayIn(core.StateArrived).ID, On: s.today(), Reason: core.ReasonOther}
	}),
	draw(func(s *scene) bookings.MoveBooking {
		from := s.stayIn(core.StateArrived)
		to := s.stayThat(func(b weekStay) bool {
			return b != from && b.State.Open() && slices.Contains(from.Guests(), b.Guests()[0])
		})
		return bookings.MoveBooking{Booking: from.ID, To: to.ID, On: s.today(), Finish: s.chance(50)}
	}).repeated(2),
	draw(func(s *scene) bookings.UndoArrival {
		return bookings.UndoArrival{Booking: s.stayIn(core.StateArrived).ID}
	}),
	draw(func(s *scene) bookings.UndoDeparture {
		return bookings.UndoDeparture{Booking: s.stayIn(core.StateEndedEarly, core.StateMoved, core.StateNoShow).ID}
	}).repeated(2),
	draw((*scene).correctBooking).repeated(4),
	draw(func(s *scene) bookings.NoteStay {
		landed := s.guestWho(func(g *weekGuest) bool { return g.Facts.At < s.now() })
		return bookings.NoteStay{Room: s.aRoom().ID, Arrivals: []core.ID{landed.ID}, Nights: core.Range{From: s.today() - 1, To: s.today()}}
	}),
	draw(func(s *scene) imports.ImportStay { // see importStay for a current one
		g, long := s.guestWho(func(*weekGuest) bool { return true }), s.today()-1000
		return imports.ImportStay{Guests: []imports.StayGuest{{Arrival: g.ID}}, Traces: "none", Stay: core.StayImported{
			Org: g.Facts.Org, HostOrg: g.Facts.Org, Stay: g.ID, Group: "nurse", Nights: core.Range{From: long, To: long + 7}, Week: 7000,
		}}
	}),
	draw(func(s *scene) bookings.RemoveGuest {
		b := s.stayThat(func(b weekStay) bool { return len(b.Guests()) > 1 })
		return bookings.RemoveGuest{Booking: b.ID, Arrival: anyOf(s.week, b.Guests()...)}
	}),
	draw(func(s *scene) bookings.RestoreGuest {
		b := s.stayThat(func(b weekStay) bool { return len(b.GuestsLeft) > 0 })
		return bookings.RestoreGuest{Booking: b.ID, Arrival: anyOf(s.week, b.Facts.People...)}
	}),
	draw(func(s *scene) bookings.AddGuest {
		b := s.stayIn(core.StateConfirmed, core.StateArrived)
		return bookings.AddGuest{Booking: b.ID, Arrival: s.guestWho(func(g *weekGuest) bool { return g.Facts.Org == b.Facts.GuestOrg }).ID}
	}),
	draw(func(s *scene) volunteers.KeepVolunteer {
		return volunteers.KeepVolunteer{Pairing: s.aMatch(), Told: s.chance(30)}
	}),
	draw(func(s *scene) bookings.KeepRoom { return bookings.KeepRoom{Booking: s.aStay().ID} }),
	draw((*scene).newNote).repeated(2),
	draw(func(s *scene) diary.MarkDone { return diary.MarkDone{Note: s.aNote()} }),
	draw(func(s *scene) diary.PutOff { return diary.PutOff{Note: s.aNote(), Due: core.DateOf(s.clock.Time) + 1} }),
	draw(func(s *scene) diary.HandOver { return diary.HandOver{Note: s.aNote(), Owner: s.coordinator.id} }),
	draw(func(s *scene) diary.Erase { return diary.Erase{Note: s.aNote()} }),
	draw(func(s *scene) members.EraseLetter {
		stay := s.aStay()
		s.by(s.coordinator)
		written, err := s.coordinator.store.Do(s.t.Context(), bookings.WriteLetter{About: stay.ID, Text: s.words()})
		if err != nil {
			s.impossible = true
			return members.EraseLetter{}
		}
		return members.EraseLetter{Letter: written.Refs[0]}
	}),
	draw(func(s *scene) bookings.WriteLetter {
		return bookings.WriteLetter{About: anyOf(s.week, s.aMatch, func() core.ID { return s.aStay().ID })(), Text: s.words()}
	}).repeated(2),
	draw(func(s *scene) bookings.ReadMessages { return bookings.ReadMessages{Booking: s.aStay().ID} }),
	draw(func(s *scene) bookings.RecordRightToRent {
		return bookings.RecordRightToRent{Booking: s.aStay().ID, On: s.today(), ByHost: true, Unlimited: true}
	}),
	draw(func(s *scene) bookings.MisfileRightToRent {
		stay := s.aStay().ID
		s.by(s.coordinator)
		_, err := s.coordinator.store.Do(s.t.Context(), bookings.RecordRightToRent{Booking: stay, ByHost: true, Adult: 1}) // few stays have a check
		s.impossible = s.impossible || err != nil
		return bookings.MisfileRightToRent{Booking: stay, Adult: 1}
	}),
	draw(func(s *scene) bookings.CountAdults { return bookings.CountAdults{Booking: s.aStay().ID, Adults: 2} }),
	draw(func(s *scene) payment.Set {
		if s.chance(35) {
			g := s.guestWho(func(g *weekGuest) bool { return isExpected(g) && len(s.staysOf(g)) == 0 })
			return payment.Set{Arrival: g.ID, Terms: core.PaymentTerms{Payer: core.PayerGuest}}
		}
		return payment.Set{Booking: s.aStay().ID, Terms: core.PaymentTerms{Payer: anyOf(s.week, core.PayerGuest, core.PayerTrust)}}
	}).repeated(3),
	draw(func(s *scene) bookings.RecordUnanswered {
		b := s.stayIn(core.StateRequested)
		return bookings.RecordUnanswered{Key: core.NoticeKey{Person: s.hostOf(b.room).id, Kind: command.TaskAnswerRequest, About: b.ID}}
	}),
}

var helpDraws = []commandDraw{
	draw((*scene).askVolunteer).repeated(2),
	draw((*scene).acceptDelayed),
	draw(func(s *scene) volunteers.MakeOffer { return volunteers.MakeOffer{Facts: s.offerOf(s.aMember())} }),
	draw(func(s *scene) imports.ImportOffer {
		facts := s.offerOf(s.aMember())
		facts.Import = core.ImportKey(core.AggregateOffer, facts.Org, s.words())
		return imports.ImportOffer{Facts: facts}
	}),
	draw(func(s *scene) volunteers.ChangeOffer {
		o := s.anOffer()
		return volunteers.ChangeOffer{Offer: o.ID, Facts: o.Facts, Note: new(s.words())}
	}),
	draw(func(s *scene) volunteers.MoveOffer {
		return volunteers.MoveOffer{Offer: s.anOffer().ID, To: anyOf(s.week, core.OfferOpen, core.OfferPaused)}
	}),
	draw(func(s *scene) volunteers.HandOffer {
		return volunteers.HandOffer{Offer: s.anOffer().ID, To: anyOf(s.week, s.computers()...).store.Device()}
	}),
	draw(func(s *scene) volunteers.TakeOffer {
		if s.chance(50) {
			o := s.anOffer()
			s.by(s.leads[o.Facts.Org])
			return volunteers.TakeOffer{Offer: o.ID}
		}
		defer s.by(s.coordinator)
		return volunteers.TakeOffer{Offer: s.anOffer().ID, To: s.leads["RXX"].store.Device()}
	}),
	draw(func(s *scene) volunteers.AnswerPairing {
		return volunteers.AnswerPairing{Pairing: s.matchIn(core.PairingAsked).ID, Accept: s.chance(50)}
	}),
	draw(func(s *scene) volunteers.TakeBackPairing {
		return volunteers.TakeBackPairing{Pairing: s.matchIn(core.PairingAsked, core.PairingAccepted).ID, Reason: core.ReasonPlansChanged}
	}),
	draw(func(s *scene) volunteers.FinishPairing {
		return volunteers.FinishPairing{Pairing: s.aMatch(), To: anyOf(s.week, core.PairingDone, core.PairingEnded)}
	}),
	draw(func(s *scene) volunteers.ReopenPairing { return volunteers.ReopenPairing{Pairing: s.aMatch()} }),
	draw(func(s *scene) volunteers.StillGo {
		p := s.matchIn(core.PairingAccepted)
		c := volunteers.StillGo{Pairing: p.ID}
		if g := s.week.guest(p.Facts.Arrival); g != nil {
			c.Lands, c.Airport = g.Facts.At, g.Facts.Airport
		}
		return c
	}),
	draw(func(s *scene) arrivals.ChooseSteps {
		return arrivals.ChooseSteps{Short: anyOf(s.week, true, true, false)}
	}),
	draw(func(s *scene) members.SetMailDomains {
		return members.SetMailDomains{Domains: anyOf(s.week, "example.org", "example.org nhs.net", "")}
	}).repeated(3),
	draw(func(s *scene) volunteers.LogContact { return volunteers.LogContact{Pairing: s.aMatch()} }),
	draw(func(s *scene) waiting.Replace { return waiting.Replace{Pairing: s.aMatch()} }),
	draw(func(s *scene) volunteers.GivePhone {
		return volunteers.GivePhone{Pairing: s.aMatch(), Phone: s.phone()}
	}),
	draw(func(s *scene) volunteers.StopHelping { return volunteers.StopHelping{Pairing: s.aMatch()} }),
	draw(func(s *scene) volunteers.NoteWishToMove { return volunteers.NoteWishToMove{Pairing: s.aMatch()} }),
	draw(func(s *scene) volunteers.DescribeVolunteer {
		return volunteers.DescribeVolunteer{Person: s.aMember().id, Profile: volunteers.VolunteerProfile{Limit: 4, Away: s.someNights()}}
	}),
	draw(func(s *scene) match.EditProfile {
		return match.EditProfile{Person: s.aMember().id, Edit: func(p *volunteers.VolunteerProfile) { p.Limit = 3 }}
	}),
	draw(func(s *scene) match.AskInTurn {
		return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: s.aGuest().ID, Kind: s.helpKind()}, Note: s.words()}}}
	}).repeated(2),
	draw(func(s *scene) match.StopSearch {
		return match.StopSearch{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.HelpCalls) > 0 }).ID, Kind: s.helpKind()}
	}),
}

func (s *scene) newNote() diary.Add {
	return diary.Add{About: s.guestWho(func(*weekGuest) bool { return true }).ID, Text: s.words(), Due: core.DateOf(s.clock.Time)}
}

func (s *scene) aNote() core.ID {
	add := s.newNote()
	s.by(s.coordinator)
	written, err := s.coordinator.store.Do(s.t.Context(), add)
	if err != nil {
		s.impossible = true
		return core.ID{}
	}
	return written.Began[0]
}

// misspelt begins a name that is then corrected, so no new document may have it.
const misspelt = "Misspelt"

var roomDraws = []commandDraw{
	draw(func(s *scene) rooms.AddHome {
		s.by(s.memberWho(hasComputer))
		return rooms.AddHome{LodgerLimit: 2, Address: s.address()}
	}),
	draw(func(s *scene) rooms.ChangeHome {
		return rooms.ChangeHome{Home: s.aRoom().Facts.Home, LodgerLimit: 4, Address: s.address()}
	}),
	draw(func(s *scene) rooms.SayIfMoved {
		return rooms.SayIfMoved{Command: rooms.ChangeHome{Home: s.aRoom().Facts.Home, LodgerLimit: 4, Address: s.address()}, Moved: true}
	}),
	draw(func(s *scene) rooms.RecordMove { return rooms.RecordMove{Room: s.aRoom().ID} }),
	draw(func(s *scene) rooms.ShareHome {
		return rooms.ShareHome{Home: s.aRoom().Facts.Home, Shared: true, Since: s.today()}
	}),
	draw(func(s *scene) rooms.GiveAddress {
		r := s.aRoom()
		return rooms.GiveAddress{Home: r.Facts.Home, Rooms: []core.ID{r.ID}, Address: s.address(), Phone: s.phone()}
	}),
	draw(func(s *scene) rooms.ListRoom {
		return s.listing(s.roomThat(func(r *core.Room) bool { return !r.Facts.Host.IsZero() }).Facts.Home)
	}),
	draw(func(s *scene) imports.ImportRoom {
		host := s.aMember()
		return s.importedRoom(host.org, host.id)
	}),
	draw(func(s *scene) rooms.ChangeRoom {
		r := s.aRoom()
		facts := r.Facts
		facts.Features ^= core.Kitchen
		return rooms.ChangeRoom{Room: r.ID, Facts: facts}
	}),
	draw(func(s *scene) giveaway.Remove {
		r := s.roomThat(func(r *core.Room) bool { return r.Facts.Host.IsZero() })
		s.attempt(s.coordinator, rooms.ChangeRoom{Room: r.ID, Facts: r.Facts, Words: &rooms.RoomWords{Title: s.unique("Room%d"), Description: "Door code 4821"}})
		defer s.by(s.coordinator)
		return giveaway.Remove{Room: r.ID}
	}),
	draw(func(s *scene) rooms.PriceRoom { return rooms.PriceRoom{Room: s.aRoom().ID, Week: 10000} }),
	draw(func(s *scene) rooms.ChangeRoom {
		r := s.aRoom()
		return rooms.ChangeRoom{Room: r.ID, Facts: r.Facts, Declared: &core.Declaration{Premises: core.MainHome, Consents: true}}
	}),
	draw(func(s *scene) rooms.SetInstantRules {
		return rooms.SetInstantRules{Room: s.aRoom().ID, RoomRules: core.RoomRules{On: true}}
	}),
	draw(func(s *scene) rooms.SetListingState {
		s.by(s.coordinator)
		return rooms.SetListingState{Room: s.aRoom().ID, To: anyOf(s.week, core.RoomLive, core.RoomLive, core.RoomPaused, core.RoomSuspended), Reason: core.ReasonOther}
	}).repeated(2),
	draw(func(s *scene) rooms.StateCommute {
		return rooms.StateCommute{Room: s.aRoom().ID, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 75}}
	}),
	draw(func(s *scene) rooms.ReconfirmRoom { return rooms.ReconfirmRoom{Room: s.aRoom().ID} }),
	draw(func(s *scene) rooms.BlockDates { return rooms.BlockDates{Room: s.aRoom().ID, Ranges: s.someNights()} }),
	draw(func(s *scene) rooms.OpenDates {
		r := s.roomThat(func(r *core.Room) bool { return len(r.Blocks) > 0 })
		return rooms.OpenDates{Room: r.ID, Ranges: []core.Range{{From: s.today(), To: s.today() + 30}}}
	}),
	draw(func(s *scene) rooms.HandKeeper {
		return rooms.HandKeeper{Room: s.aRoom().ID, To: anyOf(s.week, s.computers()...).store.Device()}
	}),
	draw(func(s *scene) rooms.TakeKeeper {
		if s.chance(50) {
			r := s.aRoom()
			s.by(s.leads[r.Facts.HostOrg])
			return rooms.TakeKeeper{Room: r.ID}
		}
		defer s.by(s.coordinator)
		return rooms.TakeKeeper{Room: s.aRoom().ID, To: s.leads["RXX"].store.Device()}
	}),
	draw(func(s *scene) rooms.NameOwner {
		return rooms.NameOwner{Room: s.roomThat(func(r *core.Room) bool { return s.hostOf(r).id.IsZero() }).ID, Person: s.aMember().id}
	}),
	draw(func(s *scene) imports.AddAwaitedHost {
		org := anyOf(s.week, weekTrusts...)
		offer := s.importedRoom(org, core.ID{})
		offer.HostName, offer.Email = anyOf(s.week, s.unique("Member%d"), s.aMember().name), s.unique("member%d@example.org")
		s.must(s.leads[org], offer)
		defer s.by(s.coordinator)
		return imports.AddAwaitedHost{Room: s.roomThat(func(r *core.Room) bool { return r.Facts.Import == offer.Facts.Import }).ID}
	}),
	draw(func(s *scene) rooms.ClaimRoom {
		r, host := s.roomToClaim()
		own := s.roomThat(func(r *core.Room) bool { return r.Facts.Host == host.id })
		s.by(host)
		return rooms.ClaimRoom{Room: r.ID, Home: own.Facts.Home}
	}),
	draw(func(s *scene) offering.Claim {
		r, _ := s.roomToClaim()
		return offering.Claim{Room: r.ID}
	}),
	draw(func(s *scene) offering.Offer {
		s.by(s.memberWho(hasComputer))
		return offering.Offer{Street: s.address(), Postcode: "GU2 7XX", Area: "Guildford", Week: 10000}
	}),
	draw(func(s *scene) offering.Send { return offering.Send{Room: s.aRoom().ID} }),
}

var memberDraws = []commandDraw{
	draw(func(s *scene) members.InvitePerson {
		return members.InvitePerson{Name: s.unique("Member%d"), Org: "RTP", Roles: core.RoleHost | core.RoleVolunteer}
	}),
	draw(func(s *scene) imports.ImportPerson {
		return imports.ImportPerson{Name: s.unique("Member%d"), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer}
	}),
	draw(func(s *scene) imports.AddAwaitedVolunteer {
		who := imports.ImportPerson{Name: anyOf(s.week, s.unique("Member%d"), s.aMember().name), Email: s.unique("member%d@example.org")}
		s.must(s.leads["RXX"], imports.ImportOffer{Facts: s.offerOf(&colleague{org: "RXX"}), Awaited: who})
		s.by(s.coordinator)
		return imports.AddAwaitedVolunteer{Email: who.Email, Discard: s.chance(20)}
	}),
	draw(func(s *scene) amend.SetContact {
		return amend.SetContact{Person: s.aMember().id, Phone: new(s.phone()), LeadsAnswer: anyOf(s.week, core.SwitchKept, core.SwitchOn)}
	}).repeated(3),
	draw(func(s *scene) members.RenameMember {
		who := s.aMember()
		s.by(s.coordinator)
		if !s.impossible {
			s.must(s.coordinator, members.RenameMember{Person: who.id, Name: s.unique(misspelt + "%d")})
		}
		return members.RenameMember{Person: who.id, Name: who.name}
	}),
	draw(func(s *scene) members.ChangeRoles {
		c := s.aMember()
		s.by(s.coordinator, s.twoRoles())
		if c.store != nil && s.chance(50) {
			return members.ChangeRoles{Person: c.id, Org: c.org, Roles: c.roles ^ core.RoleLead}
		}
		return members.ChangeRoles{Person: c.id, Org: anyOf(s.week, weekTrusts...), Roles: c.roles}
	}).repeated(2),
	draw(func(s *scene) leaver.Leave {
		defer s.by(s.coordinator)
		return leaver.Leave{Person: s.aMember().id, Successor: anyOf(s.week, core.ID{}, s.leads["RXX"].id, s.twoRoles().id)}
	}),
	draw(func(s *scene) members.RevokeDevice {
		defer s.by(s.coordinator)
		return members.RevokeDevice{Device: s.memberWho(hasComputer).store.Device(), Reason: core.ReasonLeft}
	}),
	draw(func(s *scene) amend.TakeKept {
		defer s.by(s.coordinator)
		gone := s.memberWho(func(c *colleague) bool { return c.left && c.store != nil })
		return storetest.Must(s.coordinator.store.KeptBy(s.t.Context(), gone.store.Device()))
	}),
	draw(func(s *scene) amend.ErasePerson {
		defer s.by(s.coordinator)
		return amend.ErasePerson{Person: s.memberWho(func(c *colleague) bool { return c.left }).id}
	}),
	draw(func(s *scene) merge.Merge {
		s.by(s.coordinator)
		return merge.Merge{Keep: s.memberWho(isCurrent).id, Duplicate: s.duplicate().id}
	}).repeated(2),
	draw(func(s *scene) merge.Undo {
		return merge.Undo{Duplicate: s.memberWho(func(c *colleague) bool { return c.mergedInto != nil && !c.mergedInto.stopped }).id}
	}),
	draw(func(s *scene) merge.KeepListing {
		duplicate := s.duplicate()
		a := s.roomThat(func(r *core.Room) bool { return r.FirstOwner == duplicate.id && len(s.sameBed) == 0 })
		b := s.roomThat(func(r *core.Room) bool { return r.FirstOwner != duplicate.id && s.hostOf(r) == duplicate.mergedInto })
		if s.chance(50) {
			a, b = b, a
		}
		s.impossible = s.impossible || clashAlready(a, b)
		return merge.KeepListing{Keep: a.ID, Other: b.ID}
	}).repeated(2),
}

var safetyDraws = []commandDraw{
	draw(func(s *scene) safety.Policy {
		policy := safety.UsualPolicy()
		policy.Required = true
		s.sometimes()
		return policy
	}).repeated(2),
	draw(func(s *scene) safety.Approve {
		return safety.Approve{People: []core.ID{s.aMember().id}, Checks: safety.AllChecks, AllHomes: true, Withdraw: s.chance(30)}
	}).repeated(3),
	draw(func(s *scene) safety.StopPlacements {
		s.involveTrust("RXX")
		return safety.StopPlacements{Subject: anyOf(s.week, s.aMember(), s.twoRoles()).id, Why: anyOf(s.week, "", s.words())}
	}).repeated(2),
	draw(func(s *scene) safety.ResumePlacements {
		defer s.by(s.coordinator)
		return safety.ResumePlacements{Subject: s.memberWho(func(c *colleague) bool { return c.stopped }).id, Note: s.words()}
	}),
	draw(func(s *scene) safety.Report {
		return safety.Report{Booking: s.stayWithHost().ID, Kind: anyOf(s.week, safety.Kinds()[:2]...), Text: s.words()}
	}).repeated(2),
	draw(func(s *scene) safety.Answers {
		b := s.stayWithHost()
		if anyOf(s.week, true, false, false) {
			return safety.Answers{Booking: b.ID, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingBadly}
		}
		return safety.Answers{Booking: b.ID, From: core.SideGuest, Guest: b.Guests()[0], Safe: anyOf(s.week, core.WishYes, core.WishNo)}
	}),
	draw(func(s *scene) safety.MisfileAnswers {
		b := s.stayWithHost()
		if !s.impossible {
			s.attempt(s.coordinator, safety.Answers{Booking: b.ID, From: core.SideGuest, Guest: b.Guests()[0], Safe: core.WishYes})
		}
		return safety.MisfileAnswers{Booking: b.ID}
	}),
	draw(func(s *scene) safety.FollowUpGuest { return safety.FollowUpGuest{Booking: s.stayWithHost().ID} }),
	draw(func(s *scene) safety.FollowUpHost { return safety.FollowUpHost{Booking: s.stayWithHost().ID} }),
	draw(func(s *scene) safety.RecordChoice {
		return safety.RecordChoice{Booking: s.stayIn(core.StateRequested, core.StateAccepted).ID, Agreed: true}
	}),
	draw(func(s *scene) safety.AddNote { return safety.AddNote{Incident: s.anIncident(), Text: s.words()} }),
	draw(func(s *scene) safety.TakeIncident { return safety.TakeIncident{Incident: s.anIncident()} }),
	draw(func(s *scene) safety.CloseIncident {
		return safety.CloseIncident{Incident: s.anIncident(), Outcome: s.words()}
	}).repeated(2),
	draw(func(s *scene) safety.ReopenIncident {
		return safety.ReopenIncident{Incident: s.anIncident(), Text: s.words()}
	}).repeated(3),
	draw(func(s *scene) safety.CorrectIncident {
		defer s.by(s.coordinator)
		return safety.CorrectIncident{Incident: s.anIncident(), Booking: anyOf(s.week, core.ID{}, s.stayWithHost().ID), Text: s.words()}
	}),
	draw(func(s *scene) safety.ShareIncident {
		return safety.ShareIncident{Incident: s.anIncident(), With: s.twoRoles().id}
	}),
}

// clashAlready reports whether two listings were booked for one night before anyone knew that they are one bed. Only a
// lead can settle that.
func clashAlready(a, b *core.Room) bool {
	for _, x := range a.Bookings {
		for _, y := range b.Bookings {
			if x.Held.Overlaps(y.Held) {
				return true
			}
		}
	}
	return false
}
