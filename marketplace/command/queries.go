package command

import "settle.example/settle/marketplace/core"

// Me is the person at this device and the system that it belongs to.
type Me struct {
	core.Actor
	Name      string
	OrgName   string
	System    string
	Rehearsal bool
	Removed   bool // this computer knows that it has been removed, so it has no roles and shows no records
	OneTrust  bool // every member, room and guest is at their own organisation, so pages need not say whose each is
}

// SeesSeveralTrusts reports whether their lists of guests need a filter for trusts.
func (m Me) SeesSeveralTrusts() bool { return m.Roles.Has(core.RoleCoordinator) && !m.OneTrust }

// Tasks about rooms, guests and volunteers.
const (
	TaskAnswerRequest  core.TaskKind = "answer_request"  // a host: accept or decline
	TaskConfirmBooking core.TaskKind = "confirm_booking" // a lead: confirm what a host accepted
	TaskReleaseNights  core.TaskKind = "release_nights"  // a host: not confirmed in time; release?
	TaskPlaceArrival   core.TaskKind = "place_arrival"   // a lead: arrives within 21 days without a bed
	TaskMarkArrived    core.TaskKind = "mark_arrived"    // the first night is past and nobody said that they came
	TaskMarkLeft       core.TaskKind = "mark_left"       // the last night is past
	TaskRightToRent    core.TaskKind = "right_to_rent"   // a host: the window for the check is open
	TaskCompleteRoom   core.TaskKind = "complete_room"   // a host: guards pending
	TaskReprice        core.TaskKind = "reprice"         // a host: over the cap in force
	TaskReconfirm      core.TaskKind = "reconfirm"       // a host: is the listing still true
	TaskAnswerChange   core.TaskKind = "answer_change"   // either side: a change was proposed
	TaskAnswerPairing  core.TaskKind = "answer_pairing"  // a volunteer: asked for an arrival
	TaskFinishPairing  core.TaskKind = "finish_pairing"  // a volunteer: was it done?
	TaskConflict       core.TaskKind = "conflict"        // both sides: a booking in conflict
	TaskMeetArrival    core.TaskKind = "meet_arrival"    // a lead: nobody meets them, or at another time
	TaskTwoBeds        core.TaskKind = "two_beds"        // a lead: one of two rooms is to be given back
	TaskGiveBack       core.TaskKind = "give_back"       // a lead: will not come, and is still booked or met
	TaskTypeAddress    core.TaskKind = "type_address"    // a host: guests are coming, and the address went with a lost computer
	TaskAwaitAddress   core.TaskKind = "await_address"   // a lead: somebody comes soon, and the address is not known yet
	TaskNameLead       core.TaskKind = "name_lead"       // a coordinator or registrar: a trust with newcomers has no lead
	TaskSeeReplaced    core.TaskKind = "see_replaced"    // a lead: somebody replaced what they wrote without having seen it

	TaskSeeRoomReplaced  core.TaskKind = "see_room_replaced"  // the same of a room or its home
	TaskSeeOfferReplaced core.TaskKind = "see_offer_replaced" // and of an offer
	TaskSeeBooking       core.TaskKind = "see_booking"        // either side: the other ended it, or noted other nights
	TaskSeePairing       core.TaskKind = "see_pairing"        // a volunteer: not needed after all
	TaskAwaitKeeper      core.TaskKind = "await_keeper"       // a host or registrar: a consent waits for the keeper
	TaskRenewCheck       core.TaskKind = "renew_check"        // a host: a safety check runs out
	TaskCorrectStay      core.TaskKind = "correct_stay"       // a lead: a night counts in two rooms
	TaskImportedTwice    core.TaskKind = "imported_twice"     // a lead: one room has two guests, or one guest two beds
)

// Task is one thing that needs this person.
type Task struct {
	Kind    core.TaskKind
	About   core.ID      // the booking, arrival, room, pairing
	Due     core.Instant // deadline; zero when there is none
	Title   string       // a sentence: "Amara asks for your room from 7 December to 4 January"
	Detail  string
	Also    string // what else is missing, in a sentence
	Why     string // the explanation, for a reader who asks for it
	Overdue bool
	Outing  bool    `json:"-"` // it also covers other people on the same outing
	ForHost bool    `json:"-"` // the reader records a host's answer to a change
	Host    core.ID `json:"-"` // who to approve, if About is their room
	Quiet   Quiet   `json:",omitempty"`
	Short   Short   `json:"-"`
	ways    *[]Way  // a pointer, so that tasks can be compared
}

// Short is a task's wording beside a button that opens the rest. An empty field leaves the usual words.
type Short struct{ Title, Detail, Button string }

// Quiet is why a task is left off Home and out of its counts. It is empty for a task to do now.
type Quiet string

// Ways returns the commands that resolve the task, the best first.
func (t *Task) Ways() []Way {
	if t.ways == nil {
		return nil
	}
	return *t.ways
}

// MendedBy sets the commands that resolve the task.
func (t *Task) MendedBy(ways []Way) {
	t.ways = nil
	if len(ways) > 0 {
		t.ways = &ways
	}
}
