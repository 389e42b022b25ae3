//go:build trials

package sqlite_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
)

// commandDraw makes random commands of one type.
type commandDraw struct {
	name  string
	times int // at most, in one history
	make  func(*scene) command.Command
}

func draw[C command.Command](f func(*scene) C) commandDraw {
	var zero C
	return commandDraw{commandName(zero), 1, func(s *scene) command.Command { return f(s) }}
}

func (d commandDraw) repeated(times int) commandDraw {
	d.times = times
	return d
}

func everyDraw() []commandDraw {
	return slices.Concat(guestDraws, stayDraws, helpDraws, roomDraws, memberDraws, safetyDraws)
}

// seldomPossible is the commands that may be refused in every history. They need a rare event before them.
var seldomPossible = []string{
	"arrivals.ShareConfidences", "safety.ShareIncident", "safety.FollowUpHost", "safety.FollowUpGuest",
	"bookings.RestoreGuest", "bookings.ReadMessages",
	"bookings.AddGuest", "volunteers.ReopenPairing", "volunteers.StillGo",
}

// notDrawn lists the other commands, by the reason.
var notDrawn = map[string]string{
	"every history runs it at a fixed point": "members.NameNode bookings.RecordNotices payment.SetDefault",
	"the stores run it as a duty":            "bookings.AdvanceCalls match.Advance leaver.nameSuccessor leaver.passPledge",
	"it is part of a command that is drawn": `command.Batch safety.guarded safety.CarryChecks safety.ReturnChecks
		safety.CarryVisit merge.decided`,
	"it writes what drawn commands write": `demo.changeDays listroom.newRoom listroom.changeInHome intake.noted intake.watched
		reimport.Undo imports.TakeBack rooms.undoDates reply.saveMessage bookings.AcceptExpired region.moveToArea
		listroom.addHost matching.afterMatch reply.SupportRequest waiting.Want match.AddHelper match.ConfirmHelper imports.AddVolunteer`,
	"it writes nothing of its own": `demo.failed command.Preview intake.memberLists intake.inspection markettest.looking
		markettest.deciding arrivals.RefuseExpired payment.CheckAndExport payment.ViewBooking`,
	"it only records that something was read":                   "accesslog.MarkRead accesslog.Export intake.laterAnswers payment.List",
	"the simulated year runs it, because it needs whole months": "payment.markPaid payment.markPayee payment.paidOutside",
	"TestRentClerk runs it, because it needs whole months":      "payment.MarkNet",
	"changeUnrecordedStays draws it from a task":                "probable.Stayed probable.Never",
	"importStay draws it":                                       "bookings.BookCurrentStay",
	"upsetFirstNights draws it":                                 "arrivals.SetFirstWorkingDay",
	"no promise depends on a photo":                             "rooms.AddPhoto rooms.RemovePhoto",
	"only a guardian can read what it writes":                   "members.SealLetter",
	"it is about an organisation or a region": `rooms.SetCap amend.SetRetention members.NameGuardian speakup.Details
		members.RecordOrganisation pack.SetWords arrivals.SetJourney progress.SaveAnswers progress.SaveFigures
		nights.FixBlocks progress.MakePledge progress.ChangePledge directory.Save directory.TakeBack directory.EraseHistory region.SetArea
		region.AddEmployer region.ConfirmAreas region.SaveWorkplace rentcap.Proposal rentcap.Shortfall rentcap.CapHomesOnly`,
	"it is about the network, or a second or forked computer, and nobody here has one": `members.WithdrawInvitation
		members.ChooseInvitee amend.WriteAgain members.PlaceNode sqlite.noteCall sqlite.versionNews safety.ConfirmComputers`,
}

var decideMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*?(\w+)(?:\[.*\])?\) Decide\([^)]*View\)`)

func TestBusyWeeksKnowEveryCommand(t *testing.T) {
	listed := map[string]int{}
	for _, d := range everyDraw() {
		listed[d.name] = 1 // a command may have several draws
	}
	for _, names := range notDrawn {
		for name := range strings.FieldsSeq(names) {
			listed[name]++
		}
	}
	source := os.DirFS("../..")
	expect.NoError(t, fs.WalkDir(source, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, file)
		for _, method := range decideMethod.FindAllSubmatch(text, -1) {
			name := path.Base(path.Dir(file)) + "." + string(method[1])
			if listed[name] != 1 {
				t.Errorf("%s needs either a draw or a reason in notDrawn", name)
			}
			delete(listed, name)
		}
		return err
	}))
	for name := range listed {
		t.Errorf("%s is no longer a command", name)
	}
}
