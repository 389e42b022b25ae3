package pack

import (
	"crypto/sha256"
	"fmt"
	"io"

	"settle.example/settle/marketplace/report"
)

// WriteCalendar writes an iCalendar file (RFC 5545) without people's names, addresses or numbers. The same entries give the same
// bytes. Times are in UTC, since programs disagree about named zones. UIDs last and SEQUENCE rises, so that a later file
// updates the events of an earlier one.
func (p *Pack) WriteCalendar(w io.Writer) error {
	const instant, day = report.ICalInstant, report.ICalDay
	history := p.Facts.History
	revised := history[len(history)-1].Clock.Time().Format(instant) // the arrival's birth is always there
	var lines []string
	for _, e := range append(p.events(), p.directoryEvents()...) {
		sequence := len(history)
		if e.listed {
			sequence += p.directory.Revision()
		}
		uid := sha256.Sum256([]byte(p.Arrival.Arrival.String() + "/" + e.key))
		lines = append(lines, "BEGIN:VEVENT", fmt.Sprintf("UID:settle-%x", uid[:16]), "DTSTAMP:"+revised, "LAST-MODIFIED:"+revised, fmt.Sprint("SEQUENCE:", sequence))
		status, note := "CONFIRMED", "See your arrival pack."
		if e.at.IsZero() {
			lines = append(lines, "DTSTART;VALUE=DATE:"+e.day.Time().Format(day), "DTEND;VALUE=DATE:"+(max(e.day, e.lastDay)+1).Time().Format(day), "TRANSP:TRANSPARENT")
		} else {
			lines = append(lines, "DTSTART:"+e.at.Time().Format(instant), "DTEND:"+(e.at+3600).Time().Format(instant))
			note = clock(e.at) + " UK time. " + note // a phone shows its local time until the flight
		}
		if e.key == "landing" && p.flies() && !p.timed() {
			note = "The landing time is not confirmed. " + note
		}
		switch {
		case e.cancelled || p.Arrival.Closed:
			status, e.title = "CANCELLED", "Cancelled: "+e.title // some programs ignore STATUS
		case e.listed:
			status, note = "TENTATIVE", "This is a local event, not an appointment. See your arrival pack for times and details."
		case e.suggested:
			status, note = "TENTATIVE", "This is a suggested day, not an appointment. "+note
		}
		if p.me.Rehearsal {
			note += " " + practiceWarning
		}
		lines = append(lines, "SUMMARY:"+report.EscapeICal(e.title), "DESCRIPTION:"+report.EscapeICal(note), "STATUS:"+status, "END:VEVENT")
	}
	return report.WriteICal(w, productID, lines)
}

const productID = "PRODID:-//Settle//Arrival pack//EN"
