package main

import (
	"bufio"
	"os"
	"strings"

	"golang.org/x/term"

	"settle.example/settle/app/internal/location"
	"settle.example/settle/marketplace"
)

// checkPrivate warns before personal details are saved in the shared folder, which syncs at once. A person at a terminal
// is asked first. A script continues, so that a nightly backup does not stop.
func (e *env) checkPrivate(path string) error {
	if path == "" || e.warnedOfShared || !location.IsShared(e.ctx, e.store, path) {
		return nil
	}
	e.warnedOfShared = true
	e.say("%s is in your scheme’s shared folder. %s Keep personal details somewhere private.", line(path), location.WhoCanOpen)
	screen, ok := e.err.(*os.File)
	if e.json || !ok || !term.IsTerminal(int(screen.Fd())) || !atTerminal() {
		return nil
	}
	e.say("Save there anyway? Enter yes or no.")
	typed := make(chan string, 1)
	go func() {
		answer, _ := bufio.NewReader(os.Stdin).ReadString('\n') // no answer means no
		typed <- strings.ToLower(strings.TrimSpace(answer))
	}()
	select {
	case <-e.ctx.Done():
		return e.ctx.Err()
	case answer := <-typed:
		if answer == "yes" || answer == "y" {
			return nil
		}
		return marketplace.Errorf(marketplace.Refused, "Nothing has been saved there. Choose another folder.")
	}
}
