# Builds Fusebox on a machine that has only Docker. ./fusebox install runs both builds, whose results are files:
#   docker build --platform linux/amd64 --output target/images .
#   docker build --target plugin --build-arg PLUGIN_OS=darwin --build-arg PLUGIN_ARCH=arm64 --output plugin/target .
ARG BASE=debian:13

FROM ${BASE} AS sources
# jlink strips its libraries with binutils. Debian's Go fetches the version that run/go.mod names.
RUN apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
    binutils ca-certificates golang-go maven openjdk-25-jdk-headless openssl python3
# Debian's Maven is too old for this build, and only fetches the right one.
ARG MAVEN=3.10.3
RUN mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:$MAVEN:tar.gz:bin -DoutputDirectory=/opt
ENV PATH=/opt/apache-maven-$MAVEN/bin:$PATH
ENV MAVEN_OPTS=-Dmaven.repo.local=/cache/maven GOPATH=/cache/go GOCACHE=/cache/go-build
WORKDIR /src
COPY . .

FROM sources AS build-plugin
ARG PLUGIN_OS
ARG PLUGIN_ARCH
RUN --mount=type=cache,target=/cache GOOS=$PLUGIN_OS GOARCH=$PLUGIN_ARCH ./fusebox plugin /plugin

FROM scratch AS plugin
COPY --from=build-plugin /plugin/ /

FROM sources AS build-images
RUN --mount=type=cache,target=/cache FUSEBOX_SKIP_LOAD=1 ./fusebox images

# The archives stay as they are. A copy of their files could change the jars' times, and void the JVM's class archive.
FROM scratch AS images
COPY --from=build-images /src/agent/target/agent-image.tar /src/operator/target/operator-image.tar \
    /src/testing/sample/target/sample-image.tar /
