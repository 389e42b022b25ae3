package notice

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/giveaway"
)

// An email is not sealed, so this file uses only what every full computer can read, and an
// [Introduction]. A lead's own email also has their note. Subjects have no typed text.

var (
	twoNames = regexp.MustCompile(`^(\p{Lu}\p{Ll}[\p{L}'’-]*) \S+$`)
	titled   = regexp.MustCompile(`^(Dr|Doctor|Mr|Mrs|Ms|Mx|Miss|Prof|Professor|Rev|Revd|Sister|Sr|Nurse) `)
)

func greeting(name string) string { return strings.TrimSpace("Hello "+GivenName(name)) + "," }

// GivenName returns the whole name unless it is plainly a given name and a family name.
func GivenName(name string) string {
	name = CleanText(name)
	if parts := twoNames.FindStringSubmatch(name); parts != nil && !titled.MatchString(name) {
		name = parts[1]
	}
	return name
}

func reference(id core.ID) string { return id.String()[:10] }

// wording is a subject without its date, and an opening whose first sentence is the email's heading.
type wording struct{ subject, opening string }

const latestDetails = "Here are the latest details. They replace any that we gave you before."

const numberFollows = "We do not email contact details, so the recruitment lead will phone you with the new number."

const nightsTaken = "Some of the nights were already taken, so this request will not go ahead. Other bookings are not affected."

const practiceLine = "This is from a practice system, and is not real."

// practice labels an email from a practice system.
func practice(isPractice bool, subject string, body EmailBody) (labelledSubject string, labelledBody EmailBody) {
	if !isPractice {
		return subject, body
	}
	return "[Practice] " + subject, append(EmailBody{{Small: practiceLine}}, body...)
}

var forHosts = map[core.TaskKind]wording{
	kindLeadNumber:   newLeadNumber,
	kindIntroduction: {"Who is coming to stay", latestDetails},
	kindNumber:       {"Your guest has a new phone number", "Your guest has a new phone number. " + numberFollows},
	kindName: {"We have corrected your guest's name", "We have corrected your guest's name in our records. " +
		"Please check the name on your agreement and on any right to rent check."},

	kindConfirmed: {"Your booking is confirmed", "Your booking is confirmed."},
	kindCancelled: {"Your booking has been cancelled", "This booking has been cancelled. The guest will not be staying with you."},
	kindWithdrawn: {"We no longer need your room", "We have withdrawn this request. You do not need to answer."},
	kindCorrected: {"We have corrected a stay", "We have corrected our record of this stay. If it is wrong, please tell us."},
	kindPayer:     {"Who pays your rent has changed", "We have changed who pays the rent for this booking. If this is a problem, please tell us."},
	kindMoved:     {"Your guest's flight has changed", "Your guest's flight has changed."},
}

var forVolunteers = map[core.TaskKind]wording{
	command.TaskAnswerPairing: {"Can you help a colleague?", "Can you help a colleague?"},

	kindConfirmed: {"Your volunteering is confirmed", "The arrangements are now confirmed. Thank you for volunteering."},
	kindCancelled: {"These arrangements have been cancelled", "These arrangements have been cancelled. " +
		"You do not need to do anything more for them. Thank you for offering to help."},
	kindNumber:       {"Your colleague has a new phone number", "Your colleague has a new phone number. " + numberFollows},
	kindName:         {"We have corrected your colleague's name", "We have corrected the name of the colleague you are helping."},
	kindLeadNumber:   newLeadNumber,
	kindIntroduction: {"Who you will be helping", latestDetails},
	kindWithdrawn:    {"We no longer need your help this time", "We have withdrawn this request. You do not need to answer."},
}

func (n *Notice) wording() wording {
	w := forHosts[n.Key.Kind]
	if n.Room.IsZero() {
		w = forVolunteers[n.Key.Kind]
	}
	if n.Key.Kind == command.TaskAnswerRequest {
		w = wording{"Can you host a guest?", n.couldTheyStay()}
	}
	if n.Key.Kind == command.TaskAnswerChange {
		w = wording{"Can we change your booking?", n.changeQuestion(n.yourGuests())}
	}
	if n.Key.Kind == kindPayer && n.hasFirstPayer() {
		w = firstPayer
	}
	if n.asksForGroup() {
		w = wording{"Can you help a group of colleagues?", "Can you help a group of colleagues? One answer covers the whole group."}
	}
	if n.AsksDriver() && n.isOpenPickup() {
		w.opening = "Could you meet a new colleague at the airport on " + weekday(n.pickupDay()) + "?"
	}
	if n.Key.Kind == kindMoved && !n.flies() {
		w = wording{"Your guest's arrival has changed", "Your guest now arrives at a different time."}
	}
	if n.Key.Kind == kindMoved && n.Moved.IsZero() && n.LacksLanding() {
		w = wording{"Your guest is coming straight to you", "Your guest is now coming straight to you."}
	}
	if n.continues && n.Key.Kind == command.TaskAnswerRequest {
		w = wording{"Can your guest's booking continue?", bookings.TakeOverWords + " Do you agree?"}
	}
	if n.reinstates && n.Key.Kind == command.TaskAnswerRequest {
		w = wording{"Can we restore a booking?", "We recorded by mistake that this booking was not going ahead. " +
			"We would like to restore it for the same guest. Do you agree?"}
	}
	if n.addsGuest && n.Key.Kind == command.TaskAnswerRequest {
		w = wording{"Can another guest share the room?", bookings.JoinWords + " Do you agree?"}
	}
	if n.Key.Kind == kindIntroduction && n.detailsChanged() {
		w.subject = "Some details have changed"
	}
	if n.Ended && n.Key.Kind == kindCancelled {
		w = wording{"Your match has ended", "We have ended this match, so you do not need to do anything more. Thank you for volunteering."}
	}
	if n.Clashed && n.Key.Kind == kindCancelled {
		w = wording{"We could not book your room", "We could not book your room. " + nightsTaken + " Thank you for accepting."}
	}
	if n.ImportUndone && n.Key.Kind == kindCancelled {
		w.opening = "We have cancelled this booking because it was recorded by mistake. " +
			"If you are expecting this guest, or they are staying with you, please contact the recruitment lead."
	}
	if w.opening += n.duties(); n.Room.IsZero() && n.Key.Kind == kindMoved {
		w = n.flightWording()
	}
	if w = n.sharedWording(w); n.Key.Kind == kindLead {
		w = n.leadWording()
	}
	w = cmp.Or(n.endingWords(), w)
	if n.endsMovedPickup() {
		w.opening = "We no longer need this airport pickup. Please do not go, even at the new time that we gave you. Thank you for offering."
	}
	w.opening += n.thanks()
	if n.Key.Reminder {
		return wording{"Reminder: " + w.subject, w.opening + " We have not recorded your answer yet."}
	}
	return w
}

func (a *Agreement) couldTheyStay() string {
	who, where := cmp.Or(a.aJob, "a new colleague"), "with you"
	if a.People > 1 {
		who = plural.Of(a.People, "new colleague")
	}
	if !a.takesLodgers {
		where = "in your room"
	}
	if !a.arrived.IsZero() {
		return fmt.Sprintf("Could %s go on staying %s until %s?", who, where, a.Dates.To.DayAndMonth())
	}
	return fmt.Sprintf("Could %s stay %s for %s?", who, where, plural.Of(a.stay().Rows(payment.ToHost).Nights.Nights(), "night"))
}

// jobsOf lists the guests' jobs, where an email may give them. It also words one of them for a sentence: "a nurse".
func jobsOf(b *core.Booking) (all, one string) {
	ref, err := assets.Builtin()
	if err != nil {
		return "", ""
	}
	var labels []string
	var guest bookings.BookingDetail
	for _, group := range ref.StaffGroups() {
		if slices.Contains(b.Facts.Groups, group.Code) && bookings.GroupInMail(group.Code) {
			labels, guest.Group = append(labels, group.Label), group.Code
		}
	}
	isDepartment := guest.Group == "admin" || guest.Group == "estates"
	if len(b.Facts.People) == 1 && !isDepartment {
		one = guest.MailToHost(command.Me{}, ref, 0).Group
	}
	return strings.Join(labels, ", "), one
}

// isAboutRentDue reports whether the notice concerns the nights that rent is due for, which may not be those booked.
func (n *Notice) isAboutRentDue() bool {
	changesMoney := n.Key.Kind == kindPayer || n.Key.Kind == kindTerms || n.Departure.EndsStay() || !n.change.RentFrom.IsZero()
	return changesMoney && n.counted.Nights() > 0
}

func (n *Notice) corrected() string {
	if n.counted.Nights() <= 0 {
		return "The stay booked from " + n.wholeStay(n.Dates) + " has been removed, so no rent is due."
	}
	return "The stay is now from " + withNights(n.counted) + ", and its total rent is " + n.total.String() + "."
}

// start says when ongoing help begins. It is empty for other help, and for help that is not going ahead.
func (a *Agreement) start(now core.Instant) string {
	switch {
	case a.Arrives.IsZero() || a.Stage != Asked && a.Stage != Confirmed:
		return ""
	case a.Arrives < now.Date():
		return "Straight away. Your colleague’s arrival date was " + a.Arrives.Long()
	}
	return a.Arrives.Long() + ", when your colleague arrives"
}

func withNights(r core.Range) string {
	return fmt.Sprintf("%s (%s)", r, plural.Of(r.Nights(), "night"))
}

// howToAnswer has a deadline that cannot be worked out later, so package reply recognises it by its pattern.
func (n *Notice) howToAnswer(how string, now core.Instant) string {
	when := "by " + n.Due.Time().In(core.London).Format("Monday 2 January, 15:04.")
	if n.Due < now {
		when = "as soon as you can. We may also have asked someone else."
	}
	if how == "" {
		return "Please reply “yes” or “no” " + when
	}
	return how + " Please answer " + when
}

func (c *Chore) roomTitle() string {
	return CleanText(giveaway.ReadableTitle(c.Title, core.RoomFacts{}))
}

func (c *Chore) rightToRent() string {
	return fmt.Sprintf(`Please check your guest's right to rent before they move into "%s" on %s. Ask %s`, c.roomTitle(), c.By.Long(), howToCheck)
}

func (c *Chore) paragraph() string {
	title, by := `"`+c.roomTitle()+`"`, c.By.Long()
	switch c.Key.Kind {
	case command.TaskReconfirm:
		return fmt.Sprintf("Is your room %s still available? Please confirm before %s, or it will be hidden from searches.", title, by)
	case command.TaskRenewCheck:
		return fmt.Sprintf("A safety check for your room %s expires on %s. Please tell us the date of the new check.", title, by)
	case command.TaskRightToRent:
		return c.rightToRent() + " Reference: " + reference(c.Key.About)
	case TaskConfirmOffer:
		return fmt.Sprintf("Are you still available to help with %s? Please confirm before %s.", title, by)
	case TaskTelephone:
		return fmt.Sprintf("You have %s to make. Open the Requests page in Settle.", plural.Of(c.Count, "phone call"))
	}
	return fmt.Sprintf("You have %s to confirm in Settle.", plural.Of(c.Count, "booking"))
}

func (n *Notice) wholeStay(booked core.Range) string {
	return withNights(bookings.BookingRow{Dates: booked, ArrivedOn: n.arrived}.WholeStay())
}
