# Sourced after packages.sh: the JDK and Maven.
# shellcheck shell=sh

oldest_jdk=25

# jdk_version HOME: the feature version (25, 26, ...) of a JDK with a compiler; nothing for anything else.
jdk_version() {
  [ -x "$1/bin/javac" ] && sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null
}

# newest_jdk: prints the home of the newest JDK here that is new enough; JAVA_HOME goes first if it is.
newest_jdk() {
  newest="" newest_version=$((oldest_jdk - 1))
  for home in "${JAVA_HOME-}" /usr/lib/jvm/* "${HOME-}"/.sdkman/candidates/java/* "${HOME-}"/.jdks/* /opt/jdk* /opt/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    version=$(jdk_version "$home") || continue
    # shellcheck disable=SC2015 # no version is as good as an old one
    [ -n "$version" ] && [ "$version" -gt "$newest_version" ] || continue
    newest=$home newest_version=$version
    [ "$home" != "${JAVA_HOME-}" ] || break
  done
  [ -z "$newest" ] || printf '%s\n' "$newest"
}

# use_jdk: exports JAVA_HOME; with --install it installs a missing JDK.
use_jdk() {
  home=$(newest_jdk)
  if [ -z "$home" ] && may_install; then
    for package in openjdk-25-jdk-headless temurin-25-jdk; do
      if has_package "$package"; then
        install_packages "$package"
        home=$(newest_jdk)
        break
      fi
    done
  fi
  [ -n "$home" ] || fail "a JDK >= $oldest_jdk is missing: install one (for example Temurin 25) and set JAVA_HOME"
  JAVA_HOME=$home
  export JAVA_HOME
}

# use_maven: `mvn` is there afterwards, and runs on the JDK of use_jdk.
use_maven() {
  use_jdk
  is_present maven || fail "Maven 3.10 or later is missing: install it from maven.apache.org, and put it on the PATH"
  # The JDK warns about what Maven's own libraries do.
  export MAVEN_OPTS="${MAVEN_OPTS-} --sun-misc-unsafe-memory-access=allow"
}

# maven ARGUMENT...: runs Maven quietly in the checkout, with one module per core at a time.
maven() {
  # shellcheck disable=SC2154 # set by the sourcing script
  (cd "$root" && mvn -q -B -Dstyle.color=never --threads 1C "$@")
}

# For programs that share the machine with the cluster that they measure: a small heap, and no optimising compiler.
# shellcheck disable=SC2034 # used by the sourcing scripts
small_jvm="-XX:TieredStopAtLevel=1 -Xmx192m"

# run_java MODULE JVM_OPTIONS CLASS ARGUMENT...: replaces the shell with a program of a packaged module.
run_java() {
  class_path="$root/$1/target/fusebox-${1##*/}-$("$root/tools/version").jar:$root/$1/target/lib/*"
  jvm_options=$2
  shift 2
  # shellcheck disable=SC2086 # several options
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xshare:auto $jvm_options -cp "$class_path" "$@"
}
