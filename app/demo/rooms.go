package demo

import (
	"math"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// demoRoom is a room of the demo system.
type demoRoom struct {
	listed   core.RoomFacts // as last listed
	key      string
	host     string // whose home it is; empty: not claimed yet, or an organisation's own
	org      string
	supply   core.Supply
	outcode  string
	share    int // the rent in per cent of the area's average
	draft    bool
	title    string
	about    string
	bed      core.Bed
	bath     core.Bathroom
	features core.Features
	look     string // which photo of a bedroom

	id   core.ID
	home core.ID
}

// demoHost is a host of the demo system. Only the founder and [shownHost] have a computer.
type demoHost struct {
	name, org, address string
	adults, children   int
	languages          []string
	rules, door        string
	lodgers            int
	shared             bool // of the income: half the Rent a Room limit
}

const (
	basics  = core.Wifi | core.Kitchen | core.Washer | core.Linen | core.Heating
	quiet   = basics | core.Lock | core.Desk | core.NoSmoking
	private = core.BathroomPrivate
	common  = core.BathroomShared
	double  = core.BedDouble
	single  = core.BedSingle
	twin    = core.BedTwin

	university = core.SupplyUniversity
	trustOwned = core.SupplyTrust
)

// residences is the organisation that offers the demo's student rooms.
const residences = "RESGU"

func demoHosts() []demoHost {
	return []demoHost{
		{founderName, "RA2", "14 Larkspur Rise, Guildford", 2, 0, []string{"en", "cy"}, "Please take your shoes off " +
			"before going upstairs. Visitors are welcome until 10pm.", "Go through the side gate to the blue door. " +
			"The doorbell is stiff, so press it hard.", 2, true},
		{"Joan Whitfield", "RA2", "3 Tannery Walk, Guildford", 1, 0, []string{"en", "fr"}, "No smoking, please. Keep the noise down after 11pm.", "The key safe is by the back door. I’ll text you the code.", 2, false},
		{"Daniel Osei", "RA2", "Flat 6, Orchard Place, Guildford", 2, 1, []string{"en", "ak"}, "We cook a lot and " +
			"are happy to share. Please label your shelf.", "Ring the bell for " +
			"flat 6, then take the lift to the second floor.", 1, false},
		{"Ruth Hanley", "RTP", "27 Colliers Lane, Redhill", 2, 2, []string{"en"}, "The children are in bed by 8pm. No pets, please.", "Come to the front " +
			"door. The porch light comes on automatically.", 2, false},
		{"Imran Siddiqui", "RTK", "9 Ferry Row, Chertsey", 2, 1, []string{"en", "ur", "pa"}, "We keep a halal " +
			"kitchen. Please do not bring alcohol into the house.", "Look for the white gate. You can park on the left.", 1, true},
		{"Beth Carver", "RTK", "41 Crouch Oak Lane, Addlestone", 1, 0, []string{"en", "de"}, "I have 2 cats. " +
			"Please be quiet during the day if anyone is sleeping after a night shift.", "It’s the blue door next to the bakery.", 2, false},
		{"Lucy Amankwah", "RXX", "18 Gravel Hill, Leatherhead", 2, 0, []string{"en", "ak", "ee"}, "You’re welcome to " +
			"join us for Sunday lunch. Please finish in the bathroom by 7am.", "Ring the top bell, and mind the step.", 1, false},
		{
			"Hazel Trent", "RTK", "6 Holloway Mews, Chertsey", 2, 0,
			[]string{"en"},
			"Please lock the back door at night.",
			"It’s the last house on the left.", 1, false,
		},
		{"Carol Deakin", "RA2", "2 Weyside, Godalming", 1, 0, []string{"en"}, "This is a women-only home, and the kitchen is vegetarian.", "Number 2 is the cottage behind number 4.", 2, false},
	}
}

// briefHosts each have one room, with a short listing.
func briefHosts() []demoHost {
	host := func(name, org, address string) demoHost {
		return demoHost{name: name, org: org, address: address, adults: 2, languages: []string{"en"}, door: "Ring the front doorbell.", lodgers: 1}
	}
	return []demoHost{
		host("Fiona Garland", "RA2", "8 Kingpost Close, Burpham"),
		host("Martin Ellery", "RA2", "22 Priors Croft, Old Woking"),
		host("Paula Denton", "RTP", "31 Meadow Walk, Horley"),
		host("Anita Desai", "RTP", "12 Signal Terrace, Redhill"),
		host("Gillian Frost", "RTP", "4 Windmill Cottages, Reigate"),
		host("Teresa Quinn", "RXX", "17 Mill Pond Way, Leatherhead"),
		host("Janet Okoro", "RXX", "9 Paddock Rise, Epsom"),
	}
}

func demoRooms() []demoRoom {
	return []demoRoom{
		{key: "attic", host: founderName, org: "RA2", outcode: "GU1", share: 88, title: "Sunny attic room, ten minutes' walk to the hospital bus", about: "A large attic room " +
			"with a desk by the window. You’ll have your own shelf in the fridge. Buses to Royal Surrey run every 10 minutes.", bed: double, bath: common, features: quiet | core.BusNearby | core.Storage, look: "1a"},
		{key: "lark", host: founderName, org: "RA2", outcode: "GU1", share: 80, title: "Small room with a view of the garden", about: "A quiet single room " +
			"at the back of the house. You’re welcome to use the garden too.", bed: single, bath: common, features: basics | core.Garden | core.Lock, look: "2a"},
		{key: "sewing", host: founderName, org: "RA2", outcode: "GU1", share: 82, draft: true, title: "Small back bedroom", about: "This room is not ready yet.", bed: single, bath: common, features: basics, look: "5a"},
		{key: "tannery", host: "Joan Whitfield", org: "RA2", outcode: "GU2", share: 86, title: "Quiet double room, five minutes from Royal Surrey", about: "I’m a retired " +
			"theatre nurse, so I know how tiring night shifts are. The room is very quiet and has blackout blinds.", bed: double, bath: common, features: quiet | core.BusNearby, look: "3a"},
		{key: "tannery2", host: "Joan Whitfield", org: "RA2", outcode: "GU2", share: 78, title: "Single room near the university", about: "A simple, warm room " +
			"close to the shops and buses. There’s a bike you can borrow.", bed: single, bath: common, features: basics | core.Bicycle | core.Desk, look: "4a"},
		{key: "orchard", host: "Daniel Osei", org: "RA2", outcode: "GU1", share: 84, title: "Room with a family from Ghana, near Guildford station", about: "We came to the UK " +
			"as nurses in 2009 and remember our first week well. We can show you the bank, the buses and where to buy the " +
			"best plantain.", bed: double, bath: common, features: basics | core.TrainNearby | core.Lock, look: "5b"},
		{key: "colliers", host: "Ruth Hanley", org: "RTP", outcode: "RH1", share: 85, title: "Garden room close to East Surrey Hospital", about: "A ground-floor room " +
			"with a door to the garden. We’re a lively family, but we’ll give you space when you need it.", bed: double, bath: private, features: quiet | core.Garden | core.Parking | core.StepFree, look: "6a"},
		{key: "colliers2", host: "Ruth Hanley", org: "RTP", outcode: "RH1", share: 76, title: "Twin room for 2 friends arriving together", about: "The room has 2 " +
			"full-size beds, 2 desks and plenty of storage. It would suit colleagues who already know each other.", bed: twin, bath: common, features: basics | core.Desk | core.CouplesWelcome, look: "2b"},
		{key: "ferry", host: "Imran Siddiqui", org: "RTK", outcode: "KT16", share: 82, title: "Room by the river in Chertsey, halal kitchen", about: "St Peter's is 8 " +
			"minutes away by bus. We have a prayer space at home, and there’s a mosque in Addlestone.", bed: double, bath: common, features: quiet | core.HalalKitchen | core.Parking, look: "3b"},
		{key: "crouch", host: "Beth Carver", org: "RTK", outcode: "KT15", share: 74, title: "Cosy double room above the bakery", about: "You’ll wake up to " +
			"the smell of fresh bread. I work nights myself, so the flat is quiet during the day.", bed: double, bath: common, features: basics | core.TrainNearby | core.TV, look: "1b"},
		{key: "crouch2", host: "Beth Carver", org: "RTK", outcode: "KT15", share: 70, title: "Small single room with a big desk", about: "Ideal if you’re " +
			"studying for an exam. You can use the printer in the hall.", bed: single, bath: common, features: basics | core.Desk | core.TrainNearby, look: "4b"},
		{key: "holloway", host: "Hazel Trent", org: "RTK", outcode: "KT16", share: 66, title: "Double room near St Peter's", about: "The hospital " +
			"is at the end of our road, so you can walk to work.", bed: double, bath: common, features: quiet | core.BusNearby, look: "5c"},
		{key: "gravel", host: "Lucy Amankwah", org: "RXX", outcode: "KT22", share: 84, title: "En-suite room above the High Street", about: "You’ll have your " +
			"own shower and kettle, and a view over Leatherhead. There are trains to Epsom and Guildford.", bed: double, bath: private, features: quiet | core.TrainNearby, look: "5a"},
		{key: "weyside", host: "Carol Deakin", org: "RA2", outcode: "GU7", share: 81, title: "Cottage room in a women-only home", about: "An old cottage by " +
			"the River Wey. Milford Hospital is a 5-minute drive, and Godalming station is a 10-minute walk.", bed: double, bath: common, features: quiet | core.WomenOnly | core.VegetarianKitchen | core.NoPets, look: "1c"},
		{key: "weyside2", host: "Carol Deakin", org: "RA2", outcode: "GU7", share: 72, title: "Small bedroom with a river view", about: "A small, simple " +
			"room with a bed, a clothes rail and a view of the river.", bed: single, bath: common, features: basics | core.WomenOnly | core.VegetarianKitchen, look: "2c"},

		{key: "stag1", org: residences, supply: university, outcode: "GU2", share: 87, title: "Student residence: en-suite room with a shared kitchen", about: "This is room 12, in " +
			"a house shared by 8 people. It is cleaned every week. The hospital is across the road.", bed: single, bath: private, features: quiet | core.StepFree, look: "4c"},
		{key: "stag2", org: residences, supply: university, outcode: "GU2", share: 87, title: "Student residence: en-suite room on the ground floor", about: "There is step-free " +
			"access from the street to the room and shower. The laundry is in the next block.", bed: single, bath: private, features: quiet | core.StepFree, look: "4a"},
		{key: "stag3", org: residences, supply: university, outcode: "GU2", share: 74, title: "Student residence: standard room", about: "The bathroom is shared by 4 people and the kitchen by 8. The bus stop is a minute’s walk away.", bed: single, bath: common, features: basics | core.Desk | core.Lock, look: "4b"},
		{key: "stag4", org: residences, supply: university, outcode: "GU2", share: 74, title: "Student residence: quiet standard room", about: "This room overlooks " +
			"the playing fields. The bathroom is shared by 4 people.", bed: single, bath: common, features: quiet, look: "2a"},
		{key: "stag5", org: residences, supply: university, outcode: "GU2", share: 90, title: "Student residence: studio for two", about: "A studio with a " +
			"double bed and its own kitchen and shower. It is suitable for couples.", bed: double, bath: private, features: quiet | core.CouplesWelcome, look: "5b"},

		{key: "gardenview", org: "RA2", supply: trustOwned, outcode: "GU2", share: 79, title: "Garden View House: room 4", about: "A trust-owned house " +
			"on the hospital site, with 6 bedrooms, 2 kitchens and a garden.", bed: single, bath: common, features: quiet | core.Garden, look: "3c"},
		{key: "gardenview2", org: "RA2", supply: trustOwned, outcode: "GU2", share: 79, title: "Garden View House: room 5", about: "This room is next " +
			"to the quieter kitchen. The wards are a 4-minute walk away.", bed: single, bath: common, features: quiet | core.Garden, look: "1a"},
		{key: "gardenview3", org: "RA2", supply: trustOwned, outcode: "GU2", share: 91, title: "Garden View House: family room", about: "A large room for " +
			"parents arriving with children. We can provide a cot if you need one.", bed: double, bath: private, features: quiet | core.ChildrenWelcome | core.CouplesWelcome, look: "5c"},
		{key: "canada", org: "RTP", supply: trustOwned, outcode: "RH1", share: 82, title: "Canada Court: room 11", about: "Staff accommodation " +
			"next to East Surrey Hospital. A warden is on site during the day.", bed: single, bath: common, features: quiet, look: "6c"},
		{key: "canada2", org: "RTP", supply: trustOwned, outcode: "RH1", share: 82, title: "Canada Court: room 14", about: "A corner room with " +
			"2 windows. There is a warden during the day and a porter at night.", bed: single, bath: common, features: quiet, look: "3a"},
		{key: "abbey", org: "RTK", supply: trustOwned, outcode: "KT16", share: 68, title: "Abbey Lodge: room 2", about: "This room is on the " +
			"St Peter's Hospital site. The bathroom is shared by 3 people.", bed: single, bath: common, features: basics | core.Lock, look: "1b"},
		{key: "abbey2", org: "RTK", supply: trustOwned, outcode: "KT16", share: 68, title: "Abbey Lodge: room 3", about: "This room is on the " +
			"St Peter's Hospital site and faces away from the road.", bed: single, bath: common, features: basics | core.Lock, look: "2b"},
		{key: "abbey3", org: "RTK", supply: trustOwned, outcode: "KT16", share: 75, title: "Abbey Lodge: accessible room", about: "This room has wide " +
			"doors, a wet room and an alarm cord to call the porter.", bed: single, bath: private, features: quiet | core.StepFree, look: "4c"},
		{key: "farnham", org: "RXX", supply: trustOwned, outcode: "GU2", share: 76, title: "Staff flat at Farnham Road: room A", about: "A flat for 3 " +
			"people, just behind the hospital. The town centre is a short walk down the hill.", bed: single, bath: common, features: basics | core.Lock | core.Desk, look: "6a"},

		{key: "m1", host: "Fiona Garland", org: "RA2", outcode: "GU4", share: 75, title: "Double room in Burpham", bed: double, bath: common, features: basics | core.Parking, look: "3b"},
		{key: "m2", org: "RA2", outcode: "GU21", share: 77, title: "Room in Woking, close to the station", bed: double, bath: common, features: basics | core.TrainNearby, look: "5a"},
		{key: "m3", host: "Martin Ellery", org: "RA2", outcode: "GU22", share: 82, title: "Loft room in Old Woking", bed: double, bath: private, features: basics | core.Desk, look: "1c"},
		{key: "m4", org: "RA2", outcode: "GU3", share: 70, title: "Room in Normandy village, car needed", bed: single, bath: common, features: basics | core.Parking | core.Garden, look: "6b"},
		{key: "m5", host: "Paula Denton", org: "RTP", outcode: "RH6", share: 80, title: "Room in Horley, ten minutes from Gatwick", bed: double, bath: common, features: basics | core.TrainNearby, look: "2c"},
		{key: "m6", org: "RTP", outcode: "RH4", share: 84, title: "Room in Dorking with a view of the hills", bed: double, bath: common, features: basics | core.Garden, look: "3c"},
		{key: "m7", host: "Anita Desai", org: "RTP", outcode: "RH1", share: 72, title: "Single room near Redhill station", bed: single, bath: common, features: basics | core.TrainNearby | core.Lock, look: "4a"},
		{key: "heath", host: "Gillian Frost", org: "RTP", outcode: "RH2", share: 83, title: "Quiet room on the heath, near the East Surrey bus", bed: single, bath: private, features: quiet | core.Garden, look: "6b"},
		{key: "m9", org: "RTK", outcode: "KT13", share: 71, title: "Room in Weybridge with its own bathroom", bed: double, bath: private, features: quiet, look: "1a"},
		{key: "m10", host: "Teresa Quinn", org: "RXX", outcode: "KT22", share: 73, title: "Room near Leatherhead leisure centre", bed: single, bath: common, features: basics, look: "2a"},
		{key: "m11", host: "Janet Okoro", org: "RXX", outcode: "KT18", share: 79, title: "Room by Epsom Downs", bed: double, bath: common, features: basics | core.Garden, look: "6c"},
		{key: "m12", org: "RDU", outcode: "GU16", share: 78, title: "Room in Frimley, walk to the hospital", bed: double, bath: common, features: basics | core.Lock, look: "3a"},
	}
}

// rent returns a share of the area's average, in per cent, down to the next 50 pence.
func (s *stage) rent(area string, share int) core.Pence {
	a, ok := s.ref.AreaRent(area, s.clock)
	if !ok {
		return 0
	}
	return core.Pence(a.AverageWeekPence*int64(share)/100) / 50 * 50
}

// facts returns what is listed of a room.
func (s *stage) facts(r *demoRoom) core.RoomFacts {
	area, _ := s.ref.AreaOf(r.outcode)
	lat, lon, _ := s.ref.OutcodePosition(r.outcode)
	f := core.RoomFacts{
		Home: r.home, HostOrg: r.org, Supply: r.supply, Outcode: r.outcode, Area: area.Area,
		Cell: core.Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))},
		Bed:  r.bed, Bathroom: r.bath, Shared: core.SharedYes, Features: r.features, Guests: 1,
		Included:  core.IncludesBills | core.IncludesCouncilTax | core.IncludesInternet,
		MinNights: 7, NoticeDays: 2, Guards: core.Furnished,
	}
	if r.supply == trustOwned {
		f.Included &^= core.IncludesBills // metered
	}
	if r.bed == core.BedTwin || r.features.Has(core.CouplesWelcome) {
		f.Guests = 2
	}
	return f
}

// listWithoutHost lists an organisation's room, or one from a trust's first list that no host has claimed.
func (s *stage) listWithoutHost(r *demoRoom) command.Command {
	r.listed = s.facts(r)
	c := rooms.ListRoom{
		Facts: r.listed, Words: rooms.RoomWords{Title: r.title, Description: r.about}, Week: s.rent(r.listed.Area, r.share), Live: true,
	}
	if r.supply == core.SupplyHome {
		c.Facts.Import, c.Facts.Pending = core.ImportKey(core.AggregateRoom, "demo", r.key), true
		c.Facts.Guards = 0
	} else {
		c.Safety = s.safety("Estates team")
		c.Declared.Premises = r.supply.Premises()[0]
	}
	return c
}

// safety is checks of last month.
func (s *stage) safety(vouchedBy string) rooms.RoomSafety {
	on := core.DateOf(s.clock)
	return rooms.RoomSafety{VouchedBy: vouchedBy, Gas: on - 40, SmokeAlarm: on - 9, COAlarm: on - 9, Electrical: on - 400}
}

// listings schedules changes to some listings and calendars.
func (s *stage) listings() {
	move := func(day int, key string, to core.RoomState, why core.Reason) {
		s.founderActs(day, 11, func() command.Command { return rooms.SetListingState{Room: s.rooms[key].id, To: to, Reason: why} }, nil)
	}
	move(-100, "m2", core.RoomRetired, core.ReasonOther)
	move(-40, "m9", core.RoomPaused, core.ReasonOther)
	move(-15, "m12", core.RoomSuspended, core.ReasonHomeRepairs)
	block := func(key string, from, to int) {
		s.founderActs(-24, 12, func() command.Command {
			return rooms.BlockDates{Room: s.rooms[key].id, Ranges: []core.Range{{From: s.date(from), To: s.date(to)}}}
		}, nil)
	}
	block("attic", 40, 54)
	block("lark", 5, 12)
	block("gardenview", 28, 42)
	block("canada", 60, 74)
	block("stag4", -10, 70)
}
