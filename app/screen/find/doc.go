// Package find is the "Find a room" page. A lead enters nights, place, rent and needs, and the results update while
// they type. It also has "Compare rooms", for two or three of them.
package find
