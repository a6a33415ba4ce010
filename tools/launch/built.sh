# Sourced after java.sh: builds what is missing or older than its sources.
# shellcheck shell=sh disable=SC2154

# is_built STAMP PATH...: whether no file below the paths, tests aside, has changed since the stamp was set.
is_built() {
  stamp=$1
  shift
  [ -f "$stamp" ] && [ -z "$(cd "$root" && find pom.xml "$@" -name target -prune -o -path '*/src/test' -prune -o -type f -newer "$stamp" -print 2>/dev/null | head -n 1)" ]
}

# build WHAT MODULE[,MODULE] SOURCE...: packages the modules if a source has changed. The first module holds the stamp.
build() {
  what=$1 modules=$2
  shift 2
  is_built "$root/${modules%%,*}/target/built" "$@" && return
  step "building $what"
  begun=$(mktemp)
  maven -Pquick -pl "$modules" -am -Dmaven.test.skip=true package >&2 || fail "the build failed; the reason is above"
  mv "$begun" "$root/${modules%%,*}/target/built"
}

build_e2e() {
  build "the demo's program" testing/e2e testing/e2e
}

build_lab() {
  build "the lab" lab core lab
}

# build_agent: the agent that runs outside of Kubernetes, in agent/target/fusebox-agent. A build of the images makes it too.
build_agent() {
  is_built "$root/target/images-built" proto core identity agent || build "the agent" agent proto core identity agent
}

# build_sample: the agent, and an application to run next to it, in testing/sample/target/lib.
build_sample() {
  build "agent and sample; the first build downloads their libraries" testing/sample,agent proto core identity agent client/java testing/sample
}

# build_swarm: the load generator, in testing/measure/load/target, and the operator, in operator/target/fusebox-operator.
build_swarm() {
  build "the swarm and the operator" testing/measure/load,operator proto core identity api agent operator testing/e2e testing/measure/load
}

# build_images: the archives that ./fusebox images makes.
build_images() {
  is_built "$root/target/images-built" proto core identity api agent run operator client/java testing/sample tools/image && return
  step "building the images"
  "$root/tools/image/build" >&2 || fail "the images could not be built; the reason is above"
}
