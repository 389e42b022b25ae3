package asplanned

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// Absent is a stay that this list or another pays for, although its guest may not have been there.
type Absent struct {
	rentpaid.Ongoing
	probable.Absence
	Word *diary.Note // the email or reminder that raised the doubt, if one did
}

// Ways returns how to put the record right, or to end the doubt.
func (a Absent) Ways() []marketplace.Way {
	if a.Word == nil {
		return []marketplace.Way{a.Way}
	}
	return []marketplace.Way{a.Way, {Label: "Mark as done", Do: diary.MarkDone{Note: a.Word.ID}}}
}

// CheckOngoing returns the stays whose guests may not have been there. None of their rent is held back.
func CheckOngoing(ctx context.Context, src Source, m *payment.Month) (all []Absent, _ error) {
	news, err := src.StayNews(ctx)
	if err != nil {
		return nil, err
	}
	stays, inDoubt := m.Ongoing(), news.InDoubt()
	var bookings []marketplace.ID
	for _, s := range stays {
		bookings = append(bookings, s.Booking)
	}
	known, err := knownStays(ctx, src, bookings)
	if err != nil {
		return nil, err
	}
	for i, s := range stays {
		if absence := known[i].Absence(s.Nights); absence.Doubt != "" {
			all = append(all, Absent{s, absence, news.WordAbout(s.Booking)})
		} else if news.WordFrom(known[i].Host) != nil && !slices.Contains(inDoubt, s.Booking) {
			inDoubt = append(inDoubt, s.Booking)
		}
	}
	for _, id := range inDoubt {
		stay, isListed := m.Listed(id)
		if !isListed || slices.ContainsFunc(all, func(a Absent) bool { return a.Booking == id }) {
			continue
		}
		if all, err = addWord(ctx, src, all, stay, news); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// addWord adds a stay that an email or reminder puts in doubt.
func addWord(ctx context.Context, src Source, all []Absent, stay rentpaid.Ongoing, news *probable.News) ([]Absent, error) {
	b, err := src.BookingDetail(ctx, stay.Booking)
	if marketplace.CodeOf(err) == marketplace.NotFound {
		return all, nil
	} else if err != nil {
		return nil, err
	}
	known, err := knownStays(ctx, src, []marketplace.ID{stay.Booking})
	if err != nil {
		return nil, err
	}
	word, today := cmp.Or(news.WordAbout(stay.Booking), news.WordFrom(known[0].Host)), news.Now.Date()
	wasSettled := word.At < news.Upgraded && stay.Owed == 0 && cmp.Or(b.LeftOn, b.Dates.To) <= today
	if wasSettled || known[0].Host == news.Reader {
		return all, nil
	}
	stay.Guest, stay.Host = cmp.Or(plural.And(b.GuestNames()), b.Guest), cmp.Or(b.HostName, b.RoomTitle)
	way, isOffered := diary.StayOf(&b.Fold, b.Clearance).LeftWay()
	if !isOffered {
		way = marketplace.CorrectionWay(stay.Booking)
	}
	return append(all, Absent{stay, probable.Absence{Doubt: probable.DoubtOf(word), Way: way}, word}), nil
}
