// Package notice works out what hosts and volunteers must be told, whether they have been, and who must be phoned.
//
// There is no queue. A notice follows from the state of a booking or pairing, and is due until the log records it as
// given. So nothing is lost while a relay is down, and nothing is sent once it is out of date.
//
// Start with [Agreement] and [Of]. The news_ files have each kind of news, and the words_ files say it. The email_ and
// call_ files deliver it, and the link_ files have the subjects that people reply with.
package notice
