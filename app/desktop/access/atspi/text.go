package atspi

import (
	"github.com/godbus/dbus/v5"

	"settle.example/settle/app/desktop/access"
)

// The units for each AtspiTextBoundaryType and AtspiTextGranularity. A sentence is read as its paragraph.
var (
	boundaries = []access.Unit{
		access.Character, access.Word, access.Word, access.Paragraph, access.Paragraph, access.Line, access.Line,
	}
	granularities = []access.Unit{access.Character, access.Word, access.Paragraph, access.Line, access.Paragraph}
)

func (a *Adapter) text() methods {
	around := func(units []access.Unit) any {
		return func(m dbus.Message, at int32, unit uint32) (string, int32, int32, failure) {
			if unit >= uint32(len(units)) {
				return "", 0, 0, &dbus.ErrMsgInvalidArg
			}
			n := a.node(m)
			from, to := n.Around(units[unit], int(at))
			return n.Slice(from, to), int32(from), int32(to), nil
		}
	}
	// Text has no attributes, but Orca ignores the caret unless it can ask for them.
	plain := func(m dbus.Message, _ int32) (attributes, int32, int32, failure) { //nolint:unparam // AT-SPI fixes the signature
		return nil, 0, int32(a.node(m).Length()), nil
	}
	// The description does not locate single letters.
	bounds := func(m dbus.Message, _ int32, coordinates uint32) (x, y, width, height int32, _ failure) { //nolint:unparam // likewise
		e := a.extents(m, coordinates)
		return e.X, e.Y, e.Width, e.Height, nil
	}
	return methods{
		"GetTextAtOffset":      around(boundaries),
		"GetStringAtOffset":    around(granularities),
		"GetAttributes":        plain,
		"GetCharacterExtents":  bounds,
		"GetDefaultAttributes": func() (attributes, failure) { return nil, nil },
		"GetNSelections":       about(a, func(n *access.Node) int32 { return flag(n.Anchor != n.Caret) }),
		"GetAttributeRun": func(m dbus.Message, at int32, _ bool) (attributes, int32, int32, failure) {
			return plain(m, at)
		},
		"GetRangeExtents": func(m dbus.Message, from, _ int32, coordinates uint32) (_, _, _, _ int32, _ failure) {
			return bounds(m, from, coordinates)
		},
		"GetText": func(m dbus.Message, from, to int32) (string, failure) {
			n := a.node(m)
			if to < 0 {
				to = int32(n.Length())
			}
			return n.Slice(int(from), int(to)), nil
		},
		"GetSelection": func(m dbus.Message, _ int32) (int32, int32, failure) {
			from, to := a.node(m).Selection()
			return int32(from), int32(to), nil
		},
		"SetCaretOffset": func(m dbus.Message, at int32) (bool, failure) {
			return a.source.SetCaret(a.node(m).ID, int(at)) == nil, nil
		},
	}
}

func (a *Adapter) editableText() methods {
	return methods{"SetTextContents": func(m dbus.Message, text string) (bool, failure) {
		return a.source.SetValue(a.node(m).ID, text) == nil, nil
	}}
}
