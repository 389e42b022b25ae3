// Package safetycmd has the commands that keep people and their details safe: approvals, incidents, stops, concerns, the
// access log, subject access and erasure. Private text comes from standard input, never from an argument.
// Start with [IncidentCmd].
package safetycmd
