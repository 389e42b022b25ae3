package desktop

import (
	"fmt"
	"io/fs"
	"net"
	"os"
	"regexp"
	"runtime"
	"strings"
	"syscall"

	"settle.example/settle/marketplace/core"
)

// describeError gives the causes of an error without its messages for people, its paths or its addresses.
func describeError(err error) string {
	switch e := err.(type) { //nolint:errorlint // it walks the chain itself
	case nil:
		return ""
	case *core.Error:
		return joinCause(string(e.Code), describeError(e.Err))
	case *fs.PathError:
		return joinCause(e.Op, describeError(e.Err))
	case *os.LinkError:
		return joinCause(e.Op, describeError(e.Err))
	case *net.OpError:
		return joinCause(e.Op, describeError(e.Err))
	case syscall.Errno, runtime.Error:
		return e.Error()
	case interface{ Unwrap() []error }:
		var all []string
		for _, cause := range e.Unwrap() {
			all = append(all, describeError(cause))
		}
		return strings.Join(all, "; ")
	case interface{ Unwrap() error }:
		if cause := e.Unwrap(); cause != nil {
			own, _, _ := strings.Cut(err.Error(), cause.Error())
			return joinCause(scrub(strings.TrimSuffix(own, ": ")), describeError(cause))
		}
	}
	return fmt.Sprintf("%s (%T)", scrub(err.Error()), err)
}

func joinCause(context, cause string) string {
	if context == "" || cause == "" {
		return context + cause
	}
	return context + ": " + cause
}

var (
	// A path may contain spaces, so it is taken to run to the next colon.
	quotedOrPath = regexp.MustCompile(`"(\\.|[^"\\])*"?|“[^”]*”?|(^|\s)'[^']*'?|\S*[/\\][^:]*`)
	plainWord    = regexp.MustCompile(`^\(?([a-z][a-z_']*|Fyne|Cause|At|Error|Failed|GLFW|OpenGL|UNIQUE|CHECK|NOT|NULL|SQL)[:,.;)]*$`)
	sourceLine   = regexp.MustCompile(`^\s*At: .*/(\w+\.go:\d+)$`)
	gaps         = regexp.MustCompile(`…( …)+`)
)

// scrub keeps the plain lower-case words that programmers write. Names, numbers, addresses, paths and quotations go.
func scrub(text string) string {
	if source := sourceLine.FindStringSubmatch(text); source != nil {
		return "At: " + source[1]
	}
	text = strings.NewReplacer("I/O", "io", "i/o", "io").Replace(text)
	words := strings.Fields(quotedOrPath.ReplaceAllString(text, " … "))
	for i, word := range words {
		if !plainWord.MatchString(word) {
			words[i] = "…"
		}
	}
	return gaps.ReplaceAllString(strings.Join(words, " "), "…")
}
