#!/bin/sh
# Starts a JVM beside a member with a heap that fits into the container's memory limit, or refuses with exit code 75.
# Beyond that limit the kernel kills the largest process, which is the member, or all processes of the container.
# Usage: fit-heap.sh JAVA [OPTIONS] CLASS [ARGUMENTS], or another program of the Java runtime with its arguments
#
# This is no Java, because a JVM that measures would itself need most of what it asks for. All sizes are MiB.
# docs/design/bundle.md has the rules and the measurements, and the chart's zookeeper.heapBesideClient repeats the sizes.

BESIDE_HEAP=64          # what a JVM takes beside its heap
BESIDE_HEAP_COMPILED=96 # the member and the backup program, which use the optimizing compiler for long
SMALLEST_HEAP=16
SMALLEST_REPLAY_HEAP=32
CLIENT_HEAP=128 # as in client.args
CLIENT=$((BESIDE_HEAP + SMALLEST_HEAP))
CODE=16       # of the page cache; with less, the member waits for its own code
MOST_WAITS=50 # for another process that measures, which may have been stopped

IFS='
'
set -f

# Sets limit, and used to what the kernel cannot reclaim. Fails if the container has no limit.
read_cgroup() {
    folder=/sys/fs/cgroup file=memory.max path=/
    while IFS=: read -r _ controllers own; do
        case ,$controllers, in
        *,memory,*) folder=/sys/fs/cgroup/memory file=memory.limit_in_bytes path=$own && break ;;
        ,,) path=$own ;;
        esac
    done </proc/self/cgroup
    # A runtime without a cgroup namespace names the path of the node, and mounts the container's own folder.
    if [ -r "$folder$path/$file" ]; then folder=$folder$path; fi
    read -r limit <"$folder/$file" || return
    # No limit is "max" in version 2, and 19 digits in version 1.
    case $limit in max | ???????????????????*) return 1 ;; esac
    used=0
    # The files of a tmpfs are on the lists of anonymous pages, although they also count as page cache.
    while IFS=' ' read -r name bytes; do
        case $name in
        active_anon | inactive_anon | unevictable | kernel_stack | pagetables | slab_unreclaimable | sock)
            used=$((used + bytes))
            ;;
        esac
    done <"$folder/memory.stat" || return
    limit=$((limit >> 20)) used=$((used >> 20))
}

# Sets size from a size of Java's options, such as 2G. Fails for what Java would refuse.
read_size() {
    number=${1%[kKmMgGtT]}
    case $number in "" | 0* | *[!0-9]*) return 1 ;; esac
    case $1 in
    *[kK]) size=$((number >> 10)) ;;
    *[mM]) size=$number ;;
    *[gG]) size=$((number << 10)) ;;
    *[tT]) size=$((number << 20)) ;;
    *) size=$((number >> 20)) ;;
    esac
}

# Reads a command. Sets kind, heap (0 if unknown), young, beside, and options to the number of words before the class.
read_command() {
    kind=tool heap=0 young=0 percent=0 beside=$BESIDE_HEAP options=1
    [ "${1##*/}" = java ] || return 0
    kind=program
    shift
    while [ $# -gt 0 ]; do
        case $1 in
        @*/client.args) heap=$CLIENT_HEAP ;;
        @*/member.args) ;;
        -Xmx*) read_size "${1#-Xmx}" && heap=$size ;;
        -XX:MaxHeapSize=*) read_size "${1#*=}" && heap=$size ;;
        -Xmn*) read_size "${1#-Xmn}" && young=$size ;;
        -XX:MaxRAMPercentage=[1-9]*) percent=${1#*=} percent=${percent%%[!0-9]*} ;;
        -cp | -classpath | --class-path | -p | --module-path | --add-modules | --add-opens | --add-exports)
            [ $# -gt 1 ] && shift && options=$((options + 1))
            ;;
        -jar | -m | --module) break ;;
        -*) ;;
        *) break ;;
        esac
        shift
        options=$((options + 1))
    done
    case $#:${1-} in
    1:io.arkeeper.member.Main) kind=member beside=$BESIDE_HEAP_COMPILED ;;
    *:io.arkeeper.member.backup.program.BackupProgram) kind=replay beside=$BESIDE_HEAP_COMPILED ;;
    *:io.arkeeper.member.storage.Compaction) kind=compaction ;;
    esac
    if [ "$heap" = 0 ]; then heap=$((limit * percent / 100)); fi
}

# Sets size to the most that the JVM of the last command takes with this heap. Its collector's tables grow with the heap.
size_with() {
    size=$((beside + $1 + $1 / 32))
}

# Sets member_pid, member_heap, and what the member and the other JVMs may still take. Fails while another process measures.
read_processes() {
    member_heap='' member_growth=0 other_growth=0
    # shellcheck disable=SC2013 # all at once, so that the list has no process that the loop starts
    for pid in $(cat "$folder/cgroup.procs"); do
        [ "$pid" != $$ ] || continue
        # A process has no words for the moment in which it replaces its program.
        words=$(tr '\0' '\n' <"/proc/$pid/cmdline") || continue
        [ -n "$words" ] || words=$(sleep 0.05 && tr '\0' '\n' <"/proc/$pid/cmdline")
        resident=$(sed -n 's/^RssAnon:[^0-9]*\([0-9]*\) kB$/\1/p' "/proc/$pid/status")
        if [ -z "$words" ] || [ -z "$resident" ]; then continue; fi
        # shellcheck disable=SC2086 # one word a line
        set -- $words
        if [ "$1 ${2-}" = "/bin/sh $0" ] && [ "$waits" -lt "$MOST_WAITS" ]; then return 1; fi
        read_command "$@"
        size_with "$heap"
        growth=$((size > resident >> 10 ? size - (resident >> 10) : 0))
        case $kind in
        member) member_pid=$pid member_heap=$heap member_growth=$growth ;;
        tool) ;;
        *) other_growth=$((other_growth + growth)) ;;
        esac
    done
}

# Only the member's own answer counts. The request has no wait, so the answer comes at once. A member that only refuses
# clients still logs each write, and may lead.
is_not_ready() {
    port=$(sed -n 's/^httpPort=//p' "${ARKEEPER_CONFIG:-/etc/arkeeper}/member.properties")
    case $(printf 'GET /readyz HTTP/1.0\r\n\r\n' | nc -w 2 127.0.0.1 "${port:-8080}") in
    *"refuses clients"*) return 1 ;;
    HTTP/1.?" 503"*) ;;
    *) return 1 ;;
    esac
}

read_cgroup 2>/dev/null || exec "$@"
# Of two programs that start together, one must see the other's heap. The one that waits is no longer seen as measuring.
waits=${FIT_HEAP_WAITS:-0}
if ! read_processes 2>/dev/null; then
    export FIT_HEAP_WAITS=$((waits + 1))
    exec sh -c 'sleep "$0"; exec "$@"' "0.$((101 + $$ % 37 * 7))" "$0" "$@"
fi
[ -n "$member_heap" ] || exec "$@"

# Where the kernel kills only one process, it should be this one.
echo 1000 2>/dev/null >/proc/self/oom_score_adj

read_command "$@"
wanted=$heap smallest=$SMALLEST_HEAP
if [ "$kind" = replay ]; then smallest=$SMALLEST_REPLAY_HEAP; fi
size_with "$wanted"
wanted_size=$size
size_with "$smallest"
smallest_size=$size

free=$((limit - CODE - used - other_growth))
spare=$((free - member_growth))
if [ "$spare" -ge $((wanted_size + CLIENT)) ]; then exec "$@"; fi

# The chart and the image may choose a larger heap for a larger limit, unless the heap is set too.
if [ -n "${ARKEEPER_POD_NAME-}" ]; then
    raise="set resources.limits.memory to at least" keep="and keep heap=${member_heap}m"
else
    raise="raise that limit to at least" keep="and keep the heap with ZOO_HEAP_SIZE=$member_heap"
fi
for_wanted="$raise $((limit - spare + wanted_size + CLIENT))Mi $keep"
if [ "$kind" = compaction ] || { [ "$PPID" != "$member_pid" ] && is_not_ready 2>/dev/null; }; then
    # No client depends on this member, and its repair may need the memory that its heap does not use.
    available=$free most=$free
elif [ "$PPID" = "$member_pid" ]; then
    # No user has asked for the member's own verification, so it takes nothing that the member may need.
    available=$spare most=$((spare - CLIENT))
else
    # The smallest heap may take half of what the member has not used yet, so that a new member is not refused a client.
    available=$((spare + member_growth / 2)) most=$((spare - CLIENT))
fi

if [ "$available" -lt "$smallest_size" ]; then
    needs="$raise $((limit - spare + smallest_size))Mi $keep"
    if [ "$kind" = replay ]; then needs="$needs, or to $((limit - spare + wanted_size + CLIENT))Mi for its largest heap"; fi
    if [ "$other_growth" -gt 0 ]; then needs="wait until the other programs in this container have ended, or $needs"; fi
    echo "error: too little memory beside the member: this program needs $smallest_size MiB," \
        "and the container's limit of $limit MiB leaves $((available > 0 ? available : 0)) MiB; $needs" >&2
    exit 75
fi

heap=$(((most - beside) * 32 / 33))
heap=$((heap > smallest ? heap : smallest))
if [ "$heap" -ge "$wanted" ]; then exec "$@"; fi

export MEMORY_ADVICE="the container's limit of $limit MiB leaves a heap of $heap MiB; for $wanted MiB, $for_wanted"
# Java does not start unless its initial heap is larger than the young generation.
young=$((young < heap / 4 ? young : heap / 4))
initial=$((2 * young > SMALLEST_HEAP ? 2 * young : SMALLEST_HEAP))
copied=0
for word; do
    shift
    set -- "$@" "$word"
    copied=$((copied + 1))
    if [ "$copied" = "$options" ]; then
        # shellcheck disable=SC2016 # Java's shell expands it
        set -- "$@" "-Xms${initial}m" "-Xmx${heap}m" \
            '-XX:OnOutOfMemoryError=echo "error: too little memory beside the member: $MEMORY_ADVICE" >&2'
        if [ "$young" -gt 0 ]; then set -- "$@" "-Xmn${young}m"; fi
    fi
done
exec "$@"
