package xwidget

// Search types a query, as a person would.
func (p *CommandPalette) Search(query string) {
	p.search.SetText(query)
	p.searched(query)
}

// Titles returns the titles that are shown at present, the best first.
func (p *CommandPalette) Titles() []string {
	titles := make([]string, len(p.shown))
	for i, c := range p.shown {
		titles[i] = c.Title
	}
	return titles
}

// Masked reports whether the text shows as dots.
func (f *TextField) Masked() bool { return f.entry.Password }

// ScrollToBottom shows the end of the content.
func (s *Scroll) ScrollToBottom() { s.scroll.ScrollToBottom() }

// ScrollToOffset scrolls to a distance from the top.
func (l *RowList) ScrollToOffset(offset float32) { l.list.ScrollToOffset(offset) }

// ScrollToOffset scrolls to a distance from the top.
func (g *Grid) ScrollToOffset(offset float32) { g.list.ScrollToOffset(offset) }

// Messages returns the shown messages, oldest first.
func (t *Toasts) Messages() []string {
	var all []string
	for _, c := range t.cards {
		all = append(all, c.toast.Message)
	}
	return all
}
