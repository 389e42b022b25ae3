// Package amend corrects, merges and erases a person in every record that describes them.
//
// Start with [SetContact], [SamePerson], [ErasePerson] for a member and [EraseSubject] for a guest. What one computer may
// not erase is left as a duty for the computers that may.
package amend
