package export_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

var (
	histories    = flag.Uint64("histories", 0, "how many histories to play twice; the default is 20, or 2 with -short")
	firstHistory = flag.Uint64("history", 0, "the first of them")
)

// TestTidyingChangesNothingElse plays each history twice. The second time, a lead also corrects, merges and imports again.
//
// Each step names its people by their place in a list, because tidying changes every later ID.
func TestTidyingChangesNothingElse(t *testing.T) {
	count := *histories
	if count == 0 {
		count = expect.Rounds[uint64](20)
	}
	for seed := *firstHistory; seed < *firstHistory+count; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			plain, tidied := play(t, seed, false), play(t, seed, true)
			for i, g := range tidied.guests {
				plain.guests[i].losesTerms = g.losesTerms
			}
			if found := differences(plain.outcome(), tidied.outcome()); found != nil {
				t.Errorf("%s\n\n%s", strings.Join(tidied.diary, "\n"), strings.Join(found, "\n"))
			}
		})
	}
}

// playthrough is one playing.
type playthrough struct {
	*system
	events *rand.Rand // the same both times
	tidier *rand.Rand // nil the first time
	diary  []string

	homes  []*home
	guests []*guest
	layout layout

	hasLimit bool // on the nights that the trust pays for
}

// home is a row of the lead's list of rooms. A host can have several.
type home struct {
	host, street, title string
	week                core.Pence
	room                core.ID
}

type guest struct {
	family string
	lands  core.Date
	record core.ID // as it was first entered

	losesTerms bool // a merge has warned that it does not keep who pays
}

func play(t *testing.T, seed uint64, tidies bool) *playthrough {
	h := &playthrough{system: found(t, march), events: rand.New(rand.NewPCG(seed, 0))}
	if tidies {
		h.tidier = rand.New(rand.NewPCG(seed, 1))
	}
	h.begin()
	steps := []func(*guest, *home, int){
		h.book, h.book, h.book, h.passDays, h.passDays, h.passDays, h.endEarly, h.report, h.stop, h.changePayer, h.raiseRent, h.findBuddy,
	}
	for range 30 {
		step, g, place, n := pick(h.events, steps), pick(h.events, h.guests), pick(h.events, h.homes), h.events.IntN(12)
		if step(g, place, n); h.tidies(60) {
			pick(h.tidier, h.tidyings())()
		}
	}
	if tidies {
		h.correctSpellings()
	}
	return h
}

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (h *playthrough) tidies(percent int) bool {
	return h.tidier != nil && h.tidier.IntN(100) < percent
}

func (h *playthrough) today() core.Date { return core.DateOf(h.now) }

func (h *playthrough) note(format string, args ...any) {
	h.diary = append(h.diary, h.today().String()+" "+fmt.Sprintf(format, args...))
}

// try returns what a command began, or zero if it was refused.
func (h *playthrough) try(c command.Command) (began core.ID) {
	h.now = h.now.Add(time.Second)
	receipt, err := h.Do(h.t.Context(), c)
	expect.Equal(h.t, err != nil && core.CodeOf(err) == "internal", false, err)
	if h.note("    %T %v", c, err); err == nil && len(receipt.Began) > 0 {
		began = receipt.Began[0]
	}
	return began
}

func (h *playthrough) view(read func(command.View)) {
	expect.NoError(h.t, h.WithView(h.t.Context(), func(v command.View) error { read(v); return nil }))
}

// recordsOf returns a guest's records, starting with the one that is in use.
func (h *playthrough) recordsOf(g *guest) (all []core.ID) {
	h.view(func(v command.View) {
		for _, a := range must(guests.RecordsOf(v, g.record)) {
			all = append(all, a.ID)
		}
	})
	return all
}

// staysOf has the latest first.
func (h *playthrough) staysOf(g *guest) []bookings.BookingRow {
	records := h.recordsOf(g)
	all := slices.DeleteFunc(h.bookings(), func(b bookings.BookingRow) bool { return !slices.Contains(records, b.Arrival) })
	slices.SortFunc(all, func(x, y bookings.BookingRow) int { return int(y.Dates.From - x.Dates.From) })
	return all
}

func (h *playthrough) hostOf(place *home) (host core.ID) {
	h.view(func(v command.View) { host = must(v.Index().Merges()).Kept(must(v.Room(place.room)).HostPerson()) })
	return host
}

func (h *playthrough) book(g *guest, place *home, nights int) {
	stays := h.staysOf(g)
	from := max(h.today()+1, g.lands)
	if slices.ContainsFunc(stays, func(b bookings.BookingRow) bool { return b.State.Open() || b.Dates.From >= from }) {
		return
	}
	h.note("%s is booked at %s", g.family, place.street)
	request := bookings.RequestBooking{Room: place.room, Arrivals: h.recordsOf(g)[:1], Dates: core.Range{From: from, To: from + core.Date(3+nights)}}
	var refusal error
	h.view(func(v command.View) { _, refusal = request.Decide(v) })
	if refusal == nil && h.tidies(50) { // the record with the booking is the one that is kept
		request.Arrivals = []core.ID{h.enterAgain(g)}
		defer h.merge(g, request.Arrivals[0])
	}
	if booking := h.try(request); !booking.IsZero() {
		h.try(bookings.AcceptBooking{Booking: booking})
		h.try(bookings.ConfirmBooking{Booking: booking})
	}
}

func (h *playthrough) passDays(_ *guest, _ *home, days int) {
	h.now = h.now.AddDate(0, 0, 1+days/2)
	for _, g := range h.guests {
		for _, b := range h.staysOf(g) {
			if b.State == core.StateConfirmed && b.Dates.From <= h.today() {
				h.try(bookings.MarkArrived{Booking: b.Booking, On: b.Dates.From})
			}
			if b.State.Open() && b.Dates.To <= h.today() {
				h.try(bookings.MarkLeft{Booking: b.Booking, On: b.Dates.To})
			}
		}
	}
}

func (h *playthrough) onLatestStay(g *guest, command func(b bookings.BookingRow) command.Command) {
	if stays := h.staysOf(g); len(stays) > 0 {
		h.note("About %s’s latest stay", g.family)
		h.try(command(stays[0]))
	}
}

func (h *playthrough) endEarly(g *guest, _ *home, _ int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		if b.ArrivedOn.IsZero() {
			return bookings.CancelBooking{Booking: b.Booking, Side: core.SideGuest}
		}
		return bookings.MarkLeft{Booking: b.Booking, On: h.today(), Reason: core.ReasonOther}
	})
}

func (h *playthrough) report(g *guest, _ *home, n int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		if n%3 == 0 {
			return safety.Answers{Booking: b.Booking, From: core.SideGuest, Going: safety.GoingBadly}
		}
		return safety.Report{Booking: b.Booking, Kind: safety.Kinds()[n%len(safety.Kinds())], AboutGuest: n > 9, Text: "Invented words."}
	})
}

func (h *playthrough) stop(_ *guest, place *home, n int) {
	if h.note("About the host of %s", place.street); n < 4 {
		h.try(safety.StopPlacements{Subject: h.hostOf(place)})
	} else {
		h.try(safety.Approve{People: []core.ID{h.hostOf(place)}, Checks: safety.AllChecks, AllHomes: true})
	}
}

func (h *playthrough) changePayer(g *guest, _ *home, nights int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		h.hasLimit = true
		return payment.Set{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}}
	})
}

func (h *playthrough) raiseRent(_ *guest, place *home, pounds int) {
	place.week = core.Pence(80+pounds) * 100
	h.importRooms("The list has a new rent")
}

func (h *playthrough) findBuddy(g *guest, _ *home, _ int) {
	offer := must(h.Offers(h.t.Context(), volunteers.OfferFilter{}))[0].Offer
	if match := h.try(volunteers.AskVolunteer{Offer: offer, Arrival: h.recordsOf(g)[0]}); !match.IsZero() {
		h.try(volunteers.AcceptPairing{Pairing: match})
	}
}

var (
	streetAddress = regexp.MustCompile(`\d+ [A-Z]\w+ Road`)
	anID          = regexp.MustCompile(`\b[0-9a-f]{10,32}\b`)
)

// outcome describes all that tidying must leave alone. It has no IDs, and no times of day.
func (h *playthrough) outcome() (all []string) {
	say := func(format string, args ...any) {
		all = append(all, anID.ReplaceAllString(fmt.Sprintf(format, args...), "ID"))
	}
	ctx := h.t.Context()
	for _, r := range h.rooms() {
		d := must(h.RoomDetail(ctx, r.Room))
		say("room %s: %s, %s, %s, %s, %s, stopped %t, approved %t", d.Address, d.Title, d.State, d.Week, d.Facts.Bathroom,
			d.Facts.Features.Names(), d.Clearance.Stopped, d.Clearance.Warning() == "")
	}
	for _, o := range must(h.Offers(ctx, volunteers.OfferFilter{})) {
		say("offer %s by %s", o.Facts.Kind, o.Volunteer)
	}
	for _, a := range h.arrivals() {
		say("arrival %s on %s", a.Name, a.At.Date())
	}
	for _, row := range h.figures() {
		say("nights %s", row)
	}
	for month := core.NewDate(2037, 3, 1); month <= h.today(); month = core.DateOf(month.Time().AddDate(0, 1, 0)) {
		for _, stay := range must(payment.ReadMonth(ctx, h.Store, "RA2", month, h.today())).Stays() {
			if !slices.ContainsFunc(h.guests, func(g *guest) bool { return g.losesTerms && strings.HasSuffix(stay.Guest, g.family) }) {
				say("rent for %s: %s to %s for %s", month, stay.ToPay, stay.Host, stay.Guest)
			}
		}
	}
	for _, g := range h.guests {
		h.describeGuest(g, say)
	}
	slices.Sort(all)
	return all
}

// differences returns the lines that only one playing has.
func differences(plain, tidied []string) (all []string) {
	tidied = slices.Clone(tidied)
	for _, line := range plain {
		if i := slices.Index(tidied, line); i >= 0 {
			tidied = slices.Delete(tidied, i, i+1)
		} else {
			all = append(all, "Without tidying: "+line)
		}
	}
	for _, line := range tidied {
		all = append(all, "With tidying: "+line)
	}
	return all
}

func (h *playthrough) describeGuest(g *guest, say func(string, ...any)) {
	record := h.recordsOf(g)[0]
	for _, b := range h.staysOf(g) {
		say("%s stays from %s: %s", g.family, b.Dates, b.State)
	}
	document := must(pack.Read(h.t.Context(), h.Store, record, h.now)).Document()
	say("%s’s pack has %s", g.family, slices.Compact(streetAddress.FindAllString(fmt.Sprint(document), -1)))
	say("%s has %d matches", g.family, len(must(h.ArrivalDetail(h.t.Context(), record)).Pairings))
	later := core.Range{From: h.today() + 30, To: h.today() + 40}
	for _, place := range h.homes {
		host := h.hostOf(place)
		h.view(func(v command.View) {
			cautions, refusal := caution.Before(v, bookings.RequestBooking{Room: place.room, Arrivals: []core.ID{record}, Dates: later})
			cautions = slices.DeleteFunc(cautions, func(c caution.Caution) bool { return g.losesTerms && strings.Contains(c.Text, "Change who pays") })
			say("%s at %s: %v, %v", g.family, place.street, cautions, refusal)
			orders := must(safety.Guards{}.KeptAway(v)).Orders[record]
			isKept := false
			for _, order := range orders {
				isKept = isKept || order.Keeps(core.Actor{Person: host})
			}
			say("%s and %s: avoided %t, kept apart %t", g.family, place.host, slices.Contains(must(safety.AvoidedMembers(v))[record], host), isKept)
		})
	}
}

// layout is how a lead keeps her lists.
type layout struct {
	references, titlesAreAddresses, hostEmails bool
	sorted, extraColumn                        bool     // these only change the second time
	misspelt                                   []string // so do these words
}

var slips = map[string]string{"Chestnut": "Chesnut", "Garden": "Gardn", "Orchard": "Orchid", "Okonkwo": "Okonkow", "Marsh": "Marsch"}

func (h *playthrough) begin() {
	h.layout = layout{references: h.events.IntN(2) == 0, titlesAreAddresses: h.events.IntN(2) == 0, hostEmails: h.events.IntN(4) > 0}
	for _, word := range []string{"Chestnut", "Garden", "Orchard", "Okonkwo", "Marsh"} {
		if h.tidies(40) {
			h.layout.misspelt = append(h.layout.misspelt, word)
		}
	}
	h.note("%+v", h.layout)
	terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 10 * h.events.IntN(2)}
	h.hasLimit = terms.Nights > 0
	h.do(payment.SetDefault{Org: "RA2", From: h.today(), Terms: terms})
	h.homes = []*home{
		{host: "Lou Marsh", street: "41 Chestnut Road", title: "Garden room", week: 70_00},
		{host: "Lou Marsh", street: "8 Orchard Road", title: "Loft", week: 71_00},
		{host: "Nora Field", street: "2 Mill Road", title: "Loft", week: 72_00},
		{host: "Omar Reed", street: "19 Station Road", title: "Box room", week: 73_00},
	}
	h.importRooms("The first list")
	for _, place := range h.homes {
		place.room = h.rooms()[slices.IndexFunc(h.rooms(), func(r rooms.RoomRow) bool { return r.Week == place.week })].Room
	}
	for i, family := range []string{"Okonkwo", "Reyes", "Thomas", "Moyo"} {
		h.guests = append(h.guests, &guest{family: family, lands: h.today() + core.Date(2+3*i)})
	}
	h.importArrivals()
	for _, g := range h.guests {
		g.record = h.arrivals()[slices.IndexFunc(h.arrivals(), func(a guests.ArrivalRow) bool { return a.At.Date() == g.lands })].Arrival
	}
	h.load(intake.People, "help.csv", buddies)
	h.load(intake.Offers, "help.csv", buddies)
}

const buddies = "Name,Email,How can you help?\nBea Kind,bea@example.org,Buddy\n"

// save writes a list as the lead has it now.
func (h *playthrough) save(rows [][]string) string {
	if h.layout.sorted {
		slices.Reverse(rows[1:])
	}
	var lines []string
	for i, row := range rows {
		if !h.layout.references {
			row = row[1:]
		}
		if h.layout.extraColumn {
			row = append(row, []string{"Checked by finance", "Sam"}[min(i, 1)])
		}
		lines = append(lines, strings.Join(row, ","))
	}
	text := strings.Join(lines, "\n") + "\n"
	for _, word := range h.layout.misspelt {
		text = strings.ReplaceAll(text, word, slips[word])
	}
	return text
}

// loadAnswering gives the true answer to anything that Settle asks, and follows its advice.
func (h *playthrough) loadAnswering(kind intake.Kind, name, text string) {
	h.now, h.all = h.now.Add(time.Minute), map[string]string{}
	for _, question := range h.plan(kind, name, text).Asks {
		if slices.Contains([]string{intake.AskSamePerson, intake.AskRename, intake.AskSameRoom}, question) {
			h.note("    Settle asks: %s", question)
			h.all[question] = "yes"
		}
	}
	for _, row := range h.plan(kind, name, text).OtherAddresses { // only asked once Settle knows which room a row is
		h.all[row.Field()] = "no" // nobody moves house
	}
	plan := h.plan(kind, name, text)
	must(plan.Apply(h.t.Context(), h.Store, nil))
	h.note("    %s: %d new, %d updated %v %v", name, plan.New, plan.Updated, plan.Changes, plan.Refusals())
	h.all = nil
	if strings.HasPrefix(name, "export-") {
		expect.Equal(h.t, plan.Accepted(), 0, strings.Join(h.diary, "\n"))
	}
	for _, change := range plan.Changes {
		if strings.Contains(change.String(), "record their home visit again") {
			h.do(safety.Approve{People: []core.ID{h.hostOf(&home{room: change.Subject})}, Checks: safety.AllChecks, AllHomes: true})
		}
	}
}

func (h *playthrough) importRooms(why string) {
	h.note("%s", why)
	rows := [][]string{{"Ref", "Host", "Email", "Phone", "Title", "Postcode", "Address", "Weekly rent", "Bathroom"}}
	for i, place := range h.homes {
		given, _, _ := strings.Cut(place.host, " ")
		email, title := "", place.title
		if h.layout.hostEmails {
			email = strings.ToLower(given) + "@example.org"
		}
		if h.layout.titlesAreAddresses {
			title = "Room at " + place.street
		}
		phone := fmt.Sprintf("07700 900%03d", given[0])
		rows = append(rows, []string{fmt.Sprint("R", 11+i*7), place.host, email, phone, title, "GU1 1XX", place.street, place.week.String(), "Shared"})
	}
	h.loadAnswering(intake.Rooms, "rooms.csv", h.save(rows))
}

func (h *playthrough) importArrivals() {
	rows := [][]string{{"Candidate ID", "Given name", "Family name", "Email", "Profession", "Arrival date", "Nights"}}
	for i, g := range h.guests {
		rows = append(rows, []string{fmt.Sprint("C", 101+i*7), "Ada", g.family, fmt.Sprintf("guest%d@example.org", i), "Nurse", g.lands.String(), "90"})
	}
	h.loadAnswering(intake.Arrivals, "arrivals.csv", h.save(rows))
}

func (h *playthrough) tidyings() []func() {
	again := func(why string, change func()) func() {
		return func() {
			change()
			h.importRooms(why)
			h.importArrivals()
		}
	}
	return []func(){
		again("The same lists", func() {}),
		again("The lists are sorted", func() { h.layout.sorted = !h.layout.sorted }),
		again("The lists have another column", func() { h.layout.extraColumn = true }),
		h.correctSpelling, h.importOwnExport, h.enterHostAgain,
		func() { g := pick(h.tidier, h.guests); h.merge(g, h.enterAgain(g)) },
	}
}

func (h *playthrough) correctSpelling() {
	if words := h.layout.misspelt; len(words) > 0 {
		h.layout.misspelt = words[1:]
		h.importRooms(words[0] + " is corrected")
		h.importArrivals()
	}
}

func (h *playthrough) correctSpellings() {
	for len(h.layout.misspelt) > 0 {
		h.correctSpelling()
	}
}

func (h *playthrough) importOwnExport() {
	folder, all := h.t.TempDir(), h.tidies(50)
	h.note("Settle’s own export is imported (all: %t)", all)
	must(export.Save(h.t.Context(), h.Store, folder, export.Options{All: all, Today: h.today(), Reference: must(assets.Builtin())}))
	for _, file := range []struct {
		name string
		kind intake.Kind
	}{
		{"hosts.csv", intake.People},
		{"volunteers.csv", intake.People},
		{"rooms.csv", intake.Rooms},
		{"arrivals.csv", intake.Arrivals},
		{"past-arrivals.csv", intake.Arrivals},
		{"offers.csv", intake.Offers},
		{"stays.csv", intake.Stays},
	} {
		if text, err := os.ReadFile(filepath.Join(folder, file.name)); err == nil && strings.Count(string(text), "\n") > 1 {
			h.loadAnswering(file.kind, "export-"+file.name, string(text))
		}
	}
}

func (h *playthrough) enterAgain(g *guest) core.ID {
	detail := must(h.ArrivalDetail(h.t.Context(), h.recordsOf(g)[0]))
	seen := detail.Seen()
	seen.Facts.Import, seen.Personal.Reference = [16]byte{}, ""
	h.now = h.now.Add(time.Hour) // or else it would be taken for a double click
	return h.do(arrivals.RecordArrival{Facts: seen.Facts, Personal: seen.Personal}).Began[0]
}

func (h *playthrough) merge(g *guest, duplicate core.ID) {
	h.note("%s is entered twice, and merged", g.family)
	var said amend.MergeChoices
	h.do(amend.SamePerson{Arrival: h.recordsOf(g)[0], Other: duplicate, Choices: &said})
	g.losesTerms = g.losesTerms || slices.ContainsFunc(said.Found, func(d amend.MergeDifference) bool {
		return d.Label == "Payment terms" || h.hasLimit && strings.Contains(d.Label, "limit on what the trust pays")
	})
}

func (h *playthrough) enterHostAgain() {
	place := pick(h.tidier, h.homes)
	host, name := h.hostOf(place), ""
	for _, member := range must(h.Members(h.t.Context())) {
		if member.Person.ID == host {
			name = member.Name
		}
	}
	expect.NotEqual(h.t, name, "")
	duplicate := core.PersonOf(h.do(imports.ImportPerson{Name: name + " Again", Org: "RA2", Roles: core.RoleHost}).Refs[0])
	h.do(members.RenameMember{Person: duplicate, Name: name})
	merging := merge.Merge{Keep: host, Duplicate: duplicate}
	if h.tidies(50) {
		merging = merge.Merge{Keep: duplicate, Duplicate: host}
	}
	h.note("%s is entered twice, and merged (into the new record: %t)", place.host, merging.Keep == duplicate)
	h.try(merging)
}
