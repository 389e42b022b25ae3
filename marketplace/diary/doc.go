// Package diary keeps leads' notes and reminders about guests, hosts and volunteers.
//
// A note is one entry, sealed to its readers' computers. Each change to its reminder is another, which copies none of
// its words. A key cannot be recalled, so every query asks again who may read.
package diary
