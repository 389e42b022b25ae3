package membermerge

import (
	"cmp"
	"strings"

	"settle.example/settle/internal/differ"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// intoHome puts a room into a home, so that one address, lodger limit and home visit cover it. It does nothing if the
// user may not, as when only one of the two has been claimed by its host.
func intoHome(room, home marketplace.ID) marketplace.Command {
	change := marketplace.ChangeRoom{Room: room, Facts: marketplace.RoomFacts{Home: home}, Was: &marketplace.RoomDetail{}}
	sameHome := marketplace.SayIfMoved{Command: change, Moved: false, IfUnsure: true} // a merge or its undoing moves no bed
	return marketplace.Batch{Commands: []marketplace.Command{sameHome}, Each: func(int, []marketplace.Draft, error) {}}
}

// oneHome moves a duplicate's rooms into the kept record's home at the same address.
func oneHome(v marketplace.View, keep, duplicate *marketplace.MemberRecords) (commands []marketplace.Command, _ error) {
	homes := map[string]marketplace.ID{}
	for _, r := range keep.Rooms {
		address, err := addressOf(v, r)
		if err != nil {
			return nil, err
		}
		homes[address] = r.Facts.Home
	}
	for _, r := range duplicate.Rooms {
		address, err := addressOf(v, r)
		if err != nil {
			return nil, err
		}
		if home, same := homes[address]; same && address != "" && home != r.Facts.Home {
			commands = append(commands, intoHome(r.ID, home))
		}
	}
	return commands, nil
}

// compareAddresses records that joining two listings drops an address.
func compareAddresses(v marketplace.View, keep, other *marketplace.Room, choices *differ.Choices) error {
	own, ownErr := writtenAddress(v, keep)
	theirs, err := writtenAddress(v, other)
	if own != "" && written.Fold(own) != written.Fold(theirs) {
		choices.Drop("Address", own, theirs)
	}
	return cmp.Or(ownErr, err)
}

// writtenAddress is empty if the room has no address that this computer can read.
func writtenAddress(v marketplace.View, r *marketplace.Room) (string, error) {
	h, err := v.Home(r.Facts.Home)
	if marketplace.CodeOf(err) == marketplace.NotFound {
		return "", nil
	} else if err != nil {
		return "", err
	}
	fields, err := v.Opened(h.Last)
	return fields[marketplace.FieldAddress], err
}

// addressOf is writtenAddress in a form that can be compared.
func addressOf(v marketplace.View, r *marketplace.Room) (string, error) {
	address, err := writtenAddress(v, r)
	words := strings.Fields(strings.ReplaceAll(written.Fold(address), ",", " "))
	if len(words) == 0 {
		return "", err
	}
	return r.Facts.Outcode + " " + strings.Join(words, " "), err
}

// homesBack returns rooms to the homes that they were in before a merge.
func homesBack(past marketplace.PastView, rooms []marketplace.ID, merged marketplace.Clock) (commands []marketplace.Command, _ error) {
	for _, id := range rooms {
		history, err := past.History(id)
		if err != nil {
			return nil, err
		}
		var was, is marketplace.ID
		for _, e := range history {
			switch f := e.Fact.(type) {
			case *marketplace.RoomListed:
				was, is = f.Facts.Home, f.Facts.Home
			case *marketplace.RoomChanged:
				is = f.Facts.Home
			}
			if e.Clock < merged {
				was = is
			}
		}
		if was != is && !was.IsZero() {
			commands = append(commands, intoHome(id, was))
		}
	}
	return commands, nil
}
