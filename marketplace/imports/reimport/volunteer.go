package reimport

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

type memberCells struct{ Phone string }

// Person removes an old phone number from a row about a member, including one of a record that was merged into theirs.
func (r *Row) Person(c *imports.ImportPerson) error {
	if c.Phone == "" {
		return nil
	}
	merges, err := r.v.Index().Merges()
	if err != nil {
		return err
	}
	row := memberCells{c.Phone}
	for _, record := range merges.Records(c.Person) {
		history, err := r.v.Index().Contacts(record)
		if err != nil {
			return err
		}
		if record == c.Person && len(history) < 2 {
			continue
		}
		if err := r.keepPhone(history, c.Person, &row); err != nil {
			return err
		}
	}
	c.Phone = row.Phone
	return nil
}

func (r *Row) keepPhone(history []*core.Entry, person core.ID, row *memberCells) error {
	t := trail{}
	for _, e := range standing(r.m, slices.Insert(history, 0, &core.Entry{}), refOf) { // a member begins with none
		if f, ok := e.Fact.(*core.MemberContact); ok && f.Phone != core.SwitchKept {
			opened, err := r.v.Opened(e.Ref)
			if err != nil {
				return err
			}
			t.add(e.Ref, &memberCells{opened[core.FieldPhone]})
		}
	}
	current, err := members.ContactOf(r.v, person)
	r.keep(t, row, &memberCells{current.Phone})
	return err
}

type offerCells struct {
	core.OfferFacts
	Title, Note string
}

// The cell for whether an offer is closed, and its values.
const (
	cellState = "state"
	offered   = "offered"
	closed    = "closed"
)

// offerTrail also returns the last entry that opened, paused or closed the offer, or else its first.
func (r *Row) offerTrail(id core.ID) (t trail, moved *core.Entry, _ error) {
	history, err := r.history(id)
	t, moved = trail{}, &core.Entry{}
	for i, e := range history {
		if _, ok := e.Fact.(*core.OfferMoved); ok || i == 0 {
			moved = e
		}
	}
	for i, e := range standing(r.m, history, refOf) {
		var facts *core.OfferFacts
		state := offered
		switch f := e.Fact.(type) {
		case *core.OfferMade:
			facts = &f.Facts
		case *core.OfferMadeV2:
			facts = &f.Facts
		case *core.OfferChanged:
			facts = &f.Facts
		case *core.OfferMoved:
			if f.To == core.OfferClosed {
				state = closed
			}
			t.set(e.Ref, cellState, state)
		}
		if i == 0 {
			t.set(e.Ref, cellState, state)
		}
		if facts != nil {
			text, err := r.v.Text(e.Ref)
			if err != nil {
				return nil, nil, err
			}
			t.add(e.Ref, &offerCells{*facts, text[core.FieldTitle], text[core.FieldOffers]})
		}
	}
	return t, moved, err
}

// Offer removes the old values from a row about an offer. It reopens a closed offer only if its import was undone, or the
// volunteer has offered the help again. staysClosed reports that it has not.
func (r *Row) Offer(id core.ID, c *imports.ImportOffer) (staysClosed bool, _ error) {
	o, err := r.v.Offer(id)
	if err != nil || o.Facts.Kind != c.Facts.Kind { // the command refuses that
		return false, err
	}
	text, err := volunteers.OfferWords(o, r.v.Text)
	if err != nil {
		return false, err
	}
	t, moved, err := r.offerTrail(id)
	if err != nil {
		return false, err
	}
	row, current := offerCells{c.Facts, c.Title, c.Note}, offerCells{o.Facts, text[core.FieldTitle], text[core.FieldOffers]}
	current.Capacity = o.Means
	r.keep(t, &row, &current)
	c.Facts, c.Title = row.OfferFacts, row.Title
	c.Note = r.prose(t["Note"], row.Note, current.Note, "description", core.MaxProse)
	now := core.InstantOf(r.v.Now())
	if o.State != core.OfferClosed {
		c.Renew = r.answered <= now && r.answered.Date() > max(o.HeardOn(), now.Date()-core.OfferLasts)
		return false, nil
	}
	answeredSince := r.answered > moved.Clock.Instant() && r.answered <= now
	c.Reopen = answeredSince || r.m.runOf(moved.Ref).isUndo() || len(t[cellState]) > 0 && r.goesBack(t[cellState], offered, "offer")
	return !c.Reopen, nil
}

// Unticked is what to do with an open offer that a volunteer's answer to a form does not include.
type Unticked int

// The choices.
const (
	Leave Unticked = iota // it did not come from this form
	Close
	Ask // it may have come from this form, or someone has reopened it
)

// Unticked decides about an offer that the row does not tick.
func (r *Row) Unticked(o *core.Offer) (Unticked, error) {
	t, _, err := r.offerTrail(o.ID)
	steps := t[cellState]
	if err != nil || len(steps) == 0 {
		return Leave, err
	}
	ofForm := func(s step) bool {
		run := r.m.runOf(s.entry)
		return run != nil && run.What == Offers && run.Layout == r.m.list.layout
	}
	switch {
	case slices.ContainsFunc(steps, func(s step) bool { return ofForm(s) && r.Wrote(s.entry) }) && !r.isOld(steps, closed):
		return Close, nil
	case slices.ContainsFunc(steps, ofForm):
		return Ask, nil
	}
	history, err := r.history(o.ID)
	if err != nil {
		return Leave, err
	}
	birth := history[0]
	if by := r.v.System().Devices[birth.Ref.Device]; by != nil && by.Person != o.Facts.Volunteer && r.m.runOf(birth.Ref) == nil &&
		(r.m.began == 0 || birth.Clock < r.m.began) {
		return Ask, nil // an earlier version may have imported it
	}
	return Leave, nil
}
