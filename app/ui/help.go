package ui

import (
	"runtime"

	"settle.example/settle/app/xwidget"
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
