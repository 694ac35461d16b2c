---
- name: Look for an NVIDIA GPU and a working driver
  elasticluster_script:
    name: probe.sh
  register: cuda_probe
  changed_when: false

- name: Install the NVIDIA driver
  when: cuda_is_needed and "elasticluster_set_up" not in group_names
  block:
    - name: Enable Debian's non-free components
      elasticluster_script:
        name: enable-non-free.sh
      register: cuda_components
      changed_when: "'changed' in cuda_components.stdout_lines"
      when: cuda_distribution == "debian"

    - name: Install the kernel headers # first, because DKMS skips kernels without them
      block:
        - name: Install the kernel header package
          ansible.builtin.include_role:
            name: common
            tasks_from: packages
          vars:
            common_install: ["{{ cuda_headers }}"]
      rescue:
        - name: Report missing kernel headers
          ansible.builtin.fail:
            msg: >-
              could not install {{ cuda_headers }}. If the image's kernel is outdated, create the node again from a newer image, or
              with common_upgrade_packages=yes and common_reboot=yes. Cause: {{ ansible_failed_result.msg | default("unknown") }}

    - name: Install the headers of future kernels
      ansible.builtin.include_role:
        name: common
        tasks_from: packages
      vars:
        common_install: "{{ cuda_facts.metapackages }}"
      when: cuda_kernel_headers == ""

    - name: Install the driver packages and build the kernel module
      ansible.builtin.include_role:
        name: common
        tasks_from: packages
      vars:
        common_install: "{{ cuda_driver }}"
        common_repositories: "{{ cuda_repositories }}"
        common_own_packages: "{{ cuda_packages }}"

- name: Exclude the NVIDIA driver from automatic updates
  elasticluster_script:
    name: hold-driver.sh
    args: "{{ cuda_facts.metapackages | default([]) }}"
  register: cuda_hold
  changed_when: "'changed' in cuda_hold.stdout_lines"
  when: not common_system.container and "elasticluster_set_up" not in group_names
