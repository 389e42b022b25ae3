# shellcheck shell=bash
# Makes Go build quickly, for development. The flags are part of the key of Go's cache, so whatever does not source this
# file compiles everything again. Packages, installs and benchmarks do not, and stay fully optimised.
#
# Your own CGO_CFLAGS and GOFLAGS come last, so they win.

if [ -z "${SETTLE_QUICK_BUILD:-}" ]; then
  export SETTLE_QUICK_BUILD=1 # scripts call each other

  # cgo asks whether each C name is a type by compiling `name *__cgo_undefined__2;`. If it is not, gcc searches for a
  # spelling to suggest, which takes minutes for OpenGL. With this macro the same lines fail at once, as syntax errors.
  probe='-D__cgo_undefined__2=const(cgo_probe)'
  if [ -z "${CGO_CFLAGS:-}" ] && [ -n "$(go env -changed CGO_CFLAGS)" ]; then
    CGO_CFLAGS=$(go env CGO_CFLAGS) # from go env -w
  fi
  export CGO_CFLAGS="-O1 -g0 $probe ${CGO_CFLAGS:-}"

  # Nothing has debugging tables, and Settle's packages are not inlined. The tag migrated_fynedo is left out because it
  # removes locks that the tests need. version.sh explains x11.
  own_flags=$(go env GOFLAGS)
  export GOFLAGS="-tags=x11 -gcflags=all=-dwarf=false '-gcflags=settle.example/settle/...=-dwarf=false -l' $own_flags"

  export GOGC=${GOGC:-400} # the compiler, linker and tests spend memory to save time
fi
