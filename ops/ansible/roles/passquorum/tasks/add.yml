---
- name: Install the package
  ansible.builtin.import_tasks: package.yml

# Its output has the link with which anybody can set the realm up.
- name: Create the realm
  ansible.builtin.shell:
    cmd: "{{ passquorum_as_owner }} init {{ passquorum_node_arguments }} >/dev/null"
    creates: "{{ passquorum_dir }}/node.toml"
  when:
    - inventory_hostname == passquorum_contact_host.host
    - not passquorum_nodes
    - passquorum_create_realm | bool

- name: Join the realm
  ansible.builtin.import_tasks: join.yml
  when: inventory_hostname != passquorum_contact_host.host

- name: Write the settings
  ansible.builtin.import_tasks: settings.yml

- name: Start the node
  ansible.builtin.import_tasks: restart.yml

- name: Wait for the node
  ansible.builtin.import_tasks: wait.yml
