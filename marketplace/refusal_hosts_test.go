package marketplace_test

import (
	"slices"
	"time"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// listing is a draft of a room like the host's, in no home.
func (s *refusal) listing(edit func(*m.RoomFacts)) m.ListRoom {
	c := m.ListRoom{Facts: s.Room(s.room).Facts, Words: m.RoomWords{Title: "Garden room"}, Week: 9000, Safety: *s.newChecks().Safety}
	c.Facts.Home, c.Facts.Host, c.Facts.HostOrg = m.ID{}, m.ID{}, ""
	edit(&c.Facts)
	return c
}

func (s *refusal) unclaimed() m.ID {
	return s.Founder.Do(s.listing(func(f *m.RoomFacts) { f.Import = [16]byte{1} })).Began[0]
}

func (s *refusal) photo(n byte) m.AddPhoto {
	return m.AddPhoto{Room: s.room, Photo: m.BlobID{n}, Width: 8, Height: 8, Size: 8}
}

var roomRefusals = refusals{
	"add your own home": func(s *refusal) {
		s.no(s.driver, m.AddHome{OfOrganisation: true, LodgerLimit: 1, Address: "2 Mill Lane"}).by(s.lead)
	},
	"can change this home": func(s *refusal) {
		s.no(s.driver, m.ChangeHome{Home: s.Room(s.room).Facts.Home, LodgerLimit: 1, Address: "1 Mill Lane"}).by(s.host, s.hostsLead())
	},
	"Enter the address again": func(s *refusal) {
		home := s.Room(s.room).Facts.Home
		s.no(s.hostsLead(), m.ChangeHome{Home: home, LodgerLimit: 1}).may(s.who, m.ChangeHome{Home: home, LodgerLimit: 1, Address: "2 Mill Lane"})
	},
	"A move can only be recorded": func(s *refusal) {
		s.no(s.driver, m.RecordMove{Room: s.room}).by(s.host, s.hostsLead())
	},
	"Save it as a move": func(s *refusal) {
		move := m.GiveAddress{Home: s.Room(s.room).Facts.Home, Address: "9 Oak Road"}
		s.no(s.host, m.SayIfMoved{Command: move}).may(s.host, m.SayIfMoved{Command: move, Moved: true})
	},
	"Ask them to transfer the calendar": func(s *refusal) {
		lead := s.hostsLead()
		s.no(lead, m.HandKeeper{Room: s.room, To: lead.ID}).may(s.Founder, m.TakeKeeper{Room: s.room}).by(s.host)
	},
	"Transfer the calendar to": func(s *refusal) {
		s.no(s.host, m.HandKeeper{Room: s.room, To: s.lead.ID})
		s.may(s.host, m.HandKeeper{Room: s.room, To: s.host.Second().ID}).may(s.host, m.HandKeeper{Room: s.room, To: s.hostsLead().ID})
	},
	"(who manages access) can take over this": func(s *refusal) { s.no(s.lead, m.TakeKeeper{Room: s.room}).by(s.Founder) },
	"already manages this room’s calendar":    func(s *refusal) { s.no(s.host, m.HandKeeper{Room: s.room, To: s.host.ID}).final() },
	"end that booking first": func(s *refusal) {
		s.no(s.host, m.BlockDates{Room: s.room, Ranges: []m.Range{s.dates}}).do(s.host, m.CancelBooking{Booking: s.booking}).again()
	},
	"No rent cap applies": func(s *refusal) {
		c := s.listing(func(*m.RoomFacts) {})
		s.World = markettest.NewWorldWith(s.t, markettest.Options{Founding: func(f *m.Founding) { f.Cap.From += 30 }})
		s.no(s.Founder, c).do(s.Founder, s.capOf(90)).again()
	},
	"is no rent cap": func(s *refusal) {
		s.no(s.host, s.listing(func(f *m.RoomFacts) { f.Area = "Dover" })).do(s.Founder, s.capOf(90, m.CapArea{Area: "Dover", Average: 13000})).again()
	},
	"of £117.71 or less": func(s *refusal) {
		s.no(s.host, m.PriceRoom{Room: s.room, Week: 20000}).may(s.host, m.PriceRoom{Room: s.room, Week: 11771})
	},
	"restore the missing areas": func(s *refusal) {
		whole := s.capOf(90, m.CapArea{Area: "Dover", Average: 13000})
		whole.Areas[0].Average = 10000 // the rent is now too high for the area that the room leaves
		cut := whole
		cut.Areas = cut.Areas[1:]
		s.do(s.Founder, cut).no(s.host, s.changing(func(f *m.RoomFacts) { f.Area = "Dover" }))
		s.do(s.Founder, whole).again()
	},
	"Pause the listing first": func(s *refusal) {
		s.no(s.host, s.changing(func(f *m.RoomFacts) { f.Guards = 0 })).do(s.host, m.MoveRoom{Room: s.room, To: m.RoomPaused}).again()
	},
	"Enter the title and description": func(s *refusal) {
		c := s.changing(func(f *m.RoomFacts) { f.GapDays = 1 })
		s.host.Write(m.Draft{Subject: s.room, Fact: &m.RoomChanged{Facts: c.Facts}})
		s.no(s.host, c)
		c.Words = &m.RoomWords{Title: "Garden room"}
		s.may(s.host, c)
	},
	"can record a room’s travel time to work": func(s *refusal) {
		s.no(s.host, m.StateCommute{Room: s.unclaimed(), Commute: m.Commute{Site: "RA201", By: "none"}}).by(s.lead)
	},
	"workplace that this travel time is for": func(s *refusal) {
		s.no(s.host, m.StateCommute{Room: s.room, Commute: m.Commute{Site: "LHR", By: "none"}}).
			may(s.host, m.StateCommute{Room: s.room, Commute: m.Commute{Site: "RA201", By: "none"}})
	},
	"how many minutes it takes": func(s *refusal) {
		s.no(s.host, m.StateCommute{Room: s.room, Commute: m.Commute{Site: "RA201", By: "bus"}}).
			may(s.host, m.StateCommute{Room: s.room, Commute: m.Commute{Site: "RA201", By: "bus", Minutes: 20}})
	},
	"has not claimed this room yet": func(s *refusal) { s.no(s.host, m.ReconfirmRoom{Room: s.unclaimed()}).by(s.Founder) },
	"Only the host can change this room": func(s *refusal) {
		s.no(s.lead, m.ReconfirmRoom{Room: s.room}).may(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).by(s.host)
	},
	"Only the host can block these dates": func(s *refusal) {
		away := m.BlockDates{Room: s.room, Ranges: []m.Range{s.Stay(200, 7)}}
		s.no(s.Founder, away).may(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).by(s.host)
	},
	"can offer the room again for them": func(s *refusal) {
		s.do(s.Founder, m.RevokeDevice{Device: s.host.ID})
		s.no(s.lead, m.ReconfirmRoom{Room: s.room})
		s.may(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended})
	},
	"make the room available again": func(s *refusal) {
		s.AdvanceTo(s.Today() + 320)
		s.no(s.host, m.ReconfirmRoom{Room: s.room}).do(s.host, s.newChecks()).may(s.lead, s.request(5, 7))
	},
	"Set a rent before you publish": func(s *refusal) {
		s.draftRoom()
		s.no(s.host, m.MoveRoom{Room: s.room, To: m.RoomLive}).do(s.host, m.PriceRoom{Room: s.room, Week: 9000}).again()
	},
	"until its host has been added": func(s *refusal) {
		s.Later()
		c := s.listing(func(f *m.RoomFacts) {
			f.Import, f.Pending = m.AwaitedRoomKey(m.SubjectOf(s.Founder.View().Next(0))), true
		})
		c.Contact = m.RoomContact{HostName: "Una Marsh", Phone: "07700 900321"}
		s.room = s.Founder.Do(c).Began[0]
		s.no(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomLive}).do(s.Founder, m.AddAwaitedHost{Room: s.room})
		s.may(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomPaused})
	},
	"First add these details": func(s *refusal) {
		s.room = s.host.Room(func(l *m.ListRoom) { l.Live, l.Safety = false, m.RoomSafety{} })
		s.no(s.host, m.MoveRoom{Room: s.room, To: m.RoomLive}).do(s.host, s.newChecks()).again()
	},
	"Add the home first": func(s *refusal) {
		c := s.listing(func(*m.RoomFacts) {})
		c.Live = true
		c.Facts.Home = s.no(s.host, c).host.Home()
		s.may(s.host, c)
	},
	"can list that organisation’s rooms": func(s *refusal) {
		s.no(s.driver, s.listing(func(f *m.RoomFacts) { f.Supply = m.SupplyTrust })).by(s.lead, s.Founder)
	},
	"Only the host can offer": func(s *refusal) { s.no(s.lead, s.listing(func(f *m.RoomFacts) { f.Host = s.host.Person })).by(s.host) },
	"do not have the host role yet": func(s *refusal) {
		s.no(s.driver, s.listing(func(*m.RoomFacts) {})).do(s.Founder, m.ChangeRoles{Person: s.driver.Person, Org: "RXX", Roles: m.RoleHost}).again()
	},
	"own organisation, Surrey and Sussex Healthcare NHS Trust": func(s *refusal) {
		s.no(s.host, s.listing(func(f *m.RoomFacts) { f.HostOrg = "RXX" })).may(s.host, s.listing(func(f *m.RoomFacts) { f.HostOrg = "RTP" }))
	},
	"belongs to someone else": func(s *refusal) {
		s.no(s.host, s.listing(func(f *m.RoomFacts) { f.Home = s.Founder.Home() })).may(s.host, s.listing(func(f *m.RoomFacts) { f.Home = s.host.Home() }))
	},
	"can suspend a listing":    func(s *refusal) { s.no(s.host, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).by(s.Founder) },
	"status is already “Live”": func(s *refusal) { s.no(s.host, m.MoveRoom{Room: s.room, To: m.RoomLive}).final() },
	"cannot stop offering the": func(s *refusal) { s.no(s.host, m.MoveRoom{Room: s.room, To: m.RoomRetired}).way() },
	"already has a host": func(s *refusal) {
		s.no(s.Join("Jo Marsh", "RTP", m.RoleHost), m.ClaimRoom{Room: s.room})
		s.do(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).may(s.who, s.listing(func(*m.RoomFacts) {}))
	},
	"has no host": func(s *refusal) {
		s.no(s.host, m.ClaimRoom{Room: s.lead.Do(s.listing(func(f *m.RoomFacts) { f.Supply = m.SupplyTrust })).Began[0]}).final()
	},
	"Only staff at Royal Surrey NHS Foundation Trust": func(s *refusal) { s.no(s.host, m.ClaimRoom{Room: s.unclaimed()}).by(s.Founder) },
	"photo has already been added":                    func(s *refusal) { s.do(s.host, s.photo(1)).no(s.host, s.photo(1)).final() },
	"Remove one first": func(s *refusal) {
		for n := range byte(m.MaxPhotos) {
			s.do(s.host, s.photo(n+1))
		}
		s.no(s.host, s.photo(99)).do(s.host, m.RemovePhoto{Room: s.room, Photo: m.BlobID{1}}).again()
	},
}

// question asks the driver for the second newcomer, who lands on a Monday, so many days after the landing.
func (s *refusal) question(days int) m.AskVolunteer {
	return m.AskVolunteer{Offer: s.offer, Arrival: s.other, At: s.Arrival(s.other).Facts.At + m.Instant(days*86400)}
}

func (s *refusal) yes() m.AnswerPairing {
	return m.AnswerPairing{Pairing: s.lead.Ask(s.offer, s.lead.Arrival()), Accept: true}
}

func (s *refusal) offering(edit func(*m.OfferFacts)) m.ChangeOffer {
	facts := s.Offer(s.offer).Facts
	edit(&facts)
	return m.ChangeOffer{Offer: s.offer, Facts: facts}
}

func (s *refusal) offers(edit func(*m.OfferFacts)) *refusal { return s.do(s.driver, s.offering(edit)) }

func (s *refusal) anotherVolunteer() *refusal {
	c := s.command.(m.AskVolunteer)
	c.Offer = s.Founder.Offer(func(o *m.MakeOffer) { o.Facts.Kind = s.Offer(s.offer).Facts.Kind })
	return s.may(s.who, c)
}

func (s *refusal) asBuddy() { s.offer = s.driver.Offer(buddy(1)) }

func (s *refusal) overbooked() {
	first, second := s.yes(), s.yes()
	s.do(s.driver, first).no(s.driver, second).may(s.driver, m.AnswerPairing{Pairing: second.Pairing}).offers(func(f *m.OfferFacts) { f.Capacity = 2 }).again()
}

func (s *refusal) reimported(edit func(*m.OfferFacts)) {
	c := m.ImportOffer{Facts: s.Offer(s.offer).Facts}
	c.Facts.Import = [16]byte{1}
	s.do(s.lead, c)
	edit(&c.Facts)
	s.no(s.lead, c)
	c.Facts.Import = [16]byte{2}
	s.may(s.lead, c)
}

var welcomeRefusals = refusals{
	"an offer for yourself":       func(s *refusal) { s.no(s.host, m.MakeOffer{Facts: s.Offer(s.offer).Facts}).by(s.lead, s.driver) },
	"Use that computer to change": func(s *refusal) { s.no(s.lead, s.offering(func(f *m.OfferFacts) { f.Capacity = 2 })).by(s.driver) },
	"can change this offer":       func(s *refusal) { s.no(s.host, m.MoveOffer{Offer: s.offer}).by(s.driver, s.lead) },
	"last day to a future date": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Until = s.Today() - 1 })
		s.no(s.driver, m.MoveOffer{Offer: s.offer}).offers(func(f *m.OfferFacts) { f.Until += 9 }).again()
	},
	"another type of help": func(s *refusal) { s.reimported(func(f *m.OfferFacts) { f.Kind = m.OfferBuddy }) },
	"someone else's offer": func(s *refusal) { s.reimported(func(f *m.OfferFacts) { f.Volunteer = s.lead.Person }) },
	"Ask them to transfer the offer": func(s *refusal) {
		s.no(s.lead, m.HandOffer{Offer: s.offer, To: s.lead.ID}).may(s.Founder, m.TakeOffer{Offer: s.offer}).by(s.driver)
	},
	"Transfer the offer to": func(s *refusal) {
		s.no(s.driver, m.HandOffer{Offer: s.offer, To: s.host.ID}).may(s.driver, m.HandOffer{Offer: s.offer, To: s.lead.ID})
	},
	"You cannot take over this": func(s *refusal) {
		s.do(s.Founder, m.TakeKeeper{Room: s.room})
		s.no(s.lead, m.TakeKeeper{Room: s.room}).by(s.Join("Dee Cover", s.Room(s.room).Facts.HostOrg, m.RoleLead))
	},
	"volunteer no longer uses Settle": func(s *refusal) {
		s.do(s.Founder, m.RevokeDevice{Device: s.driver.ID, Reason: m.ReasonLeft}).no(s.lead, s.question(0)).anotherVolunteer()
	},
	"as many people as they can": func(s *refusal) { s.asBuddy(); s.do(s.driver, s.yes()).no(s.lead, s.question(0)).anotherVolunteer() },
	"offer is paused": func(s *refusal) {
		s.do(s.driver, m.MoveOffer{Offer: s.offer, To: m.OfferPaused}).no(s.lead, s.question(0)).anotherVolunteer()
	},
	"answer or withdraw the request": func(s *refusal) { s.do(s.lead, s.question(0)).no(s.lead, s.question(0)).way().again() },
	"Choose a time in the future":    func(s *refusal) { s.no(s.lead, s.question(-40)).may(s.lead, s.question(0)) },
	"another volunteer or time": func(s *refusal) {
		s.do(s.driver, s.yes()).no(s.lead, s.question(0)).anotherVolunteer().may(s.lead, s.question(1))
	},
	"Choose a later date": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.From = s.Today() + 36 }).no(s.lead, s.question(0)).anotherVolunteer().may(s.lead, s.question(1))
	},
	"Choose an earlier date": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Until = s.Today() + 34 }).no(s.lead, s.question(0)).anotherVolunteer().may(s.lead, s.question(-1))
	},
	"not available on Mondays": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Days = 2 }).no(s.lead, s.question(0)).anotherVolunteer().may(s.lead, s.question(1))
	},
	"pickups from LGW": func(s *refusal) {
		s.offers(func(f *m.OfferFacts) { f.Airports = []string{"LGW"} }).no(s.lead, s.question(0)).anotherVolunteer()
	},
	"can answer this request": func(s *refusal) { s.no(s.host, m.AnswerPairing{Pairing: s.yes().Pairing}).by(s.driver, s.lead) },
	"This request expired on": func(s *refusal) { yes := s.yes(); s.Advance(96 * time.Hour); s.no(s.driver, yes).final() },
	"answered or withdrawn":   func(s *refusal) { s.no(s.driver, m.AnswerPairing{Pairing: s.pairing}).way() },
	"to this computer first":  func(s *refusal) { s.no(s.driver.Second(), s.yes()).way().again() },
	"on that computer. If that computer is lost": func(s *refusal) {
		s.no(s.lead, s.yes()).do(s.Founder, m.TakeOffer{Offer: s.offer, To: s.lead.ID}).again()
	},
	"Settle will check": func(s *refusal) {
		laptop, yes := s.driver.Second(), s.yes()
		s.driver.Offline()
		s.do(s.driver, yes).do(s.Founder, m.TakeOffer{Offer: s.offer, To: laptop.ID})
		laptop.Offline()
		s.driver.Online()
		s.no(s.driver, yes)
		laptop.Online()
		s.holds(s.Pairing(yes.Pairing).State == m.PairingAccepted)
	},
	"missing some earlier answers": func(s *refusal) {
		laptop, yes := s.driver.Second(), s.yes()
		s.driver.Offline()
		last := s.driver.Do(m.MoveOffer{Offer: s.offer}).Refs[0]
		s.Founder.Write(m.Draft{Subject: s.offer, Fact: &m.OfferTaken{To: laptop.ID, Ends: s.Offer(s.offer).Kept.Opened, Last: last}})
		s.no(laptop, yes).driver.Online()
		s.again()
	},
	"your offer allows (1 at a time)": (*refusal).overbooked,
	"Change your offer or":            func(s *refusal) { s.asBuddy(); s.overbooked() },
	"match has already ended":         func(s *refusal) { c := m.TakeBackPairing{Pairing: s.pairing}; s.do(s.lead, c).no(s.lead, c).final() },
	"only end a match":                func(s *refusal) { s.no(s.lead, m.FinishPairing{Pairing: s.yes().Pairing, To: m.PairingDone}).way() },
	"as done instead": func(s *refusal) {
		s.no(s.driver, m.LogContact{Pairing: s.pairing}).may(s.driver, m.FinishPairing{Pairing: s.pairing, To: m.PairingDone})
	},
	"cannot record that you were in touch": func(s *refusal) { s.asBuddy(); s.no(s.driver, m.LogContact{Pairing: s.yes().Pairing}).way().again() },
	"can change this request":              func(s *refusal) { s.no(s.host, m.TakeBackPairing{Pairing: s.pairing}).by(s.driver, s.lead) },
	"end the match and send": func(s *refusal) {
		s.asBuddy()
		p := s.lead.Ask(s.offer, s.other)
		s.do(s.driver, m.AnswerPairing{Pairing: p, Accept: true})
		s.driver.Write(slices.Repeat([]m.Draft{{Subject: s.offer, Fact: &m.ContactLogged{Pairing: p, On: s.Today()}}}, 2000)...)
		s.no(s.driver, m.LogContact{Pairing: p}).do(s.driver, m.FinishPairing{Pairing: p, To: m.PairingEnded}).may(s.lead, s.question(0))
	},
}
