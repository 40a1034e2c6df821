#!/bin/sh
# Runs a class of ZooKeeper or Arkeeper in a small JVM beside the member. The other scripts start Java through this one.
# Usage: zkJava.sh [FLAGS] CLASS [ARGUMENTS]     e.g. zkJava.sh io.arkeeper.member.Main check

# In a member's pod or container these are the member's options. Its JMX port or agent would keep a second JVM from starting.
if [ -n "${ARKEEPER_POD_NAME-}" ] || [ -e "/dev/shm/arkeeper-$(readlink /proc/self/ns/mnt)" ]; then
    unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS
fi

# Names and data are UTF-8, also where the pod names a locale that the image does not have.
export LC_ALL=C.UTF-8

# The launcher in /opt/arkeeper/bin fits the heap into the memory beside the member.
PATH=/opt/arkeeper/bin:${JAVA_HOME:-/opt/java}/bin:$PATH
exec java @/opt/arkeeper/client.args "$@"
