#!/bin/sh
# Prints what a snapshot holds. Usage: zkSnapShotToolkit.sh [-d|-json] SNAPSHOT

. "$(dirname "$(readlink -f "$0")")/zkEnv.sh"

# The heap does not grow by itself, because a container without a memory limit shares the node's memory with the member.
"$ZK_JAVA" -XX:+ExitOnOutOfMemoryError $SERVER_JVMFLAGS org.apache.zookeeper.server.SnapshotFormatter "$@"
code=$?
if [ "$code" = 3 ]; then
    echo "zkSnapShotToolkit.sh: the snapshot's znodes do not fit into the tool's heap, which is 128 MiB by default." >&2
    echo "For a larger one, as far as the container's memory limit allows, run: SERVER_JVMFLAGS=-Xmx1g zkSnapShotToolkit.sh $*" >&2
    echo "Otherwise copy the snapshot to another container of this image, and run that command there." >&2
fi
exit "$code"
