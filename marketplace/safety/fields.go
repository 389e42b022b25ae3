package safety

import (
	"encoding/hex"
	"strconv"
	"strings"

	"settle.example/settle/marketplace"
)

// fields is a sealed part. A value that does not parse reads as zero.
type fields map[marketplace.Field]string

// The sealed fields. Numbers are never reused.
const (
	fieldAct  marketplace.Field = 140
	fieldBy   marketplace.Field = 141 // of a copy: the author of the original
	fieldAt   marketplace.Field = 142 // of a copy: the clock of the original
	fieldText marketplace.Field = 143

	fieldPerson    marketplace.Field = 144 // the member whom it is about
	fieldHidden    marketplace.Field = 145 // the members who must not read it
	fieldRooms     marketplace.Field = 146
	fieldHomes     marketplace.Field = 147
	fieldAddresses marketplace.Field = 148 // a line each
	fieldOutcodes  marketplace.Field = 149 // a line each

	fieldKind     marketplace.Field = 150
	fieldBooking  marketplace.Field = 151
	fieldPairing  marketplace.Field = 152
	fieldGuests   marketplace.Field = 153
	fieldOrigin   marketplace.Field = 154
	fieldOwner    marketplace.Field = 155
	fieldAbout    marketplace.Field = 156 // the side whom it is about
	fieldParty    marketplace.Field = 157 // the host or volunteer of the booking or pairing
	fieldReporter marketplace.Field = 158 // if that is not the author

	fieldHeard marketplace.Field = 159 // the removals and withdrawals that the writer's computer holds

	fieldFrom  marketplace.Field = 160
	fieldSafe  marketplace.Field = 161
	fieldGoing marketplace.Field = 162
	fieldAgain marketplace.Field = 163

	fieldAtRisk marketplace.Field = 164 // 1 if the guest is the person at risk

	fieldCorrection marketplace.Field = 165 // of a withdrawal: the ID of the correction that it follows

	fieldChecks marketplace.Field = 170 // a line each

	fieldReason marketplace.Field = 175 // a private reason, beside its plain code in the same entry

	fieldSeen      marketplace.Field = 176 // see keptaway.Seen
	fieldSent      marketplace.Field = 177 // a receipt for each order
	fieldComputers marketplace.Field = 178 // a line each

	fieldWithdrawn marketplace.Field = 238 // the ID of a warning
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

func (f fields) lines(field marketplace.Field) []string {
	return with(nil, strings.Split(f[field], "\n")...)
}

func (f fields) id(field marketplace.Field) marketplace.ID {
	id, _ := marketplace.ParseID(f[field]) // zero if it is not one
	return id
}

func (f fields) ids(field marketplace.Field) (all []marketplace.ID) {
	for _, line := range f.lines(field) {
		if id, err := marketplace.ParseID(line); err == nil {
			all = with(all, id)
		}
	}
	return all
}

func (f fields) devices(field marketplace.Field) (all []marketplace.DeviceID) {
	for _, line := range f.lines(field) {
		if key, err := hex.DecodeString(line); err == nil && len(key) == len(marketplace.DeviceID{}) {
			all = append(all, marketplace.DeviceID(key))
		}
	}
	return all
}

func deviceLines(all []marketplace.DeviceID) string {
	var lines []string
	for _, id := range all {
		lines = append(lines, hex.EncodeToString(id[:]))
	}
	return strings.Join(lines, "\n")
}

func (f fields) number(field marketplace.Field) uint64 {
	n, err := strconv.ParseUint(f[field], 10, 64)
	if err != nil {
		return 0
	}
	return n
}

func idLines(all ...marketplace.ID) string {
	var lines []string
	for _, id := range ids(all...) {
		lines = append(lines, id.String())
	}
	return strings.Join(lines, "\n")
}

func digits[N ~uint8 | ~uint64](n N) string { return strconv.FormatUint(uint64(n), 10) }
