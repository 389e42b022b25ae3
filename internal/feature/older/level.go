// Package older says whose computers may have a version of Settle that is too old for a feature.
//
// Computers announce their level in the log. One that has announced nothing may still be up to date, so every sentence
// says "may". No fold reads a level.
package older

import "settle.example/settle/marketplace"

// Level is the earliest release that a computer can have. Zero means that it has announced nothing.
type Level uint

// The levels. Each release adds one, and raises current.
const (
	SeesStops Level = 3
	KeepsAway Level = 4 // it passes nothing on to someone who is stopped
	release5  Level = 5 // never announced: 0.5.0 says the same as 0.4.0
	release6  Level = 6
	release7  Level = 7
	release8  Level = 8
	release9  Level = 9
	release10 Level = 10
	release11 Level = 11
	release12 Level = 12

	current = release12
)

// keepsAwayMark is the text of a DeviceUpdated from 0.4.0 or later. Version 0.3.0 writes one, with no text.
const keepsAwayMark = "keeps away"

// Index is what this package reads from a store. A [marketplace.Index] may implement it.
type Index interface {
	// Announcements returns a device's DeviceUpdated and DeviceReads entries, oldest first.
	Announcements(marketplace.DeviceID) ([]*marketplace.Entry, error)
	// HasStatement reports whether a statement of a kind is in effect.
	HasStatement(kind string) (bool, error)
	// HasRoomForWomen reports whether a live room has [marketplace.WomenGuests].
	HasRoomForWomen() (bool, error)
	// HasCommute reports whether any room has a stated journey to work.
	HasCommute() (bool, error)
	// Covered returns the hosts and volunteers of the rooms and offers that have been covered, with zero for no host.
	Covered() ([]marketplace.ID, error)
	// Repriced returns the hosts of the bookings whose rent has been corrected, with zero for no host.
	Repriced() ([]marketplace.ID, error)
	// CheckMisfiled does the same for the bookings that lack a right to rent check because one was marked as a mistake.
	CheckMisfiled() ([]marketplace.ID, error)
}

// LevelOf returns the highest level that a computer has announced. A new key for the same data folder inherits it.
func LevelOf(v marketplace.View, device marketplace.DeviceID) (level Level, _ error) {
	index, ok := v.Index().(Index)
	if !ok {
		return 0, nil
	}
	for _, key := range append(v.System().EarlierKeys(device), device) {
		said, err := index.Announcements(key)
		if err != nil {
			return 0, err
		}
		announced, err := levelIn(v, said)
		if err != nil {
			return 0, err
		}
		level = max(level, announced)
	}
	return level, nil
}

// Has reports whether a computer is known to have a feature.
func Has(v marketplace.View, device marketplace.DeviceID, feature Feature) (bool, error) {
	level, err := LevelOf(v, device)
	return level >= features[feature].level, err
}

func levelIn(v marketplace.View, said []*marketplace.Entry) (level Level, _ error) {
	for _, e := range said {
		if reads, ok := e.Fact.(*marketplace.DeviceReads); ok {
			level = max(level, Level(reads.Level))
		}
	}
	if level > 0 || len(said) == 0 {
		return level, nil
	}
	text, err := v.Text(said[0].Ref)
	if len(text) > 0 || len(said) > 1 {
		return KeepsAway, err
	}
	return SeesStops, err
}

// Announcement returns the entries that raise a computer from this level to that of this version, if it is lower.
func (l Level) Announcement() (due []marketplace.Draft) {
	if l < KeepsAway { // 0.5.0 and earlier only read this one
		mark := marketplace.Private{Text: map[marketplace.Field]string{marketplace.FieldTitle: keepsAwayMark}}
		due = append(due, marketplace.Draft{Fact: &marketplace.DeviceUpdated{}, Private: mark})
	}
	if l < current {
		due = append(due, marketplace.Draft{Fact: &marketplace.DeviceReads{Level: uint(current)}})
	}
	return due
}
