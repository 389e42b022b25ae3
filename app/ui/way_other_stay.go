package ui

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// OldStay is the part of [OtherStayForm] that ends the booking which the guest is leaving.
type OldStay interface {
	Content() fyne.CanvasObject
	// Show updates the questions for the new stay's nights, which are zero while they are not valid.
	Show(nights core.Range)
	// With returns the command that also ends the booking, or sets an error on a field.
	With(bed arrivals.Arrange) command.Command
}

// HotelFor returns the command with which a form for a hotel starts.
func HotelFor(guest core.ID, nights core.Range) arrivals.Arrange {
	return arrivals.Arrange{Arrival: guest, Gap: core.GapBed, Nights: nights, Place: guests.OtherPlace{Kind: guests.Hotel}}
}

// RecordHotel opens the form for a bed outside Settle.
func RecordHotel(desk Desk, guest core.ID, nights core.Range) {
	OtherStayForm(desk, HotelFor(guest, nights), nil).Show(desk)
}

// OtherStayForm records or changes a stay outside Settle. It starts with what the command has. old may be nil.
func OtherStayForm(desk Desk, c arrivals.Arrange, old OldStay) ActForm {
	isNew := c.Replaces.IsZero()
	q := newOtherStayQuestions(desk, c, isNew && old == nil)
	form := ActForm{Title: "Record a bed arranged elsewhere", Verb: "Save", Content: []fyne.CanvasObject{q.box}}
	if isNew {
		form.ToastFor = q.recorded
	} else {
		form.Title, form.Toast = "Change this stay", "The stay has been changed."
	}
	if old != nil {
		form.Title = "Move to a hotel or family"
		form.Box = xwidget.WideBox(look.Space16)
		form.Content = []fyne.CanvasObject{xwidget.Columns(2, 400, look.Space24, q.box, old.Content())}
		q.dates.OnRange = func(from, to time.Time) {
			q.showTotal()
			old.Show(core.Range{From: DateOf(from), To: DateOf(to)})
		}
		old.Show(c.Nights)
	}

	form.Command = func() command.Command {
		if q.kind.Value() == inOwnHome {
			return arrivals.RecordOwnHome{Arrival: c.Arrival}
		}
		c.Nights, _ = q.readNights() // a field with an error stops the form
		c.Place = q.readPlace()
		c.Clears = !isNew
		if old == nil {
			return c
		}
		return old.With(c)
	}
	return form
}

// inOwnHome is an answer beside the kinds of place.
const inOwnHome = "own home"

type otherStayQuestions struct {
	was guests.OtherPlace

	kind, payer *xwidget.Select
	dates       *xwidget.DateRangeField
	address     *xwidget.TextField
	price       *xwidget.MoneyField
	readNights  func() (core.Range, bool)

	priceField         *xwidget.Field
	box, details, cost *fyne.Container
	ownHome, total     *xwidget.Text
}

func newOtherStayQuestions(desk Desk, c arrivals.Arrange, offersOwnHome bool) *otherStayQuestions {
	q := &otherStayQuestions{was: c.Place}
	kinds := []xwidget.Option{
		{Value: string(guests.Hotel), Label: guests.Hotel.Label()},
		{Value: string(guests.Family), Label: guests.Family.Label()},
		{Label: "Somewhere else"},
	}
	if offersOwnHome {
		kinds = append(kinds, xwidget.Option{Value: inOwnHome, Label: "Their own home"})
	}
	q.kind = xwidget.NewSelect("Select", kinds, func(xwidget.Option) {
		q.showKind()
		RefreshDialog(desk)
	})
	q.kind.SetValue(string(c.Place.Kind))

	var nights *xwidget.Field
	nights, q.readNights = NightsField(desk, c.Nights)
	q.dates = nights.Control.(*xwidget.DateRangeField)
	q.address = xwidget.NewTextField("")
	q.address.SetText(c.Place.Address)
	where := xwidget.NewField("Name, address and phone number (optional)",
		"Put a comma after the name. This goes in the guest’s pack. Hosts and volunteers cannot read it.", q.address)

	q.cost = q.newCost()
	q.dates.OnRange = func(time.Time, time.Time) { q.showTotal() }
	q.details = xwidget.VBox(look.Space16, nights, where.WithKey("address"), q.cost)
	q.ownHome = xwidget.NewText(xwidget.Body, "Settle will stop asking for a bed or a next home.")
	q.box = xwidget.VBox(look.Space16, xwidget.NewField("Where will they stay?", "", q.kind), q.details, q.ownHome)
	q.showKind()
	return q
}

func (q *otherStayQuestions) newCost() *fyne.Container {
	q.price = xwidget.NewMoneyField("a night")
	if q.was.Night > 0 {
		q.price.SetPence(int64(q.was.Night))
	}
	q.priceField = xwidget.NewField("Price (optional)", "", q.price).WithKey("price")
	q.payer = xwidget.NewSelect("Select", []xwidget.Option{
		{Value: guests.PayerCodes[core.PayerUnset], Label: "Not known"},
		{Value: guests.PayerCodes[core.PayerTrust], Label: "The trust"},
		{Value: guests.PayerCodes[core.PayerGuest], Label: "The guest"},
	}, nil)
	q.payer.SetValue(guests.PayerCodes[q.was.Payer])

	q.total = xwidget.NewText(xwidget.Muted, "")
	q.price.OnChanged = func(string) { q.showTotal() }
	q.showTotal()
	questions := xwidget.Columns(2, 160, look.Space16, q.priceField, xwidget.NewField("Who pays?", "", q.payer))
	return xwidget.VBox(look.Space8, questions, q.total)
}

// nights is zero while the dates are not valid.
func (q *otherStayQuestions) nights() int {
	from, to, _ := q.dates.Value()
	return xwidget.Nights(from, to)
}

// showTotal always fills its line, so that typing a price does not move the buttons.
func (q *otherStayQuestions) showTotal() {
	price, err := q.price.Pence()
	if err != nil || price == 0 || q.nights() == 0 {
		q.total.SetContent("Enter the dates and price to see the total.")
		return
	}
	total := core.Pence(price) * core.Pence(q.nights())
	q.total.SetContent("The total for " + plural.Of(q.nights(), "night") + " is " + total.String() + ".")
}

// recorded is the toast for a new stay.
func (q *otherStayQuestions) recorded() string {
	start := "You have recorded " + plural.Of(q.nights(), "night")
	switch q.kind.Value() {
	case inOwnHome:
		return "You have recorded that they will live in their own home."
	case string(guests.Hotel):
		return start + " in a hotel."
	case string(guests.Family):
		return start + " with family or friends."
	}
	return start + " in a bed arranged elsewhere."
}

func (q *otherStayQuestions) showKind() {
	isOwnHome := q.kind.Value() == inOwnHome
	q.details.Hidden = isOwnHome
	q.ownHome.Hidden = !isOwnHome

	kind := guests.PlaceKind(q.kind.Value())
	hadPrice := kind == q.was.Kind && q.was.Price() != ""
	q.cost.Hidden = kind != guests.Hotel && !hadPrice
}

func (q *otherStayQuestions) readPlace() guests.OtherPlace {
	place := guests.OtherPlace{Kind: guests.PlaceKind(q.kind.Value()), Address: q.address.Text()}
	if q.cost.Hidden {
		return place
	}
	place.Payer = core.Payer(max(0, slices.Index(guests.PayerCodes, q.payer.Value())))
	if q.price.Text() != "" {
		pence, err := q.price.Pence()
		q.priceField.Check(err)
		place.Night = core.Pence(pence)
	}
	return place
}

// RefreshDialog lays out the open dialog again, after some of its questions have been shown or hidden.
func RefreshDialog(desk Desk) {
	if dialog := desk.Window().Canvas().Overlays().Top(); dialog != nil {
		dialog.Refresh()
	}
}
