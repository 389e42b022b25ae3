// Package report writes one [Report] as terminal text, CSV, XLSX, PDF or HTML. It also suppresses small numbers
// ([Publish]) in all figures that leave a computer, and writes the lines of calendar files.
//
// Callers pass figures as counts and cells; [Nights] and [Agreement] build those from the marketplace's types. Money
// is int64 pence and dates are days. Texts are untrusted and are made safe for each format here. DESIGN.md explains the
// suppression.
package report
