// Package pack makes what a newcomer carries through the airport: a document and a calendar file. Neither is stored.
//
// Start with [Read], which gathers a [Pack], and [Pack.Document], which words it. [Pack.Missing] says what it lacks.
// The same parts make the room page, the support page and the letter to a letting agent.
package pack
