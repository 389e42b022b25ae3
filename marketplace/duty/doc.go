// Package duty decides which entries a computer must write without being asked, as the keeper of a calendar or for a
// host or lead. A store calls [OfRoom], [OfOffer] and [OfMember] after a change, and writes what they return.
package duty
