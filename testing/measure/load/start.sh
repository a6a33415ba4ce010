# Sourced by the commands of this folder, which set root and command_name.
# shellcheck shell=sh disable=SC2154
. "$root/tools/launch/progress.sh"
. "$root/tools/launch/packages.sh"
. "$root/tools/launch/java.sh"
. "$root/tools/launch/built.sh"

# build_release_operator NAME: builds the operator of an earlier release in $release_folder.
build_release_operator() {
  . "$root/testing/compat/release.sh"
  build_release
  [ -d "$release_folder/operator/target/fusebox-operator/lib" ] && return
  step "building the operator of $release"
  release_maven -pl operator package
}

# start_load JVM_OPTIONS CLASS ARGUMENT...: builds what is missing, and replaces the shell with the program.
start_load() {
  load_options=$1 load_class=$2
  shift 2
  need python3 openssl
  use_maven
  build_load
  if [ "${1-}" = --release ]; then
    [ $# -ge 2 ] || fail "--release needs a name from testing/compat/releases.tsv, or a commit"
    build_release_operator "$2"
    shift 2
    set -- --operator "$release_folder" "$@"
  fi
  # Each connection needs a file descriptor, and many shells allow only 1024.
  # shellcheck disable=SC3045 # dash and bash know it
  ulimit -n "$(ulimit -H -n)"
  run_java testing/measure/load "$load_options" "$load_class" --root "$root" "$@"
}
