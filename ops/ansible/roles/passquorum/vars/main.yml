---
passquorum_dir: /var/lib/passquorum
passquorum_package_copy: /var/cache/passquorum{{ passquorum_package | splitext | last }}
passquorum_cluster_address: "{{ passquorum_address }}:{{ passquorum_cluster_port }}"
passquorum_site_address: "{{ passquorum_listen_address }}:{{ passquorum_site_port }}"
passquorum_retries: "{{ passquorum_wait_seconds | int // 2 }}"

# The previous release and its feature level. Below it a node of this release serves no user.
passquorum_floor_release: 0.5.0
passquorum_floor_level: 11

# What inspect.yml found.
passquorum_hosts: "{{ groups.passquorum | map('extract', hostvars, 'passquorum_host') }}"
passquorum_nodes: "{{ passquorum_hosts | selectattr('status') }}"
passquorum_members: "{{ passquorum_nodes[0].status.members if passquorum_nodes else [] }}"
passquorum_namesakes: "{{ passquorum_members | selectattr('name', 'eq', passquorum_name) }}"
# The voter that runs the commands for the whole realm.
passquorum_contact_host: "{{ hostvars[groups.passquorum_contact[0]].passquorum_host }}"

# Ansible's own way to become a user other than root needs setfacl on the host.
passquorum_as_owner: runuser -u passquorum -- passquorum
passquorum_node_arguments: >-
  --name {{ passquorum_name | quote }} --cluster-address {{ passquorum_cluster_address | quote }}
  --site-address {{ passquorum_site_address | quote }} --site-url {{ passquorum_site_url | quote }}
passquorum_base_settings:
  cluster:
    address: "{{ passquorum_cluster_address }}"
    listen: "{{ passquorum_listen_address }}:{{ passquorum_cluster_port }}"
  site:
    address: "{{ passquorum_site_address }}"
    url: "{{ passquorum_site_url }}"

# From this many entries on, `passquorum status` calls a node "behind".
passquorum_lag_threshold: 100
