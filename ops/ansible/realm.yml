---
# Brings the hosts of the group `passquorum` to what the inventory says. See docs/ansible.md.
- name: Compare the hosts with the inventory
  hosts: passquorum
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Run the role's step inspect
      ansible.builtin.import_role:
        name: passquorum
        tasks_from: inspect

- name: Add the new nodes, voters first
  hosts: passquorum_new_voters:passquorum_new_learners
  serial: 1
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Run the role's step add
      ansible.builtin.import_role:
        name: passquorum
        tasks_from: add

- name: Update node by node, the leader last
  hosts: passquorum_followers:passquorum_leader
  serial: 1
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Run the role's step update
      ansible.builtin.import_role:
        name: passquorum
        tasks_from: update

- name: Configure the realm
  hosts: passquorum_contact
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Run the role's step realm
      ansible.builtin.import_role:
        name: passquorum
        tasks_from: realm
