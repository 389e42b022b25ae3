// Package spreadsheet turns a CSV or XLSX file into lines of text, as a person would see them. It knows nothing of what
// the columns mean. Every part of a file is read within a limit, and a refusal says what to do with the file.
//
// Start with [ReadCSV] or [OpenWorkbook].
package spreadsheet
