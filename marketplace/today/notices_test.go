package today_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func TestOnlyACallThatIsNeededIsATask(t *testing.T) {
	c := newColleagues(t)
	unreachable := notice.Agreement{ID: core.ID{1}, Person: c.host, Stage: notice.Asked, Since: c.Instant(), AnswerBy: c.Instant() + 3600}
	unreachable.Org = "RA2"
	emailed := unreachable
	emailed.ID, emailed.Node.Active, emailed.Contact.EmailIn.Seq = core.ID{2}, true, 1
	c.all["host"].Do(amend.SetContact{Phone: new("07700 900321")})
	rows := today.Rows{CallSheet: notice.CallSheet(notice.Of([]notice.Agreement{unreachable, emailed}, c.Instant()))}
	for who, seesNumber := range map[string]bool{"host's lead": true, "guest's lead": false} {
		tasks := c.tasksOf(who, rows)
		expect.Len(t, tasks, 1)
		expect.Equal(t, tasks[0].About, unreachable.ID)
		expect.Equal(t, strings.Contains(tasks[0].Title+tasks[0].Detail, "900321"), seesNumber, who)
	}
}

func TestRegistrarsAreToldWhenEmailsStop(t *testing.T) {
	c := newColleagues(t)
	node := c.all["host's lead"].Second()
	c.Founder.Do(members.NameNode{Device: node.ID})
	expect.Len(t, c.whose(today.Rows{}), 0)
	c.Founder.Do(members.RevokeDevice{Device: node.ID, Reason: core.ReasonLost})
	expect.Equal(t, c.whose(today.Rows{}), tasksFor("name_node", "registrar"))
}
