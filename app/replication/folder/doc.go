// Package folder shares changes through a folder that another program syncs, such as a Teams library. Each computer keeps
// one signed transfer file there, with its heads and what the others lack. DESIGN.md gives the rules and their reasons.
// Start with [Folder.Pass].
package folder
