package intake

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// A row that corrects a host's name or contact details must find their room, or one bed could be booked twice.

const howToRename = "To correct the name, open their record on the People page and select “Edit contact details”."

// hostedRoom is a member's room that is in use.
type hostedRoom struct {
	rooms.RoomRow
	host    *members.KnownMember
	address string // folded; empty if it is not known
}

func (l *hostList) indexRooms(ctx context.Context, store Store) error {
	homes, err := store.Homes(ctx)
	l.addresses = map[core.ID]string{}
	for _, h := range homes {
		l.addresses[h.Home] = h.Address
	}
	l.hosted = map[string][]*hostedRoom{}
	for _, r := range l.rooms {
		if host := l.members.byID[cmp.Or(r.Host, r.Owner)]; host != nil && r.State != core.RoomRetired {
			l.hosted[r.Outcode] = append(l.hosted[r.Outcode], &hostedRoom{r, host, written.Fold(l.addresses[r.Home])})
		}
	}
	return err
}

// hasRoom reports whether a member already has a room where a row's room is.
func (l *hostList) hasRoom(host *members.KnownMember, c *imports.ImportRoom) bool {
	return slices.ContainsFunc(l.hosted[c.Facts.Outcode], func(h *hostedRoom) bool {
		return h.host == host && (c.Address == "" || h.address == "" || h.address == written.Fold(c.Address))
	})
}

// correctedHost returns the member whose address and phone number a row repeats, with a corrected name or email address.
// It rejects a row that only probably repeats someone's room. known is the member with the row's own details, if any.
func (l *hostList) correctedHost(r *reader, c *imports.ImportRoom, known *members.KnownMember) *members.KnownMember {
	if c.Facts.Supply != core.SupplyHome || l.hasRoom(known, c) {
		return nil
	}
	name, address, phone := r.hostName(), written.Fold(c.Address), lastDigits(r.text("phone"))
	var doubted *hostedRoom
	for _, h := range l.hosted[c.Facts.Outcode] {
		sameAddress := address != "" && address == h.address
		samePhone := phone != "" && phone == lastDigits(h.host.Contact.Phone)
		if h.host == known || !sameAddress && !samePhone {
			continue
		}
		alike, both := mayBeOnePerson(h.host.Name, name), sameAddress && samePhone
		oneChange := r.memberEmail() == "" || wordsOf(name) == wordsOf(h.host.Name)
		if known == nil && alike && both && oneChange && !l.onePass && !l.stamped { // anyone can answer a form
			return h.host
		}
		otherTitle := c.Words.Title != "" && !isCalled(&h.RoomRow, c.Words.Title)
		otherNumber := c.Number != "" && h.Ref != "" && h.Ref != c.Reference
		if (alike || both) && !otherTitle && !otherNumber {
			doubted = h
		}
	}
	if doubted != nil {
		r.fail("host", "This room may already be listed for %s. If this is the same host, update their contact details on the "+
			"People page, or merge their 2 records. If it is another room, give it its own name in a “Title” column.", doubted.host.Name)
	}
	return nil
}

// isCalled reports whether a list may mean a room by a title.
func isCalled(r *rooms.RoomRow, title string) bool {
	folded := written.Fold(title)
	return folded == written.Fold(r.Title) || folded == written.Fold(r.PrivateTitle) || giveaway.IsLeftOf(r.Title, title)
}

// compareDetails notes a row's new contact details for its host, and says what an import cannot change.
func (l *hostList) compareDetails(r *reader, c *imports.ImportRoom, host *members.KnownMember) {
	if l.onePass {
		return
	}
	name, email, phone := r.hostName(), r.memberEmail(), r.memberPhone(host)
	byEmail := l.members.withEmail(email) != nil
	differs := email != "" && !byEmail || phone != "" && phone != host.Contact.Phone
	onlyHosts := host.Roles&^(core.RoleVolunteer|core.RoleAlwaysOn) == core.RoleHost
	mayCorrect := l.members.mayAdd && onlyHosts && name != "" && (byEmail || l.hasRoom(host, c))
	switch {
	case name == "" || wordsOf(name) == wordsOf(nameLike(host, name)):
	case mayCorrect && !l.stamped && !l.members.invited[host.ID]:
		r.followUps = append(r.followUps, renaming(host, name))
	default:
		r.warn("%s is in Settle as “%s”, and this import cannot change their name. %s", spreadsheet.Short(name), host.Name, howToRename)
	}
	switch {
	case mayCorrect:
		l.byLine[r.row.Line] = host
		l.corrected[host] = l.corrected[host] || differs
	case differs && host.Contact.Phone == "" && host.Contact.Email == "":
		r.warn("This import cannot add contact details for %s. You can add them on the People page.", host.Name)
	case differs:
		r.warn("Settle has different contact details for %s, and has kept them. You can change them on the People page.", host.Name)
	}
}

// renaming gives a host the name that a list has for them.
func renaming(host *members.KnownMember, name string) followUp {
	return followUp{
		ask: AskRename, change: "The host’s name has changed from " + host.Name + " to " + name + ".",
		offer:   name + " is in Settle as “" + host.Name + "” (%s). Settle only changes the name if you choose to.",
		caution: "The name " + name + " replaces “" + host.Name + "” (%s), even if you undo the import.",
		command: func(core.ID) command.Command { return members.RenameMember{Person: host.ID, Name: name} },
	}
}

// likelyHost returns advice to append if an unknown host's name is like that of exactly one member with a room.
func (l *stayList) likelyHost(name string) string {
	var alike []string
	for key, members := range l.hosts {
		if len(l.rooms[key+"/"]) > 0 && mayBeOnePerson(members[0].Name, name) {
			alike = append(alike, members[0].Name)
		}
	}
	if len(alike) != 1 || strings.EqualFold(alike[0], name) {
		return ""
	}
	return " If you mean “" + alike[0] + "”, use that spelling or add a “Host email” column."
}
