package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Cause says why somebody gets an alert.
type Cause uint8

// The causes.
const (
	ComputerAdded   Cause = iota + 1 // or invited, in the user's name
	RolesChanged                     // the user's
	SelfAppointed                    // somebody gave themselves a role, or moved themselves
	AccessGiven                      // somebody made others leads, coordinators, registrars or guardians
	GuardianChanged                  // the user's details or reading
	TeamChosen                       // for the user's arrivals, by somebody outside their trust
	ContactChanged                   // the user's details
)

// Alert is one or more changes that the user must hear of. It stays until they mark it as read on this computer.
type Alert struct {
	Cause Cause
	Read  MarkRead

	Title, Detail string
}

// MarkRead is the command that ends an alert on this computer.
type MarkRead struct {
	Changes []core.Ref
}

// ID identifies the alert. It changes when the alert gains a change, so that nobody dismisses what they have not seen.
func (c MarkRead) ID() core.ID { return core.SubjectOf(c.Changes[len(c.Changes)-1]) }

// Decide implements [command.Command].
func (c MarkRead) Decide(command.View) (drafts []core.Draft, _ error) {
	const refsPerEntry = 500
	for some := range slices.Chunk(c.Changes, refsPerEntry) {
		drafts = append(drafts, core.Draft{Fact: &core.AccessRead{Changes: slices.Clone(some)}})
	}
	return drafts, nil
}

// Lengths of time, on a [core.Clock].
const (
	day core.Clock = 24 * 3600 * 1000 << 16

	settingUp     = 14 * day // for this long, the founder's invitations are expected
	beforeUpgrade = 14 * day // of the history that an upgraded computer already had, this much is news
)

// finder collects the alerts of this computer's user.
type finder struct {
	*history
	me    core.Actor
	orgs  []string          // whose arrivals the user is responsible for
	keys  []core.DeviceID   // of this computer, newest first
	began command.AccessRow // this computer's first entry
	since core.Clock
	read  map[core.Ref]bool
	found []Alert

	firstArrival *core.Clock
}

// Alerts returns what the user has not yet read on this computer. orgs are the organisations whose arrivals they are
// responsible for.
func Alerts(v command.View, orgs []string) ([]Alert, error) {
	f := &finder{history: newHistory(v), me: v.Actor(), orgs: orgs, read: map[core.Ref]bool{}}
	f.keys = f.lineage(f.me.Device)
	if f.began = f.joins[f.keys[len(f.keys)-1]]; f.began.Entry == nil {
		return nil, f.err
	}
	upgraded, err := f.index.Upgraded()
	f.since = max(f.began.Clock, max(upgraded, beforeUpgrade)-beforeUpgrade)
	for _, r := range f.keep(f.index.Stated(core.AccessRead{}.Kind(), core.ID{})) {
		if f.isHere(r.Ref.Device) {
			for _, ref := range r.Fact.(*core.AccessRead).Changes {
				f.read[ref] = true
			}
		}
	}
	f.findComputers(upgraded)
	f.findOwnRoles()
	f.findAppointments()
	f.findGuardianChanges()
	f.findTeams()
	f.findContactChanges()
	f.findErasure()
	return f.found, cmp.Or(err, f.err)
}

func (f *finder) isHere(device core.DeviceID) bool { return slices.Contains(f.keys, device) }

// isNews reports whether an entry is from another computer, is later than this one's start, and has not been read.
func (f *finder) isNews(r command.AccessRow) bool {
	return r.Clock > f.since && !f.read[r.Ref] && !f.isHere(r.Ref.Device)
}

// isMine reports whether the user clearly wrote an entry: on a computer that is older than this one, or that this one
// invited. Anybody could be at another computer in their name.
func (f *finder) isMine(r command.AccessRow) bool {
	if f.owner(r.Ref.Device) != f.me.Person || f.sys.IsRecovery(r.Ref.Device) {
		return false
	}
	keys := f.lineage(r.Ref.Device)
	first := keys[len(keys)-1]
	j := f.joined(first)
	return j == nil || f.joins[first].Clock < f.began.Clock || f.isHere(j.Invitation.Device)
}

// author names who wrote an entry, at the start of a sentence.
func (f *finder) author(device core.DeviceID) string {
	if owner := f.owner(device); owner != f.me.Person {
		return f.name(owner)
	}
	return "Someone using computer " + computerID(device) + " in your name"
}

// advice says whom to tell about a change that may be wrong.
func (f *finder) advice(ifWrong string) string {
	return "If " + ifWrong + ", tell a coordinator or Settle registrar (who manages access) who was not involved."
}

func (f *finder) add(cause Cause, changes []core.Ref, title, detail string) {
	f.found = append(f.found, Alert{cause, MarkRead{changes}, title, detail})
}

// addGrouped adds one alert for each author's changes, so that work in bulk is a single task.
func addGrouped[T any](f *finder, cause Cause, changes []T, row func(T) command.AccessRow, words func([]T) (title, detail string)) {
	var authors []core.DeviceID
	groups := map[core.DeviceID][]T{}
	refs := map[core.DeviceID][]core.Ref{}
	for _, c := range changes {
		ref := row(c).Ref
		by := ref.Device
		if j := f.joined(by); ref.Seq == 1 && j != nil && j.Proof == core.ProofInvitation {
			by = j.Invitation.Device
		}
		if groups[by] == nil {
			authors = append(authors, by)
		}
		groups[by], refs[by] = append(groups[by], c), append(refs[by], ref)
	}
	for _, by := range authors {
		title, detail := words(groups[by])
		f.add(cause, refs[by], title, detail)
	}
}

func itself(r command.AccessRow) command.AccessRow { return r }

func happened(r command.AccessRow) string {
	return "This happened on " + r.Clock.Instant().String() + "."
}

const hasBeenUndone = "This has since been undone."
