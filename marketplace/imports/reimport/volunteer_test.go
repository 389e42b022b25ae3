package reimport_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/volunteers"
)

func TestAClosedOfferStaysClosedUntilTheVolunteerAnswersAgain(t *testing.T) {
	s := newSheet(t)
	first := s.Instant()
	list := s.open(reimport.Offers, "form", first)
	s.save(list, s.offerRow("Buddy"), core.FormAnswer{About: core.SubjectOf(s.Founder.View().Next(0)), At: first})
	s.id = only(s.OfferIDs())
	s.Advance(2 * time.Hour)
	s.Founder.Do(volunteers.MoveOffer{Offer: s.id, To: core.OfferClosed})
	closed := s.Instant()
	for name, c := range map[string]struct {
		answered core.Instant
		reopens  bool
	}{
		"the same answer":             {first, false},
		"an answer before it closed":  {closed - 1, false},
		"an answer after it closed":   {closed + 1, true},
		"an answer with a wrong year": {closed + 366*24*3600, false},
	} {
		s.open(reimport.Offers, "form", c.answered)
		row := s.offerRow("Buddy")
		staysClosed, err := s.row.Offer(s.id, &row)
		expect.NoError(t, err)
		expect.Equal(t, []bool{row.Reopen, !staysClosed}, []bool{c.reopens, c.reopens}, name)
	}
}

func TestAFormOnlyClosesTheOffersThatCameFromIt(t *testing.T) {
	s := newSheet(t)
	s.save(s.open(reimport.Offers, "form", 0), s.offerRow("Buddy"))
	imported, own := only(s.OfferIDs()), s.Founder.Offer()
	unticked := func(offer core.ID) reimport.Unticked {
		s.open(reimport.Offers, "form", 0)
		what, err := s.row.Unticked(s.Offer(offer))
		expect.NoError(t, err)
		return what
	}
	expect.Equal(t, unticked(own), reimport.Leave)
	expect.Equal(t, unticked(imported), reimport.Close)
	s.save(s.open(reimport.Offers, "form", 0), volunteers.MoveOffer{Offer: imported, To: core.OfferClosed})
	s.Founder.Do(volunteers.MoveOffer{Offer: imported, To: core.OfferOpen})
	expect.Equal(t, unticked(imported), reimport.Ask, "someone has reopened it")
}
