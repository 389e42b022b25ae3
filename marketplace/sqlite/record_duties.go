package sqlite

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/members"
)

type (
	roomDuties   struct{ room *core.Room }
	offerDuties  struct{ offer *core.Offer }
	systemDuties struct{ system *core.System }
)

func (d roomDuties) Duties(v command.View) ([]core.Draft, error)  { return duty.RoomDuties(v, d.room) }
func (d offerDuties) Duties(v command.View) ([]core.Draft, error) { return duty.Duties(v, d.offer) }
func (d systemDuties) Duties(v command.View) ([]core.Draft, error) {
	return members.Duties(v, d.system)
}
