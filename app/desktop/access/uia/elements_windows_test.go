//go:build wine

package uia

import (
	"fmt"
	"image"
	"testing"

	"golang.org/x/sys/windows"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/internal/test/expect"
)

// Wine cannot pass patterns between processes, so testdata/patterns.c calls them directly. scripts/reader_wine.sh
// builds it against MinGW's headers, which also checks our identifiers and the order of methods.
func TestPatternsFromC(t *testing.T) {
	var done []string
	records := func(what string) func() { return func() { done = append(done, what) } }
	closed, text := false, "Phượng 😀 is\nhere"
	source = access.NewSource(func() *access.Node {
		if closed {
			return &access.Node{Role: access.Window}
		}
		return &access.Node{Role: access.Window, Children: []*access.Node{
			{Role: access.CheckBox, States: access.Checked, Press: records("toggle"), Bounds: image.Rect(10, 20, 40, 60)},
			{Role: access.ComboBox, Value: "Guildford", States: access.Expandable, Press: records("expand")},
			{Role: access.TabList, Children: []*access.Node{
				{Role: access.Tab, States: access.Selected}, {Role: access.Tab, Press: records("select")},
			}},
			{Role: access.Password, Value: "abc"},
			{Role: access.Button, States: access.Covered, Press: records("covered")},
			{
				Role: access.Edit, Value: text, Anchor: 6, States: access.Focused, Focus: records("focus"),
				SetValue: func(s string) { text = s }, SetCaret: func(at int) { records(fmt.Sprint("caret ", at))() },
			},
			{Role: access.Button, Press: func() { closed = true }},
		}}
	}, func(f func()) { f(); source.Refresh() })
	defineElements()
	definePatterns()
	defineText()
	failedLine, _, _ := windows.NewLazyDLL("patterns.dll").NewProc("check").Call(element(source.Refresh().Root, rootProvider))
	expect.Equal(t, int32(failedLine), 0, "the line of patterns.c that failed")
	expect.Equal(t, done, []string{"toggle", "expand", "select", "focus", "caret 7"})
	expect.Equal(t, len(held.pointers)+len(held.elements), 0, "objects that were never released")
}
