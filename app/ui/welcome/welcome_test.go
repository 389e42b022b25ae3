package welcome_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/welcome"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type data struct {
	offers   []marketplace.OfferRow
	own      []marketplace.OfferRow
	pairings []marketplace.PairingRow
	arrival  marketplace.ArrivalDetail
	asked    []marketplace.OfferFilter
	err      error
}

func (d *data) Offers(_ context.Context, f marketplace.OfferFilter) ([]marketplace.OfferRow, error) {
	if f.Mine || !f.Volunteer.IsZero() {
		return d.own, d.err
	}
	d.asked = append(d.asked, f)
	return d.offers, d.err
}

func (d *data) Pairings(_ context.Context, f marketplace.PairingFilter) ([]marketplace.PairingRow, error) {
	var out []marketplace.PairingRow
	for _, p := range d.pairings {
		if !f.Offer.IsZero() && p.Offer != f.Offer {
			continue
		}
		if !f.Open || p.State == marketplace.PairingAsked || p.State == marketplace.PairingAccepted {
			out = append(out, p)
		}
	}
	return out, d.err
}

func (d *data) ArrivalDetail(context.Context, marketplace.ID) (marketplace.ArrivalDetail, error) {
	return d.arrival, d.err
}

var id = func(b byte) marketplace.ID { return marketplace.ID{b} }

func at(day, hour int) marketplace.Instant {
	return marketplace.InstantOf(time.Date(2026, 11, day, hour, 30, 0, 0, time.UTC))
}

func date(day int) marketplace.Date { return marketplace.NewDate(2026, 11, day) }

// busy is a volunteer's week: two questions, a pickup that is past, a buddy who is due, and three offers; and for the
// lead in the same person two that others were asked.
func busy() *data {
	host, guest := marketplace.SideHost, marketplace.SideGuest
	return &data{
		pairings: []marketplace.PairingRow{
			{Pairing: id(1), Offer: id(11), Kind: marketplace.OfferPickup, Guest: "Amara Osei", Flight: "BA 75", State: marketplace.PairingAsked, At: at(29, 6), Deadline: at(24, 9), Side: host},
			{Pairing: id(2), Offer: id(12), Kind: marketplace.OfferTour, Guest: "Dhruv Nayar", State: marketplace.PairingAsked, At: at(28, 10), Deadline: at(22, 18), Side: host},
			{Pairing: id(3), Offer: id(11), Kind: marketplace.OfferPickup, Guest: "Ikhidie Olaoluwa", Flight: "QR 9", State: marketplace.PairingAccepted, At: at(19, 6), Side: host},
			{
				Pairing: id(4), Offer: id(13), Kind: marketplace.OfferBuddy, Guest: "Chizoba Wilcox", State: marketplace.PairingAccepted, Side: host,
				Contacts: []marketplace.ContactLogged{{On: date(6)}, {On: date(13), How: marketplace.ContactCall}, {On: date(20), How: marketplace.ContactMissed}},
			},
			{Pairing: id(5), Offer: id(14), Kind: marketplace.OfferBuddy, Guest: "Leila Haddad", Volunteer: "Tomasz Nowak", State: marketplace.PairingAsked, Deadline: at(23, 9), Side: guest},
			{Pairing: id(6), Offer: id(15), Kind: marketplace.OfferBank, Guest: "Leila Haddad", Volunteer: "Ann Clarke", State: marketplace.PairingAccepted, At: at(27, 11), Side: guest},
			{Pairing: id(7), Offer: id(11), Kind: marketplace.OfferPickup, Guest: "Past Person", State: marketplace.PairingDone, At: at(2, 6), Side: host},
		},
		own: []marketplace.OfferRow{
			{Offer: id(11), Title: "A lift from Heathrow or Gatwick", State: marketplace.OfferOpen, Taken: 1, Mine: true, Facts: marketplace.OfferFacts{Kind: marketplace.OfferPickup, Airports: []string{"LHR", "LGW"}, Days: 0x60, Capacity: 2}},
			{Offer: id(13), Title: "Buddy", State: marketplace.OfferFull, Taken: 1, Mine: true, Facts: marketplace.OfferFacts{Kind: marketplace.OfferBuddy, Capacity: 1, Outcodes: []string{"GU1", "GU2"}}},
			{Offer: id(12), Title: "A walk round Guildford", State: marketplace.OfferLapsed, Mine: true, Facts: marketplace.OfferFacts{Kind: marketplace.OfferTour, Days: 0x5, Capacity: 1, Until: marketplace.NewDate(2027, 3, 31)}},
		},
		offers: []marketplace.OfferRow{
			{Offer: id(21), Title: "A lift from Heathrow", Volunteer: "Tomasz Nowak", OrgName: "Royal Surrey NHS Foundation Trust", Facts: marketplace.OfferFacts{Kind: marketplace.OfferPickup, Languages: []string{"en", "pl"}, Airports: []string{"LHR"}, Capacity: 2, Until: marketplace.NewDate(2027, 3, 31)}, Taken: 1},
			{Offer: id(22), Title: "Airport pickup", Volunteer: "Ann Clarke", OrgName: "Ashford and St Peter’s Hospitals NHS Foundation Trust", Facts: marketplace.OfferFacts{Kind: marketplace.OfferPickup, Languages: []string{"en"}, Days: 0x60, Capacity: 1}},
			{Offer: id(23), Title: "Airport pickup", Volunteer: "Joy Mensah", OrgName: "Surrey and Sussex Healthcare NHS Trust", State: marketplace.OfferFull, Facts: marketplace.OfferFacts{Kind: marketplace.OfferPickup, Capacity: 1}, Taken: 1},
		},
		arrival: marketplace.ArrivalDetail{
			ArrivalRow: marketplace.ArrivalRow{Arrival: id(31), Name: "Amara Osei", At: at(29, 6), Airport: "LHR"}, Languages: []string{"ml", "en"},
			Pairings: []marketplace.PairingRow{{Kind: marketplace.OfferBuddy, Volunteer: "Grace Hill", State: marketplace.PairingAccepted}},
		},
	}
}

func volunteer(t *testing.T) *uitest.Desk {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleVolunteer
	return desk
}

func TestOffersArePausedOpenedAndConfirmed(t *testing.T) {
	desk := volunteer(t)
	desk.Put(welcome.New(desk, busy(), ui.To(ui.PageWelcome)))
	uitest.Press(t, desk, "Pause offer")
	desk.Undos[0]()
	uitest.Press(t, desk, "Confirm offer")
	uitest.Press(t, desk, "View offer")
	uitest.Press(t, desk, "Offer help")
	want := []marketplace.Command{
		marketplace.MoveOffer{Offer: id(11), To: marketplace.OfferPaused},
		marketplace.MoveOffer{Offer: id(11), To: marketplace.OfferOpen},
		marketplace.MoveOffer{Offer: id(12), To: marketplace.OfferOpen},
	}
	expect.Equal(t, desk.Done, want)
	if want := []ui.Route{ui.ToID(ui.PageOffer, id(11)), ui.To(ui.PageOffer)}; !slices.Equal(desk.Routes, want) {
		t.Fatalf("went to %v", desk.Routes)
	}
}

func TestALeadLooksForAWelcomeForAnArrival(t *testing.T) {
	desk, d := uitest.New(t), busy()
	uitest.Shot(t, desk, "welcome-find", welcome.New(desk, d, ui.To(ui.PageWelcome).Set("arrival", id(31).String())))
	last := d.asked[len(d.asked)-1]
	expect.NotEqual(t, last.Kind, nil)
	expect.Equal(t, *last.Kind, marketplace.OfferPickup)
	expect.Equal(t, last.On, date(29))
	expect.Equal(t, last.Airport, "LHR")
	expect.Equal(t, last.OpenOnly, true)
	uitest.Wants(t, desk.Page(), "Offers of help for Amara Osei", "Lands 29 November 2026, 06:30 LHR · 3 offers found", "Airport pickup: no volunteer yet", "Buddy: accepted, Grace Hill")
	grid := uitest.Find(desk.Window().Content(), func(*xwidget.Grid) bool { return true })
	cells := grid.Cells(0)
	expect.Equal(t, cells[0].Secondary, "A lift from Heathrow")
	expect.Equal(t, cells[3].Text, "LHR")
	expect.Equal(t, cells[5].Text, "2") // a pickup on another day takes no seat
	grid.OnActivated(1)
	if want := []ui.Route{ui.ToID(ui.PageOffer, id(22)).Set("arrival", id(31).String())}; !slices.Equal(desk.Routes, want) {
		t.Fatalf("went to %v", desk.Routes)
	}
}

func TestChoicesGoIntoTheQuestionAndTheRoute(t *testing.T) {
	desk, d := uitest.New(t), busy()
	r := ui.To(ui.PageWelcome).Set("kind", "buddy").Set("language", "pl").Set("on", "2026-12-07").Set("near", "GU2")
	s := welcome.New(desk, d, r)
	uitest.Shot(t, desk, "welcome-offers", s)
	last := d.asked[len(d.asked)-1]
	expect.Equal(t, *last.Kind, marketplace.OfferBuddy)
	expect.Equal(t, last.Language, "pl")
	expect.Equal(t, last.Outcode, "GU2")
	expect.Equal(t, last.On, marketplace.NewDate(2026, 12, 7))
	uitest.Press(t, desk, "More filters")
	full := uitest.Find(desk.Window().Content(), func(c *xwidget.Chip) bool { return c.Text == "Include full offers" })
	full.Tapped(nil)
	last = d.asked[len(d.asked)-1]
	expect.Equal(t, last.OpenOnly, false)
	expect.Equal(t, *last.Kind, marketplace.OfferBuddy)
	if noted := desk.Noted[len(desk.Noted)-1]; noted.Get("full") != "yes" || noted.Get("on") != "2026-12-07" {
		t.Fatalf("noted %v", noted)
	}
}

func TestNobodyMatchesAndNobodyOffersYet(t *testing.T) {
	desk, d := uitest.New(t), &data{}
	desk.Put(welcome.New(desk, d, ui.To(ui.PageWelcome).Set("kind", "coach")))
	uitest.Wants(t, desk.Page(), "No volunteers found", "No offers found")
	uitest.Press(t, desk, "Show available offers")
	uitest.Wants(t, desk.Page(), "No volunteers are available")
}

func TestAFailureIsASentenceWithAWayOn(t *testing.T) {
	for name, view := range map[string]string{"of a volunteer": "mine", "of a lead": "offers"} {
		t.Run(name, func(t *testing.T) {
			desk, d := uitest.New(t), busy()
			d.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
			desk.Put(welcome.New(desk, d, ui.To(ui.PageWelcome).Set("view", view)))
			if b := uitest.Find(desk.Window().Content(), func(b *xwidget.Banner) bool { return b.Message == "The database is damaged." }); b == nil {
				t.Fatal("it does not say what is wrong")
			}
			d.err = nil
			uitest.Press(t, desk, "Try again")
			if b := uitest.Find(desk.Window().Content(), func(b *xwidget.Banner) bool { return true }); b != nil {
				t.Fatal("trying again did not help")
			}
		})
	}
}

func TestReloadKeepsTheViewAndTheChoices(t *testing.T) {
	desk, d := uitest.New(t), busy()
	s := welcome.New(desk, d, ui.To(ui.PageWelcome))
	desk.Put(s)
	near := uitest.Find(desk.Window().Content(), func(f *xwidget.TextField) bool { return f.Prefix == "Postcode area" })
	near.SetText("GU1")
	near.OnChanged("GU1")
	s.(ui.Reloader).Reload(marketplace.Change{})
	if near.Text() != "GU1" || d.asked[len(d.asked)-1].Outcode != "GU1" {
		t.Fatal("what was typed is gone")
	}
}

func TestWithoutAVolunteerThePickupIsArranged(t *testing.T) {
	desk, d := uitest.New(t), busy()
	d.offers = nil
	desk.Put(welcome.New(desk, d, ui.To(ui.PageWelcome).Set("arrival", id(31).String())))
	uitest.Press(t, desk, "Mark as arranged")
	uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].SetValue("nobody")
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal[any](t, desk.Done[0].(marketplace.Batch).Commands[0], marketplace.Arrange{Arrival: id(31), Gap: marketplace.GapPickup})
}
