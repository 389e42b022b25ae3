package offering

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Step names an item of the checklist, in routes and JSON.
type Step string

// The steps, in their order.
const (
	StepAddress    Step = "address"
	StepRent       Step = "rent"
	StepHome       Step = "home"
	StepSafety     Step = "safety"
	StepPermission Step = "permission"
	StepPublish    Step = "publish"
)

// Item is one thing that the host does before their first guest.
type Item struct {
	Step          Step
	Title, Detail string
	Done          bool
	Waiting       bool // it cannot be started until an earlier item is done
}

// Checklist is the host's part, in order.
type Checklist []Item

// Applies reports whether a room has a checklist for a person: it is theirs, and a draft or still to be completed.
func Applies(r *core.Room, person core.ID) bool {
	if person.IsZero() || r.HostPerson() != person || r.Facts.Supply != core.SupplyHome {
		return false
	}
	return r.State == core.RoomDraft || r.State == core.RoomLive && (r.Facts.Pending || r.Facts.Host.IsZero())
}

// ChecklistOf works out a room's checklist. It decrypts nothing, so it is the same on each of the host's computers.
// The address and rent are listed only while they are needed.
func ChecklistOf(r *core.Room, overCap bool, today core.Date) Checklist {
	has := func(g core.Guards) bool { return r.Facts.Guards&g == g }
	declared, unclaimed := r.Declared(), r.Facts.Host.IsZero()
	described := has(core.Furnished|core.SharedAnswered) && declared.Premises != core.PremisesUnknown
	var list Checklist
	add := func(listed bool, item Item) {
		if listed {
			item.Waiting = !item.Done && item.Waiting
			list = append(list, item)
		}
	}
	add(r.Facts.Home.IsZero(), Item{Step: StepAddress, Title: "Enter your address", Detail: "When you accept a guest, it is shared with their leads and the coordinators."})
	add(r.Week <= 0, Item{Step: StepRent, Title: "Set the rent", Detail: "Settle shows the most that you can charge."})
	add(r.Week > 0 && overCap, Item{Step: StepRent, Title: "Lower the rent", Detail: "The rent is now over the cap for your area."})
	add(true, Item{
		Step: StepHome, Title: "Tell us about your home", Done: described && r.Facts.Household.Adults > 0,
		Detail: "Who lives there, the type of home, whether you share any space and whether the room is furnished.",
	})
	add(true, Item{ // the answers about the home decide whether an electrician's report is needed
		Step: StepSafety, Title: "Enter your safety check dates", Waiting: !described,
		Done: has(core.SafetyDated) && !r.ChecksOver(today), Detail: safetyDetail(r, described, today),
	})
	permission := "Confirm you can let the room"
	if NeedsColleague(r) {
		permission = "Name a colleague and confirm you can let the room"
	}
	add(true, Item{
		Step: StepPermission, Title: permission, Done: has(core.Vouched) && declared.Consents,
		Detail: "You may need permission from your lender or landlord.",
	})
	if r.State == core.RoomLive && (unclaimed || r.Facts.Pending) { // nothing is left to publish
		return slices.Insert(list, 0, Item{
			Step: StepPublish, Title: "Your trust has added your room", Done: true,
			Detail: "Recruitment leads can already find and request it. Finish the other steps before your first guest arrives.",
		})
	}
	add(true, publishItem(r, len(list.Left()) > 0))
	return list
}

// NeedsColleague reports whether the host must still name someone who can confirm their identity. They need not if
// their trust listed the room, or had to approve them when they offered it.
func NeedsColleague(r *core.Room) bool {
	return r.Facts.Guards&core.Vouched == 0 && r.Owner.IsZero()
}

// ListedFor reports whether leads still manage a room for the actor, who takes it over with their first change or answer.
func ListedFor(r *core.Room, a core.Actor) bool {
	return r.Facts.Host.IsZero() && !r.Owner.IsZero() && r.Owner == a.Person && a.Roles.Has(core.RoleHost)
}

func safetyDetail(r *core.Room, described bool, today core.Date) string {
	if r.ChecksOver(today) {
		return "A check expired on " + r.CheckedUntil.Long() + ". Enter the date of the new one."
	}
	checks := []string{"your smoke alarm test", "your last gas check if you have gas"}
	if described && r.Facts.NeedsElectricalReport(r.Declared().Premises) {
		checks = slices.Insert(checks, 1, "your electrician’s report")
	}
	return "The dates of " + plural.And(checks) + "."
}

func publishItem(r *core.Room, waiting bool) Item {
	item := Item{Step: StepPublish, Title: "Publish your listing", Waiting: waiting, Detail: "Recruitment leads can then find and request your room."}
	if item.Done = r.State == core.RoomLive; item.Done {
		item.Detail = "Recruitment leads can already find your room."
	}
	return item
}

// Left returns the items that are not done. The first of them can always be started.
func (c Checklist) Left() Checklist {
	return slices.DeleteFunc(slices.Clone(c), func(item Item) bool { return item.Done })
}

// Reminder names the next step, and counts the others. It is empty when nothing is left.
func (c Checklist) Reminder() string {
	left := c.Left()
	if len(left) == 0 {
		return ""
	}
	next := "Next, " + strings.ToLower(left[0].Title[:1]) + left[0].Title[1:] + "."
	if len(left) == 1 {
		return next
	}
	return next + " You have " + plural.Count(len(left), "step", "steps") + " left."
}

// Missing says what keeps a listing incomplete. It is empty if nothing does.
func Missing(r *core.Room) string {
	guards, declared := r.Facts.Guards, r.Declared()
	if !NeedsColleague(r) { // the trust vouches once it has the type of home and the permission
		guards |= core.Vouched
	}
	parts := guards.Missing()
	if declared.Premises == core.PremisesUnknown {
		parts = append(parts, "Type of home")
	}
	if r.Facts.Supply == core.SupplyHome && !declared.Consents {
		parts = append(parts, "Permission to let")
	}
	if len(parts) == 0 {
		return ""
	}
	return "These details are missing: " + strings.ToLower(strings.Join(parts, "; ")) + "."
}
