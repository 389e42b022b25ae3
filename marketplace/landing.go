package marketplace

// MayLackTime reports whether a landing is at 12:00, which is what an import enters when a list has no time.
func MayLackTime(lands Instant) bool {
	hour, minute, _ := lands.Time().In(London).Clock()
	return hour == 12 && minute == 0
}

// LandingWords formats the date of a landing with a [time.Layout], and adds the time unless it may be assumed.
func LandingWords(lands Instant, dateLayout string) string {
	if !MayLackTime(lands) {
		dateLayout += ", 15:04"
	}
	return lands.Time().In(London).Format(dateLayout)
}
