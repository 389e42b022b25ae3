package command

// BookingKept is how long after the last night the names in a booking are kept, in days: a right to rent check is kept
// for at least a year after the letting.
const BookingKept = 366
