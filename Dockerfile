# Runs ./fusebox images in a container, for a machine that is not Linux. The result is the three image archives:
#   docker build --output target/images .
#   for image in target/images/*.tar; do kind load image-archive "$image"; done
ARG BASE=debian:13

FROM ${BASE} AS build
# jlink strips its libraries with binutils. Debian's Go fetches the version that run/go.mod names.
RUN apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
    binutils ca-certificates golang-go maven openjdk-25-jdk-headless openssl python3
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/cache \
    MAVEN_OPTS=-Dmaven.repo.local=/cache/maven GOPATH=/cache/go GOCACHE=/cache/go-build FUSEBOX_SKIP_LOAD=1 ./fusebox images

# The archives stay as they are. A copy of their files could change the jars' times, and void the JVM's class archive.
FROM scratch
COPY --from=build /src/agent/target/agent-image.tar /src/operator/target/operator-image.tar \
    /src/testing/sample/target/sample-image.tar /
