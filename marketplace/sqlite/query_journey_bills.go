package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// What a guest pays is compared with her last pack whenever Home or Arrivals loads. Unless she shares a room, it only
// changes with her own record, her beds or who pays, so it is kept between queries.

// billBasis is what every bill depends on.
type billBasis struct {
	members int64 // the revision of the system
	reader  core.Actor
	today   core.Date
	terms   [2]int64 // the number of statements about who pays and imported stays, and the sum of their rows
}

// keptBills is shared by queries, which must not change it.
type keptBills struct {
	basis billBasis
	beds  []arrivals.JourneyBed // with their bills
}

func (k *keptBills) holds(basis billBasis, beds []arrivals.JourneyBed) bool {
	return k != nil && k.basis == basis && slices.EqualFunc(k.beds, beds, func(was, is arrivals.JourneyBed) bool {
		was.News.Bill = is.News.Bill
		return was == is
	})
}

// fillBills adds what each guest pays for her live stays. A list only needs that if there is a sent bill to compare.
func (a *asking) fillBills(ctx context.Context, people []traveller, live map[core.ID]core.Instant) error {
	people = slices.DeleteFunc(slices.Clone(people), func(p traveller) bool { return !p.hasSentBill && !p.maySendPack })
	if len(people) == 0 {
		return nil
	}
	basis := billBasis{members: a.members, reader: a.me, today: a.today}
	_, err := one(ctx, a, "SELECT count(*), ifnull(sum(entry), 0) FROM statement WHERE kind IN list(?)",
		[]any{kindsOf(append(slices.Clip(payment.TermKinds), core.StayImported{})...)}, &basis.terms[0], &basis.terms[1])
	if err != nil {
		return err
	}
	var changed []traveller
	for _, p := range people {
		if fold, mayKeep := a.foldForBills(p); mayKeep && fold.bills.holds(basis, p.beds) {
			copy(p.beds, fold.bills.beds)
		} else {
			changed = append(changed, p)
		}
	}
	if err := a.workOutBills(ctx, changed, live); err != nil {
		return err
	}
	for _, p := range changed {
		if fold, mayKeep := a.foldForBills(p); mayKeep {
			fold.bills = &keptBills{basis, slices.Clone(p.beds)}
			a.keptFolds().put(p.id, fold)
		}
	}
	return nil
}

func (a *asking) foldForBills(p traveller) (fold keptFold, mayKeep bool) {
	fold, _ = a.keptFolds().get(p.id)
	isShared := slices.ContainsFunc(p.beds, func(b arrivals.JourneyBed) bool { return b.Shared })
	return fold, a.revision != 0 && fold.foldKey == p.foldKey && !isShared
}

func (a *asking) workOutBills(ctx context.Context, people []traveller, live map[core.ID]core.Instant) error {
	wanted := map[core.ID]core.Instant{}
	for _, p := range people {
		for _, b := range p.beds {
			if since, isLive := live[b.Booking]; isLive {
				wanted[b.Booking] = since
			}
		}
	}
	if len(wanted) == 0 {
		return nil
	}
	stays, err := a.termsByBooking(ctx, wanted)
	for _, p := range people {
		for i := 0; i < len(p.beds) && err == nil; i++ {
			b := &p.beds[i]
			stay, isLive := stays[b.Booking]
			if !isLive {
				continue
			}
			if !b.RentChanged.IsZero() { // only the whole booking has its earlier rents
				stay, err = decide(ctx, a, func(l *lookups) payment.Stay { return l.WhoPays(b.Booking) })
			}
			_, own := stay.For(p.id).Parts()
			b.News.Bill = arrivals.Bill{Booking: b.Booking, Rent: own.Rent, From: own.Nights.From}
		}
	}
	return err
}
