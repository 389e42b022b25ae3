package arrivals

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/marketplace/core"
)

// LeavingReason is why someone left their trust, from a short list. It is stored, so it never changes its meaning. It is
// empty if nobody has chosen one.
type LeavingReason string

// LeavingReasons lists them. Workforce figures use the same list.
var LeavingReasons = []LeavingReason{"pay", "career", "relocation", "balance", "treatment", "other"}

var leavingLabels = map[LeavingReason]string{
	"pay":        "Pay or living costs",
	"career":     "Career development",
	"relocation": "Relocation or family",
	"balance":    "Work-life balance",
	"treatment":  "Treatment at work",
	"other":      "Another reason",
}

// Label returns the reason as people say it.
func (r LeavingReason) Label() string { return cmp.Or(leavingLabels[r], "Not known") }

// fieldLeftBecause is sealed beside [core.FieldLeavingReason].
const fieldLeftBecause core.Field = 330

// Leaving is why someone left their trust, as far as the reader may know.
type Leaving struct {
	Because LeavingReason
	Why     string // in the lead's own words
}

// addTo pads the choice, because its length would reveal it. There are always words too: any version then knows not to
// pass the entry on to a pastoral contact.
func (l Leaving) addTo(fields map[core.Field]string) {
	if l.Because == "" {
		fields[core.FieldLeavingReason] = l.Why
		return
	}
	fields[fieldLeftBecause] = fmt.Sprintf("%-24s", l.Because)
	fields[core.FieldLeavingReason] = fmt.Sprintf("%-24s", cmp.Or(l.Why, l.Because.Label()))
}

// LeavingOf is zero unless they have left, and the reader can open a reason.
func LeavingOf(a *core.Arrival, open core.Opener) (Leaving, error) {
	if a.LeftOn().IsZero() {
		return Leaving{}, nil
	}
	ticks, err := a.Journey.ReadTicks(open)
	reason := CountingTick(ticks[core.LeftReasonKey], core.Told{}).Ref
	if err != nil || reason.IsZero() {
		return Leaving{}, err
	}
	fields, err := a.Journey.Read(open, reason)

	l := Leaving{Why: strings.TrimSpace(fields[core.FieldLeavingReason])}
	if because := LeavingReason(strings.TrimSpace(fields[fieldLeftBecause])); leavingLabels[because] != "" {
		l.Because = because
	}
	if l.Because != "" && l.Why == l.Because.Label() {
		l.Why = ""
	}
	return l, err
}
