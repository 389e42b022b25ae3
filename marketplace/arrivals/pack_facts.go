package arrivals

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// PackFacts is what an arrival pack needs beside the arrival's page and journey.
type PackFacts struct {
	OrgName   string
	Guardians []string
	SpeakUp   []members.Guardian // the guardians with their details
	KeptDays  int                // see [core.System.Retention]
	Words     command.Words
	History   []*core.Entry // of the arrival, its volunteers' offers and the templates, oldest first
	Listings  []*core.Entry // each version of the rooms that were booked for the arrival, oldest first

	// When the number in [command.SettingLeadPhone] was last entered where there was none, and last replaced or removed.
	PhoneAdded, PhoneReplaced core.Instant

	OwnContact members.ContactHistory // the user's, which that number follows
}
