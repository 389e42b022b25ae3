package cli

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

// WayOut is a command that resolves a task.
type WayOut struct {
	Label string `json:"label"`
	Line  string `json:"line,omitempty"`
}

// Do prints a command's cautions, runs it and reports the plans that it broke.
func (e *Env) Do(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	return e.DoWith(s, c, caution.Load(e.Ctx, s, c))
}

// DoWith is [Env.Do] for a command whose cautions have just been read.
func (e *Env) DoWith(s *sqlite.Store, c command.Command, cautions caution.List) (command.Receipt, error) {
	if computer.NeedsWarning(c) {
		standing, _ := s.Delivery(e.Ctx) // advice must not get in the way of the command
		e.WarnOnce(standing.Warning())
	}
	if _, many := c.(command.Batch); many {
		e.WarnOnce(cautions.WithNames()...)
	} else {
		e.WarnOnce(cautions.Sentences(caution.Read)...)
	}
	r, err := e.DoUnasked(s, c)
	if off, failed := s.ClockOff(e.Ctx); failed == nil && off.Endangers(c) {
		e.Say("%s %s", off.Sentence(), off.Consequence())
	}
	for _, b := range r.Broke {
		e.Say("%s", Line(b.Sentence))
	}
	return r, err
}

// WarnOnce leaves out what it has said before, because a booking repeats the cautions of the command that made it.
func (e *Env) WarnOnce(warnings ...string) {
	for _, warning := range warnings {
		if !slices.Contains(e.Warned, warning) {
			e.Warned = append(e.Warned, warning)
			e.Warn(warning)
		}
	}
}

func WaysOut(ways []command.Way) []WayOut {
	var out []WayOut
	for _, w := range ways {
		out = append(out, WayOut{w.Label, WayLine(w)})
	}
	return out
}

// ShowWays prints the command lines that resolve a task.
func ShowWays(p *Paper, ways []command.Way) {
	for _, w := range ways {
		if l := WayLine(w); l != "" {
			p.F("    %s: %s\n", w.Label, l)
		}
	}
}

// WayLine asks for a leaving date that nobody has given, because the command would assume today.
func WayLine(w command.Way) string {
	left, isDeparture := w.Do.(bookings.MarkLeft)
	if undated, _ := (diary.Stay{Booking: left.Booking}).LeftWay(); isDeparture && w == undated {
		return CommandLine(left) + " --on DATE"
	}
	return CommandLine(w.Do)
}

// CommandLine returns the settlectl line for a command, or "" if there is none. Missing arguments are in capitals, as in the
// help.
func CommandLine(c command.Command) string {
	switch c := c.(type) {
	case bookings.RequestBooking:
		return requestLine(c)
	case bookings.BookCurrentStay:
		request := requestLine(bookings.RequestBooking{Room: c.Room, Arrivals: c.Arrivals, Dates: c.Nights, PastWeek: c.Week})
		return request + " --lives-there"
	case payment.CheckAndExport:
		return Words("owed --org", c.Org, "--month", c.Month.Time().Format("2006-01"), "--out FILE --as-planned")
	case payment.ViewBooking:
		return Words("booking", Short(c.Booking))
	case payment.MarkNet:
		return Words("owed --org", c.Org, "--month", c.Held[0].First.Time().Format("2006-01"), "--paid DATE --net --host", c.Reference())
	case rentcap.Shortfall:
		return Words("cap set --all-areas", flag("from", c.From))
	case bookings.CallHosts:
		return placeLine(c)
	case bookings.ProposeChange:
		return Words("book change", Short(c.Booking), flag("arrive", c.Dates.From), flag("leave", c.Dates.To), sideWord(c.Side),
			Known(c.OwnRoom, "--own-room"))
	case bookings.CorrectBooking:
		return correctionLine(c)
	case bookings.AnswerChange:
		if c.Agree {
			return Words("book change", Short(c.Booking), "--agree")
		}
		return Words("book change", Short(c.Booking), "--refuse", Known(c.ForHost, "--side host"))
	case bookings.AcceptBooking:
		return Words("book accept", Short(c.Booking))
	case bookings.ConfirmBooking:
		return Words("book confirm", Short(c.Booking))
	case bookings.DeclineBooking:
		return Words("book decline", Short(c.Booking), "--reason "+c.Reason.String())
	case bookings.WithdrawBooking:
		return Words("book withdraw", Short(c.Booking))
	case bookings.CancelBooking:
		return Words("book cancel", Short(c.Booking), "--reason "+c.Reason.String(), sideWord(c.Side))
	case bookings.ReleaseBooking:
		return Words("book release", Short(c.Booking))
	case bookings.MarkArrived:
		return Words("book arrived", Short(c.Booking), flag("on", c.On))
	case bookings.MarkLeft:
		return Words("book left", Short(c.Booking), flag("on", c.On))
	case probable.Stayed:
		return Words("book stayed", Short(c.Booking), flag("arrive", c.Nights.From), flag("leave", c.Nights.To))
	case probable.Never:
		return Words("book stayed", Short(c.Booking), "--no", Known(c.Cancel, "--cancel"))
	case amend.SamePerson:
		return Words("arrival", Short(c.Arrival), "--same-as", Short(c.Other))
	case bookings.AddGuest:
		return Words("book add", Short(c.Booking), "--arrival", Short(c.Arrival), flag("from", c.From))
	case bookings.RemoveGuest:
		return Words("book remove", Short(c.Booking), "--guest", Short(c.Arrival), flag("left", c.On))
	case bookings.RestoreGuest:
		return Words("book remove", Short(c.Booking), "--guest", Short(c.Arrival), "--undo")
	case bookings.UndoDeparture:
		return Words("book left", Short(c.Booking), "--undo")
	case arrivals.MoveArrival:
		return Words("move", Short(c.Arrival), "--org", c.Org)
	case bookings.KeepRoom:
		return Words("book keep", Short(c.Booking))
	case bookings.KeepVolunteer:
		if c.Told {
			return Words("pair keep", Short(c.Pairing), "--told")
		}
		return Words("pair keep", Short(c.Pairing))
	case waiting.Replace:
		return Words("pair replace", Short(c.Pairing))
	case volunteers.StopHelping:
		return Words("pair stop", Short(c.Pairing))
	case arrivals.Unarrange:
		if !c.Said.IsZero() {
			return Words("arranged", Short(c.Arrival), ArrangedWords[c.Gap], "--undo --only", Short(core.SubjectOf(c.Said)))
		}
		return Words("arranged", Short(c.Arrival), ArrangedWords[c.Gap], "--undo")
	case bookings.MoveBooking:
		return Words("book move", Short(c.Booking), "--to", orWord(c.To, "BOOKING"), flag("on", c.On))
	case volunteers.AskVolunteer:
		if !c.Instead.IsZero() && !c.At.IsZero() {
			return Words("pair ask --arrival", Short(c.Arrival), "--instead "+Short(c.Instead), "--at", Instant(c.At))
		}
		if !c.Instead.IsZero() {
			return Words("pair ask --arrival", Short(c.Arrival), "--instead "+Short(c.Instead))
		}
		needsTime := c.Wanted.OneOff() && c.Wanted != core.OfferPickup
		return Words("pair ask --arrival", Short(c.Arrival), "--offer", orWord(c.Offer, "OFFER"), Known(needsTime, "--at TIME"))
	case match.AskInTurn:
		need := c.Requests[0].Need
		if need.Kind == core.OfferPickup || need.At.IsZero() {
			return Words("pair ask", Short(need.Arrival), "--kind", need.Kind.String())
		}
		return Words("pair ask", Short(need.Arrival), "--kind", need.Kind.String(), "--at", Instant(need.At))
	case match.StopSearch:
		return Words("searches --stop", Short(c.Arrival), "--kind", c.Kind.String())
	case volunteers.NoteWishToMove:
		return Words("pair wants-to-move", Short(c.Pairing), "--followed-up")
	case volunteers.MoveOffer:
		return Words("offering", []string{"open", "pause", "close"}[c.To], Short(c.Offer))
	case volunteers.TakeBackPairing:
		return Words("pair take-back", Short(c.Pairing), "--reason "+c.Reason.String())
	case arrivals.Arrange:
		if c.Gap != core.GapBed {
			return Words("arranged", Short(c.Arrival), ArrangedWords[c.Gap])
		}
		return Words("arranged", Short(c.Arrival), ArrangedWords[c.Gap], flag("from", c.Nights.From), flag("to", c.Nights.To))
	case arrivals.TickStep:
		if c.Step == "" {
			return Words("journey", Short(c.Arrival))
		}
		if c.Step == core.StepPack {
			return Words("pack", Short(c.Arrival), "--out FILE.pdf")
		}
		return Words("journey done", Short(c.Arrival), c.Step)
	case arrivals.NameTeam:
		return Words("team", Short(c.Arrival), "--"+c.Role.String(), "PERSON")
	case arrivals.RecordAnswers:
		return Words("answers", Short(c.Arrival), "--buddy YES_OR_NO --contact HOW")
	case arrivals.PlanNextHome:
		if !c.Home.From.IsZero() {
			return Words("journey home", Short(c.Arrival), "--state STATE --from DATE")
		}
		return Words("journey home", Short(c.Arrival), "--state STATE")
	case volunteers.LogContact:
		return Words("pair contact", Short(c.Pairing), "--how", c.How.String())
	case volunteers.FinishPairing:
		return Words("pair", map[core.PairingState]string{
			core.PairingDone: "done", core.PairingNotDone: "not-done", core.PairingEnded: "end",
		}[c.To], Short(c.Pairing), flag("on", c.On))
	case guests.ReopenArrival:
		return Words("reopen", Short(c.Arrival))
	case rooms.HandKeeper:
		return Words("keeper", Short(c.Room), "--hand-to", c.To.String())
	case volunteers.HandOffer:
		return Words("keeper", Short(c.Offer), "--hand-to", c.To.String())
	case rooms.TakeKeeper:
		return Words("keeper", Short(c.Room), "--take-over")
	case volunteers.TakeOffer:
		return Words("keeper", Short(c.Offer), "--take-over")
	case bookings.MoveRoom:
		if c.To == core.RoomPaused {
			return Words("listing pause", Short(c.Room))
		}
		if c.To == core.RoomSuspended {
			return Words("listing suspend", Short(c.Room), "--reason "+c.Reason.String())
		}
	case rooms.RecordMove:
		return Words("listing moved", Short(c.Room))
	case safety.Approve:
		room := Known(!c.Room.IsZero(), "--room "+Short(c.Room))
		return Words("approve", Short(c.People[0]), "--checks", strings.Join(c.Checks.Codes(), ","), room, flag("on", c.On))
	case named.Note:
		return Words("arranged", Short(c.Guest), c.Kind.String(), "--undo")
	case named.Add:
		return Words("arranged", Short(c.Guest), c.Kind.String(), "--add")
	case named.Match:
		return Words("arranged", Short(c.Guest), c.Kind.String(), "--confirm")
	case safety.ConfirmComputers:
		return Words("placements confirm-computer", Short(c.Person))
	case safety.RemoveComputers:
		return Words("placements remove-computers", Short(c.Subject))
	case command.Batch:
		var lines []string
		for _, each := range c.Commands {
			lines = append(lines, CommandLine(each))
		}
		if !slices.Contains(lines, "") {
			return strings.Join(lines, " && ")
		}
	case safety.Answers:
		return Words("feedback", cmp.Or(Known(!c.Booking.IsZero(), Short(c.Booking)), "BOOKING"), "--from guest --guest", Short(c.Guest), "--safe YES_OR_NO --going GOING --again YES_OR_NO")
	case bookings.RecordRightToRent:
		return Words("book checked", Short(c.Booking), Known(c.ByHost, "--by-host"), flag("on", c.On))
	case safety.FollowUpGuest:
		return Words("feedback", Short(c.Booking), "--followed-up --from guest --guest", Short(c.Guest))
	case safety.FollowUpHost:
		return Words("feedback", Short(c.Booking), "--followed-up")
	case safety.TakeIncident:
		return Words("incident take", Short(c.Incident))
	case rooms.ChangeRoom:
		return Words("listing declare", Short(c.Room), "--gas DATE")
	case imports.AddAwaitedVolunteer: // an address from an email must not be pasted into a shell
		if c.Discard {
			return Words("member add-volunteer EMAIL --discard")
		}
		return Words("member add-volunteer EMAIL")
	case giveaway.Remove:
		return Words("listing redact", Short(c.Room))
	case imports.AddAwaitedHost:
		return Words("listing add-host", Short(c.Room))
	case rooms.NameOwner:
		return Words("listing owner", Short(c.Room), Short(c.Person))
	case rooms.GiveAddress:
		if c.Home.IsZero() {
			return Words("listing address --room", Short(c.Rooms[0]), "--address ADDRESS")
		}
		return Words("listing address --home", Short(c.Home), "--address ADDRESS")
	case arrivals.CloseArrival:
		return Words("close", Short(c.Arrival), "--reason "+c.Reason.String())
	case volunteers.AnswerPairing:
		if c.Accept {
			return Words("pair accept", Short(c.Pairing))
		}
		return Words("pair decline", Short(c.Pairing))
	case volunteers.StillGo:
		return Words("pair still-go", Short(c.Pairing))
	case volunteers.AcceptPairing:
		return Words("pair accept", Short(c.Pairing))
	case bookings.RecordNotices:
		if len(c) == 0 {
			return ""
		}
		var about []string
		for _, told := range c {
			about = append(about, Short(told.Key.About))
		}
		about = slices.Compact(about)
		if id, ok := strings.CutPrefix(string(c[0].Key.Kind), waiting.NoticePrefix); ok {
			return Words("told", id, "--outing-guests", strings.Join(about, ","))
		}
		if c[0].Key.Kind == notice.TaskGiveNumber {
			return Words("told", Short(c[0].Key.About), "--guest")
		}
		return Words("told", about[0], Known(len(about) > 1, "--also "+strings.Join(about[1:], ",")))
	case arrivals.RecordUnanswered:
		return Words("told", Short(c.Key.About), "--no-answer")
	case arrivals.RecordNoAnswer:
		return Words("journey no-answer", Short(c.Arrival))
	case arrivals.FollowUpMessage:
		return Words("journey followed-up", Short(c.Arrival), c.Key)
	case diary.MarkDone:
		return Words("note done", Short(c.Note))
	case diary.PutOff:
		return Words("note put-off", Short(c.Note), "--due DATE")
	case diary.HandOver:
		return Words("note hand-over", Short(c.Note), "--owner MEMBER")
	case accesslog.MarkRead:
		return Words("today --read", Short(c.ID()))
	case members.NameNode:
		return Words("member node", c.Device.String()[:ShortDigits])
	case amend.TakeKept:
		return Words("member take-over", c.Device.String()[:ShortDigits])
	case amend.WriteAgain:
		return Words("member write-again", c.Device.String()[:ShortDigits])
	case members.ChangeRoles:
		return Words("member roles", Short(c.Person), "--org", c.Org, "--roles", cmp.Or(c.Roles.String(), `""`))
	case accesslog.Export: // only the task about the recovery file offers one
		return Words("backup --recovery-is-safe")
	case members.WithdrawInvitation:
		return Words("member withdraw", Short(core.SubjectOf(c.Invitation)))
	case members.RevokeDevice:
		if c == (members.RevokeDevice{Device: c.Device}) {
			return Words("revoke", c.Device.String()[:ShortDigits])
		}
		return Words("revoke", c.Device.String()[:ShortDigits], "--reason", c.Reason.String(), "--since", cmp.Or(Instant(c.Since), "WHEN"))
	case members.InvitePerson:
		if !c.Person.IsZero() {
			return Words("invite --for", Short(c.Person), "--out FILE")
		}
		return Words("invite --org", cmp.Or(c.Org, "TRUST"), "--person NAME --roles", cmp.Or(c.Roles.String(), "ROLES"), "--out FILE")
	}
	return ""
}

func requestLine(c bookings.RequestBooking) string {
	if !c.Booking.IsZero() {
		return Words("book send", Short(c.Booking))
	}
	if c.Room.IsZero() && c.Instead.IsZero() && c.Note == "" { // with a note, the lead already knows the host
		return Words("search rooms", flag("arrive", c.Dates.From), flag("leave", c.Dates.To))
	}
	who := make([]string, 0, len(c.Arrivals))
	for _, id := range c.Arrivals {
		who = append(who, "--arrival "+Short(id))
	}
	if !c.Instead.IsZero() {
		who = append(who, "--instead "+Short(c.Instead))
	}
	return Words("book request --room", orWord(c.Room, "ROOM"), strings.Join(who, " "),
		flag("arrive", c.Dates.From), flag("leave", c.Dates.To), Known(c.PastWeek > 0, "--rent "+strconv.Itoa(int(c.PastWeek))))
}

// Words joins the non-empty parts into a settlectl line.
func Words(parts ...string) string {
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

func orWord(id core.ID, word string) string { return cmp.Or(Short(id), word) }
