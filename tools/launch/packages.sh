# Sourced after progress.sh: names missing tools, and installs their Debian packages if the user passed --install.
# shellcheck shell=sh

# may_install: whether the user asked for installation, and this is root on a Debian-like host.
may_install() {
  [ "${FUSEBOX_INSTALL-}" = 1 ] && [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null 2>&1
}

update_package_lists() {
  [ -z "${lists_are_fresh-}" ] || return 0
  apt-get update -q >/dev/null 2>&1 || fail "apt-get update failed. Check the network and try again."
  lists_are_fresh=yes
}

# has_package PACKAGE: whether apt could install it.
has_package() {
  update_package_lists
  apt-cache policy "$1" 2>/dev/null | grep -q 'Candidate: [0-9]'
}

# install_packages PACKAGE...
install_packages() {
  step "installing $*"
  update_package_lists
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@" >/dev/null 2>&1 || fail "apt-get could not install: $*"
}

# is_present PACKAGE: whether the tool from that Debian package works here, however it was installed.
is_present() {
  case $1 in
    busybox-static) [ -x /bin/busybox ] && ! ldd /bin/busybox ;;
    python3-venv) python3 -c 'import ensurepip' ;;
    containernetworking-plugins) [ -x /usr/lib/cni/bridge ] ;;
    libc6-dev) echo '#include <stdlib.h>' | gcc -E - ;;
    openmpi-bin) command -v mpirun ;;
    user-mode-linux) command -v linux.uml ;;
    binutils) command -v objcopy ;;
    util-linux) command -v flock ;;
    libc-bin) command -v ldd ;;
    iproute2) command -v ip ;;
    maven) command -v mvn ;;
    nodejs) command -v node ;;
    postgresql) ls /usr/lib/postgresql/*/bin/initdb ;;
    mariadb-server) [ -x /usr/sbin/mariadbd ] ;;
    nftables) command -v nft ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

# need PACKAGE...: returns when all are present. Otherwise the command ends with one line that names all missing ones.
need() {
  missing=
  for package; do
    is_present "$package" || missing="$missing $package"
  done
  [ -n "$missing" ] || return 0
  may_install || fail "missing on this machine:$missing (Debian's package names). Install them, or run ./fusebox with --install as root on a Debian-like host."
  # shellcheck disable=SC2086 # several names
  install_packages $missing
}
