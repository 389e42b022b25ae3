package home_test

import (
	"context"
	"strings"
	"testing"

	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

// failing is a section that cannot be read.
type failing struct{ cards.OwnSection }

func (failing) Read(context.Context, command.Me) (func(*cards.OwnPage), error) {
	return nil, core.Errorf(core.Damaged, "It is damaged.")
}

func TestEachTaskIsShownOnceAsACardOrARow(t *testing.T) {
	const card, row, uncovered = "Buddy for Ada Example", "Can you support Ada Example as their buddy?", "changed your contact details"
	s := smallscheme.New(t)
	tomasz := s.Join("Tomasz Nowak", "RXX", core.RoleVolunteer)
	s.Ask(s.Offer(tomasz.Person, core.OfferBuddy), s.Guest("Ada", 30))
	s.Do(s.Founder, amend.SetContact{Person: tomasz.Person, Phone: new("07700 900123")})
	showsOnce := func(w *window, texts ...string) {
		t.Helper()
		for _, text := range texts {
			expect.Equal(t, strings.Count(strings.Join(w.lines(), "\n"), text), 1, text, w.lines())
		}
	}
	w := open(s, tomasz)
	showsOnce(w, card, uncovered)
	w.lacks(row)

	w.Put(home.New(w.Desk, w.store, homePage, failing{volunteering.Section(w.Desk, w.store)}))
	showsOnce(w, "It is damaged.", row, uncovered)
	w.lacks(card)

	s.Do(s.Founder, members.ChangeRoles{Person: tomasz.Person, Org: "RXX", Roles: core.RoleVolunteer | core.RoleLead})
	w = open(s, tomasz)
	showsOnce(w, row)
	w.lacks(card)
}

func TestALeadWhoHostsIsWarnedUntilTheyRepay(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Lena Lead", "RA2", core.RoleLead|core.RoleHost)
	first := s.Today() + 1
	stay := s.MoveIn(s.Room(host.Person), s.Guest("Ada", 1))
	s.Do(s.Founder, payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	s.Now = s.Now.AddDate(0, 0, 22)
	s.Do(s.Founder, bookings.MarkLeft{Booking: stay})
	books, err := s.Founder.PaymentBooks(t.Context(), "RA2")
	expect.NoError(t, err)
	s.Do(s.Founder, books.List(first))
	s.Do(s.Founder, bookings.CorrectBooking{Booking: stay, Week: 75_00, Agreed: true})

	w := open(s, host)
	w.wants("You may need to repay £")
	s.Do(s.Founder, bookings.CorrectBooking{Booking: stay, Week: 110_00, Agreed: true})
	w.screen.(ui.Reloader).Reload(core.Change{})
	w.lacks("to repay")
}
