// Package reportcmd has the commands that report on a scheme and record its progress: nights, help given, the board paper,
// self-assessments, pledges and workforce figures. Start with [NightsCmd].
package reportcmd
