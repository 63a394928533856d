# Prometheus for the nodes of one realm. Beside this file lie
#   alerts.yml         the alerts, from this folder
#   targets.json       [{ "targets": ["n1.example:8443", "n2.example:8443", "n3.example:8443"] }]
#   nodes-ca.pem       the authority of the nodes' certificates: keys/authority.crt of any node
# Where nodes have a `site.certificate` in node.toml, nodes-ca.pem is the authority of that one; add `server_name: pw.example.com`
# below `ca_file`, with the name that it has.
# The realm lets Prometheus in by its address (General > Monitoring and logs), or by an API token with the scope
# `read`: then add `authorization: { credentials_file: token }`. DMZ nodes go by the address only.

global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: passquorum
    scheme: https
    tls_config:
      ca_file: nodes-ca.pem
    file_sd_configs:
      - files: [targets.json]
