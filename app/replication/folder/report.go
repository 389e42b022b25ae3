package folder

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"syscall"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

const (
	// maxComputers is how many computers a folder suits. Each one downloads all the others' files.
	maxComputers = 50
	clockSlack   = 15 * time.Minute
)

var (
	errReadOnlyCopy = core.Errorf(core.NotAMember, "This computer has read-only access, so it cannot use a "+
		"shared folder. Ask your Settle registrar (who manages access) to invite you.")
	errBusy = core.Errorf(core.Unavailable, "Settle is still checking the shared folder. Try again in a minute.")

	errTooMuch = core.Errorf(core.Unavailable, "A colleague’s computer is missing more than %d MB of changes, "+
		"which is too much for the shared folder. Give them a transfer file. Sharing will then continue automatically.", maxFile>>20)
)

func cannotList(dir string, err error) error {
	switch {
	case errors.Is(err, errCrowded):
		return failure(dir, err, "The folder %s has more than 10,000 files. Choose a folder that only Settle uses.")
	case errors.Is(err, fs.ErrPermission):
		return failure(dir, err, "You do not have permission to open the folder %s. Ask its owner to give you access.")
	}
	return failure(dir, err, "Settle cannot find the folder %s. Check that OneDrive is signed in, or that the network drive "+
		"is connected. If the folder has moved, choose it again.")
}

func cannotWrite(dir string, err error) error {
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) {
		return failure(dir, err, "The folder %s is read-only, so colleagues will not get your changes. "+
			"Ask its owner to let you edit it.")
	}
	return failure(dir, err, "Settle cannot save in the folder %s, so colleagues will not get your changes. "+
		"Check that it is not full.")
}

func failure(dir string, cause error, sentence string) error {
	switch {
	case cause == nil, errors.Is(cause, context.Canceled):
		return cause
	case errors.Is(cause, errHanging):
		sentence = "The folder %s is not responding. Check your connection, and that OneDrive or your sync program is running."
	}
	e := core.Errorf(core.Unavailable, sentence+" Your work is saved on this computer.", dir)
	e.Err = cause
	return e
}

func (p *pass) report(failed error) Report {
	readers := p.readerFiles()
	r := Report{Path: p.Dir, Readers: len(p.memberFiles()), Unopened: p.count(notForUs), Skipped: p.count(damaged) + p.count(oversized)}
	r.Joining = failed == nil && p.here.joining()
	r.CaughtUp = failed == nil && p.isCaughtUp()
	r.Problem = p.obstacle(failed)
	r.Failed = r.Problem != ""
	if !r.Failed {
		r.Problem = p.warning(slices.Concat(readers, p.askerFiles()))
	}
	return r
}

func (p *pass) count(v verdict) (n int) {
	for _, f := range p.Files {
		if f.Verdict == v && (v != notForUs || !f.Mine) {
			n++
		}
	}
	return n
}

// obstacle says what stops changes from getting through.
func (p *pass) obstacle(failed error) string {
	switch {
	case failed != nil:
		return core.Sentence(failed)
	case p.here.locked:
		return "This computer has been removed from the system. To find out why, ask your Settle registrar (who manages access)."
	case p.invitationWasUsed():
		return "Another computer has already used your invitation, so colleagues will not get your changes. " +
			"Ask your Settle registrar (who manages access) for a new one."
	case p.withheld:
		return "This computer’s data seems to have come from a backup or copy. Your changes will wait until a colleague " +
			"opens Settle and their computer sends what is missing. Phone about anything urgent."
	case p.unread > 0:
		return "Settle cannot open some files in the shared folder, so you may be missing changes. Check your connection. " +
			"If you use OneDrive, right-click the folder and select “Always keep on this device”."
	}
	return ""
}

func (p *pass) invitationWasUsed() bool {
	current := p.current()
	for at, notice := range current {
		if at.purpose != forUsed || at.reader != p.here.From || !p.here.isMember(at.writer) && !p.here.joining() {
			continue
		}
		if later := current[slot{writer: at.writer, purpose: forChanges}]; later == nil || later.Label.Serial < notice.Label.Serial {
			return true
		}
	}
	return false
}

// warning says what needs attention although sharing continues.
func (p *pass) warning(readers []*file) string {
	switch fast, _ := p.here.wasFast(readers, p.at); {
	case p.recoveryFile && p.here.marks.Managers[core.DeviceID(p.here.From)]: // nobody else is pointed to it
		return "The recovery file is in the shared folder, where any member could use it to read everything. " +
			"Move it somewhere private now, and empty the folder’s recycle bin."
	case fast:
		return "Your last change has a later date than a colleague’s computer shows. Check which date is right. " +
			"Until then your changes may not count, so phone about anything urgent."
	case p.Unanswered:
		return core.Sentence(ErrTooLarge)
	case p.count(tooNew) > 0:
		return "A colleague has a newer version of Settle, so you may be missing their changes. Install the latest version."
	case slices.ContainsFunc(readers, func(f *file) bool { return f.Header.Made.Sub(p.at) > clockSlack }):
		return "A colleague’s computer shows a later date or time than this one. Check this computer’s clock. " +
			"If it is right, ask your colleagues to check theirs."
	case len(readers) >= maxComputers:
		return fmt.Sprintf("More than %d computers use the shared folder, so sharing will be slow. "+
			"Your scheme now needs an always-on computer. Tell your Settle registrar (who manages access).", maxComputers)
	}
	return ""
}

// Company says who else uses the folder, and what to do if nobody does.
func (r Report) Company() string {
	switch {
	case r.Joining:
		return computer.WaitsForInviter
	case r.Readers > 0:
		return plural.Count(r.Readers, "other computer uses", "other computers use") + " this folder."
	case r.Unopened > 0:
		return "This is your scheme’s folder. You will start getting changes when a colleague next has Settle open."
	}
	return "No other computer uses this folder yet. Each colleague must choose the same folder in Settle."
}
