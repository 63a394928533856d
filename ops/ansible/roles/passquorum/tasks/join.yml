---
- name: Join without showing the token
  vars:
    # Otherwise Ansible writes the token into a file on the host.
    ansible_pipelining: true
    passquorum_join_command: "{{ passquorum_as_owner }} join --token - {{ passquorum_node_arguments }}"
  block:
    - name: Create a token
      ansible.builtin.command: passquorum token create --role {{ passquorum_role }} --life 10m --json
      delegate_to: "{{ passquorum_contact_host.host }}"
      register: passquorum_token
      changed_when: true
      no_log: true

    - name: Join at a voter
      ansible.builtin.command:
        cmd: "{{ passquorum_join_command }} --server https://{{ passquorum_contact_host.site }}"
        stdin: "{{ (passquorum_token.stdout | from_json).token }}"
        creates: "{{ passquorum_dir }}/node.toml"
      when: passquorum_role != 'dmz-learner'
      no_log: true

    - name: Join through a tunnel
      vars:
        # `-S none` takes a connection of its own, so the tunnel ends with this task.
        ansible_ssh_extra_args: >-
          -S none -o ExitOnForwardFailure=yes -R 127.0.0.1:{{ passquorum_tunnel_port }}:{{ passquorum_contact_host.site }}
      ansible.builtin.command:
        cmd: "{{ passquorum_join_command }} --server https://127.0.0.1:{{ passquorum_tunnel_port }}"
        stdin: "{{ (passquorum_token.stdout | from_json).token }}"
        creates: "{{ passquorum_dir }}/node.toml"
      when: passquorum_role == 'dmz-learner'
      no_log: true
  rescue:
    - name: Say why the join failed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default('Ansible could not run the command.') | regex_replace('pq1[.][^ ]+', 'TOKEN') }}"
