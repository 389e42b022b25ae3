// Package listing presents rooms in the same way on every screen: photos, features, rent against the area average, the
// map, the journey to work and the [Stay] searched for. It also has the fields that describe a room, such as
// [RoomQuestions].
package listing
