# shellcheck shell=bash
# Read by the scripts that build the node's Debian package and its RPM.

# install_node_files BINARY TREE UNIT-FOLDER ZSH-FOLDER: the last two differ between the distributions.
install_node_files() {
    local binary=$1 tree=$2 here top pages doc example texts
    here=$(dirname "${BASH_SOURCE[0]}")
    top=$here/../..
    install -D --mode 755 "$binary" "$tree/usr/bin/passquorum"
    if [[ $(head --bytes 4 "$binary") == $'\x7fELF' ]]; then
        strip --strip-debug "$tree/usr/bin/passquorum"
    fi
    install -D --mode 644 "$here/../systemd/passquorum.service" "$tree/$3/passquorum.service"
    install -D --mode 644 "$here/sysusers.conf" "$tree/usr/lib/sysusers.d/passquorum.conf"
    install -D --mode 644 "$here/tmpfiles.conf" "$tree/usr/lib/tmpfiles.d/passquorum.conf"
    install -D --mode 644 "$here/default" "$tree/etc/default/passquorum"
    completion() {
        "$binary" completion "$1" | install -D --mode 644 /dev/stdin "$tree/usr/share/$2"
    }
    completion bash bash-completion/completions/passquorum
    completion zsh "$4/_passquorum"
    completion fish fish/vendor_completions.d/passquorum.fish
    pages=$tree/usr/share/man/man1
    install --directory "$pages"
    (umask 022 && "$binary" manual "$pages" >/dev/null)
    gzip --recursive --best --no-name "$pages"
    doc=$tree/usr/share/doc/passquorum
    install -D --mode 644 --target-directory "$doc" "$top"/*.md
    install -D --mode 644 --target-directory "$doc/docs" "$top"/docs/*
    "$top/ops/book.py" "$doc/html" >/dev/null
    for example in haproxy/haproxy.cfg haproxy/haproxy-dmz.cfg \
        haproxy/errors/no-node.html haproxy/errors/unknown-outcome.html \
        proxies/nginx.conf proxies/apache.conf proxies/Caddyfile \
        keepalived/keepalived.conf prometheus/prometheus.yml prometheus/alerts.yml grafana/passquorum.json \
        backup/s3-upload.sh admx/prm_gina.admx package/compose.yaml; do
        install -D --mode 644 "$here/../$example" "$doc/examples/$example"
    done
    for texts in "$here"/../admx/*/*.adml; do install -D --mode 644 "$texts" "$doc/examples/${texts#"$here"/../}"; done
    install -D --mode 644 --target-directory "$doc/examples/runbooks" "$here"/../runbooks/*.md
    # The documents refer to these files by their paths in the source tree.
    ln --symbolic examples "$doc/ops"
}
