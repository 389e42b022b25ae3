package notice

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// This file explains why a computer cannot show something that was sent to its user, and what to do.

// UnreadableCause is why an entry's sealed details cannot be read. Zero means that they can, or that there are none.
type UnreadableCause int

// The causes.
const (
	UnreadableNotArrived UnreadableCause = iota + 1 // the private part is on another computer
	UnreadableNoKey
	UnreadableExpired // by this computer's date
)

// KeyGranters are the names of the people whose computers can give this one a key that it lacks.
type KeyGranters []string

// OwnComputerGranter stands for the user among the granters.
const OwnComputerGranter = ""

// MessagesForOthers is for a lead who acts for a host, but is not among the readers.
const MessagesForOthers = "There are messages that only the host and the guest’s leads can read."

const checkComputerDate = "If you did not expect this, check this computer’s date."

// Ask says who must open Settle. It names at most 3 people.
func (g KeyGranters) Ask() string {
	if slices.Contains(g, OwnComputerGranter) {
		return "Open Settle on your other computer"
	}
	return "Ask " + strings.Join(g[:min(len(g), 3)], " or ") + " to open Settle"
}

// Swap is Ask for a computer that shares by hand.
func (g KeyGranters) Swap() string {
	if slices.Contains(g, OwnComputerGranter) {
		return "Swap transfer files with your other computer"
	}
	return "Swap transfer files with " + strings.Join(g[:min(len(g), 3)], " or ")
}

// remedy says what to do. otherwise is the advice for when waiting will not help.
func (g KeyGranters) remedy(why UnreadableCause, otherwise string) string {
	switch {
	case why == UnreadableNotArrived:
		return "Keep Settle open and connected. If it is urgent, " + otherwise + "."
	case len(g) > 0:
		return g.Ask() + ", so that this computer gets access. If you use transfer files, swap files instead. " +
			"If it is urgent, " + otherwise + "."
	}
	return "If this continues, " + otherwise + "."
}

// Address explains an address that was sent.
func (g KeyGranters) Address(why UnreadableCause) string {
	const sent, otherwise = "The latest address and phone number have been sent, but ", "ask the host or another lead for them"
	switch why {
	case UnreadableNotArrived:
		return sent + "have not reached this computer. " + g.remedy(why, otherwise)
	case UnreadableExpired:
		return "The address and phone number have passed their deletion date. " + checkComputerDate
	case UnreadableNoKey:
		return sent + "this computer cannot read them. " + g.remedy(why, otherwise)
	}
	return ""
}

// Messages explains a booking's messages, counted by cause. perhaps means that there may be others without a key.
func (g KeyGranters) Messages(count map[UnreadableCause]int, perhaps bool) string {
	const otherwise = "ask the sender to write again"
	var said []string
	if n := count[UnreadableNoKey]; n > 0 {
		said = append(said, "This computer cannot read "+plural.Count(n, "message", "messages")+".", g.remedy(UnreadableNoKey, otherwise))
	} else if perhaps && len(g) > 0 {
		said = append(said, "There may be earlier messages that this computer cannot read.", g.remedy(UnreadableNoKey, "ask another lead"))
	}
	if n := count[UnreadableNotArrived]; n > 0 {
		said = append(said, plural.Count(n, "message has", "messages have")+" not reached this computer yet.", g.remedy(UnreadableNotArrived, otherwise))
	}
	if n := count[UnreadableExpired]; n > 0 {
		said = append(said, plural.Count(n, "message has passed its", "messages have passed their")+" deletion date.", checkComputerDate)
	}
	return strings.Join(said, " ")
}

// anyUnreadable reports whether any of the entries has sealed details, not erased, that cannot be read.
func anyUnreadable(v command.View, entries ...core.Ref) (bool, error) {
	for _, ref := range entries {
		if ref.IsZero() {
			continue
		}
		if found, err := v.Index().IsUnreadable(ref); err != nil || found {
			return true, err
		}
	}
	return false, nil
}
