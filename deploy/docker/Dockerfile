# SPDX-License-Identifier: Apache-2.0
# From the root of a checkout: docker build -t sluice:0.1.0 -f deploy/docker/Dockerfile .
ARG BUILDER=maven:3.10-eclipse-temurin-25
ARG BASE=debian:trixie-slim

FROM ${BUILDER} AS build
WORKDIR /src
COPY . .
# Tests have been run by whoever makes an image.
RUN mvn -q -B -ntp -Pquick -pl deploy -am package \
    && mkdir -p /opt \
    && cp -R "$(ls -d deploy/target/sluice-*/)" /opt/sluice \
    && rm -f /opt/sluice/lib/*.jsa

FROM ${BASE}
# Group 0 may write the data, because OpenShift runs an image as an arbitrary user of that group.
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 sluice \
    && useradd --uid 10001 --gid sluice --no-create-home --home-dir /var/lib/sluice --shell /usr/sbin/nologin sluice \
    && install -d -o sluice -g 0 -m 0775 /var/lib/sluice \
        /var/lib/kafka /var/lib/kafka/data /bitnami /bitnami/kafka /bitnami/kafka/data /kafka
COPY --from=build /opt/sluice /opt/sluice
# The archive of classes is for this very Java: it makes starting two or three times as fast.
RUN /opt/sluice/bin/sluice prepare \
    && ln -s /opt/sluice/bin/sluice /opt/sluice/bin/sluice-health /usr/local/bin/
USER 10001:10001
# SLUICE_CONTAINER makes a node listen on every interface, also if arguments replace CMD.
# A configuration may move the data, so the health check finds it through a link.
ENV SLUICE_CONTAINER=true \
    SLUICE_KAFKA_VARIABLES=true \
    SLUICE_DATA_LINK=/tmp/sluice-data
WORKDIR /var/lib/sluice
VOLUME /var/lib/sluice
# Kafka; HTTP; the cluster's own traffic; MQTT without and with TLS, if --mqtt or --mqtts turns it on
EXPOSE 9092 8080 2551 1883 8883
# --start-interval would be nice, and needs Docker 25
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s --retries=3 \
    CMD ["/opt/sluice/bin/sluice-health", "--data", "/tmp/sluice-data"]
ENTRYPOINT ["/opt/sluice/bin/sluice"]
# With other arguments the data is in ./data, which is the same folder unless the container has another WORKDIR.
CMD ["start", "--default", "log.dir=/var/lib/sluice/data"]
