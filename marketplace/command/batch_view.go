package command

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/core"
)

// BatchView overlays the records that a batch has created on a view.
type BatchView struct {
	View
	Drafts    []core.Draft
	born      map[core.ID][]*core.Entry // entries of aggregates that the batch began
	imports   map[[16]byte]core.ID
	followed  core.ID // see [BatchView.Follow]
	Cancelled core.ID // a stored booking that the batch has cancelled to make way for a new one

	NewHomes, StoredHomes map[string][]core.ID // by [AddressKey]
}

// NewBatchView starts an empty batch on top of v.
func NewBatchView(v View) *BatchView {
	return &BatchView{View: v, born: map[core.ID][]*core.Entry{}, imports: map[[16]byte]core.ID{}, NewHomes: map[string][]core.ID{}}
}

// Decide adds a command to the batch.
func (b *BatchView) Decide(c Command) error {
	drafts, err := c.Decide(b)
	if err == nil {
		b.Take(drafts)
	}
	return err
}

// Take adds drafts to the batch, so that later commands see the records that they create.
func (b *BatchView) Take(drafts []core.Draft) {
	for _, d := range drafts {
		ref := b.View.Next(len(b.Drafts))
		e := core.Entry{
			Ref: ref, Clock: core.Clock(b.Now().UnixMilli())<<16 + core.Clock(len(b.Drafts)),
			Subject: d.Subject, Kind: d.Fact.Kind(), Version: d.Fact.Version(), Fact: d.Fact,
		}
		if _, attached := d.Fact.(core.Attached); attached {
			e.Subject = core.RecordOf(e.Subject, d.Fact)
		} else if e.Subject.IsZero() {
			e.Subject = core.SubjectOf(ref)
			b.born[e.Subject] = nil
		}
		if entries, ok := b.born[e.Subject]; ok {
			b.born[e.Subject] = append(entries, &e)
		}
		if key := importKeyOf(d.Fact); key != [16]byte{} {
			b.imports[key] = e.Subject
		}
		if _, home := d.Fact.(*core.HomeAdded); home && len(d.Private.Seal) > 0 {
			key := AddressKey(d.Private.Seal[0].Fields[core.FieldAddress])
			b.NewHomes[key] = append(b.NewHomes[key], e.Subject)
		}
		b.Drafts = append(b.Drafts, d)
	}
}

func importKeyOf(f core.Fact) [16]byte {
	switch f := f.(type) {
	case *core.RoomListed:
		return f.Facts.Import
	case *core.ArrivalRecorded:
		return f.Facts.Import
	case *core.OfferMade, *core.OfferMadeV2:
		return core.OfferBirth(f).Facts.Import
	}
	return [16]byte{}
}

// Next implements [View], counting the drafts of earlier commands.
func (b *BatchView) Next(n int) core.Ref { return b.View.Next(len(b.Drafts) + n) }

// Head implements [View].
func (b *BatchView) Head(id core.DeviceID) uint64 {
	head := b.View.Head(id)
	if id == b.Actor().Device {
		head += uint64(len(b.Drafts))
	}
	return head
}

// Imported implements [View].
func (b *BatchView) Imported(key [16]byte) (core.ID, error) {
	if id, ok := b.imports[key]; ok {
		return id, nil
	}
	return b.View.Imported(key)
}

// Home implements [View].
func (b *BatchView) Home(id core.ID) (*core.Home, error) {
	return begun(b, id, core.FoldHome, b.View.Home)
}

// Room implements [View].
func (b *BatchView) Room(id core.ID) (*core.Room, error) {
	return begun(b, id, core.FoldRoom, b.View.Room)
}

// Follow makes the batch see its own changes to a room or offer that existed before it.
func (b *BatchView) Follow(id core.ID) error {
	past, err := PastOf(b.View)
	if err != nil {
		return err
	}
	history, err := past.History(id)
	b.followed, b.born[id] = id, slices.Clip(history)
	return err
}

// RoomOfBooking implements [View].
func (b *BatchView) RoomOfBooking(id core.ID) (*core.Room, error) {
	if slices.ContainsFunc(b.born[b.followed], func(e *core.Entry) bool { return core.SubjectOf(e.Ref) == id }) {
		return b.Room(b.followed)
	}
	return b.View.RoomOfBooking(id)
}

// BookedElsewhere implements [View].
func (b *BatchView) BookedElsewhere(person core.ID, dates core.Range, except core.ID) (core.ID, error) {
	id, err := b.View.BookedElsewhere(person, dates, except)
	if id.IsZero() || id != b.Cancelled {
		return id, err
	}
	return b.View.BookedElsewhere(person, dates, b.Cancelled)
}

// Arrival implements [View].
func (b *BatchView) Arrival(id core.ID) (*core.Arrival, error) {
	return begun(b, id, core.FoldArrival, b.View.Arrival)
}

// Offer implements [View].
func (b *BatchView) Offer(id core.ID) (*core.Offer, error) {
	return begun(b, id, core.FoldOffer, b.View.Offer)
}

// begun folds a record that the batch created. Other ids go to the underlying view.
func begun[T any](b *BatchView, id core.ID, fold func(*core.System, []*core.Entry) (*T, []core.Verdict), beneath func(core.ID) (*T, error)) (*T, error) {
	entries, ok := b.born[id]
	if !ok {
		return beneath(id)
	}
	if t, _ := fold(b.System(), entries); t != nil {
		return t, nil
	}
	return nil, core.Errorf(core.NotFound, "Settle could not add this record. Check its details and import it again.")
}

// Opened implements [View]. The batch can read the fields that it seals.
func (b *BatchView) Opened(ref core.Ref) (map[core.Field]string, error) {
	d, ok := b.draft(ref)
	if !ok {
		return b.View.Opened(ref)
	}
	all := map[core.Field]string{}
	for _, s := range d.Private.Seal {
		maps.Copy(all, s.Fields)
	}
	return all, nil
}

// Text implements [View].
func (b *BatchView) Text(ref core.Ref) (map[core.Field]string, error) {
	if d, ok := b.draft(ref); ok {
		return d.Private.Text, nil
	}
	return b.View.Text(ref)
}

func (b *BatchView) draft(ref core.Ref) (core.Draft, bool) {
	first := b.View.Next(0)
	if ref.Device != first.Device || ref.Seq < first.Seq || ref.Seq-first.Seq >= uint64(len(b.Drafts)) {
		return core.Draft{}, false
	}
	return b.Drafts[ref.Seq-first.Seq], true
}

// OfferOfPairing implements [View].
func (b *BatchView) OfferOfPairing(id core.ID) (*core.Offer, error) {
	for offer, entries := range b.born {
		if slices.ContainsFunc(entries, func(e *core.Entry) bool { return core.SubjectOf(e.Ref) == id }) {
			return b.Offer(offer)
		}
	}
	return b.View.OfferOfPairing(id)
}

// AddressKey ignores case, punctuation and spacing, but keeps "1, 12 High Street" and "11, 2 High Street" apart.
func AddressKey(address string) string {
	words := strings.FieldsFunc(strings.ToLower(address), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return strings.Join(words, " ")
}

func (b *BatchView) Unwrap() View { return b.View }
