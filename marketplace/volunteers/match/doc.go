// Package match finds volunteers for newcomers. It ranks them with reasons ([Rank]), shares a cohort among them ([Propose])
// and asks them in turn ([AskInTurn]), without asking anyone for more than they offered. helper.go follows a buddy or mentor
// whom a lead has named.
//
// Every function reads one [command.View].
package match
