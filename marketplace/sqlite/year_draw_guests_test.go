//go:build trials

package sqlite_test

import (
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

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
		return arrivals.Arrange{Arrival: s.aGuest().ID, Gap: core.GapBed, Address: s.address()}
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
	draw(func(s *scene) diary.PutOff { return diary.PutOff{Note: s.aNote(), Due: core.DateOf(s.clock.now) + 1} }),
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
	return diary.Add{About: s.guestWho(func(*weekGuest) bool { return true }).ID, Text: s.words(), Due: core.DateOf(s.clock.now)}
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
