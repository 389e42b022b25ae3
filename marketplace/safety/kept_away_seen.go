package safety

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
)

// Seen is a position in each computer's log, by the start of its key. Unlike a time, it cannot be upset by a slow clock
// or by a lead who was offline.
type Seen map[string]uint64

func logOf(ref core.Ref) string { return hex.EncodeToString(ref.Device[:8]) }

// Add moves a position on to include an entry.
func (s Seen) Add(ref core.Ref) { s[logOf(ref)] = max(s[logOf(ref)], ref.Seq) }

// Has reports whether an entry is included.
func (s Seen) Has(ref core.Ref) bool { return ref.Seq <= s[logOf(ref)] }

// withoutOtherHosts is for a host's or volunteer's order, where another's log would show who else has had the guest.
func (s Seen) withoutOtherHosts(sys *core.System, reader core.ID) Seen {
	kept := Seen{}
	for id, d := range sys.Devices {
		log, owner := logOf(core.Ref{Device: id}), sys.Persons[d.Person]
		isOwnOrStaffs := owner != nil && (owner.ID == reader || owner.EverHeld(core.FullRoles))
		if s[log] > 0 && isOwnOrStaffs {
			kept[log] = s[log]
		}
	}
	return kept
}

// String returns the stored form, which [ParseSeen] reads.
func (s Seen) String() string {
	var words []string
	for log, seq := range s {
		words = append(words, log+":"+strconv.FormatUint(seq, 10))
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

// ParseSeen skips what it cannot read, which can only hide more.
func ParseSeen(text string) Seen {
	s := Seen{}
	for word := range strings.FieldsSeq(text) {
		log, digits, _ := strings.Cut(word, ":")
		if seq, err := strconv.ParseUint(digits, 10, 64); err == nil {
			s[log] = seq
		}
	}
	return s
}
