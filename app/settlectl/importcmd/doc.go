// Package importcmd has the commands that import spreadsheets and emails, undo an import, and export what another system
// can import. Start with [importFlags], which the imports of spreadsheets share.
package importcmd
