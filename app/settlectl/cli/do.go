package cli

import (
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
)

// DoUnasked runs a command, and warns of each stay that the window would have asked about.
func (e *Env) DoUnasked(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	questions, _ := probable.Questions(e.Ctx, s, c) // advice must not get in the way of the command
	receipt, err := e.doExplained(s, c)
	if err != nil {
		return receipt, err
	}
	for _, q := range questions {
		e.WarnOnce(OneLine(q.Warning()))
	}
	return receipt, nil
}

// Do asks a command's questions, prints its other cautions, runs it and reports the plans that it broke.
func (e *Env) Do(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	return e.DoWith(s, c, caution.Load(e.Ctx, s, c))
}

// DoWith is [Env.Do] for a command whose cautions have just been read.
func (e *Env) DoWith(s *sqlite.Store, c command.Command, cautions caution.List) (command.Receipt, error) {
	cautions, err := e.askQuestions(cautions)
	if err != nil {
		return command.Receipt{}, err
	}
	if computer.NeedsWarning(c) {
		standing, _ := s.Delivery(e.Ctx) // advice must not get in the way of the command
		e.WarnOnce(standing.Warning())
	}
	if _, many := c.(command.Batch); many {
		e.WarnOnce(cautions.WithNames()...)
	} else {
		e.WarnOnce(cautions.Sentences(caution.Read)...)
	}
	r, err := e.DoUnasked(s, c)
	if off, failed := s.ClockOff(e.Ctx); failed == nil && off.Endangers(c) {
		e.Say("%s %s", off.Sentence(), off.Consequence())
	}
	for _, b := range r.Broke {
		e.Say("%s", OneLine(b.Sentence))
	}
	return r, err
}
