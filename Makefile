# Everything a developer does here. `make` alone shows this list. What soak, twin, test-suites and bench find
# goes to docs/measurements.md.
SHELL := /bin/bash
# the JDK is found the way ./arkeeper finds it, because `java` may be an older one
MVN := source scripts/jdk && find_jdk && mvn -B -ntp
EMULATION_TIMEOUT := -Djunit.jupiter.execution.timeout.default=60m

.DEFAULT_GOAL := help
.PHONY: help build check format generate clean test test-integration test-long test-cluster test-zookeeper test-suites \
	test-arm64 test-machines test-elections coverage soak twin bench verify-release release

help: ## Show this list
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z0-9-]+):.*## (.*)/  \1\t\2/' | expand -t 20

build: ## Compile and package, without tests
	@$(MVN) -q -T2 -DskipTests package

# nice: beside tests it takes only the processor time that they leave. flock: one at a time writes target/error-prone.
check: ## Check the format, and run the linters
	@nice -n 19 scripts/lint
	@mkdir -p .arkeeper-build && source scripts/jdk && find_jdk && nice -n 19 $$(command -v flock >/dev/null && \
	    echo flock .arkeeper-build/check.lock) mvn -B -ntp -q -Perror-prone -Dmdep.skip=true test-compile spotless:check

test: ## Run the quick tests; needs only JDK and Maven
	@scripts/test quick

# Tests of one module start the programs of another, so all are built first.
test-integration: build ## Run the other tests of CI, as root on Debian
	@ARKEEPER_TOOLS=$$(scripts/peers) && export ARKEEPER_TOOLS && scripts/test integration

test-long: build ## Run the tests that are too slow for CI, as root
	@ARKEEPER_TOOLS=$$(scripts/peers) && ARKEEPER_TOOLS+=:$$(scripts/peers recipes) && \
	    ARKEEPER_TOOLS+=:$$(scripts/peers apache) && ARKEEPER_TOOLS+=:$$(scripts/docker-tools) && export ARKEEPER_TOOLS && \
	    scripts/test long

coverage: ## Report the lines that tests run: TIERS="quick integration"
	@scripts/coverage $(TIERS)

test-zookeeper: build ## Run ZooKeeper's tests of the classes that we replace
	@$(MVN) -f scripts/zookeeper-tests.xml surefire:test

test-suites: ## Run other projects' client tests, as root: SUITES=kazoo
	@scripts/test-suites $(SUITES)

format: ## Format all sources
	@$(MVN) -q spotless:apply
	@scripts/lint format

# files/values.json comes first, because the others render the chart, which refuses a value that is not in that file.
generate: ## Rewrite what is made from the chart and the commands
	@$(MVN) -q test -pl charts -am -Dtest=ChartFilesTest -Dgenerate=true
	@$(MVN) -q package -pl charts,cli -am -Dtest.unit.tags=generate -Dgenerate=true \
	    -Dtest.unit.processes=1 -Dsurefire.runOrder=alphabetical

test-arm64: ## Run the arm64 image under emulation, as root
	@ARKEEPER_TOOLS=$$(scripts/peers arm64) && export ARKEEPER_TOOLS ARKEEPER_TOOLS_REQUIRED=true && \
	    $(MVN) verify -pl bundle -am \
	    -Dtest=Arm64ImageIT -Darm64=true $(EMULATION_TIMEOUT)

test-machines: ## Run the bundle's command on old glibc and arm64, as root
	@./arkeeper bundle create -o .arkeeper-build/machines.ark --platform linux/amd64,linux/arm64
	@ARKEEPER_TOOLS=$$(scripts/peers machines):$$(scripts/peers) && export ARKEEPER_TOOLS ARKEEPER_TOOLS_REQUIRED=true && \
	    $(MVN) verify -pl cli -am \
	    -Dtest=OtherMachinesIT -Dbundle=$(CURDIR)/.arkeeper-build/machines.ark $(EMULATION_TIMEOUT)

test-elections: ## Overload members, which must keep their leader: MINUTES=30
	@FULL=$(FULL) scripts/test-elections $(MINUTES)

test-cluster: ## Test on a cluster that it starts, as root: TESTS=TlsIT
	@scripts/test-cluster $(TESTS)

bench: ## Measure: NAME=load; without a name, list the benchmarks
	@scripts/bench $(NAME)

soak: ## Run random faults, as root: MINUTES=60 SEED=1
	@SEED=$(SEED) PAUSE=$(PAUSE) scripts/soak $(MINUTES)

twin: ## Disturb members and plain servers alike: MINUTES=60 SEED=1
	@SEED=$(SEED) CASES='$(CASES)' TIMES=$(TIMES) RELEASE=$(RELEASE) scripts/twin $(MINUTES)

verify-release: ## Run or resume all tests of a release; HOURS=no is shorter
	@exec scripts/verify-release

release: ## Build what is published: KEY=FILE FOLDER=release
	@scripts/release

clean: ## Delete what was built
	@$(MVN) -q clean
	@rm -rf .arkeeper-build
