package arrivals

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
)

// BedNews has the changes to a booking that its dates and rent do not show. It leaves out those from before an upgrade.
type BedNews struct {
	Rebooked  bool         // so a difference in its dates or rent is new
	Sharers   core.Instant // when someone left or rejoined it
	Corrected core.Instant // when a lead corrected the stay
	Payer     core.Clock   // when it changed who pays, how or the deposit
	PayerOn   core.DeviceID

	Bill Bill // zero unless the stay has nights to come, and the pack can be sent or compared
}

// Bill is what a guest pays for one booking. Rent and From are zero if she pays nothing.
type Bill struct {
	Booking core.ID
	Rent    core.Pence
	From    core.Date
}

func (b Bill) stayKey() string { return fmt.Sprintf("%x_", b.Booking[:6]) }

// tick is stored, so its form must not change.
func (b Bill) tick() string { return fmt.Sprintf("%s%d_%d", b.stayKey(), b.Rent, b.From) }

// bills has one for each stay with nights to come.
func (j *Journey) bills() (ticks []string) {
	for _, b := range j.beds {
		if bill := b.News.Bill; bill != (Bill{}) {
			ticks = append(ticks, bill.tick())
		}
	}
	return ticks
}

// billDiffers compares her share of a stay, and its first night, with her last pack.
func (p *planner) billDiffers(bill Bill) bool {
	if bill == (Bill{}) {
		return false
	}
	sent := p.log.AfterPack(core.BillKey)
	if sent == nil || slices.Contains(sent, bill.tick()) {
		return false
	}
	wasInPack := slices.ContainsFunc(sent, func(tick string) bool { return strings.HasPrefix(tick, bill.stayKey()) })
	return wasInPack || bill.Rent > 0
}

// payerKey starts a tick that says which change of payer a sent pack had. Older versions pass over it.
const payerKey = "pack_payer_"

func payerTick(changed core.Clock) string { return payerKey + strconv.FormatUint(uint64(changed), 16) }

func (j *Journey) lastPayerChange() (last BedNews) {
	for _, b := range j.beds {
		if b.News.Payer > last.Payer {
			last = b.News
		}
	}
	return last
}

// stayUpdate says what a guest has yet to hear about her dates, rent or payer. Unlike the rest of a pack, those matter
// until she leaves.
func (p *planner) stayUpdate(tick *core.StepTicked) string {
	isLive := func(b JourneyBed) bool {
		return b.State.In(core.StateConfirmed, core.StateArrived) && b.Nights().To > p.Today && b.LeftOn.IsZero() && !b.Stopped
	}
	if tick.Step != core.StepPack || tick.State != core.StepDone || !p.anyBed(isLive) {
		return ""
	}
	var all []string
	add := func(changed bool, what string) {
		if changed {
			all = append(all, what)
		}
	}
	was, is, sent := tick.Told, p.told, p.lastPack()
	// Until the landing, the rest of the pack's changes include these.
	if p.Today > p.landing && slices.ContainsFunc(p.in.Beds, func(b JourneyBed) bool { return b.News.Rebooked }) {
		sameRooms := was.Bed == is.Bed && was.LastBed == is.LastBed
		add(!sameRooms && !was.Lands.IsZero(), "the bed has changed")
		add(sameRooms && (was.Nights != is.Nights || was.InAll != is.InAll), "the dates of the stay have changed")
		add(was.OwnBed > is.OwnBed, "the nights arranged outside Settle have changed")
		add(p.anyBed(func(b JourneyBed) bool { return b.RentChanged > sent.Clock.Instant() }), "the rent has changed")
	}
	leftForAnother := func(b JourneyBed) bool { // while she had both, her pack only gave the one that she was in
		takesOver := func(next JourneyBed) bool { return isLive(next) && next.Dates.From < b.Dates.To }
		return b.State == core.StateEndedEarly && b.Ended > sent.Clock.Instant() && p.anyBed(takesOver)
	}
	add(len(all) == 0 && p.anyBed(leftForAnother), "the bed has changed")
	add(p.anyBed(func(b JourneyBed) bool { return b.News.Corrected > sent.Clock.Instant() }), "the stay has been corrected")
	add(p.Today > p.landing && packBounced(p.log), notDelivered)
	add(p.missedPayer(sent), "who pays has changed")
	add(p.anyBed(func(b JourneyBed) bool { return b.News.Sharers > sent.Clock.Instant() }), "who shares the room and its rent has changed")
	p.NewBill = p.anyBed(func(b JourneyBed) bool { return isLive(b) && p.billDiffers(b.News.Bill) })
	add(p.NewBill && len(all) == 0, "what they pay has changed")
	return strings.Join(all, "; ")
}

// missedPayer also finds an earlier change that had not reached the computer that sent the pack.
func (p *planner) missedPayer(sent core.Origin) bool {
	last := p.lastPayerChange()
	mayHaveCrossed := last.Payer != 0 && last.PayerOn != sent.Ref.Device
	return last.Payer > sent.Clock || mayHaveCrossed && len(p.ticks[payerTick(last.Payer)]) == 0
}

func (p *planner) lastPack() (last core.Origin) {
	for _, t := range p.ticks[core.StepPack] {
		if t.Fact.State == core.StepDone && t.Clock > last.Clock {
			last = t.Origin
		}
	}
	return last
}
