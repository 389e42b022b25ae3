// Package bookings decides who can have a room on which nights, and takes a booking from its request to the end of the stay.
//
// Start with [Placement.Check], which searches, requests and rechecks all ask. [RequestBooking] begins a booking,
// command.go has the answers to it, and stay.go records what happened. [CallHosts] asks several hosts in turn.
package bookings
