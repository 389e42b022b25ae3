// Package notice works out what hosts and volunteers must be told, whether they have been, and who must be phoned.
//
// There is no queue. A notice follows from the state of a booking or pairing, and is due until the log records it as
// given. So nothing is lost while a relay is down, and nothing is sent once it is out of date.
//
// Start with who.go. The who_ files decide which agreements have news, and for whom: who_landings.go, for example, says who
// hears when a flight moves. news.go then makes each one's notices, and call_reason.go says whether a lead must phone. The
// news_ files have each kind of news, and the words_ files say it. The email_ and call_ files deliver it, and the link_ files
// have the subjects that people reply with. The plan_ files work out what someone has agreed to do next.
package notice
