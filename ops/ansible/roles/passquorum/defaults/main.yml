---
# docs/ansible.md explains these, and the variables that have no default.
passquorum_create_realm: false
passquorum_finalise_upgrade: false
passquorum_accept_outside: false
passquorum_name: "{{ inventory_hostname }}"
passquorum_address: "{{ inventory_hostname }}"
passquorum_listen_address: 0.0.0.0
passquorum_cluster_port: 7400
passquorum_site_port: 8443
passquorum_tunnel_port: 18443
passquorum_settings: {}
passquorum_wait_seconds: 300
