// Package caution answers one question: what must I read before I do this?
//
// Refusals belong in a command's Decide. Warnings belong here, because the window (Shell.Try) and settlectl ask [Before] about
// every command that they run. A page that shows cautions itself passes them on with [Shown].
// A few cautions are a [Question], and nothing is saved until it is answered.
// Pages ask [About] for the same warnings about people.
package caution
