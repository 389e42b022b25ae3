package volunteering_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

var minePage = ui.To(ui.PageWelcome).Set("view", "mine")

// helper is a scheme in which Tomasz volunteers on his own computer.
type helper struct {
	*smallscheme.Scheme
	tomasz *storetest.Computer
}

func newHelper(t *testing.T) *helper {
	t.Helper()
	s := smallscheme.New(t)
	return &helper{s, s.Join("Tomasz Nowak", "RA2", core.RoleVolunteer)}
}

func (h *helper) offers(kind core.OfferKind, places int) core.ID {
	h.T.Helper()
	return h.Offer(h.tomasz.Person, kind, func(c *volunteers.MakeOffer) { c.Facts.Capacity = places })
}

// askFor requests one-off help at 10:30, in so many days.
func (h *helper) askFor(offer, guest core.ID, inDays core.Date) core.ID {
	h.T.Helper()
	at := core.InstantOf((h.Today() + inDays).Time().Add(10*time.Hour + 30*time.Minute))
	return h.Do(h.Founder, volunteers.AskVolunteer{Offer: offer, Arrival: guest, At: at}).Began[0]
}

// supports matches Tomasz with Amara, who lands today.
func (h *helper) supports(kind core.OfferKind) core.ID {
	h.T.Helper()
	return h.Match(h.offers(kind, 1), h.Guest("Amara", 0))
}

func (h *helper) wait(days int) { h.Now = h.Now.AddDate(0, 0, days) }

func (h *helper) delay(guest core.ID, by time.Duration) {
	h.T.Helper()
	h.ChangeGuest(guest, func(f *core.ArrivalFacts) { f.At = core.InstantOf(f.At.Time().Add(by)) })
}

// mine opens Tomasz's own page.
func (h *helper) mine() *uitest.Desk {
	h.T.Helper()
	return open(h.Scheme, h.tomasz, minePage)
}

// shows checks Tomasz's own page.
func (h *helper) shows(wanted, unwanted string) {
	h.T.Helper()
	page := h.mine().Page()
	uitest.Wants(h.T, page, wanted)
	uitest.Lacks(h.T, page, unwanted)
}

// presses uses a button on Tomasz's page, and saves the dialog that it opens, if any.
func (h *helper) presses(label string) {
	h.T.Helper()
	desk := h.mine()
	if uitest.Press(h.T, desk, label); len(desk.Dialogs) > 0 {
		expect.Equal(h.T, submit(desk), true, label, uitest.Said(desk.LastDialog().Content))
	}
	expect.Len(h.T, desk.Failed, 0, label)
}

func open(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	s.T.Helper()
	desk := s.Desk(on)
	desk.SayYes = true
	desk.Put(volunteering.New(desk, on.Store, r))
	return desk
}

// pairing reads a pairing on the founder's computer.
func pairing(s *smallscheme.Scheme, id core.ID) volunteers.PairingRow {
	s.T.Helper()
	rows, err := s.Founder.Pairings(s.T.Context(), volunteers.PairingFilter{IDPrefix: id.String()})
	expect.NoError(s.T, err)
	expect.Len(s.T, rows, 1)
	return rows[0]
}

func (h *helper) states(pairings ...core.ID) string {
	h.T.Helper()
	var all []string
	for _, id := range pairings {
		all = append(all, pairing(h.Scheme, id).State.String())
	}
	return strings.Join(all, " ")
}

// submit presses the last dialog's main button, and reports whether the dialog closed.
func submit(desk *uitest.Desk) bool {
	desk.LastDialog().Verbs[1].Do()
	return desk.LastDialog().Closed
}

func input[W fyne.CanvasObject](desk *uitest.Desk, n int) W {
	return uitest.All[W](desk.LastDialog().Content)[n]
}

func grid(desk *uitest.Desk) *xwidget.Grid { return uitest.All[*xwidget.Grid](desk.Page())[0] }

// damaged cannot list offers while it has an error.
type damaged struct {
	*sqlite.Store
	err error
}

func (d *damaged) Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error) {
	if d.err != nil {
		return nil, d.err
	}
	return d.Store.Offers(ctx, f)
}

func TestAFailureIsASentenceWithAWayOn(t *testing.T) {
	s := smallscheme.New(t)
	s.Offer(s.Founder.Person, core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Title = "Coffee on Fridays" })
	for _, view := range []string{"mine", "offers"} {
		desk, store := s.Desk(s.Founder), &damaged{s.Founder.Store, core.Errorf(core.Damaged, "The database is damaged.")}
		desk.Put(volunteering.New(desk, store, ui.To(ui.PageWelcome).Set("view", view)))
		uitest.Wants(t, desk.Page(), "The database is damaged.")
		store.err = nil
		uitest.Press(t, desk, "Try again")
		uitest.Lacks(t, desk.Page(), "The database is damaged.")
		uitest.Wants(t, desk.Page(), "Coffee on Fridays")
	}
}

func TestReloadKeepsTheViewAndTheChoices(t *testing.T) {
	s := smallscheme.New(t)
	for name, area := range map[string]string{"Ann Clarke": "GU1", "Reg Redhill": "RH1"} {
		s.Offer(s.Member(name), core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Facts.Outcodes = []string{area} })
	}
	desk := s.Desk(s.Founder)
	screen := volunteering.New(desk, s.Founder.Store, ui.To(ui.PageWelcome))
	desk.Put(screen)
	near := uitest.Find(desk.Page(), func(f *xwidget.TextField) bool { return f.Prefix == "Postcode area" })
	near.SetText("GU1")
	near.OnChanged("GU1")
	screen.(ui.Reloader).Reload(core.Change{})
	expect.Equal(t, near.Text(), "GU1")
	expect.Equal(t, volunteersListed(desk), []string{"Ann Clarke"})
}
