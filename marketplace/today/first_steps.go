package today

import (
	"slices"

	"settle.example/settle/marketplace"
)

// The first steps of a new system or member. They appear only in [Summary.FirstSteps].
const (
	StepRecovery marketplace.TaskKind = "store_recovery_file"
	StepCap      marketplace.TaskKind = "view_rent_cap"
	StepInvite   marketplace.TaskKind = "invite_colleagues"
	StepRooms    marketplace.TaskKind = "import_rooms"
	StepArrivals marketplace.TaskKind = "import_arrivals"
	StepBook     marketplace.TaskKind = "book_first_beds"
	StepListRoom marketplace.TaskKind = "list_room"
	StepClaim    marketplace.TaskKind = "claim_room"
	StepOffer    marketplace.TaskKind = "offer_help"
	StepGuardian marketplace.TaskKind = "enter_guardian_details"
)

// FirstSteps returns the kinds of the first steps.
func FirstSteps() []marketplace.TaskKind {
	return []marketplace.TaskKind{
		StepRecovery, StepCap, StepInvite, StepRooms, StepArrivals, StepBook, StepListRoom, StepClaim, StepOffer, StepGuardian,
	}
}

// HideSetting returns the key of the setting that hides a first step on this computer, when it is not empty.
func HideSetting(step marketplace.TaskKind) string { return "home.hide." + string(step) }

// capsAtSetup is how many entries the first cap takes: one for older versions, and one with bills and meals.
const capsAtSetup = 2

func (r *reader) firstSteps() (all []marketplace.Task) {
	done, has := r.rows.Setup, r.me.Roles.Has
	leads := has(marketplace.RoleLead | marketplace.RoleCoordinator)
	offer := func(open bool, step marketplace.TaskKind, title, detail string) {
		if open && !slices.Contains(done.Hidden, HideSetting(step)) {
			all = append(all, marketplace.Task{Kind: step, Title: title, Detail: detail})
		}
	}
	offer(leads && done.Rooms && done.Arrivals && !done.Bookings, StepBook, "Book the first beds",
		"Settle suggests a room for each person. You can check the suggestions before any requests are sent to hosts.")
	offer(done.RecoveryFile != "" && (!r.sys.Rehearsal || !done.Bookings), StepRecovery,
		"Keep the recovery file somewhere safe", "You will need the file if this computer is lost. "+
			"Move it somewhere else, such as a USB stick.")
	offer(has(marketplace.RoleCoordinator) && len(r.sys.Caps) <= capsAtSetup && !done.Bookings, StepCap,
		"Check the rent cap", "Hosts cannot charge more than the cap. Check that the amount is right for your area.")
	offer(has(marketplace.RoleRegistrar|marketplace.RoleCoordinator) && len(r.sys.Invitations) == 0 && len(r.sys.Devices) <= 1, StepInvite,
		"Invite your colleagues", "Recruitment leads, hosts and volunteers each need an invitation.")
	offer(leads && !done.Rooms, StepRooms, "Add your rooms", "Import your list of rooms from an Excel or CSV file.")
	offer(leads && !done.Arrivals, StepArrivals, "Add the people who are arriving",
		"Import your list of recruits to see who needs a bed.")
	offer(done.GuardianUnlisted, StepGuardian, "Add your contact details as a guardian",
		"Enter your phone number, and choose whether to read concerns in Settle.")
	// Whoever sets up a system often takes every role, without having a room or time to offer.
	offer(!leads && has(marketplace.RoleHost) && done.RoomToClaim && len(r.rows.Unfinished) == 0, StepClaim,
		"Check your room", "Your trust has already listed your room. Check that the details are right.")
	offer(!leads && has(marketplace.RoleHost) && !done.OwnRooms && !done.RoomToClaim, StepListRoom,
		"List your room", "Describe the room and set the rent, so that recruitment leads can find it.")
	offer(!leads && has(marketplace.RoleVolunteer) && !done.OwnOffers, StepOffer,
		"Offer to help a new colleague", "You could meet someone at the airport or be their buddy.")
	return all
}
