package marketplace

import (
	"cmp"
	"reflect"
	"slices"
)

// TakeBack undoes one transaction of an import, except for records that have changed since or are in use.
// A new arrival is closed as added by mistake and its names are erased; a new room is retired; a new offer is closed;
// a stay is removed. Updated records get their previous values back.
type TakeBack struct {
	Device   DeviceID
	From, To uint64 // the first and last entry of the transaction
	// Each, if set, is called for each record: with nil if it is undone, otherwise with the reason. It must only record
	// the results.
	Each func(subject ID, err error)
	// Skip, if set, reports whether to leave a record alone without calling Each.
	Skip func(subject ID) bool
}

func (c TakeBack) skips(id ID) bool { return c.Skip != nil && c.Skip(id) }

// Decide implements [Command].
func (c TakeBack) Decide(v View) ([]Draft, error) {
	past, err := pastOf(v)
	if err != nil {
		return nil, err
	}
	written, err := past.Written(c.Device, c.From, c.To)
	if err != nil {
		return nil, err
	}
	var subjects []ID
	seen := map[ID]bool{}
	for _, e := range WithoutAgreedRents(written) {
		if _, owner := e.Fact.(*RoomOwner); owner && !seen[e.Subject] {
			if _, err := v.Room(e.Subject); err != nil {
				continue // a home stays, for any room that has been put into it since
			}
		}
		if imported := importKind(e.Fact); imported && !seen[e.Subject] {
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
	var lastUndone ID
	for _, id := range slices.DeleteFunc(subjects, c.skips) {
		undo, err := c.history(past, id)
		if err != nil {
			return nil, err
		}
		taken, err := undo.drafts(past, needs)
		if err != nil && !isRefusal(err) {
			return nil, err
		}
		if c.Each != nil && (err != nil || !undo.isRoomIn(v, lastUndone)) {
			c.Each(id, err)
		}
		if err != nil {
			continue
		}
		drafts, lastUndone = append(drafts, taken...), id
		if _, recorded := undo.imported[0].Fact.(*ArrivalRecorded); recorded {
			copies, err := copiesOfName(past, id)
			if err != nil {
				return nil, err
			}
			names = append(names, copies...)
		}
	}
	for part := range slices.Chunk(names, maxErased) {
		drafts = append(drafts, Draft{Fact: &PartsErased{Refs: slices.Clone(part)}})
	}
	return drafts, nil
}

// copiesOfName returns the entries that describe only this arrival, such as withdrawn requests, if the user may erase them.
func copiesOfName(v View, arrival ID) (refs []Ref, _ error) {
	parts, err := v.Parts(arrival)
	for _, e := range parts {
		may, _ := v.System().mayErase(v.Actor(), e.Ref)
		if may == Applied && !ofJourney(e) && slices.Equal(slices.Compact(slices.Clone(guestsIn(v, e))), []ID{arrival}) {
			refs = append(refs, e.Ref)
		}
	}
	return refs, err
}

// importKind reports whether an import writes such a fact.
func importKind(f Fact) bool {
	switch f.(type) {
	case *ArrivalRecorded, *ArrivalChanged, *ArrivalReopened, *RoomListed, *RoomChanged, *RoomPriced, *KeeperBlocked, *RoomBlockAsked, *OfferMade, *OfferChanged,
		*OfferMadeV2, *OfferMoved, *RoomOwner, *RoomDeclared, *CommuteStated, *TeamNamed, *AnswersGiven, *StepTicked, *RoomPhotoAdded,
		*HomeChanged:
		return true
	}
	return false
}

// undoing splits a record's entries into those before the import and those of it, and notes whether any followed.
type undoing struct {
	id               ID
	before, imported []*Entry
	touched          bool
	requested        bool
}

func (c TakeBack) history(v PastView, id ID) (undoing, error) {
	u := undoing{id: id}
	all, err := v.History(id)
	edits := withoutHandOvers(WithoutAgreedRents(all))
	for _, e := range all {
		_, duty := e.Fact.(*JourneyCopied)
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

func (c TakeBack) wrote(r Ref) bool { return r.Device == c.Device && r.Seq >= c.From && r.Seq <= c.To }

// caused reports whether e is a keeper's response to a block that the import requested.
func (c TakeBack) caused(e *Entry) bool {
	blocked, ok := e.Fact.(*KeeperBlocked)
	return ok && c.wrote(blocked.Asked)
}

var errTouched = Errorf(Changed, "Someone has changed this record since the import.")

func (u *undoing) drafts(v PastView, needs *dependants) ([]Draft, error) {
	if u.touched {
		return nil, errTouched
	}
	if err := u.checkUnused(v, needs); err != nil {
		return nil, err
	}
	switch u.imported[0].Fact.(type) {
	case *ArrivalRecorded, *ArrivalChanged, *ArrivalReopened:
		drafts, err := u.arrival(v)
		if err != nil {
			return nil, err
		}
		retracted, err := u.retractJourney(v)
		return slices.Concat(drafts, retracted, u.retractOwnHome()), err
	case journeyFact:
		return u.retractJourney(v)
	case *RoomListed:
		drafts, err := MoveRoom{Room: u.id, To: RoomRetired}.Decide(v)
		if err == nil { // a new import restores only rooms retired for this reason
			drafts[0].Fact.(*RoomMoved).Reason = ReasonAddedByMistake
		}
		return append(u.removePhotos(), drafts...), err
	case *OfferMade, *OfferMadeV2:
		return MoveOffer{Offer: u.id, To: OfferClosed}.Decide(v)
	case *OfferChanged, *OfferMoved:
		return u.offer(v)
	case *HomeChanged:
		return u.address(v)
	}
	return u.room(v)
}

// removePhotos removes those that the import added, because one may not be of the room.
func (u *undoing) removePhotos() (drafts []Draft) {
	for _, e := range u.imported {
		if added, ok := e.Fact.(*RoomPhotoAdded); ok {
			drafts = append(drafts, Draft{Subject: u.id, Fact: &RoomPhotoRemoved{Photo: added.Photo}})
		}
	}
	return drafts
}

// retractOwnHome lets a corrected list ask for a bed.
func (u *undoing) retractOwnHome() (drafts []Draft) {
	for _, e := range u.imported {
		switch e.Fact.(type) {
		case *NextHomePlanned:
			drafts = append(drafts, Draft{Fact: &NextHomePlanned{Arrival: u.id}})
		case *ArrivalStep:
			if len(drafts) > 0 { // otherwise it passes an address to another trust
				drafts = append(drafts, Draft{Fact: &ArrivalStep{Arrival: u.id, Undoes: e.Ref}})
			}
		}
	}
	return drafts
}

func (u *undoing) arrival(v PastView) ([]Draft, error) {
	was, _ := FoldArrival(v.System(), u.before)
	if was == nil {
		a, err := arrivalToChange(v, u.id)
		if err == nil && a.Closed { // a former guest's, whose reason has to change
			closed := &ArrivalClosed{Reason: ReasonAddedByMistake}
			return []Draft{{Subject: u.id, Fact: &ArrivalReopened{}}, {Subject: u.id, Fact: closed}}, nil
		}
		return CloseArrival{Arrival: u.id, Reason: ReasonAddedByMistake}.Decide(v)
	}
	opened, err := was.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	text, err := v.Text(was.AliasIn())
	if err != nil {
		return nil, err
	}
	personal := PersonalOf(opened).WithoutMistyped()
	drafts, err := ChangeArrival{Arrival: u.id, Facts: was.Facts.Unsealed(opened), Alias: text[FieldAlias], Personal: &personal}.Decide(v)
	if err != nil || !was.Closed {
		return drafts, err
	}
	return append(drafts, Draft{Subject: u.id, Fact: &ArrivalClosed{Reason: was.Reason}}), nil
}

func (u *undoing) offer(v View) ([]Draft, error) {
	was, _ := FoldOffer(v.System(), u.before)
	if was == nil {
		return nil, errTouched
	}
	is, err := mayChangeOffer(v, u.id)
	if err != nil {
		return nil, err
	}
	var moved []Draft
	if is.State != was.State {
		moved = []Draft{{Subject: u.id, Fact: &OfferMoved{To: was.State}}}
	}
	if _, changed := u.imported[0].Fact.(*OfferChanged); !changed {
		return moved, nil
	}
	text, err := was.Words(v.Text)
	if err != nil {
		return nil, err
	}
	note := text[FieldOffers]
	was.Facts.Capacity = was.Means
	drafts, err := ChangeOffer{Offer: u.id, Facts: was.Facts, Title: text[FieldTitle], Note: &note}.Decide(v)
	return append(drafts, moved...), err
}

// isRoomIn reports whether this is a room in a home. A row that changed both is only counted once.
func (u *undoing) isRoomIn(v View, home ID) bool {
	was, _ := FoldRoom(v.System(), u.before)
	return was != nil && !home.IsZero() && was.Facts.Home == home
}

// address restores the address of a home that the import corrected.
func (u *undoing) address(v View) ([]Draft, error) {
	was, _ := FoldHome(v.System(), u.before)
	if was == nil {
		return nil, errTouched
	}
	opened, err := v.Opened(was.Last)
	if err != nil {
		return nil, err
	}
	return SayIfMoved{Command: ChangeHome{Home: u.id, Address: opened[FieldAddress], Was: &HomeRow{}}, Moved: false, IfUnsure: true}.Decide(v)
}

// room restores the rent first, as an import does, then the listing, and unblocks the nights that the import blocked.
func (u *undoing) room(v View) ([]Draft, error) {
	was, _ := FoldRoom(v.System(), u.before)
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
	change := ChangeRoom{Room: u.id, Facts: was.Facts, Declared: new(was.Declared()), undoesMove: true, Words: &RoomWords{
		Title: text[FieldTitle], Description: text[FieldDescription], HouseRules: text[FieldHouseRules],
		Notes: HouseholdIn(text[FieldHousehold], was.Facts.Features),
	}}
	if was.Facts.Pending && !is.Facts.Pending {
		return nil, Errorf(Changed, "The import completed this room’s listing. Edit the listing to correct any wrong answers.")
	}
	if was.Week == 0 && is.Week > 0 {
		return nil, Errorf(Changed, "The import gave this room its first rent. Change the rent, or pause the listing.")
	}
	before, errBefore := was.Opened(v.Opened)
	after, errAfter := is.Opened(v.Opened)
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return nil, err
	}
	if safety := was.Facts.safetyIn(before); safety != is.Facts.safetyIn(after) {
		change.Safety = &safety
	}
	change.Contact = RoomContact{DoorNotes: before[FieldDoorNotes]}.Changed(RoomContact{DoorNotes: after[FieldDoorNotes]})
	var drafts []Draft
	for _, c := range []struct {
		needed  bool
		command Command
	}{
		{was.Week != is.Week, PriceRoom{Room: u.id, Week: was.Week}},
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
	drafts = slices.Concat(drafts, is.restoreCommutes(was), u.removePhotos())
	if was.State == RoomLive && is.State == RoomPaused { // by a move
		drafts = append(drafts, Draft{Subject: u.id, Fact: &RoomMoved{To: RoomLive}})
	}
	if was.Owner != is.Owner {
		drafts = append(drafts, Draft{Fact: &RoomOwner{Of: u.id, Person: was.Owner}})
	}
	return append(drafts, is.calendarDrafts(v, subtractRanges(is.blocked(), was.blocked()), true)...), nil
}
