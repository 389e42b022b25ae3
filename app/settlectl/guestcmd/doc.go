// Package guestcmd has the commands about guests and those who help them: arrivals, journeys, packs, volunteers,
// matches, the directory, appeals and today's tasks. Start with [ArrivalCmd] or [PairCmd].
package guestcmd
