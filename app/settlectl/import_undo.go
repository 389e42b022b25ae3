package main

import (
	"fmt"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/intake"
	"settle.example/settle/marketplace/sqlite"
)

// importUndoCmd undoes this computer's last import.
type importUndoCmd struct{}

// Run takes it back.
func (c *importUndoCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		last, ok, err := intake.LastImport(e.ctx, s)
		if err != nil {
			return err
		}
		if !ok {
			return marketplace.Errorf(marketplace.Refused, "There is no import to undo on this computer.")
		}
		u, err := last.Undo(e.ctx, s, nil)
		if err != nil {
			return err
		}
		stays := []map[string]string{}
		for i, left := range u.Stays {
			stays = append(stays, map[string]string{last.What: left.Subject.String(), "why": left.Why})
			if i < maxPrinted {
				e.say("Record %s was not undone: %s", short(left.Subject), line(left.Why))
			}
		}
		if more := len(u.Stays) - maxPrinted; more > 0 {
			e.say("Other records not undone: %d.", more)
		}
		if err := e.answer(struct {
			File  string              `json:"file"`
			Taken int                 `json:"taken_back"`
			Stays []map[string]string `json:"stays"`
		}{last.File, u.Taken, stays}, func(p *paper) {
			p.f("%s\n", line(fmt.Sprintf("Settle has finished undoing the import of %s. Records undone: %d. Records not undone: %d.", last.File, u.Taken, len(u.Stays))))
		}); err != nil {
			return err
		}
		if len(u.Stays) > 0 {
			return errPartial
		}
		return nil
	})
}
