#!/usr/bin/env bash
# A real login screen on Xvfb, with the files of ops/greeter installed. It runs in mount and process namespaces of its
# own and changes nothing on the machine. As root.
#
#   greeter.sh picture URL CA_FILE PICTURE   clicks the link and saves the window as PICTURE (PNG)
#   greeter.sh serve DIR                     runs until SIGKILL or until its parent ends; DIR serves once
#   greeter.sh certificate DIR               makes DIR/ca.crt, and DIR/site.pem for localhost
#   greeter.sh save PICTURE                  saves the screen of $DISPLAY
#
# `serve` trusts DIR/ca.crt, and its `passquorum-client link` prints DIR/link.json. It writes DIR/display, DIR/xauthority,
# DIR/window.log, the greeter's DIR/home, and DIR/session once `alice` has logged on with the password `wonderland`.
# A logon writes DIR/held and waits while DIR/hold exists. LightDM's greeter waits while DIR/hold-greeter exists.
#
# RIG_WINDOW is the program (target/debug/passquorum-window; empty: only the setting is left of the package).
# RIG_LANG is the screen's locale, and RIG_IDLE the window's idle time in seconds.
# RIG_MANAGER is lightdm or, if it is installed, sddm.
set -euo pipefail

self=$(realpath "$0")
ops=$(dirname "$(dirname "$self")")
. "$ops/rig/process.sh"
. "$ops/rig/certificate.sh"

script() {
    printf '#!/bin/bash\n%s\n' "$2" >"$1"
    chmod 755 "$1"
}

# Makes /etc and /usr private copies, and hides the machine's consoles, services and state.
isolate() {
    local name
    mount -t tmpfs -o mode=755 tmpfs /run
    mkdir -p /run/rig /run/dev/shm /run/dbus "$1/home"
    mount --bind "$1" /run/rig
    chmod 755 /run/rig
    for name in etc usr; do
        mkdir -p "/run/$name/upper" "/run/$name/work"
        mount -t overlay -o "lowerdir=/$name,upperdir=/run/$name/upper,workdir=/run/$name/work" overlay "/$name"
    done
    for name in null zero full random urandom tty; do
        touch "/run/dev/$name"
        mount --bind "/dev/$name" "/run/dev/$name"
    done
    chmod 1777 /run/dev/shm
    ln -s /proc/self/fd /run/dev/fd
    mount --rbind /run/dev /dev

    "$ops/greeter/install.sh" /
    rm -f /usr/bin/passquorum-window
    program=${RIG_WINDOW-$ops/../target/debug/passquorum-window}
    if [[ -n $program ]]; then
        install "$program" /usr/bin/passquorum-window
    else
        rm /usr/libexec/passquorum/login-link
    fi

    cd /
    for name in /tmp /var/log /var/cache /var/lib; do mount -t tmpfs tmpfs "$name"; done
    mkdir -p "/var/lib/$manager" /var/lib/xkb /var/cache/fontconfig
    chown "$manager:" /run/rig/home
    mount --bind /run/rig/home "/var/lib/$manager"
}

furnish() {
    install -m 666 /dev/null /run/rig/window.log
    script /usr/local/bin/logger 'exec cat >>/run/rig/window.log'
    script /usr/local/bin/passquorum-client 'exec cat /run/rig/link.json'
    install -m 644 /run/rig/ca.crt /etc/ssl/certs/ca-certificates.crt
    echo "LANG=${RIG_LANG:-C.UTF-8}" >/etc/default/locale
    echo "IDLE_SECONDS=${RIG_IDLE:-300}" >/etc/default/passquorum-window

    printf '%s: files\n' passwd group shadow hosts >/etc/nsswitch.conf
    for kind in auth account password session; do echo "$kind required pam_unix.so" >"/etc/pam.d/common-$kind"; done
    script /usr/local/bin/hold ': >/run/rig/held; while [[ -e /run/rig/hold ]]; do /bin/sleep 0.05; done'
    echo 'auth required pam_exec.so /usr/local/bin/hold' >>/etc/pam.d/common-auth
    useradd --no-log-init --create-home --home-dir /run/alice --password "$(openssl passwd -6 wonderland)" alice
    mkdir -m 777 /run/rig/alice
    ln -s alice/session /run/rig/session
    script /usr/local/bin/session 'touch /run/rig/alice/session; exec sleep infinity'
    rm -rf /usr/share/xsessions /usr/share/wayland-sessions
    mkdir /usr/share/xsessions
    printf '[Desktop Entry]\nName=Desktop\nExec=/usr/local/bin/session\n' >/usr/share/xsessions/rig.desktop

    # X names its socket in the machine's network namespace, so the number must be the machine's only one.
    echo ":$number" >/run/rig/display
    script /usr/local/bin/X "
        while ((\$#)); do
            case \$1 in -auth) auth=\$2 ;; -displayfd) ready=(-displayfd \$2) ;; esac
            shift
        done
        read -r _ _ cookie < <(xauth -i -f \$auth list)
        touch /run/rig/xauthority
        xauth -f /run/rig/xauthority add :$number . \$cookie
        exec Xvfb :$number -auth \$auth \${ready[@]} -screen 0 1024x768x24 -nolisten tcp -noreset"
}

run_lightdm() {
    rm -rf /etc/lightdm/lightdm.conf.d
    script /usr/local/bin/hold-greeter 'while [[ -e /run/rig/hold-greeter ]]; do /bin/sleep 0.05; done; exec "$@"'
    cat >/etc/lightdm/lightdm.conf <<EOF
[LightDM]
minimum-display-number=$number
log-directory=/run/rig/log
[Seat:*]
xserver-command=/usr/local/bin/X
greeter-session=lightdm-gtk-greeter
greeter-wrapper=/usr/local/bin/hold-greeter
user-session=rig
session-wrapper=/usr/bin/env
EOF
    printf '[greeter]\nbackground=#2b3f4c\ntheme-name=Adwaita\n' >/etc/lightdm/lightdm-gtk-greeter.conf
    mkdir /var/lib/lightdm-data
    lightdm 2>/run/rig/manager.log
}

run_sddm() {
    printf '[X11]\nServerPath=/usr/local/bin/X\nSessionCommand=/usr/bin/env\n' >/etc/sddm.conf
    sddm &>/run/rig/manager.log
}

save() { xwd -root -silent | xwdtopnm -quiet | pnmtopng -quiet >"$1"; }
shown() { xdotool search --onlyvisible --name "^passquorum $1\$"; }

is_hidden() { ! shown "$1"; }

# Whether the middle of the window has more than the colours of a line of text, and has stopped changing.
is_drawn() {
    local before=${drawn-}
    xwd -root -silent | xwdtopnm -quiet | pamcut 200 180 620 440 >"$dir/middle.ppm"
    drawn=$(cksum <"$dir/middle.ppm")
    (($(ppmhist -noheader "$dir/middle.ppm" | awk 'NR == 1 { print $5 }') < 620 * 440 * 98 / 100)) && [[ $drawn == "$before" ]]
}

picture() {
    dir=$(mktemp -d)
    cp "$2" "$dir/ca.crt"
    printf '{"url":"%s","text":"Forgot my password"}\n' "$1" >"$dir/link.json"
    chmod 644 "$dir/link.json"
    "$self" serve "$dir" &
    trap "kill -KILL $!; wait $! 2>/dev/null || true; cat '$dir/window.log' >&2; rm -rf '$dir'" EXIT
    wait_until 60 "X starts" test -s "$dir/xauthority"
    DISPLAY=$(<"$dir/display")
    export DISPLAY XAUTHORITY=$dir/xauthority
    wait_until 60 "the link appears" shown link
    xdotool mousemove --window "$(shown link)" 20 15 click 1
    wait_until 60 "the window opens" shown window
    wait_until 60 "the link makes way" is_hidden link
    wait_until 60 "the page is drawn" is_drawn
    save "$3"
}

manager=${RIG_MANAGER:-lightdm}
case ${1-}:$# in
picture:4) picture "$2" "$3" "$4" ;;
serve:2)
    exec setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc \
        "$self" inside "$(realpath "$2")" $((1000 + $$))
    ;;
inside:3)
    (($$ == 1)) || { echo "greeter.sh: only serve may call this" >&2; exit 2; }
    number=$3
    isolate "$2"
    furnish
    dbus-daemon --system --fork --nopidfile
    "run_$manager"
    ;;
certificate:2) dir=$2 RIG_LISTEN=127.0.0.1:0 issue_certificate greeter ;;
save:2) save "$2" ;;
*)
    echo "usage: greeter.sh picture URL CA_FILE PICTURE | serve DIR | certificate DIR | save PICTURE" >&2
    exit 2
    ;;
esac
