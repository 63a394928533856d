---
# Both packages restart a running node.
- name: Install the Debian package
  ansible.builtin.apt:
    deb: "{{ passquorum_package_copy }}"
  when: passquorum_package_copy.endswith('.deb')
  register: passquorum_deb

- name: Install the RPM
  ansible.builtin.dnf:
    name: "{{ passquorum_package_copy }}"
    disable_gpg_check: true # ops/package/rpm.sh does not sign.
  when: passquorum_package_copy.endswith('.rpm')
  register: passquorum_rpm
