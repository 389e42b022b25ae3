package today

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// urgency orders tasks, the most urgent first.
type urgency uint8

const (
	danger       urgency = iota + 1 // not in the table: a safety incident that nobody is dealing with
	safetyMove                      // a guest is with a host who is stopped
	emergency                       // always for today
	atRisk                          // not in the table: an urgent task that may be about someone's safety
	noBedTonight                    // not in the table: someone who lands tonight has no bed, or has lost tonight's bed
	noBedNow                        // not in the table: someone who landed in the last week has no bed
	noBedSoon                       // not in the table: someone who lands within a week has no bed
	noBedLong                       // not in the table: someone landed earlier, and may be housed outside Settle
	tonight                         // not in the table: anything else about someone who lands tonight, or that its finder calls urgent
	complaint                       // not in the table: an unhappy answer, or an email that nobody has dealt with
	laterMove                       // not in the table: a stopped room that is not needed for a week or more
	noHome                          // not in the table: a stay has ended with no next home
	dueToday                        // not in the table: a setback or deadline whose time has come
	warning                         // about security, lost work or an unread message; always for today
	setback                         // needs a new plan, however far off
	deadline
	followUp
	routine
	hiddenRoom
	tidying
	news
	upkeep // backups, which come after anything about a person
	advice
	unlisted
)

// Topic is what a task is about. The window chooses the icon and the page from it.
type Topic string

// The topics.
const (
	TopicAccess    Topic = "access"
	TopicApprovals Topic = "approvals"
	TopicAreas     Topic = "areas"
	TopicBackups   Topic = "backups"
	TopicArrival   Topic = "arrival"
	TopicBed       Topic = "bed"
	TopicBooking   Topic = "booking"
	TopicCalls     Topic = "calls"
	TopicRents     Topic = "rents"
	TopicCap       Topic = "cap"
	TopicCohort    Topic = "cohort"
	TopicComputer  Topic = "computer"
	TopicContact   Topic = "contact"
	TopicHelp      Topic = "help"
	TopicIncident  Topic = "incident"
	TopicListing   Topic = "listing"
	TopicMyRooms   Topic = "my_rooms"
	TopicOffer     Topic = "offer"
	TopicPayments  Topic = "payments"
	TopicPeople    Topic = "people"
	TopicPledge    Topic = "pledge"
	TopicReminders Topic = "reminders"
	TopicRoom      Topic = "room"
	TopicSearches  Topic = "searches"
	TopicSharing   Topic = "sharing"
	TopicStops     Topic = "stops"
	TopicWaiting   Topic = "waiting"
)

// Kind is what all tasks of one kind have in common.
type Kind struct {
	Topic  Topic
	Button string // opens a task that offers no command

	Confidential bool // its words may say who a concern is about

	urgency    urgency
	one, many  string // follow the number in a headline
	listButton string
}

// KindOf looks up a kind of task.
func KindOf(name core.TaskKind) Kind { return kinds[name] }

// Kinds returns the kinds that [Query] can list, in alphabetical order.
func Kinds() []core.TaskKind {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(kinds)), func(k core.TaskKind) bool { return kinds[k].urgency == unlisted })
}

// Headline sums up n tasks: "22 people need a bed".
func (k Kind) Headline(n int) string {
	return plural.Count(n, cmp.Or(k.one, "task"), cmp.Or(k.many, "tasks"))
}

func kind(u urgency, topic Topic, button, one, many string) Kind {
	return Kind{Topic: topic, Button: button, Confidential: topic == TopicIncident, urgency: u, one: one, many: many}
}

func (k Kind) listedBy(button string) Kind {
	k.listButton = button
	return k
}

func (k Kind) inConfidence() Kind {
	k.Confidential = true
	return k
}

// taskLanding is someone who lands today and has no urgent task.
const taskLanding core.TaskKind = "arrives_today"

// kinds has a row for every kind of task. A test checks it against the constants.
var kinds = map[core.TaskKind]Kind{
	taskIncident: kind(setback, TopicIncident, "View incident",
		"incident needs your attention", "incidents need your attention"),
	taskMoveGuest: kind(safetyMove, TopicBooking, "View booking",
		"guest needs another room", "guests need another room"),
	taskReplaceVolunteer: kind(emergency, TopicArrival, "View arrival",
		"person needs another volunteer", "people need another volunteer"),
	taskReplaceContact: kind(emergency, TopicArrival, "View arrival",
		"person needs another contact", "people need another contact"),
	TaskHostEmail: kind(warning, TopicBooking, "View booking",
		"email about a booking needs following up", "emails about bookings need following up"),
	TaskVolunteerEmail: kind(warning, TopicHelp, "View details",
		"email about a match needs following up", "emails about matches need following up"),
	TaskGuestReminder: kind(warning, TopicArrival, "View arrival",
		"reminder about a guest is due", "reminders about guests are due"),
	TaskMemberReminder: kind(warning, TopicPeople, "View person",
		"reminder about a member is due", "reminders about members are due"),
	TaskGeneralReminder: kind(warning, TopicReminders, "View all",
		"general reminder is due", "general reminders are due"),
	taskCoverTrust: kind(warning, TopicPeople, "View people",
		"trust needs another recruitment lead", "trusts need another recruitment lead"),
	taskNoOversight: kind(warning, TopicStops, "View stopped placements",
		"stop needs another coordinator", "stops need another coordinator"),
	taskConfirmComputer: kind(warning, TopicAccess, "View access log",
		"new computer needs to be confirmed", "new computers need to be confirmed"),
	TaskPassOnStop: kind(warning, TopicSharing, "Go to Sharing",
		"stop may not have reached every lead", "stops may not have reached every lead"),
	TaskPassOnCancellation: kind(warning, TopicSharing, "Go to Sharing",
		"of your changes may not have reached the lead", "of your changes may not have reached the lead"),
	taskUpgrade: kind(warning, TopicSharing, "Go to Sharing",
		"warning is about upgrading Settle", "warnings are about upgrading Settle"),
	taskNoNews: kind(warning, TopicSharing, "Go to Sharing",
		"computer may be out of date", "computers may be out of date"),
	taskBehind: kind(warning, TopicSharing, "Go to Sharing",
		"computer is missing changes", "computers are missing changes"),
	taskUnreceived: kind(warning, TopicSharing, "Go to Sharing",
		"computer may not be sending its changes", "computers may not be sending their changes"),
	taskFolderProblem: kind(warning, TopicSharing, "Go to Sharing",
		"shared folder needs checking", "shared folders need checking"),
	taskChooseFolder: kind(warning, TopicSharing, "Go to Sharing",
		"shared folder needs to be chosen", "shared folders need to be chosen"),
	taskSendFile: kind(warning, TopicSharing, "Go to Sharing",
		"transfer file needs to be sent", "transfer files need to be sent"),
	taskCheckMove: kind(warning, TopicArrival, "View arrival",
		"move needs checking", "moves need checking"),
	taskAwaitStops: kind(warning, TopicSharing, "Go to Sharing",
		"computer is waiting for information", "computers are waiting for information"),
	taskAwaitAccess: kind(warning, TopicSharing, "Go to Sharing",
		"computer is waiting for access to earlier records", "computers are waiting for access to earlier records"),
	taskAwaitDetails: kind(followUp, TopicSharing, "Go to Sharing",
		"computer is waiting for your guests’ details", "computers are waiting for your guests’ details"),
	taskColleagueLeft: kind(followUp, TopicPeople, "View people",
		"colleague has left", "colleagues have left"),
	TaskUnhappyGuest: kind(warning, TopicArrival, "View arrival",
		"guest is unhappy with their stay", "guests are unhappy with their stays").inConfidence(),
	TaskUnhappyHost: kind(warning, TopicBooking, "View booking",
		"host is unhappy with hosting", "hosts are unhappy with hosting"),
	taskReportCorrected: kind(news, TopicIncident, "View report",
		"report has been corrected", "reports have been corrected"),
	taskReviewStop: kind(followUp, TopicStops, "View stopped placements",
		"stop on placements needs reviewing", "stops on placements need reviewing"),
	taskSeeOfferedRoom: kind(followUp, TopicApprovals, "View approvals",
		"room has been offered by a colleague", "rooms have been offered by colleagues").listedBy("View approvals"),
	taskGiveaway: kind(setback, TopicMyRooms, "View room",
		"listing may show private details", "listings may show private details"),
	taskAgreeRent: kind(followUp, TopicMyRooms, "View room",
		"offered room is waiting for an agreed rent", "offered rooms are waiting for an agreed rent"),
	taskClaimToAnswer: kind(deadline, TopicBooking, "View request",
		"request is waiting for you to confirm your room", "requests are waiting for you to confirm your room"),
	taskFinishOffer: kind(followUp, TopicListing, "View checklist",
		"offer of a room is not finished", "offers of rooms are not finished"),
	taskRenewApproval: kind(routine, TopicApprovals, "View approvals",
		"approval needs renewing", "approvals need renewing").listedBy("View approvals"),
	taskApprove: kind(routine, TopicApprovals, "View approvals",
		"person is waiting for approval", "people are waiting for approval").listedBy("View approvals"),

	taskExpectedTwice: kind(setback, TopicArrival, "View arrival",
		"person may have 2 records", "people may have 2 records"),
	taskMovedIn: kind(setback, TopicArrival, "View arrival",
		"person has moved to your trust", "people have moved to your trust"),
	taskMoveWaiting: kind(followUp, TopicArrival, "View arrival",
		"person is moving to another trust", "people are moving to another trust"),

	taskComputerAdded: kind(warning, TopicAccess, "View access log",
		"computer was added or invited in your name", "computers were added or invited in your name"),
	taskSelfAppointed: kind(warning, TopicAccess, "View access log",
		"person changed their own roles", "people changed their own roles"),
	taskGuardianChanged: kind(warning, TopicAccess, "View access log",
		"other computer changed your guardian settings", "other computers changed your guardian settings"),
	taskTeamChosen: kind(warning, TopicAccess, "View access log",
		"person changed who supports your arrivals", "people changed who supports your arrivals"),
	taskContactChanged: kind(warning, TopicContact, "Your contact details",
		"person changed your contact details", "people changed your contact details"),
	taskRolesChanged: kind(followUp, TopicAccess, "View access log",
		"person changed your roles", "people changed your roles"),
	taskAccessGiven: kind(news, TopicAccess, "View access log",
		"person gave colleagues access", "people gave colleagues access"),

	command.TaskConflict: kind(emergency, TopicBooking, "Fix booking",
		"room is double-booked", "rooms are double-booked"),
	command.TaskImportedTwice: kind(emergency, TopicBooking, "View booking",
		"booking clashes with another booking after an import", "bookings clash with other bookings after an import"),

	taskBookingUndone: kind(emergency, TopicBooking, "View booking",
		"booking was changed by a computer problem", "bookings were changed by a computer problem"),
	taskBookingMissing: kind(emergency, TopicSharing, "Go to Sharing",
		"booking is missing after a computer problem", "bookings are missing after a computer problem"),
	taskBookingHeldUp: kind(warning, TopicBooking, "View booking",
		"booking is delayed by a computer problem", "bookings are delayed by a computer problem"),
	taskChangesAhead: kind(warning, TopicPeople, "View people",
		"computer has changes with a future date", "computers have changes with a future date"),
	taskBackUp: kind(upkeep, TopicBackups, "Go to backups",
		"computer has work that is not backed up", "computers have work that is not backed up"),
	taskCheckBackups: kind(upkeep, TopicBackups, "Go to backups",
		"computer needs its backups checked", "computers need their backups checked"),
	taskMoveRecovery: kind(warning, TopicBackups, "Go to recovery file",
		"task is about the recovery file", "tasks are about the recovery file"),
	taskRemoveOld: kind(warning, TopicPeople, "View people",
		"old computer still has access", "old computers still have access"),
	taskStalled: kind(warning, TopicComputer, "View this computer",
		"computer could not finish its automatic work", "computers could not finish their automatic work"),
	command.TaskClock: kind(warning, TopicSharing, "Go to Sharing",
		"computer has the wrong time", "computers have the wrong time"),
	command.TaskWrittenAgain: kind(warning, TopicSharing, "Go to Sharing",
		"computer has had its changes restored", "computers have had their changes restored"),
	TaskRejoined: kind(warning, TopicSharing, "Go to Sharing",
		"computer needs your registrar’s help", "computers need your registrar’s help"),
	taskWorkMissing: kind(warning, TopicSharing, "Go to Sharing",
		"computer may be missing some of your changes", "computers may be missing some of your changes"),
	command.TaskWriteAgain: kind(warning, TopicSharing, "Go to Sharing",
		"computer has missing changes", "computers have missing changes"),
	command.TaskNodeSilent: kind(warning, TopicSharing, "Go to Sharing",
		"always-on computer is not responding", "always-on computers are not responding"),
	command.TaskChooseInvitee: kind(warning, TopicPeople, "Choose computer",
		"invitation was used twice", "invitations were used twice"),
	command.TaskRecovered: kind(warning, TopicPeople, "View people",
		"registrar was added using the recovery file", "registrars were added using the recovery file"),
	command.TaskRegistrarRemoved: kind(warning, TopicPeople, "View people",
		"registrar’s computer was removed", "registrars’ computers were removed"),
	command.TaskStillCalls: kind(warning, TopicPeople, "View people",
		"removed computer is trying to connect", "removed computers are trying to connect"),
	command.TaskKeeperGone: kind(warning, TopicPeople, "View people",
		"removed computer still manages room calendars or offers of help", "removed computers still manage room calendars or offers of help"),
	command.TaskDoAgain: kind(warning, TopicPeople, "View people",
		"change to someone’s access did not take effect", "changes to people’s access did not take effect"),

	command.TaskDateRemoval: kind(setback, TopicPeople, "View people",
		"removed computer has changes that have not been applied", "removed computers have changes that have not been applied"),
	command.TaskLeftOut: kind(setback, TopicPeople, "View people",
		"computer needs a new invitation", "computers need a new invitation"),
	bookings.TaskSeeCall: kind(setback, TopicBed, "View arrival",
		"room search needs your attention", "room searches need your attention").listedBy("Find beds"),
	bookings.TaskConfirmCalls: kind(setback, TopicCohort, "View requests",
		"cohort has bookings ready to confirm", "cohorts have bookings ready to confirm"),

	taskGuestDue: kind(deadline, TopicBooking, "View booking",
		"stay starts today or tomorrow", "stays start today or tomorrow"),
	taskHelpDue: kind(deadline, TopicHelp, "View details",
		"volunteering commitment is today or tomorrow", "volunteering commitments are today or tomorrow"),
	taskGuestChanged: kind(news, TopicBooking, "View booking",
		"guest’s plans have changed", "guests’ plans have changed"),
	taskHelpChanged: kind(news, TopicHelp, "View details",
		"volunteering commitment has changed", "volunteering commitments have changed"),
	taskReadMessage: kind(warning, TopicBooking, "View booking",
		"booking has new messages", "bookings have new messages"),

	taskNameNode: kind(warning, TopicPeople, "View people",
		"trust needs an always-on computer", "trusts need an always-on computer"),
	taskCheckPlan: kind(setback, TopicArrival, "View arrival",
		"person’s arrangements need checking", "people’s arrangements need checking"),
	taskAgreeLeaving: kind(setback, TopicBooking, "View booking",
		"stay needs a leaving date", "stays need a leaving date"),
	taskDisputed: kind(setback, TopicBooking, "View booking",
		"stay has nights to check", "stays have nights to check"),
	taskOvertaken: kind(setback, TopicBooking, "View booking",
		"room request is for nights that are taken", "room requests are for nights that are taken"),
	taskExpired: kind(setback, TopicBooking, "View booking",
		"room request has expired", "room requests have expired"),
	taskHelpExpired: kind(setback, TopicHelp, "View details",
		"request for help has expired", "requests for help have expired"),
	taskTelephone: kind(deadline, TopicCalls, "View requests",
		"phone call to make", "phone calls to make").listedBy("View requests"),
	command.TaskAnswerRequest: kind(deadline, TopicBooking, "Answer request",
		"room request needs an answer", "room requests need an answer").listedBy("View requests"),
	command.TaskConfirmBooking: kind(deadline, TopicBooking, "Confirm booking",
		"booking needs confirming", "bookings need confirming").listedBy("View bookings"),
	command.TaskAnswerChange: kind(deadline, TopicBooking, "View change",
		"booking change needs an answer", "booking changes need an answer"),
	command.TaskAnswerPairing: kind(deadline, TopicHelp, "Answer request",
		"request for help needs an answer", "requests for help need an answer").listedBy("View requests"),
	command.TaskPlaceArrival: kind(deadline, TopicBed, "View arrival",
		"person needs a bed", "people need a bed").listedBy("Find beds"),
	command.TaskMeetArrival: kind(deadline, TopicArrival, "View arrival",
		"person needs an airport pickup", "people need an airport pickup").listedBy("Arrange pickups"),
	taskFindVolunteer: kind(deadline, TopicSearches, "View requests",
		"volunteer search needs your attention", "volunteer searches need your attention"),
	taskArrivalAsks: kind(deadline, TopicArrival, "View arrival",
		"email from an arrival needs following up", "emails from arrivals need following up"),
	taskArrivalSays: kind(news, TopicArrival, "View arrival",
		"email from an arrival has good news", "emails from arrivals have good news"),
	taskWantsToMove: kind(setback, TopicArrival, "View arrival",
		"person wants to move to another room", "people want to move to another room"),
	taskAwayForHelp: kind(deadline, TopicHelp, "View details",
		"volunteering commitment is on a day when you are away", "volunteering commitments are on days when you are away"),
	taskGivePhone: kind(followUp, TopicHelp, "Add phone number",
		"airport pickup needs your phone number", "airport pickups need your phone number"),
	taskTwoVolunteers: kind(followUp, TopicSearches, "View requests",
		"person has 2 volunteers but only needs 1", "people have 2 volunteers but only need 1"),
	taskOverLimit: kind(followUp, TopicHelp, "View details",
		"volunteer is supporting more people than their limit allows", "volunteers are supporting more people than their limits allow"),
	taskHelpClashes: kind(deadline, TopicHelp, "View details",
		"volunteering commitment clashes with another", "volunteering commitments clash"),
	taskCancelHelp: kind(followUp, TopicArrival, "View arrival",
		"volunteer needs to know that plans have changed", "volunteers need to know that plans have changed"),
	taskConfirmOffer: kind(routine, TopicOffer, "View offer",
		"offer of help needs confirming", "offers of help need confirming"),
	taskInvitationsEnd: kind(news, TopicPeople, "View people",
		"reminder about unused invitations", "reminders about unused invitations"),
	taskReviewRents: kind(news, TopicCap, "View rent cap",
		"rent cap needs its yearly check", "rent caps need their yearly check"),
	TaskNewerRents: kind(news, TopicRents, "Preview the new cap",
		"rent cap can use newer average rents", "rent caps can use newer average rents"),
	taskReviewLaw: kind(news, TopicComputer, "View this computer",
		"update is due", "updates are due"),
	taskSeeReplacement: kind(news, TopicSearches, "View requests",
		"volunteer is being replaced", "volunteers are being replaced"),
	command.TaskTwoBeds: kind(deadline, TopicBed, "View arrival",
		"person is moving or has 2 rooms booked", "people are moving or have 2 rooms booked"),
	command.TaskTypeAddress: kind(deadline, TopicMyRooms, "View my rooms",
		"home address needs to be entered again", "home addresses need to be entered again"),
	taskEnterAddress: kind(deadline, TopicRoom, "View room",
		"booked room has no address", "booked rooms have no address"),
	taskDateSafety: kind(followUp, TopicRoom, "View room",
		"booked room has no safety check dates", "booked rooms have no safety check dates"),
	taskAddVolunteer: kind(followUp, TopicPeople, "View people",
		"volunteer is waiting to be added", "volunteers are waiting to be added"),
	taskAddHost: kind(followUp, TopicRoom, "View room",
		"host is waiting to be added", "hosts are waiting to be added"),
	taskWrongClaim: kind(warning, TopicRoom, "View room",
		"room may have been claimed by the wrong person", "rooms may have been claimed by the wrong people"),
	taskOwnAnswer: kind(deadline, TopicBooking, "View booking",
		"booking is waiting for your own answer", "bookings are waiting for your own answer"),
	command.TaskAwaitAddress: kind(deadline, TopicBooking, "View booking",
		"guest is waiting for an address", "guests are waiting for an address"),
	taskSendUpdate: kind(setback, TopicArrival, "View arrival",
		"guest has not been told of a change to their stay", "guests have not been told of a change to their stay"),
	taskGiveNumber: kind(setback, TopicArrival, "View arrival",
		"new phone number needs passing on", "new phone numbers need passing on"),
	waiting.TaskTellOuting: kind(deadline, TopicArrival, "View arrival",
		"person needs to be told about an outing", "people need to be told about an outing"),
	taskNoNextHome: kind(deadline, TopicArrival, "View arrival",
		"person has no next home recorded", "people have no next home recorded"),
	taskMaybeSameBed: kind(setback, TopicBooking, "View booking",
		"booking may be for another guest’s bed", "bookings may be for another guest’s bed"),
	command.TaskRightToRent: kind(deadline, TopicBooking, "View booking",
		"right to rent check is due", "right to rent checks are due"),
	TaskBeforeSettle: kind(deadline, TopicArrival, "Confirm what was done",
		"task is about guests who came before Settle", "tasks are about guests who came before Settle"),
	command.TaskAwaitKeeper: kind(deadline, TopicBooking, "View booking",
		"booking is waiting for another computer to connect", "bookings are waiting for another computer to connect"),
	taskMatchWaits: kind(deadline, TopicHelp, "View details",
		"match is waiting for another computer to connect", "matches are waiting for another computer to connect"),
	taskNotFreed: kind(deadline, TopicBooking, "View booking",
		"empty room is waiting for another computer to connect", "empty rooms are waiting for another computer to connect"),
	taskNotChanged: kind(setback, TopicBooking, "View booking",
		"booking could not be changed", "bookings could not be changed"),

	command.TaskNameLead: kind(followUp, TopicPeople, "View people",
		"organisation has no recruitment lead", "organisations have no recruitment lead"),
	command.TaskGiveBack: kind(followUp, TopicBed, "View arrival",
		"room or pickup is no longer needed", "rooms or pickups are no longer needed"),
	command.TaskReleaseNights: kind(followUp, TopicBooking, "View booking",
		"booking was not confirmed in time", "bookings were not confirmed in time"),
	command.TaskMarkArrived: kind(followUp, TopicBooking, "Record arrival",
		"booking has no arrival recorded", "bookings have no arrival recorded"),
	command.TaskMarkLeft: kind(followUp, TopicBooking, "Record departure",
		"booking has no departure recorded", "bookings have no departure recorded"),
	taskOwnGuest: kind(setback, TopicBooking, "View booking",
		"booking was confirmed by its own host", "bookings were confirmed by their own hosts").inConfidence(),
	taskHostInTeam: kind(setback, TopicArrival, "View arrival",
		"guest needs a contact who is not their host", "guests need a contact who is not their host"),
	taskRentNotSent: kind(followUp, TopicPayments, "View rent owed",
		"trust has rent to send to finance", "trusts have rent to send to finance"),
	taskRentNotPaid: kind(followUp, TopicPayments, "View rent owed",
		"trust has rent to mark as paid", "trusts have rent to mark as paid"),
	taskHostNotPaid: kind(followUp, TopicPayments, "View rent owed",
		"payment to a host has been missed", "payments to hosts have been missed"),
	taskRentToRecover: kind(followUp, TopicPayments, "View rent owed",
		"overpayment may need to be recovered", "overpayments may need to be recovered"),
	taskRentNoPayer: kind(followUp, TopicPayments, "View rent owed",
		"trust has stays with no payer", "trusts have stays with no payer"),
	taskRentSentTwice: kind(followUp, TopicPayments, "View rent owed",
		"trust has exported the same rent twice", "trusts have exported the same rent twice"),
	taskRentChanged: kind(followUp, TopicPayments, "View rent owed",
		"exported list of rent owed has changed", "exported lists of rent owed have changed"),
	command.TaskCorrectStay: kind(followUp, TopicArrival, "View arrival",
		"person is recorded as staying in 2 rooms", "people are recorded as staying in 2 rooms"),
	command.TaskFinishPairing: kind(followUp, TopicHelp, "Record outcome",
		"volunteering commitment has no outcome recorded", "volunteering commitments have no outcome recorded"),
	command.TaskRenewCheck: kind(followUp, TopicRoom, "View room",
		"room needs a new safety check", "rooms need a new safety check"),
	arrivals.TaskNoContact: kind(followUp, TopicArrival, "View arrival",
		"person has not been in touch recently", "people have not been in touch recently"),
	taskWaitingForHelp: kind(followUp, TopicWaiting, "View list",
		"reminder about people who are waiting for help", "reminders about people who are waiting for help"),
	taskHaveTheyMet: kind(followUp, TopicHelp, "View details",
		"volunteer has no contact recorded", "volunteers have no contact recorded"),
	arrivals.TaskKeepInTouch: kind(followUp, TopicHelp, "View details",
		"person is due to hear from you", "people are due to hear from you"),

	arrivals.TaskJourneySteps: kind(routine, TopicArrival, "View arrival",
		"person has steps due", "people have steps due"),
	taskKeepPledge: kind(routine, TopicPledge, "View pledge",
		"pledge is overdue", "pledges are overdue"),
	command.TaskReconfirm: kind(routine, TopicMyRooms, "View room",
		"room needs to be confirmed as available", "rooms need to be confirmed as available"),
	command.TaskReprice: kind(hiddenRoom, TopicListing, "Change rent",
		"room is over the rent cap", "rooms are over the rent cap"),
	taskAddAreas: kind(hiddenRoom, TopicCap, "View rent cap",
		"rent cap does not cover every rental area", "rent caps do not cover every rental area"),
	taskCheckAreas: kind(hiddenRoom, TopicAreas, "Review rooms",
		"rental area needs checking", "rental areas need checking"),
	taskCheckArea: kind(tidying, TopicListing, "Edit listing",
		"of your rooms may be in the wrong rental area", "of your rooms may be in the wrong rental area"),
	command.TaskCompleteRoom: kind(tidying, TopicListing, "Complete listing",
		"room listing is incomplete", "room listings are incomplete"),

	command.TaskSeeReplaced: kind(news, TopicArrival, "View arrival",
		"change to an arrival’s details was overwritten", "changes to arrivals’ details were overwritten"),
	command.TaskSeeRoomReplaced: kind(news, TopicListing, "View listing",
		"change to a room was overwritten", "changes to rooms were overwritten"),
	command.TaskSeeOfferReplaced: kind(news, TopicOffer, "View offer",
		"change to an offer was overwritten", "changes to offers were overwritten"),
	taskSeeRoom: kind(news, TopicRoom, "View room",
		"room has been made unavailable", "rooms have been made unavailable"),
	command.TaskSeeBooking: kind(news, TopicBooking, "View booking",
		"booking has been updated", "bookings have been updated"),
	command.TaskSeePairing: kind(news, TopicHelp, "View details",
		"request for help was cancelled", "requests for help were cancelled"),
	command.TaskSecondRegistrar: kind(advice, TopicPeople, "View people",
		"more registrar is needed", "more registrars are needed"),

	// These have their own places in an Agenda, outside the list of tasks.
	arrivals.TaskSeeGaps:   {urgency: unlisted, Topic: TopicArrival, Button: "View arrivals"},
	arrivals.TaskLateSteps: {urgency: unlisted, Topic: TopicArrival, Button: "View arrivals"},
	taskLanding:            {urgency: unlisted, Topic: TopicArrival, Button: "View arrival"},
	StepRecovery:           {urgency: unlisted, Topic: TopicBackups, Button: "Print or move recovery file"},
	StepCap:                {urgency: unlisted, Topic: TopicCap, Button: "View rent cap"},
	StepInvite:             {urgency: unlisted, Topic: TopicPeople, Button: "Invite a colleague"},
	StepRooms:              {urgency: unlisted, Topic: TopicMyRooms, Button: "Import rooms"},
	StepBook:               {urgency: unlisted, Topic: TopicCohort, Button: "Find beds"},
	StepArrivals:           {urgency: unlisted, Topic: TopicArrival, Button: "Import arrivals"},
	StepListRoom:           {urgency: unlisted, Topic: TopicListing, Button: "Offer a room"},
	StepClaim:              {urgency: unlisted, Topic: TopicMyRooms, Button: "View room"},
	StepOffer:              {urgency: unlisted, Topic: TopicHelp, Button: "Offer help"},
	StepScheme:             {urgency: unlisted, Topic: TopicCap, Button: "Enter scheme details"},
	StepStays:              {urgency: unlisted, Topic: TopicMyRooms, Button: "Import tracker"},
	StepBackup:             {urgency: unlisted, Topic: TopicBackups, Button: "Go to backups"},
	StepFolder:             {urgency: unlisted, Topic: TopicComputer, Button: "Use a shared folder"},
	StepAlwaysOn:           {urgency: unlisted, Topic: TopicComputer, Button: "View the steps"},
	StepGuardian:           {urgency: unlisted, Topic: TopicPeople, Button: "Enter details"},
}
