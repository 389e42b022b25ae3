package matching_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// office is a lead's window on a small scheme.
type office struct {
	*uitest.Desk
	t      *testing.T
	scheme *smallscheme.Scheme
	lead   *storetest.Computer
	offers map[string]core.ID
	screen ui.Screen
}

func newOffice(t *testing.T) *office {
	t.Helper()
	s := smallscheme.New(t)
	o := &office{t: t, scheme: s, lead: s.Join("Tom Price", "RA2", core.RoleLead), offers: map[string]core.ID{}}
	o.Desk = s.Desk(o.lead)
	o.SayYes = true
	t.Cleanup(func() { expect.Len(t, o.Failed, 0) })
	return o
}

// do runs a command on the lead's computer, without the page.
func (o *office) do(c command.Command) command.Receipt {
	o.t.Helper()
	return o.scheme.Do(o.lead, c)
}

func (o *office) makeOffer(volunteer core.ID, kind core.OfferKind, capacity int) core.ID {
	return o.scheme.Offer(volunteer, kind, func(c *volunteers.MakeOffer) {
		c.Facts.Capacity = capacity
		if kind == core.OfferPickup {
			c.Facts.Airports = []string{"LHR"}
		}
	})
}

// offer adds volunteers who do not use Settle.
func (o *office) offer(kind core.OfferKind, capacity int, names ...string) {
	for _, name := range names {
		o.offers[name] = o.makeOffer(o.scheme.Member(name), kind, capacity)
	}
}

// offerInSettle adds a volunteer who answers on their own computer.
func (o *office) offerInSettle(org string, kind core.OfferKind, name string) {
	o.offers[name] = o.makeOffer(o.scheme.Join(name, org, core.RoleVolunteer).Person, kind, 1)
}

// arrival records a nurse who lands in 5 weeks.
func (o *office) arrival(name, airport string, edit ...func(*arrivals.RecordArrival)) core.ID {
	o.t.Helper()
	lands := core.InstantOf(time.Date(2027, 2, 9, 6, 5, 0, 0, time.UTC))
	c := arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", Route: core.RouteInternational, At: lands, Airport: airport, Nights: 28},
		Personal: core.Personal{Given: name, Flight: "BA 76"},
	}
	for _, f := range edit {
		f(&c)
	}
	return o.do(c).Began[0]
}

func (o *office) ask(arrival core.ID, kind core.OfferKind, names ...string) {
	o.t.Helper()
	request := match.Request{Need: match.Need{Arrival: arrival, Kind: kind}}
	for _, name := range names {
		request.Offers = append(request.Offers, o.offers[name])
	}
	o.do(match.AskInTurn{Requests: []match.Request{request}})
}

// requestTo returns the first request that a volunteer was sent.
func (o *office) requestTo(name string) *core.Pairing {
	o.t.Helper()
	offer, err := match.Read(o.t.Context(), o.lead.Store, command.View.Offer, o.offers[name])
	expect.NoError(o.t, err)
	expect.AtLeast(o.t, len(offer.Pairings), 1, name)
	return offer.Pairings[0]
}

func (o *office) open(r ui.Route) {
	o.screen = matching.New(o.Desk, o.lead.Store, r)
	o.Put(o.screen)
}

// reload does what the desktop does after a change.
func (o *office) reload() { o.screen.(ui.Reloader).Reload(core.Change{}) }

func (o *office) pressIn(in fyne.CanvasObject, texts ...string) {
	o.t.Helper()
	for _, text := range texts {
		b := uitest.Find(in, func(b *xwidget.Button) bool { return b.Text == text || b.Hint == text })
		if b == nil {
			o.t.Fatalf("no button %q in:\n%s", text, uitest.Said(in))
		}
		b.Tapped(&fyne.PointEvent{})
	}
}

func (o *office) press(texts ...string) {
	o.t.Helper()
	o.pressIn(o.Page(), texts...)
}

func (o *office) wants(texts ...string) {
	o.t.Helper()
	uitest.Wants(o.t, o.Page(), texts...)
}

func (o *office) confirmDialog() { last(last(o.Dialogs).Verbs).Do() }

func (o *office) lastRequests() []match.Request { return last(o.Done).(match.AskInTurn).Requests }

func last[T any](all []T) T { return all[len(all)-1] }

func enter(in fyne.CanvasObject, label, text string) {
	field := uitest.Find(in, func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) })
	field.Control.(interface{ SetText(text string) }).SetText(text)
	if day, ok := field.Control.(*xwidget.DateField); ok {
		day.OnBlur()
	}
}
