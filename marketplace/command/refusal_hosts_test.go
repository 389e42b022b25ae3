package command_test

import (
	"slices"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// listing is a draft of a room like the host's, in no home.
func listing(s *fixture.Refusal, edit func(*core.RoomFacts)) rooms.ListRoom {
	c := rooms.ListRoom{Facts: s.Room(s.RoomID).Facts, Words: rooms.RoomWords{Title: "Garden room"}, Week: 9000, Safety: *newChecks(s).Safety}
	c.Facts.Home, c.Facts.Host, c.Facts.HostOrg = core.ID{}, core.ID{}, ""
	edit(&c.Facts)
	return c
}

func unclaimed(s *fixture.Refusal) core.ID {
	return s.Founder.Do(listing(s, func(f *core.RoomFacts) { f.Import = [16]byte{1} })).Began[0]
}

func photo(s *fixture.Refusal, n byte) rooms.AddPhoto {
	return rooms.AddPhoto{Room: s.RoomID, Photo: core.BlobID{n}, Width: 8, Height: 8, Size: 8}
}

var roomRefusals = refusals{
	"add your own home": func(s *fixture.Refusal) {
		s.No(s.Driver, rooms.AddHome{OfOrganisation: true, LodgerLimit: 1, Address: "2 Mill Lane"}).By(s.Lead)
	},
	"can change this home": func(s *fixture.Refusal) {
		s.No(s.Driver, rooms.ChangeHome{Home: s.Room(s.RoomID).Facts.Home, LodgerLimit: 1, Address: "1 Mill Lane"}).By(s.Host, s.HostsLead())
	},
	"Enter the address again": func(s *fixture.Refusal) {
		home := s.Room(s.RoomID).Facts.Home
		s.No(s.HostsLead(), rooms.ChangeHome{Home: home, LodgerLimit: 1}).May(s.Who, rooms.ChangeHome{Home: home, LodgerLimit: 1, Address: "2 Mill Lane"})
	},
	"A move can only be recorded": func(s *fixture.Refusal) {
		s.No(s.Driver, rooms.RecordMove{Room: s.RoomID}).By(s.Host, s.HostsLead())
	},
	"Save it as a move": func(s *fixture.Refusal) {
		move := rooms.GiveAddress{Home: s.Room(s.RoomID).Facts.Home, Address: "9 Oak Road"}
		s.No(s.Host, rooms.SayIfMoved{Command: move}).May(s.Host, rooms.SayIfMoved{Command: move, Moved: true})
	},
	"Ask them to transfer the calendar": func(s *fixture.Refusal) {
		lead := s.HostsLead()
		s.No(lead, rooms.HandKeeper{Room: s.RoomID, To: lead.ID}).May(s.Founder, rooms.TakeKeeper{Room: s.RoomID}).By(s.Host)
	},
	"Transfer the calendar to": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.HandKeeper{Room: s.RoomID, To: s.Lead.ID})
		s.May(s.Host, rooms.HandKeeper{Room: s.RoomID, To: s.Host.Second().ID}).May(s.Host, rooms.HandKeeper{Room: s.RoomID, To: s.HostsLead().ID})
	},
	"(who manages access) can take over this": func(s *fixture.Refusal) { s.No(s.Lead, rooms.TakeKeeper{Room: s.RoomID}).By(s.Founder) },
	"already manages this room’s calendar":    func(s *fixture.Refusal) { s.No(s.Host, rooms.HandKeeper{Room: s.RoomID, To: s.Host.ID}).Final() },
	"end that booking first": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.BlockDates{Room: s.RoomID, Ranges: []core.Range{s.Dates}}).Do(s.Host, bookings.CancelBooking{Booking: s.BookingID}).Again()
	},
	"No rent cap applies": func(s *fixture.Refusal) {
		c := listing(s, func(*core.RoomFacts) {})
		s.World = markettest.NewWorldWith(s.T, markettest.Options{Founding: func(f *rooms.SystemFounding) { f.Cap.From += 30 }})
		s.No(s.Founder, c).Do(s.Founder, capOf(s, 90)).Again()
	},
	"is no rent cap": func(s *fixture.Refusal) {
		s.No(s.Host, listing(s, func(f *core.RoomFacts) { f.Area = "Dover" })).Do(s.Founder, capOf(s, 90, core.CapArea{Area: "Dover", Average: 13000})).Again()
	},
	"of £117.71 or less": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 20000}).May(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 11771})
	},
	"restore the missing areas": func(s *fixture.Refusal) {
		whole := capOf(s, 90, core.CapArea{Area: "Dover", Average: 13000})
		whole.Areas[0].Average = 10000 // the rent is now too high for the area that the room leaves
		cut := whole
		cut.Areas = cut.Areas[1:]
		s.Do(s.Founder, cut).No(s.Host, changing(s, func(f *core.RoomFacts) { f.Area = "Dover" }))
		s.Do(s.Founder, whole).Again()
	},
	"Pause the listing first": func(s *fixture.Refusal) {
		s.No(s.Host, changing(s, func(f *core.RoomFacts) { f.Guards = 0 })).Do(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomPaused}).Again()
	},
	"Enter the title and description": func(s *fixture.Refusal) {
		c := changing(s, func(f *core.RoomFacts) { f.GapDays = 1 })
		s.Host.Write(core.Draft{Subject: s.RoomID, Fact: &core.RoomChanged{Facts: c.Facts}})
		s.No(s.Host, c)
		c.Words = &rooms.RoomWords{Title: "Garden room"}
		s.May(s.Host, c)
	},
	"can record a room’s travel time to work": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.StateCommute{Room: unclaimed(s), Commute: core.Commute{Site: "RA201", By: "none"}}).By(s.Lead)
	},
	"workplace that this travel time is for": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.StateCommute{Room: s.RoomID, Commute: core.Commute{Site: "LHR", By: "none"}}).
			May(s.Host, rooms.StateCommute{Room: s.RoomID, Commute: core.Commute{Site: "RA201", By: "none"}})
	},
	"how many minutes it takes": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.StateCommute{Room: s.RoomID, Commute: core.Commute{Site: "RA201", By: "bus"}}).
			May(s.Host, rooms.StateCommute{Room: s.RoomID, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 20}})
	},
	"has not claimed this room yet": func(s *fixture.Refusal) { s.No(s.Host, rooms.ReconfirmRoom{Room: unclaimed(s)}).By(s.Founder) },
	"Only the host can change this room": func(s *fixture.Refusal) {
		s.No(s.Lead, rooms.ReconfirmRoom{Room: s.RoomID}).May(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).By(s.Host)
	},
	"only they can block dates": func(s *fixture.Refusal) {
		s.Do(s.Host, fixture.AnswerOwnRequests)
		away := rooms.BlockDates{Room: s.RoomID, Ranges: []core.Range{s.Stay(200, 7)}}
		s.No(s.Founder, away).May(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).By(s.Host)
	},
	"only they can make them available": func(s *fixture.Refusal) {
		away := []core.Range{s.Stay(200, 7)}
		s.Do(s.Host, rooms.BlockDates{Room: s.RoomID, Ranges: away})
		s.No(s.Founder, rooms.OpenDates{Room: s.RoomID, Ranges: away}).By(s.Host)
	},
	"can offer the room again for them": func(s *fixture.Refusal) {
		s.Do(s.Founder, members.RevokeDevice{Device: s.Host.ID})
		s.No(s.Lead, rooms.ReconfirmRoom{Room: s.RoomID})
		s.May(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended})
	},
	"make the room available again": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Today() + 320)
		s.No(s.Host, rooms.ReconfirmRoom{Room: s.RoomID}).Do(s.Host, newChecks(s)).May(s.Lead, s.Request(5, 7))
	},
	"Set a rent before you publish": func(s *fixture.Refusal) {
		draftRoom(s)
		s.No(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomLive}).Do(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 9000}).Again()
	},
	"until its host has been added": func(s *fixture.Refusal) {
		s.Later()
		c := listing(s, func(f *core.RoomFacts) {
			f.Import, f.Pending = core.AwaitedRoomKey(core.SubjectOf(s.Founder.View().Next(0))), true
		})
		c.Contact = rooms.RoomContact{HostName: "Una Marsh", Phone: "07700 900321"}
		s.RoomID = s.Founder.Do(c).Began[0]
		s.No(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomLive}).Do(s.Founder, imports.AddAwaitedHost{Room: s.RoomID})
		s.May(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomPaused})
	},
	"First add these details": func(s *fixture.Refusal) {
		s.RoomID = s.Host.Room(func(l *rooms.ListRoom) { l.Live, l.Safety = false, rooms.RoomSafety{} })
		s.No(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomLive}).Do(s.Host, newChecks(s)).Again()
	},
	"Add the home first": func(s *fixture.Refusal) {
		c := listing(s, func(*core.RoomFacts) {})
		c.Live = true
		c.Facts.Home = s.No(s.Host, c).Host.Home()
		s.May(s.Host, c)
	},
	"can list that organisation’s rooms": func(s *fixture.Refusal) {
		s.No(s.Driver, listing(s, func(f *core.RoomFacts) { f.Supply = core.SupplyTrust })).By(s.Lead, s.Founder)
	},
	"Only the host can offer": func(s *fixture.Refusal) {
		s.No(s.Lead, listing(s, func(f *core.RoomFacts) { f.Host = s.Host.Person })).By(s.Host)
	},
	"do not have the host role yet": func(s *fixture.Refusal) {
		s.No(s.Driver, listing(s, func(*core.RoomFacts) {})).Do(s.Founder, members.ChangeRoles{Person: s.Driver.Person, Org: "RXX", Roles: core.RoleHost}).Again()
	},
	"own organisation, Surrey and Sussex Healthcare NHS Trust": func(s *fixture.Refusal) {
		s.No(s.Host, listing(s, func(f *core.RoomFacts) { f.HostOrg = "RXX" })).May(s.Host, listing(s, func(f *core.RoomFacts) { f.HostOrg = "RTP" }))
	},
	"belongs to someone else": func(s *fixture.Refusal) {
		s.No(s.Host, listing(s, func(f *core.RoomFacts) { f.Home = s.Founder.Home() })).May(s.Host, listing(s, func(f *core.RoomFacts) { f.Home = s.Host.Home() }))
	},
	"can suspend a listing": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).By(s.Founder)
	},
	"status is already “Live”": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomLive}).Final()
	},
	"Nobody can request this room, because": func(s *fixture.Refusal) {
		s.Do(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomRetired})
		s.No(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomPaused}).Final()
	},
	"already has a host": func(s *fixture.Refusal) {
		s.No(s.Join("Jo Marsh", "RTP", core.RoleHost), rooms.ClaimRoom{Room: s.RoomID})
		s.Do(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).May(s.Who, listing(s, func(*core.RoomFacts) {}))
	},
	"has no host": func(s *fixture.Refusal) {
		s.No(s.Host, rooms.ClaimRoom{Room: s.Lead.Do(listing(s, func(f *core.RoomFacts) { f.Supply = core.SupplyTrust })).Began[0]}).Final()
	},
	"is not in your name": func(s *fixture.Refusal) {
		room, jo := unclaimed(s), s.Join("Jo Marsh", "RA2", core.RoleHost)
		s.No(jo, rooms.ClaimRoom{Room: room})
		s.Do(s.Founder, rooms.NameOwner{Room: room, Person: jo.Person}).Again()
	},
	"Only staff at Royal Surrey NHS Foundation Trust": func(s *fixture.Refusal) {
		room, jo := unclaimed(s), s.Join("Jo Marsh", "RA2", core.RoleHost)
		s.Do(s.Founder, rooms.NameOwner{Room: room, Person: jo.Person})
		s.Do(s.Founder, members.ChangeRoles{Person: jo.Person, Org: "RTP", Roles: core.RoleHost}).No(jo, rooms.ClaimRoom{Room: room})
		s.Do(s.Founder, members.ChangeRoles{Person: jo.Person, Org: "RA2", Roles: core.RoleHost}).Again()
	},
	"photo has already been added": func(s *fixture.Refusal) { s.Do(s.Host, photo(s, 1)).No(s.Host, photo(s, 1)).Final() },
	"Remove one first": func(s *fixture.Refusal) {
		for n := range byte(core.MaxPhotos) {
			s.Do(s.Host, photo(s, n+1))
		}
		s.No(s.Host, photo(s, 99)).Do(s.Host, rooms.RemovePhoto{Room: s.RoomID, Photo: core.BlobID{1}}).Again()
	},
}

func yes(s *fixture.Refusal) volunteers.AnswerPairing {
	return volunteers.AnswerPairing{Pairing: s.Lead.Ask(s.OfferID, s.Lead.Arrival()), Accept: true}
}

func anotherVolunteer(s *fixture.Refusal) *fixture.Refusal {
	c := s.Command.(volunteers.AskVolunteer)
	c.Offer = s.Founder.Offer(func(o *volunteers.MakeOffer) { o.Facts.Kind = s.Offer(s.OfferID).Facts.Kind })
	return s.May(s.Who, c)
}

func asBuddy(s *fixture.Refusal) { s.OfferID = s.Driver.Offer(fixture.AsBuddy(1)) }

func overbooked(s *fixture.Refusal) {
	first, second := yes(s), yes(s)
	s.Do(s.Driver, first).No(s.Driver, second).May(s.Driver, volunteers.AnswerPairing{Pairing: second.Pairing}).Offers(func(f *core.OfferFacts) { f.Capacity = 2 }).Again()
}

func reimported(s *fixture.Refusal, edit func(*core.OfferFacts)) {
	c := imports.ImportOffer{Facts: s.Offer(s.OfferID).Facts}
	c.Facts.Import = [16]byte{1}
	s.Do(s.Lead, c)
	edit(&c.Facts)
	s.No(s.Lead, c)
	c.Facts.Import = [16]byte{2}
	s.May(s.Lead, c)
}

var welcomeRefusals = refusals{
	"an offer for yourself": func(s *fixture.Refusal) {
		s.No(s.Host, volunteers.MakeOffer{Facts: s.Offer(s.OfferID).Facts}).By(s.Lead, s.Driver)
	},
	"Use that computer to change": func(s *fixture.Refusal) {
		s.No(s.Lead, s.Offering(func(f *core.OfferFacts) { f.Capacity = 2 })).By(s.Driver)
	},
	"can change this offer": func(s *fixture.Refusal) { s.No(s.Host, volunteers.MoveOffer{Offer: s.OfferID}).By(s.Driver, s.Lead) },
	"last day to a future date": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Until = s.Today() - 1 })
		s.No(s.Driver, volunteers.MoveOffer{Offer: s.OfferID}).Offers(func(f *core.OfferFacts) { f.Until += 9 }).Again()
	},
	"another type of help": func(s *fixture.Refusal) { reimported(s, func(f *core.OfferFacts) { f.Kind = core.OfferBuddy }) },
	"someone else's offer": func(s *fixture.Refusal) { reimported(s, func(f *core.OfferFacts) { f.Volunteer = s.Lead.Person }) },
	"Ask them to transfer the offer": func(s *fixture.Refusal) {
		s.No(s.Lead, volunteers.HandOffer{Offer: s.OfferID, To: s.Lead.ID}).May(s.Founder, volunteers.TakeOffer{Offer: s.OfferID}).By(s.Driver)
	},
	"Transfer the offer to": func(s *fixture.Refusal) {
		other := s.Join("Tom Other", s.Room(s.RoomID).Facts.HostOrg, core.RoleLead)
		s.No(s.Driver, volunteers.HandOffer{Offer: s.OfferID, To: other.ID}).May(s.Driver, volunteers.HandOffer{Offer: s.OfferID, To: s.Lead.ID})
	},
	"only holds its owner’s records": func(s *fixture.Refusal) {
		s.No(s.Driver, volunteers.HandOffer{Offer: s.OfferID, To: s.Host.ID}).May(s.Driver, volunteers.HandOffer{Offer: s.OfferID, To: s.Lead.ID})
	},
	"You cannot take over this": func(s *fixture.Refusal) {
		s.Do(s.Founder, rooms.TakeKeeper{Room: s.RoomID})
		s.No(s.Lead, rooms.TakeKeeper{Room: s.RoomID}).By(s.Join("Dee Cover", s.Room(s.RoomID).Facts.HostOrg, core.RoleLead))
	},
	"volunteer no longer uses Settle": func(s *fixture.Refusal) {
		anotherVolunteer(s.Do(s.Founder, members.RevokeDevice{Device: s.Driver.ID, Reason: core.ReasonLeft}).No(s.Lead, s.Question(0)))
	},
	"as many people as they can": func(s *fixture.Refusal) {
		asBuddy(s)
		anotherVolunteer(s.Do(s.Driver, yes(s)).No(s.Lead, s.Question(0)))
	},
	"offer is paused": func(s *fixture.Refusal) {
		anotherVolunteer(s.Do(s.Driver, volunteers.MoveOffer{Offer: s.OfferID, To: core.OfferPaused}).No(s.Lead, s.Question(0)))
	},
	"answer or withdraw the request": func(s *fixture.Refusal) { way(s.Do(s.Lead, s.Question(0)).No(s.Lead, s.Question(0))).Again() },
	"Choose a time in the future":    func(s *fixture.Refusal) { s.No(s.Lead, s.Question(-40)).May(s.Lead, s.Question(0)) },
	"another volunteer or time": func(s *fixture.Refusal) {
		anotherVolunteer(s.Do(s.Driver, yes(s)).No(s.Lead, s.Question(0))).May(s.Lead, s.Question(1))
	},
	"Choose a later date": func(s *fixture.Refusal) {
		anotherVolunteer(s.Offers(func(f *core.OfferFacts) { f.From = s.Today() + 36 }).No(s.Lead, s.Question(0))).May(s.Lead, s.Question(1))
	},
	"Choose an earlier date": func(s *fixture.Refusal) {
		anotherVolunteer(s.Offers(func(f *core.OfferFacts) { f.Until = s.Today() + 34 }).No(s.Lead, s.Question(0))).May(s.Lead, s.Question(-1))
	},
	"not available on Mondays": func(s *fixture.Refusal) {
		anotherVolunteer(s.Offers(func(f *core.OfferFacts) { f.Days = 2 }).No(s.Lead, s.Question(0))).May(s.Lead, s.Question(1))
	},
	"pickups from LGW": func(s *fixture.Refusal) {
		anotherVolunteer(s.Offers(func(f *core.OfferFacts) { f.Airports = []string{"LGW"} }).No(s.Lead, s.Question(0)))
	},
	"can answer this request": func(s *fixture.Refusal) {
		s.No(s.Host, volunteers.AnswerPairing{Pairing: yes(s).Pairing}).By(s.Driver, s.Lead)
	},
	"This request expired on": func(s *fixture.Refusal) { yes := yes(s); s.Advance(96 * time.Hour); s.No(s.Driver, yes).Final() },
	"answered or withdrawn":   func(s *fixture.Refusal) { way(s.No(s.Driver, volunteers.AnswerPairing{Pairing: s.PairingID})) },
	"to this computer first":  func(s *fixture.Refusal) { way(s.No(s.Driver.Second(), yes(s))).Again() },
	"on that computer. If that computer is lost": func(s *fixture.Refusal) {
		s.No(s.Lead, yes(s)).Do(s.Founder, volunteers.TakeOffer{Offer: s.OfferID, To: s.Lead.ID}).Again()
	},
	"Settle will check": func(s *fixture.Refusal) {
		laptop, yes := s.Driver.Second(), yes(s)
		s.Driver.Offline()
		s.Do(s.Driver, yes).Do(s.Founder, volunteers.TakeOffer{Offer: s.OfferID, To: laptop.ID})
		laptop.Offline()
		s.Driver.Online()
		s.No(s.Driver, yes)
		laptop.Online()
		holds(s, s.Pairing(yes.Pairing).State == core.PairingAccepted)
	},
	"missing some earlier answers": func(s *fixture.Refusal) {
		laptop, yes := s.Driver.Second(), yes(s)
		s.Driver.Offline()
		last := s.Driver.Do(volunteers.MoveOffer{Offer: s.OfferID}).Refs[0]
		s.Founder.Write(core.Draft{Subject: s.OfferID, Fact: &core.OfferTaken{To: laptop.ID, Ends: s.Offer(s.OfferID).Kept.Opened, Last: last}})
		s.No(laptop, yes).Driver.Online()
		s.Again()
	},
	"your offer allows (1 at a time)": overbooked,
	"Change your offer or":            func(s *fixture.Refusal) { asBuddy(s); overbooked(s) },
	"match has already ended": func(s *fixture.Refusal) {
		c := volunteers.TakeBackPairing{Pairing: s.PairingID}
		s.Do(s.Lead, c).No(s.Lead, c).Final()
	},
	"only end a match": func(s *fixture.Refusal) {
		way(s.No(s.Lead, volunteers.FinishPairing{Pairing: yes(s).Pairing, To: core.PairingDone}))
	},
	"as done instead": func(s *fixture.Refusal) {
		s.No(s.Driver, volunteers.LogContact{Pairing: s.PairingID}).May(s.Driver, volunteers.FinishPairing{Pairing: s.PairingID, To: core.PairingDone})
	},
	"cannot record that you were in touch": func(s *fixture.Refusal) {
		asBuddy(s)
		way(s.No(s.Driver, volunteers.LogContact{Pairing: yes(s).Pairing})).Again()
	},
	"can change this request": func(s *fixture.Refusal) {
		s.No(s.Host, volunteers.TakeBackPairing{Pairing: s.PairingID}).By(s.Driver, s.Lead)
	},
	"end the match and send": func(s *fixture.Refusal) {
		asBuddy(s)
		p := s.Lead.Ask(s.OfferID, s.OtherArrival)
		s.Do(s.Driver, volunteers.AnswerPairing{Pairing: p, Accept: true})
		s.Driver.Write(slices.Repeat([]core.Draft{{Subject: s.OfferID, Fact: &core.ContactLogged{Pairing: p, On: s.Today()}}}, 2000)...)
		s.No(s.Driver, volunteers.LogContact{Pairing: p}).Do(s.Driver, volunteers.FinishPairing{Pairing: p, To: core.PairingEnded}).May(s.Lead, s.Question(0))
	},
}

func limitOf(people int) volunteers.DescribeVolunteer {
	return volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Limit: people}}
}

var volunteerRefusals = refusals{
	"is full at that time": func(s *fixture.Refusal) {
		guide := s.Join("Joan Field", "RA2", core.RoleVolunteer)
		tour := guide.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 1}}).Began[0]
		ask := volunteers.AskVolunteer{Offer: tour, Arrival: s.Lead.Arrival(), At: core.InstantOf(s.Now().AddDate(0, 0, 60))}
		s.Do(guide, volunteers.AnswerPairing{Pairing: s.Lead.Do(ask).Began[0], Accept: true})
		ask.Arrival = s.OtherArrival
		s.No(s.Lead, ask)
		ask.At = core.InstantOf(s.Now().AddDate(0, 0, 61))
		s.May(s.Lead, ask)
	},
	"is away on": func(s *fixture.Refusal) {
		away := volunteers.VolunteerProfile{Away: []core.Range{s.Stay(35, 1)}}
		anotherVolunteer(s.Do(s.Driver, volunteers.DescribeVolunteer{Profile: away}).No(s.Lead, s.Question(0)))
	},
	"is 1. Increase your limit": func(s *fixture.Refusal) {
		asBuddy(s)
		yes := yes(s)
		s.Do(s.Driver, limitOf(1)).No(s.Driver, yes).Do(s.Driver, limitOf(2)).Again()
	},
	"can change these details": func(s *fixture.Refusal) {
		s.No(s.Host, volunteers.DescribeVolunteer{Person: s.Driver.Person}).By(s.Driver, s.Lead)
	},
	"already accepted this request": func(s *fixture.Refusal) {
		second := s.Host.Offer()
		need := match.Need{Arrival: s.OtherArrival, Kind: core.OfferPickup}
		late := s.Lead.Do(match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []core.ID{s.OfferID, second}}}}).Began[1]
		s.AdvanceTo(s.Today() + 7)
		s.Lead.TakeTurns()
		s.Do(s.Host, volunteers.AcceptPairing{Pairing: s.Offer(second).Pairings[0].ID}).No(s.Driver, volunteers.AcceptPairing{Pairing: late}).Final()
	},
	"the landing time is not known": func(s *fixture.Refusal) {
		guest := s.Lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.At = core.LandingOn(s.Dates.From) })
		evening := s.Arrival(guest).Facts
		evening.At += 8 * 3600
		s.No(s.Lead, volunteers.AskVolunteer{Offer: s.OfferID, Arrival: guest}).Do(s.Lead, arrivals.ChangeArrival{Arrival: guest, Facts: evening}).Again()
	},
	"someone else at about": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		gatwick := s.Lead.Ask(s.OfferID, s.Lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Airport = "LGW" }))
		s.Do(s.Driver, yes(s)).No(s.Driver, volunteers.AcceptPairing{Pairing: gatwick}).May(s.Driver, volunteers.AnswerPairing{Pairing: gatwick})
	},
	"The new time clashes": func(s *fixture.Refusal) {
		s.Offers(func(f *core.OfferFacts) { f.Airports, f.Capacity = nil, 4 })
		guest := s.Lead.Arrival()
		pickup, moved := s.Lead.Ask(s.OfferID, guest), s.Arrival(guest).Facts
		moved.Airport = "LGW"
		s.Do(s.Driver, yes(s)).Do(s.Driver, volunteers.AcceptPairing{Pairing: pickup}).Do(s.Lead, arrivals.ChangeArrival{Arrival: guest, Facts: moved})
		s.No(s.Driver, volunteers.StillGo{Pairing: pickup, Lands: moved.At, Airport: "LGW"}).May(s.Driver, volunteers.StopHelping{Pairing: pickup})
	},
	"someone you are supporting": func(s *fixture.Refusal) {
		asBuddy(s)
		yes := yes(s)
		s.No(s.Driver, volunteers.NoteWishToMove{Pairing: yes.Pairing}).Do(s.Driver, yes).Again()
	},
	"your colleague’s details have been erased": func(s *fixture.Refusal) {
		asBuddy(s)
		guest := s.Lead.Arrival()
		pairing := s.Lead.Ask(s.OfferID, guest)
		s.Do(s.Driver, volunteers.AnswerPairing{Pairing: pairing, Accept: true}).Do(s.Lead, amend.EraseSubject{Subject: guest})
		s.No(s.Driver, volunteers.NoteWishToMove{Pairing: pairing})
		holds(s, s.Arrival(guest).Lead() == s.Lead.Person)
	},
	"also your colleague’s host": func(s *fixture.Refusal) {
		asBuddy(s)
		guest := s.Founder.Arrival()
		s.Founder.Booked(s.Founder, s.Founder.Room(), guest, s.Stay(35, 28))
		pairing := s.Founder.Ask(s.OfferID, guest)
		s.Do(s.Driver, volunteers.AcceptPairing{Pairing: pairing}).No(s.Driver, volunteers.NoteWishToMove{Pairing: pairing}).Join("Mair Jones", "RA2", core.RoleLead)
		s.Again()
	},
}
