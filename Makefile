# Each target installs what it needs, Go itself aside, on Debian and Ubuntu;
# elsewhere it says what is missing. The two to know are `run` and `test`.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.PHONY: vulnerabilities future race soak wine wine-tests keyring mail folder interrupt guide netns crowd fuzz help run settlectl windows install uninstall packages debian quick test test-all lint fmt sim bench shots smoke trial cohort match clean

help:
	@printf '%s\n' \
		'Every day:' \
		'make run        build and open Settle (shows a demo in the terminal if there is no display)' \
		'make test       run the everyday tests: every rule, and the main job from end to end' \
		'make test-all   run those, then the whole-system trials, such as simulated years and random input' \
		'make lint       check the code and the scripts' \
		'make fmt        format the code' \
		'make smoke      test the main tasks in the real window, using the mouse and keyboard' \
		'make shots      save light and dark screenshots of every screen in shots (docs/screens if a page shows it)' \
		'make settlectl  build the command-line program, bin/settlectl' \
		'make clean      remove the built files' \
		'' 'Longer checks:' \
		'make race       test the concurrent code with the race detector' \
		'make future     run the tests with the clock set 3 years ahead' \
		'make sim        run 10,000 simulations of the whole system with faults, and 500 recovery histories (SEEDS=N sets how many, SEED=N repeats one)' \
		'make soak       simulate 1,000 years of use in memory and 50 on real databases, and 200 busy weeks (YEARS=N, STORES=N and HISTORIES=N set how many, YEAR=N repeats one year)' \
		'make fuzz       run the property tests with new seeds and every fuzz target for 10 minutes (TIME=T sets how long, JOBS=N sets how many run at once), then send 200,000 random events to the window (EVENTS=N, SEED=N)' \
		'make bench      run the benchmarks and write the medians to docs/bench.md (TRIAL=FOLDER adds rows)' \
		'make trial TRIAL=FOLDER   import rooms.csv, rooms_unavailable.csv and arrivals.csv from FOLDER' \
		'make cohort TRIAL=FOLDER  follow those arrivals through to their first month on 4 computers' \
		'make match TRIAL=FOLDER   find buddies and drivers for those arrivals on 3 computers that are not connected' \
		'make guide      check the phone guide for arrivals in headless Chromium, with axe-core (needs root)' \
		'make mail       place a cohort with 200 made-up hosts, sending emails through a real Postfix on loopback (needs root)' \
		'make folder     book a room between 3 computers that only share a folder, through Syncthing on loopback (needs root)' \
		'make interrupt  upgrade a data folder with kills and full disks (EARLIER=settlectl of 0.12.0)' \
		'make keyring    test the key of a data folder with a real password store' \
		'make reader     do the main tasks by keyboard, and check what the screen reader Orca says' \
		'make netns      test sharing across separate networks, with outages, packet loss, crashes and a hostile computer (needs root)' \
		'make crowd      connect 200 real settlectl processes to one always-on computer (COMPUTERS=N sets how many)' \
		'' 'Packages:' \
		'make windows    build both programs for Windows into bin/windows' \
		'make install    install both programs in /usr/local, or in PREFIX=FOLDER (make uninstall removes them)' \
		'make packages   build the Windows installers and the .deb files into dist (SIGN_CERT=FILE.p12 signs them)' \
		'make vulnerabilities  look for known vulnerabilities in the dependencies (needs the internet)' \
		'make wine       install, use and upgrade the Windows packages under Wine, without OpenGL' \
		'make wine-tests run the file, lock and network tests under Wine' \
		'make reader-wine  read the Windows window through UI Automation under Wine 10 (needs root)' \
		'make debian     install, use, upgrade and purge both .deb files on a clean Debian system (needs root)'

run:
	@scripts/run.sh

settlectl:
	@scripts/deps.sh cgo
	@mkdir -p bin
	. scripts/version.sh; go build -ldflags "$$stamp" -o bin/settlectl ./app/settlectl

windows:
	@scripts/windows.sh

install uninstall:
	@scripts/install.sh $@ "$(or $(PREFIX),/usr/local)" "$(DESTDIR)"

packages:
	@scripts/packages.sh

wine:
	@scripts/deps.sh windows package wine screen data
	scripts/wine.sh

wine-tests:
	@scripts/deps.sh windows wine
	scripts/wine_tests.sh

debian:
	@scripts/deps.sh window package debian screen data
	scripts/debian.sh

test quick:
	@scripts/deps.sh window
	@scripts/test.sh $(if $(filter test-all,$(MAKECMDGOALS)),rest,quick)

test-all: test
	@scripts/test.sh trials

race:
	@scripts/deps.sh window
	@scripts/test.sh race

future:
	@scripts/deps.sh window
	scripts/future.sh

# These tools hold the whole program in memory, so they must collect as often as usual.
lint: export GOGC ?= 100
lint:
	@scripts/deps.sh window shell
	shellcheck -x scripts/*.sh .ci/run packaging/debian/*.p*
	. scripts/flags.sh; tool=$$(scripts/tools.sh); "$$tool" run ./...
	. scripts/flags.sh; go run ./scripts/unreached

vulnerabilities:
	@scripts/deps.sh window
	scripts/vulnerabilities.sh

fmt:
	. scripts/flags.sh; tool=$$(scripts/tools.sh); "$$tool" fmt

sim:
	go test -tags trials ./app/simulation -run TestSimulation -v -count=1 -timeout 0 $(if $(SEED),-seed $(SEED),-seeds $(or $(SEEDS),10000))
	$(if $(SEED),,go test -tags trials ./app/simulation -run TestAYear -v -count=1 -timeout 0 -years 1)
	$(if $(SEED),,go test -tags trials ./app/simulation -run TestRecovery -count=1 -timeout 0 -histories $(or $(HISTORIES),500))

soak:
	$(if $(YEAR),,go test -tags trials ./marketplace/sqlite -run TestBusyWeeks -count=1 -timeout 0 -histories $(or $(HISTORIES),200))
	go test -tags trials ./marketplace/markettest -run TestYears -count=1 -timeout 0 -days 365 $(if $(YEAR),-year $(YEAR) -years 1,-years $(or $(YEARS),1000))
	go test -tags trials ./marketplace/sqlite -run TestYearsOnStores -v -count=1 -timeout 0 -days 365 $(if $(YEAR),-year $(YEAR),-years $(or $(STORES),50))

fuzz:
	@scripts/deps.sh window
	scripts/test.sh fresh
	scripts/fuzz.sh
	scripts/test.sh ./app -run TestRandomDialogs -count=1 -timeout 0 -events $(or $(EVENTS),200000) -seed $(or $(SEED),1)
	scripts/test.sh ./app -run RandomInput -v -count=1 -timeout 0 -events $(or $(EVENTS),200000) -seed $(or $(SEED),1)

bench:
	@scripts/deps.sh window screen data
	scripts/bench.sh

smoke:
	@scripts/deps.sh window screen data
	scripts/smoke.sh

shots:
	@scripts/deps.sh window screen data
	scripts/shots.sh

trial:
	@scripts/deps.sh cgo data
	scripts/trial.sh "$(TRIAL)"

cohort:
	@scripts/deps.sh cgo data
	scripts/trial_cohort.sh "$(TRIAL)"

match:
	@scripts/deps.sh cgo data
	scripts/trial_match.sh "$(TRIAL)"

guide: settlectl
	@scripts/deps.sh data browser
	scripts/guide.sh

mail: settlectl
	@scripts/deps.sh data mail
	scripts/mail.sh

folder: settlectl
	@scripts/deps.sh data folder
	scripts/folder.sh

interrupt: settlectl
	@scripts/deps.sh data faults
	scripts/interrupt.sh $(EARLIER)

.PHONY: reader reader-wine
reader:
	@scripts/deps.sh window screen data reader
	scripts/reader.sh

reader-wine:
	@scripts/deps.sh windows debian screen
	scripts/reader_wine.sh

keyring:
	@scripts/deps.sh cgo keyring
	scripts/keyring.sh

netns:
	@scripts/deps.sh cgo data netns
	scripts/netns.sh
	scripts/discover.sh

crowd:
	@scripts/deps.sh cgo data netns
	scripts/crowd.sh

clean:
	rm -rf bin .bin dist
