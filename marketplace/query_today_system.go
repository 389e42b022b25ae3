package marketplace

// What registrars and coordinators have to see to among those who take part.
const (
	TaskChooseInvitee TaskKind = "choose_invitee" // two computers used one invitation
	TaskRecovered     TaskKind = "recovered"      // somebody was made a registrar by the recovery file
	TaskDateRemoval   TaskKind = "date_removal"   // a removal left out work that others had

	TaskSecondRegistrar  TaskKind = "second_registrar"  // there is only one
	TaskRegistrarRemoved TaskKind = "registrar_removed" // a registrar's computer was removed
	TaskDoAgain          TaskKind = "do_again"          // a removed computer invited, named or removed somebody, and that is void
	TaskLeftOut          TaskKind = "left_out"          // nothing counts of a computer that has worked
	TaskStillCalls       TaskKind = "still_calls"       // a removed computer calls
	TaskKeeperGone       TaskKind = "keeper_gone"       // a removed computer keeps calendars or offers
	TaskNodeSilent       TaskKind = "node_silent"       // a node has not answered for two days
)

// What anybody has to see to about a computer.
const (
	TaskClock        TaskKind = "clock"         // this computer's clock is off
	TaskWrittenAgain TaskKind = "written_again" // this computer wrote its work again by itself
	TaskWriteAgain   TaskKind = "write_again"   // a fork cut work that nobody has written again
)
