package sqlite

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// The table mention lets the rule find a member's entries without reading anyone else's. It only gives candidates, so
// keys may collide. A room, offer or guest needs no rows, because entries are already listed by record.

// mentionKey is the start of an ID or of a device's key.
type mentionKey int64

// forEveryone lists what every member gets.
const forEveryone mentionKey = 0

func keyOf(id core.ID) mentionKey { return mentionKey(binary.BigEndian.Uint64(id[:])) }

func keyOfDevice(id core.DeviceID) mentionKey { return mentionKey(binary.BigEndian.Uint64(id[:])) }

// keyOfLetters is apart from the device's own key, because only a guardian's letters are candidates.
func keyOfLetters(author core.DeviceID) mentionKey { return ^keyOfDevice(author) }

var mentionInsert = db.NewInsert("mention", "key", "entry")

// mention queues an entry's rows.
func (t *tx) mention(e *storedEntry) error {
	if t.meta.partial {
		return nil
	}
	keys := mentionKeys(e)
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if err := t.queue(mentionInsert, int64(key), e.row); err != nil {
			return err
		}
	}
	return nil
}

// mentionAll is for a rebuild.
func (t *tx) mentionAll(entries []storedEntry) error {
	for i := range entries {
		if err := t.mention(&entries[i]); err != nil {
			return err
		}
	}
	return nil
}

// mentioned reads the entries that are listed under some keys.
func mentioned(ctx context.Context, q querier, keys []mentionKey) ([]int64, error) {
	return collectColumn[int64](ctx, q, "SELECT m.entry FROM json_each(?) j CROSS JOIN mention m ON m.key = j.value", []any{list(keys)})
}

func mentionKeys(e *storedEntry) []mentionKey {
	switch {
	case e.entry.Fact == nil:
		return nil
	case e.aggregate == core.AggregateLetter:
		return []mentionKey{keyOfLetters(e.entry.Ref.Device)}
	case e.aggregate == core.AggregateSystem:
		return systemTopicOf(e.entry).keys()
	case e.aggregate != core.AggregateStatement:
		return nil
	case isPublic(e.entry.Fact):
		return []mentionKey{forEveryone}
	}
	var keys []mentionKey
	switch f := e.entry.Fact.(type) {
	case *core.VersionSeen:
		keys = append(keys, keyOfDevice(f.Device))
	case *core.LeadsNoted:
		if !f.For.IsZero() {
			keys = append(keys, keyOfDevice(f.For))
		}
	}
	for _, id := range recordsBringing(e.entry.Fact) {
		if !id.IsZero() {
			keys = append(keys, keyOf(id))
		}
	}
	return keys
}

// recordsBringing returns records of which at least one matters to anyone who gets a statement.
func recordsBringing(fact core.Fact) []core.ID {
	switch f := fact.(type) {
	case *core.MemberContact:
		return []core.ID{f.Person}
	case *core.MemberLeft:
		return []core.ID{f.Person}
	case *core.MemberErased:
		return []core.ID{f.Person}
	case *core.MemberMerged:
		return []core.ID{f.Person, f.Into}
	case *core.VolunteerDescribed:
		return []core.ID{f.Person}
	case *core.GuestPayerSet:
		return []core.ID{f.Arrival}
	case *core.StayImported:
		return append([]core.ID{f.Stay, cmp.Or(f.Host, f.Room)}, f.People...)
	case *core.LeadsNoted:
		return []core.ID{f.Thread}
	case *core.ContactShared: // a correction has an About of its own
		return []core.ID{f.About, core.SubjectOf(f.Source)}
	case *core.MessageSent:
		return []core.ID{f.Booking, core.SubjectOf(f.Letter)}
	case *core.MessageRead:
		return []core.ID{f.Message}
	}
	if about := copiedFor(fact); !about.IsZero() {
		return []core.ID{about}
	}
	named := recordsNamed(fact)
	return named[:min(len(named), 1)]
}

// systemTopic says who needs an entry of the system. One field is set, or none if no partial computer needs it.
type systemTopic struct {
	everyone bool
	member   core.ID       // whoever holds this member's membership
	device   core.DeviceID // or that of this computer's owner
	ringOf   core.ID       // whoever seals to this member
	follows  core.ID       // whoever holds the entry with this ID
}

func systemTopicOf(e *core.Entry) systemTopic {
	switch f := e.Fact.(type) {
	case *core.SystemFounded, *core.OrgRecorded, *core.CapSet, *core.CapServiced, *core.RetentionSet, *core.NodeNamed, *core.NodeReady:
		return systemTopic{everyone: true}
	case *core.MemberJoined, *core.NodePlaced:
		return systemTopic{device: e.Ref.Device}
	case *core.MemberInvited:
		return systemTopic{member: cmp.Or(f.Person, core.PersonOf(e.Ref))}
	case *core.MemberRoles:
		return systemTopic{member: f.Person}
	case *core.MemberRenamed:
		return systemTopic{member: f.Person}
	case *core.MemberRevoked:
		return systemTopic{device: f.Device}
	case *core.MemberRevokedV2:
		return systemTopic{device: f.Device}
	case *core.MemberUpheld:
		return systemTopic{device: f.Device}
	case *core.LogRewritten:
		return systemTopic{device: f.Device}
	case *core.MemberUninvited:
		return systemTopic{follows: core.SubjectOf(f.Invitation)}
	case *core.MemberDated:
		return systemTopic{follows: core.SubjectOf(f.Of)}
	case *core.LogHeld:
		return systemTopic{follows: core.SubjectOf(f.Answers)}
	case *core.RingGranted:
		return systemTopic{follows: f.Ring}
	case *core.RingMade:
		if f.For.Ring == core.RingPerson {
			return systemTopic{ringOf: f.For.Person}
		}
		return systemTopic{everyone: true}
	}
	return systemTopic{}
}

func (s systemTopic) keys() []mentionKey {
	switch {
	case s == systemTopic{}:
		return nil
	case s.everyone:
		return []mentionKey{forEveryone}
	case !s.device.IsZero():
		return []mentionKey{keyOfDevice(s.device)}
	}
	return []mentionKey{keyOf(cmp.Or(s.member, s.ringOf, s.follows))}
}
