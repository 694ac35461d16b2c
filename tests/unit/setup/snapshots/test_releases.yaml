test_image_without_ganglia_is_refused_with_what_to_take_instead:
- 'Nodes of kind ''compute'': there are no packages of ganglia for debian 13. Choose an image of debian 12, ubuntu 22.04 to 24.04, rhel 9, or name packages of your own in the variable ganglia_packages. The groups prometheus_server and prometheus_node do much the same.'
test_image_without_packages_is_refused[image0-debian 11]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image1-ubuntu 20.04]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image2-Rocky Linux 8.10]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image3-Rocky Linux 10.1]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image4-fedora 42]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image5-fedora]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
test_image_without_packages_is_refused[image6-alpine 3.20]:
- 'Nodes of kind ''compute'': there are no packages of cache for …. Choose an image of debian 12 or newer, ubuntu 22.04 or newer, rhel 9, fedora 40 to 41, or name packages of your own in the variable cache_packages. The groups store_server and store_client do much the same.'
