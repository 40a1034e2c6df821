# Runs `arkeeper image build` for users who have only Docker: docker build -t arkeeper .

# Any image of Debian 13. It only builds, and none of its files gets into the result.
ARG BASE=debian:trixie

FROM ${BASE} AS build
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
    ca-certificates jq maven openjdk-25-jdk-headless
COPY scripts/fetch-maven /
RUN bin=$(/fetch-maven /opt) && ln -s "$bin/mvn" /usr/local/bin
COPY . /checkout
RUN /checkout/arkeeper image build --platform "linux/$(dpkg --print-architecture)" --output /image.tar
RUN mkdir /layout /files && tar -xf /image.tar -C /layout \
    && layers=$(jq --exit-status --raw-output '.[0].Layers[]' /layout/manifest.json) \
    && for layer in $layers; do tar --numeric-owner -xf "/layout/$layer" -C /files || exit; done

# A Dockerfile cannot read settings from a file. These repeat those of ImageBuilder, and DockerIT compares them.
FROM scratch
COPY --from=build /files /
USER 1000:1000
ENV PATH=/opt/arkeeper/bin:/opt/java/bin:/opt/zookeeper/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    JAVA_HOME=/opt/java LANG=C.UTF-8 LC_ALL=C.UTF-8 MALLOC_ARENA_MAX=16 TZ=UTC
ENTRYPOINT ["/opt/arkeeper/bin/java", "@/opt/arkeeper/member.args"]
CMD ["-XX:MaxRAMPercentage=50", "-XX:+UseCompressedOops", "io.arkeeper.member.Main"]
WORKDIR /
STOPSIGNAL SIGTERM
EXPOSE 2181 2888 3888 8080
VOLUME ["/data", "/datalog", "/var/lib/zookeeper"]
HEALTHCHECK --interval=5s --timeout=10s --start-period=2m --retries=3 CMD ["zkServer.sh", "status"]
LABEL io.arkeeper.version="0.7.0" \
    org.apache.zookeeper.version="3.10.0" \
    org.opencontainers.image.version="3.10.0-0.7.0" \
    org.opencontainers.image.title="Arkeeper ZooKeeper" \
    org.opencontainers.image.description="Apache ZooKeeper with the Arkeeper member as its first process" \
    org.opencontainers.image.licenses="Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND LGPL-2.1-or-later"
