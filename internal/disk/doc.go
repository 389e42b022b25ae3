// Package disk deals with files on people's own computers, where OneDrive or a virus scanner may get in the way.
//
// It renames files that are held, recognises synchronised folders, reads text files in any usual encoding and says what
// to do when saving fails. It also keeps the outbox of draft emails.
package disk
