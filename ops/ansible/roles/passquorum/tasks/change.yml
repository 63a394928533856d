---
- name: Require a healthy realm
  ansible.builtin.import_tasks: wait.yml

- name: Install the package
  ansible.builtin.import_tasks: package.yml

- name: Write the settings, which the former program may not know
  ansible.builtin.import_tasks: settings.yml

- name: Restart the node
  ansible.builtin.import_tasks: restart.yml
  when: passquorum_toml is changed or passquorum_unread.stdout != ''

- name: Wait for the node
  ansible.builtin.import_tasks: wait.yml
