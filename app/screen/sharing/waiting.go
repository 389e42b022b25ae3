package sharing

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
)

// maxConflicts is how many conflicts are shown on the page.
const maxConflicts = 10

// pending is what the page reads of the marketplace.
type pending struct {
	audit     []query.AuditRow
	conflicts []bookings.BookingRow
}

func (s *screen) loadWaiting() {
	ui.Load(s.desk.Work(), &s.waiting, func(ctx context.Context) (p pending, err error) {
		if p.audit, err = s.data.Audit(ctx); err == nil {
			p.conflicts, err = s.data.Bookings(ctx, bookings.BookingFilter{
				States: []core.BookingState{core.StateConflict}, Mine: !s.desk.Me().Roles.Has(core.RoleCoordinator), Limit: maxConflicts,
			})
		}
		return p, err
	}, func(p pending, err error) {
		if err != nil && !errors.Is(err, visibility.ErrRemoved) { // the page already says so
			s.setAside.Objects = []fyne.CanvasObject{ui.Failure(err, s.loadWaiting)}
			s.setAside.Refresh()
			return
		}
		s.showConflicts(p.conflicts)
		s.showSetAside(p.audit)
	})
}

func (s *screen) showConflicts(rows []bookings.BookingRow) {
	s.conflicts.Objects = nil
	if len(rows) > 0 {
		s.conflicts.Add(xwidget.NewText(xwidget.Strong, "The same nights have been booked on 2 computers"))
	}
	for _, r := range rows {
		settle := ui.CompactButton(xwidget.Secondary, "View double booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, r.Booking)) })
		s.conflicts.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, r.Guest),
			xwidget.NewText(xwidget.Muted, r.RoomTitle+", "+r.WholeStay().From.Long()+" to "+r.Dates.To.Long()))), settle))
	}
	s.conflicts.Hidden = len(rows) == 0
	s.conflicts.Refresh()
}

// groups are the outcomes that set an entry aside, in plain words.
var groups = []struct {
	outcome        core.Outcome
	title, meaning string
}{
	{core.Waiting, "Waiting to be applied", "You do not need to do anything. Settle will apply the changes " +
		"automatically when the missing information arrives."},
	{core.Unreadable, "Update needed", "Another computer has a newer version of Settle. Install the latest version on this computer. Nothing will be lost."},
	{core.Void, "Rejected", "A change is rejected if the person who made it did not have permission, or if it " +
		"clashes with an earlier change. Settle keeps a record of it."},
}

func (s *screen) showSetAside(rows []query.AuditRow) {
	s.setAside.Objects = nil
	if len(rows) == 0 {
		s.setAside.Add(xwidget.NewText(xwidget.Muted, "All the changes received have been applied."))
		s.setAside.Refresh()
		return
	}
	s.setAside.Add(xwidget.NewText(xwidget.Strong, "Changes not applied"))
	for _, g := range groups {
		of := []query.AuditRow{}
		for _, r := range rows {
			if r.Outcome == g.outcome {
				of = append(of, r)
			}
		}
		if len(of) == 0 {
			continue
		}
		s.setAside.Add(xwidget.NewText(xwidget.Body, g.title+": "+plural.Count(len(of), "change", "changes")+". "+g.meaning))
		s.setAside.Add(xwidget.Row(0, xwidget.NewLink("View "+them(len(of)), func() { s.sheet(g.title, of) })))
	}
	s.setAside.Refresh()
}

func them(n int) string {
	if n == 1 {
		return "change"
	}
	return "changes"
}

// maxSetAside is how many changes the sheet lists.
const maxSetAside = 100

func (s *screen) sheet(title string, rows []query.AuditRow) {
	lines := make([]fyne.CanvasObject, 0, len(rows))
	for _, r := range rows[:min(len(rows), maxSetAside)] {
		who := cmp.Or(r.By, "Unknown computer")
		lines = append(lines, xwidget.Inset(look.Space8, 0, look.Space8, 0, xwidget.VBox(0,
			xwidget.NewText(xwidget.Strong, who+", "+r.At.Date().Long()),
			xwidget.NewText(xwidget.Body, "This change relates to "+aboutKind(r.Kind)+". "+why(r.Verdict)+"."))))
	}
	if more := len(rows) - maxSetAside; more > 0 {
		lines = append(lines, xwidget.NewText(xwidget.Muted, "And "+plural.Number(more)+" more."))
	}
	s.desk.Sheet(title, xwidget.NewScroll(xwidget.Ruled(lines...)))
}

// kinds says what an entry is about, by the first word of its kind.
var kinds = map[string]string{
	"room": "a room", "home": "a home", "booking": "a booking", "arrival": "an arrival", "offer": "an offer of help", "pairing": "a volunteer match",
	"member": "a member", "ring": "access to encrypted details", "org": "an organisation", "organisation": "an organisation", "cap": "the rent cap",
	"log": "Settle’s record of a computer’s earlier changes", "node": "a computer’s connection settings",
	"keeper": "a room’s calendar", "letter": "a message", "system": "how the system was set up", "erased": "personal details that were erased",
}

func aboutKind(kind string) string {
	first, _, _ := strings.Cut(kind, ".")
	if words, ok := kinds[first]; ok {
		return words
	}
	return "something that this version of Settle does not recognise"
}

// why says why an entry is set aside.
func why(v core.Verdict) string {
	switch {
	case v.Outcome == core.Unreadable:
		return "Install the latest version of Settle to apply it"
	case v.Why == "ahead":
		return "It is dated in the future, because a computer’s clock is wrong. " +
			"Settle will apply the change automatically when that time comes"
	case v.Outcome == core.Waiting:
		return "Settle will apply it automatically when the missing information arrives from another computer"
	case v.Why == "revoked":
		return "It was made on a computer that had been removed"
	}
	return "The person who made it did not have permission, or it clashed with an earlier change"
}
