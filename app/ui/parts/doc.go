// Package parts has what pages are made of, and needs nothing from the shell: cards, labelled facts and folds. It also
// refills a form from a newer record, and copies a table to the clipboard. Start at [Card] and [Fact].
package parts
