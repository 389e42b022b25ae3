package intake

import (
	"cmp"
	"fmt"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// AskMoved is the field of Answers.All that says whether a room has moved to another home, where its new address may only
// be a correction: "yes" or "no". With no answer the row is rejected.
const AskMoved = "moved"

// OtherAddress is a row that needs that answer.
type OtherAddress struct {
	Line int
	rooms.AddressQuestion
}

// Field returns the field of [Answers.All] that answers [AskMoved] for this row only.
func (o OtherAddress) Field() string { return AskMoved + ":" + strconv.Itoa(o.Line) }

// askIfMoved passes the answer on to a row that needs it. So an answer for all rows cannot overrule a clear case.
func (p *Plan) askIfMoved(v command.View, r *row) {
	c := r.command.(imports.ImportRoom)
	_, err := c.Decide(v)
	question := rooms.AddressQuestionIn(err)
	if question == nil {
		return
	}
	other := OtherAddress{r.source.Line, *question}
	p.OtherAddresses, r.askedIfMoved = append(p.OtherAddresses, other), true
	if answer := cmp.Or(p.Reading.all[other.Field()], p.Reading.all[AskMoved]); answer != "" {
		c.Moved = members.SwitchTo(answer == "yes")
		r.command = c
	} else {
		r.advice = fmt.Sprintf(" In settlectl, add --all %[1]s=no for a correction, or --all %[1]s=yes for a move.", other.Field())
	}
}
