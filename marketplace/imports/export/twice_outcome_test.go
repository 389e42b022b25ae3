package export_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

var (
	streetAddress = regexp.MustCompile(`\d+ [A-Z]\w+ Road`)
	anID          = regexp.MustCompile(`\b[0-9a-f]{10,32}\b`)
)

// outcome describes all that tidying must leave alone. It has no IDs, and no times of day.
func (h *recordsHistory) outcome() (all []string) {
	say := func(format string, args ...any) {
		all = append(all, anID.ReplaceAllString(fmt.Sprintf(format, args...), "ID"))
	}
	ctx := h.t.Context()
	for _, r := range h.rooms() {
		d := must(h.RoomDetail(ctx, r.Room))
		say("room %s: %s, %s, %s, %s, %s, stopped %t, approved %t", d.Address, d.Title, d.State, d.Week, d.Facts.Bathroom,
			d.Facts.Features.Names(), d.Clearance.Stopped, d.Clearance.Warning() == "")
	}
	for _, o := range must(h.Offers(ctx, volunteers.OfferFilter{})) {
		say("offer %s by %s", o.Facts.Kind, o.Volunteer)
	}
	for _, a := range h.arrivals() {
		say("arrival %s on %s", a.Name, a.At.Date())
	}
	for _, row := range h.figures() {
		say("nights %s", row)
	}
	for month := core.NewDate(2037, 3, 1); month <= h.today(); month = core.DateOf(month.Time().AddDate(0, 1, 0)) {
		for _, stay := range must(payment.ReadMonth(ctx, h.Store, "RA2", month, h.today())).Stays() {
			if !slices.ContainsFunc(h.guests, func(g *guest) bool { return g.losesTerms && strings.HasSuffix(stay.Guest, g.family) }) {
				say("rent for %s: %s to %s for %s", month, stay.ToPay, stay.Host, stay.Guest)
			}
		}
	}
	for _, g := range h.guests {
		h.describeGuest(g, say)
	}
	slices.Sort(all)
	return all
}

// differences returns the lines that only one playing has.
func differences(plain, tidied []string) (all []string) {
	tidied = slices.Clone(tidied)
	for _, line := range plain {
		if i := slices.Index(tidied, line); i >= 0 {
			tidied = slices.Delete(tidied, i, i+1)
		} else {
			all = append(all, "Without tidying: "+line)
		}
	}
	for _, line := range tidied {
		all = append(all, "With tidying: "+line)
	}
	return all
}

func (h *recordsHistory) describeGuest(g *guest, say func(string, ...any)) {
	record := h.recordsOf(g)[0]
	for _, b := range h.staysOf(g) {
		say("%s stays from %s: %s", g.family, b.Dates, b.State)
	}
	document := must(pack.Read(h.t.Context(), h.Store, record, h.now)).Document()
	say("%s’s pack has %s", g.family, slices.Compact(streetAddress.FindAllString(fmt.Sprint(document), -1)))
	say("%s has %d matches", g.family, len(must(h.ArrivalDetail(h.t.Context(), record)).Pairings))
	later := core.Range{From: h.today() + 30, To: h.today() + 40}
	for _, place := range h.homes {
		host := h.hostOf(place)
		h.view(func(v command.View) {
			cautions, refusal := caution.Before(v, bookings.RequestBooking{Room: place.room, Arrivals: []core.ID{record}, Dates: later})
			cautions = slices.DeleteFunc(cautions, func(c caution.Caution) bool { return g.losesTerms && strings.Contains(c.Text, "Change who pays") })
			say("%s at %s: %v, %v", g.family, place.street, cautions, refusal)
			orders := must(safety.Guards{}.KeptAway(v)).Orders[record]
			isKept := false
			for _, order := range orders {
				isKept = isKept || order.Keeps(core.Actor{Person: host})
			}
			say("%s and %s: avoided %t, kept apart %t", g.family, place.host, slices.Contains(must(safety.AvoidedMembers(v))[record], host), isKept)
		})
	}
}
