package xwidget

import (
	"regexp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// Copyable is how much of a page may be copied.
type Copyable int

// From the most to the least confidential page.
const (
	CopyNothing  Copyable = iota
	CopyContacts          // its title, phone numbers and email addresses
	CopyAnything
)

func (c Copyable) refusal() string {
	if c == CopyContacts {
		return "This page is confidential. You can only copy its title, phone numbers and email addresses."
	}
	return "This page is confidential, so you cannot copy its text."
}

var (
	emailAddress = regexp.MustCompile(`[\pL\d][\pL\d._%+'-]*@[\pL\d-]+(?:\.[\pL\d-]+)+`)
	phoneNumber  = regexp.MustCompile(`(?:\+|\b00)[1-9](?:[\pZ()-]{0,2}\d){7,14}\b|(?:\(0\d\d{1,3}\)(?:[\pZ-]?\d){6,8}|\b0\d\d(?:[\pZ-]?\d){7,8})\b`)
	// formula matches typed text that a spreadsheet would run when it is pasted. A phone number is harmless.
	formula = regexp.MustCompile(`(^|[\t\r\n])([ "]*(?:[=@]|[+-][^\t\r\n]*[A-Za-z][(|]))`)
)

// contactsIn returns the phone numbers in a text, then its email addresses.
func contactsIn(text string) []string {
	phones := phoneNumber.FindAllString(emailAddress.ReplaceAllString(text, ","), -1)
	return slices.Compact(append(phones, emailAddress.FindAllString(text, -1)...))
}

func copyText(text string) {
	fyne.CurrentApp().Clipboard().SetContent(formula.ReplaceAllString(text, "$1'$2"))
}

// TappedSecondary offers to copy the control's text. Fyne does not pass the click on to the page.
func (c *control) TappedSecondary(ev *fyne.PointEvent) {
	defer fault.Recover()
	offerCopy(c.self, ev)
}

// TappedSecondary offers to copy the text under the pointer.
func (m *modal) TappedSecondary(ev *fyne.PointEvent) {
	defer fault.Recover()
	offerCopy(m.self, ev)
}

// TappedSecondary offers to copy the header's text.
func (g *headerGuard) TappedSecondary(ev *fyne.PointEvent) {
	defer fault.Recover()
	offerCopy(g.header, ev)
}

// offerCopy opens a menu for the text at a right click on o.
func offerCopy(o fyne.CanvasObject, ev *fyne.PointEvent) {
	c, text := canvasOf(o), textAt(o, ev.Position)
	if holder == nil || c == nil || text == "" {
		return
	}
	if _, inMenu := frontOf(c).(*popover); inMenu {
		return
	}
	useKeyboard(false)
	m := &menu{items: copyActions(text)}
	if len(m.items) == 0 {
		const width = 320
		refusal := Pad(look.Space16, NewText(Body, holder.copyable().refusal()))
		newPopover(o, refusal, width, nil).moveTo(ev.AbsolutePosition)
		return
	}
	m.openAt(o, 0)
	m.open.moveTo(ev.AbsolutePosition)
}

func copyActions(text string) (all []*Button) {
	add := func(label string, do func()) { all = append(all, NewButton(Quiet, label, do)) }
	allowed, writeEmail := holder.copyable(), holder.writeEmail
	if allowed == CopyNothing {
		return nil
	}
	contacts := contactsIn(text)
	for _, contact := range contacts {
		add("Copy "+contact, func() { copyText(contact) })
		if emailAddress.MatchString(contact) {
			add("Write email to "+contact, func() { writeEmail(contact) })
		}
	}
	if (allowed == CopyAnything || text == holder.Title()) && !slices.Contains(contacts, text) {
		add("Copy text", func() { copyText(text) })
	}
	return all
}

// textAt returns the whole of the paragraph, cell or label at a point of o, even if it is drawn cut short.
func textAt(o fyne.CanvasObject, point fyne.Position) (text string) {
	point = point.Add(o.Position())
	eachPlaced(o, fyne.Position{}, func(part fyne.CanvasObject, at fyne.Position) bool {
		within, size := point.Subtract(at), part.Size()
		if within.X < 0 || within.Y < 0 || within.X >= size.Width || within.Y >= size.Height {
			return false
		}
		switch part := part.(type) {
		case *gridRow:
			text = part.textAt(within.X)
		case *Link:
			text = part.Text
		case *CheckBox:
			text = part.Label
		case interface {
			fyne.CanvasObject
			fyne.Accessible
		}:
			if len(partsOf(part)) == 0 {
				text = part.AccessibilityLabel()
			}
		}
		return true
	})
	return strings.TrimSpace(text)
}

func (r *gridRow) textAt(x float32) string {
	if column := r.g.header.at(x); column >= 0 && r.loaded {
		return r.cells[column].shows.words()
	}
	return ""
}
