// Package savefile saves files for the window and settlectl alike. Start with [Write], which writes a file completely or not
// at all. [List] is a list of arrivals, bookings or members, and [WriteDrafts] saves the emails that hosts and volunteers are
// waiting for. location.go decides whether a folder is safe for what is about to be saved there.
// Functions that read the disk must not run on the UI goroutine.
package savefile
