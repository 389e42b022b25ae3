package today

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The first steps of a new system or member. They appear only in [Summary.FirstSteps].
const (
	StepRecovery core.TaskKind = "store_recovery_file"
	StepCap      core.TaskKind = "view_rent_cap"
	StepInvite   core.TaskKind = "invite_colleagues"
	StepRooms    core.TaskKind = "import_rooms"
	StepArrivals core.TaskKind = "import_arrivals"
	StepBook     core.TaskKind = "book_first_beds"
	StepListRoom core.TaskKind = "list_room"
	StepClaim    core.TaskKind = "claim_room"
	StepOffer    core.TaskKind = "offer_help"
	StepGuardian core.TaskKind = "enter_guardian_details"
	StepScheme   core.TaskKind = "enter_scheme_details"
	StepStays    core.TaskKind = "import_stays"
	StepBackup   core.TaskKind = "make_backup"
	StepAlwaysOn core.TaskKind = "set_up_always_on"
	StepFolder   core.TaskKind = "use_shared_folder"
)

// FirstSteps returns the kinds of the first steps.
func FirstSteps() []core.TaskKind {
	return []core.TaskKind{
		StepRecovery, StepCap, StepInvite, StepRooms, StepArrivals, StepBook, StepListRoom, StepClaim, StepOffer, StepGuardian,
		StepScheme, StepStays, StepBackup, StepAlwaysOn, StepFolder,
	}
}

// HideSetting returns the key of the setting that hides a first step on this computer, when it is not empty.
func HideSetting(step core.TaskKind) string { return "home.hide." + string(step) }

// capsAtSetup is how many entries the first cap takes: one for older versions, and one with bills and meals.
const capsAtSetup = 2

func (r *reader) firstSteps() (all []command.Task) {
	done, has := r.rows.Setup, r.me.Roles.Has
	leads := has(core.RoleLead | core.RoleCoordinator)
	offer := func(open bool, step core.TaskKind, title, detail string) {
		if open && !slices.Contains(done.Hidden, HideSetting(step)) {
			all = append(all, command.Task{Kind: step, Title: title, Detail: detail})
		}
	}
	coordinates, alone := has(core.RoleCoordinator), len(r.sys.Devices) <= 1
	offerTracker := func(open bool) {
		offer(open, StepStays, "Import your tracker", "Settle reads your guests, hosts, rooms and stays from the spreadsheet that you already keep.")
	}
	isEmpty := !done.Rooms && !done.Arrivals && !done.Bookings
	offerTracker(isEmpty && leads)
	offer(done.NoOutOfHours || done.NoPayer && !done.Bookings, StepScheme, "Enter your scheme’s details",
		missingDetails(done.NoPayer, done.NoOutOfHours))
	offer(leads && done.Rooms && done.Arrivals && !done.Bookings, StepBook, "Book the first beds",
		"Settle suggests a room for each person. You can check the suggestions before any requests are sent to hosts.")
	offer(leads && !done.Rooms, StepRooms, "Add your rooms", "Hosts do not need to use Settle themselves.")
	offer(leads && !done.Arrivals, StepArrivals, "Add the people who are arriving", "Settle will show who needs a bed.")
	offerTracker(!isEmpty && coordinates && !done.Bookings)
	hasRecords, hidBackup := done.Rooms || done.Arrivals, slices.Contains(done.Hidden, HideSetting(StepBackup))
	backUp := coordinates && alone && hasRecords && !r.needsBackup() && !hidBackup
	// A real system has a task instead. Turning backups on includes moving the file.
	offer(r.rows.Uncopied.Recovery.Path != "" && !r.mustMoveRecovery() && !backUp && !done.Bookings, StepRecovery,
		"Keep the recovery file somewhere safe", "You will need the file if this computer is lost. "+
			"Move it somewhere else, such as a USB stick.")
	offer(coordinates && len(r.sys.Caps) <= capsAtSetup && !done.Bookings, StepCap,
		"Check the rent cap", "Hosts cannot charge more than the cap. Check that the amount is right for your area.")
	offer(backUp, StepBackup, "Make a backup",
		"Your records are only on this computer. Save a copy somewhere else.")
	usesFolder := r.rows.Delivery.Folder != ""
	unconnected := has(core.RoleRegistrar) && (alone || !r.sys.Rehearsal) && len(r.sys.NamedNodes(r.today)) == 0
	offer(unconnected && !usesFolder && !r.rows.Delivery.Networked, StepFolder, "Share changes with your colleagues",
		"Choose a folder that you can all open, such as one in Teams. You do not need help from IT.")
	offer(unconnected && !usesFolder, StepAlwaysOn,
		"Set up an always-on computer", "It shares changes between colleagues and sends emails. Settle writes a note for your IT team.")
	offer(has(core.RoleRegistrar|core.RoleCoordinator) && !r.hasColleagues(), StepInvite,
		"Invite your colleagues", "Anyone who will use Settle on their own computer needs an invitation.")
	offer(done.GuardianUnlisted, StepGuardian, "Add your contact details as a guardian",
		"Enter your phone number, and choose whether to read concerns in Settle.")
	// Whoever sets up a system often takes every role, without having a room or time to offer.
	offer(!leads && has(core.RoleHost) && done.RoomToClaim && len(r.rows.Unfinished) == 0, StepClaim,
		"Check your room", "Your trust has already added your room. Check that the details are right.")
	offer(!leads && has(core.RoleHost) && !done.OwnRooms && !done.RoomToClaim, StepListRoom,
		"Offer your room", "Describe the room and set the rent, so that recruitment leads can find it.")
	offer(!leads && has(core.RoleVolunteer) && !has(core.RoleAlwaysOn) && !done.OwnOffers, StepOffer,
		"Offer to help a new colleague", "You could meet someone at the airport or be their buddy.")
	return all
}

func missingDetails(payer, outOfHours bool) string {
	switch {
	case !outOfHours:
		return "You have not entered who pays the rent. Hosts need to know this before they accept."
	case !payer:
		return "You have not entered an out-of-hours number. Guests need one if they do not feel safe."
	}
	return "You have not entered who pays the rent, or an out-of-hours number for guests."
}

// hasColleagues reports whether anyone has joined or been invited. An always-on computer is not a colleague.
func (r *reader) hasColleagues() bool {
	return len(r.sys.Devices) > 1+len(r.sys.Invitations) || slices.ContainsFunc(r.sys.Invitations, func(i core.Invitation) bool {
		return !r.sys.IsAlwaysOn(i.Person, r.PersonName(i.Person))
	})
}
