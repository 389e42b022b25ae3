// Package cards has the cards that several screens show: a record's History, the notes about a person, and the [OwnPage]
// on which someone sees their own hosting and volunteering.
package cards
