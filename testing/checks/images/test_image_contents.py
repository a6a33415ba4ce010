#!/bin/sh
# Checks built images: who they run as, how they start, also on an older processor, what their list of parts names, that there is no shell in them,
# and that they share one runtime.
# usage: check IMAGE.tar..., all of one architecture; prints one line per failed check and, last, "N passed, N failed".
set -eu
passed=0
failed=0
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

verdict() { # NAME STATUS
  if [ "$2" -eq 0 ]; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "FAILED $1" >&2
  fi
}

has() { # IMAGE WHAT TEXT FILE
  status=0
  grep -Fq -- "$3" "$4" || status=1
  verdict "$1: $2" "$status"
}

shows() { # IMAGE WHAT PATTERN FILE
  status=0
  grep -Eq -- "$3" "$4" || status=1
  verdict "$1: $2" "$status"
}

lacks() { # IMAGE WHAT PATTERN FILE
  status=0
  if grep -Eq -- "$3" "$4"; then status=1; fi
  verdict "$1: $2" "$status"
}

# Runs a program in the image's file system. The JVM finds its own folder through /proc.
in_image() { # ROOT COMMAND...
  folder=$1
  shift
  mkdir -p "$folder/proc"
  unshare --map-root-user --pid --fork --root="$folder" --mount-proc "$@" >"$scratch/said" 2>&1 || {
    head -20 "$scratch/said" >&2
    return 1
  }
}

# Nehalem has no AVX, and Cortex-A53 is plain ARMv8.0. The start fails if the class archive does not fit.
starts_on_old_processor() { # IMAGE ROOT MACHINE CPU
  emulator=$("$here/qemu" "$3") || {
    echo "skipped: $1 on $4" >&2
    return
  }
  cp "$emulator" "$2/emulator"
  case $1 in *sample-*) dry=--dry-run ;; *) dry='' ;; esac
  strict=-Xshare:on
  [ ! -e "$2/fusebox/classes.aot" ] || strict=-XX:AOTMode=on
  status=0
  in_image "$2" /emulator -cpu "$4" /java/bin/java $dry "$strict" @/fusebox/java.args --version || status=1
  verdict "$1: starts on $4" "$status"
}

starts_with_options_for_applications() { # IMAGE ROOT
  for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    status=0
    (
      export "$variable=-XX:+UseG1GC -XX:+UseZGC -XX:+UseParallelGC -Xms2g -Xmx8g -XX:MaxRAMPercentage=75 -XX:+AlwaysPreTouch -Xshare:off \
        -Xlog:gc:file=/logs/gc.log -XX:+UseConcMarkSweepGC -javaagent:/otel/javaagent.jar"
      in_image "$2" /fusebox/bin/start --version
    ) || status=1
    verdict "$1: starts in spite of $variable" "$status"
  done
}

[ $# -gt 0 ] || {
  echo "tools/image/check: name image archives, for example */target/*-image.tar" >&2
  exit 2
}
for image in "$@"; do
  dir=$scratch/image
  rm -rf "$dir"
  mkdir "$dir"
  tar -xf "$image" -C "$dir"
  mkdir "$dir/unpacked"
  : >"$scratch/files"
  for layer in "$dir"/*.tar.gz; do
    tar --warning=no-unknown-keyword -tvzf "$layer" >>"$scratch/files"
    tar --warning=no-unknown-keyword -xzf "$layer" -C "$dir/unpacked"
    if tar --warning=no-unknown-keyword -tzf "$layer" java/bin/java >/dev/null 2>&1; then
      basename "$layer" >>"$scratch/runtimes"
    fi
  done
  has "$image" "runs as an ordinary user" '"User":"65532:65532"' "$dir/config.json"
  has "$image" "starts Java in a clean environment" '"Entrypoint":["/fusebox/bin/start"]' "$dir/config.json"
  shows "$image" "may execute Java" '^-rwxr-xr-x .* java/bin/java$' "$scratch/files"
  shows "$image" "may execute the loader" '^-rwxr-xr-x .* lib[^/]*/(.*/)?ld-[^/]*$' "$scratch/files"
  has "$image" "carries its class archive" ' fusebox/classes.' "$scratch/files"
  for part in openjdk glibc; do has "$image" "lists $part among its parts" "\"name\": \"$part\"" "$dir/unpacked/fusebox/bom.json"; done
  has "$image" "carries the licences of what it ships" ' java/legal/java.base/LICENSE' "$scratch/files"
  case $image in
    */agent-image*.tar)
      shows "$image" "carries fusebox-run" '^-rwxr-xr-x .* fusebox/bin/fusebox-run$' "$scratch/files"
      shows "$image" "lists Go's library among its parts" 'pkg:golang/stdlib@1\.' "$dir/unpacked/fusebox/bom.json"
      ;;
    */operator-image*.tar)
      has "$image" "does not grow with the node's CPUs" -XX:ActiveProcessorCount= "$dir/unpacked/fusebox/java.args"
      ;;
  esac
  case $image in
    */agent-image*.tar | */operator-image*.tar)
      shows "$image" "carries BoringSSL" ' fusebox/native/.*tcnative' "$scratch/files"
      has "$image" "lists it among its parts" 'pkg:github/google/boringssl@' "$dir/unpacked/fusebox/bom.json"
      ;;
  esac
  machine=x86_64 cpu=Nehalem elf_machine=62
  if grep -q '"architecture":"arm64"' "$dir/config.json"; then machine=aarch64 cpu=cortex-a53 elf_machine=183; fi
  find "$dir/unpacked" -type f \( -path '*/bin/*' -o -name '*.so' -o -name '*.so.*' \) -exec od -An -j18 -N1 -tu1 {} \; | sort -u | xargs >"$scratch/machines"
  shows "$image" "has programs for $machine only" "^$elf_machine\$" "$scratch/machines"
  starts_on_old_processor "$image" "$dir/unpacked" "$machine" "$cpu"
  case $machine$image in
    *sample-*) ;;
    "$(uname -m)"*) starts_with_options_for_applications "$image" "$dir/unpacked" ;;
  esac
  lacks "$image" "has no shell" '/(sh|bash|dash|ash|busybox)$' "$scratch/files"
  lacks "$image" "has no set-user-id file" '^-..[sS]|^-.....[sS]' "$scratch/files"
  lacks "$image" "has nothing in tmp" ' tmp/.' "$scratch/files"
done
status=0
[ "$(sort -u "$scratch/runtimes" | wc -l)" -eq 1 ] && [ "$(wc -l <"$scratch/runtimes")" -eq $# ] || status=1
verdict "all share one runtime layer" "$status"

echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
