// Package standing gives all screens the same colour and word for a state, the same words for a booking's next step and
// deadline, and the tabs that several pages share.
package standing
