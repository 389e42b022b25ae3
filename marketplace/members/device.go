package members

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// LogHeldDrafts drafts this device's LogHeld statements for dated removals and role changes, wherever it held more of a log
// than already counts. next is the ref of its next entry.
func LogHeldDrafts(s *core.System, next core.Ref, m core.LogMemory) []core.Draft {
	var drafts []core.Draft
	owned := map[core.ID][]core.DeviceID{} // by those whose roles have changed
	for id, d := range s.Devices {
		if p := s.Persons[d.Person]; p != nil && len(p.Terms) > 1 {
			owned[p.ID] = append(owned[p.ID], id)
		}
	}
	for _, r := range s.Removals() {
		if r.Dated.IsZero() {
			continue
		}
		of := slices.DeleteFunc(slices.Clone(owned[r.Person]), func(id core.DeviceID) bool { return id == r.Dated.Device })
		if s.Devices[r.Device] != nil && r.Device != next.Device {
			of = append(of, r.Device)
		}
		slices.SortFunc(of, core.CompareDevices)
		for _, id := range of {
			counts := r.Counted(id)
			if id == next.Device {
				// It always says when it heard. Otherwise a witness with a slow clock would stretch the old
				// organisation over work done for the new one, and so make that work void.
				counts = 0
			}
			if seq := s.VouchedSeq(&r, id, next, m); seq > counts {
				drafts = append(drafts, core.Draft{Fact: &core.LogHeld{Answers: r.Dated, Device: id, Seq: seq}})
			}
		}
	}
	return drafts
}

// RevokeDevice removes a device. Its entries that no peer held by the given time become void, it can no longer connect,
// and nothing more is sealed to it. This frees no nights (see HandKeeper and TakeKeeper). Registrars, coordinators and
// the device's owner may do it.
type RevokeDevice struct {
	Device core.DeviceID
	Reason core.Reason
	// LastGood is its last entry that counts; nil means the last stored one. Give an earlier one if somebody else has
	// used the device. Its successors are then excluded too, because a device names them last.
	LastGood *uint64
	// Since is when the device was lost; zero means now. Entries that any peer held by then still count, unless LastGood
	// is given without a time.
	Since core.Instant
}

// Decide implements [command.Command].
func (c RevokeDevice) Decide(v command.View) ([]core.Draft, error) {
	sys, actor := v.System(), v.Actor()
	d := sys.Devices[c.Device]
	switch {
	case d == nil:
		return nil, core.Errorf(core.NotFound, "That computer has not joined this system. Choose one from the list of members.")
	case !actor.Manages() && d.Person != actor.Person:
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can remove another "+
			"person’s computer. Ask one of them.")
	case lastOfRegistrars(sys, d):
		return nil, core.Errorf(core.Refused, "You cannot remove this computer, because no other computer belongs to a Settle "+
			"registrar (who manages access). Invite another registrar first.")
	}
	last, successors := v.Head(c.Device), sys.SuccessorsOf(c.Device)
	if c.Device == actor.Device {
		last = v.Next(0).Seq // this entry itself
	}
	if c.LastGood != nil {
		if *c.LastGood > last {
			return nil, core.Errorf(core.Invalid, "The last change that Settle received from that computer is number %d. "+
				"Enter that number or a lower one.", last).On("last_good")
		}
		if c.Device == actor.Device && *c.LastGood < last {
			return nil, core.Errorf(core.Refused, "You cannot discard this computer’s changes while you are using it. "+
				"Use a different computer to remove this one.")
		}
		if *c.LastGood < v.Head(c.Device) {
			successors = nil
		}
		last = *c.LastGood
	}
	if !c.Since.IsZero() {
		last = max(last, 1) // it had joined by then, even if none of its entries had arrived here
	}
	if c.LastGood == nil {
		for _, r := range sys.Undated() {
			if r.Device == c.Device {
				return []core.Draft{{Fact: &core.MemberDated{Of: r.Ref, Since: cmp.Or(c.Since, r.At), Trusted: c.Reason == core.ReasonReplaced}}}, nil
			}
		}
	}
	if d.Revoked && d.LastGood <= last {
		for _, r := range sys.Removals() {
			if r.Device == c.Device && r.LastGood == d.LastGood && !c.Since.IsZero() && c.Since != r.Since && actor.Manages() {
				return []core.Draft{{Fact: &core.MemberDated{Of: r.Ref, Since: c.Since}}}, nil // only the date changes
			}
		}
		return nil, core.Errorf(core.Refused, "That computer has already been removed. Settle has kept its earlier work (%s) "+
			"and will not accept anything newer from it.", plural.Of(int(d.LastGood), "saved change"))
	}
	drafts := []core.Draft{{Subject: sys.ID, Fact: &core.MemberRevokedV2{Device: c.Device, LastGood: last, Reason: c.Reason, Successors: successors}}}
	if c.Device == actor.Device || c.LastGood != nil && c.Since.IsZero() {
		return drafts, nil
	}
	since := c.Since
	if since.IsZero() {
		since = core.InstantOf(v.Now())
	}
	drafts = append(drafts, core.Draft{Fact: &core.MemberDated{Of: v.Next(0), Since: since, Trusted: c.Reason == core.ReasonReplaced}})
	merged, err := c.forDuplicates(v, d.Person)
	return append(drafts, merged...), err
}

// lastOfRegistrars reports whether d is the only active device of any registrar.
func lastOfRegistrars(s *core.System, d *core.Device) bool {
	for id, other := range s.Devices {
		if a, ok := s.ActorOf(id); ok && other != d && a.Roles.Has(core.RoleRegistrar) {
			return false
		}
	}
	a, ok := s.ActorOf(d.ID)
	return ok && a.Roles.Has(core.RoleRegistrar)
}

// FormerUsers returns the hosts who carry on without the computer that they had. A lead has to list their rooms again.
func FormerUsers(v command.View) map[core.ID]bool {
	type key struct{}
	memo := v.Index().Memo()
	if known, ok := memo[key{}].(map[core.ID]bool); ok {
		return known
	}

	sys, former := v.System(), map[core.ID]bool{}
	for _, r := range sys.Removals() {
		if d := sys.Devices[r.Device]; d != nil && !sys.Reachable(d.Person) && !sys.HasLeft(d.Person, core.RoleHost) {
			former[d.Person] = true
		}
	}
	memo[key{}] = former
	return former
}

// MayBeListedTwice reports whether a host could have 2 listings for one bed.
func MayBeListedTwice(v command.View, host core.ID) (bool, error) {
	merges, err := v.Index().Merges()
	return len(merges.Duplicates(host)) > 0 || FormerUsers(v)[host], err
}
