// Package home is the start page: today's tasks, and a few figures at the side.
package home
