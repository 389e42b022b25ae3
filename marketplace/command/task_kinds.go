package command

import "settle.example/settle/marketplace/core"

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

// Tasks about membership, for registrars and coordinators.
const (
	TaskChooseInvitee core.TaskKind = "choose_invitee" // two computers used one invitation
	TaskRecovered     core.TaskKind = "recovered"      // somebody was made a registrar by the recovery file
	TaskDateRemoval   core.TaskKind = "date_removal"   // a removal left out work that others had

	TaskSecondRegistrar  core.TaskKind = "second_registrar"  // there is only one
	TaskRegistrarRemoved core.TaskKind = "registrar_removed" // a registrar's computer was removed
	TaskDoAgain          core.TaskKind = "do_again"          // a removed computer invited, named or removed somebody, and that is void
	TaskLeftOut          core.TaskKind = "left_out"          // a device's work has no effect
	TaskStillCalls       core.TaskKind = "still_calls"       // a removed device tries to connect
	TaskKeeperGone       core.TaskKind = "keeper_gone"       // a removed computer keeps calendars or offers
	TaskNodeSilent       core.TaskKind = "node_silent"       // a node has not answered for two days
)

// Tasks about a device, for any user.
const (
	TaskClock        core.TaskKind = "clock"         // this computer's clock is off
	TaskWrittenAgain core.TaskKind = "written_again" // this device reissued its work automatically
	TaskWriteAgain   core.TaskKind = "write_again"   // a fork removed work that nobody has reissued
)
