package merge

import (
	"cmp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// intoHome puts a room into a home, so that one address, lodger limit and home visit cover it. It does nothing if the
// user may not, as when only one of the two has been claimed by its host.
func intoHome(room, home core.ID) command.Command {
	change := rooms.ChangeRoom{Room: room, Facts: core.RoomFacts{Home: home}, Was: &rooms.RoomDetail{}}
	sameHome := rooms.SayIfMoved{Command: change, Moved: false, IfUnsure: true} // a merge or its undoing moves no bed
	return command.Batch{Commands: []command.Command{sameHome}, Each: func(int, []core.Draft, error) {}}
}

// oneHome moves a duplicate's rooms into the kept record's home at the same address.
func oneHome(v command.View, keep, duplicate *amend.MemberRecords) (commands []command.Command, _ error) {
	homes := map[string]core.ID{}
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
func compareAddresses(v command.View, keep, other *core.Room, choices *amend.MergeChoices) error {
	own, ownErr := writtenAddress(v, keep)
	theirs, err := writtenAddress(v, other)
	if own != "" && written.Fold(own) != written.Fold(theirs) {
		choices.Drop("Address", own, theirs)
	}
	return cmp.Or(ownErr, err)
}

// writtenAddress is empty if the room has no address that this computer can read.
func writtenAddress(v command.View, r *core.Room) (string, error) {
	h, err := v.Home(r.Facts.Home)
	if core.CodeOf(err) == core.NotFound {
		return "", nil
	} else if err != nil {
		return "", err
	}
	fields, err := v.Opened(h.Last)
	return fields[core.FieldAddress], err
}

// addressOf is writtenAddress in a form that can be compared.
func addressOf(v command.View, r *core.Room) (string, error) {
	address, err := writtenAddress(v, r)
	words := strings.Fields(strings.ReplaceAll(written.Fold(address), ",", " "))
	if len(words) == 0 {
		return "", err
	}
	return r.Facts.Outcode + " " + strings.Join(words, " "), err
}

// homesBack returns rooms to the homes that they were in before a merge.
func homesBack(past command.PastView, rooms []core.ID, merged core.Clock) (commands []command.Command, _ error) {
	for _, id := range rooms {
		history, err := past.History(id)
		if err != nil {
			return nil, err
		}
		var was, is core.ID
		for _, e := range history {
			switch f := e.Fact.(type) {
			case *core.RoomListed:
				was, is = f.Facts.Home, f.Facts.Home
			case *core.RoomChanged:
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
