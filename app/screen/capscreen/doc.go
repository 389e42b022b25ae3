// Package capscreen is the Rent cap page: the policy in force, the figures behind every area's cap, and earlier and
// later versions. A coordinator can change the cap, and first sees what that would mean for the listed rooms.
package capscreen
