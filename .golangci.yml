# Nothing by default: each check below is here because it finds defects in
# code like this, and a finding is an error, never a warning to scroll past.
version: "2"

run:
  build-tags: [trials, x11] # with x11, GLFW is compiled as it is for the smoke test

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - errorlint
    - exhaustive
    - forbidigo
    - govet
    - ineffassign
    - modernize
    - revive
    - rowserrcheck
    - sloglint
    - sqlclosecheck
    - staticcheck
    - unparam
    - unused

  settings:
    depguard:
      # The full set of forbidden arrows, transitive ones too, is in
      # internal/repository/arch_test.go; these few show up while you type.
      rules:
        desktop-only:
          list-mode: lax
          files: ["**/*.go", "!**/main.go"]
          deny:
            - pkg: fyne.io/fyne/v2/app
              desc: only the root main.go may import it, so that every test builds without OpenGL
        one-error-style:
          list-mode: lax
          deny:
            - pkg: io/ioutil
              desc: use os and io
            - pkg: github.com/pkg/errors
              desc: use errors and fmt.Errorf with %w
            - pkg: log$
              desc: use log/slog
        no-sql-outside-the-store:
          list-mode: lax
          files: ["**/*.go", "!**/marketplace/sqlite/**"]
          deny:
            - pkg: database/sql
              desc: only marketplace/sqlite talks to the database
            - pkg: github.com/mattn/go-sqlite3
              desc: only marketplace/sqlite talks to the database

    exhaustive:
      # A switch over a state names every state, or has a default. The pattern
      # matches every type whose name does not end in "State".
      default-signifies-exhaustive: true
      ignore-types: "([^e]|[^t]e|[^a]te|[^t]ate|[^S]tate)$"

    forbidigo:
      forbid:
        - pattern: ^fyne\.Do(AndWait)?$
          msg: use xwidget.Enter, which is safe while the window closes

    modernize:
      # Worth a builder where strings grow long; ours join a few words.
      disable: [stringsbuilder]

    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: dot-imports
        - name: empty-block
        - name: error-naming
        - name: error-return
        - name: errorf
        - name: exported
          arguments: [disableStutteringCheck]
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: var-declaration
        - name: var-naming

    sloglint:
      attr-only: true
      static-msg: true
      key-naming-case: snake

    staticcheck:
      # QF are suggestions of taste; comments and names are revive's.
      checks: [all, -QF*, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022]

  exclusions:
    rules:
      # A test's setup may ignore the error of a Close that it is not about.
      - path: _test\.go
        linters: [errcheck]
        source: "defer .*Close"
      # A test spells its values out at the call, and its fakes need not fail.
      - path: _test\.go
        linters: [unparam]
        text: "always receives|is always nil"
      # What these mean is said once: at core.Fact, and at the type.
      - path: marketplace/
        linters: [revive]
        text: "exported method .*\\.(Kind|Version|Label|MarshalText) should have comment"
      # The one place that may, and tests with an app of their own.
      - path: app/xwidget/enter\.go|_test\.go
        linters: [forbidigo]
      # And these at ui.Desk.
      - path: app/ui/uitest/
        linters: [revive]
        text: "exported method Desk\\."
      # And these at command.Index.
      - path: marketplace/markettest/
        linters: [revive]
        text: "exported method Stubs\\."

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable: [gofumpt, goimports]
  settings:
    gofumpt:
      module-path: settle.example/settle
    goimports:
      local-prefixes: [settle.example/settle]
