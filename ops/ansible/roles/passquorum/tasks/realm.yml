---
- name: Read the members
  ansible.builtin.command: passquorum status --json
  register: passquorum_status
  changed_when: false

- name: Place the nodes
  vars:
    passquorum_member: "{{ (passquorum_status.stdout | from_json).members | selectattr('name', 'eq', item.name) | first }}"
  block:
    - name: Set the zones
      ansible.builtin.command: passquorum node set-zone {{ passquorum_member.id }} {{ item.zone | quote }}
      loop: "{{ passquorum_hosts | selectattr('zone') }}"
      loop_control:
        label: "{{ item.host }}"
      when: item.zone | string | lower != passquorum_member.zone
      changed_when: true

    - name: Set the tie-breakers
      ansible.builtin.command: passquorum node set-tie-breaker {{ passquorum_member.id }} {{ '' if item.tie_breaker else '--off' }}
      loop: "{{ passquorum_hosts | rejectattr('tie_breaker', 'none') | sort(attribute='tie_breaker') }}"
      loop_control:
        label: "{{ item.host }}"
      when: item.tie_breaker != passquorum_member.tie_breaker
      changed_when: true

- name: Schedule the backups
  when: passquorum_backup is defined
  block:
    # The private key looks much the same, and the next task would show it.
    - name: Require a public key
      ansible.builtin.assert:
        that: passquorum_backup.recipient | default('') is match('pqr1[.]')
        fail_msg: Set passquorum_backup.recipient to what `passquorum backup keygen` printed, not to the contents of its file.
        quiet: true

    - name: Set the backup schedule
      ansible.builtin.command: >-
        passquorum backup schedule set --json {{ '--history' if passquorum_backup.history | default(true) | bool else '--no-history' }}
        {% for option, value in passquorum_backup.items() if option != 'history' %} --{{ option }} {{ value | quote }}{% endfor %}
      register: passquorum_schedule
      changed_when: passquorum_schedule.rc == 0 and (passquorum_schedule.stdout | from_json).changed

- name: Apply the configuration tree
  ansible.builtin.include_tasks: tree.yml
  when: passquorum_config_tree is defined

# Last, because finalising makes a revision, which outdates the tree.
- name: Read the feature level
  ansible.builtin.command: passquorum upgrade status --json
  register: passquorum_upgrade
  changed_when: false

- name: Finish the upgrade
  vars:
    passquorum_levels: "{{ passquorum_upgrade.stdout | from_json }}"
  ansible.builtin.command: passquorum upgrade finalise {{ '--accept-outside' if passquorum_accept_outside | bool else '' }}
  register: passquorum_finalised
  when: passquorum_finalise_upgrade | bool and passquorum_levels.level < passquorum_levels.supported
  changed_when: true

- name: Show what the upgrade has changed
  ansible.builtin.debug:
    var: passquorum_finalised.stdout_lines
  when: passquorum_finalised is not skipped
