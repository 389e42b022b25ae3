package today

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
)

// LostWorkDays is how long someone may take to replace a lost computer, and still be told what it may have lost.
const LostWorkDays = 90

// EndedLog is a computer's key that no longer saves anything.
type EndedLog struct {
	Device    core.DeviceID
	LastSaved core.Instant // its last change that is here and counts
	At        core.Instant // when this computer learnt that later ones may be missing

	WasRestored bool // this computer was restored from its backup
	WasLost     bool // it was removed as lost or stolen
	HadMore     bool // it is known to have saved later changes
}

// findLostWork tells someone who can enter the work again. Nobody can list it, so the task says where it starts.
func (r *reader) findLostWork() {
	var told []core.DeviceID
	for _, l := range r.rows.Computer.Ended {
		mayHaveLostWork := l.WasRestored || l.WasLost || l.HadMore
		if !mayHaveLostWork || l.LastSaved.IsZero() || slices.Contains(told, l.Device) {
			continue
		}

		owner := r.ownerOf(l.Device)
		isOwn := owner == r.me.Person
		ownerCannotHear := !r.sys.Reachable(owner)
		switch {
		case isOwn && r.isNews(max(l.At, r.rows.Computer.Joined)):
			r.addWorded(task{kind: taskWorkMissing}, r.ownLostWorkText(l))
		case !isOwn && r.me.Manages() && r.isNews(l.At) && (l.HadMore || ownerCannotHear):
			r.addWorded(task{kind: taskWorkMissing, about: owner}, r.othersLostWorkText(l))
		default:
			continue
		}
		told = append(told, l.Device)
	}
}

func (r *reader) ownLostWorkText(l EndedLog) text {
	t := text{
		title:  fmt.Sprintf("Some changes you made since %s may be missing", l.LastSaved),
		detail: "Settle has no later changes from before your computer was replaced or restored. Enter anything that is missing again.",
	}
	if r.awaitsColleague() {
		t.detail = "Your colleagues’ computers may have them. Wait until this computer is up to date before you enter anything again."
	}
	if r.me.Manages() {
		t.also = "If you removed a computer or stopped anyone’s placements since then, check that first, and do it again if it is missing. " +
			"If you invited anyone since then, their computer can no longer share. Send them a new invitation."
	}
	return t
}

func (r *reader) othersLostWorkText(l EndedLog) text {
	name := r.ownerName(l.Device)
	title := "Changes that %s made since %s may be missing"
	cause := "Their computer has been removed, and no later changes had reached a colleague."
	if l.HadMore {
		title = "Changes that %s made since %s are missing"
		cause = "Their computer saved later changes, which do not count because it has been removed."
	}
	return text{
		title:  fmt.Sprintf(title, name, l.LastSaved),
		detail: sentences(cause, "Ask them what they did, and make sure that someone enters it again."),
	}
}
