package savefile

import (
	"crypto/sha256"
	"fmt"
	"io"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// CalendarWarning is said before a calendar file is saved, and in each of its events.
const CalendarWarning = "Your calendar will not update if a flight changes."

// Landing is an event for a lead's calendar.
type Landing struct {
	Arrival     core.ID
	Name, Where string
	At          core.Instant
}

// WriteCalendar writes the landings as private events, because colleagues often share calendars. UIDs last and SEQUENCE
// rises, so that a later file can update the events of an earlier one. Classic Outlook opens a separate calendar instead.
func (l List) WriteCalendar(w io.Writer, me command.Me, now time.Time) error {
	var lines []string
	// The ID lets a later file replace that calendar. MS-OXCICAL 2.1.3.1.1.17 and 18 forbid both lines for a single event.
	// A partial list has none, or it would replace everyone else's landings.
	if len(l.Landings) > 1 && !l.Partial {
		id := sha256.Sum256([]byte(me.Person.String() + "/landings"))
		lines = append(lines, "X-WR-CALNAME:Settle landings", fmt.Sprintf("X-WR-RELCALID:settle-%x", id[:16]))
	}
	description := "Saved on " + core.DateOf(now).Long() + ". " + CalendarWarning + " Check the time in Settle."
	for _, landing := range l.Landings {
		title := landing.Name + " lands"
		if me.Rehearsal {
			title = "[Practice] " + title
		}
		uid := sha256.Sum256([]byte(landing.Arrival.String() + "/lead"))
		lines = append(lines, "BEGIN:VEVENT", fmt.Sprintf("UID:settle-%x", uid[:16]),
			"DTSTAMP:"+now.UTC().Format(report.ICalInstant), fmt.Sprint("SEQUENCE:", now.Unix()/60))
		lines = append(lines, landing.times()...)
		lines = append(lines, "SUMMARY:"+report.EscapeICal(title), "LOCATION:"+report.EscapeICal(landing.Where),
			"DESCRIPTION:"+description, "CLASS:PRIVATE", "TRANSP:TRANSPARENT", "END:VEVENT")
	}
	return report.WriteICal(w, "PRODID:-//Settle//Landings//EN", lines)
}

// times gives the whole day if the time is not known.
func (l Landing) times() []string {
	if day := l.At.Date(); core.MayLackTime(l.At) {
		return []string{"DTSTART;VALUE=DATE:" + day.Time().Format(report.ICalDay), "DTEND;VALUE=DATE:" + (day + 1).Time().Format(report.ICalDay)}
	}
	at := l.At.Time().UTC()
	return []string{"DTSTART:" + at.Format(report.ICalInstant), "DTEND:" + at.Add(time.Hour).Format(report.ICalInstant)}
}
