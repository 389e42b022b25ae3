// Package nights counts the nights that guests stayed, what they cost and saved, and the help that volunteers gave. Its
// figures are exact: package report suppresses the small ones.
//
// Start with [EachStay], which turns a room's bookings into stays, and [Report], which groups them.
package nights
