package sqlite

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

// This is the rule in OWN_COPY.md: which of other people's entries a host or volunteer gets. Anything that it does not
// name is withheld. own_copy_choose.go finds the candidates.

// allows reports whether she gets an entry. The answer can become true as more entries are chosen.
func (c *chooser) allows(stored *bodiedEntry) bool {
	e := stored.entry
	others, isSupported := c.listings[e.Subject]
	_, isGuest := c.guestsUntil[e.Subject]
	switch {
	case c.isHers(e.Ref.Device):
		return true
	case stored.aggregate == core.AggregateSystem:
		return c.allowsOfSystem(systemTopicOf(e)) || c.removesRival(e)
	case c.mine[e.Subject]:
		return !c.early[e.Ref]
	case c.supported[e.Subject]:
		return true
	case isSupported:
		return !isOthers(stored, others)
	case isGuest:
		return c.allowsOfGuest(e)
	case stored.aggregate == core.AggregateLetter:
		return c.allowsLetter(e)
	}
	return stored.aggregate == core.AggregateStatement && c.allowsStatement(stored)
}

func (c *chooser) isHers(device core.DeviceID) bool { return c.owners.of[device] == c.reader }

func (c *chooser) everHeld(person core.ID, roles core.Roles) bool {
	p := c.sys.Persons[person]
	return p != nil && p.EverHeld(roles)
}

// allowsOfSystem leaves out other hosts' and volunteers' rings, which are made when they first seal something, such as a
// report.
func (c *chooser) allowsOfSystem(topic systemTopic) bool {
	needsRing := c.mine[topic.ringOf] || c.everHeld(topic.ringOf, core.FullRoles)
	return topic.everyone || needsRing || c.members[topic.member] || c.members[c.owners.of[topic.device]] || c.held[topic.follows]
}

// removesRival reports whether an entry settles who used a member's invitation. She may hold both uses, and without the
// removal neither would count.
func (c *chooser) removesRival(e *core.Entry) bool {
	switch f := e.Fact.(type) {
	case *core.MemberRevoked:
		return c.members[c.rivals[f.Device]]
	case *core.MemberRevokedV2:
		return c.members[c.rivals[f.Device]]
	}
	return false
}

// isOthers reports whether an entry in a listing is about its calendar, or about someone else's booking or pairing.
func isOthers(e *bodiedEntry, others []core.ID) bool {
	switch e.entry.Fact.(type) {
	case *core.RoomBlockAsked, *core.KeeperBlocked, *core.KeeperOpened:
		return true
	}
	born := core.SubjectOf(e.entry.Ref)
	return slices.ContainsFunc(others, func(id core.ID) bool { return id == born || bytes.Contains(e.body, id[:]) })
}

// allowsOfGuest allows the few steps that decide a stay's first night and say that a taxi is booked. None says where the
// guest sleeps.
func (c *chooser) allowsOfGuest(e *core.Entry) bool {
	inTime := e.Clock.Instant() <= c.guestsUntil[e.Subject]
	switch f := e.Fact.(type) {
	case *core.ArrivalRecorded, *core.ColleagueRecorded, *core.ArrivalErased:
		return true
	case *core.TeamNamed: // she may not get the entry that replaced her as the pastoral contact
		return inTime && (f.Role != core.TeamPastoral || !c.mine[f.Person])
	case *core.ArrivalChanged, *core.RecordEdited, *core.ArrivalClosed, *core.ArrivalReopened, *core.ArrivalJoined, *core.JourneyRetracted:
		return inTime
	case *core.ArrivalStep:
		isHarmless := f.Step == core.GapSteps[core.GapAstray] || f.Step == core.GapSteps[core.GapPickup] || strings.HasPrefix(f.Step, core.TaxiForKey)
		return inTime && (isHarmless || c.held[core.SubjectOf(f.Undoes)])
	case *core.StepTicked:
		return inTime && (f.Step == core.StepInUK || f.Step == core.DayStart)
	}
	return false
}

// allowsLetter gives her all that guardians write, because choosing among those letters would expose concerns.
func (c *chooser) allowsLetter(letter *core.Entry) bool {
	if booking, isMessage := c.announced[letter.Ref]; isMessage {
		return c.mine[booking]
	}
	return c.everHeld(c.owners.of[letter.Ref.Device], core.RoleGuardian)
}

// isPublic reports whether a statement is one that full members write for everyone.
func isPublic(fact core.Fact) bool {
	switch fact.(type) {
	case *core.WordsSet, *core.JourneySet, *core.StepsChosen, *core.DirectorySet, *core.GuardianNamed, *core.PaymentDefaultSet,
		*core.SiteRecorded, *core.OutcodeSet, *core.ChecksSet, *core.AssessmentGiven, *core.FiguresGiven, *core.PledgeMade, *core.PledgeMoved,
		*core.MailDomainsSet:
		return true
	}
	return false
}

func (c *chooser) allowsStatement(e *bodiedEntry) bool {
	switch f := e.entry.Fact.(type) {
	case *core.MemberContact:
		return c.mine[f.Person] || c.helpers[f.Person] || c.everHeld(f.Person, core.RoleLead|core.RoleCoordinator)
	case *core.EntriesSigned:
		return e.outcome == core.Applied && slices.ContainsFunc(f.Seqs, func(seq uint64) bool { return c.chosen[core.Ref{Device: f.Of, Seq: seq}] != nil })
	case *core.MemberLeft: // it lists their guests, so it waits until she has joined
		return c.members[f.Person] && !c.device.IsZero()
	case *core.MemberErased:
		return c.members[f.Person]
	case *core.MemberMerged:
		return c.members[f.Person] || c.members[f.Into]
	case *core.GuestPayerSet:
		return c.supported[f.Arrival] || e.entry.Clock.Instant() <= c.guestsUntil[f.Arrival]
	case *core.PlanCopied:
		return c.mine[f.Reader] && c.mine[f.About]
	case *core.RentStated:
		return c.mine[f.Booking] || c.supported[f.Booking]
	case *core.RentListed:
		return c.mine[f.Booking]
	case *core.StayImported: // any version will do, because the one that removes a stay names nobody
		return c.stays[f.Stay] || c.mine[cmp.Or(f.Host, f.Room)] || slices.ContainsFunc(f.People, func(id core.ID) bool { return c.supported[id] })
	case *core.LeadsNoted:
		return c.allowsNote(e, f)
	case *core.ContactShared:
		return c.mine[f.About] || c.held[core.SubjectOf(f.Source)] && c.isSealedToHer(e)
	case *core.VolunteerDescribed:
		return c.mine[f.Person] || c.helpers[f.Person]
	case *core.VersionSeen:
		return c.isHers(f.Device)
	case *core.MessageRead:
		return c.held[f.Message]
	}
	about := recordsNamed(e.entry.Fact)
	isStranger := func(id core.ID) bool { return !c.mine[id] && !c.supported[id] }
	return isPublic(e.entry.Fact) || len(about) > 0 && !slices.ContainsFunc(about, isStranger)
}

// recordsNamed returns what must all be hers for her to get a statement. It is empty for a kind that she never gets.
func recordsNamed(fact core.Fact) []core.ID {
	switch f := fact.(type) {
	case *core.NoticeGiven: // her refusal of a change only names the booking
		return []core.ID{cmp.Or(f.Key.Person, f.Key.About)}
	case *core.NoticeUnanswered:
		return []core.ID{f.Key.Person}
	case *core.AddressCopied:
		return []core.ID{f.Person}
	case *core.MemberChecked:
		return []core.ID{f.Person}
	case *core.KeysPassed:
		return []core.ID{f.Person}
	case *core.HostAwaited:
		return []core.ID{f.Room}
	case *core.AreaConfirmed:
		return []core.ID{f.Room}
	case *core.BedShared:
		return []core.ID{f.Kept, f.Other}
	case *core.ObjectionsAccepted:
		return []core.ID{f.About}
	case *core.LeadsCopied:
		return []core.ID{f.Pairing}
	case *core.PaymentSet:
		return []core.ID{f.Booking}
	case *core.NotMovedIn:
		return []core.ID{f.Booking}
	case *core.StayAgreed:
		return []core.ID{f.Booking}
	case *core.MessageSent:
		return []core.ID{f.Booking}
	case *core.MovePlanned:
		return []core.ID{f.Booking, f.Instead}
	}
	return nil
}

// allowsNote gives her the orders for her computer, and how their stops and her own reports end.
func (c *chooser) allowsNote(e *bodiedEntry, note *core.LeadsNoted) bool {
	switch {
	case slices.Contains(c.keys, note.For):
		return true
	case !c.threads[note.Thread]:
		return false
	case note.Topic == core.NoteStop:
		return note.Open != core.SwitchKept
	}
	kept, isHerReport := c.reports[note.Of]
	prolongs := isHerReport && kept < note.Until
	return note.Topic == core.NoteIncident && (note.Open != core.SwitchKept || prolongs || c.isSealedToHer(e))
}

func (c *chooser) isSealedToHer(e *bodiedEntry) bool {
	if c.herRings == nil {
		c.herRings = map[[16]byte]bool{}
		for _, key := range c.keys {
			if d := c.sys.Devices[key]; d != nil {
				c.herRings[identity.RingIDOf(d.Recipient)] = true
			}
		}
		for _, ring := range c.sys.Rings {
			if ring.For.Person == c.reader {
				c.herRings[identity.RingIDOf(ring.Recipient)] = true
			}
		}
	}
	p, _, err := c.s.private(c.ctx, c.querier, e.row)
	c.err = cmp.Or(c.err, err)
	for _, box := range p.Sealed {
		for _, ring := range box.Rings {
			if c.herRings[ring] {
				return true
			}
		}
	}
	return false
}
