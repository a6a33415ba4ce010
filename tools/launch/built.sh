# Sourced after java.sh: builds what is missing or older than its sources.
# shellcheck shell=sh disable=SC2154

# The folders that the agent is built from. The root pom, which holds the version, counts for every build.
agent_sources="proto core identity agent"

# is_built STAMP PATH...: whether no source below the paths is newer than the stamp. Tests and pages do not count.
is_built() {
  stamp=$1
  shift
  [ -f "$stamp" ] && [ -z "$(cd "$root" && find pom.xml "$@" \
    \( -name target -o -name __pycache__ -o -name '*.md' -o -path '*/src/test' \) -prune \
    -o -type f -newer "$stamp" -print -quit 2>/dev/null)" ]
}

# build WHAT MODULE[,MODULE] SOURCES: packages the modules if one of the sources, a list of paths, has changed. The
# first module holds the stamp.
build() {
  what=$1 modules=$2
  # shellcheck disable=SC2086 # several paths
  is_built "$root/${modules%%,*}/target/built" $3 && return
  step "building $what"
  begun=$(mktemp)
  maven -Pquick,extras -pl "$modules" -am -Dmaven.test.skip=true package >&2 || fail "the build failed; the reason is above"
  mv "$begun" "$root/${modules%%,*}/target/built"
}

# build_with_harness WHAT MODULE: a module that needs nothing but the test harness.
build_with_harness() {
  build "$1" "$2" "testing/cluster/harness $2/pom.xml $2/src"
}

build_lab() {
  build "the lab" lab "core lab/pom.xml lab/src"
}

# build_agent: the agent for use outside Kubernetes, in agent/target/fusebox-agent. A build of the images makes it too.
build_agent() {
  # shellcheck disable=SC2086 # several paths
  is_built "$root/target/images-built" $agent_sources || build "the agent" agent "$agent_sources"
}

# build_sample: the agent, and an application to run next to it, in testing/sample/target/lib.
build_sample() {
  build "agent and sample; the first build downloads their libraries" testing/sample,agent \
    "$agent_sources client/java testing/sample"
}

# build_web_demo: the agent, and the program of ./fusebox demo --web, which contains the operator.
build_web_demo() {
  build "agent, operator and demo; the first build downloads their libraries" testing/demo,agent \
    "$agent_sources api operator testing/demo"
}

# build_load: the load generator, in testing/measure/load/target, and the operator, in operator/target/fusebox-operator.
build_load() {
  build "the swarm and the operator" testing/measure/load,operator \
    "$agent_sources api operator testing/cluster/harness testing/measure/load"
}

# build_images: the archives that ./fusebox images makes.
build_images() {
  # shellcheck disable=SC2086 # several paths
  is_built "$root/target/images-built" $agent_sources api run operator client/java testing/sample tools/image && return
  step "building the images"
  "$root/tools/image/build" >&2 || fail "the images could not be built; the reason is above"
}
