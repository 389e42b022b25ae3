package marketplace

import (
	"crypto/sha256"
	"maps"
	"reflect"
	"slices"
)

// Batch runs several commands in one transaction. A command sees the records that earlier ones created, so a new room
// can be blocked. It does not see their changes to records that existed before the batch.
type Batch struct {
	Commands []Command
	// Each, if set, receives each command's result, and refused commands are skipped. If it is nil, one refusal fails the
	// whole batch. It must only record the results.
	Each func(i int, drafts []Draft, err error)
}

// Decide implements [Command].
func (c Batch) Decide(v View) ([]Draft, error) {
	b := newBatchView(v)
	for i, command := range c.Commands {
		drafts, err := command.Decide(b)
		switch {
		case err != nil && (c.Each == nil || !isRefusal(err)):
			return nil, err
		case err != nil:
			drafts = nil
		}
		if c.Each != nil {
			c.Each(i, drafts, err)
		}
		b.take(drafts)
	}
	return b.drafts, nil
}

// isRefusal reports whether err is a refusal by a rule rather than a machine failure.
func isRefusal(err error) bool {
	switch CodeOf(err) {
	case Invalid, NotFound, Refused, NotAllowed, NotFree, OverCap, Changed:
		return true
	}
	return false
}

// Preview is a dry run of a [Batch].
type Preview Batch

// Decide implements [Command]. It returns no drafts.
func (c Preview) Decide(v View) ([]Draft, error) {
	_, err := Batch(c).Decide(v)
	return nil, err
}

// batchView overlays the records that a batch has created on a view.
type batchView struct {
	View
	drafts  []Draft
	born    map[ID][]*Entry // entries of aggregates that the batch began
	imports map[[16]byte]ID

	newHomes, storedHomes map[string][]ID // by addressKey
}

func newBatchView(v View) *batchView {
	return &batchView{View: v, born: map[ID][]*Entry{}, imports: map[[16]byte]ID{}, newHomes: map[string][]ID{}}
}

// decide adds a command to the batch.
func (b *batchView) decide(c Command) error {
	drafts, err := c.Decide(b)
	if err == nil {
		b.take(drafts)
	}
	return err
}

func (b *batchView) take(drafts []Draft) {
	for _, d := range drafts {
		ref := b.View.Next(len(b.drafts))
		e := &Entry{
			Ref: ref, Clock: Clock(b.Now().UnixMilli())<<16 + Clock(len(b.drafts)),
			Subject: d.Subject, Kind: d.Fact.Kind(), Version: d.Fact.Version(), Fact: d.Fact,
		}
		if _, attached := d.Fact.(Attached); attached {
			e.Subject = RecordOf(e.Subject, d.Fact)
		} else if e.Subject.IsZero() {
			e.Subject = SubjectOf(ref)
			b.born[e.Subject] = nil
		}
		if entries, ok := b.born[e.Subject]; ok {
			b.born[e.Subject] = append(entries, e)
		}
		if key := importKeyOf(d.Fact); key != [16]byte{} {
			b.imports[key] = e.Subject
		}
		if _, home := d.Fact.(*HomeAdded); home && len(d.Private.Seal) > 0 {
			key := addressKey(d.Private.Seal[0].Fields[FieldAddress])
			b.newHomes[key] = append(b.newHomes[key], e.Subject)
		}
		b.drafts = append(b.drafts, d)
	}
}

func importKeyOf(f Fact) [16]byte {
	switch f := f.(type) {
	case *RoomListed:
		return f.Facts.Import
	case *ArrivalRecorded:
		return f.Facts.Import
	case *OfferMade, *OfferMadeV2:
		return offerBirth(f).Facts.Import
	}
	return [16]byte{}
}

// Next implements [View], counting the drafts of earlier commands.
func (b *batchView) Next(n int) Ref { return b.View.Next(len(b.drafts) + n) }

// Head implements [View].
func (b *batchView) Head(id DeviceID) uint64 {
	head := b.View.Head(id)
	if id == b.Actor().Device {
		head += uint64(len(b.drafts))
	}
	return head
}

// Imported implements [View].
func (b *batchView) Imported(key [16]byte) (ID, error) {
	if id, ok := b.imports[key]; ok {
		return id, nil
	}
	return b.View.Imported(key)
}

// Home implements [View].
func (b *batchView) Home(id ID) (*Home, error) { return begun(b, id, FoldHome, b.View.Home) }

// Room implements [View].
func (b *batchView) Room(id ID) (*Room, error) { return begun(b, id, FoldRoom, b.View.Room) }

// Arrival implements [View].
func (b *batchView) Arrival(id ID) (*Arrival, error) {
	return begun(b, id, FoldArrival, b.View.Arrival)
}

// Offer implements [View].
func (b *batchView) Offer(id ID) (*Offer, error) { return begun(b, id, FoldOffer, b.View.Offer) }

// begun folds a record that the batch created. Other ids go to the underlying view.
func begun[T any](b *batchView, id ID, fold func(*System, []*Entry) (*T, []Verdict), beneath func(ID) (*T, error)) (*T, error) {
	entries, ok := b.born[id]
	if !ok {
		return beneath(id)
	}
	if t, _ := fold(b.System(), entries); t != nil {
		return t, nil
	}
	return nil, Errorf(NotFound, "Settle could not add this record. Check its details and import it again.")
}

// Opened implements [View]. The batch can read the fields that it seals.
func (b *batchView) Opened(ref Ref) (map[Field]string, error) {
	d, ok := b.draft(ref)
	if !ok {
		return b.View.Opened(ref)
	}
	all := map[Field]string{}
	for _, s := range d.Private.Seal {
		maps.Copy(all, s.Fields)
	}
	return all, nil
}

// Text implements [View].
func (b *batchView) Text(ref Ref) (map[Field]string, error) {
	if d, ok := b.draft(ref); ok {
		return d.Private.Text, nil
	}
	return b.View.Text(ref)
}

func (b *batchView) draft(ref Ref) (Draft, bool) {
	first := b.View.Next(0)
	if ref.Device != first.Device || ref.Seq < first.Seq || ref.Seq-first.Seq >= uint64(len(b.drafts)) {
		return Draft{}, false
	}
	return b.drafts[ref.Seq-first.Seq], true
}

// ImportKey returns the key that identifies an imported record: the first 16 bytes of SHA-256("settle/import/1" ‖
// aggregate ‖ source ‖ 0 ‖ ref). aggregate is one byte for the kind of record, source names where the records come
// from, and ref is the record's id there.
func ImportKey(of AggregateKind, source, ref string) [16]byte {
	h := sha256.New()
	h.Write([]byte("settle/import/1"))
	h.Write([]byte{byte(of)})
	h.Write([]byte(source))
	h.Write([]byte{0})
	h.Write([]byte(ref))
	return [16]byte(h.Sum(nil))
}

// Twins is two records with one import key, from concurrent imports of one list. First has the lower id.
type Twins struct {
	Kind         AggregateKind
	First, Other ID
}

// Duties returns the entries with which the creator of Other merges the two. Records with different names stay
// separate, because two lists may use the same references. If a rule refuses the merge, it is left to users.
func (t Twins) Duties(v View) (due []Draft, err error) {
	switch t.Kind {
	case AggregateArrival:
		due, err = t.arrivals(v)
	case AggregateRoom:
		due, err = t.rooms(v)
	default:
		due, err = t.offers(v)
	}
	if isRefusal(err) {
		return nil, nil
	}
	return due, err
}

func (t Twins) arrivals(v View) ([]Draft, error) {
	first, err := twinOf(v, t.First)
	if err != nil {
		return nil, err
	}
	other, err := twinOf(v, t.Other)
	if a, b := first.personal, other.personal; err != nil || first.Closed || other.Closed || a.Given != b.Given || a.Family != b.Family ||
		a.Given+a.Family == "" && first.Facts.At != other.Facts.At {
		return nil, err
	}
	return SamePerson{Arrival: t.First, Other: t.Other}.Decide(v)
}

// rooms retires the other room. While it has guests it is paused instead, and their nights are blocked in the first.
func (t Twins) rooms(v View) ([]Draft, error) {
	first, err := v.Room(t.First)
	if err != nil {
		return nil, err
	}
	other, err := roomToChange(v, t.Other)
	if err != nil || !other.Facts.Host.IsZero() || other.State == RoomSuspended || first.State == RoomRetired || first.Facts.Outcode != other.Facts.Outcode {
		return nil, err
	}
	if same, err := sameTitle(v, first.Text, other.Text); !same {
		return nil, err
	}
	to, now := RoomRetired, InstantOf(v.Now())
	var nights []Range
	for _, b := range other.Bookings {
		if b.StateAt(now).Open() {
			to, nights = RoomPaused, append(nights, b.Held)
		}
	}
	var due []Draft
	if other.State != to && other.State != RoomRetired {
		due = append(due, Draft{Subject: other.ID, Fact: &RoomMoved{To: to, Reason: ReasonReplaced}})
	}
	if !first.MayChange(v.System(), v.Actor(), now.Date()) {
		return due, nil
	}
	for _, a := range first.Asks {
		nights = subtractRanges(joinRanges(nights), a.Ranges)
	}
	return append(due, ImportRoom{Unavailable: nights}.blocks(v, first)...), nil
}

func sameTitle(v View, a, b Ref) (bool, error) {
	one, err := v.Text(a)
	if err != nil {
		return false, err
	}
	two, err := v.Text(b)
	return err == nil && one[FieldTitle] == two[FieldTitle], err
}

func (t Twins) offers(v View) ([]Draft, error) {
	first, err := v.Offer(t.First)
	if err != nil {
		return nil, err
	}
	other, err := v.Offer(t.Other)
	if err != nil || slices.Contains([]OfferState{first.State, other.State}, OfferClosed) ||
		first.Facts.Kind != other.Facts.Kind || first.Facts.Volunteer != other.Facts.Volunteer {
		return nil, err
	}
	return MoveOffer{Offer: other.ID, To: OfferClosed}.Decide(v) // accepted pairings continue
}

// TakeBack undoes one transaction of an import, except for records that have changed since. A new arrival is closed as
// added by mistake and its names are erased; a new room is retired; a new offer is closed. Updated records get their
// previous values back.
type TakeBack struct {
	Device   DeviceID
	From, To uint64 // the first and last entry of the transaction
	// Each, if set, is called for each record: with nil if it is undone, otherwise with the reason. It must only record
	// the results.
	Each func(subject ID, err error)
}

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
	for _, e := range written {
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
	drafts, err := c.people(v, written)
	if err != nil {
		return nil, err
	}
	var names []Ref
	for _, id := range subjects {
		undo, err := c.history(past, id)
		if err != nil {
			return nil, err
		}
		taken, err := undo.drafts(past)
		if err != nil && !isRefusal(err) {
			return nil, err
		}
		if c.Each != nil {
			c.Each(id, err)
		}
		if err != nil {
			continue
		}
		drafts = append(drafts, taken...)
		if _, recorded := undo.imported[0].Fact.(*ArrivalRecorded); recorded {
			names = append(names, undo.imported[0].Ref)
		}
	}
	for part := range slices.Chunk(names, maxErased) {
		drafts = append(drafts, Draft{Fact: &PartsErased{Refs: slices.Clone(part)}})
	}
	return drafts, nil
}

// importKind reports whether an import writes such a fact.
func importKind(f Fact) bool {
	switch f.(type) {
	case *ArrivalRecorded, *ArrivalChanged, *ArrivalReopened, *RoomListed, *RoomChanged, *RoomPriced, *KeeperBlocked, *RoomBlockAsked, *OfferMade, *OfferChanged,
		*OfferMadeV2, *OfferMoved, *RoomOwner, *TeamNamed, *AnswersGiven, *StepTicked:
		return true
	}
	return false
}

// undoing splits a record's entries into those before the import and those of it, and notes whether any followed.
type undoing struct {
	id               ID
	before, imported []*Entry
	touched          bool
}

func (c TakeBack) history(v PastView, id ID) (undoing, error) {
	u := undoing{id: id}
	all, err := v.History(id)
	edits := withoutHandOvers(all)
	for _, e := range all {
		_, duty := e.Fact.(*JourneyCopied)
		switch {
		case c.wrote(e.Ref) || c.caused(e) || duty && len(u.imported) > 0:
			u.imported = append(u.imported, e)
		case len(u.imported) == 0:
			u.before = append(u.before, e)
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

func (u *undoing) drafts(v PastView) ([]Draft, error) {
	if u.touched {
		return nil, errTouched
	}
	switch u.imported[0].Fact.(type) {
	case *ArrivalRecorded, *ArrivalChanged, *ArrivalReopened:
		drafts, err := u.arrival(v)
		if err != nil {
			return nil, err
		}
		retracted, err := u.retractJourney(v)
		return append(drafts, retracted...), err
	case journeyFact:
		return u.retractJourney(v)
	case *RoomListed:
		drafts, err := MoveRoom{Room: u.id, To: RoomRetired}.Decide(v)
		if err == nil { // a new import restores only rooms retired for this reason
			drafts[0].Fact.(*RoomMoved).Reason = ReasonAddedByMistake
		}
		return drafts, err
	case *OfferMade, *OfferMadeV2:
		return MoveOffer{Offer: u.id, To: OfferClosed}.Decide(v)
	case *OfferChanged, *OfferMoved:
		return u.offer(v)
	}
	return u.room(v)
}

func (u *undoing) arrival(v PastView) ([]Draft, error) {
	asked, err := v.AskedFor(u.id)
	switch {
	case err != nil:
		return nil, err
	case asked > u.imported[0].Clock:
		return nil, Errorf(Changed, "Settle has kept this record because someone requested a room or volunteer for this "+
			"person after the import.")
	}
	was, _ := FoldArrival(v.System(), u.before)
	if was == nil {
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
	personal := PersonalOf(opened)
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
	var drafts []Draft
	for _, c := range []struct {
		needed  bool
		command Command
	}{
		{was.Week != is.Week, PriceRoom{Room: u.id, Week: was.Week}},
		{!reflect.DeepEqual(was.Facts, is.Facts) || was.Text != is.Text, ChangeRoom{Room: u.id, Facts: was.Facts, Words: &RoomWords{
			Title: text[FieldTitle], Description: text[FieldDescription], HouseRules: text[FieldHouseRules],
		}}},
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
	if was.Owner != is.Owner {
		drafts = append(drafts, Draft{Fact: &RoomOwner{Of: u.id, Person: was.Owner}})
	}
	return append(drafts, is.calendarDrafts(v, subtractRanges(is.blocked(), was.blocked()), true)...), nil
}
