// Package bookinglist shows bookings as a chart of rooms by week, under the people who need a bed, or as a sortable list.
package bookinglist
