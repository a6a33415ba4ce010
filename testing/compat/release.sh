# Sourced after built.sh: builds an earlier release from the git history. The command's first argument selects it, by
# its name in releases.tsv or by a commit. The default is the last release.
# shellcheck shell=sh disable=SC2154
need git
releases=$(grep -v '^#' "$root/testing/compat/releases.tsv")
case ${1-} in
  '' | -*) release=$(echo "$releases" | tail -n 1 | cut -f 1) ;;
  *) release=$1 && shift ;;
esac
commit=$(echo "$releases" | awk -v name="$release" '$1 == name { print $2 }')
if [ -z "$commit" ]; then
  commit=$(git -C "$root" rev-parse --verify --quiet "$release^{commit}") ||
    fail "'$release' is no commit of this clone, and none of the releases $(echo "$releases" | cut -f 1 | xargs)"
  # The commit of a release gets the release's name, and so the same folder and image tag.
  release=$(echo "$releases" | awk -v commit="$commit" '$2 && index(commit, $2) == 1 { print $1 }')
  [ -n "$release" ] || release=$(git -C "$root" rev-parse --short=7 "$commit")
fi
# A commit never changes, so all checkouts share its build. The folder's name is the tag of its images.
release_folder=${XDG_CACHE_HOME:-${HOME:-/root}/.cache}/fusebox/releases/$release

# release_maven ARGUMENT...: runs Maven in the release's checkout. Its pom knows where its own scripts are.
release_maven() {
  (cd "$release_folder" && mvn -q -B -Dstyle.color=never --threads 1C -Pquick -DskipTests -am "$@") >&2 ||
    fail "the build of $release failed; the reason is above"
}

# build_release: the agent, in $release_folder/agent/target/fusebox-agent, and the classes of its tests.
build_release() {
  [ -f "$release_folder/built" ] && return
  git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null ||
    fail "release $release is not in this clone: git fetch --unshallow"
  step "building the agent of $release"
  rm -rf "$release_folder"
  mkdir -p "$release_folder"
  git -C "$root" archive "$commit" | tar -x -C "$release_folder"
  release_maven -pl agent package
  : >"$release_folder/built"
}

# build_release_images: $release_folder/*/target/*-image.tar. Their tag is $release, so this checkout's images stay.
build_release_images() {
  build_release
  [ -f "$release_folder/images-built" ] && return
  step "building the images of $release"
  release_maven -Pimages "-Dfusebox.image.tag=$release" -pl agent,operator,testing/sample pre-integration-test
  : >"$release_folder/images-built"
}
