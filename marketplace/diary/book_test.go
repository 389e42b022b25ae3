package diary

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestChangesMadeOfflineAllCount(t *testing.T) {
	note, owner := core.ID{1}, core.ID{9}
	line := func(n byte, org string, content fields) *Line {
		return &Line{Entry: &core.Entry{Subject: core.ID{n}, Clock: core.Clock(n)}, Org: org, Fields: content}
	}
	book := newNotebook([]*Line{
		line(4, "RTK", fields{fieldNote: note.String(), fieldDone: "true"}),
		line(3, "RA2", fields{fieldNote: note.String(), fieldOwner: owner.String()}),
		line(2, "RA2", fields{fieldNote: note.String(), fieldDue: "2037-03-07", fieldTurn: "1"}),
		line(0, "RA2", fields{fieldNote: note.String(), fieldDue: "2037-03-09", fieldTurn: "2"}), // by a slow clock
		line(1, "RA2", fields{fieldText: "Phone her", fieldDue: "2037-03-05"}),
		line(5, "RA2", fields{fieldNote: "damaged", fieldDue: "soon"}),
	})
	expect.Len(t, book.reminders, 1, "another trust cannot mark it as done")
	expect.Equal(t, book.reminders[0].owner, owner)
	expect.Equal(t, book.reminders[0].due.String(), "2037-03-09")
}

func TestTextIsBounded(t *testing.T) {
	for _, text := range []string{"", strings.Repeat("é", MaxText+1), "a\x1b[2J", "\xff"} {
		expect.Equal(t, core.CodeOf(checkText(text)), core.Invalid)
	}
	expect.NoError(t, checkText(strings.Repeat("é\n", MaxText/2)))
}

func TestCopiesOfAnEmailAreDoneAndReopenedTogether(t *testing.T) {
	var lines []*Line
	write := func(content fields) []*thread {
		n := byte(len(lines) + 1)
		lines = append(lines, &Line{Entry: &core.Entry{Subject: core.ID{n}, Clock: core.Clock(n)}, Fields: content})
		return newNotebook(lines).reminders
	}
	email := func(digest string) fields {
		return fields{fieldText: "The boiler", fieldDue: "2037-03-05", fieldDigest: digest}
	}
	write(email("a"))
	write(fields{fieldNote: core.ID{1}.String(), fieldDone: "true", fieldTurn: "1"})
	expect.Len(t, write(email("a")), 0)
	expect.Len(t, write(email("b")), 1)
	expect.Len(t, write(fields{fieldNote: core.ID{3}.String(), fieldDone: "false", fieldTurn: "2"}), 3)
}
