---
- name: Refuse to run on all hosts at once
  ansible.builtin.fail:
    msg: The steps of this role need separate plays. Import the playbook realm.yml.
