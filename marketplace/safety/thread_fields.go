package safety

import (
	"encoding/hex"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
)

// fields is a sealed part. A value that does not parse reads as zero.
type fields map[core.Field]string

// The sealed fields. Numbers are never reused.
const (
	fieldAct  core.Field = 140
	fieldBy   core.Field = 141 // of a copy: the author of the original
	fieldAt   core.Field = 142 // of a copy: the clock of the original
	fieldText core.Field = 143

	fieldPerson    core.Field = 144 // the member whom it is about
	fieldHidden    core.Field = 145 // the members who must not read it
	fieldRooms     core.Field = 146
	fieldHomes     core.Field = 147
	fieldAddresses core.Field = 148 // a line each
	fieldOutcodes  core.Field = 149 // a line each

	fieldKind     core.Field = 150
	fieldBooking  core.Field = 151
	fieldPairing  core.Field = 152
	fieldGuests   core.Field = 153
	fieldOrigin   core.Field = 154
	fieldOwner    core.Field = 155
	fieldAbout    core.Field = 156 // the side whom it is about
	fieldParty    core.Field = 157 // the host or volunteer of the booking or pairing
	fieldReporter core.Field = 158 // if that is not the author

	// Stored stops may have field 159, which nothing reads.

	fieldFrom  core.Field = 160
	fieldSafe  core.Field = 161
	fieldGoing core.Field = 162
	fieldAgain core.Field = 163

	fieldAtRisk core.Field = 164 // 1 if the guest is the person at risk

	fieldCorrection core.Field = 165 // of a withdrawal: the ID of the correction that it follows

	fieldUnchecked core.Field = 166 // 1 if the writer's computer could not tell who else is around the guest
	fieldSince     core.Field = 167 // of an order: when the stop was made

	// What a coordinator has taken out of a stop, a line each.
	fieldSparedHomes     core.Field = 171
	fieldSparedHosts     core.Field = 172
	fieldSparedAddresses core.Field = 173

	fieldChecks core.Field = 170 // a line each

	fieldReason core.Field = 175 // a private reason, beside its plain code in the same entry

	fieldSeen      core.Field = 176 // see [Seen]
	fieldSent      core.Field = 177 // a receipt for each order
	fieldComputers core.Field = 178 // a line each

	fieldWithdrawn core.Field = 238 // the ID of a warning
)

// The values of fieldAct.
const (
	actReport = "report"
	actNote   = "note"
	actTake   = "take"
	actClose  = "close"
	actReopen = "reopen"
	actHide   = "hide"
	actAvoid  = "avoid" // for a guest's new trust

	actWithdraw = "withdraw" // an actAvoid
	actTell     = "tell"     // the reporter, of a correction

	actCover  = "cover" // begins or widens a stop
	actOrder  = "order"
	actResume = "resume"

	actAnswers  = "answers"
	actChoice   = "choice"
	actFollowUp = "follow-up" // of unhappy answers
	actMisfile  = "misfile"   // of a guest's answers
)

func (f fields) lines(field core.Field) []string {
	return with(nil, strings.Split(f[field], "\n")...)
}

func (f fields) id(field core.Field) core.ID {
	id, _ := core.ParseID(f[field]) // zero if it is not one
	return id
}

func (f fields) ids(field core.Field) (all []core.ID) {
	for _, line := range f.lines(field) {
		if id, err := core.ParseID(line); err == nil {
			all = with(all, id)
		}
	}
	return all
}

func (f fields) devices(field core.Field) (all []core.DeviceID) {
	for _, line := range f.lines(field) {
		if key, err := hex.DecodeString(line); err == nil && len(key) == len(core.DeviceID{}) {
			all = append(all, core.DeviceID(key))
		}
	}
	return all
}

func deviceLines(all []core.DeviceID) string {
	var lines []string
	for _, id := range all {
		lines = append(lines, hex.EncodeToString(id[:]))
	}
	return strings.Join(lines, "\n")
}

func (f fields) number(field core.Field) uint64 {
	n, err := strconv.ParseUint(f[field], 10, 64)
	if err != nil {
		return 0
	}
	return n
}

func idLines(all ...core.ID) string {
	var lines []string
	for _, id := range ids(all...) {
		lines = append(lines, id.String())
	}
	return strings.Join(lines, "\n")
}

func digits[N ~uint8 | ~uint64](n N) string { return strconv.FormatUint(uint64(n), 10) }
