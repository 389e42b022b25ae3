package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// byOuting joins the notices that say the same thing about one outing, so that its volunteer reads and answers it once.
func byOuting(all []Notice) (joined []Notice) {
	for _, n := range all {
		i := -1
		if n.isAboutOuting() {
			i = slices.IndexFunc(joined, n.repeats)
		}
		if i < 0 {
			joined = append(joined, n)
		} else {
			joined[i] = jointNotice(append(joined[i].parts(), n))
		}
	}
	return joined
}

// WithOuting returns the notice joined to any others in the list that say the same about its outing, for one email.
func (n *Notice) WithOuting(all []Notice) *Notice {
	others := slices.DeleteFunc(slices.Clone(all), func(other Notice) bool { return other.ID == n.ID })
	return &byOuting(append([]Notice{*n}, others...))[0]
}

// isAboutOuting is false if there is news that only concerns this guest.
func (n *Notice) isAboutOuting() bool {
	return waiting.IsOuting(n.Help) && n.Others == 0 && max(n.NameAt, n.NumberAt, n.LeadChanged, n.LeadNumberAt).IsZero()
}

// repeats keeps each trust's guests separate once they are named, because trusts have their own rules for email.
func (n *Notice) repeats(other Notice) bool {
	sameOuting := waiting.OutingKeyOf(n.Help, n.Offer, n.Meeting).Same(waiting.OutingKeyOf(other.Help, other.Offer, other.Meeting))
	sameNews := n.Key.Kind == other.Key.Kind && n.Key.Reminder == other.Key.Reminder && n.Replaced == other.Replaced
	sameSender := n.Lead == other.Lead && (n.NeedsAnswer() || n.GuestOrg == other.GuestOrg)
	return sameOuting && sameNews && sameSender && other.isAboutOuting()
}

// SharesCall reports whether one phone call about an outing covers both notices.
func (n *Notice) SharesCall(other *Notice) bool {
	return n.Room.IsZero() && n.Offer == other.Offer && n.isAboutOuting() && n.repeats(*other) &&
		n.GuestOrg == other.GuestOrg && n.ForCoordinator == other.ForCoordinator
}

// jointNotice orders its parts as [waiting.OutingRequestsFrom] does.
func jointNotice(parts []Notice) Notice {
	slices.SortFunc(parts, func(a, b Notice) int {
		return cmp.Or(cmp.Compare(a.AskedAt, b.AskedAt), slices.Compare(a.ID[:], b.ID[:]))
	})
	n, whole := parts[0], *parts[0].Agreement
	whole.joined = parts
	whole.People = len(parts)
	whole.Introduction.Guests = nil
	for _, part := range parts {
		whole.Introduction.Guests = append(whole.Introduction.Guests, part.Introduction.Guests...)
		n.Due = min(n.Due, part.Due)
	}
	n.Agreement = &whole
	return n
}

// parts returns the notices that were joined, or else the notice itself. Each keeps its own key.
func (n *Notice) parts() []Notice {
	if n.joined == nil {
		return []Notice{*n}
	}
	return n.joined
}

func (n *Notice) asksForGroup() bool {
	return n.Key.Kind == command.TaskAnswerPairing && n.People > 1
}
