package marketplace

import (
	"crypto/sha256"
	"maps"
	"slices"
	"strings"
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
	store, refuses := ViewAs[RefusingView](v) // it checks again when it writes
	for i, command := range c.Commands {
		drafts, err := command.Decide(b)
		if err == nil && c.Each != nil && refuses && len(drafts) > 0 {
			err = store.RefusalOf(b, drafts)
		}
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
	drafts    []Draft
	born      map[ID][]*Entry // entries of aggregates that the batch began
	imports   map[[16]byte]ID
	followed  ID // see follow
	cancelled ID // a stored booking that the batch has cancelled to make way for a new one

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

// follow makes the batch see its own changes to a room or offer that existed before it.
func (b *batchView) follow(id ID) error {
	past, err := pastOf(b.View)
	if err != nil {
		return err
	}
	history, err := past.History(id)
	b.followed, b.born[id] = id, slices.Clip(history)
	return err
}

// RoomOfBooking implements [View].
func (b *batchView) RoomOfBooking(id ID) (*Room, error) {
	if slices.ContainsFunc(b.born[b.followed], func(e *Entry) bool { return SubjectOf(e.Ref) == id }) {
		return b.Room(b.followed)
	}
	return b.View.RoomOfBooking(id)
}

// BookedElsewhere implements [View].
func (b *batchView) BookedElsewhere(person ID, dates Range, except ID) (ID, error) {
	id, err := b.View.BookedElsewhere(person, dates, except)
	if id.IsZero() || id != b.cancelled {
		return id, err
	}
	return b.View.BookedElsewhere(person, dates, b.cancelled)
}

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
	if a, b := first.personal, other.personal; err != nil || first.Closed != other.Closed || a.Given != b.Given || a.Family != b.Family ||
		(first.Closed || a.Given+a.Family == "") && first.Facts.At != other.Facts.At {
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
	if same, err := mayHaveOneHost(v, first, other); !same {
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

// mayHaveOneHost tells neighbours apart, whose emailed offers get the same key and title. It compares names, because
// each computer may have added the host as a member.
func mayHaveOneHost(v View, rooms ...*Room) (bool, error) {
	var names []string
	for _, r := range rooms {
		fields, err := r.Opened(v.Opened)
		if host := v.System().Persons[r.HostPerson()]; host != nil {
			fields, err = v.Text(host.Name)
		}
		if err != nil {
			return false, err
		}
		if name := fields[FieldName]; name != "" {
			names = append(names, name)
		}
	}
	return len(slices.CompactFunc(names, strings.EqualFold)) <= 1, nil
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
