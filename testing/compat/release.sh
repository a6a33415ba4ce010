# Sourced after built.sh: an earlier release, built from the git history. It is the first, unless the command's first argument is another's commit.
# shellcheck shell=sh disable=SC2154
need git
release=b76ea12
case ${1-} in
  '' | -*) ;;
  *)
    release=$(cd "$root" && git rev-parse --verify --quiet --short=7 "$1^{commit}") || fail "$1 is no commit of this clone"
    shift
    ;;
esac
release_folder=$root/target/compat/$release

# build_release: its agent, in $release_folder/agent/target/fusebox-agent, with the classes of its modules and their tests.
build_release() {
  [ -f "$release_folder/built" ] && return
  (cd "$root" && git cat-file -e "$release^{commit}" 2>/dev/null) ||
    fail "commit $release is not in this clone: git fetch --unshallow"
  step "building the agent of $release"
  rm -rf "$release_folder"
  mkdir -p "$release_folder"
  (cd "$root" && git archive "$release") | tar -x -C "$release_folder"
  (cd "$release_folder" && mvn -q -B -Dstyle.color=never -pl agent -am -DskipTests package) >&2 || fail "the build failed; the reason is above"
  : >"$release_folder/built"
}

# build_release_images: its images, $release_folder/*/target/*-image.tar, tagged with the commit, so that those of this checkout can be beside them.
build_release_images() {
  build_release
  [ -f "$release_folder/images-built" ] && return
  step "building the images of $release"
  (cd "$release_folder" && mvn -q -B -Dstyle.color=never -Pimages "-Dfusebox.image.tag=$release" -pl agent,operator,testing/sample -am \
    -DskipTests pre-integration-test) >&2 || fail "the build failed; the reason is above"
  : >"$release_folder/images-built"
}
