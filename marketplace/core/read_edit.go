package core

import (
	"maps"
	"slices"
	"time"
)

// partReader reads the texts or the sealed fields of an entry.
type partReader = func(Ref) (map[Field]string, error)

// GatherFields puts a record's fields together from the entries that hold them.
func GatherFields(main Ref, apart []HeldField, read partReader) (map[Field]string, error) {
	first, err := read(main)
	if err != nil || len(apart) == 0 {
		return first, err
	}
	all := map[Field]string{}
	maps.Copy(all, first)
	for _, h := range apart {
		fields, err := read(h.Entry)
		if err != nil {
			return nil, err
		}
		if text, ok := fields[h.Field]; ok {
			all[h.Field] = text
		} else {
			delete(all, h.Field)
		}
	}
	return all, nil
}

// Describe fills in which fields a change alters and which entries its writer had seen.
func (s *RecordShape) Describe(fact *RecordEdited, main Ref, m Merged, read partReader, next map[Field]string) error {
	was, err := GatherFields(main, m.Apart, read)
	if err != nil {
		return err
	}
	for _, f := range s.fields {
		old, had := was[f]
		if now, has := next[f]; old != now || had != has {
			fact.Fields = append(fact.Fields, f)
		}
	}
	readable := func(ref Ref) (Ref, error) {
		fields, err := read(ref)
		if _, ok := fields[s.fields[0]]; !ok {
			return Ref{}, err // its fields stay where they are, for those who can read them
		}
		return ref, err
	}
	if fact.Last, err = readable(main); err != nil {
		return err
	}
	for _, h := range m.Apart {
		if h.Entry, err = readable(h.Entry); err != nil {
			return err
		}
		fact.Apart = append(fact.Apart, h)
	}
	for _, f := range s.added {
		if heldIn(main, m.Apart, f) == main {
			fact.Apart = append(fact.Apart, HeldField{f, fact.Last})
		}
	}
	for _, ref := range m.Heads {
		if !slices.ContainsFunc(fact.Apart, func(h HeldField) bool { return h.Entry == ref }) {
			fact.Apart = append(fact.Apart, HeldField{Entry: ref})
		}
	}
	return nil
}

// RebaseFacts applies the user's edits, the differences between loaded and given, to current.
func RebaseFacts[F any](current, loaded, given F) F {
	return withFacts(current, &given, ChangedFacts(&loaded, &given))
}

// Rebase is [RebaseFacts] for one value.
func Rebase[T comparable](current, loaded, given T) T {
	if given == loaded {
		return current
	}
	return given
}

// RebaseLanding is [Rebase] for a landing, whose date and time are entered separately.
func RebaseLanding(current, loaded, given Instant) Instant {
	if given == loaded || current == loaded {
		return Rebase(current, loaded, given)
	}
	clock := func(at Instant) time.Duration {
		hour, minute, second := at.Time().In(London).Clock()
		return time.Duration(hour*3600+minute*60+second) * time.Second
	}
	return LondonTime(Rebase(current.Date(), loaded.Date(), given.Date()), Rebase(clock(current), clock(loaded), clock(given)))
}
