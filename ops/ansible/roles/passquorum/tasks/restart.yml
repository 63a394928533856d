---
# In a block with `rescue`, a host that becomes unreachable would not end the run.
- name: Restart the node
  ansible.builtin.systemd_service:
    name: passquorum
    state: restarted
    enabled: true
  register: passquorum_restart
  ignore_errors: true

- name: Go back to the former settings
  when: passquorum_restart is failed
  block:
    - name: Put the former node.toml back
      ansible.builtin.command: mv {{ passquorum_toml.backup_file | quote }} {{ passquorum_dir }}/node.toml
      when: passquorum_toml.backup_file is defined
      changed_when: true

    - name: Restart the node with the former settings
      ansible.builtin.systemd_service:
        name: passquorum
        state: restarted

    - name: Stop before the next node
      ansible.builtin.fail:
        msg: The node did not start, and runs with its former node.toml again. `journalctl -u passquorum` on it says why.
