package offering

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Needed lists what a host will need before their first guest, so that they know before they start.
func Needed() []string {
	all := NeededInAnyScheme()
	return slices.Insert(all, len(all)-1, "Your trust’s checks, such as a reference and a home visit")
}

// NeededInAnyScheme is [Needed] without the checks that each scheme chooses.
func NeededInAnyScheme() []string {
	return []string{
		"A furnished room, and a smoke alarm that you have tested",
		"The date of a gas check in the last 12 months, if you have gas",
		"A carbon monoxide alarm, if you have a boiler, stove or fire",
		"An electrician’s report, if the guest will have a separate flat or share no space with you",
		"Any permission you need from your lender or landlord, and to tell your insurer",
		"To check each adult guest’s right to rent before they move in",
	}
}

// exampleWeeks is the length of stay that earnings are shown for.
const exampleWeeks = 12

// CapWords says the most that a room can cost. It is empty for an area without a cap.
func CapWords(policy *core.Cap, area string, in core.Included) string {
	limit, _ := policy.LimitWith(area, in)
	if limit <= 0 {
		return ""
	}
	words := "In the " + area + " area you can charge up to " + limit.Week()
	if withBills, _ := policy.LimitWith(area, in|core.IncludesBills); withBills > limit {
		words += ", or " + withBills.String() + " if the rent includes bills"
	}
	return words + "."
}

// Earnings estimates what a weekly rent comes to. It rounds down to £10.
func Earnings(week core.Pence, today core.Date) string {
	pounds := func(nights int) string { return wholePounds(core.Rent(week, nights) / 10_00 * 10_00) }
	return fmt.Sprintf("At %s you could earn about %s from a %d-week stay, or %s if the room is let all year. "+
		"This is an estimate, and bookings are not guaranteed. Up to %s a year is usually tax-free if this is your main home.",
		week.Week(), pounds(7*exampleWeeks), exampleWeeks, pounds(365), wholePounds(nights.RentARoomLimit(false, today)))
}

func wholePounds(p core.Pence) string { return "£" + plural.Number(int(p/100)) }

// longestBreak tells a holiday from the end of an offer, because both are stored as blocked nights.
const longestBreak = 365

// Availability says in a sentence when a room is free.
func Availability(r *core.Room, today core.Date) string {
	end := today + furthestNights
	free := r.FreeRanges(core.Range{From: today, To: end})
	if len(free) == 0 {
		return "The room has no available nights."
	}
	words := "The room is available now"
	if r.State == core.RoomDraft {
		words = "The room will be available once it is published"
	}
	if free[0].From > today {
		words = "The room is available from " + free[0].From.Long()
	}
	periods := 1
	for periods < len(free) && free[periods].From-free[periods-1].To < longestBreak {
		periods++
	}
	if until := free[periods-1].To; until < end {
		words += ", until " + until.Long()
	}
	if periods > 1 {
		words += ", apart from " + core.Range{From: free[0].To, To: free[1].From}.String()
	}
	if periods > 2 {
		words += " and some later dates"
	}
	return words + "."
}

// Progress is the trust's part of the checklist.
type Progress struct {
	Sent     string // whether the trust has the offer
	Approved bool
	Next     string // what the trust does, or has done
}

// Approval is where the user stands as a host.
type Approval struct {
	safety.Approval
	Required bool // before anyone is placed with them
}

// OwnApproval returns the user's approval. A stop never changes it.
func OwnApproval(v command.View) (Approval, error) {
	own, err := safety.ApprovalOf(v, core.ID{})
	if err != nil {
		return Approval{}, err
	}
	policy, err := safety.PolicyOf(v)
	return Approval{own, policy.Required}, err
}

// ProgressOf words the trust's part for the host.
func ProgressOf(d *rooms.RoomDetail, own Approval) Progress {
	p := Progress{Approved: own.State == safety.Approved, Next: "Your trust has approved you as a host."}
	switch {
	case !d.OfferedAt.IsZero():
		p.Sent = "You offered this room to " + cmp.Or(d.HostOrgName, "your trust") + " on " + d.OfferedAt.Date().Long() + "."
	case !d.Owner.IsZero():
		p.Sent = "Your trust has your offer."
	case d.State == core.RoomDraft:
		p.Sent = "Your trust cannot see this draft yet. It will be sent to them when you publish it."
	}
	if p.Approved {
		return p
	}
	p.Next = "A recruitment lead will contact you to arrange your " + cmp.Or(own.Missing.Words(), "checks") + "."
	if d.State == core.RoomDraft {
		p.Next += " You can publish your listing while you wait."
	}
	if own.Required {
		p.Next += " Nobody can be booked into your room until you are approved as a host."
	}
	return p
}
