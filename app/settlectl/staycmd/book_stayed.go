package staycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// bookStayedCmd answers the task about nights that may not have been counted.
type bookStayedCmd struct {
	bookingArg
	Arrive core.Date `year:"nearest" placeholder:"DATE" help:"The first night that they stayed."`
	Leave  core.Date `year:"nearest" placeholder:"DATE" help:"The date they left."`
	No     bool      `help:"Record that they did not stay."`
	Cancel bool      `help:"With --no, also cancel a booking that is still confirmed. The host will see this."`
}

// Run records the answer.
func (c *bookStayedCmd) Run(e *cli.Env) error {
	nights := core.Range{From: c.Arrive, To: c.Leave}
	switch {
	case c.No && nights == core.Range{}:
		return c.simply(e, func(id core.ID) command.Command { return probable.Never{Booking: id, Cancel: c.Cancel} })
	case c.No || c.Cancel || c.Arrive.IsZero() || c.Leave.IsZero():
		return cli.UsageError{Err: errors.New("enter --arrive and --leave if the guest stayed, or --no if they did not")}
	}
	return c.simply(e, func(id core.ID) command.Command { return probable.Stayed{Booking: id, Nights: nights} })
}
