test_os_release_without_ganglia_packages_is_rejected_with_suggested_alternatives:
- 'Node kind ''compute'': no ganglia packages are available for debian 13. Use an image based on debian 12, ubuntu 22.04 to 24.04, rhel 9, or list custom packages in ganglia_packages. Or use the groups prometheus_server and prometheus_node.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image0-debian 11]:
- 'Node kind ''compute'': no cache packages are available for debian 11. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image1-ubuntu 20.04]:
- 'Node kind ''compute'': no cache packages are available for ubuntu 20.04. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image2-Rocky Linux 8.10]:
- 'Node kind ''compute'': no cache packages are available for Rocky Linux 8.10. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image3-Rocky Linux 10.1]:
- 'Node kind ''compute'': no cache packages are available for Rocky Linux 10.1. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image4-fedora 42]:
- 'Node kind ''compute'': no cache packages are available for fedora 42. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image5-fedora]:
- 'Node kind ''compute'': no cache packages are available for fedora. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
test_image_is_rejected_if_its_os_release_lacks_the_required_packages[image6-alpine 3.20]:
- 'Node kind ''compute'': no cache packages are available for alpine 3.20. Use an image based on debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or list custom packages in cache_packages. Or use the groups store_server and store_client.'
