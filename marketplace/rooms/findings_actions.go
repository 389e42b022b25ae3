package rooms

// What each action asks about. Each is written as what it leaves out, so that a new code applies by default.
const (
	// agreedTerms are the listing's rules for new requests. A host who has accepted has already decided on them.
	agreedTerms = FirstNightPast | TermsFindings | NotLive | OverCap | Untold | Traceable

	// WhenAccepting is a host's answer. They must not learn of a stop, and the calendar's keeper checks its own nights.
	WhenAccepting = LevelRefuse &^ (agreedTerms | Stopped | HostLeft | Taken | NoGap)
	// WhenConfirming leaves out what accepting has settled. A room that is out of use has its own advice.
	WhenConfirming = (LevelRefuse | Barred) &^ (agreedTerms | HostLeft | Taken | NoGap | LodgerFindings)
	// WhenMovingIn is for a booking that is confirmed. Anything else that has changed since is a task: see [WhenRechecking].
	WhenMovingIn = WhenConfirming &^ (Barred | CalendarFindings)
	// WhenExtending adds nights to a booking, if both sides agree.
	WhenExtending = (LevelRefuse | Barred) &^ (agreedTerms | HostLeft)
	// WhenShortening must be possible with any host.
	WhenShortening = WhenExtending &^ ClearanceFindings
	// WhenResuming undoes a departure. The guest is still there, approved or not, and the keeper checks the nights.
	WhenResuming = WhenExtending &^ (Barred | Taken | NoGap | Reopening)
	// WhenRejoining puts a guest back on a booking, which holds the nights already.
	WhenRejoining = WhenResuming &^ CalendarFindings
	// WhenJoining asks the host to take one more guest on nights that they have agreed to.
	WhenJoining = (LevelRefuse | Barred | FamilyTooLarge) &^ (FirstNightPast | TooShort | TooLong | CalendarFindings)
	// WhenTakingOver changes only the trust.
	WhenTakingOver = (LevelRefuse | Barred) &^ (agreedTerms | CalendarFindings | LodgerFindings)
	// WhenRenewing sends an expired request again. The lead chose the room, and confirming checks the approval.
	WhenRenewing = LevelNeverSuggest &^ (Barred | TurnedDown | JustDeclined | MismatchFindings | RequestFindings)

	// WhenCautioning is what a lead reads before confirming. Approval has its own sentence.
	WhenCautioning = (LevelNeverSuggest | LevelWarn) &^ (ClearanceFindings | TurnedDown | RequestFindings | HostAway | FindingsToRead)
	// CheckableFindings is the part of that which a lead can settle by asking the host or guest.
	CheckableFindings = MismatchFindings | QuestionFindings | RefusalFindings | LongJourney

	// WhenRechecking is asked of every open booking. Journeys are asked about guest by guest.
	WhenRechecking = AllFindings &^ (agreedTerms&^NotLive | ofChoosing | withOwnTask | ofNeeds | JourneyFindings)
	// WhenWaiting is asked of a request instead: could its host still accept it?
	WhenWaiting = LevelRefuse &^ (agreedTerms&^NotLive | Stopped | CalendarFindings&^Taken)
	// ofChoosing only matter while a room is being chosen.
	ofChoosing = TurnedDown | RefusalFindings | RequestFindings | Remarked | SometimesFree | NotLeft
	// withOwnTask cannot be accepted, so each has a task that lasts until it is put right.
	withOwnTask = Stopped | HostLeft | CalendarFindings&^Taken | MaybeSameBed
	// ofNeeds are compared need by need, because one code can cover several.
	ofNeeds = FamilyTooLarge | SharedBathroom | HasPets | QuestionFindings

	// WarnedOfAtConfirming need no task before then.
	WarnedOfAtConfirming = ClearanceFindings | Avoided | Reported | DaysAway
	// AboutMovingIn no longer matter once the guest lives there.
	AboutMovingIn = HostAway | DaysAway | Avoided | Reported
)
