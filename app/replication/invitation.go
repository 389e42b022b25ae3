package replication

import (
	"errors"
	"regexp"
	"time"

	"settle.example/settle/app/invite"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

// Invitation is a parsed invitation with its original text.
type Invitation struct {
	identity.Invitation
	Text string // as it was read

	recordsIn string // its file, if that holds records too
}

// ParseInvitation reads the text of an invitation's file, or a code as somebody types it. It fails with Invalid and one
// sentence on what is wrong.
func ParseInvitation(text string) (Invitation, error) {
	i, err := identity.ParseInvitation([]byte(text))
	switch {
	case errors.Is(err, identity.ErrNewer):
		return Invitation{}, wrong(err, "This invitation was created in a newer version of Settle. "+
			"Install the latest version, then use the invitation again.")
	case err != nil:
		return Invitation{}, wrong(err, "%s.", firstUpper(err.Error()))
	case !i.Until.IsZero() && time.Now().After(i.Until) && !i.Rehearsal:
		return Invitation{}, expired(i.Until, time.Now())
	}
	i.Person, i.Name = wordsOf(text)
	i.Org, i.Roles, i.Sender = labelled(text, "Organisation"), labelled(text, "Role"), labelled(text, "Invited by")
	return Invitation{Invitation: i, Text: text}, nil
}

func expired(until, now time.Time) error {
	return wrong(nil, "This invitation expired on %s. The date on this computer is %s. "+
		"If that date is correct, ask for a new invitation.", core.DateOf(until).Long(), core.DateOf(now).Long())
}

// ReadInvitation reads an invitation's file; it fails as ParseInvitation does, or where the file cannot be read.
func ReadInvitation(path string) (Invitation, error) {
	text, hasRecords, err := invite.ReadFile(path)
	if err != nil {
		return Invitation{}, wrong(err, "The file cannot be read. Choose the file that your Settle registrar (who manages "+
			"access) gave you.")
	}
	if len(text) > invite.MaxText {
		return Invitation{}, wrong(err, "This file is not an invitation. Choose the small text file that your Settle "+
			"registrar (who manages access) gave you.")
	}
	i, err := ParseInvitation(string(text))
	if errors.Is(err, identity.ErrInvitation) {
		err = wrong(err, "%s Choose the file that your Settle registrar (who manages access) gave you, or ask them to send "+
			"it again.", core.Sentence(err))
	}
	if err == nil && hasRecords {
		i.recordsIn = path
	}
	return i, err
}

func wrong(cause error, sentence string, args ...any) error {
	e := core.Errorf(core.Invalid, sentence, args...).On("invitation")
	e.Err = cause
	return e
}

func firstUpper(s string) string {
	if s == "" || s[0] < 'a' || s[0] > 'z' {
		return s
	}
	return string(s[0]-'a'+'A') + s[1:]
}

// invitationWords matches the sentence for people in an invitation's file. It is only displayed.
var invitationWords = regexp.MustCompile(`(?m)^This invites (.{1,200}) to (?:join|take part in) the Settle system "(.{1,200})"\.\r?$`)

func wordsOf(text string) (person, system string) {
	if m := invitationWords.FindStringSubmatch(text); m != nil {
		return m[1], m[2]
	}
	return "", ""
}

// labelled returns the rest of a short line that starts with a label. It is only displayed.
func labelled(text, label string) string {
	if m := regexp.MustCompile(`(?m)^` + label + `: (\PC{1,200})\r?$`).FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
