// Package importer is the Import page: "Import arrivals", "Import rooms" and so on. It takes a file or pasted rows,
// shows the column mapping and a dry run first, and saves rejected rows for correction.
package importer
