// Package importer imports a file or pasted rows. It shows the column mapping and a dry run first, and saves rejected
// rows for correction.
package importer
