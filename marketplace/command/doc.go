// Package command holds what all commands share. A [Command] is a user's action: it reads a [View], and decides which
// entries to write or why to refuse. Start with command.go and view.go.
//
// A [Batch] runs several commands at once, an [Index] finds records, and a [Way] suggests a command that would fix a
// refusal, a [Gap] or a [Task]. Each command is in the package of its subject.
package command
