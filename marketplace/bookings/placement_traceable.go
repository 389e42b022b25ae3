package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	// TraceWarning says why no room can be requested for a guest whom a stop protects, and what to do instead.
	TraceWarning = "You cannot request a room for this guest, because someone who must be kept away from them could trace it. " +
		"Arrange a bed by phone, then select “Mark as arranged”."
	// TraceEnds says when that bed can be booked.
	TraceEnds = "If that person is the guest’s pastoral contact, remove or replace the contact. " +
		"If their role receives every booking, ask your Settle registrar (who manages access) to remove that role. " +
		"Then book the stay from its first night so that the host is paid."
)

// TraceError is the cause of that refusal. Package safety adds the way to mark the bed, which this package cannot import.
type TraceError struct {
	Guest  core.ID
	Nights core.Range
}

func (TraceError) Error() string { return "the room could be traced" }

func errTraceable() *core.Error { return core.Errorf(core.Refused, "%s %s", TraceWarning, TraceEnds) }

// refuseTraceable comes before other refusals, because no other room or dates would help.
func (p *party) refuseTraceable(v command.View, nights core.Range) error {
	for _, guest := range p.Arrivals {
		traceable, err := v.Index().Safeguards().Traceable(v, guest)
		if err != nil {
			return err
		}
		if traceable {
			refusal := errTraceable()
			refusal.Err = TraceError{guest, nights}
			return refusal
		}
	}
	return nil
}
