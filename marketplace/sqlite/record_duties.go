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

func (d roomDuties) Duties(v command.View) ([]core.Draft, error)  { return duty.RoomDuties(d.room, v) }
func (d offerDuties) Duties(v command.View) ([]core.Draft, error) { return duty.Duties(d.offer, v) }
func (d systemDuties) Duties(v command.View) ([]core.Draft, error) {
	return members.Duties(d.system, v)
}
