package rooms

// What each action asks about. Each is written as what it leaves out, so that a new code applies by default.
const (
	// agreedTerms are the listing's rules for new requests. A host who has accepted has already decided on them.
	agreedTerms = Past | Terms | NotLive | OverCap | Untold

	// Accepting is a host's answer. They must not learn of a stop, and the calendar's keeper checks its own nights.
	Accepting = Refuse &^ (agreedTerms | Stopped | HostLeft | Taken | NoGap)
	// Confirming leaves out what accepting has settled. A room that is out of use has its own advice.
	Confirming = (Refuse | Barred) &^ (agreedTerms | HostLeft | Taken | NoGap | Lodgers)
	// MovingIn is for a booking that is confirmed. Anything else that has changed since is a task: see [Rechecking].
	MovingIn = Confirming &^ (Barred | Calendar)
	// Extending adds nights to a booking, if both sides agree.
	Extending = (Refuse | Barred) &^ (agreedTerms | HostLeft)
	// Shortening must be possible with any host.
	Shortening = Extending &^ Clearance
	// Resuming undoes a departure. The guest is still there, approved or not, and the keeper checks the nights.
	Resuming = Extending &^ (Barred | Taken | NoGap | Reopening)
	// Rejoining puts a guest back on a booking, which holds the nights already.
	Rejoining = Resuming &^ Calendar
	// Joining asks the host to take one more guest on nights that they have agreed to.
	Joining = (Refuse | Barred | FamilyTooLarge) &^ (Past | TooShort | TooLong | Calendar)
	// TakingOver changes only the trust.
	TakingOver = (Refuse | Barred) &^ (agreedTerms | Calendar | Lodgers)
	// Renewing sends an expired request again. The lead chose the room, and confirming checks the approval.
	Renewing = NeverSuggest &^ (Barred | TurnedDown | JustDeclined | Mismatch | Requests)

	// Cautioning is what a lead reads before confirming. Approval has its own sentence.
	Cautioning = (NeverSuggest | Warn) &^ (Clearance | TurnedDown | Requests | HostAway | ToRead)
	// Checkable is the part of that which a lead can settle by asking the host or guest.
	Checkable = Mismatch | Questions | Refusals | LongJourney

	// Rechecking is asked of every open booking. Journeys are asked about guest by guest.
	Rechecking = All &^ (agreedTerms&^NotLive | ofChoosing | withOwnTask | ofNeeds | Journey)
	// Waiting is asked of a request instead: could its host still accept it?
	Waiting = Refuse &^ (agreedTerms&^NotLive | Stopped | Calendar&^Taken)
	// ofChoosing only matter while a room is being chosen.
	ofChoosing = TurnedDown | Refusals | Requests | Remarked | SometimesFree | NotLeft
	// withOwnTask cannot be accepted, so each has a task that lasts until it is put right.
	withOwnTask = Stopped | HostLeft | Calendar&^Taken | MaybeSameBed | Traceable
	// ofNeeds are compared need by need, because one code can cover several.
	ofNeeds = FamilyTooLarge | SharedBathroom | HasPets | Questions

	// WarnedOfAtConfirming need no task before then.
	WarnedOfAtConfirming = Clearance | Avoided | Reported | DaysAway
	// AboutMovingIn no longer matter once the guest lives there.
	AboutMovingIn = HostAway | DaysAway | Avoided | Reported
)
