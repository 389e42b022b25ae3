package payments

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// stayCheck is the list of stays that an export asks about, with its total.
type stayCheck struct {
	month *payment.Month
	stays []asplanned.Rent
	boxes []*xwidget.CheckBox // one for each stay

	total, deducted *xwidget.Text
	deduction, list *fyne.Container
}

func (s *screen) askAboutStays(m *payment.Month, stays []asplanned.Rent) {
	check := newStayCheck(m, stays)
	format := xwidget.NewSelect("", formats, nil)
	format.SetValue("xlsx")
	form := xwidget.WideBox(look.Space8)
	form.Objects = append(s.exportWarnings(m, false),
		xwidget.NewText(xwidget.Muted, "Untick any that did not. They stay off this list until you check them. "+
			"Exporting records that the ticked guests arrived, and that the list has been sent."),
		xwidget.Inset(0, look.Space16, look.Space8, 0, check.list),
		xwidget.NewField("Format", formatHint, format))
	s.desk.Dialog("Did these stays go as booked?", form,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Export for finance", Kind: xwidget.Primary, Do: func() bool {
			bookings, _ := check.ticked()
			then, record := m.AsPlanned(bookings)
			s.save(then, record, fileName(m), format.Value())
			return true
		}})
}

func newStayCheck(m *payment.Month, stays []asplanned.Rent) *stayCheck {
	c := &stayCheck{month: m, list: xwidget.VBox(0)}
	// The doubtful ones come first, so that a long list cannot hide them.
	for _, doubtful := range []bool{true, false} {
		for _, stay := range stays {
			if doubtful == (stay.Doubt != "") {
				c.addStay(stay)
			}
		}
	}
	if recorded := staysToPay(m); recorded > 0 {
		label := plural.Count(recorded, "stay that is", "stays that are") + " already recorded"
		c.addSum(xwidget.Body, label, xwidget.NewLine(xwidget.Body, m.Balances().Total().ToPay.String()))
	}
	c.deducted, c.total = xwidget.NewLine(xwidget.Body, ""), xwidget.NewLine(xwidget.Strong, "")
	c.deduction = c.addSum(xwidget.Body, "Less rent that these hosts have already had", c.deducted)
	c.addSum(xwidget.Strong, "To pay for "+m.Name(), c.total)
	c.addUp()
	return c
}

func staysToPay(m *payment.Month) int {
	var bookings []marketplace.ID
	for _, s := range m.Stays() {
		if s.ToPay > 0 && !slices.Contains(bookings, s.Booking) {
			bookings = append(bookings, s.Booking)
		}
	}
	return len(bookings)
}

func (c *stayCheck) addStay(stay asplanned.Rent) {
	box := xwidget.NewCheckBox(stay.Who(), func(bool) { c.addUp() })
	box.Checked = stay.Doubt == ""
	box.Hint = "Booked from " + stay.Dates.From.Time().Format("2 January") + " to " + stay.Dates.To.Time().Format("2 January")
	if stay.Earlier > 0 {
		box.Hint += ". Includes " + stay.Earlier.String() + " missing from earlier lists"
	}
	c.stays, c.boxes = append(c.stays, stay), append(c.boxes, box)
	words := xwidget.VBox(0, box)
	if stay.Doubt != "" {
		tag := xwidget.NewTag(look.Warning, strings.TrimSuffix(stay.Doubt, "."))
		words.Add(xwidget.Inset(0, 0, look.Space8, look.Space40, xwidget.Flow(0, tag)))
	}
	c.list.Objects = append(c.list.Objects, xwidget.NewRule(),
		xwidget.Row(look.Space16, xwidget.Grow(words), xwidget.NewLine(xwidget.Body, stay.Owed.String())))
}

func (c *stayCheck) addSum(style xwidget.TextStyle, label string, amount *xwidget.Text) *fyne.Container {
	line := xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(style, label)), amount)
	row := xwidget.VBox(0, xwidget.NewRule(), xwidget.Inset(look.Space8, 0, look.Space8, 0, line))
	c.list.Add(row)
	return row
}

func (c *stayCheck) ticked() (bookings []marketplace.ID, owed marketplace.Pence) {
	for i, stay := range c.stays {
		if c.boxes[i].Checked {
			bookings = append(bookings, stay.Booking)
			owed += stay.Owed
		}
	}
	return bookings, owed
}

// addUp takes the total from the list itself, which deducts any overpayment from the same host's rent.
func (c *stayCheck) addUp() {
	bookings, owed := c.ticked()
	then, _ := c.month.AsPlanned(bookings)
	toPay := then.Balances().Total().ToPay
	deducted := toPay - c.month.Balances().Total().ToPay - owed
	c.deduction.Hidden = deducted == 0
	c.total.Content, c.deducted.Content = toPay.String(), deducted.String()
	c.list.Refresh()
}
