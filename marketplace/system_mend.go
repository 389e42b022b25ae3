package marketplace

// WriteAgain writes again, in this person's name, what a fork has cut from a computer's log and this computer has kept. It
// is for that computer's person and for those who answer for their organisation. A store that keeps such entries does the
// writing: the command only decides who may.
type WriteAgain struct {
	Device DeviceID
}

// Decide implements [Command].
func (c WriteAgain) Decide(v View) ([]Draft, error) {
	if !v.System().AnswersFor(v.Actor(), c.Device) {
		return nil, Errorf(Invalid, "That is no computer of yours, nor of somebody whose lead you are. Choose one that stands among today's tasks.")
	}
	return nil, nil
}

// AnswersFor tells whether the actor is a computer's person, or speaks for that person's organisation.
func (s *System) AnswersFor(a Actor, device DeviceID) bool {
	d := s.Devices[device]
	if d == nil {
		return false
	}
	p := s.Persons[d.Person]
	return p != nil && (p.ID == a.Person || a.Speaks(p.Org))
}

// rewritten judges the word that a log was written again. A log of which nothing counts is nobody's.
func (s *System) rewritten(e *Entry, fact *LogRewritten) judgement {
	actor, outcome, why := s.Author(e)
	if outcome == Applied && s.Devices[fact.Device] != nil && !s.AnswersFor(actor, fact.Device) {
		return judgement{Void, "not_allowed"}
	}
	return judgement{outcome, why}
}

// TakeKept takes over the calendars and offers that a removed computer kept. It is a registrar's.
type TakeKept struct {
	Device        DeviceID
	Rooms, Offers []ID
}

// Decide implements [Command].
func (c TakeKept) Decide(v View) ([]Draft, error) {
	var all Batch
	for _, id := range c.Rooms {
		all.Commands = append(all.Commands, TakeKeeper{Room: id})
	}
	for _, id := range c.Offers {
		all.Commands = append(all.Commands, TakeOffer{Offer: id})
	}
	return all.Decide(v)
}
