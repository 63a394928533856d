---
- name: Write node.toml
  ansible.builtin.template:
    src: node.toml.j2
    dest: "{{ passquorum_dir }}/node.toml"
    owner: passquorum
    group: passquorum
    mode: "0600"
    backup: true
  register: passquorum_toml
  # otlp.headers and commands may hold secrets.
  no_log: true
  diff: false
