---
- name: Require a real run on all hosts
  ansible.builtin.assert:
    that:
      - groups.passquorum | difference(ansible_play_hosts) | length == 0
      - not ansible_check_mode
    fail_msg: Run without --limit and --check. A host that is left out may hold the realm.
    quiet: true

- name: Require the variables that have no default
  ansible.builtin.assert:
    that:
      - passquorum_role | default('') in ['voter', 'site-learner', 'dmz-learner']
      - passquorum_package | default('') is search('[.](deb|rpm)$')
      - passquorum_site_url is defined
    fail_msg: Set passquorum_role (voter, site-learner or dmz-learner), passquorum_package (a .deb or .rpm) and passquorum_site_url.
    quiet: true

- name: Look for a node's files
  ansible.builtin.command: sh -c 'test -e "$0/node.toml" || test -e "$0/keys" || test -e "$0/store"' {{ passquorum_dir }}
  register: passquorum_files
  changed_when: false
  failed_when: passquorum_files.rc not in [0, 1]

- name: Ask the node for its status
  ansible.builtin.command: passquorum status --json
  when: passquorum_files.rc == 0
  register: passquorum_status
  changed_when: false
  failed_when: false

# Voters that were stopped for a `realm recover` elsewhere could form a second realm, so the role does not start them.
- name: Refuse a stopped node
  ansible.builtin.fail:
    msg: >-
      {{ passquorum_dir }} holds a node that does not answer. If it still belongs to the realm, start it
      with `systemctl start passquorum`. Otherwise take the host out of the inventory.
  when: passquorum_files.rc == 0 and passquorum_status.rc != 0

- name: Describe the host to the others
  ansible.builtin.set_fact:
    passquorum_host:
      host: "{{ inventory_hostname }}"
      name: "{{ passquorum_name }}"
      role: "{{ passquorum_role }}"
      site: "{{ passquorum_address }}:{{ passquorum_site_port }}"
      zone: "{{ passquorum_zone | default(none) }}"
      tie_breaker: "{{ passquorum_tie_breaker | bool if passquorum_tie_breaker is defined else none }}"
      status: "{{ passquorum_status.stdout | default('{}') | from_json }}"

- name: Create a realm only on request
  ansible.builtin.fail:
    msg: >-
      No host holds a node. For a new realm, add `-e passquorum_create_realm=true`.
      If there was a realm, restore its backup on one host, start that node and run again.
  when: not passquorum_nodes and not passquorum_create_realm | bool

- name: Refuse a realm that is too old for a rolling upgrade
  ansible.builtin.fail:
    msg: >-
      The realm is at feature level {{ passquorum_host.status.level }}, and a rolling upgrade begins only from level
      {{ passquorum_floor_level }}. Nothing was changed. First upgrade to {{ passquorum_floor_release }} with that release's playbook, and
      run `passquorum upgrade finalise`. Or stop all nodes, install the new package on every host and start them: the realm then
      raises itself to level {{ passquorum_floor_level }}.
  when: passquorum_host.status is truthy and passquorum_host.status.level < passquorum_floor_level

- name: Require that all nodes are of one realm
  ansible.builtin.assert:
    that:
      - passquorum_host.status.authority == passquorum_nodes[0].status.authority
      - passquorum_host.status.members | map(attribute='id') | sort == passquorum_members | map(attribute='id') | sort
    fail_msg: This node and {{ passquorum_nodes[0].host }} differ in their CA or their members. Compare `passquorum status` on both.
    quiet: true
  when: passquorum_host.status is truthy

- name: Require that the node is the one of the inventory
  vars:
    passquorum_member: "{{ passquorum_members | selectattr('id', 'eq', passquorum_host.status.node) | first }}"
  ansible.builtin.assert:
    that:
      - passquorum_member.name == passquorum_name
      - passquorum_member.cluster_address == passquorum_cluster_address
      - passquorum_member.joined_as == passquorum_role
    fail_msg: >-
      The realm knows this node as the {{ passquorum_member.joined_as }} {{ passquorum_member.name }}
      at {{ passquorum_member.cluster_address }}. Correct the inventory, or change the node first.
    quiet: true
  when: passquorum_host.status is truthy

- name: Refuse a member that has lost its data
  ansible.builtin.fail:
    msg: >-
      This host is node {{ passquorum_namesakes[0].id }} of the realm, but {{ passquorum_dir }} holds no node. If the data is lost
      for good, run `passquorum node remove {{ passquorum_namesakes[0].id }}` on a voter. The next run joins the host as a new node.
  when: not passquorum_host.status and passquorum_namesakes is truthy

- name: Require a voter and distinct names
  ansible.builtin.assert:
    that:
      - "'voter' in (passquorum_nodes or passquorum_hosts) | map(attribute='role')"
      - passquorum_hosts | selectattr('name', 'eq', passquorum_name) | length == 1
    fail_msg: The inventory needs a voter of the realm, and a different passquorum_name for each host.
    quiet: true

# Unlike group_by, this keeps the order of the inventory. So the contact is the first of the new voters.
- name: Sort the hosts for the next plays
  vars:
    passquorum_first_voter: "{{ (passquorum_nodes or passquorum_hosts) | selectattr('role', 'eq', 'voter') | first }}"
    passquorum_group: >-
      {{ ('leader' if item.status.leader == item.status.node else 'followers') if item.status
         else 'new_voters' if item.role == 'voter' else 'new_learners' }}
  ansible.builtin.add_host:
    name: "{{ item.host }}"
    groups: "{{ ['passquorum_' ~ passquorum_group] + (['passquorum_contact'] if item.host == passquorum_first_voter.host else []) }}"
  loop: "{{ passquorum_hosts }}"
  loop_control:
    label: "{{ item.host }}"
  changed_when: false

- name: Copy the package
  ansible.builtin.copy:
    src: "{{ passquorum_package }}"
    dest: "{{ passquorum_package_copy }}"
    mode: "0644"
