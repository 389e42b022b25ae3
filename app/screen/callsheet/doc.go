// Package callsheet is the Requests page, on which a lead phones hosts and volunteers, records their answers and
// confirms bookings. Emailed replies are pasted or dropped here too.
package callsheet
