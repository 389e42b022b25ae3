// Package uia serves the window's description to screen readers on 64-bit Windows, through UI Automation.
package uia
