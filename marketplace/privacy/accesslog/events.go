package accesslog

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// logWriter turns entries into events.
type logWriter struct {
	*history
	log Log
}

// add appends an event about a member, or about nobody. The result is valid until the next call.
func (w *logWriter) add(r command.AccessRow, kind Kind, about core.ID, what string) *Event {
	e := Event{At: r.Clock.Instant(), Kind: kind, What: what, Computer: r.Ref.Device, By: "The recovery file", clock: r.Clock}
	if r.Void {
		e.What += ". This no longer has any effect"
	}
	if !w.sys.IsRecovery(r.Ref.Device) {
		e.ByID = w.owner(r.Ref.Device)
		e.By = w.name(e.ByID)
		w.involve(&e, w.postBefore(e.ByID, r.Clock).org)
	}
	if !about.IsZero() {
		e.AboutID, e.About = about, w.name(about)
		w.involve(&e, w.postBefore(about, r.Clock).org)
	}
	w.log = append(w.log, e)
	return &w.log[len(w.log)-1]
}

// involve makes org the event's organisation. A filter still finds the event under the earlier ones.
func (w *logWriter) involve(e *Event, org string) {
	if org != "" {
		e.Org, e.OrgName, e.orgs = org, w.orgName(org), append(e.orgs, org, w.sys.OrgOn(org, w.today))
	}
}

func (w *logWriter) addMembership() {
	removed := map[core.Ref]core.DeviceID{} // by removals that have a date and are not trusted
	removals := map[core.Ref]core.DeviceID{}
	for _, r := range w.rows {
		if j, joins := r.Fact.(*core.MemberJoined); joins {
			w.addJoin(r, j)
		}
		if !w.counts(r, managers) {
			continue
		}
		switch f := r.Fact.(type) {
		case *core.SystemFounded:
			w.add(r, kindRole, w.owner(r.Ref.Device), "Set up the system as "+w.postWords(post{org: f.Org, roles: f.Roles})).alsoKind = kindComputer
		case *core.MemberInvited:
			w.addInvitation(r, f)
		case *core.MemberUninvited:
			w.add(r, kindInvitation, w.invitee(f.Invitation), "Withdrew an invitation")
		case *core.MemberUpheld:
			w.add(r, kindComputer, w.owner(f.Device), "Allowed computer "+computerID(f.Device)+" to join")
		case *core.MemberRevoked:
			removals[r.Ref] = f.Device
			w.addRemoval(r, f.Device, f.Reason)
		case *core.MemberRevokedV2:
			removals[r.Ref] = f.Device
			w.addRemoval(r, f.Device, f.Reason)
		case *core.MemberDated:
			if device := removed[f.Of]; f.Trusted && !device.IsZero() {
				w.add(r, kindComputer, w.owner(device), "Allowed removed computer "+computerID(device)+" to come back with its changes")
			}
			if delete(removed, f.Of); !f.Trusted {
				removed[f.Of] = removals[f.Of]
			}
		case *core.MemberRoles:
			w.addRoles(r, f)
		case *core.MemberRenamed:
			w.addRename(r, f.Person)
		case *core.NodeNamed:
			what := "Chose computer " + computerID(f.Device) + " as the always-on computer"
			if f.Device.IsZero() {
				what = "Stopped using an always-on computer"
			}
			w.involve(w.add(r, kindComputer, w.owner(f.Device), what), f.Org)
		}
	}
}

func (w *logWriter) addInvitation(r command.AccessRow, f *core.MemberInvited) {
	what := "Created an invitation for an existing member"
	if as := w.postWords(post{org: f.Org, roles: f.Roles}); f.Key == [32]byte{} {
		what = "Added a member without a computer, as " + as
	} else if f.Person.IsZero() {
		what = "Invited a new member as " + as
	}
	if e := w.add(r, kindInvitation, w.invitee(r.Ref), what); f.Person.IsZero() && f.Roles.Has(core.RoleGuardian) {
		e.alsoKind = kindGuardian
	}
}

func (w *logWriter) addJoin(r command.AccessRow, j *core.MemberJoined) {
	owner, computer := w.owner(r.Ref.Device), "computer "+computerID(r.Ref.Device)
	switch {
	case owner.IsZero():
	case w.sys.IsRecovery(r.Ref.Device):
		w.add(r, kindComputer, core.ID{}, "Was used to change access")
	case j.Proof == core.ProofRoot:
		w.add(r, kindComputer, owner, "Added "+computer+" using the recovery file")
	case j.Proof == core.ProofSuccessor:
		w.add(r, kindComputer, owner, "Added "+computer+" as a restored copy or new key of computer "+computerID(j.Of))
	default:
		inviter := w.name(w.owner(j.Invitation.Device))
		w.add(r, kindComputer, owner, "Added "+computer+" using an invitation from "+inviter).alsoKind = kindInvitation
	}
}

func (w *logWriter) addRemoval(r command.AccessRow, device core.DeviceID, reason core.Reason) {
	if !w.sys.IsRecovery(device) {
		why := when(reason != 0, " ("+strings.ToLower(reason.Label())+")")
		w.add(r, kindComputer, w.owner(device), "Removed computer "+computerID(device)+why)
	}
}

func (w *logWriter) addRoles(r command.AccessRow, f *core.MemberRoles) {
	was, now := w.postBefore(f.Person, r.Clock), post{org: f.Org, roles: f.Roles}
	own := when(w.owner(r.Ref.Device) == f.Person && !w.sys.IsRecovery(r.Ref.Device), "their own ")
	e := w.add(r, kindRole, f.Person, "Changed "+own+"roles from "+w.postWords(was)+" to "+w.postWords(now))
	w.involve(e, f.Org)
	if (was.roles ^ now.roles).Has(core.RoleGuardian) || now.roles.Has(core.RoleGuardian) && was.org != now.org {
		e.alsoKind = kindGuardian
	}
}

func (w *logWriter) addRename(r command.AccessRow, person core.ID) {
	what := "Changed a member’s name"
	if p := w.sys.Persons[person]; p != nil {
		if i := slices.Index(p.Names(), r.Ref); i > 0 {
			was, is := w.text(p.Names()[i-1], core.FieldName), w.text(r.Ref, core.FieldName)
			what += when(was != "" && is != "", " from "+was+" to "+is)
		}
	}
	w.add(r, kindRole, person, what)
}

func (w *logWriter) addLeavers() {
	for _, r := range w.keep(w.index.Stated(core.MemberLeft{}.Kind(), core.ID{})) {
		f, what := r.Fact.(*core.MemberLeft), "Recorded that they have left"
		if !f.Successor.IsZero() {
			what += ", and handed their work to " + w.name(f.Successor)
		}
		if w.counts(r, managers) {
			w.add(r, kindRole, f.Person, what)
		}
	}
}

func (w *logWriter) addGuardians() {
	for _, c := range w.guardianChanges(core.ID{}) {
		add := func(applies bool, what string) {
			if applies {
				w.involve(w.add(c.AccessRow, kindGuardian, c.fact.Person, what), c.fact.Org)
			}
		}
		add(c.first, "Entered the guardian’s contact details")
		add(!c.first && c.before != c.after, "Changed the guardian’s contact details")
		add(c.readsOn, "Turned on the guardian’s reading on computer "+computerID(c.Ref.Device))
		add(c.readsOff, "Turned off the guardian’s reading on computer "+computerID(c.Ref.Device))
	}
}

// addArrivals adds what was done about arrivals, who are never named. It returns those who were erased.
func (w *logWriter) addArrivals() map[core.ID]bool {
	erased := map[core.ID]bool{}
	for _, r := range w.keep(w.index.AboutArrivals(nil)) {
		if !w.counts(r, core.RoleLead|core.RoleCoordinator) {
			continue
		}
		switch f := r.Fact.(type) {
		case *core.ArrivalErased:
			w.addArrival(r, kindErasure, "Erased an arrival’s personal details")
			erased[f.Arrival] = true
		case *core.ArrivalJoined:
			w.addArrival(r, kindMerge, "Merged 2 records of an arrival")
		case *core.ArrivalMoveAsked:
			w.involve(w.addArrival(r, kindMove, "Asked to move an arrival to "+w.orgName(f.Org)), f.Org)
		case *core.ArrivalChanged:
			w.involve(w.addArrival(r, kindMove, "Moved an arrival from "+w.orgName(r.Org)+" to "+w.orgName(f.Facts.Org)), f.Facts.Org)
		case *core.TeamNamed:
			whom := cmp.Or(when(f.Person == w.owner(r.Ref.Device), "themselves"), "a member")
			w.involve(w.add(r, kindRole, f.Person, "Named "+whom+" as "+teamWords(f.Role)+" for another trust’s arrival"), r.Org)
		}
	}
	return erased
}

// addArrival names nobody, because a registrar can read the log.
func (w *logWriter) addArrival(r command.AccessRow, kind Kind, what string) *Event {
	e := w.add(r, kind, core.ID{}, what)
	e.About = "An arrival"
	w.involve(e, r.Org)
	return e
}

func (w *logWriter) addMerges() {
	for _, r := range w.keep(w.index.Stated(core.MemberMerged{}.Kind(), core.ID{})) {
		switch f := r.Fact.(*core.MemberMerged); {
		case !w.counts(r, core.RoleLead|core.RoleCoordinator):
		case f.Into.IsZero():
			w.add(r, kindMerge, f.Person, "Separated a member’s merged records")
		default:
			w.add(r, kindMerge, f.Into, "Merged a duplicate record ("+w.name(f.Person)+") into a member’s record")
		}
	}
}

// addErasures lists the members and records that were erased. It passes over every other target, and counts none, because
// letters and stops are erased too. listed has the arrivals that are in the log already.
func (w *logWriter) addErasures(listed map[core.ID]bool) {
	const erasedMember = "Erased a member’s personal details"
	for _, r := range w.keep(w.index.Stated(core.MemberErased{}.Kind(), core.ID{})) {
		if person := r.Fact.(*core.MemberErased).Person; w.counts(r, core.RoleCoordinator) {
			w.add(r, kindErasure, person, erasedMember)
			listed[person] = true
		}
	}
	for _, r := range w.keep(w.index.ErasedParts()) {
		records := map[string]int{}
		for _, target := range r.Targets {
			noun, member := w.erasedBy(target)
			id := cmp.Or(member, target.Subject)
			switch {
			case noun == "" || listed[id] || r.Void && !w.counts(r, core.RoleCoordinator):
				continue
			case member.IsZero():
				records[noun]++
			default:
				w.add(r, kindErasure, member, erasedMember) // by an older version, or by undoing an import
			}
			listed[id] = true
		}
		for _, noun := range []string{"arrival", "home", "room", "offer"} {
			if n := records[noun]; n > 0 {
				w.add(r, kindErasure, core.ID{}, "Erased the details of "+plural.Of(n, noun))
			}
		}
	}
}

// erasedBy says what has gone once an entry's private part is erased. The noun is empty if that is not for the log.
func (w *logWriter) erasedBy(target *core.Entry) (noun string, member core.ID) {
	switch f := target.Fact.(type) {
	case *core.MemberInvited:
		return "member", w.invitee(target.Ref)
	case *core.MemberContact:
		return "member", f.Person
	case *core.ArrivalRecorded, *core.ColleagueRecorded:
		noun = "arrival"
	case *core.HomeAdded:
		noun = "home"
	case *core.RoomListed:
		noun = "room"
	case *core.OfferMade, *core.OfferMadeV2:
		noun = "offer"
	}
	return noun, member
}

func (w *logWriter) addExports() {
	for _, r := range w.keep(w.index.Stated(core.DetailsSaved{}.Kind(), core.ID{})) {
		if w.owner(r.Ref.Device).IsZero() {
			continue
		}
		f := r.Fact.(*core.DetailsSaved)
		r.Void = false // the file exists whatever has happened to the computer
		what := "Saved " + cmp.Or(fileWords[File(f.File)], "personal details to a file")
		if File(f.File) == RecoveryFile {
			what = "Recorded that the recovery file is kept outside Settle"
		}
		e := w.add(r, kindExport, core.ID{}, what)
		e.About = when(f.People > 0, plural.Count(f.People, "person", "people"))
	}
}

var recoveryWords = map[core.RecoveryAnswer]string{
	core.RecoveryMade:     "Made a new recovery file",
	core.RecoveryAgreed:   "Let a new recovery file open their backups",
	core.RecoveryDeclined: "Did not let a new recovery file open their backups",
}

func (w *logWriter) addRecoveryFiles() {
	for _, r := range w.keep(w.index.Stated(core.RecoveryChosen{}.Kind(), core.ID{})) {
		if !w.owner(r.Ref.Device).IsZero() {
			w.add(r, kindExport, core.ID{}, recoveryWords[r.Fact.(*core.RecoveryChosen).Answer])
		}
	}
}
