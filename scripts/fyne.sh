#!/usr/bin/env bash
# Makes a temporary copy of Fyne that paints with internal/painter instead of OpenGL, for Windows.
# Prints the path of a go.mod that uses it, for `go build -modfile`.
set -euo pipefail
cd "$(dirname "$0")/.."

into=.bin/fyne
go mod download fyne.io/fyne/v2
rm -rf "$into"
mkdir -p "$into/v2/internal/settle/painter"
tar -C "$(go list -m -f '{{.Dir}}' fyne.io/fyne/v2)" --exclude=testdata --exclude='*_test.go' --mode=u+w -c . |
  tar -C "$into/v2" -x
rm -r "$into/v2/internal/painter/gl"
cp -R packaging/windows/_fyne/. "$into/v2/internal"
cp internal/painter/*.go "$into/v2/internal/settle/painter"

# hook FILE OLD NEW replaces a piece of one line, which must be there exactly once. FILE is relative to the desktop driver.
hook() {
  local file=$into/v2/internal/driver/glfw/$1 text
  if [ "$(grep -cF -- "$2" "$file")" != 1 ]; then
    printf 'Fyne has changed: %s does not contain "%s" exactly once. Update the hook in scripts/fyne.sh.\n' "$1" "$2" >&2
    exit 1
  fi
  text=$(<"$file")
  printf '%s\n' "${text/"$2"/"$3"}" >"$file"
}

# No OpenGL context.
hook window_desktop.go 'initWindowHints()' 'glfw.WindowHint(glfw.ClientAPI, glfw.NoAPI)'
hook window.go 'w.view().MakeContextCurrent()' ''
hook window.go 'w.DetachCurrentContext()' ''
# The picture goes straight to the window.
hook window_desktop.go 'w.processRefresh()' 'w.canvas.Painter().Exposed = true; w.processRefresh()'
hook loop.go 'view.SwapBuffers()' 'w.present()'
# An idle loop sleeps until there is input, a function to run or the end.
hook loop.go 'd.pollEvents()' 'd.sleepWhileIdle(); d.pollEvents()'
hook loop.go 'if wait {' 'wakeForFunction(); if wait {'
hook loop.go 'f.f()' 'rest.Taken(); f.f()'
hook driver.go 'close(d.done)' 'close(d.done); wakeToQuit()'
# The text cursor does not blink, which would keep the loop awake for as long as a field has the focus.
hook ../../../widget/entry.go 'if settings.ShowAnimations() {' 'if false {'

# Fyne only rescales a visible window that moves, so it misses a change in Settings, and docking while in the tray.
hook window_desktop.go '// other platforms handle this using older APIs' 'w.followScale()'
hook window.go 'func (w *window) doShowAgain() {' 'func (w *window) doShowAgain() { defer w.followScale()'
# A larger scale would push the window past the edges of the screen, even if it is maximised.
hook window_desktop.go 'w.viewport.SetSize(newWidth, newHeight)' 'w.resizeForScale(newWidth, newHeight)'

# Setting the theme of a window that has never been shown, as with --background, would crash.
hook window_windows.go '== "windows" {' '== "windows" && w.view() != nil {'

cp go.mod go.sum "$into"
go mod edit -replace "fyne.io/fyne/v2=./$into/v2" "$into/go.mod"
printf '%s\n' "$into/go.mod"
