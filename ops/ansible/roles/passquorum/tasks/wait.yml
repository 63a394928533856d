---
- name: Wait until the node is ready
  ansible.builtin.command: passquorum status --ready
  register: passquorum_ready
  until: passquorum_ready.rc == 0
  retries: "{{ passquorum_retries }}"
  delay: 2
  changed_when: false

- name: Wait until every member answers and keeps up, and every voter votes
  vars:
    passquorum_now: "{{ passquorum_health.stdout | from_json }}"
  ansible.builtin.command: passquorum status --json
  delegate_to: "{{ passquorum_contact_host.host }}"
  register: passquorum_health
  until:
    - passquorum_health.rc == 0
    - passquorum_now.quorum
    - passquorum_now.members | map(attribute='answers') is all
    - passquorum_now.members | map(attribute='stalled', default=false) is not any
    - none not in passquorum_now.members | map(attribute='lag')
    - passquorum_now.members | map(attribute='lag') | max < passquorum_lag_threshold
    - "'learner' not in passquorum_now.members | selectattr('joined_as', 'eq', 'voter') | map(attribute='role')"
  retries: "{{ passquorum_retries }}"
  delay: 2
  changed_when: false
