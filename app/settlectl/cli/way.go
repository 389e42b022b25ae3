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
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// WayOut is a command that resolves a task.
type WayOut struct {
	Label string `json:"label"`
	Line  string `json:"line,omitempty"`
}

// WaysOut pairs the label of each suggested action with its command line.
func WaysOut(ways []command.Way) []WayOut {
	var out []WayOut
	for _, w := range ways {
		out = append(out, WayOut{w.Label, CommandLine(w.Do)})
	}
	return out
}

// ShowWays prints the command lines that resolve a task.
func ShowWays(p *Paper, ways []command.Way) {
	for _, w := range ways {
		if l := CommandLine(w.Do); l != "" {
			p.Printf("    %s: %s\n", w.Label, l)
		}
	}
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
		return ShellLine("owed --org", c.Org, "--month", c.Month.Time().Format("2006-01"), "--out FILE --as-planned")
	case payment.ViewBooking:
		return ShellLine("booking", ShortID(c.Booking))
	case payment.MarkNet:
		return ShellLine("owed --org", c.Org, "--month", c.Held[0].First.Time().Format("2006-01"), "--paid DATE --net --host", c.Reference())
	case rentcap.Shortfall:
		return ShellLine("cap set --all-areas", dateFlag("from", c.From))
	case bookings.CallHosts:
		return placeLine(c)
	case bookings.ProposeChange:
		return ShellLine("book change", ShortID(c.Booking), dateFlag("arrive", c.Dates.From), dateFlag("leave", c.Dates.To), sideWord(c.Side),
			If(c.OwnRoom, "--own-room"))
	case bookings.CorrectBooking:
		return correctionLine(c)
	case bookings.AnswerChange:
		if c.Agree {
			return ShellLine("book change", ShortID(c.Booking), "--agree")
		}
		return ShellLine("book change", ShortID(c.Booking), "--refuse", If(c.ForHost, "--side host"))
	case bookings.AcceptBooking:
		return ShellLine("book accept", ShortID(c.Booking))
	case bookings.ConfirmBooking:
		return ShellLine("book confirm", ShortID(c.Booking))
	case bookings.DeclineBooking:
		return ShellLine("book decline", ShortID(c.Booking), "--reason "+c.Reason.String())
	case bookings.WithdrawBooking:
		return ShellLine("book withdraw", ShortID(c.Booking))
	case bookings.CancelBooking:
		return ShellLine("book cancel", ShortID(c.Booking), "--reason "+c.Reason.String(), sideWord(c.Side))
	case bookings.ReleaseBooking:
		return ShellLine("book release", ShortID(c.Booking))
	case bookings.MarkArrived:
		return ShellLine("book arrived", ShortID(c.Booking), dateFlag("on", c.On))
	case bookings.MarkLeft:
		return ShellLine("book left", ShortID(c.Booking), neededDate(c.On))
	case probable.Stayed:
		return ShellLine("book stayed", ShortID(c.Booking), dateFlag("arrive", c.Nights.From), dateFlag("leave", c.Nights.To))
	case probable.Never:
		return ShellLine("book stayed", ShortID(c.Booking), "--no", If(c.Cancel, "--cancel"))
	case amend.SamePerson:
		return ShellLine("arrival", ShortID(c.Arrival), "--same-as", ShortID(c.Other))
	case bookings.AddGuest:
		return ShellLine("book add", ShortID(c.Booking), "--arrival", ShortID(c.Arrival), dateFlag("from", c.From))
	case bookings.RemoveGuest:
		return ShellLine("book remove", ShortID(c.Booking), "--guest", ShortID(c.Arrival), dateFlag("left", c.On))
	case bookings.RestoreGuest:
		return ShellLine("book remove", ShortID(c.Booking), "--guest", ShortID(c.Arrival), "--undo")
	case bookings.UndoDeparture:
		return ShellLine("book left", ShortID(c.Booking), "--undo")
	case arrivals.MoveArrival:
		return ShellLine("move", ShortID(c.Arrival), "--org", c.Org)
	case bookings.KeepRoom:
		return ShellLine("book keep", ShortID(c.Booking))
	case volunteers.KeepVolunteer:
		if c.Told {
			return ShellLine("pair keep", ShortID(c.Pairing), "--told")
		}
		return ShellLine("pair keep", ShortID(c.Pairing))
	case waiting.Replace:
		return ShellLine("pair replace", ShortID(c.Pairing))
	case volunteers.StopHelping:
		return ShellLine("pair stop", ShortID(c.Pairing))
	case arrivals.Unarrange:
		if !c.Said.IsZero() {
			return ShellLine("arranged", ShortID(c.Arrival), ArrangedWords[c.Gap], "--undo --only", ShortID(core.SubjectOf(c.Said)))
		}
		return ShellLine("arranged", ShortID(c.Arrival), ArrangedWords[c.Gap], "--undo")
	case bookings.MoveBooking:
		return ShellLine("book move", ShortID(c.Booking), "--to", orWord(c.To, "BOOKING"), neededDate(c.On))
	case volunteers.AskVolunteer:
		if !c.Instead.IsZero() && !c.At.IsZero() {
			return ShellLine("pair ask --arrival", ShortID(c.Arrival), "--instead "+ShortID(c.Instead), "--at", InstantText(c.At))
		}
		if !c.Instead.IsZero() {
			return ShellLine("pair ask --arrival", ShortID(c.Arrival), "--instead "+ShortID(c.Instead))
		}
		needsTime := c.Wanted.OneOff() && c.Wanted != core.OfferPickup
		return ShellLine("pair ask --arrival", ShortID(c.Arrival), "--offer", orWord(c.Offer, "OFFER"), If(needsTime, "--at TIME"))
	case match.AskInTurn:
		need := c.Requests[0].Need
		if need.Kind == core.OfferPickup || need.At.IsZero() {
			return ShellLine("pair ask", ShortID(need.Arrival), "--kind", need.Kind.String())
		}
		return ShellLine("pair ask", ShortID(need.Arrival), "--kind", need.Kind.String(), "--at", InstantText(need.At))
	case match.StopSearch:
		return ShellLine("searches --stop", ShortID(c.Arrival), "--kind", c.Kind.String())
	case volunteers.NoteWishToMove:
		return ShellLine("pair wants-to-move", ShortID(c.Pairing), "--followed-up")
	case volunteers.MoveOffer:
		return ShellLine("offering", []string{"open", "pause", "close"}[c.To], ShortID(c.Offer))
	case volunteers.TakeBackPairing:
		return ShellLine("pair take-back", ShortID(c.Pairing), "--reason "+c.Reason.String())
	case arrivals.Arrange:
		if c.Gap != core.GapBed {
			return ShellLine("arranged", ShortID(c.Arrival), ArrangedWords[c.Gap])
		}
		return ShellLine("arranged", ShortID(c.Arrival), ArrangedWords[c.Gap], dateFlag("from", c.Nights.From), dateFlag("to", c.Nights.To))
	case arrivals.TickStep:
		if c.Step == "" {
			return ShellLine("journey", ShortID(c.Arrival))
		}
		if c.Step == core.StepPack {
			return ShellLine("pack", ShortID(c.Arrival), "--out FILE.pdf")
		}
		return ShellLine("journey done", ShortID(c.Arrival), c.Step)
	case arrivals.NameTeam:
		return ShellLine("team", ShortID(c.Arrival), "--"+c.Role.String(), "PERSON")
	case arrivals.RecordAnswers:
		return ShellLine("answers", ShortID(c.Arrival), "--buddy YES_OR_NO --contact HOW")
	case arrivals.PlanNextHome:
		if !c.Home.From.IsZero() {
			return ShellLine("journey home", ShortID(c.Arrival), "--state STATE --from DATE")
		}
		return ShellLine("journey home", ShortID(c.Arrival), "--state STATE")
	case volunteers.LogContact:
		return ShellLine("pair contact", ShortID(c.Pairing), "--how", c.How.String())
	case volunteers.FinishPairing:
		return ShellLine("pair", map[core.PairingState]string{
			core.PairingDone: "done", core.PairingNotDone: "not-done", core.PairingEnded: "end",
		}[c.To], ShortID(c.Pairing), dateFlag("on", c.On))
	case guests.ReopenArrival:
		return ShellLine("reopen", ShortID(c.Arrival))
	case rooms.HandKeeper:
		return ShellLine("keeper", ShortID(c.Room), "--hand-to", c.To.String())
	case volunteers.HandOffer:
		return ShellLine("keeper", ShortID(c.Offer), "--hand-to", c.To.String())
	case rooms.TakeKeeper:
		return ShellLine("keeper", ShortID(c.Room), "--take-over")
	case volunteers.TakeOffer:
		return ShellLine("keeper", ShortID(c.Offer), "--take-over")
	case rooms.OpenDates:
		if len(c.Ranges) != 1 {
			return ShellLine("listing open", ShortID(c.Room), "--from DATE --to DATE")
		}
		return ShellLine("listing open", ShortID(c.Room), dateFlag("from", c.Ranges[0].From), dateFlag("to", c.Ranges[0].To))
	case rooms.SetListingState:
		if c.To == core.RoomPaused {
			return ShellLine("listing pause", ShortID(c.Room))
		}
		if c.To == core.RoomSuspended {
			return ShellLine("listing suspend", ShortID(c.Room), "--reason "+c.Reason.String())
		}
	case rooms.RecordMove:
		return ShellLine("listing moved", ShortID(c.Room))
	case safety.Approve:
		room := If(!c.Room.IsZero(), "--room "+ShortID(c.Room))
		return ShellLine("approve", ShortID(c.People[0]), "--checks", strings.Join(c.Checks.Codes(), ","), room, dateFlag("on", c.On))
	case match.NoteHelper:
		return ShellLine("arranged", ShortID(c.Guest), c.Kind.String(), "--undo")
	case match.AddHelper:
		return ShellLine("arranged", ShortID(c.Guest), c.Kind.String(), "--add")
	case match.ConfirmHelper:
		return ShellLine("arranged", ShortID(c.Guest), c.Kind.String(), "--confirm")
	case safety.ConfirmComputers:
		return ShellLine("placements confirm-computer", ShortID(c.Person))
	case command.Batch:
		var lines []string
		for _, each := range c.Commands {
			lines = append(lines, CommandLine(each))
		}
		if !slices.Contains(lines, "") {
			return strings.Join(lines, " && ")
		}
	case safety.Answers:
		return ShellLine("feedback", cmp.Or(If(!c.Booking.IsZero(), ShortID(c.Booking)), "BOOKING"), "--from guest --guest", ShortID(c.Guest), "--safe YES_OR_NO --going GOING --again YES_OR_NO")
	case bookings.RecordRightToRent:
		return ShellLine("book checked", ShortID(c.Booking), If(c.ByHost, "--by-host"), dateFlag("on", c.On))
	case safety.FollowUpGuest:
		return ShellLine("feedback", ShortID(c.Booking), "--followed-up --from guest --guest", ShortID(c.Guest))
	case safety.FollowUpHost:
		return ShellLine("feedback", ShortID(c.Booking), "--followed-up")
	case safety.TakeIncident:
		return ShellLine("incident take", ShortID(c.Incident))
	case rooms.ChangeRoom:
		return ShellLine("listing declare", ShortID(c.Room), "--gas DATE")
	case imports.AddAwaitedVolunteer: // an address from an email must not be pasted into a shell
		if c.Discard {
			return ShellLine("member add-volunteer EMAIL --discard")
		}
		return ShellLine("member add-volunteer EMAIL")
	case giveaway.Remove:
		return ShellLine("listing redact", ShortID(c.Room))
	case imports.AddAwaitedHost:
		return ShellLine("listing add-host", ShortID(c.Room))
	case rooms.NameOwner:
		return ShellLine("listing owner", ShortID(c.Room), ShortID(c.Person))
	case rooms.GiveAddress:
		if c.Home.IsZero() {
			return ShellLine("listing address --room", ShortID(c.Rooms[0]), "--address ADDRESS")
		}
		return ShellLine("listing address --home", ShortID(c.Home), "--address ADDRESS")
	case arrivals.CloseArrival:
		return ShellLine("close", ShortID(c.Arrival), "--reason "+c.Reason.String())
	case volunteers.AnswerPairing:
		if c.Accept {
			return ShellLine("pair accept", ShortID(c.Pairing))
		}
		return ShellLine("pair decline", ShortID(c.Pairing))
	case volunteers.StillGo:
		return ShellLine("pair still-go", ShortID(c.Pairing))
	case volunteers.AcceptPairing:
		return ShellLine("pair accept", ShortID(c.Pairing))
	case bookings.RecordNotices:
		if len(c) == 0 {
			return ""
		}
		var about []string
		for _, told := range c {
			about = append(about, ShortID(told.Key.About))
		}
		about = slices.Compact(about)
		if id, ok := strings.CutPrefix(string(c[0].Key.Kind), waiting.OutingNoticePrefix); ok {
			return ShellLine("told", id, "--outing-guests", strings.Join(about, ","))
		}
		if c[0].Key.Kind == notice.TaskGiveNumber {
			return ShellLine("told", ShortID(c[0].Key.About), "--guest")
		}
		return ShellLine("told", about[0], If(len(about) > 1, "--also "+strings.Join(about[1:], ",")))
	case bookings.RecordUnanswered:
		return ShellLine("told", ShortID(c.Key.About), "--no-answer")
	case arrivals.RecordNoAnswer:
		return ShellLine("journey no-answer", ShortID(c.Arrival))
	case arrivals.FollowUpMessage:
		return ShellLine("journey followed-up", ShortID(c.Arrival), c.Key)
	case diary.MarkDone:
		return ShellLine("note done", ShortID(c.Note))
	case diary.PutOff:
		return ShellLine("note put-off", ShortID(c.Note), "--due DATE")
	case diary.HandOver:
		return ShellLine("note hand-over", ShortID(c.Note), "--owner MEMBER")
	case accesslog.MarkRead:
		return ShellLine("today --read", ShortID(c.ID()))
	case members.NameNode:
		return ShellLine("member node", c.Device.String()[:ShortDigits])
	case amend.TakeKept:
		return ShellLine("member take-over", c.Device.String()[:ShortDigits])
	case amend.WriteAgain:
		return ShellLine("member write-again", c.Device.String()[:ShortDigits])
	case members.ChangeRoles:
		return ShellLine("member roles", ShortID(c.Person), "--org", c.Org, "--roles", cmp.Or(c.Roles.String(), `""`))
	case accesslog.Export: // only the task about the recovery file offers one
		return ShellLine("backup --recovery-is-safe")
	case computer.AnswerRenewal:
		if c.Agree {
			return ShellLine("backup --use-recovery", c.Number)
		}
		return ShellLine("backup --decline-recovery", c.Number)
	case members.WithdrawInvitation:
		return ShellLine("member withdraw", ShortID(core.SubjectOf(c.Invitation)))
	case members.RevokeDevice:
		if c == (members.RevokeDevice{Device: c.Device}) {
			return ShellLine("revoke", c.Device.String()[:ShortDigits])
		}
		return ShellLine("revoke", c.Device.String()[:ShortDigits], "--reason", c.Reason.String(), "--since", cmp.Or(InstantText(c.Since), "WHEN"))
	case members.InvitePerson:
		if !c.Person.IsZero() {
			return ShellLine("invite --for", ShortID(c.Person), "--out FILE")
		}
		return ShellLine("invite --org", cmp.Or(c.Org, "TRUST"), "--person NAME --roles", cmp.Or(c.Roles.String(), "ROLES"), "--out FILE")
	}
	return ""
}

func requestLine(c bookings.RequestBooking) string {
	if !c.Booking.IsZero() {
		return ShellLine("book send", ShortID(c.Booking))
	}
	if c.Room.IsZero() && c.Instead.IsZero() && c.Note == "" { // with a note, the lead already knows the host
		return ShellLine("search rooms", dateFlag("arrive", c.Dates.From), dateFlag("leave", c.Dates.To))
	}
	who := make([]string, 0, len(c.Arrivals))
	for _, id := range c.Arrivals {
		who = append(who, "--arrival "+ShortID(id))
	}
	if !c.Instead.IsZero() {
		who = append(who, "--instead "+ShortID(c.Instead))
	}
	return ShellLine("book request --room", orWord(c.Room, "ROOM"), strings.Join(who, " "),
		dateFlag("arrive", c.Dates.From), dateFlag("leave", c.Dates.To), If(c.PastWeek > 0, "--rent "+strconv.Itoa(int(c.PastWeek))))
}

// ShellLine joins the non-empty parts into a settlectl line.
func ShellLine(parts ...string) string {
	line := "settlectl"
	for _, p := range parts {
		if p != "" {
			line += " " + p
		}
	}
	return line
}

func dateFlag(name string, d core.Date) string {
	if d.IsZero() {
		return ""
	}
	return fmt.Sprintf("--%s %s", name, d)
}

// neededDate leaves a blank for a day that nobody has given, because the command would refuse to guess it.
func neededDate(on core.Date) string { return cmp.Or(dateFlag("on", on), "--on DATE") }

func sideWord(s core.Side) string {
	switch s {
	case core.SideHost:
		return "--side host"
	case core.SideGuest:
		return "--side guest"
	}
	return ""
}

func orWord(id core.ID, word string) string { return cmp.Or(ShortID(id), word) }

// ArrangedWords contains the word that settlectl arranged accepts for each kind of gap.
var ArrangedWords = map[core.GapKind]string{core.GapBed: "bed", core.GapPickup: "pickup", core.GapAstray: "dates"}

func correctionLine(c bookings.CorrectBooking) string {
	what := "--rent " + c.Week.String()
	if c.Mistake {
		what = "--mistake"
	} else if c.Reinstate {
		what = "--reinstate"
	} else if c.NotArrived {
		what = "--not-arrived"
	} else if c.Week == 0 {
		what = "--arrive DATE"
	}
	return ShellLine("book correct", ShortID(c.Booking), what)
}

// placeLine returns the line that asks for the first room of a call.
func placeLine(c bookings.CallHosts) string {
	var ids []string
	for _, id := range c.Arrivals {
		ids = append(ids, ShortID(id))
	}
	who := strings.Join(ids, ",")
	if len(ids) > 1 {
		who += " --together " + who
	}
	if c.MaxWeek > 0 {
		who += fmt.Sprintf(" --max-rent %d", c.MaxWeek)
	}
	return ShellLine("place --arrivals", who, fmt.Sprintf("--within %d --pin %s=%s", c.WithinKM, ids[0], ShortID(c.Rooms[0])))
}

// SayCover says what a lead can do about a booking or match that is waiting for a colleague's computer.
func SayCover(e *Env, cover command.Way) {
	if cover.Say != "" {
		e.Say("%s", OneLine(cover.Say))
	}
	if cover.Do != nil {
		e.Say("%s: %s", cover.Label, CommandLine(cover.Do))
	}
}
