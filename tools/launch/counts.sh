# Sourced after java.sh: runs test tools and adds up their results. Set `scratch` first, to an empty folder.
# shellcheck shell=sh disable=SC2154

# add PASSED FAILED NAME: appends to a file, so that steps in subshells count too.
add() {
  echo "$*" >>"$scratch/counts"
}

# summary: names the steps that failed, prints "N passed, N failed", and fails if any test did.
summary() {
  awk '{ passed += $1; failed += $2 }
       $2 > 0 { count = $2; sub(/^[0-9]+ [0-9]+ /, ""); print "FAILED: " count " in " $0 }
       END { print passed + 0 " passed, " failed + 0 " failed"; exit (failed > 0) }' "$scratch/counts"
}

# junit NAME COMMAND...: runs a command that writes JUnit reports below target/. Skipped tests are named and not counted.
# A command that fails without a failed test counts as one failure. Only one such command may run at a time.
junit() {
  name=$1 broken=0
  shift
  touch "$scratch/began"
  "$@" >&2 || broken=1
  counts=$(find "$root" -path '*/target/*-reports/TEST-*.xml' -newer "$scratch/began" -exec cat {} + | awk -v "broken=$broken" '
    function value(key) { return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : "" }
    /^<testsuite / { bad = value("failures") + value("errors"); failed += bad; passed += value("tests") - value("skipped") - bad }
    /<testcase / { test = value("classname") "." value("name") }
    /<skipped/ { print "skipped: " test " " value("message") | "cat >&2" }
    END { print passed + 0, (failed ? failed : broken) }')
  add "$counts" "$name"
}

# script COMMAND...: runs a script that ends with "N passed, N failed". Without that line it counts as one failure.
script() {
  step "running $1"
  output=$(mktemp "$scratch/output.XXXXXX")
  "$@" | tee "$output"
  add "$(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$output" | grep . || echo 0 1)" "$1"
}

# in_parallel FIRST SECOND: runs two functions at once. The output of SECOND follows that of FIRST.
# A function that ends early counts as one failure. Unlike background jobs, both ends of a pipe stop on Ctrl-C.
in_parallel() {
  { ("$2") >"$scratch/second" 2>&1 || add 0 1 "$2"; } | { ("$1") </dev/null || add 0 1 "$1"; }
  cat "$scratch/second"
}
