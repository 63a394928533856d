#!/usr/bin/env bash
# Tries the role on five Debian hosts with systemd and sshd, in systemd-nspawn, on a network that leads nowhere else.
#
#   ops/ansible/trial.sh FOLDER OLD NEW
#
# OLD is the previous release and NEW this one, each a .deb or a program. FOLDER keeps the hosts' image and the logs.
# It needs root, ansible-playbook, and the packages debootstrap, systemd-container, openssh-client and jq.
set -euo pipefail

if (($# != 3)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "$0" >&2
    exit 64
fi
here=$(dirname "$(realpath "$0")")
folder=$(realpath --canonicalize-missing "$1")
readonly state=$folder/trial-hosts logs=$folder/trial-logs image=$folder/image
declare -rA address=([n1]=192.0.2.11 [n2]=192.0.2.12 [n3]=192.0.2.13 [branch1]=192.0.2.14 [dmz1]=192.0.2.15)

fail() {
    echo "trial: FAILED: $1; see $logs" >&2
    exit 1
}

# The trial is process 1 of its own namespaces, so all hosts, mounts and links end with it.
if (($$ != 1)); then
    hash ansible-playbook debootstrap systemd-nspawn ssh jq
    if [[ ! -d $image ]]; then
        debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus,python3,python3-apt,openssh-server,sudo,ca-certificates \
            bookworm "$image.partial"
        mv "$image.partial" "$image"
    fi
    rm -rf "$state" "$logs"
    mkdir -m 700 "$state" "$logs"
    # Each host's systemd needs a control group of its own. They lie below this script's.
    {
        findmnt -nfo TARGET -t cgroup2 | sed "s|\$|$(sed -n 's/^0:://p' /proc/self/cgroup)/trial-$$|" || true
        findmnt -nfo TARGET -t cgroup -O name=systemd | sed "s|\$|$(sed -n 's/.*:name=systemd://p' /proc/self/cgroup)/trial-$$|" || true
    } >"$state/cgroups"
    xargs -d '\n' mkdir <"$state/cgroups"
    trap 'xargs -d "\n" -I {} find {} -type d -delete <"$state/cgroups"; rm -rf "$state"' EXIT
    unshare --net --mount-proc --pid --kill-child "$0" "$@"
    exit
fi

# package FILE NAME: a program gets the real package's unit and scripts, without the notices, which need its sources.
package() {
    local tree=$state/$2
    if [[ $1 == *.deb ]]; then
        cp "$1" "$tree.deb"
        return
    fi
    install -D --strip "$1" "$tree/usr/bin/passquorum"
    install -D -m 644 -t "$tree/lib/systemd/system" "$here/../systemd/passquorum.service"
    install -D -m 644 "$here/../package/sysusers.conf" "$tree/usr/lib/sysusers.d/passquorum.conf"
    install -D -m 644 "$here/../package/tmpfiles.conf" "$tree/usr/lib/tmpfiles.d/passquorum.conf"
    install -D -t "$tree/DEBIAN" "$here"/../package/{postinst,prerm,postrm}
    printf '%s\n' 'Package: passquorum' "Version: $("$tree/usr/bin/passquorum" --version | cut -d ' ' -f 2)" \
        "Architecture: $(dpkg --print-architecture)" 'Maintainer: trial' 'Description: trial' >"$tree/DEBIAN/control"
    dpkg-deb -Znone --build "$tree" "$tree.deb" >/dev/null
}

boot() {
    local host=$1 disk=$state/$1/disk cgroup
    mkdir -p "$state/$host"/{disk,upper,scratch}
    mount -t overlay overlay -o "lowerdir=$image,upperdir=$state/$host/upper,workdir=$state/$host/scratch" "$disk"
    install -m 644 "$state/key.pub" "$disk/etc/ssh/trial.pub"
    echo 'AuthorizedKeysFile /etc/ssh/trial.pub' >"$disk/etc/ssh/sshd_config.d/trial.conf"
    echo "$host" >"$disk/etc/hostname"
    printf '%s\n' "127.0.0.1 localhost $host" "${address[n3]} n3.corp.example" >"$disk/etc/hosts"
    useradd --root "$disk" --create-home deploy
    echo 'deploy ALL=(ALL) NOPASSWD: ALL' >"$disk/etc/sudoers.d/deploy"
    : >"$disk/etc/resolv.conf"
    ip netns add "$host"
    ip link add "$host" up master switch type veth peer name eth0 netns "$host"
    ip -n "$host" address add "${address[$host]}/24" dev eth0
    ip -n "$host" link set eth0 up
    ip -n "$host" link set lo up
    (
        while read -r cgroup; do
            mkdir "$cgroup/$host"
            echo 0 >"$cgroup/$host/cgroup.procs"
        done <"$state/cgroups"
        exec systemd-nspawn --boot --directory "$disk" --machine "$host" --register no --keep-unit --resolv-conf off \
            --link-journal no --console read-only --network-namespace-path "/run/netns/$host"
    ) &>"$logs/$host.console" &
}

on() { ssh -n -F "$state/ssh" "${address[$1]}" "${@:2}"; }

# play NAME ARGUMENT...
play() {
    echo "trial: $1 (at $SECONDS s)"
    ANSIBLE_CONFIG=$here/ansible.cfg ANSIBLE_HOME=$state/ansible ANSIBLE_SSH_CONTROL_PATH_DIR=/run/ssh-control \
        ANSIBLE_SSH_ARGS='-o ControlMaster=auto -o ControlPersist=10m' \
        ansible-playbook -vvv --diff -i "$state/inventory.yml" "$here/realm.yml" "${@:2}" </dev/null &>"$logs/$1.log"
}
succeeds() { play "$@" || fail "$1"; }
changes_nothing() {
    succeeds "$@"
    [[ $(grep -c ' changed=0 ' "$logs/$1.log") == "${#address[@]}" ]] || fail "$1 changed something"
}
# refuses TEXT NAME ARGUMENT...
refuses() { if play "${@:2}" || ! grep -qF -- "$1" "$logs/$2.log"; then fail "$2 was not refused with: $1"; fi; }
# expect COMMAND JQ-FILTER
expect() { on n2 "passquorum $1" | jq --exit-status "$2" >/dev/null || fail "$1: not $2"; }
set_variable() { echo "$1: $2" >"$state/group_vars/passquorum/$1.yml"; }
export_tree() { on n1 'rm -rf tree && passquorum config export --tree tree >/dev/null && tar -c tree' | tar -x -C "$state"; }
set_organisation() { sed -i "s/^organisation = .*/organisation = \"$1\"/" "$state/tree/general.toml"; }
save_journals() { for host in "${!address[@]}"; do journalctl --root "$state/$host/disk" &>"$logs/$host.journal" || true; done; }

trap save_journals EXIT
mount -t tmpfs tmpfs /run
ip link set lo up
ip link add switch up type bridge
ip address add 192.0.2.1/24 dev switch
ssh-keygen -q -t ed25519 -N '' -f "$state/key"
printf '%s\n' "IdentityFile $state/key" 'IdentityAgent none' "UserKnownHostsFile $state/known" 'StrictHostKeyChecking accept-new' \
    'BatchMode yes' 'ConnectionAttempts 30' 'LogLevel ERROR' >"$state/ssh"
for host in "${!address[@]}"; do boot "$host"; done
for port in 7400 8443; do ip -n dmz1 rule add ipproto tcp dport "$port" prohibit; done
package "$2" old
package "$3" new
for host in "${!address[@]}"; do on "$host" true || fail "$host did not boot"; done

mkdir -p "$state"/{group_vars/passquorum,host_vars}
cat >"$state/inventory.yml" <<END
passquorum:
  vars:
    ansible_host: "{{ passquorum_address }}"
    ansible_user: deploy
    ansible_python_interpreter: /usr/bin/python3
    ansible_ssh_common_args: -F $state/ssh
    passquorum_package: $state/old.deb
    passquorum_site_url: https://pw.corp.example
    passquorum_wait_seconds: 60
    passquorum_settings: {commands: {notify: [/bin/true, planted-secret]}}
  hosts:
    dmz1: {passquorum_role: dmz-learner, passquorum_address: ${address[dmz1]}}
    n1: {passquorum_role: voter, passquorum_address: ${address[n1]}}
    n2: {passquorum_role: voter, passquorum_address: ${address[n2]}}
    n3: {passquorum_role: voter, passquorum_address: n3.corp.example, ansible_host: ${address[n3]}}
    branch1: {passquorum_role: site-learner, passquorum_address: ${address[branch1]}}
END
readonly all_joined='[.members[].role] | sort == ["learner", "learner", "voter", "voter", "voter"]'

refuses 'No host holds a node' unasked
# It stays set, as an operator may leave it by mistake.
set_variable passquorum_create_realm true
succeeds install
expect 'status --json' "$all_joined"
for target in "${address[n1]}/8443" "${address[n1]}/7400" 127.0.0.1/18443; do
    if on dmz1 ": </dev/tcp/$target" 2>/dev/null; then fail "the DMZ reaches $target"; fi
done
changes_nothing install-again

export_tree
set_variable passquorum_config_tree "$state/tree"
set_organisation First
set_variable passquorum_zone '"Zone-{{ inventory_hostname }}"'
echo 'passquorum_tie_breaker: true' >"$state/host_vars/n3.yml"
set_variable passquorum_backup "{recipient: $(on n1 passquorum backup keygen backup.key), every: 12h, keep: 3, history: true}"
set_variable passquorum_package "$state/new.deb"
level=$(on n2 passquorum status --json | jq .level)
refuses 'a rolling upgrade begins only from level' below-floor -e "{passquorum_floor_level: $((level + 1))}"
if grep -q ' changed=[1-9]' "$logs/below-floor.log"; then fail 'a realm below the floor was changed'; fi
succeeds upgrade
expect 'upgrade status --json' ".level == $level and all(.nodes[]; .supports.version == \"$(dpkg-deb -f "$state/new.deb" Version)\")"
expect 'config show' '.general.organisation == "First"'

set_organisation Second
set_variable passquorum_finalise_upgrade true
succeeds finalise
expect 'upgrade status --json' '.level == .supported'
expect 'config show' '.general.organisation == "Second"'
expect 'status --json' 'all(.members[]; .zone == "zone-" + .name and (.tie_breaker == true) == (.name == "n3"))'
expect 'backup schedule show --json' '.schedule.keep == 3 and .schedule.history'
on n2 passquorum backup schedule run || fail 'a node wrote no backup'
export_tree
changes_nothing finalise-again

refuses 'runs with its former node.toml' wrong-setting -e '{"passquorum_settings": {"site": {"unknown": 1}}}'
[[ $(grep -c ' changed=[1-9]' "$logs/wrong-setting.log") == 1 ]] || fail 'a wrong setting reached a second node'

refuses 'Run without --limit and --check' check-mode --check
refuses 'as the site-learner branch1' wrong-role -e passquorum_role=voter
refuses UNREACHABLE unreachable -e "{ansible_user: \"{{ 'missing' if inventory_hostname == 'n1' else 'deploy' }}\"}"
if grep -q 'Copy the package' "$logs/unreachable.log"; then fail 'the run went on without a host'; fi

on n1 systemctl stop passquorum
refuses 'holds a node that does not answer' stopped
on n1 'dpkg --purge passquorum && rm -rf /var/lib/passquorum' >/dev/null
refuses 'Run without --limit' rebuilt-alone --limit n1
refuses 'passquorum node remove 1' rebuilt-member
on n2 passquorum node remove 1 --force
ip -n n1 rule add ipproto tcp dport 8443 prohibit
refuses 'the token is not used up' blocked-join
ip -n n1 rule delete ipproto tcp dport 8443 prohibit
succeeds rebuilt
expect 'status --json' "$all_joined"

save_journals
if grep -rlE 'pq[ak]?1\.[[:alnum:]_-]{20}|setup\?key=|PRIVATE KEY|planted-secret' "$logs"; then fail 'these logs hold a secret'; fi
echo "trial: passed in $SECONDS s; no log or journal holds a secret"
