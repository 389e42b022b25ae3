package speakup

import "settle.example/settle/marketplace"

// endingDays is for how long both sides are warned before a concern that is still open is deleted.
const endingDays = 30

func (c *Concern) isEnding(today marketplace.Date) bool {
	return c.State != Closed && today+endingDays > marketplace.LetterKeptUntil(c.Written)
}

// EndingWarning says what to do about a concern that is still open and will soon be deleted. For any other it is empty.
func (c *Concern) EndingWarning(today marketplace.Date, forWriter bool) string {
	if !c.isEnding(today) {
		return ""
	}
	advice := "Ask the person who raised it to raise a new concern if they still need help."
	if forWriter {
		advice = "If you still need help, raise a new concern."
	}
	return "This concern is still open, but it will be deleted with all its replies after " +
		marketplace.LetterKeptUntil(c.Written).Long() + ". " + advice
}
