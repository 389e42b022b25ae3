package ui

import (
	"runtime"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Help opens a sheet with the screen's help and the global shortcuts.
func (s *Shell) Help() {
	if s.over.help != nil && s.over.help.IsOpen() {
		return
	}
	var sections []xwidget.HelpSection
	if h, ok := s.screen.(Helper); ok {
		for _, section := range h.Help() {
			sections = append(sections, xwidget.HelpSection(section))
		}
	}
	sections = append(sections, s.speakUpHelp())
	title := "Help"
	if name := s.title(); name != "" {
		title = "Help: " + name
	}
	keys := xwidget.VBox(8, xwidget.NewText(xwidget.Strong, "Keyboard shortcuts"), xwidget.NewKeyList(keyHints()...))
	s.over.help = xwidget.NewSheet(title, xwidget.NewHelpPanel(sections, keys))
	s.over.help.ShowIn(s.over.canvas())
}

func keyHints() []xwidget.KeyHint {
	return []xwidget.KeyHint{
		{Keys: chord("K"), Does: "Search for a page, person or action"},
		{Keys: chord("F"), Does: "Search on this page"},
		{Keys: chord("R"), Does: "Read or copy the text on this page"},
		{Keys: chord("C"), Does: "Copy a list (right-click to copy other text)"},
		{Keys: chord("P"), Does: "Save a list to print"},
		{Keys: chord("Z"), Does: "Undo your last action"},
		{Keys: backKeys(), Does: "Go back to the previous page"},
		{Keys: "Tab", Does: "Move to the next button or field (Shift+Tab to go back)"},
		{Keys: "PgDn", Does: "Scroll down the page (PgUp to scroll up)"},
		{Keys: "Esc", Does: "Close the open panel or menu"},
		{Keys: "F1", Does: "Show this help"},
	}
}

// chord names a key with the system's own main modifier.
func chord(key string) string {
	if runtime.GOOS == "darwin" {
		return "⌘" + key
	}
	return "Ctrl+" + key
}

func backKeys() string {
	if runtime.GOOS == "darwin" {
		return "⌘["
	}
	return "Alt+←"
}

// HelpFor returns the sections for everyone, then those for leads if the user is a lead or coordinator.
func HelpFor(desk Desk, everyone, leads []HelpSection) []HelpSection {
	if desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return append(everyone, leads...)
	}
	return everyone
}

// DoubleBookingsHelp is help for hosts and leads, on Home and in Bookings.
const DoubleBookingsHelp = "A double booking is rare. It can happen if a confirmation arrives after the nights were released, " +
	"or if the computer that managed the room’s calendar was lost or restored. The host and the lead both see a warning. " +
	"The lead can then request one of the other rooms that Settle suggests."
