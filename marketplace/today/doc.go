// Package today decides which tasks a person has, puts them in order and words them.
//
// Everything here is a function of the rows and the [Source] that it is given, including the person and the time.
// Finding a task is cheap. Wording it means decrypting names and trying commands, so only tasks that are shown are worded.
//
// Start with [AgendaOf] and its finders. rows.go has what they read, gather.go chooses the rows that need a rule, and
// kinds.go lists every kind of task.
package today
