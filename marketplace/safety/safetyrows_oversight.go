package safety

// Oversight is who a lead can turn to about the stops. It is zero if any coordinator will do.
type Oversight struct {
	Ask string // in place of "a coordinator"

	// These are set if no coordinator can act.
	Advice  string // who to speak to now
	Appoint string // how to get another coordinator
}
