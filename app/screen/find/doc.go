// Package find is the room search. A lead enters nights, place, rent and needs, and the results update while they type.
// Two or three rooms can be compared.
package find
