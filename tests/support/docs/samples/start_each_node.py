members = cluster.get_all_nodes()
for member in members:
    member.start()
for member in members:
    while not member.is_alive():
        pass
