package sqlite

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/members"
)

// These make a folded record a dutySource. The records cannot be one themselves, because package core knows no duties.
type (
	roomDuties   struct{ room *core.Room }
	offerDuties  struct{ offer *core.Offer }
	systemDuties struct{ system *core.System }
)

func (d roomDuties) Duties(v command.View) ([]core.Draft, error)  { return duty.OfRoom(v, d.room) }
func (d offerDuties) Duties(v command.View) ([]core.Draft, error) { return duty.OfOffer(v, d.offer) }

func (d systemDuties) Duties(v command.View) ([]core.Draft, error) {
	return members.NodeDuties(v, d.system)
}
