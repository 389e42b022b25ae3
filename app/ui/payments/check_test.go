package payments_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/payments"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// unrecorded adds 2 confirmed stays at £10 a night. The second has a change that is waiting.
type unrecorded struct {
	behind
	done     []m.Command
	nextHome m.NextHome // of the guest whose arrival is recorded
}

var (
	_ asplanned.Source  = (*unrecorded)(nil)
	_ payments.Recorder = (*unrecorded)(nil)

	likely, doubtful = m.ID{2}, m.ID{3}
)

func confirmed(id m.ID) m.BookingDetail {
	return m.BookingDetail{
		BookingRow: m.BookingRow{Booking: id, GuestOrg: "RA2", State: m.StateConfirmed, Dates: nights, Side: m.SideGuest, HasChange: id == doubtful},
		Fold:       m.Booking{ID: id, State: m.StateConfirmed, Dates: nights, Held: nights, Week: 7000, Facts: m.BookingFacts{GuestOrg: "RA2"}},
	}
}

func (u *unrecorded) PaymentBooks(ctx context.Context, org string) (*payment.Books, error) {
	books, err := u.behind.PaymentBooks(ctx, org)
	if err != nil {
		return nil, err
	}
	books.Orgs = []string{org}
	for _, b := range []m.BookingDetail{confirmed(likely), confirmed(doubtful)} {
		books.Bookings = append(books.Bookings, payment.Booking{BookingRow: b.BookingRow})
		books.AddOverdue(&m.Room{}, &b.Fold)
	}
	return books, nil
}

func (u *unrecorded) BookingDetail(ctx context.Context, id m.ID) (m.BookingDetail, error) {
	if id == likely || id == doubtful {
		return confirmed(id), nil
	}
	return u.behind.BookingDetail(ctx, id)
}

func (*unrecorded) ArrivalDetail(context.Context, m.ID) (a m.ArrivalDetail, _ error) { return a, nil }

func (u *unrecorded) KnownStays(_ context.Context, bookings []m.ID) (map[m.ID]*probable.Stay, error) {
	all := map[m.ID]*probable.Stay{}
	for _, id := range bookings {
		j := &m.Journey{Lands: m.InstantOf(nights.From.Time())}
		if id != likely && id != doubtful {
			j.Home = u.nextHome
		}
		all[id] = &probable.Stay{News: &probable.News{Now: m.LandingOn(nights.To + 30)}, Booking: id, Dates: nights, Journeys: []*m.Journey{j}}
	}
	return all, nil
}

func (*unrecorded) StayNews(context.Context) (*probable.News, error) { return &probable.News{}, nil }

func (*unrecorded) WhoPays(context.Context, m.ID) (s payment.Stay, _ error) { return s, nil }

func (*unrecorded) MayHaveUndecidedStays(context.Context) (bool, error) { return true, nil }

func (*unrecorded) Agenda(context.Context, today.Query) (today.Agenda, error) {
	return today.Agenda{Orgs: []string{"RA2"}}, nil
}

func (*unrecorded) WithView(context.Context, func(m.View) error) error { return nil }

func (*unrecorded) Pairings(context.Context, m.PairingFilter) ([]m.PairingRow, error) {
	return nil, nil
}

func (u *unrecorded) Do(_ context.Context, c m.Command) (m.Receipt, error) {
	u.done = append(u.done, c)
	return m.Receipt{}, nil
}

func TestExportingAsksOnceAboutUnrecordedStays(t *testing.T) {
	d, data := uitest.New(t), &unrecorded{}
	page := payments.New(d, data, ui.To(ui.PagePayments).Set("month", "2026-11").Set("do", "export"))
	d.Put(page)
	page.(ui.Reloader).Reload(m.Change{})
	expect.Len(t, d.Dialogs, 1)
	form, export := d.Dialogs[0].Content, d.Dialogs[0].Verbs[1].Do
	uitest.Wants(t, form, "A colleague may have changed", "waiting for an answer", "1 other stay", "£242.86")
	first := uitest.All[*xwidget.CheckBox](form)[0]
	first.Tapped(nil)
	uitest.Wants(t, form, "£342.86")
	first.Tapped(nil)
	uitest.All[*xwidget.Select](form)[0].SetValue("csv")

	for _, d.Pick = range []string{"", filepath.Join(t.TempDir(), "missing", "rent.csv")} {
		export()
		expect.Len(t, data.done, 0, "the save was cancelled, or failed")
	}
	d.Pick = filepath.Join(t.TempDir(), "rent.csv")
	export()
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(file), "242.86")
	saved := data.done[0].(m.Batch).Commands
	expect.Len(t, saved, 2)
	expect.Equal[m.Command](t, saved[0], m.MarkArrived{Booking: likely, On: nights.From, AsPlanned: true})
	expect.Equal(t, saved[1].(payment.List).Total(), 24286)
}

func TestExportingAsksAboutARecordedStayUntilItIsCorrected(t *testing.T) {
	d, data := uitest.New(t), &unrecorded{nextHome: m.NextHome{State: m.HomeFound, From: nights.From + 3}}
	page := payments.New(d, data, ui.To(ui.PagePayments).Set("month", "2026-11").Set("do", "export"))
	d.Put(page)
	page.(ui.Reloader).Reload(m.Change{})
	form := d.Dialogs[0].Content
	uitest.Wants(t, form, "Their next home is from", "£242.86")
	uitest.All[*xwidget.CheckBox](form)[0].Tapped(nil)
	uitest.Button(form, "They have left").OnTapped()
	expect.Equal(t, d.Dialogs[1].Title, "Record that the guest has left")
	expect.Len(t, d.Done, 0, "nothing is recorded as a side effect")

	data.nextHome = m.NextHome{}
	page.(ui.Reloader).Reload(m.Change{})
	expect.Len(t, uitest.All[*xwidget.Button](form), 0)
	uitest.Wants(t, form, "1 other stay", "£342.86") // the tick is kept
}

func TestAnEmptyRoomIsOnlyExportedOnceItIsPaidAsBooked(t *testing.T) {
	d, data := uitest.New(t), &unrecorded{nextHome: m.NextHome{State: m.HomeFound, From: nights.From + 3}}
	page := payments.New(d, data, ui.To(ui.PagePayments).Set("month", "2026-11").Set("do", "export"))
	d.Put(page)
	page.(ui.Reloader).Reload(m.Change{})
	form, export := d.Dialogs[0].Content, d.Dialogs[0].Verbs[1].Do
	uitest.All[*xwidget.Select](form)[0].SetValue("csv")
	d.Pick = filepath.Join(t.TempDir(), "rent.csv")
	expect.Equal(t, export(), false)
	uitest.Wants(t, form, "Before you export, select “They have left” or “Pay as booked”")
	expect.Len(t, data.done, 0)

	uitest.Button(form, "Pay as booked").OnTapped()
	data.nextHome.From--
	page.(ui.Reloader).Reload(m.Change{})
	expect.Equal(t, export(), false, "another night is now known to be empty")

	uitest.Button(form, "Pay as booked").OnTapped()
	expect.Equal(t, export(), true)
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(file), "Paid as booked")
	expect.Lacks(t, string(file), "next home")
}
