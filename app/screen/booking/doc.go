// Package booking is the Booking page, about one booking: its state and next step, the allowed actions, the address
// once confirmed, legal duties, messages and history.
package booking
