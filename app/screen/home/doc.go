// Package home is the Home page: today's tasks, and a few figures at the side.
package home
