package main

import (
	"errors"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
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
func (c *bookStayedCmd) Run(e *env) error {
	nights := core.Range{From: c.Arrive, To: c.Leave}
	switch {
	case c.No && nights == core.Range{}:
		return c.simply(e, func(id core.ID) command.Command { return probable.Never{Booking: id, Cancel: c.Cancel} })
	case c.No || c.Cancel || c.Arrive.IsZero() || c.Leave.IsZero():
		return usageError{errors.New("enter --arrive and --leave if the guest stayed, or --no if they did not")}
	}
	return c.simply(e, func(id core.ID) command.Command { return probable.Stayed{Booking: id, Nights: nights} })
}

// doUnasked runs a command, and warns of each stay that the window would have asked about.
func (e *env) doUnasked(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	questions, _ := probable.Questions(e.ctx, s, c) // advice must not get in the way of the command
	receipt, err := e.doExplained(s, c)
	if err != nil {
		return receipt, err
	}
	for _, q := range questions {
		e.warnOnce(line(q.Warning()))
	}
	return receipt, nil
}
