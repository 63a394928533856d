---
# docs/ansible.md explains each variable.
passquorum:
  vars:
    passquorum_package: /srv/packages/passquorum_0.6.0_amd64.deb
    passquorum_site_url: https://pw.corp.example
    passquorum_settings:
      site:
        trusted_proxies: [10.0.0.10]
    # passquorum_config_tree: "{{ inventory_dir }}/realm-config"
    # passquorum_backup: {recipient: pqr1.…, every: 1d, keep: 7, history: true}
  hosts:
    n1.corp.example: {passquorum_role: voter, passquorum_zone: east}
    n2.corp.example: {passquorum_role: voter, passquorum_zone: west}
    n3.corp.example: {passquorum_role: voter, passquorum_zone: office, passquorum_tie_breaker: true}
    branch1.corp.example: {passquorum_role: site-learner, passquorum_zone: branch}
    dmz1.corp.example: {passquorum_role: dmz-learner, passquorum_zone: east}
