// Package cli is what settlectl's commands share. It decides how a command opens the store, reads what was typed, prints its
// answer and fails. It has no command of its own.
//
// Start with [Env]. A command finds its record with [Env.WithID], saves with [Env.Do] and prints with [Env.Answer].
// [CommandLine] gives the line that runs a command of the marketplace.
package cli
