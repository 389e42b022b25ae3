// Package setup decides how the desktop and settlectl start: where the data folder is, what the IT team's policy says, and
// which keyring keeps this computer's secret. It opens a store, founds a system or builds the demo, and has no UI.
// Start with [Open] and [Found].
package setup
