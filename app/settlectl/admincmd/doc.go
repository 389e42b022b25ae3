// Package admincmd has the commands that set up a system and look after it: members and invitations, employers, sharing
// with other computers, the always-on node, email, backups and this computer's key. Start with [FoundCmd] or [MemberCmd].
package admincmd
