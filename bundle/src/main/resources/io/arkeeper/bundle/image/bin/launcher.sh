#!/bin/sh
# Starts the program of the Java runtime that has the name by which this script was called.
#
# The default seccomp profiles of Docker before 20.10.10 and containerd before 1.4.10 and 1.5.6 refuse clone3 with EPERM.
# The C library then starts no thread, because it falls back to clone only after ENOSYS, which newer profiles answer.
# Profiles that do not know statx refuse it in the same way, and Java then finds no class.
# Of two filters that refuse a call, the later one chooses the error. A filter can never allow what another one refuses.

# As the image's entry point, it also runs a program: docker run IMAGE zkCli.sh. Options and classes are for Java.
if [ "${1-}" = @/opt/arkeeper/member.args ]; then
    case "${2-}" in
        "" | -* | @*) ;;
        *.sh | */*) shift && exec "$@" ;;
        *.*) ;;
        *) shift && exec "$@" ;;
    esac
fi

# Without the chart, the member takes the size of its heap from the variables of other images. The last one counts.
case "${ARKEEPER_POD_NAME-}$*" in
    "@/opt/arkeeper/member.args "*io.arkeeper.member.Main)
        heap=$({
            printf '%s\n' "-Xmx${ZK_SERVER_HEAP-}m" "-Xmx${ZOO_HEAP_SIZE-}m" | tr -d ' '
            printf '%s\n' "${KAFKA_HEAP_OPTS-} ${KAFKA_OPTS-} ${SERVER_JVMFLAGS-} ${JVMFLAGS-}" | tr ' \t' '\n\n'
        } | tr -d "\"'\r" | grep -Ex -- '-Xmx[1-9][0-9]*[kKmMgG]?' | tail -n 1)
        set -- ${heap:+"$heap"} "$@"
        ;;
esac

# All but the member itself may start beside a member, and so must fit into the memory that it leaves.
case ${1-} in
    @/opt/arkeeper/member.args) set -- "/opt/java/bin/${0##*/}" "$@" ;;
    *) set -- /opt/arkeeper/bin/fit-heap.sh "/opt/java/bin/${0##*/}" "$@" ;;
esac

if { /usr/bin/grep -q '^Seccomp:.2' /proc/self/status && /usr/bin/enosys -s clone3 -- /usr/bin/true; } 2>/dev/null; then
    exec /usr/bin/enosys -s clone3 -s statx -- "$@"
fi
exec "$@"
