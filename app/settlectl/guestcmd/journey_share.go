package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
)

// warnNotShared says who cannot see an arrival's earlier confidences, and how a lead can share them.
func warnNotShared(e *cli.Env, j *arrivals.Journey) error {
	if len(j.NotShared) == 0 {
		return nil
	}
	me, err := e.Store.Me(e.Ctx)
	if err != nil {
		return err
	}
	for _, m := range j.NotShared {
		if e.Warn(arrivals.NotSharedWords(m, me.Person)); j.MayShareWith(m, me.Actor) {
			e.Say("To share them, run: %s", cli.Words("team", cli.Short(j.Arrival), "--share-with", cli.Short(m.Person)))
		}
	}
	return nil
}
