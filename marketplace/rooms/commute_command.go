package rooms

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// StateCommute records, corrects or withdraws how a guest would get from a room to a workplace.
type StateCommute struct {
	Room core.ID
	core.Commute
}

// Decide implements [command.Command].
func (c StateCommute) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	if !r.MayStateCommute(v.Actor()) {
		return nil, core.Errorf(core.NotAllowed, "Only the host, a lead or a coordinator can record a room’s travel time to work. Ask one of them.")
	}
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	site, known := ref.Workplace(c.Site)
	switch {
	case !known:
		return nil, core.Errorf(core.Invalid, "Choose the hospital or other workplace that this travel time is for.").On("workplace")
	case c.By == "", c.By == TravelNone:
	case TravelModeOf(c.By).Code == "", c.Minutes < 1, c.Minutes > MaxCommuteMinutes:
		return nil, core.Errorf(core.Invalid, "Enter how they would travel and how many minutes it takes, from 1 to %d.", MaxCommuteMinutes).On("minutes")
	}
	c.Site = site.Code
	return CommuteDrafts(r, r.Facts.Outcode, c.Commute), nil
}

// CommuteDrafts drafts the answers that are news. outcode is the room's after the command's other drafts.
func CommuteDrafts(r *core.Room, outcode string, all ...core.Commute) (drafts []core.Draft) {
	for _, c := range all {
		answer := CommuteAnswer(c).Rounded()
		if answer != CommuteTo(r, c.Site) || outcode != r.Facts.Outcode {
			drafts = append(drafts, core.Draft{Fact: &core.CommuteStated{Room: r.ID, Outcode: outcode, Commute: core.Commute(answer)}})
		}
	}
	return drafts
}

// RestoreCommutes drafts what gives the room the answers of another state of it.
func RestoreCommutes(r *core.Room, other *core.Room) (drafts []core.Draft) {
	for _, c := range r.Commutes {
		if CommuteTo(other, c.Site).By == "" {
			drafts = append(drafts, CommuteDrafts(r, other.Facts.Outcode, core.Commute{Site: c.Site})...)
		}
	}
	return append(drafts, CommuteDrafts(r, other.Facts.Outcode, other.Commutes...)...)
}
