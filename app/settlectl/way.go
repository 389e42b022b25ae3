package main

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/giveaway"
	"settle.example/settle/internal/feature/movedin"
	"settle.example/settle/internal/feature/namedhelp"
	"settle.example/settle/internal/feature/outing"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rents"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// wayOut is a command that resolves a task.
type wayOut struct {
	Label string `json:"label"`
	Line  string `json:"line,omitempty"`
}

// do prints a command's cautions, runs it and reports the plans that it broke.
func (e *env) do(s *sqlite.Store, c marketplace.Command) (marketplace.Receipt, error) {
	return e.doWith(s, c, caution.Load(e.ctx, s, c))
}

// doWith is do for a command whose cautions have just been read.
func (e *env) doWith(s *sqlite.Store, c marketplace.Command, cautions caution.List) (marketplace.Receipt, error) {
	if delivery.NeedsWarning(c) {
		standing, _ := s.Delivery(e.ctx) // advice must not get in the way of the command
		e.warnOnce(standing.Warning())
	}
	if _, many := c.(marketplace.Batch); many {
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

func waysOut(ways []marketplace.Way) []wayOut {
	var out []wayOut
	for _, w := range ways {
		out = append(out, wayOut{w.Label, wayLine(w)})
	}
	return out
}

// showWays prints the command lines that resolve a task.
func showWays(p *paper, ways []marketplace.Way) {
	for _, w := range ways {
		if l := wayLine(w); l != "" {
			p.f("    %s: %s\n", w.Label, l)
		}
	}
}

// wayLine asks for a leaving date that nobody has given, because the command would assume today.
func wayLine(w marketplace.Way) string {
	left, isDeparture := w.Do.(marketplace.MarkLeft)
	if undated, _ := (diary.Stay{Booking: left.Booking}).LeftWay(); isDeparture && w == undated {
		return commandLine(left) + " --on DATE"
	}
	return commandLine(w.Do)
}

// commandLine returns the settlectl line for a command, or "" if there is none. Missing arguments are in capitals, as in the
// help.
func commandLine(c marketplace.Command) string {
	switch c := c.(type) {
	case marketplace.RequestBooking:
		return requestLine(c)
	case marketplace.BookCurrentStay:
		request := requestLine(marketplace.RequestBooking{Room: c.Room, Arrivals: c.Arrivals, Dates: c.Nights, PastWeek: c.Week})
		return request + " --lives-there"
	case rentpaid.CheckAndExport:
		return words("owed --org", c.Org, "--month", c.Month.Time().Format("2006-01"), "--out FILE --as-planned")
	case rentpaid.ViewBooking:
		return words("booking", short(c.Booking))
	case rentpaid.MarkNet:
		return words("owed --org", c.Org, "--month", c.Held[0].First.Time().Format("2006-01"), "--paid DATE --net --host", c.Reference())
	case rents.Shortfall:
		return words("cap set --all-areas", flag("from", c.From))
	case marketplace.CallHosts:
		return placeLine(c)
	case marketplace.ProposeChange:
		return words("book change", short(c.Booking), flag("arrive", c.Dates.From), flag("leave", c.Dates.To), sideWord(c.Side),
			known(c.OwnRoom, "--own-room"))
	case marketplace.CorrectBooking:
		return correctionLine(c)
	case marketplace.AnswerChange:
		if c.Agree {
			return words("book change", short(c.Booking), "--agree")
		}
		return words("book change", short(c.Booking), "--refuse", known(c.ForHost, "--side host"))
	case marketplace.AcceptBooking:
		return words("book accept", short(c.Booking))
	case marketplace.ConfirmBooking:
		return words("book confirm", short(c.Booking))
	case marketplace.DeclineBooking:
		return words("book decline", short(c.Booking), "--reason "+c.Reason.String())
	case marketplace.WithdrawBooking:
		return words("book withdraw", short(c.Booking))
	case marketplace.CancelBooking:
		return words("book cancel", short(c.Booking), "--reason "+c.Reason.String(), sideWord(c.Side))
	case marketplace.ReleaseBooking:
		return words("book release", short(c.Booking))
	case marketplace.MarkArrived:
		return words("book arrived", short(c.Booking), flag("on", c.On))
	case marketplace.MarkLeft:
		return words("book left", short(c.Booking), flag("on", c.On))
	case movedin.Stayed:
		return words("book stayed", short(c.Booking), flag("arrive", c.Nights.From), flag("leave", c.Nights.To))
	case movedin.Never:
		return words("book stayed", short(c.Booking), "--no", known(c.Cancel, "--cancel"))
	case marketplace.SamePerson:
		return words("arrival", short(c.Arrival), "--same-as", short(c.Other))
	case marketplace.AddGuest:
		return words("book add", short(c.Booking), "--arrival", short(c.Arrival), flag("from", c.From))
	case marketplace.RemoveGuest:
		return words("book remove", short(c.Booking), "--guest", short(c.Arrival), flag("left", c.On))
	case marketplace.RestoreGuest:
		return words("book remove", short(c.Booking), "--guest", short(c.Arrival), "--undo")
	case marketplace.UndoDeparture:
		return words("book left", short(c.Booking), "--undo")
	case marketplace.MoveArrival:
		return words("move", short(c.Arrival), "--org", c.Org)
	case marketplace.KeepRoom:
		return words("book keep", short(c.Booking))
	case marketplace.KeepVolunteer:
		if c.Told {
			return words("pair keep", short(c.Pairing), "--told")
		}
		return words("pair keep", short(c.Pairing))
	case waiting.Replace:
		return words("pair replace", short(c.Pairing))
	case marketplace.StopHelping:
		return words("pair stop", short(c.Pairing))
	case marketplace.Unarrange:
		if !c.Said.IsZero() {
			return words("arranged", short(c.Arrival), arrangedWords[c.Gap], "--undo --only", short(marketplace.SubjectOf(c.Said)))
		}
		return words("arranged", short(c.Arrival), arrangedWords[c.Gap], "--undo")
	case marketplace.MoveBooking:
		return words("book move", short(c.Booking), "--to", orWord(c.To, "BOOKING"), flag("on", c.On))
	case marketplace.AskVolunteer:
		if !c.Instead.IsZero() && !c.At.IsZero() {
			return words("pair ask --arrival", short(c.Arrival), "--instead "+short(c.Instead), "--at", instant(c.At))
		}
		if !c.Instead.IsZero() {
			return words("pair ask --arrival", short(c.Arrival), "--instead "+short(c.Instead))
		}
		needsTime := c.Wanted.OneOff() && c.Wanted != marketplace.OfferPickup
		return words("pair ask --arrival", short(c.Arrival), "--offer", orWord(c.Offer, "OFFER"), known(needsTime, "--at TIME"))
	case match.AskInTurn:
		need := c.Requests[0].Need
		if need.Kind == marketplace.OfferPickup || need.At.IsZero() {
			return words("pair ask", short(need.Arrival), "--kind", need.Kind.String())
		}
		return words("pair ask", short(need.Arrival), "--kind", need.Kind.String(), "--at", instant(need.At))
	case match.StopSearch:
		return words("searches --stop", short(c.Arrival), "--kind", c.Kind.String())
	case marketplace.NoteWishToMove:
		return words("pair wants-to-move", short(c.Pairing), "--followed-up")
	case marketplace.MoveOffer:
		return words("offering", []string{"open", "pause", "close"}[c.To], short(c.Offer))
	case marketplace.TakeBackPairing:
		return words("pair take-back", short(c.Pairing), "--reason "+c.Reason.String())
	case marketplace.Arrange:
		if c.Gap != marketplace.GapBed {
			return words("arranged", short(c.Arrival), arrangedWords[c.Gap])
		}
		return words("arranged", short(c.Arrival), arrangedWords[c.Gap], flag("from", c.Nights.From), flag("to", c.Nights.To))
	case marketplace.TickStep:
		if c.Step == "" {
			return words("journey", short(c.Arrival))
		}
		if c.Step == marketplace.StepPack {
			return words("pack", short(c.Arrival), "--out FILE.pdf")
		}
		return words("journey done", short(c.Arrival), c.Step)
	case marketplace.NameTeam:
		return words("team", short(c.Arrival), "--"+c.Role.String(), "PERSON")
	case marketplace.RecordAnswers:
		return words("answers", short(c.Arrival), "--buddy YES_OR_NO --contact HOW")
	case marketplace.PlanNextHome:
		if !c.Home.From.IsZero() {
			return words("journey home", short(c.Arrival), "--state STATE --from DATE")
		}
		return words("journey home", short(c.Arrival), "--state STATE")
	case marketplace.LogContact:
		return words("pair contact", short(c.Pairing), "--how", c.How.String())
	case marketplace.FinishPairing:
		return words("pair", map[marketplace.PairingState]string{
			marketplace.PairingDone: "done", marketplace.PairingNotDone: "not-done", marketplace.PairingEnded: "end",
		}[c.To], short(c.Pairing), flag("on", c.On))
	case marketplace.ReopenArrival:
		return words("reopen", short(c.Arrival))
	case marketplace.HandKeeper:
		return words("keeper", short(c.Room), "--hand-to", c.To.String())
	case marketplace.HandOffer:
		return words("keeper", short(c.Offer), "--hand-to", c.To.String())
	case marketplace.TakeKeeper:
		return words("keeper", short(c.Room), "--take-over")
	case marketplace.TakeOffer:
		return words("keeper", short(c.Offer), "--take-over")
	case marketplace.MoveRoom:
		if c.To == marketplace.RoomPaused {
			return words("listing pause", short(c.Room))
		}
		if c.To == marketplace.RoomSuspended {
			return words("listing suspend", short(c.Room), "--reason "+c.Reason.String())
		}
	case marketplace.RecordMove:
		return words("listing moved", short(c.Room))
	case safety.Approve:
		room := known(!c.Room.IsZero(), "--room "+short(c.Room))
		return words("approve", short(c.People[0]), "--checks", strings.Join(c.Checks.Codes(), ","), room, flag("on", c.On))
	case namedhelp.Note:
		return words("arranged", short(c.Guest), c.Kind.String(), "--undo")
	case namedhelp.Add:
		return words("arranged", short(c.Guest), c.Kind.String(), "--add")
	case namedhelp.Match:
		return words("arranged", short(c.Guest), c.Kind.String(), "--confirm")
	case safety.ConfirmComputers:
		return words("placements confirm-computer", short(c.Person))
	case safety.RemoveComputers:
		return words("placements remove-computers", short(c.Subject))
	case marketplace.Batch:
		var lines []string
		for _, each := range c.Commands {
			lines = append(lines, commandLine(each))
		}
		if !slices.Contains(lines, "") {
			return strings.Join(lines, " && ")
		}
	case safety.Answers:
		return words("feedback", cmp.Or(known(!c.Booking.IsZero(), short(c.Booking)), "BOOKING"), "--from guest --guest", short(c.Guest), "--safe YES_OR_NO --going GOING --again YES_OR_NO")
	case marketplace.RecordRightToRent:
		return words("book checked", short(c.Booking), known(c.ByHost, "--by-host"), flag("on", c.On))
	case safety.FollowUpGuest:
		return words("feedback", short(c.Booking), "--followed-up --from guest --guest", short(c.Guest))
	case safety.FollowUpHost:
		return words("feedback", short(c.Booking), "--followed-up")
	case safety.TakeIncident:
		return words("incident take", short(c.Incident))
	case marketplace.ChangeRoom:
		return words("listing declare", short(c.Room), "--gas DATE")
	case marketplace.AddAwaitedVolunteer: // an address from an email must not be pasted into a shell
		if c.Discard {
			return words("member add-volunteer EMAIL --discard")
		}
		return words("member add-volunteer EMAIL")
	case giveaway.Remove:
		return words("listing redact", short(c.Room))
	case marketplace.AddAwaitedHost:
		return words("listing add-host", short(c.Room))
	case marketplace.NameOwner:
		return words("listing owner", short(c.Room), short(c.Person))
	case marketplace.GiveAddress:
		if c.Home.IsZero() {
			return words("listing address --room", short(c.Rooms[0]), "--address ADDRESS")
		}
		return words("listing address --home", short(c.Home), "--address ADDRESS")
	case marketplace.CloseArrival:
		return words("close", short(c.Arrival), "--reason "+c.Reason.String())
	case marketplace.AnswerPairing:
		if c.Accept {
			return words("pair accept", short(c.Pairing))
		}
		return words("pair decline", short(c.Pairing))
	case marketplace.StillGo:
		return words("pair still-go", short(c.Pairing))
	case marketplace.AcceptPairing:
		return words("pair accept", short(c.Pairing))
	case marketplace.RecordNotices:
		if len(c) == 0 {
			return ""
		}
		var about []string
		for _, told := range c {
			about = append(about, short(told.Key.About))
		}
		about = slices.Compact(about)
		if id, ok := strings.CutPrefix(string(c[0].Key.Kind), outing.NoticePrefix); ok {
			return words("told", id, "--outing-guests", strings.Join(about, ","))
		}
		if c[0].Key.Kind == notice.TaskGiveNumber {
			return words("told", short(c[0].Key.About), "--guest")
		}
		return words("told", about[0], known(len(about) > 1, "--also "+strings.Join(about[1:], ",")))
	case marketplace.RecordUnanswered:
		return words("told", short(c.Key.About), "--no-answer")
	case marketplace.RecordNoAnswer:
		return words("journey no-answer", short(c.Arrival))
	case marketplace.FollowUpMessage:
		return words("journey followed-up", short(c.Arrival), c.Key)
	case diary.MarkDone:
		return words("note done", short(c.Note))
	case diary.PutOff:
		return words("note put-off", short(c.Note), "--due DATE")
	case diary.HandOver:
		return words("note hand-over", short(c.Note), "--owner MEMBER")
	case accesslog.MarkRead:
		return words("today --read", short(c.ID()))
	case marketplace.NameNode:
		return words("member node", c.Device.String()[:shortDigits])
	case marketplace.TakeKept:
		return words("member take-over", c.Device.String()[:shortDigits])
	case marketplace.WriteAgain:
		return words("member write-again", c.Device.String()[:shortDigits])
	case marketplace.ChangeRoles:
		return words("member roles", short(c.Person), "--org", c.Org, "--roles", cmp.Or(c.Roles.String(), `""`))
	case accesslog.Export: // only the task about the recovery file offers one
		return words("backup --recovery-is-safe")
	case marketplace.WithdrawInvitation:
		return words("member withdraw", short(marketplace.SubjectOf(c.Invitation)))
	case marketplace.RevokeDevice:
		if c == (marketplace.RevokeDevice{Device: c.Device}) {
			return words("revoke", c.Device.String()[:shortDigits])
		}
		return words("revoke", c.Device.String()[:shortDigits], "--reason", c.Reason.String(), "--since", cmp.Or(instant(c.Since), "WHEN"))
	case marketplace.InvitePerson:
		if !c.Person.IsZero() {
			return words("invite --for", short(c.Person), "--out FILE")
		}
		return words("invite --org", cmp.Or(c.Org, "TRUST"), "--person NAME --roles", cmp.Or(c.Roles.String(), "ROLES"), "--out FILE")
	}
	return ""
}

func requestLine(c marketplace.RequestBooking) string {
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

func flag(name string, d marketplace.Date) string {
	if d.IsZero() {
		return ""
	}
	return fmt.Sprintf("--%s %s", name, d)
}

func sideWord(s marketplace.Side) string {
	switch s {
	case marketplace.SideHost:
		return "--side host"
	case marketplace.SideGuest:
		return "--side guest"
	}
	return ""
}

func orWord(id marketplace.ID, word string) string { return cmp.Or(short(id), word) }
