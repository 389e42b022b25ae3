package safety

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func (d *desk) sendOrders(index command.TieIndex, s *stop, wanted func(guest core.ID) bool) {
	var sent []string
	for _, guest := range slices.SortedFunc(maps.Keys(s.guests), compareIDs) {
		if wanted(guest) && len(sent) < guestsInANote { // the rest go in the next round
			sent = append(sent, d.sendOrder(index, s, guest)...)
		}
	}
	if len(sent) > 0 {
		d.addToStop(s, fields{fieldSent: strings.Join(sent, " ")})
	}
}

// sendOrder drafts an order for the computers that lack it, and returns a receipt for each.
func (d *desk) sendOrder(index command.TieIndex, s *stop, guest core.ID) (receipts []string) {
	ties, err := index.Ties(ids(guest))
	d.found(err)
	if a, err := d.Arrival(guest); d.found(err) && max(a.LandsSince, a.AirportSince) >= s.since {
		for i := range ties {
			ties[i].MovedIn = false // a host's plan shows the landing even after the stay has begun
		}
	}
	o := d.orderOf(s, guest)
	content := fields{
		fieldAct: actOrder, fieldGuests: idLines(guest), fieldHidden: idLines(slices.SortedFunc(slices.Values(o.People), compareIDs)...),
		fieldComputers: deviceLines(o.Computers), fieldSeen: o.Seen.String(), fieldSince: digits(uint64(o.Since)),
	}
	lacking := func(changed bool) []core.DeviceID {
		needed := with(o.NeededBy(d.sys, d.today, ties, changed), d.sparedComputers(s, ties)...)
		return slices.DeleteFunc(needed, func(id core.DeviceID) bool {
			return slices.Contains(s.sent, d.receipt(id, guest, content))
		})
	}
	if len(lacking(true)) == 0 { // so her history need not be read
		return nil
	}
	changes, err := index.Changes(guest)
	d.found(err)
	changed := slices.ContainsFunc(changes, o.IsNew) // even a change of theirs, so that they can make no more
	draft := func(addressee core.DeviceID, content fields, devices ...core.DeviceID) {
		seal := core.Seal{Class: core.ClassC, Fields: content}
		entry := "@" + core.SubjectOf(d.Next(len(d.drafts))).String()
		for _, id := range devices {
			seal.Keys, receipts = append(seal.Keys, d.sys.Devices[id].Recipient), append(receipts, d.receipt(id, guest, content)+entry)
		}
		d.drafts = append(d.drafts, core.Draft{
			Fact: &core.LeadsNoted{Topic: core.NoteStop, Thread: s.id, For: addressee}, Private: core.Private{Seal: []core.Seal{seal}},
		})
	}
	var full []core.DeviceID
	for _, id := range lacking(changed) {
		if d.needsEveryRecord(id) {
			full = append(full, id)
			continue
		}
		own := maps.Clone(content)
		own[fieldSeen] = o.Seen.withoutOtherHosts(d.sys, d.sys.Devices[id].Person).String()
		draft(id, own, id)
	}
	for devices := range slices.Chunk(full, keysInASeal) {
		draft(core.DeviceID{}, content, devices...)
	}
	return receipts
}

// needsEveryRecord reports whether a computer gets an order without being named in it.
func (d *desk) needsEveryRecord(device core.DeviceID) bool {
	owner, _ := d.sys.ActorOf(device)
	return owner.Roles.Has(core.FullRoles)
}

// receipt differs for an order that names its computer, so that one which did not is sent again.
func (d *desk) receipt(device core.DeviceID, guest core.ID, order fields) string {
	text := fmt.Append(device[:], guest, order[fieldHidden], order[fieldComputers])
	if !d.needsEveryRecord(device) {
		text = append(text, " named"...)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}
