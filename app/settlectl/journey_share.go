package main

import "settle.example/settle/marketplace/arrivals"

// warnNotShared says who cannot see an arrival's earlier confidences, and how a lead can share them.
func (e *env) warnNotShared(j *arrivals.Journey) error {
	if len(j.NotShared) == 0 {
		return nil
	}
	me, err := e.store.Me(e.ctx)
	if err != nil {
		return err
	}
	for _, m := range j.NotShared {
		if e.warn(arrivals.NotSharedWords(m, me.Person)); j.MayShareWith(m, me.Actor) {
			e.say("To share them, run: %s", words("team", short(j.Arrival), "--share-with", short(m.Person)))
		}
	}
	return nil
}
