package listing

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/signup/offering"
)

const mostResidents = 20

// RoomQuestions is the fields that offer a room. The start page and the editor both show them, and their labels are the
// headings of a sign-up form. The answers are enough to propose the room and to complete an arrival pack.
// A page may hide those that do not apply, and they are then not checked.
type RoomQuestions struct {
	Address, Postcode, Rent, Adults, Children, From, Until *xwidget.Field

	// Cap is under the rent. It is hidden until a page knows the rent cap.
	Cap *xwidget.Text

	street, postcode *xwidget.TextField
	rent             *xwidget.MoneyField
	bills            *xwidget.CheckBox
	adults, children *xwidget.NumberField
	from, until      *xwidget.DateField
	household        *fyne.Container
	dates            *xwidget.Details
}

// NewRoomQuestions returns empty questions. It calls moved after a change of the postcode, and priced after one of the rent or bills.
func NewRoomQuestions(now func() time.Time, longestStreet int, moved, priced func()) *RoomQuestions {
	q := &RoomQuestions{
		street: xwidget.NewTextField(""), postcode: xwidget.NewTextField(""), rent: xwidget.NewMoneyField("a week"),
		bills:  xwidget.NewCheckBox("Rent includes bills", func(bool) { priced() }),
		adults: xwidget.NewNumberField(1, mostResidents), children: xwidget.NewNumberField(0, mostResidents),
		from: xwidget.NewDateField(nil), until: xwidget.NewDateField(nil),
	}
	q.from.Ahead, q.until.Ahead = true, true
	q.street.MaxLength, q.postcode.MaxLength, q.postcode.Chars = longestStreet, 10, 10
	q.postcode.OnChanged, q.rent.OnChanged = func(string) { moved() }, func(string) { priced() }
	q.from.Now, q.until.Now = now, now
	q.Address = xwidget.NewField("Address", "House number, street and town", q.street)
	q.Postcode = xwidget.NewField("Postcode", "For example, GU2 7XX", q.postcode)
	q.Rent = xwidget.NewField("Weekly rent", "", q.rent)
	q.Cap = xwidget.NewText(xwidget.Body, "")
	q.Cap.Hidden = true
	q.Adults = xwidget.NewField("Adults in the home", "Including the host", q.adults)
	q.Children = xwidget.NewField("Children in the home", "Under 18", q.children)
	q.From = xwidget.NewField("Room available from (optional)", "", q.from)
	q.Until = xwidget.NewField("Room available until (optional)", "", q.until)
	q.household = FieldPair(q.Adults, q.Children)
	q.dates = xwidget.NewDetails("The room is only available for some dates", FieldPair(q.From, q.Until))
	return q
}

// FieldPair puts 2 fields side by side where they fit.
func FieldPair(a, b fyne.CanvasObject) *fyne.Container {
	return xwidget.Columns(2, 200, look.Space16, a, b)
}

// Content lays the questions out, with any that the page asks about the rent cap and the household.
func (q *RoomQuestions) Content(aboutCap, aboutHousehold []fyne.CanvasObject) *fyne.Container {
	// Bills come before the rent, whose error would move the box while it is being clicked.
	first := []fyne.CanvasObject{FieldPair(q.Address, q.Postcode), q.bills, xwidget.VBox(look.Space4, q.Rent, q.Cap)}
	household := append([]fyne.CanvasObject{q.household}, aboutHousehold...)
	return xwidget.VBox(look.Space16, slices.Concat(first, aboutCap, household, []fyne.CanvasObject{q.dates})...)
}

// Fields returns the fields in their order.
func (q *RoomQuestions) Fields() []*xwidget.Field {
	return []*xwidget.Field{q.Address, q.Postcode, q.Rent, q.Adults, q.Children, q.From, q.Until}
}

// Named returns the field that an error is about, or nil.
func (q *RoomQuestions) Named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{
		"address": q.Address, "outcode": q.Postcode, "postcode": q.Postcode, "rent": q.Rent, "from": q.From, "until": q.Until,
		"adults": q.Adults,
	}[field]
}

// Ask chooses whether to ask who lives there, and when the room is available.
func (q *RoomQuestions) Ask(household, dates bool) {
	q.household.Hidden, q.Adults.Hidden, q.Children.Hidden = !household, !household, !household
	q.dates.Hidden = !dates
}

// SetPlace fills in the address.
func (q *RoomQuestions) SetPlace(street, postcode string) {
	q.street.SetText(street)
	q.postcode.SetText(postcode)
}

// SetRent fills in the rent, unless it is zero.
func (q *RoomQuestions) SetRent(week core.Pence, in core.Included) {
	if q.bills.SetChecked(in&core.IncludesBills != 0); week > 0 {
		q.rent.SetPence(int64(week))
	}
}

// SetHousehold fills in who lives there, as far as that is known.
func (q *RoomQuestions) SetHousehold(adults, children int) {
	if adults > 0 {
		q.adults.SetValue(adults)
	}
	if adults+children > 0 {
		q.children.SetValue(children)
	}
}

// Read returns the answers. One that is not valid is zero.
func (q *RoomQuestions) Read() offering.Offer {
	o := offering.Offer{
		Street: strings.TrimSpace(q.street.Text()), Postcode: strings.TrimSpace(q.postcode.Text()), Week: ui.PenceIn(q.rent),
		From: ui.DateIn(q.from), Until: ui.DateIn(q.until),
	}
	o.Adults, _ = q.adults.Value()
	o.Children, _ = q.children.Value()
	if q.bills.Checked {
		o.Included = core.IncludesBills
	}
	return o
}

// Check shows each problem at its field. Unless the answers must be complete, only the postcode is needed.
func (q *RoomQuestions) Check(ref *assets.Reference, today core.Date, complete bool) {
	for _, f := range q.Fields() {
		f.SetError("")
	}
	o := q.Read()
	for _, problem := range o.Problems(ref, members.ContactDetails{}, today) {
		if f := q.Named(problem.Field); f != nil && (complete || f != q.Address && f != q.Rent) {
			f.SetError(core.Sentence(problem))
		}
	}
	if _, err := q.rent.Pence(); err != nil && q.rent.Text() != "" {
		q.Rent.Check(err)
	}
	for field, date := range map[*xwidget.Field]*xwidget.DateField{q.From: q.from, q.Until: q.until} {
		if _, err := date.Value(); err != nil {
			field.Check(err)
		}
		if field.Error != "" {
			q.dates.SetOpen(true)
		}
	}
	// Both numbers or neither, or a pack could say that only adults live in a home with children.
	if complete || q.adults.Text()+q.children.Text() != "" {
		checkCount(q.Adults, q.adults, "Enter how many adults live in the home.")
		checkCount(q.Children, q.children, "Enter how many children live in the home, or 0.")
	}
	for _, f := range q.Fields() {
		if f.Hidden {
			f.SetError("")
		}
	}
}

func checkCount(f *xwidget.Field, n *xwidget.NumberField, ifEmpty string) {
	_, err := n.Value()
	if f.Check(err); strings.TrimSpace(n.Text()) == "" {
		f.SetError(ifEmpty)
	}
}
