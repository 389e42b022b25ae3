//go:build trials

// Package changetest_test tries every change to a host, home, room, volunteer or guest against every stage of a bed, a
// pickup and a buddy. It checks who hears of the change, that nothing else is cancelled, and what a new pack names.
package changetest_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// A row has one cell for each stage:
//
//	bed                                    | pickup             | buddy
//	requested accepted confirmed under way | requested accepted | requested accepted under way
//
// A cell says who must hear. A small letter means that they may, and anyone who is left out must not.
//
//	L  the guest's lead
//	H  the host or volunteer, who works at another trust
//	T  the lead at that trust
//	.  nobody
//	x  the arrangement ends; otherwise its state must not change
//	#  a new pack leaves the room or volunteer out; otherwise it names those that are agreed
//	P  the pack that was sent is marked as out of date
//	?  a new pack may name them or not
//	-  the change does not apply to this stage
//
// Write a row from what these people need, before you run it.
const (
	harmless = ". . . . | . . | . . ."
	// The member's own affairs are nothing to the guest's lead.
	ownAffair = "ht ht ht ht | ht ht | ht ht ht"
	// A request can wait for its answer, but the lead must know before she confirms.
	unsuitable = "l L L L | . . | . . ."
	unapproved = "Lht Lht Lht? Lht? | Lht Lht? | Lht Lht? Lht?"
	stopped    = "Lt Lt Lt# Lt# | Lt Lt# | Lt Lt# Lt#"
)

var memberChanges = []row{
	change("placements are stopped", stopped, stop),
	change("a lead reports the member", stopped, by(lead, func(s scene) safety.Report {
		return safety.Report{Person: s.member, Kind: safety.KindSafety, Text: "He shouted at her."}
	})),
	change("placements resume", harmless, stop, by(coordinator, func(s scene) safety.ResumePlacements {
		return safety.ResumePlacements{Subject: s.member, Note: "It was someone else."}
	})),
	change("a member with no computer is stopped", stopped, stop).in(imported),
	change("approval is withdrawn", unapproved, withdrawApproval),
	change("approval is renewed", harmless, approve(0)),
	change("approval is withdrawn and given again", harmless, withdrawApproval, approve(0)),
	change("a new check is required", unapproved, policy(func(p *safety.Policy) {
		p.Host |= safety.CheckDBS
		p.Volunteer |= safety.CheckDBS
		p.Driver |= safety.CheckDBS
	})),
	change("approval becomes optional", harmless, policy(func(p *safety.Policy) { p.Required = false })),
	change("the member changes trust and needs new checks", unapproved, roles("RA2", helps)),
	change("the member also becomes a lead", ownAffair, roles(hostTrust, helps|core.RoleLead)),
	change("the member is no longer a host", "Lht Lht Lht? Lht? | ht ht | ht ht ht", roles(hostTrust, core.RoleVolunteer)),
	change("the volunteer role goes, but any member may help", ownAffair, roles(hostTrust, core.RoleHost)),
	change("the member leaves", "Lht Lht Lht# Lht? | Lht Lht# | Lht Lht# Lht#", leave),
	change("a member with no computer leaves", "Lht Lht Lht# Lht? | Lht Lht# | Lht Lht# Lht#", leave).in(imported),
	change("the member's computer is lost", "lhT lht ht ht | lhT ht | lhT ht ht", loseComputer),
	change("a lost computer's calendars are taken over", "lht lht ht ht | lht ht | lht ht ht", loseComputer,
		by(coordinator, func(s scene) amend.TakeKept {
			return must(s.on[coordinator].KeptBy(s.T.Context(), s.on[host].Store.Device()))
		})),
	change("the member has a new number", ". . P L | . P | . P L",
		by(host, func(s scene) amend.SetContact { return amend.SetContact{Person: s.member, Phone: new("07700 900999")} })),
	change("a list gives the member a new number", ". . P L | . P | . P L", by(theirLead, func(s scene) imports.ImportPerson {
		return imports.ImportPerson{Person: s.member, Name: memberName, Org: hostTrust, Roles: helps, Phone: "07700 900999"}
	})).in(imported),
	change("the member's name is corrected", ". . P . | . P | . . .",
		by(host, func(scene) members.RenameMember { return members.RenameMember{Name: memberName + "-Jones"} })),
	change("the member's number is removed", ". . P L | . P | . P .",
		by(host, func(s scene) amend.SetContact { return amend.SetContact{Person: s.member, Phone: new("")} })),
	change("a duplicate record is merged", harmless, mergeDuplicate),
	change("a stopped duplicate is merged", stopped,
		by(coordinator, func(s scene) safety.StopPlacements { return safety.StopPlacements{Subject: s.duplicate} }), mergeDuplicate),
	change("a merge is undone", harmless, mergeDuplicate,
		by(coordinator, func(s scene) merge.Undo { return merge.Undo{Duplicate: s.duplicate} })),
}

var homeChanges = []row{
	change("the host moves house", "Lht Lht Lht? Lht? | ht ht | ht ht ht", by(host, func(s scene) rooms.GiveAddress {
		return rooms.GiveAddress{Home: s.home, Rooms: s.rooms(), Address: otherAddress}
	})),
	change("the home is given another address", "Lht Lht Lht? Lht? | ht ht | ht ht ht", by(host, func(s scene) rooms.ChangeHome {
		return rooms.ChangeHome{Home: s.home, LodgerLimit: lodgers, Address: otherAddress}
	})),
	change("a list gives another address", "Lht Lht Lht? Lht? | ht ht | ht ht ht",
		importRoom(func(c *imports.ImportRoom) { c.Address = otherAddress })).in(imported),
	change("the home takes more lodgers", harmless, lodgerLimit(lodgers+1)),
	change("the home takes only one lodger", "Lh Lh Lh lh | h h | h h h", lodgerLimit(1)),
	change("someone shares the income", harmless,
		by(host, func(s scene) rooms.ShareHome { return rooms.ShareHome{Home: s.home, Shared: true} })),
}

var roomChanges = []row{
	change("the room gains a desk", harmless, editRoom(func(f *core.RoomFacts) { f.Features |= core.Desk })),
	change("the room is no longer step-free", unsuitable, editRoom(func(f *core.RoomFacts) { f.Features &^= core.StepFree })),
	change("the journey to work takes 2 hours", unsuitable, eachRoom(host, func(s scene) rooms.StateCommute {
		return rooms.StateCommute{Room: s.listing, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 120}}
	})),
	change("the room becomes women-only", unsuitable, editRoom(func(f *core.RoomFacts) { f.Features |= core.WomenOnly })),
	change("the bathroom becomes shared", unsuitable, editRoom(func(f *core.RoomFacts) { f.Bathroom = core.BathroomShared })),
	change("the host wants shorter stays in future", "l . . . | . . | . . .", editRoom(func(f *core.RoomFacts) { f.MaxNights = 7 })),
	change("the host wants more notice in future", "l . . . | . . | . . .", editRoom(func(f *core.RoomFacts) { f.NoticeDays = 28 })),
	change("a list says that the room has steps", unsuitable,
		importRoom(func(c *imports.ImportRoom) { c.Facts.Features &^= core.StepFree })).in(imported),
	change("the rent rises for future guests", harmless,
		eachRoom(host, func(s scene) rooms.PriceRoom { return rooms.PriceRoom{Room: s.listing, Week: rent + 500} })),
	change("the cap falls below the rent", "lHt lHt Ht Ht | . . | . . .", by(coordinator, func(s scene) rooms.SetCap {
		lower := founding(s.today()).Cap
		lower.Percent, lower.From = 30, s.today()
		return lower
	})),
	change("the host declares a main home", harmless, eachRoom(host, func(s scene) rooms.ChangeRoom {
		return rooms.ChangeRoom{Room: s.listing, Facts: s.roomFacts(), Declared: &core.Declaration{Premises: core.MainHome, Consents: true}}
	})),
	change("instant booking is turned on", "- . . . | . . | . . .", eachRoom(host, func(s scene) rooms.SetInstantRules {
		return rooms.SetInstantRules{Room: s.listing, RoomRules: core.RoomRules{On: true}}
	})),
	change("the listing is paused", "l l . . | . . | . . .", moveRoom(host, core.RoomPaused)),
	change("the listing is retired", "Lht Lht Lht Lht | . . | . . .", moveRoom(host, core.RoomRetired)),
	change("the listing is suspended", "Lht Lht Lht# Lht# | . . | . . .", moveRoom(coordinator, core.RoomSuspended)),
	change("a suspension is lifted", harmless, moveRoom(coordinator, core.RoomSuspended), moveRoom(coordinator, core.RoomLive)),
	change("the listing is confirmed", harmless,
		eachRoom(host, func(s scene) rooms.ReconfirmRoom { return rooms.ReconfirmRoom{Room: s.listing} })),
	change("requested nights are blocked", "Lh - - - | . . | . . .", block(12)),
	change("later nights are blocked", harmless, block(100)),
	change("later nights are opened", harmless, block(100),
		eachRoom(host, func(s scene) rooms.OpenDates { return rooms.OpenDates{Room: s.listing, Ranges: s.days(100, 102)} })),
	change("the calendar is handed over", "t . . . | . . | . . .", eachRoom(host, func(s scene) rooms.HandKeeper {
		return rooms.HandKeeper{Room: s.listing, To: s.on[theirLead].Store.Device()}
	})),
	change("the calendar is taken over", "ht h h h | . . | . . .", eachRoom(coordinator, func(s scene) rooms.TakeKeeper {
		return rooms.TakeKeeper{Room: s.listing, To: s.on[theirLead].Store.Device()}
	})),
	change("the room belongs to someone unapproved", "Lht Lht Lht? Lht? | t t | t t t",
		eachRoom(theirLead, func(s scene) rooms.NameOwner { return rooms.NameOwner{Room: s.listing, Person: s.duplicate} })).in(imported),
	// A host's own home has a limit on lodgers, which starts at the number who are booked. Its address is passed on
	// again, so the lead may be asked to resend the pack.
	change("the host claims their imported rooms", "Lht ht lht ht | ht ht | ht ht ht",
		by(host, func(s scene) offering.Claim { return offering.Claim{Room: s.listing} })).in(unclaimed),
}

var volunteerChanges = []row{
	change("the offer gains a language", harmless, editOffer(func(_ scene, f *core.OfferFacts) { f.Languages = []string{"ml"} })),
	change("the driver changes airport", ". . . . | Lh Lh? | - - -",
		editOffer(func(_ scene, f *core.OfferFacts) { f.Airports = []string{"LGW"} })),
	change("the driver changes days", ". . . . | Lh Lh? | - - -", editOffer(func(_ scene, f *core.OfferFacts) { f.Days = 1 })),
	change("the offer ends before the landing", ". . . . | Lh Lh? | Lh Lh? lh",
		editOffer(func(s scene, f *core.OfferFacts) { f.Until = s.today() + 2 })),
	change("a list changes the driver's airport", ". . . . | Lht Lht? | - - -", eachOffer(theirLead, func(s scene) imports.ImportOffer {
		facts := s.offerFacts()
		facts.Airports = []string{"LGW"}
		return imports.ImportOffer{Offer: s.listing, Facts: facts}
	})).in(imported),
	change("the offer is paused", ". . . . | l . | l . .", moveOffer(core.OfferPaused)),
	change("the offer is closed", ". . . . | Lh Lh? | Lh Lh? lh", moveOffer(core.OfferClosed)),
	change("the offer is confirmed", harmless, moveOffer(core.OfferOpen)),
	change("the volunteer is away for the landing", ". l L . | Lh Lh? | lh lh .", by(host, func(s scene) volunteers.DescribeVolunteer {
		return volunteers.DescribeVolunteer{Person: s.member, Profile: volunteers.VolunteerProfile{Away: s.days(5, 15)}}
	})),
	change("the volunteer is away for a month", ". . . . | . . | Lh Lh Lh", by(host, func(s scene) match.EditProfile {
		return match.EditProfile{Person: s.member, Edit: func(p *volunteers.VolunteerProfile) { p.Away = s.days(20, 50) }}
	})),
	change("the volunteer is away much later", harmless, by(host, func(s scene) match.EditProfile {
		return match.EditProfile{Person: s.member, Edit: func(p *volunteers.VolunteerProfile) { p.Away = s.days(150, 155) }}
	})),
	change("the volunteer lowers their limit", "ht ht ht ht | lht ht | lht ht ht", by(host, func(s scene) match.EditProfile {
		return match.EditProfile{Person: s.member, Edit: func(p *volunteers.VolunteerProfile) { p.Limit = 1 }}
	})),
	change("the offer is handed over", ". . . . | t . | t . .", eachOffer(host, func(s scene) volunteers.HandOffer {
		return volunteers.HandOffer{Offer: s.listing, To: s.on[theirLead].Store.Device()}
	})),
	change("the offer is taken over", ". . . . | ht h | ht h h", eachOffer(coordinator, func(s scene) volunteers.TakeOffer {
		return volunteers.TakeOffer{Offer: s.listing, To: s.on[theirLead].Store.Device()}
	})),
	change("the volunteer stops helping", "- - - - | - Lx# | - Lx# Lx#",
		eachGuest(host, func(s scene) volunteers.StopHelping { return volunteers.StopHelping{Pairing: s.agreement} })),
}

var guestChanges = []row{
	change("the flight is 2 days earlier", "Lh Lh LHP - | Lh lHP? | lh lh -",
		editGuest(func(f *core.ArrivalFacts) { f.At -= 2 * day }), rebookTaxis),
	change("the flight is 2 days later", "Lh Lh LHP - | Lh lHP? | lh lh -",
		editGuest(func(f *core.ArrivalFacts) { f.At += 2 * day }), rebookTaxis),
	change("the flight is 3 hours later", "h h HP - | Lh LHP? | l l -",
		editGuest(func(f *core.ArrivalFacts) { f.At += day / 8 }), rebookTaxis),
	change("the flight is 3 hours later, and the member has no computer", "h h HP - | Lh LHP? | l l -",
		editGuest(func(f *core.ArrivalFacts) { f.At += day / 8 }), rebookTaxis).in(imported),
	change("the guest lands at another terminal", "h h hP - | h hP | h hP -", editPersonal(func(p *core.Personal) { p.Terminal = "5" })),
	change("the flight goes to another airport", "lh lh lhP - | Lh LHP? | l l -",
		editGuest(func(f *core.ArrivalFacts) { f.Airport = "MAN" }), rebookTaxis),
	change("a list delays the flight", "Lh Lh LHP - | Lh lHP? | lh lh -", eachGuest(lead, func(s scene) imports.ImportArrival {
		facts := s.guestFacts()
		facts.At += 2 * day
		return imports.ImportArrival{Arrival: s.guest, Facts: facts, Personal: s.personal()}
	}), rebookTaxis).in(imported),
	change("the guest needs a home with no pets", "lh Lh Lh Lh | . . | . . .", editGuest(func(f *core.ArrivalFacts) { f.Needs |= core.NeedNoPets })),
	change("the guest brings a family", "Lh Lh Lh Lh | Lh Lh? | . . .",
		editGuest(func(f *core.ArrivalFacts) { f.Needs |= core.NeedCouple | core.NeedChildren })),
	change("the guest has fewer needs", "h h h h | . . | . . .", editGuest(func(f *core.ArrivalFacts) { f.Needs = core.NeedStepFree })),
	change("the guest has a new number", "h h H H | h H | h H H", editPersonal(func(p *core.Personal) { p.Phone = "07700 900888" })).in(imported),
	change("the guest's name is corrected", "lh lh lHP H | lh lHP | lh lHP H",
		editPersonal(func(p *core.Personal) { p.Family += "-Cruz" })).in(imported),
	change("the guest has a new flight number", "- - - - | - - | l l .", editPersonal(func(p *core.Personal) { p.Flight = "VS202" })).in(imported),
	change("the guest has a new reference", harmless, editPersonal(func(p *core.Personal) { p.Reference = "N204" })),
	change("a host without Settle has a guest with a new reference", harmless,
		editPersonal(func(p *core.Personal) { p.Reference = "N204" })).in(imported),
	change("the guest is not coming", "hx Hx Hx? - | hx Hx? | hx Hx? -", eachGuest(lead, func(s scene) arrivals.CloseArrival {
		open := &arrivals.Agreed{Pairings: []core.ID{s.agreement}}
		if s.agreement.IsZero() {
			open = nil
		} else if s.isBed() {
			open = &arrivals.Agreed{Bookings: []core.ID{s.agreement}}
		}
		return arrivals.CloseArrival{Arrival: s.guest, Reason: core.ReasonArrivalCancelled, Open: open}
	})),
	change("the guest resigns", "- - - L? | - - | - - -",
		eachGuest(lead, func(s scene) arrivals.RecordLeaving { return arrivals.RecordLeaving{Arrival: s.guest} })),
	change("the guest has a home to go to afterwards", "- - l l | - - | - - -",
		eachGuest(lead, func(s scene) arrivals.RecordOwnHome { return arrivals.RecordOwnHome{Arrival: s.guest} })),
	change("the record is closed with nothing cancelled", "Lh Lh Lh? - | Lh Lh? | Lh Lh? Lh?", closeRecord),
	change("the record is reopened", ". . . - | . . | . . .", closeRecord,
		eachGuest(lead, func(s scene) guests.ReopenArrival { return guests.ReopenArrival{Arrival: s.guest} })),
	change("the guest is erased", "Lh Lh Lh? - | Lh Lh? | Lh Lh? Lh?", closeRecord,
		eachGuest(lead, func(s scene) amend.EraseSubject { return amend.EraseSubject{Subject: s.guest} })),
	change("the guest's duplicate is merged", harmless, eachGuest(lead, func(s scene) amend.SamePerson {
		twin := s.do(lead, arrivals.RecordArrival{Facts: s.guestFacts(), Personal: s.personal()})
		return amend.SamePerson{Arrival: s.guest, Other: twin}
	})),
	change("the guest moves to the host's trust", "lhT lhT lhT? lhT? | lhT lhT? | lhT lhT? lhT?",
		eachGuest(coordinator, func(s scene) arrivals.MoveArrival { return arrivals.MoveArrival{Arrival: s.guest, Org: hostTrust} })),
	change("a hotel or taxi is arranged as well", "l L L? L? | L L? | - - -", arrangeTwice),
	change("that hotel or taxi is removed", ". . . . | . . | - - -", arrangeTwice,
		eachGuest(lead, func(s scene) arrivals.Unarrange { return arrivals.Unarrange{Arrival: s.guest, Gap: s.need()} })),
	change("the guest finds a home before the stay ends", "- - Lh Lh | - - | - - -", eachGuest(lead, func(s scene) arrivals.PlanNextHome {
		return arrivals.PlanNextHome{Arrival: s.guest, Home: core.NextHome{State: core.HomeFound, From: s.today() + 15}}
	})),
	change("the member becomes the guest's pastoral contact", "lh lh lh lh | lh lh | lh lh lh", eachGuest(lead, func(s scene) arrivals.NameTeam {
		return arrivals.NameTeam{Arrival: s.guest, Role: core.TeamPastoral, Person: s.member}
	})),
	change("the guest is reported", "l l l l | l l | l l l", eachGuest(coordinator, func(s scene) safety.Report {
		return safety.Report{Person: s.guest, Kind: safety.KindSafety, Text: "She threatened a neighbour."}
	})),
	change("the guest does not feel safe", stopped, by(lead, func(s scene) safety.Answers {
		stay := s.stages[3]
		return safety.Answers{Booking: stay.agreement, From: core.SideGuest, Guest: stay.guest, Safe: core.WishNo}
	})),
}

var expiries = []row{
	change("approval expires", "LhT LhT LhT? LhT? | LhT LhT? | LhT LhT? LhT?", withdrawApproval, approve(-730)).overnight(),
	change("the gas check expires", "lHt LHt LHt LHt | . . | . . .", eachRoom(host, func(s scene) rooms.ChangeRoom {
		checks := s.safetyChecks()
		checks.NoGas, checks.Gas = false, s.today()-365
		return rooms.ChangeRoom{Room: s.listing, Facts: s.roomFacts(), Safety: &checks}
	})).overnight(),
	change("the listing lapses, but recent answers keep a room or offer open", "lHt t t t | lt t | lt t t").in(lapsing).overnight(),
	change("permission ends, but no new check is due for a year", "- - - lh | - - | - - -", eachGuest(host, func(s scene) bookings.RecordRightToRent {
		return bookings.RecordRightToRent{Booking: s.agreement, ByHost: true, Adult: 1, Until: s.today()}
	})).overnight(),
	change("nobody answers or confirms in time", "Lhtx Lhtx - - | Lhtx - | Lhtx - -", wait(8)),
	change("the landing passes with no news", "- - Lh - | - lH? | - - -", wait(13)),
	change("the last night comes with no next home", "- - - Lh | - - | - - -", wait(nights-4)),
}

// noRow lists the other commands, by the reason.
var noRow = map[string]string{
	"it adds something that no arrangement relies on yet": `arrivals.RecordArrival arrivals.RecordColleague rooms.AddHome
		rooms.ListRoom volunteers.MakeOffer members.InvitePerson imports.AddAwaitedHost imports.AddAwaitedVolunteer offering.Offer
		offering.Send listroom.newRoom listroom.addHost reply.SupportRequest imports.AddVolunteer match.NoteHelper match.AddHelper`,
	"it acts on a booking itself, which TestBusyWeeks covers": `bookings.RequestBooking storetest.despiteStop bookings.AcceptBooking
		bookings.ConfirmBooking bookings.DraftBooking bookings.CallHosts bookings.StopCalls bookings.AdvanceCalls
		bookings.WithdrawBooking bookings.DeclineBooking bookings.ReleaseBooking bookings.CancelBooking bookings.ProposeChange
		bookings.AnswerChange bookings.MarkArrived bookings.MarkNoShow bookings.MarkLeft bookings.MoveBooking bookings.UndoArrival
		bookings.undoNotedStay imports.pastStay
		bookings.UndoDeparture bookings.NoteStay imports.ImportStay bookings.RemoveGuest bookings.RestoreGuest bookings.AddGuest
		bookings.KeepRoom bookings.CountAdults bookings.AcceptExpired bookings.BookOwnRoom bookings.CorrectBooking payment.Set
		safety.RecordChoice probable.Stayed probable.Never bookings.BookByPhone bookings.BookCurrentStay bookings.MisfileRightToRent`,
	"it acts on a match itself, which TestBusyWeeks covers": `match.ConfirmHelper volunteers.AskVolunteer volunteers.AcceptPairing
		volunteers.AnswerPairing volunteers.TakeBackPairing volunteers.FinishPairing volunteers.ReopenPairing volunteers.StillGo
		volunteers.KeepVolunteer volunteers.GivePhone match.AskInTurn match.StopSearch match.Advance waiting.Replace
		matching.afterMatch`,
	"it is a message, a note or a photo": `arrivals.RecordMessage arrivals.FollowUpMessage arrivals.RecordAnswers arrivals.SetOwnColumns
		safety.FollowUpHost safety.FollowUpGuest safety.MisfileAnswers arrivals.TickStep arrivals.RecordNoAnswer bookings.WriteLetter
		members.SealLetter volunteers.LogContact volunteers.NoteWishToMove bookings.RecordUnanswered bookings.RecordNotices
		rooms.AddPhoto waiting.Want waiting.Withdraw rooms.RemovePhoto reply.saveMessage members.EraseLetter diary.Add diary.MarkDone
		diary.PutOff diary.HandOver diary.Erase giveaway.Remove`,
	"it follows up an incident, and neither stops nor resumes placements": `safety.AddNote safety.TakeIncident safety.CloseIncident
		safety.ReopenIncident`,
	"it closes one incident, and reports another as safety.Report does": "safety.CorrectIncident",
	"it is about who can read something, or has read it": `arrivals.PassOnJourney arrivals.ShareConfidences bookings.ReadMessages
		safety.ShareIncident accesslog.MarkRead accesslog.Export intake.laterAnswers reimport.PaidMonthsGiven payment.List`,
	"it records a payment, and changes no stay":        "payment.markPaid payment.markPayee payment.paidOutside payment.takenBack payment.MarkNet",
	"it is refused while a guest relies on the person": "amend.ErasePerson",
	"it is part of a command that has a row": `command.Batch rooms.ClaimRoom safety.guarded safety.CarryChecks safety.ReturnChecks
		safety.CarryVisit merge.decided leaver.nameSuccessor leaver.passPledge rooms.SayIfMoved`,
	"it writes what commands with a row write": `demo.changeDays listroom.changeInHome intake.noted intake.watched intake.saveRoom reimport.Undo
		imports.TakeBack rooms.undoDates region.moveToArea merge.KeepListing match.RemoveColleague arrivals.SetFirstWorkingDay
		rooms.RecordMove`,
	"it writes nothing of its own": `demo.failed command.Preview intake.memberLists intake.inspection markettest.looking
		markettest.deciding arrivals.RefuseExpired payment.CheckAndExport payment.ViewBooking`,
	"it is about an organisation or a region": `amend.SetRetention members.NameGuardian speakup.Details members.RecordOrganisation
		pack.SetWords arrivals.SetJourney arrivals.ChooseSteps members.SetMailDomains payment.SetDefault progress.SaveAnswers
		progress.SaveFigures progress.MakePledge progress.ChangePledge directory.Save directory.TakeBack directory.EraseHistory
		region.SetArea region.AddEmployer region.ConfirmAreas nights.FixBlocks region.SaveWorkplace rentcap.Proposal rentcap.Shortfall
		rentcap.CapHomesOnly`,
	"it is about the network": `members.NameNode members.WithdrawInvitation members.ChooseInvitee amend.WriteAgain members.PlaceNode
		sqlite.noteCall sqlite.findings safety.ConfirmComputers computer.RenewRecovery computer.AnswerRenewal`,
}
