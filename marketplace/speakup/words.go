package speakup

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Sentences that the window and settlectl share.
const (
	Emergency  = "If someone is in danger now, call 999. If a patient is at risk, tell the person in charge straight away."
	NoGuardian = "Your organisation has not added its guardian to Settle. " +
		"To find out who they are, ask your switchboard or look on the staff intranet."
	NoReaders = "The guardian you wrote to can no longer read this concern. Choose another guardian to share it with."
	KeepCode  = "Write this code down and keep it private, as it cannot be shown again. You will need it to read replies. " +
		"It works on this computer, or on one that belongs to a lead, coordinator, registrar or guardian. " +
		"Anyone who has the code can read your concern."
	NotAnonymous = "This is confidential, but not anonymous. The guardian can see whose computer you used and when. " +
		"If someone is at serious risk, the guardian may need to tell other people."
	OthersMayInfer = "Other staff cannot read your concern, but they may be able to tell that you sent something. " +
		"Someone who examines Settle’s files can see that this computer sent an encrypted message, when and roughly how long it was. " +
		"They may guess that it is a concern, especially if a guardian replies soon afterwards. To avoid this, phone the guardian instead."
)

// Names lists guardians for a sentence.
func Names(all []members.Guardian) string {
	var names []string
	for _, g := range all {
		names = append(names, g.Name)
	}
	switch last := len(names) - 1; last {
	case -1:
		return "another guardian"
	case 0:
		return names[0]
	default:
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
}

// ReadsSince says since when, and on how many computers, a guardian reads concerns. A recent date is the only sign of a
// computer that somebody else added in their name.
func ReadsSince(g members.Guardian) string {
	switch computers := g.Reading(); len(computers) {
	case 0:
		return "Does not use Settle to read concerns"
	case 1:
		return "Has used Settle to read concerns since " + computers[0].Since.Long()
	default:
		return fmt.Sprintf("Can read concerns on %d computers. The most recent computer was added on %s", len(computers), computers[len(computers)-1].Since.Long())
	}
}

// whoToCall gives every number, because the first guardian may have handed the concern over.
func whoToCall(guardians []members.Guardian) string {
	var calls []string
	for _, g := range guardians {
		if g.Phone != "" {
			calls = append(calls, g.Name+" on "+g.Phone)
		}
	}
	if len(calls) > 0 {
		return "phone " + strings.Join(calls, " or ")
	}
	return "ask your switchboard for the Freedom to Speak Up guardian"
}

// IfNoReply tells the writer who to call, and when.
func IfNoReply(due core.Date, readers []members.Guardian) string {
	return "If you have not had a reply by " + due.Long() + ", " + whoToCall(readers) + "."
}

// Delivery says whether a letter has left this computer. shared is the last local entry that another computer has
// confirmed.
func Delivery(entry, shared core.Ref) (left bool, sentence string) {
	if entry.Device == shared.Device && entry.Seq > shared.Seq {
		return false, "Your message has been saved, but it may not have been sent yet. " +
			"Settle will send it when this computer next connects to another computer."
	}
	return true, "Your message has been sent. Settle cannot show whether the guardian has received or read it."
}

// LastFromWriter returns the entry of the writer's latest letter.
func (c *Concern) LastFromWriter() core.Ref {
	for _, l := range slices.Backward(c.letters) {
		if l.fromWriter() {
			return l.Ref
		}
	}
	return core.Ref{}
}

// About says, a sentence a line, what the guardian knows of the writer, who can read the concern and until when.
func (c *Concern) About(forWriter bool) string {
	naming, readers := "The person who raised this concern has asked you not to give their name to others.", "No guardian"
	switch {
	case forWriter && c.Named:
		naming = "The guardian can give your name to others."
	case forWriter:
		naming = "You have asked the guardian not to give your name to others."
	case c.Named:
		naming = "The person who raised this concern has agreed that you can give their name to others."
	}
	if len(c.Readers) > 0 {
		readers = Names(c.Readers)
	}
	if c.FromRemoved {
		naming += "\nA computer that was used for this concern has since been removed. Someone other than its owner may have had it."
	}
	kept := "It is kept while it is open, and for 366 days after it is closed."
	if c.State == Closed {
		kept = "It will be deleted after " + c.KeptUntil().Long() + "."
	}
	return fmt.Sprintf("%s\nThis concern was written on a computer registered to %s. "+
		"Other people may also use that computer.\n%s can read this concern.\n%s",
		naming, c.Computer, readers, kept)
}

// NextStep tells the guardian what the concern is waiting for.
func (c *Concern) NextStep() string {
	switch {
	case c.State == Closed:
		return "Will be deleted after " + c.KeptUntil().Long()
	case c.ReplyDue != 0:
		return "Reply by " + c.ReplyDue.Long()
	}
	return "Waiting for a reply from the person who raised it"
}
