// Package volunteers decides who can give which help, and takes a pairing from its request to its end.
//
// Start with [MakeOffer] and [AskVolunteer]. [Helping.Check] decides whether a volunteer suits a guest, and limit.go how much
// they can take on. Package match chooses who to ask.
package volunteers
