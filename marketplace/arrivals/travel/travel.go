// Package travel decides whether an arrival is ready to travel. They are when they have a confirmed bed with an address
// and safety check dates, a way to get there, and a complete pack that was sent after their plans last changed. A lead
// must also have dealt with any changed flight or refused room that they have reported, and
// their host and driver must have been told.
package travel

import (
	"context"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
)

// Source is the queries that a check is read from.
type Source interface {
	pack.Source
	Setting(ctx context.Context, key string) (string, error)
	// Untold returns the parts of a plan whose host or driver has not been told.
	Untold(ctx context.Context, arrival core.ID) ([]arrivals.Want, error)
}

// The two results, as people read them.
const (
	Ready    = "Ready to travel"
	NotReady = "Not ready to travel"
)

// Check is what someone still needs before they travel. The zero Check says nothing: they have landed, their record is
// closed, or the reader cannot see their pack.
type Check struct {
	Applies bool
	Missing []Missing // the bed first, then the pickup, then the pack
	Note    string    // advice on what is missing
}

// Missing is one reason why someone is not ready.
type Missing struct {
	Want   arrivals.Want // bed, pickup or pack
	Code   string        // for programs; it never changes
	Label  string        // "No address"
	Detail string        // what an incomplete pack lacks, or which later nights have no bed
}

// IsReady reports whether the person is ready to travel.
func (c Check) IsReady() bool { return c.Applies && len(c.Missing) == 0 }

// Codes returns the code of everything that is missing, each once.
func (c Check) Codes() (all []string) {
	for _, m := range c.Missing {
		if !slices.Contains(all, m.Code) {
			all = append(all, m.Code)
		}
	}
	return all
}

// Summary lists what is missing in a line.
func (c Check) Summary() string {
	parts := make([]string, len(c.Missing))
	for i, m := range c.Missing {
		if parts[i] = m.Label; m.Detail != "" {
			parts[i] += " (" + m.Detail + ")"
		}
	}
	return strings.Join(parts, " · ")
}

// Sentence gives the result with what is missing. It is empty if the check does not apply.
func (c Check) Sentence() string {
	switch {
	case !c.Applies:
		return ""
	case c.IsReady():
		return Ready + "."
	}
	return NotReady + ": " + c.Summary() + "."
}

func (c *Check) add(m Missing) {
	if !slices.Contains(c.Missing, m) {
		c.Missing = append(c.Missing, m)
	}
}

func (c *Check) lacks(want arrivals.Want) bool {
	return slices.ContainsFunc(c.Missing, func(m Missing) bool { return m.Want == want })
}

// The codes that do not come from the pack.
const (
	codePlans      = "plans"
	codeNotSent    = "pack_not_sent"
	codeOutOfDate  = "pack_out_of_date"
	codeIncomplete = "pack_incomplete"
)

var (
	noBed    = Missing{Want: arrivals.WantBed, Code: "bed", Label: "No confirmed bed"}
	noPickup = Missing{Want: arrivals.WantPickup, Code: "pickup", Label: "No pickup"}

	noSafetyDates = Missing{Want: arrivals.WantBed, Code: "safety_dates", Label: "No safety check dates"}
)

// ofPlans has the codes of a pack's gaps that are about the bed or the pickup.
var ofPlans = map[string]Missing{
	"bed":          noBed,
	"pickup":       noPickup,
	"address":      {Want: arrivals.WantBed, Code: "address", Label: "No address"},
	"landing_time": {Want: arrivals.WantPickup, Code: "landing_time", Label: "No landing time"},
	"driver_phone": {Want: arrivals.WantPickup, Code: "driver_phone", Label: "No driver’s number"},
	"taxi_phone":   {Want: arrivals.WantPickup, Code: "taxi_phone", Label: "No taxi number"},
}

// Glance returns what a row of a list shows to be missing. It needs no query. If isFinal is false, the row shows nothing
// wrong and only [Read] can tell.
func Glance(a *guests.ArrivalRow, now time.Time) (c Check, isFinal bool) {
	if a.Closed || core.LandedBy(a.At) < core.InstantOf(now) {
		return c, true
	}
	c.Applies = true
	switch g := a.BedGap; {
	case g.Kind == core.GapBed && g.Cause != command.CauseMoved:
		c.add(noBed)
	case g.Kind != 0:
		c.add(Missing{Want: arrivals.WantBed, Code: codePlans, Label: g.Words()})
	case !a.BedArranged && !a.BedState.In(core.StateConfirmed, core.StateArrived):
		c.add(noBed)
	}
	flies := a.Airport != "" && a.Route != core.RouteDomestic
	switch g := a.PickupGap; {
	case g.Kind == core.GapPickup && g.Cause != command.CauseMoved:
		c.add(noPickup)
	case g.Kind != 0:
		c.add(Missing{Want: arrivals.WantPickup, Code: codePlans, Label: g.Words()})
	case flies && !a.PickupArranged && (!a.HasPickup || a.Pickup == core.PairingAsked):
		c.add(noPickup)
	}
	return c, len(c.Missing) > 0
}

// Read checks one arrival. It reads their pack, which takes several queries, so only call it for people who are shown.
func Read(ctx context.Context, from Source, arrival core.ID, now time.Time) (Check, error) {
	phone, err := from.Setting(ctx, command.SettingLeadPhone)
	if err != nil {
		return Check{}, err
	}
	p, err := pack.ReadGaps(ctx, from, arrival, phone, now)
	if err != nil {
		if code := core.CodeOf(err); code == core.NotAllowed || code == core.NotFound {
			return Check{}, nil
		}
		return Check{}, err
	}
	c, _ := Glance(&p.Arrival.ArrivalRow, now)
	if !c.Applies || p.Arrival.Name == p.Arrival.Alias { // details that cannot be read here would seem to be missing
		return Check{}, nil
	}
	c.addPack(p)
	c.dateLateGap(p)
	if err := c.addReported(ctx, from, p, now); err != nil {
		return Check{}, err
	}
	if err := c.addUntold(ctx, from, arrival); err != nil {
		return Check{}, err
	}
	if p.LacksSafetyDates() {
		c.add(noSafetyDates)
		c.Note = "Ask the host for the dates of their gas check, alarm tests and any electrical check"
	}
	order := []arrivals.Want{arrivals.WantBed, arrivals.WantPickup, arrivals.WantPack}
	slices.SortStableFunc(c.Missing, func(x, y Missing) int { return slices.Index(order, x.Want) - slices.Index(order, y.Want) })
	return c, nil
}

var (
	hostNotTold   = Missing{Want: arrivals.WantBed, Code: "host_not_told", Label: "Host not told"}
	driverNotTold = Missing{Want: arrivals.WantPickup, Code: "driver_not_told", Label: "Driver not told"}
)

func (c *Check) addUntold(ctx context.Context, from Source, arrival core.ID) error {
	untold, err := from.Untold(ctx, arrival)
	for _, m := range []Missing{hostNotTold, driverNotTold} {
		if slices.Contains(untold, m.Want) {
			c.add(m)
		}
	}
	return err
}

func (c *Check) addPack(p pack.Member) {
	var lacking []string
	for _, gap := range p.Gaps {
		m, isPlan := ofPlans[gap.Code]
		switch label := strings.ToLower(gap.Label); {
		case (m == noBed || m == noPickup) && c.lacks(m.Want), gap.Code == codePlans: // the row has said why
		case isPlan:
			c.add(m)
		case !slices.Contains(lacking, label):
			lacking = append(lacking, label)
		}
	}
	step := p.Journey.Step(core.StepPack)
	if step != nil && step.Status == arrivals.StatusNotNeeded {
		return
	}
	switch sent, changed := p.Sent(); {
	case step == nil: // the trust does not record it
	case sent.IsZero():
		c.add(Missing{Want: arrivals.WantPack, Code: codeNotSent, Label: "Pack not sent"})
	case changed != "":
		c.add(Missing{Want: arrivals.WantPack, Code: codeOutOfDate, Label: "Pack out of date"})
	}
	if len(p.Gaps) > 0 {
		c.add(Missing{Want: arrivals.WantPack, Code: codeIncomplete, Label: "Pack incomplete", Detail: strings.Join(lacking, ", ")})
	}
}

// dateLateGap says which nights have no bed if the first ones do, because Home may not mention them for weeks.
func (c *Check) dateLateGap(p pack.Member) {
	missing, runs := slices.Index(c.Missing, noBed), p.Journey.Plan().Runs()
	for i, run := range runs {
		if run.HasBed() && (run.Bed == nil || run.Bed.State != core.StateAccepted) {
			continue
		}
		if i > 0 && missing >= 0 {
			c.Missing[missing].Detail = run.Nights.String()
		}
		return
	}
}
