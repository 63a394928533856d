---
# A folder that is used again would keep the files that were deleted from the tree.
- name: Create a folder for the tree
  ansible.builtin.tempfile:
    state: directory
  register: passquorum_tree_copy
  changed_when: false

- name: Apply a copy of the tree
  block:
    - name: Copy the tree
      ansible.builtin.copy:
        src: "{{ passquorum_config_tree }}/"
        dest: "{{ passquorum_tree_copy.path }}"
        mode: "0600"
      changed_when: false
      diff: false

    # The differences may hold the secret path of a webhook.
    - name: Apply the tree
      ansible.builtin.command: passquorum config apply {{ passquorum_tree_copy.path | quote }} --comment Ansible --json
      register: passquorum_applied
      changed_when: passquorum_applied.rc == 0 and (passquorum_applied.stdout | from_json).differences is truthy
      failed_when: false
      no_log: true

    - name: Show the errors and warnings about the tree
      ansible.builtin.debug:
        msg: "{{ passquorum_applied.stderr_lines }}"
      when: passquorum_applied.rc != 0 or passquorum_applied.stderr != ''
      failed_when: passquorum_applied.rc != 0

    - name: Fetch tree.toml with the revision for the next edit
      ansible.builtin.fetch:
        src: "{{ passquorum_tree_copy.path }}/tree.toml"
        dest: "{{ passquorum_config_tree }}/tree.toml"
        flat: true
  always:
    - name: Remove the copy
      ansible.builtin.file:
        path: "{{ passquorum_tree_copy.path }}"
        state: absent
      changed_when: false
