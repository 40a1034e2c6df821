# Everything a developer does here. `make` alone shows this list. What soak, twin, test-cluster, test-suites and the benches
# find goes to docs/measurements.md.
SHELL := /bin/bash
# the JDK is found the way ./arkeeper finds it, because `java` may be an older one
MVN := source scripts/jdk && find_jdk && mvn -B -ntp
EMULATION_TIMEOUT := -Djunit.jupiter.execution.timeout.default=60m

.DEFAULT_GOAL := help
.PHONY: help build check test test-integration test-long coverage test-zookeeper test-suites format generate test-arm64 test-machines test-elections test-cluster bench-all bench-cluster bench-reconnects bench-handover bench-load bench-busy bench-flood bench-watches bench-join bench-storage bench-healing bench-checks bench-adopt bench-backup bench-data bench-history bench-export bench-malformed soak twin release clean

help: ## Show this list
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z0-9-]+):.*## (.*)/  make \1\t\2/' | expand -t 23

build: ## Compile and package all modules, without tests
	@$(MVN) -q -T2 -DskipTests package

# nice: beside tests it takes only the processor time that they leave. flock: one at a time writes target/error-prone.
check: ## Check the formatting, lint shell, JavaScript and Python, and compile with Error Prone
	@nice -n 19 scripts/lint
	@mkdir -p .arkeeper-build && source scripts/jdk && find_jdk && nice -n 19 $$(command -v flock >/dev/null && \
	    echo flock .arkeeper-build/check.lock) mvn -B -ntp -q -Perror-prone -Dmdep.skip=true test-compile spotless:check

test: ## Run the quick tests and the main job once, as `mvn verify` does; needs only JDK 25 and Maven
	@scripts/test quick

# Tests of one module start the programs of another, so all are built first.
test-integration: build ## Run the other tests for every commit; installs their tools, and so needs root, Debian and micromamba
	@ARKEEPER_TOOLS=$$(scripts/peers) && export ARKEEPER_TOOLS && scripts/test integration

test-long: build ## Run the tests that are too slow for every commit, test-zookeeper and test-suites; needs the same
	@ARKEEPER_TOOLS=$$(scripts/peers) && ARKEEPER_TOOLS+=:$$(scripts/peers recipes) && \
	    ARKEEPER_TOOLS+=:$$(scripts/peers apache) && ARKEEPER_TOOLS+=:$$(scripts/docker-tools) && export ARKEEPER_TOOLS && \
	    { $(MAKE) --no-print-directory -k -o build test-zookeeper test-suites REPORT=-; own=$$?; scripts/test long && exit $$own; }

coverage: ## Report the lines that tests run, in .arkeeper-build/coverage: TIERS="quick integration", by default the first
	@scripts/coverage $(TIERS)

test-zookeeper: build ## Run ZooKeeper's own tests of the classes that the member replaces
	@$(MVN) -f scripts/zookeeper-tests.xml surefire:test

test-suites: ## Run the client tests of kazoo, Curator and ZooKeeper against three members, as root: SUITES=kazoo runs one
	@scripts/test-suites $(SUITES)

format: ## Format all sources
	@$(MVN) -q spotless:apply
	@scripts/lint format

# files/values.json comes first, because the others render the chart, which refuses a value that is not in that file.
generate: ## Rewrite the chart's files/values.json, the tables of its README, its golden files, the alerts' files, and docs/commands.md
	@$(MVN) -q test -pl charts -am -Dtest=ChartFilesTest -Dgenerate=true
	@$(MVN) -q package -pl charts,cli -am -Dtest.unit.tags=generate -Dgenerate=true \
	    -Dtest.unit.processes=1 -Dsurefire.runOrder=alphabetical

test-arm64: ## Run a member of the arm64 image under emulation; needs root and takes minutes
	@ARKEEPER_TOOLS=$$(scripts/peers arm64) && export ARKEEPER_TOOLS ARKEEPER_TOOLS_REQUIRED=true && \
	    $(MVN) verify -pl bundle -am \
	    -Dtest=Arm64ImageIT -Darm64=true $(EMULATION_TIMEOUT)

test-machines: ## Run the bundle's command on glibc 2.17 and 2.28, and on emulated arm64; needs root, micromamba and Linux 6.7
	@./arkeeper bundle create -o .arkeeper-build/machines.ark --platform linux/amd64,linux/arm64
	@ARKEEPER_TOOLS=$$(scripts/peers machines):$$(scripts/peers) && export ARKEEPER_TOOLS ARKEEPER_TOOLS_REQUIRED=true && \
	    $(MVN) verify -pl cli -am \
	    -Dtest=OtherMachinesIT -Dbundle=$(CURDIR)/.arkeeper-build/machines.ark $(EMULATION_TIMEOUT)

test-elections: ## Test that overloaded members keep their leader: MINUTES=30, FULL=65 % of the heap
	@FULL=$(FULL) scripts/test-elections $(MINUTES)

test-cluster: ## Test on a cluster that it starts, as root; or on that of ARKEEPER_TEST_KUBECONFIG=FILE. TESTS=ChartIT,TlsIT runs some
	@scripts/test-cluster $(TESTS)

bench-all: ## Run each benchmark once, on a commit without changes; bench-cluster only if ARKEEPER_TEST_KUBECONFIG is set
	@scripts/bench all

bench-cluster: ## Measure install, roll and a node without power on the cluster of ARKEEPER_TEST_KUBECONFIG
	@scripts/bench cluster

bench-reconnects: ## Measure only the last part of bench-cluster: when clients write again after all pods were deleted
	@scripts/bench-reconnects

bench-handover: ## Measure the time without a leader, beside plain ZooKeeper
	@scripts/bench handover

bench-load: ## Measure the loads of applications and idle servers, beside plain ZooKeeper and the previous release
	@scripts/bench load

bench-busy: ## Measure Java clients with many requests in flight, TLS and starts, beside the same
	@scripts/bench busy

bench-flood: ## Measure a quiet client beside a flood of requests, beside plain ZooKeeper
	@scripts/bench flood

bench-watches: ## Measure the delivery and the heap of watches, beside plain ZooKeeper
	@scripts/bench watches

bench-join: ## Measure joins and restarts with 10^5 and 10^6 znodes, beside plain ZooKeeper
	@scripts/bench join

bench-storage: ## Measure a start with 10^6 znodes and the pause of writes during a snapshot, beside the previous release
	@scripts/bench storage

bench-healing: ## Count what becomes of 100 faults in the files of one server, beside plain ZooKeeper
	@scripts/bench healing

bench-checks: ## Measure what the daily reading of the files costs
	@scripts/bench checks

bench-adopt: ## Measure the gap, time and memory of `adopt`, up to 10^6 znodes
	@scripts/bench adopt

bench-backup: ## Measure what the backup costs, how far it lags, and restores
	@scripts/bench backup

bench-data: ## Measure search and sizes of 10^6 znodes
	@scripts/bench data

bench-history: ## Measure `history` over a million transactions
	@scripts/bench history

bench-export: ## Measure `export` beside writes, up to 10^6 znodes
	@scripts/bench export

bench-malformed: ## Measure what a client notices of malformed messages
	@scripts/bench malformed

soak: ## Run random faults: MINUTES=60, SEED=n to repeat a round, PAUSE=30 ms between requests; all faults only as root
	@SEED=$(SEED) PAUSE=$(PAUSE) scripts/soak $(MINUTES)

twin: ## Disturb members and plain servers alike, as root: MINUTES=60, SEED=n; or CASES=NAME or pauses, TIMES=5; RELEASE=COMMIT for its members
	@SEED=$(SEED) CASES='$(CASES)' TIMES=$(TIMES) RELEASE=$(RELEASE) scripts/twin $(MINUTES)

release: ## Build what is published, signed with KEY=~/arkeeper-keys/arkeeper.key, into FOLDER=release
	@scripts/release

clean: ## Delete what was built
	@$(MVN) -q clean
	@rm -rf .arkeeper-build
