package marketplace

// TaskKind says what a task asks for.
type TaskKind string

// The tasks.
const (
	TaskAnswerRequest  TaskKind = "answer_request"  // a host: accept or decline
	TaskConfirmBooking TaskKind = "confirm_booking" // a lead: confirm what a host accepted
	TaskReleaseNights  TaskKind = "release_nights"  // a host: not confirmed in time; release?
	TaskPlaceArrival   TaskKind = "place_arrival"   // a lead: arrives within 21 days without a bed
	TaskMarkArrived    TaskKind = "mark_arrived"    // the first night is past and nobody said that they came
	TaskMarkLeft       TaskKind = "mark_left"       // the last night is past
	TaskRightToRent    TaskKind = "right_to_rent"   // a host: the window for the check is open
	TaskCompleteRoom   TaskKind = "complete_room"   // a host: guards pending
	TaskReprice        TaskKind = "reprice"         // a host: over the cap in force
	TaskReconfirm      TaskKind = "reconfirm"       // a host: is the listing still true
	TaskAnswerChange   TaskKind = "answer_change"   // either side: a change was proposed
	TaskAnswerPairing  TaskKind = "answer_pairing"  // a volunteer: asked for an arrival
	TaskFinishPairing  TaskKind = "finish_pairing"  // a volunteer: was it done?
	TaskConflict       TaskKind = "conflict"        // both sides: a booking in conflict
	TaskMeetArrival    TaskKind = "meet_arrival"    // a lead: nobody meets them, or at another time
	TaskTwoBeds        TaskKind = "two_beds"        // a lead: one of two rooms is to be given back
	TaskGiveBack       TaskKind = "give_back"       // a lead: will not come, and is still booked or met
	TaskTypeAddress    TaskKind = "type_address"    // a host: guests are coming, and the address went with a lost computer
	TaskAwaitAddress   TaskKind = "await_address"   // a lead: somebody comes soon, and the address is not known yet
	TaskNameLead       TaskKind = "name_lead"       // a coordinator or registrar: nobody answers for a trust's newcomers
	TaskSeeReplaced    TaskKind = "see_replaced"    // a lead: somebody replaced what they wrote without having seen it

	TaskSeeRoomReplaced  TaskKind = "see_room_replaced"  // the same of a room or its home
	TaskSeeOfferReplaced TaskKind = "see_offer_replaced" // and of an offer
	TaskSeeBooking       TaskKind = "see_booking"        // either side: the other ended it, or noted other nights
	TaskSeePairing       TaskKind = "see_pairing"        // a volunteer: not needed after all
	TaskAwaitKeeper      TaskKind = "await_keeper"       // a host or registrar: a yes waits for the computer that keeps the calendar
	TaskRenewCheck       TaskKind = "renew_check"        // a host: a safety check runs out
	TaskCorrectStay      TaskKind = "correct_stay"       // a lead: a night counts in two rooms
	TaskImportedTwice    TaskKind = "imported_twice"     // a lead: one room has two guests, or one guest two beds
)

// Task is one thing that needs this person.
type Task struct {
	Kind    TaskKind
	About   ID      // the booking, arrival, room, pairing
	Due     Instant // deadline; zero when there is none
	Title   string  // a sentence: "Amara asks for your room from 7 December to 4 January"
	Detail  string
	Also    string // what else is missing, in a sentence
	Overdue bool
	mending *[]Way // a pointer, so that tasks can be compared
}

// Ways is the acts that mend it, the best first.
func (t *Task) Ways() []Way {
	if t.mending == nil {
		return nil
	}
	return *t.mending
}

// MendedBy sets the acts that mend it.
func (t *Task) MendedBy(ways []Way) {
	t.mending = nil
	if len(ways) > 0 {
		t.mending = &ways
	}
}

// Today is the home page.
type Today struct {
	Tasks       []Task
	TotalTasks  int // Tasks holds at most 50
	ArrivingIn7 int // arrivals of this lead's organisation within seven days
	StayingNow  int // guests in this person's rooms or of this organisation
	FreeTonight int // live rooms with nothing on their calendar tonight
	NightsMonth int // nights slept this month, in the whole system
}
