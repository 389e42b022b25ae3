package main

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/rooms/giveaway"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/named"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// wayOut is a command that resolves a task.
type wayOut struct {
	Label string `json:"label"`
	Line  string `json:"line,omitempty"`
}

// do prints a command's cautions, runs it and reports the plans that it broke.
func (e *env) do(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	return e.doWith(s, c, caution.Load(e.ctx, s, c))
}

// doWith is do for a command whose cautions have just been read.
func (e *env) doWith(s *sqlite.Store, c command.Command, cautions caution.List) (command.Receipt, error) {
	if computer.NeedsWarning(c) {
		standing, _ := s.Delivery(e.ctx) // advice must not get in the way of the command
		e.warnOnce(standing.Warning())
	}
	if _, many := c.(command.Batch); many {
		e.warnOnce(cautions.WithNames()...)
	} else {
		e.warnOnce(cautions.Sentences(caution.Read)...)
	}
	r, err := e.doUnasked(s, c)
	if off, failed := s.ClockOff(e.ctx); failed == nil && off.Endangers(c) {
		e.say("%s %s", off.Sentence(), off.Consequence())
	}
	for _, b := range r.Broke {
		e.say("%s", line(b.Sentence))
	}
	return r, err
}

// warnOnce leaves out what it has said before, because a booking repeats the cautions of the command that made it.
func (e *env) warnOnce(warnings ...string) {
	for _, warning := range warnings {
		if !slices.Contains(e.warned, warning) {
			e.warned = append(e.warned, warning)
			e.warn(warning)
		}
	}
}

func waysOut(ways []command.Way) []wayOut {
	var out []wayOut
	for _, w := range ways {
		out = append(out, wayOut{w.Label, wayLine(w)})
	}
	return out
}

// showWays prints the command lines that resolve a task.
func showWays(p *paper, ways []command.Way) {
	for _, w := range ways {
		if l := wayLine(w); l != "" {
			p.f("    %s: %s\n", w.Label, l)
		}
	}
}

// wayLine asks for a leaving date that nobody has given, because the command would assume today.
func wayLine(w command.Way) string {
	left, isDeparture := w.Do.(bookings.MarkLeft)
	if undated, _ := (diary.Stay{Booking: left.Booking}).LeftWay(); isDeparture && w == undated {
		return commandLine(left) + " --on DATE"
	}
	return commandLine(w.Do)
}

// commandLine returns the settlectl line for a command, or "" if there is none. Missing arguments are in capitals, as in the
// help.
func commandLine(c command.Command) string {
	switch c := c.(type) {
	case bookings.RequestBooking:
		return requestLine(c)
	case bookings.BookCurrentStay:
		request := requestLine(bookings.RequestBooking{Room: c.Room, Arrivals: c.Arrivals, Dates: c.Nights, PastWeek: c.Week})
		return request + " --lives-there"
	case payment.CheckAndExport:
		return words("owed --org", c.Org, "--month", c.Month.Time().Format("2006-01"), "--out FILE --as-planned")
	case payment.ViewBooking:
		return words("booking", short(c.Booking))
	case payment.MarkNet:
		return words("owed --org", c.Org, "--month", c.Held[0].First.Time().Format("2006-01"), "--paid DATE --net --host", c.Reference())
	case rentcap.Shortfall:
		return words("cap set --all-areas", flag("from", c.From))
	case bookings.CallHosts:
		return placeLine(c)
	case bookings.ProposeChange:
		return words("book change", short(c.Booking), flag("arrive", c.Dates.From), flag("leave", c.Dates.To), sideWord(c.Side),
			known(c.OwnRoom, "--own-room"))
	case bookings.CorrectBooking:
		return correctionLine(c)
	case bookings.AnswerChange:
		if c.Agree {
			return words("book change", short(c.Booking), "--agree")
		}
		return words("book change", short(c.Booking), "--refuse", known(c.ForHost, "--side host"))
	case bookings.AcceptBooking:
		return words("book accept", short(c.Booking))
	case bookings.ConfirmBooking:
		return words("book confirm", short(c.Booking))
	case bookings.DeclineBooking:
		return words("book decline", short(c.Booking), "--reason "+c.Reason.String())
	case bookings.WithdrawBooking:
		return words("book withdraw", short(c.Booking))
	case bookings.CancelBooking:
		return words("book cancel", short(c.Booking), "--reason "+c.Reason.String(), sideWord(c.Side))
	case bookings.ReleaseBooking:
		return words("book release", short(c.Booking))
	case bookings.MarkArrived:
		return words("book arrived", short(c.Booking), flag("on", c.On))
	case bookings.MarkLeft:
		return words("book left", short(c.Booking), flag("on", c.On))
	case probable.Stayed:
		return words("book stayed", short(c.Booking), flag("arrive", c.Nights.From), flag("leave", c.Nights.To))
	case probable.Never:
		return words("book stayed", short(c.Booking), "--no", known(c.Cancel, "--cancel"))
	case amend.SamePerson:
		return words("arrival", short(c.Arrival), "--same-as", short(c.Other))
	case bookings.AddGuest:
		return words("book add", short(c.Booking), "--arrival", short(c.Arrival), flag("from", c.From))
	case bookings.RemoveGuest:
		return words("book remove", short(c.Booking), "--guest", short(c.Arrival), flag("left", c.On))
	case bookings.RestoreGuest:
		return words("book remove", short(c.Booking), "--guest", short(c.Arrival), "--undo")
	case bookings.UndoDeparture:
		return words("book left", short(c.Booking), "--undo")
	case arrivals.MoveArrival:
		return words("move", short(c.Arrival), "--org", c.Org)
	case bookings.KeepRoom:
		return words("book keep", short(c.Booking))
	case bookings.KeepVolunteer:
		if c.Told {
			return words("pair keep", short(c.Pairing), "--told")
		}
		return words("pair keep", short(c.Pairing))
	case waiting.Replace:
		return words("pair replace", short(c.Pairing))
	case volunteers.StopHelping:
		return words("pair stop", short(c.Pairing))
	case arrivals.Unarrange:
		if !c.Said.IsZero() {
			return words("arranged", short(c.Arrival), arrangedWords[c.Gap], "--undo --only", short(core.SubjectOf(c.Said)))
		}
		return words("arranged", short(c.Arrival), arrangedWords[c.Gap], "--undo")
	case bookings.MoveBooking:
		return words("book move", short(c.Booking), "--to", orWord(c.To, "BOOKING"), flag("on", c.On))
	case volunteers.AskVolunteer:
		if !c.Instead.IsZero() && !c.At.IsZero() {
			return words("pair ask --arrival", short(c.Arrival), "--instead "+short(c.Instead), "--at", instant(c.At))
		}
		if !c.Instead.IsZero() {
			return words("pair ask --arrival", short(c.Arrival), "--instead "+short(c.Instead))
		}
		needsTime := c.Wanted.OneOff() && c.Wanted != core.OfferPickup
		return words("pair ask --arrival", short(c.Arrival), "--offer", orWord(c.Offer, "OFFER"), known(needsTime, "--at TIME"))
	case match.AskInTurn:
		need := c.Requests[0].Need
		if need.Kind == core.OfferPickup || need.At.IsZero() {
			return words("pair ask", short(need.Arrival), "--kind", need.Kind.String())
		}
		return words("pair ask", short(need.Arrival), "--kind", need.Kind.String(), "--at", instant(need.At))
	case match.StopSearch:
		return words("searches --stop", short(c.Arrival), "--kind", c.Kind.String())
	case volunteers.NoteWishToMove:
		return words("pair wants-to-move", short(c.Pairing), "--followed-up")
	case volunteers.MoveOffer:
		return words("offering", []string{"open", "pause", "close"}[c.To], short(c.Offer))
	case volunteers.TakeBackPairing:
		return words("pair take-back", short(c.Pairing), "--reason "+c.Reason.String())
	case arrivals.Arrange:
		if c.Gap != core.GapBed {
			return words("arranged", short(c.Arrival), arrangedWords[c.Gap])
		}
		return words("arranged", short(c.Arrival), arrangedWords[c.Gap], flag("from", c.Nights.From), flag("to", c.Nights.To))
	case arrivals.TickStep:
		if c.Step == "" {
			return words("journey", short(c.Arrival))
		}
		if c.Step == core.StepPack {
			return words("pack", short(c.Arrival), "--out FILE.pdf")
		}
		return words("journey done", short(c.Arrival), c.Step)
	case arrivals.NameTeam:
		return words("team", short(c.Arrival), "--"+c.Role.String(), "PERSON")
	case arrivals.RecordAnswers:
		return words("answers", short(c.Arrival), "--buddy YES_OR_NO --contact HOW")
	case arrivals.PlanNextHome:
		if !c.Home.From.IsZero() {
			return words("journey home", short(c.Arrival), "--state STATE --from DATE")
		}
		return words("journey home", short(c.Arrival), "--state STATE")
	case volunteers.LogContact:
		return words("pair contact", short(c.Pairing), "--how", c.How.String())
	case volunteers.FinishPairing:
		return words("pair", map[core.PairingState]string{
			core.PairingDone: "done", core.PairingNotDone: "not-done", core.PairingEnded: "end",
		}[c.To], short(c.Pairing), flag("on", c.On))
	case guests.ReopenArrival:
		return words("reopen", short(c.Arrival))
	case rooms.HandKeeper:
		return words("keeper", short(c.Room), "--hand-to", c.To.String())
	case volunteers.HandOffer:
		return words("keeper", short(c.Offer), "--hand-to", c.To.String())
	case rooms.TakeKeeper:
		return words("keeper", short(c.Room), "--take-over")
	case volunteers.TakeOffer:
		return words("keeper", short(c.Offer), "--take-over")
	case bookings.MoveRoom:
		if c.To == core.RoomPaused {
			return words("listing pause", short(c.Room))
		}
		if c.To == core.RoomSuspended {
			return words("listing suspend", short(c.Room), "--reason "+c.Reason.String())
		}
	case rooms.RecordMove:
		return words("listing moved", short(c.Room))
	case safety.Approve:
		room := known(!c.Room.IsZero(), "--room "+short(c.Room))
		return words("approve", short(c.People[0]), "--checks", strings.Join(c.Checks.Codes(), ","), room, flag("on", c.On))
	case named.Note:
		return words("arranged", short(c.Guest), c.Kind.String(), "--undo")
	case named.Add:
		return words("arranged", short(c.Guest), c.Kind.String(), "--add")
	case named.Match:
		return words("arranged", short(c.Guest), c.Kind.String(), "--confirm")
	case safety.ConfirmComputers:
		return words("placements confirm-computer", short(c.Person))
	case safety.RemoveComputers:
		return words("placements remove-computers", short(c.Subject))
	case command.Batch:
		var lines []string
		for _, each := range c.Commands {
			lines = append(lines, commandLine(each))
		}
		if !slices.Contains(lines, "") {
			return strings.Join(lines, " && ")
		}
	case safety.Answers:
		return words("feedback", cmp.Or(known(!c.Booking.IsZero(), short(c.Booking)), "BOOKING"), "--from guest --guest", short(c.Guest), "--safe YES_OR_NO --going GOING --again YES_OR_NO")
	case bookings.RecordRightToRent:
		return words("book checked", short(c.Booking), known(c.ByHost, "--by-host"), flag("on", c.On))
	case safety.FollowUpGuest:
		return words("feedback", short(c.Booking), "--followed-up --from guest --guest", short(c.Guest))
	case safety.FollowUpHost:
		return words("feedback", short(c.Booking), "--followed-up")
	case safety.TakeIncident:
		return words("incident take", short(c.Incident))
	case rooms.ChangeRoom:
		return words("listing declare", short(c.Room), "--gas DATE")
	case imports.AddAwaitedVolunteer: // an address from an email must not be pasted into a shell
		if c.Discard {
			return words("member add-volunteer EMAIL --discard")
		}
		return words("member add-volunteer EMAIL")
	case giveaway.Remove:
		return words("listing redact", short(c.Room))
	case imports.AddAwaitedHost:
		return words("listing add-host", short(c.Room))
	case rooms.NameOwner:
		return words("listing owner", short(c.Room), short(c.Person))
	case rooms.GiveAddress:
		if c.Home.IsZero() {
			return words("listing address --room", short(c.Rooms[0]), "--address ADDRESS")
		}
		return words("listing address --home", short(c.Home), "--address ADDRESS")
	case arrivals.CloseArrival:
		return words("close", short(c.Arrival), "--reason "+c.Reason.String())
	case volunteers.AnswerPairing:
		if c.Accept {
			return words("pair accept", short(c.Pairing))
		}
		return words("pair decline", short(c.Pairing))
	case volunteers.StillGo:
		return words("pair still-go", short(c.Pairing))
	case volunteers.AcceptPairing:
		return words("pair accept", short(c.Pairing))
	case bookings.RecordNotices:
		if len(c) == 0 {
			return ""
		}
		var about []string
		for _, told := range c {
			about = append(about, short(told.Key.About))
		}
		about = slices.Compact(about)
		if id, ok := strings.CutPrefix(string(c[0].Key.Kind), waiting.NoticePrefix); ok {
			return words("told", id, "--outing-guests", strings.Join(about, ","))
		}
		if c[0].Key.Kind == notice.TaskGiveNumber {
			return words("told", short(c[0].Key.About), "--guest")
		}
		return words("told", about[0], known(len(about) > 1, "--also "+strings.Join(about[1:], ",")))
	case arrivals.RecordUnanswered:
		return words("told", short(c.Key.About), "--no-answer")
	case arrivals.RecordNoAnswer:
		return words("journey no-answer", short(c.Arrival))
	case arrivals.FollowUpMessage:
		return words("journey followed-up", short(c.Arrival), c.Key)
	case diary.MarkDone:
		return words("note done", short(c.Note))
	case diary.PutOff:
		return words("note put-off", short(c.Note), "--due DATE")
	case diary.HandOver:
		return words("note hand-over", short(c.Note), "--owner MEMBER")
	case accesslog.MarkRead:
		return words("today --read", short(c.ID()))
	case members.NameNode:
		return words("member node", c.Device.String()[:shortDigits])
	case amend.TakeKept:
		return words("member take-over", c.Device.String()[:shortDigits])
	case amend.WriteAgain:
		return words("member write-again", c.Device.String()[:shortDigits])
	case members.ChangeRoles:
		return words("member roles", short(c.Person), "--org", c.Org, "--roles", cmp.Or(c.Roles.String(), `""`))
	case accesslog.Export: // only the task about the recovery file offers one
		return words("backup --recovery-is-safe")
	case members.WithdrawInvitation:
		return words("member withdraw", short(core.SubjectOf(c.Invitation)))
	case members.RevokeDevice:
		if c == (members.RevokeDevice{Device: c.Device}) {
			return words("revoke", c.Device.String()[:shortDigits])
		}
		return words("revoke", c.Device.String()[:shortDigits], "--reason", c.Reason.String(), "--since", cmp.Or(instant(c.Since), "WHEN"))
	case members.InvitePerson:
		if !c.Person.IsZero() {
			return words("invite --for", short(c.Person), "--out FILE")
		}
		return words("invite --org", cmp.Or(c.Org, "TRUST"), "--person NAME --roles", cmp.Or(c.Roles.String(), "ROLES"), "--out FILE")
	}
	return ""
}

func requestLine(c bookings.RequestBooking) string {
	if !c.Booking.IsZero() {
		return words("book send", short(c.Booking))
	}
	if c.Room.IsZero() && c.Instead.IsZero() && c.Note == "" { // with a note, the lead already knows the host
		return words("search rooms", flag("arrive", c.Dates.From), flag("leave", c.Dates.To))
	}
	who := make([]string, 0, len(c.Arrivals))
	for _, id := range c.Arrivals {
		who = append(who, "--arrival "+short(id))
	}
	if !c.Instead.IsZero() {
		who = append(who, "--instead "+short(c.Instead))
	}
	return words("book request --room", orWord(c.Room, "ROOM"), strings.Join(who, " "),
		flag("arrive", c.Dates.From), flag("leave", c.Dates.To), known(c.PastWeek > 0, "--rent "+strconv.Itoa(int(c.PastWeek))))
}

// words joins the non-empty parts into a settlectl line.
func words(parts ...string) string {
	line := "settlectl"
	for _, p := range parts {
		if p != "" {
			line += " " + p
		}
	}
	return line
}

func flag(name string, d core.Date) string {
	if d.IsZero() {
		return ""
	}
	return fmt.Sprintf("--%s %s", name, d)
}

func sideWord(s core.Side) string {
	switch s {
	case core.SideHost:
		return "--side host"
	case core.SideGuest:
		return "--side guest"
	}
	return ""
}

func orWord(id core.ID, word string) string { return cmp.Or(short(id), word) }
