// Package written parses names, dates, times of day, rents, lengths of stay, telephones and postcodes as people write
// them. Files, form fields, flags and searches all use it, so they accept the same input. It also tells a typing slip
// from another word, chooses which value stays when two records are merged, and writes CSV for spreadsheets.
//
// A parser must consume its whole input, apart from known words ("incl. bills"), or it fails. Otherwise "2-3 months"
// would be read as 2 nights.
//
// It uses no domain types and only the standard library. Input over a length limit is rejected.
package written
