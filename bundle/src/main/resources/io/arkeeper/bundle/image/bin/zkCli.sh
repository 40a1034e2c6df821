#!/bin/sh
# ZooKeeper's command line client, connected to this member unless -server says otherwise.
# Usage: zkCli.sh [-server HOST:PORT] [COMMAND ARGUMENTS]     e.g. zkCli.sh create /foo bar

. "$(dirname "$(readlink -f "$0")")/zkEnv.sh"

# If the ensemble needs TLS or a login, the member writes the client's settings next to its zoo.cfg.
if [ -r "$ZK_HOME/conf/client.properties" ]; then
    set -- -client-configuration "$ZK_HOME/conf/client.properties" "$@"
fi
# If an option is given twice, the last one counts, which is the user's.
exec "$ZK_JAVA" $CLIENT_JVMFLAGS \
    org.apache.zookeeper.ZooKeeperMain -server "127.0.0.1:$ZK_CLIENT_PORT" "$@"
