// Package bookinglist is the Bookings page: a chart of rooms by week, under the people who need a bed, or a sortable
// list. It is also the Beds needed page, under Reports.
package bookinglist
