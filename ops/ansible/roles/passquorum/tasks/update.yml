---
- name: Find out what would change
  check_mode: true
  block:
    - name: Compare the package
      ansible.builtin.import_tasks: package.yml

    - name: Compare the settings
      ansible.builtin.import_tasks: settings.yml

- name: Look for settings that an interrupted run left unread
  ansible.builtin.command: find {{ passquorum_dir }}/node.toml -newer {{ passquorum_dir }}/node.pid
  register: passquorum_unread
  changed_when: false

- name: Change the node
  ansible.builtin.include_tasks: change.yml
  when: passquorum_deb is changed or passquorum_rpm is changed or passquorum_toml is changed or passquorum_unread.stdout != ''
