package today

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	taskStalled     core.TaskKind = "automatic_work_failed"
	taskWorkMissing core.TaskKind = "work_missing"
)

// findComputerTasks finds problems that this computer has noticed.
func (r *reader) findComputerTasks() {
	c := &r.rows.Computer
	if c.Clock.Ahead != 0 {
		r.addWorded(task{kind: command.TaskClock}, text{
			title: strings.TrimSuffix(c.Clock.Sentence(), "."),
			detail: fmt.Sprintf("The clock shows %s. %s "+
				"Settle will check the clock again when this computer next connects to another one.", r.now, c.Clock.Consequence()),
		})
	} else if c.DateJumped {
		r.addWorded(task{kind: command.TaskClock}, text{
			title: "Check that today is " + r.today.Long(),
			detail: "This computer’s date has moved forward by more than 3 months since Settle was last used. " +
				"If it is wrong, correct it before you make any changes. Any details that are hidden will then return.",
		})
	}
	if c.Stalled != "" {
		r.addWorded(task{kind: taskStalled}, text{
			title:  "Settle could not finish its automatic work on this computer",
			detail: sentences(c.Stalled, "Check any requests that you are waiting for. If this continues, tell your IT team."),
		})
	}
	redated := c.Reissue.Redated && c.Reissue.Again > 0
	if r.isNews(c.ReissuedAt) && (c.Reissue.SetBack || c.Reissue.Left > 0 || redated) {
		title := "Some changes could not be restored"
		if redated {
			title = "Check the changes you made while this computer’s date was wrong"
		}
		if c.Reissue.SetBack {
			title = "This computer’s data seems to have come from a backup or copy"
		}
		detail := fmt.Sprintf("Settle found this problem on %s. %s", c.ReissuedAt, DescribeReissue(c.Reissue))
		r.addWorded(task{kind: command.TaskWrittenAgain}, text{title: title, detail: detail})
	}
	r.findRejoinTasks()
	if r.isNews(c.Missing.Noticed) {
		r.addWorded(task{kind: taskWorkMissing}, text{
			title: fmt.Sprintf("Some changes you made since %s may be missing", c.Missing.Since),
			detail: "This computer’s data was copied or restored to an earlier state. If you use the other copy, connect that " +
				"computer. If not, ask the recruitment leads to check their Home page a day later, as they may be able to restore " +
				"some changes. Then enter anything that is still missing, and erase again any details that you had erased.",
		})
	}
	for _, s := range c.SetAside {
		if !r.sys.AnswersFor(r.me, s.Device) {
			continue
		}
		r.addWorded(task{kind: command.TaskWriteAgain, about: r.ownerOf(s.Device)}, text{
			title: fmt.Sprintf("%s made by %s may need to be restored", plural.Of(s.Entries, "change"), r.ownerName(s.Device)),
			detail: fmt.Sprintf("Settle ignored changes from 2 computers because they were using copies of the same data "+
				"folder. You can restore these changes to %s, made since %s. Check who made the changes before you restore them.",
				strings.Join(s.About, ", "), s.Since),
			ways: []command.Way{{Label: "Restore changes", Do: amend.WriteAgain{Device: s.Device}}},
		})
	}
}

// DescribeReissue says what happened when a computer's entries were written again.
func DescribeReissue(done Reissue) string {
	var said []string
	if done.SetBack {
		said = append(said, "Some changes were missing from this computer, and Settle has recovered them from other "+
			"computers. This computer now has a new security key.")
	}
	if done.Redated {
		said = append(said, "Settle has saved your work again with the correct date. Check any dates that it filled in for you.")
	}
	if done.Again > 0 {
		said = append(said, plural.Count(done.Again, "change was", "changes were")+" restored.")
	}
	if done.Left > 0 {
		said = append(said, fmt.Sprintf("%s to %s could not be restored. Check those records and tell anyone affected.",
			plural.Of(done.Left, "change"), strings.Join(done.About, ", ")))
	}
	if done.SetBack {
		said = append(said, "If nobody has restored a backup or copied the data folder, tell your Settle registrar (who "+
			"manages access).")
	}
	return sentences(said...)
}

// nodeSilence is how long a node can be unreachable before registrars get a task.
const nodeSilence = 2 * day

func (r *reader) findSilentNodes() {
	for _, s := range r.rows.Computer.Silent {
		renewed := len(r.sys.SuccessorsOf(s.Device)) > 0
		if _, member := r.sys.ActorOf(s.Device); !member || renewed || s.Tried < s.Heard+nodeSilence {
			continue
		}
		whose := r.ownerName(s.Device)
		if owner := r.ownerOf(s.Device); r.sys.IsAlwaysOn(owner, whose) {
			whose = r.OrgName(r.sys.Persons[owner].Org)
		}
		r.addWorded(task{kind: command.TaskNodeSilent, about: r.ownerOf(s.Device)}, text{
			title: fmt.Sprintf("The always-on computer belonging to %s is not responding", whose),
			detail: fmt.Sprintf("It last connected on %s. Contact the person who looks after it. "+
				"If it is no longer used, remove it (computer %s) and invite a new one.", s.Heard, shortID(s.Device)),
		})
	}
}

func (r *reader) ownerOf(id core.DeviceID) core.ID {
	if d := r.sys.Devices[id]; d != nil {
		return d.Person
	}
	return core.ID{}
}

func (r *reader) ownerName(id core.DeviceID) string { return r.nameOf(r.ownerOf(id)) }

// unnamed is used within a sentence for a member whose name is not on this computer.
const unnamed = "a colleague"

func (r *reader) nameOf(person core.ID) string { return cmp.Or(r.PersonName(person), unnamed) }

func shortID(id core.DeviceID) string { return id.String()[:8] }
