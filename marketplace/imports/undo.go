package imports

import (
	"cmp"
	"reflect"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// TakeBack undoes one transaction of an import, except for records that have changed since or are in use.
// A new arrival is closed as added by mistake and its names are erased; a new room is retired; a new offer is closed;
// a stay is removed. Updated records get their previous values back.
type TakeBack struct {
	Device   core.DeviceID
	From, To uint64 // the first and last entry of the transaction
	// Each, if set, is called for each record: with nil if it is undone, otherwise with the reason. It must only record
	// the results.
	Each func(subject core.ID, err error)
	// Skip, if set, reports whether to leave a record alone without calling Each.
	Skip func(subject core.ID) bool
	// PaidHere, if set, finds the lists of rent that the import itself recorded as paid. They keep no stay.
	PaidHere func(list core.Ref) bool
}

func (c TakeBack) skips(id core.ID) bool { return c.Skip != nil && c.Skip(id) }

// Decide implements [command.Command].
func (c TakeBack) Decide(v command.View) ([]core.Draft, error) {
	past, err := command.PastOf(v)
	if err != nil {
		return nil, err
	}
	written, err := past.Written(c.Device, c.From, c.To)
	if err != nil {
		return nil, err
	}
	var subjects []core.ID
	seen := map[core.ID]bool{}
	for _, e := range WithoutAgreedRents(written) {
		if _, owner := e.Fact.(*core.RoomOwner); owner && !seen[e.Subject] {
			if _, err := v.Room(e.Subject); err != nil {
				continue // a home stays, for any room that has been put into it since
			}
		}
		if imported := isImportFact(e.Fact); imported && !seen[e.Subject] {
			seen[e.Subject] = true
			subjects = append(subjects, e.Subject)
		}
	}
	ended, needs, err := c.stays(v, written)
	if err != nil {
		return nil, err
	}
	drafts, err := c.people(v, written, needs)
	if err != nil {
		return nil, err
	}
	names, err := c.awaitedOffers(v, written)
	if err != nil {
		return nil, err
	}
	drafts = append(drafts, ended...)
	var lastUndone core.ID
	for _, id := range slices.DeleteFunc(subjects, c.skips) {
		undo, err := c.history(past, id)
		if err != nil {
			return nil, err
		}
		taken, err := undo.drafts(past, needs)
		if err != nil && !command.IsRefusal(err) {
			return nil, err
		}
		if c.Each != nil && (err != nil || !undo.isRoomIn(v, lastUndone)) {
			c.Each(id, err)
		}
		if err != nil {
			continue
		}
		drafts, lastUndone = append(drafts, taken...), id
		if _, recorded := undo.imported[0].Fact.(*core.ArrivalRecorded); recorded {
			copies, err := copiesOfName(past, id)
			if err != nil {
				return nil, err
			}
			names = append(names, copies...)
		}
	}
	for part := range slices.Chunk(names, core.MaxErased) {
		drafts = append(drafts, core.Draft{Fact: &core.PartsErased{Refs: slices.Clone(part)}})
	}
	return drafts, nil
}

// copiesOfName returns the entries that describe only this arrival, such as withdrawn requests, if the user may erase them.
func copiesOfName(v command.View, arrival core.ID) (refs []core.Ref, _ error) {
	parts, err := v.Parts(arrival)
	for _, e := range parts {
		may, _ := v.System().MayErase(v.Actor(), e.Ref)
		if may == core.Applied && !core.IsJourneyEntry(e) && slices.Equal(slices.Compact(slices.Clone(amend.GuestsIn(v, e))), []core.ID{arrival}) {
			refs = append(refs, e.Ref)
		}
	}
	return refs, err
}

// isImportFact reports whether an import writes such a fact.
func isImportFact(f core.Fact) bool {
	switch f.(type) {
	case *core.ArrivalRecorded, *core.ArrivalChanged, *core.ArrivalReopened, *core.RoomListed, *core.RoomChanged, *core.RoomPriced, *core.KeeperBlocked, *core.RoomBlockAsked, *core.OfferMade, *core.OfferChanged,
		*core.OfferMadeV2, *core.OfferMoved, *core.RoomOwner, *core.RoomDeclared, *core.CommuteStated, *core.TeamNamed, *core.AnswersGiven, *core.StepTicked, *core.RoomPhotoAdded,
		*core.HomeChanged, *core.ArrivalStep:
		return true
	}
	return false
}

// undoing splits a record's entries into those before the import and those of it, and notes whether any followed.
type undoing struct {
	id               core.ID
	before, imported []*core.Entry
	touched          bool
	requested        bool
}

func (c TakeBack) history(v command.PastView, id core.ID) (undoing, error) {
	u := undoing{id: id}
	all, err := v.History(id)
	edits := members.WithoutHandOvers(WithoutAgreedRents(all))
	for _, e := range all {
		_, duty := e.Fact.(*core.JourneyCopied)
		switch {
		case c.wrote(e.Ref) || c.caused(e) || duty && len(u.imported) > 0:
			u.imported = append(u.imported, e)
		case len(u.imported) == 0:
			u.before = append(u.before, e)
		case ofAgreement(e):
			u.requested = true
		case slices.Contains(edits, e):
			u.touched = true
		}
	}
	return u, err
}

func (c TakeBack) wrote(r core.Ref) bool {
	return r.Device == c.Device && r.Seq >= c.From && r.Seq <= c.To
}

// caused reports whether e is a keeper's response to a block that the import requested.
func (c TakeBack) caused(e *core.Entry) bool {
	blocked, ok := e.Fact.(*core.KeeperBlocked)
	return ok && c.wrote(blocked.Asked)
}

var errTouched = core.Errorf(core.Changed, "Someone has changed this record since the import.")

func (u *undoing) drafts(v command.PastView, needs *dependants) ([]core.Draft, error) {
	if u.touched {
		return nil, errTouched
	}
	if err := u.checkUnused(v, needs); err != nil {
		return nil, err
	}
	switch u.imported[0].Fact.(type) {
	case *core.ArrivalRecorded, *core.ArrivalChanged, *core.ArrivalReopened:
		drafts, err := u.arrival(v)
		if err != nil {
			return nil, err
		}
		retracted, err := u.retractJourney(v)
		return slices.Concat(drafts, retracted, u.retractOwnHome()), err
	case core.JourneyFact:
		return u.retractJourney(v)
	case *core.ArrivalStep:
		return u.arrangements(v)
	case *core.RoomListed:
		drafts, err := rooms.SetListingState{Room: u.id, To: core.RoomRetired}.Decide(v)
		if err == nil { // a new import restores only rooms retired for this reason
			drafts[0].Fact.(*core.RoomMoved).Reason = core.ReasonAddedByMistake
		}
		return append(u.removePhotos(), drafts...), err
	case *core.OfferMade, *core.OfferMadeV2:
		return volunteers.MoveOffer{Offer: u.id, To: core.OfferClosed}.Decide(v)
	case *core.OfferChanged, *core.OfferMoved:
		return u.offer(v)
	case *core.HomeChanged:
		return u.address(v)
	}
	return u.room(v)
}

// removePhotos removes those that the import added, because one may not be of the room.
func (u *undoing) removePhotos() (drafts []core.Draft) {
	for _, e := range u.imported {
		if added, ok := e.Fact.(*core.RoomPhotoAdded); ok {
			drafts = append(drafts, core.Draft{Subject: u.id, Fact: &core.RoomPhotoRemoved{Photo: added.Photo}})
		}
	}
	return drafts
}

// retractOwnHome lets a corrected list ask for a bed.
func (u *undoing) retractOwnHome() (drafts []core.Draft) {
	for _, e := range u.imported {
		switch e.Fact.(type) {
		case *core.NextHomePlanned:
			drafts = append(drafts, core.Draft{Fact: &core.NextHomePlanned{Arrival: u.id}})
		case *core.ArrivalStep:
			if len(drafts) > 0 { // otherwise it passes an address to another trust
				drafts = append(drafts, core.Draft{Fact: &core.ArrivalStep{Arrival: u.id, Undoes: e.Ref}})
			}
		}
	}
	return drafts
}

func (u *undoing) arrival(v command.PastView) ([]core.Draft, error) {
	was, _ := core.FoldArrival(v.System(), u.before)
	if was == nil {
		a, err := guests.ArrivalToChange(v, u.id)
		if err == nil && a.Closed { // a former guest's, whose reason has to change
			closed := &core.ArrivalClosed{Reason: core.ReasonAddedByMistake}
			return []core.Draft{{Subject: u.id, Fact: &core.ArrivalReopened{}}, {Subject: u.id, Fact: closed}}, nil
		}
		return arrivals.CloseArrival{Arrival: u.id, Reason: core.ReasonAddedByMistake}.Decide(v)
	}
	opened, err := was.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	text, err := v.Text(was.AliasIn())
	if err != nil {
		return nil, err
	}
	personal := guests.WithoutMistyped(guests.PersonalOf(opened))
	drafts, err := arrivals.ChangeArrival{Arrival: u.id, Facts: was.Facts.Unsealed(opened), Alias: text[core.FieldAlias], Personal: &personal}.Decide(v)
	if err != nil || !was.Closed {
		return drafts, err
	}
	if is, err := v.Arrival(u.id); err == nil && is.Closed { // a tracker closed it again, for another reason
		drafts = slices.Insert(drafts, 0, core.Draft{Subject: u.id, Fact: &core.ArrivalReopened{}})
	}
	return append(drafts, core.Draft{Subject: u.id, Fact: &core.ArrivalClosed{Reason: was.Reason}}), nil
}

func (u *undoing) offer(v command.View) ([]core.Draft, error) {
	was, _ := core.FoldOffer(v.System(), u.before)
	if was == nil {
		return nil, errTouched
	}
	is, err := volunteers.OfferToChange(v, u.id)
	if err != nil {
		return nil, err
	}
	var moved []core.Draft
	if is.State != was.State {
		moved = []core.Draft{{Subject: u.id, Fact: &core.OfferMoved{To: was.State}}}
	}
	if _, changed := u.imported[0].Fact.(*core.OfferChanged); !changed {
		return moved, nil
	}
	text, err := volunteers.OfferWords(was, v.Text)
	if err != nil {
		return nil, err
	}
	note := text[core.FieldOffers]
	facts := was.Facts
	facts.Capacity = was.Means
	drafts, err := volunteers.ChangeOffer{Offer: u.id, Facts: facts, Title: text[core.FieldTitle], Note: &note}.Decide(v)
	return append(drafts, moved...), err
}

// isRoomIn reports whether this is a room in a home. A row that changed both is only counted once.
func (u *undoing) isRoomIn(v command.View, home core.ID) bool {
	was, _ := core.FoldRoom(v.System(), u.before)
	return was != nil && !home.IsZero() && was.Facts.Home == home
}

// address restores the address of a home that the import corrected.
func (u *undoing) address(v command.View) ([]core.Draft, error) {
	was, _ := core.FoldHome(v.System(), u.before)
	if was == nil {
		return nil, errTouched
	}
	opened, err := v.Opened(was.Last)
	if err != nil {
		return nil, err
	}
	return rooms.SayIfMoved{Command: rooms.ChangeHome{Home: u.id, Address: opened[core.FieldAddress], Was: &rooms.HomeRow{}}, Moved: false, IfUnsure: true}.Decide(v)
}

// room restores the rent first, as an import does, then the listing, and unblocks the nights that the import blocked.
func (u *undoing) room(v command.View) ([]core.Draft, error) {
	was, _ := core.FoldRoom(v.System(), u.before)
	is, err := v.Room(u.id)
	if err != nil {
		return nil, err
	}
	if was == nil {
		return nil, errTouched
	}
	text, err := was.Words(v.Text)
	if err != nil {
		return nil, err
	}
	change := rooms.ChangeRoom{Room: u.id, Facts: was.Facts, Declared: new(was.Declared()), UndoesMove: true, Words: &rooms.RoomWords{
		Title: text[core.FieldTitle], Description: text[core.FieldDescription], HouseRules: text[core.FieldHouseRules],
		HouseholdNotes: rooms.HouseholdIn(text[core.FieldHousehold], was.Facts.Features),
	}}
	if was.Facts.Pending && !is.Facts.Pending {
		return nil, core.Errorf(core.Changed, "The import completed this room’s listing. Edit the listing to correct any wrong answers.")
	}
	if was.Week == 0 && is.Week > 0 {
		return nil, core.Errorf(core.Changed, "The import gave this room its first rent. Change the rent, or pause the listing.")
	}
	before, errBefore := was.Opened(v.Opened)
	after, errAfter := is.Opened(v.Opened)
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return nil, err
	}
	if safety := rooms.SafetyIn(&was.Facts, before); safety != rooms.SafetyIn(&is.Facts, after) {
		change.Safety = &safety
	}
	change.Contact = rooms.RoomContact{DoorNotes: before[core.FieldDoorNotes]}.Changed(rooms.RoomContact{DoorNotes: after[core.FieldDoorNotes]})
	var drafts []core.Draft
	for _, c := range []struct {
		needed  bool
		command command.Command
	}{
		{was.Week != is.Week, rooms.PriceRoom{Room: u.id, Week: was.Week}},
		{!reflect.DeepEqual(was.Facts, is.Facts) || was.Text != is.Text || was.Declared() != is.Declared(), change},
	} {
		if !c.needed {
			continue
		}
		next, err := c.command.Decide(v)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, next...)
	}
	drafts = slices.Concat(drafts, rooms.RestoreCommutes(is, was), u.removePhotos())
	if was.State == core.RoomLive && is.State == core.RoomPaused { // by a move
		drafts = append(drafts, core.Draft{Subject: u.id, Fact: &core.RoomMoved{To: core.RoomLive}})
	}
	if was.Owner != is.Owner {
		drafts = append(drafts, core.Draft{Fact: &core.RoomOwner{Of: u.id, Person: was.Owner}})
	}
	return append(drafts, rooms.CalendarDrafts(v, is, core.SubtractRanges(rooms.BlockedNights(is), rooms.BlockedNights(was)), true)...), nil
}

// retractJourney undoes the import's journey entries and erases their sealed parts. Erasing a change to the lead's own
// columns brings back their earlier values.
func (u *undoing) retractJourney(v command.View) ([]core.Draft, error) {
	var journey, private []core.Ref
	for _, e := range u.imported {
		isJourney := core.IsJourneyEntry(e) && v.System().AuthoredOrNames(v.Actor().Person, e.Ref)
		if isJourney {
			journey = append(journey, e.Ref)
		}
		if isJourney || guests.IsOwnColumns(e) {
			private = append(private, e.Ref)
		}
	}
	if private == nil {
		return nil, nil
	}
	if _, err := guests.ArrivalToChange(v, u.id); err != nil {
		return nil, err
	}

	drafts, err := amend.EraseParts(v, u.id, func(e *core.Entry) bool { return slices.Contains(private, e.Ref) })
	if err != nil && core.CodeOf(err) != core.NotFound {
		return nil, err
	}
	if journey != nil {
		drafts = append(drafts, core.Draft{Fact: &core.JourneyRetracted{Arrival: u.id, Refs: journey}})
	}
	return drafts, nil
}
