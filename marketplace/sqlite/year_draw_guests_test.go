//go:build trials

package sqlite_test

import (
	"slices"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/namedhelp"
	"settle.example/settle/internal/feature/waiting"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/payment"
)

var guestDraws = []commandDraw{
	draw((*scene).recordArrival).repeated(3),
	draw(func(s *scene) m.ChangeArrival {
		id, facts, personal := s.newFlight()
		return m.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal}
	}).repeated(4),
	draw(func(s *scene) m.ImportArrival {
		id, facts, personal := s.newFlight()
		facts.Import = m.ImportKey(m.AggregateArrival, facts.Org, personal.Given)
		return m.ImportArrival{Arrival: id, Facts: facts, Personal: personal}
	}),
	draw(func(s *scene) m.EditPersonal {
		phone := s.phone()
		return m.EditPersonal{Arrival: s.aGuest().ID, Edit: func(p *m.Personal) { p.Phone = phone }}
	}).repeated(3),
	draw(func(s *scene) namedhelp.Note {
		return namedhelp.Note{Guest: s.aGuest().ID, Kind: anyOf(s.week, m.NamedKinds...), Name: s.unique("Helper%d"), Phone: s.phone()}
	}),
	draw(func(s *scene) m.CloseArrival {
		g, open := s.aGuest(), &m.Agreed{}
		for _, b := range s.staysOf(g) {
			open.Bookings = append(open.Bookings, b.ID)
		}
		return m.CloseArrival{Arrival: g.ID, Reason: m.ReasonArrivalCancelled, Open: anyOf(s.week, open, nil)}
	}),
	draw(func(s *scene) m.ReopenArrival {
		return m.ReopenArrival{Arrival: s.guestWho(func(g *weekGuest) bool { return g.Closed }).ID}
	}),
	draw(func(s *scene) m.SamePerson {
		return m.SamePerson{Arrival: s.aGuest().ID, Other: s.aGuest().ID}
	}),
	draw(func(s *scene) m.MoveArrival {
		s.by(s.coordinator)
		return m.MoveArrival{Arrival: s.aGuest().ID, Org: anyOf(s.week, weekTrusts...)}
	}).repeated(2),
	draw(func(s *scene) m.EraseSubject {
		return m.EraseSubject{Subject: s.guestWho(func(g *weekGuest) bool { return g.Closed }).ID}
	}),
	draw(func(s *scene) m.Arrange {
		return m.Arrange{Arrival: s.aGuest().ID, Gap: m.GapBed, Address: s.address()}
	}),
	draw(func(s *scene) m.Unarrange {
		return m.Unarrange{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Arranged) > 0 }).ID, Gap: m.GapBed}
	}),
	draw(func(s *scene) m.RecordMessage {
		return m.RecordMessage{Arrival: s.aGuest().ID, Topic: anyOf(s.week, m.MessageTalk, m.MessageFlight), Words: s.words()}
	}),
	draw(func(s *scene) m.FollowUpMessage {
		g := s.aGuest()
		journey, _ := s.leads[g.Facts.Org].store.Journey(s.t.Context(), g.ID) // empty if the computer has been off
		message := choose(s, journey.Messages, m.ArrivalMessage{}, func(m.ArrivalMessage) bool { return true })
		return m.FollowUpMessage{Arrival: g.ID, Key: message.Key}
	}),
	draw(func(s *scene) m.NameTeam {
		return m.NameTeam{Arrival: s.aGuest().ID, Role: anyOf(s.week, m.TeamLead, m.TeamPastoral), Person: s.aMember().id}
	}).repeated(3),
	draw(func(s *scene) m.RecordAnswers {
		return m.RecordAnswers{Arrival: s.aGuest().ID, Buddy: m.WishYes, Texts: map[m.Field]string{
			m.FieldWorries: s.words(), m.FieldContactBy: s.words(), m.FieldHelp: anyOf(s.week, "mentor", "worship", "coach,bank,worship"),
		}}
	}).repeated(2),
	draw(func(s *scene) waiting.Withdraw {
		return waiting.Withdraw{Arrival: s.aGuest().ID, Kind: anyOf(s.week, m.OfferBuddy, m.OfferMentor)}
	}),
	draw(func(s *scene) m.TickStep {
		return m.TickStep{Arrival: s.aGuest().ID, Step: m.DayStart, State: m.StepPlanned, On: s.today() + 14}
	}),
	draw(func(s *scene) m.PlanNextHome {
		return m.PlanNextHome{Arrival: s.aGuest().ID, Home: m.NextHome{State: m.HomeLooking}}
	}),
	draw(func(s *scene) m.RecordOwnHome { return m.RecordOwnHome{Arrival: s.aGuest().ID} }),
	draw(func(s *scene) m.RecordLeaving {
		g := s.aGuest()
		detail, _ := s.leads[g.Facts.Org].store.ArrivalDetail(s.t.Context(), g.ID) // empty if the computer has been off
		closing, _ := detail.Closing(m.ReasonLeft)
		return m.RecordLeaving{Arrival: g.ID, Why: s.words(), Open: closing.Open}
	}),
	draw(func(s *scene) m.PassOnJourney {
		s.by(s.coordinator, s.leads["RXX"], s.leads["RTP"])
		return m.PassOnJourney{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Former) > 0 }).ID}
	}).repeated(2),
	draw(func(s *scene) m.ShareConfidences {
		return m.ShareConfidences{Arrival: s.aGuest().ID, With: s.twoRoles().id}
	}),
	draw(func(s *scene) m.RecordNoAnswer { return m.RecordNoAnswer{Arrival: s.aGuest().ID} }),
	draw(func(s *scene) m.RecordColleague {
		return m.RecordColleague{Org: "RXX", Personal: m.Personal{Given: s.unique("Colleague%d"), Family: "Invented"}}
	}),
	draw(func(s *scene) match.RemoveColleague {
		return match.RemoveColleague{Colleague: s.guestWho(func(g *weekGuest) bool { return g.Resident }).ID}
	}),
}

var stayDraws = []commandDraw{
	draw((*scene).requestBooking).repeated(2),
	draw((*scene).acceptBooking),
	draw((*scene).confirmBooking),
	draw(func(s *scene) m.BookOwnRoom {
		c := s.requestBooking()
		flat := s.importedRoom(s.guest(c.Arrivals[0]).Facts.Org, m.ID{})
		flat.Facts.Supply = m.SupplyTrust
		s.must(anyOf(s.week, s.leads[flat.Facts.HostOrg], s.coordinator), flat) // who then keeps its calendar
		c.Room, c.Instead = s.roomThat(func(r *m.Room) bool { return r.Facts.Import == flat.Facts.Import }).ID, m.ID{}
		return m.BookOwnRoom{Room: c.Room, Request: c}
	}).repeated(2),
	draw(func(s *scene) m.BookByPhone {
		if s.chance(50) {
			return m.BookByPhone{Booking: s.stayIn(m.StateRequested).ID}
		}
		return m.BookByPhone{Request: new(s.requestBooking()), Answer: anyOf(s.week, m.PhoneBook, m.PhoneBook, m.PhoneHold, m.PhoneDecline)}
	}).repeated(2),
	draw(func(s *scene) m.DraftBooking {
		c := s.requestBooking()
		return m.DraftBooking{Room: c.Room, Arrivals: c.Arrivals, Dates: c.Dates, Note: c.Note}
	}),
	draw(func(s *scene) m.CallHosts {
		c := s.requestBooking()
		return m.CallHosts{Arrivals: c.Arrivals, Nights: c.Dates, Rooms: slices.Compact([]m.ID{c.Room, s.aRoom().ID})}
	}).repeated(2),
	draw(func(s *scene) m.StopCalls {
		return m.StopCalls{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.Calls) > 0 }).ID}
	}).repeated(2),
	draw(func(s *scene) m.WithdrawBooking {
		return m.WithdrawBooking{Booking: s.stayIn(m.StateDraft, m.StateRequested, m.StateAccepted).ID}
	}),
	draw(func(s *scene) m.DeclineBooking {
		return m.DeclineBooking{Booking: s.stayIn(m.StateRequested).ID, Reason: m.ReasonOther}
	}),
	draw(func(s *scene) m.ReleaseBooking { return m.ReleaseBooking{Booking: s.stayIn(m.StateAccepted).ID} }),
	draw(func(s *scene) m.CancelBooking {
		return m.CancelBooking{Booking: s.aStay().ID, Side: s.side(), Reason: m.ReasonOther}
	}),
	draw((*scene).proposeChange).repeated(3),
	draw(func(s *scene) m.AnswerChange {
		return m.AnswerChange{Booking: s.stayThat(func(b weekStay) bool { return len(b.Changes) > 0 }).ID, Agree: s.chance(85)}
	}).repeated(3),
	draw(func(s *scene) m.MarkArrived {
		b := s.stayDue()
		return m.MarkArrived{Booking: b.ID, On: b.Dates.From}
	}).repeated(3),
	draw(func(s *scene) m.MarkNoShow { return m.MarkNoShow{Booking: s.stayDue().ID} }),
	draw(func(s *scene) m.MarkLeft {
		return m.MarkLeft{Booking: s.stayIn(m.StateArrived).ID, On: s.today(), Reason: m.ReasonOther}
	}),
	draw(func(s *scene) m.MoveBooking {
		from := s.stayIn(m.StateArrived)
		to := s.stayThat(func(b weekStay) bool {
			return b != from && b.State.Open() && slices.Contains(from.Guests(), b.Guests()[0])
		})
		return m.MoveBooking{Booking: from.ID, To: to.ID, On: s.today(), Finish: s.chance(50)}
	}).repeated(2),
	draw(func(s *scene) m.UndoArrival { return m.UndoArrival{Booking: s.stayIn(m.StateArrived).ID} }),
	draw(func(s *scene) m.UndoDeparture {
		return m.UndoDeparture{Booking: s.stayIn(m.StateEndedEarly, m.StateMoved, m.StateNoShow).ID}
	}).repeated(2),
	draw((*scene).correctBooking).repeated(4),
	draw(func(s *scene) m.NoteStay {
		landed := s.guestWho(func(g *weekGuest) bool { return g.Facts.At < s.now() })
		return m.NoteStay{Room: s.aRoom().ID, Arrivals: []m.ID{landed.ID}, Nights: m.Range{From: s.today() - 1, To: s.today()}}
	}),
	draw(func(s *scene) m.ImportStay { // see importStay for a current one
		g, long := s.guestWho(func(*weekGuest) bool { return true }), s.today()-1000
		return m.ImportStay{Guests: []m.StayGuest{{Arrival: g.ID}}, Traces: "none", Stay: m.StayImported{
			Org: g.Facts.Org, HostOrg: g.Facts.Org, Stay: g.ID, Group: "nurse", Nights: m.Range{From: long, To: long + 7}, Week: 7000,
		}}
	}),
	draw(func(s *scene) m.RemoveGuest {
		b := s.stayThat(func(b weekStay) bool { return len(b.Guests()) > 1 })
		return m.RemoveGuest{Booking: b.ID, Arrival: anyOf(s.week, b.Guests()...)}
	}),
	draw(func(s *scene) m.RestoreGuest {
		b := s.stayThat(func(b weekStay) bool { return len(b.GuestsLeft) > 0 })
		return m.RestoreGuest{Booking: b.ID, Arrival: anyOf(s.week, b.Facts.People...)}
	}),
	draw(func(s *scene) m.AddGuest {
		b := s.stayIn(m.StateConfirmed, m.StateArrived)
		return m.AddGuest{Booking: b.ID, Arrival: s.guestWho(func(g *weekGuest) bool { return g.Facts.Org == b.Facts.GuestOrg }).ID}
	}),
	draw(func(s *scene) m.KeepVolunteer { return m.KeepVolunteer{Pairing: s.aMatch(), Told: s.chance(30)} }),
	draw(func(s *scene) m.KeepRoom { return m.KeepRoom{Booking: s.aStay().ID} }),
	draw((*scene).newNote).repeated(2),
	draw(func(s *scene) diary.MarkDone { return diary.MarkDone{Note: s.aNote()} }),
	draw(func(s *scene) diary.PutOff { return diary.PutOff{Note: s.aNote(), Due: m.DateOf(s.clock.now) + 1} }),
	draw(func(s *scene) diary.HandOver { return diary.HandOver{Note: s.aNote(), Owner: s.coordinator.id} }),
	draw(func(s *scene) diary.Erase { return diary.Erase{Note: s.aNote()} }),
	draw(func(s *scene) m.EraseLetter {
		stay := s.aStay()
		s.by(s.coordinator)
		written, err := s.coordinator.store.Do(s.t.Context(), m.WriteLetter{About: stay.ID, Text: s.words()})
		if err != nil {
			s.impossible = true
			return m.EraseLetter{}
		}
		return m.EraseLetter{Letter: written.Refs[0]}
	}),
	draw(func(s *scene) m.WriteLetter {
		return m.WriteLetter{About: anyOf(s.week, s.aMatch, func() m.ID { return s.aStay().ID })(), Text: s.words()}
	}).repeated(2),
	draw(func(s *scene) m.ReadMessages { return m.ReadMessages{Booking: s.aStay().ID} }),
	draw(func(s *scene) m.RecordRightToRent {
		return m.RecordRightToRent{Booking: s.aStay().ID, On: s.today(), ByHost: true, Unlimited: true}
	}),
	draw(func(s *scene) m.MisfileRightToRent {
		stay := s.aStay().ID
		s.by(s.coordinator)
		_, err := s.coordinator.store.Do(s.t.Context(), m.RecordRightToRent{Booking: stay, ByHost: true, Adult: 1}) // few stays have a check
		s.impossible = s.impossible || err != nil
		return m.MisfileRightToRent{Booking: stay, Adult: 1}
	}),
	draw(func(s *scene) m.CountAdults { return m.CountAdults{Booking: s.aStay().ID, Adults: 2} }),
	draw(func(s *scene) payment.Set {
		if s.chance(35) {
			g := s.guestWho(func(g *weekGuest) bool { return isExpected(g) && len(s.staysOf(g)) == 0 })
			return payment.Set{Arrival: g.ID, Terms: m.PaymentTerms{Payer: m.PayerGuest}}
		}
		return payment.Set{Booking: s.aStay().ID, Terms: m.PaymentTerms{Payer: anyOf(s.week, m.PayerGuest, m.PayerTrust)}}
	}).repeated(3),
	draw(func(s *scene) m.RecordUnanswered {
		b := s.stayIn(m.StateRequested)
		return m.RecordUnanswered{Key: m.NoticeKey{Person: s.hostOf(b.room).id, Kind: m.TaskAnswerRequest, About: b.ID}}
	}),
}

var helpDraws = []commandDraw{
	draw((*scene).askVolunteer).repeated(2),
	draw((*scene).acceptDelayed),
	draw(func(s *scene) m.MakeOffer { return m.MakeOffer{Facts: s.offerOf(s.aMember())} }),
	draw(func(s *scene) m.ImportOffer {
		facts := s.offerOf(s.aMember())
		facts.Import = m.ImportKey(m.AggregateOffer, facts.Org, s.words())
		return m.ImportOffer{Facts: facts}
	}),
	draw(func(s *scene) m.ChangeOffer {
		o := s.anOffer()
		return m.ChangeOffer{Offer: o.ID, Facts: o.Facts, Note: new(s.words())}
	}),
	draw(func(s *scene) m.MoveOffer {
		return m.MoveOffer{Offer: s.anOffer().ID, To: anyOf(s.week, m.OfferOpen, m.OfferPaused)}
	}),
	draw(func(s *scene) m.HandOffer {
		return m.HandOffer{Offer: s.anOffer().ID, To: anyOf(s.week, s.computers()...).store.Device()}
	}),
	draw(func(s *scene) m.TakeOffer {
		if s.chance(50) {
			o := s.anOffer()
			s.by(s.leads[o.Facts.Org])
			return m.TakeOffer{Offer: o.ID}
		}
		defer s.by(s.coordinator)
		return m.TakeOffer{Offer: s.anOffer().ID, To: s.leads["RXX"].store.Device()}
	}),
	draw(func(s *scene) m.AnswerPairing {
		return m.AnswerPairing{Pairing: s.matchIn(m.PairingAsked).ID, Accept: s.chance(50)}
	}),
	draw(func(s *scene) m.TakeBackPairing {
		return m.TakeBackPairing{Pairing: s.matchIn(m.PairingAsked, m.PairingAccepted).ID, Reason: m.ReasonPlansChanged}
	}),
	draw(func(s *scene) m.FinishPairing {
		return m.FinishPairing{Pairing: s.aMatch(), To: anyOf(s.week, m.PairingDone, m.PairingEnded)}
	}),
	draw(func(s *scene) m.ReopenPairing { return m.ReopenPairing{Pairing: s.aMatch()} }),
	draw(func(s *scene) m.StillGo {
		p := s.matchIn(m.PairingAccepted)
		c := m.StillGo{Pairing: p.ID}
		if g := s.week.guest(p.Facts.Arrival); g != nil {
			c.Lands, c.Airport = g.Facts.At, g.Facts.Airport
		}
		return c
	}),
	draw(func(s *scene) m.ChooseSteps { return m.ChooseSteps{Short: anyOf(s.week, true, true, false)} }),
	draw(func(s *scene) m.SetMailDomains {
		return m.SetMailDomains{Domains: anyOf(s.week, "example.org", "example.org nhs.net", "")}
	}).repeated(3),
	draw(func(s *scene) m.LogContact { return m.LogContact{Pairing: s.aMatch()} }),
	draw(func(s *scene) waiting.Replace { return waiting.Replace{Pairing: s.aMatch()} }),
	draw(func(s *scene) m.GivePhone { return m.GivePhone{Pairing: s.aMatch(), Phone: s.phone()} }),
	draw(func(s *scene) m.StopHelping { return m.StopHelping{Pairing: s.aMatch()} }),
	draw(func(s *scene) m.NoteWishToMove { return m.NoteWishToMove{Pairing: s.aMatch()} }),
	draw(func(s *scene) m.DescribeVolunteer {
		return m.DescribeVolunteer{Person: s.aMember().id, Profile: m.VolunteerProfile{Limit: 4, Away: s.someNights()}}
	}),
	draw(func(s *scene) match.EditProfile {
		return match.EditProfile{Person: s.aMember().id, Edit: func(p *m.VolunteerProfile) { p.Limit = 3 }}
	}),
	draw(func(s *scene) match.AskInTurn {
		return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: s.aGuest().ID, Kind: s.helpKind()}, Note: s.words()}}}
	}).repeated(2),
	draw(func(s *scene) match.StopSearch {
		return match.StopSearch{Arrival: s.guestWho(func(g *weekGuest) bool { return len(g.HelpCalls) > 0 }).ID, Kind: s.helpKind()}
	}),
}

func (s *scene) newNote() diary.Add {
	return diary.Add{About: s.guestWho(func(*weekGuest) bool { return true }).ID, Text: s.words(), Due: m.DateOf(s.clock.now)}
}

func (s *scene) aNote() m.ID {
	add := s.newNote()
	s.by(s.coordinator)
	written, err := s.coordinator.store.Do(s.t.Context(), add)
	if err != nil {
		s.impossible = true
		return m.ID{}
	}
	return written.Began[0]
}
