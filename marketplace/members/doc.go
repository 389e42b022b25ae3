// Package members decides who belongs to a system: people and their roles, computers, organisations and contact details.
// It also names guardians and the always-on computer.
//
// Start with [InvitePerson] and [RevokeDevice]. [ContactOf] says how to reach a member.
package members
