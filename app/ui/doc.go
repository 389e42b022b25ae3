// Package ui is the window's shell: navigation, routes, dialogs, search and background work. Start at [Desk] in
// screen.go, then [Shell]. DESIGN.md gives the reasons.
//
// Each screen is a package in app/screen. It declares the few queries it needs as an interface, and is given a [Desk]
// for everything that it asks of the shell. Screens know neither SQL nor the network, nor each other: to go somewhere
// else they name a [Route]. The composition root in package app registers them.
package ui
