time: 1767232995
status:
  name: a
  uuid: 3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
  template: a
  cloud: test
  state: running
  healthy: true
  paused_by: null
  cost:
    hourly: 4.0
    hourly_at_maximum: 8.0
    spent: 12.216666666666667
    accuracy: about
    currency: null
  limits:
    expires: 1767312000.0
    pause_when_idle: 7200.0
    budget: 60.0
    budget_deadline: 1767276000.0
  autoscaling:
    controller_running: false
    heartbeat_age: null
    kinds:
      compute:
        floor: 0
        maximum: 3
    waiting: []
    problems:
    - 'waiting to retry adding compute nodes: setup: no such package'
  cloud_error: null
  nodes:
  - name: frontend001
    kind: frontend
    state: ready
    failure: null
    instance_id: toy-1
    public_ip: null
    private_ip: 10.0.0.1
    ssh_port: 22
    image_id: any
    flavor: small
    user: admin
    instance_state: running
    reachable: true
    scheduler: null
    problem: null
  - name: compute001
    kind: compute
    state: ready
    failure: null
    instance_id: toy-2
    public_ip: null
    private_ip: 10.0.0.2
    ssh_port: 22
    image_id: any
    flavor: small
    user: admin
    instance_state: running
    reachable: true
    scheduler: null
    problem: null
  scheduler:
    name: slurm
    error: null
    partitions:
    - name: main
      state: up
      running: 1
      pending: 0
  systems:
  - class: batch
    problems: []
    notes: []
    name: slurm
    error: null
    partitions:
    - name: main
      state: up
      running: 1
      pending: 0
config:
  cloud/test:
    provider: tests.simulation.memory_cloud:MemoryProvider
  login/test:
    image_user: admin
  setup/test:
    provider: ansible
    frontend_groups: slurm_master
    compute_groups: slurm_worker
  cluster/a:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 0
    compute_nodes_max: 3
    lifetime: 24h
    pause_when_idle: 2h
    budget: 60
  cluster/b:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 1
record:
  version: 3
  cluster:
    uuid: 3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
    name: a
    template: a
    owner: root@vm/eed8efe8
    created: 1767225600.0
    cloud:
      type: tests.simulation.memory_cloud:MemoryProvider
      args: {}
      section: test
    setup:
      type: ansible
      args:
        groups:
          frontend:
          - slurm_master
          compute:
          - slurm_worker
        environment_vars:
          frontend: {}
          compute: {}
        sudo: true
        sudo_user: root
      section: test
    login:
      user_key_name: elasticluster-key
      user_key_public: ''
      user_key_private: ''
      image_sudo: true
      image_user_sudo: root
      proxy_command: ''
      probe_timeout: 5.0
    kinds:
    - frontend
    - compute
    nodes:
    - name: frontend001
      spec:
        kind: frontend
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
      state: ready
      instance_id: toy-1
      batch: 020b95a5-ffe2-40d0-b866-0d561518ac50
      public_ip: null
      private_ip: 10.0.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
    - name: compute001
      spec:
        kind: compute
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
      state: ready
      instance_id: toy-2
      batch: dc0299ce-a625-4950-9bf1-ece53e50c461
      public_ip: null
      private_ip: 10.0.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
    min_nodes: {}
    ssh_to: ''
    start_timeout: 600.0
    start_failure: keep
    ready: true
    secrets:
      munge_key: $PASSWORD
      ssh_ca_key: $PRIVATE_KEY
      ssh_user_key: $PRIVATE_KEY
    extra:
      cloud_account: project
      home_server: frontend001
      autoscale_history:
        compute:
          timers: {}
          trials: {}
          leaving: []
          triggers:
          - '103'
          released_for: []
          failed: 1
          unused: 0
          stuck: {}
          contended: false
          lost: {}
          retries: 1
          retry_at: 1767233040
          error: 'setup: no such package'
    elastic:
      compute:
        spec:
          kind: compute
          image_id: any
          image_user: admin
          flavor: small
          security_group: ''
          image_userdata: ''
          extra: {}
        floor: 0
        maximum: 3
        scale_down_after: 300.0
        template_floor: null
    limits:
      lifetime: 86400.0
      pause_when_idle: 7200.0
      budget: 60.0
      hourly_costs: {}
    timers:
      expires: 1767312000.0
      term: 86400.0
      template_lifetime: 86400.0
      budget_deadline: 1767276000.0
      coordinator: frontend001
      installed:
      - toy-1
      - toy-2
      - toy-4
    ledger:
      prices:
        frontend:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
        compute:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
      meters:
        frontend001:
          since: 1767225600.0
          hourly: 2.0
        compute001:
          since: 1767225660.0
          hourly: 2.0
      spent: 4.033333333333333
      incomplete: false
      upper_bound: false
  generation: fbbc1f25-fa96-4b5d-9e3a-bb94a82e6111
storage:
  /a.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a.known_hosts:
    mode: '600'
    text: |
      frontend001,10.0.0.1 ssh-ed25519 AAAA
      compute001,10.0.0.2 ssh-ed25519 AAAA
instances:
- id: toy-1
  state: running
  tags:
    uuid: 3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
    name: a
    template: a
    owner: root@vm/eed8efe8
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 020b95a5-ffe2-40d0-b866-0d561518ac50
    node: ''
  public_ip: null
  private_ip: 10.0.0.1
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
- id: toy-2
  state: running
  tags:
    uuid: 3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
    name: a
    template: a
    owner: root@vm/eed8efe8
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: dc0299ce-a625-4950-9bf1-ece53e50c461
    node: ''
  public_ip: null
  private_ip: 10.0.0.2
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
machines:
  frontend001:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
    /etc/os-release:
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd:
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service:
      mode: '644'
      text: |
        [Unit]
        ConditionPathExists=/var/lib/elasticluster-limits/monitor.json
        [Service]
        ExecStart=/usr/bin/env python3 -I /var/lib/elasticluster-limits/monitor.py
        Restart=always
        RestartSec=10
        OOMScoreAdjust=-900
        [Install]
        WantedBy=multi-user.target
    /etc/systemd/system/elasticluster-limits.service:
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer:
      mode: '644'
      text: |
        [Timer]
        OnActiveSec=1
        OnUnitInactiveSec=10
        AccuracySec=1
        [Install]
        WantedBy=timers.target
    /home/admin:
      mode: '755'
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits:
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current:
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock:
      mode: '644'
      text: ''
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        0
    /var/lib/elasticluster-limits/check.sh:
      mode: '644'
      text: |
        #!/bin/sh
        state=/var/lib/elasticluster-limits run=/run/elasticluster-limits
        now=$(date +%s)
        mkdir -p $run
        [ -s $run/booted ] || echo "$now" >$run/booted
        read -r booted <$run/booted
        read -r delay grace <$state/delays
        read -r due reason <<END
        $(grep -hs '^[0-9]' $state/deadlines $run/idle | sort -n)
        END
        [ -n "$due" ] || due=$((now + 86400))
        [ -e $run/current ] || [ "$due" -ge $((booted + grace)) ] || due=$((booted + grace))

        announce() { # once per key
          [ ! -e "$run/announced-$1" ] || return 0
          : >"$run/announced-$1"
          echo "<5>$2"
          echo "$2" | timeout 5 wall
        }

        override() { # UNIT LINE...
          directory=/run/systemd/system/$1.d
          shift
          mkdir -p "$directory"
          printf '%s\n' "$@" >"$directory/limits.conf"
        }

        if [ "$now" -lt "$due" ]; then
          if [ -e $run/stopped ]; then # the deadline moved at the last moment
            xargs systemctl start --no-block <$run/stopped
            rm $run/stopped
          fi
          if [ "$reason" != idle ] && [ $((due - now)) -le 600 ]; then
            announce "$due" "ElastiCluster: the $reason runs out at $(date -d "@$due"). This node will then power off."
          fi
          exit 0
        fi

        announce "$due-now" "ElastiCluster: powering off ($reason). Running jobs will be terminated."
        for unit in slurmctld gridengine-master condor; do
          if systemctl -q is-active $unit; then
            echo $unit >>$run/stopped
            systemctl stop --no-block $unit
          fi
        done
        [ "$now" -ge $((due + delay)) ] || exit 0

        echo "elasticluster-power-off $reason $now" >$run/reason
        echo "$now" >$state/powered-off
        override slurmd.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override gridengine-exec.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override slurmstepd.scope '[Scope]' TimeoutStopSec=5
        override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
        systemctl daemon-reload
        systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
    /var/lib/elasticluster-limits/cluster:
      mode: '644'
      text: |
        3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767232980000
        1767276000 budget
        1767312000 lifetime
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        135 900
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "3f9b4d97-0aa1-4c52-90ce-c5f7079bad37", "coordinator": null, "port": 288, "idle": 7200.0, "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydWW1z28YR/p5fcUHqGFAomHZepqOWmcg27ShRKEakkqYUS4Lg0UQEHhAcIIuV2d/eZ/cOwJFS0kk5IxG4t33fffaYbPKsKIXe6o9WWSFUtJEdkUfluiN0VhWxFIkSE/+pTCNdJnFa6VIWYZ5G20WW3ehQZUuZJounHfHUPob5lt4+EUW1Wp0Ilf0WnYizwbDbfd4R4xfd5+IYU0qLTAnaoq+V53nfyjSXhRbMBEaPdbKUQsdFkpcavEhViijN1DvxPinXQkbx2s6GYrgt1zjs8/CvWFhGahkVSwFOiqjYgkq6DUHgWl2rVZFtxGy2qsqqkLOZSIzwkVJZGZVJpjStsqNxpkp5V+KcZuhXnbXzmW4edbXIiyyW2hnats+l3OSrJJXtQLKRlps4S1MZM+0wWsQ1S6+iNI0WKWxxBn07T2VWNDtVXBUFFBMagXS9ebwuZLQcZlnav5Nx1W4hu0Keet0Qr3am3OYJdGsnTtW2IwZwheW4yon0eJvLn6KCtDMWvfrV98ZeQGPXKoZ7aHEpdZWWfrszOLlWAh/of7yWIqvKONvgeyUi8L/ZwFahmM9lUWTFfC4SjfFMyeM0UVJsoM/oHahDfSUZEnqOScm1OenkQkJ0FcNjTuCppRnU5RKkTvBdNAOg4QwwReedLLKc8Sb4dWqEWsoVeap/ZFnl9R1eyytXaRaVUMfzLvndMlG8AAOeh4HknYrSZmTcv/zBC8Tx11ZJrWIuK9VqQ9CfkUkkpcYjLe6w04OmKKJEk6EiJeRdLHNyHJGssFasoiTVYa2Xs5UoofH6WGgW4ZumJI/iA1bwJjG3sswRYPCnJSINJ9Fiire5kWEeNryah6h4dwuZJp7dDWlX3vGxWd27N987jGLwBkSPmVjvS9JKWfib6M63OzuiGz4Pgo6oVTw1FJbwX/aBHms73GSI0EwlsR+Iz2oD2KUZL2tDMCSTEYuQReVV2WPTdEQc5Rz22Emj46Ii1yI/0D2vkEhpsQSH8VrGN703UaplUDtPVFYaNIhU2DrcgecQE3YlXOLFFwKZzLcjH/dEl037QJqvG1kDIT6x2XJ4fvmi2/0CidKK6j+3vNiYqJkxfo0vJEIcBor1MDa5wyvv3mp40p3u4DtJKZcmlVoW7833znMCBGQONrK0FMfWge7rYAi7q13tRB55ZKsXCVXWjIc6T5OSxNV+MDl+PnWjuM4fhpOOK0vHldearZEP1KwQTIqir6EetKFsDP//RDPHLV6coDUMN3F7/VS3pccQ6pDeSdFGzRTNhu0mjkxwg4KbZBqOek2MMDfGja0bQGKzOTSJzIyys251SER9d95Zf2AWO/rQj9ztwZ6R2i0cg7V2cxQy/7dKFtuTpnpNJlPUjumhkjuiUkhG7jpahKozhTIo/8LcABzb1ijd8HM2wtg1QS4xN2eac3OkkzOFRkXXqwRlcc5zcxKLcqJlBrbJE6z9Wy0YzRHKqSVs7PQnstH7Neo8org0/FgriJOeYDb9IHg8Dfy9IeLYklfpVMrcZ3U8ZofWAJson+VRAZXK1F9VikGFq2NY15qDUJ4+aaCFnUmTTVJyFYWgX3ZZ38skLiccJ+PpA++fz+/pJFjJUvPpNdjN57Awl6kqF2Um5nzyHAomXKJbxXJgPEQrPq+HpjS8KksdjVjRiSufpkII7afRZrGMhGHFNwh2n6PAihzYbPBNi+1C+4jQQ3oqjCrXACmzTVTcyMLX66hAxNAQJwRWSw3FJiWhHKMgUqKjo18SmS6hIt+AaRNIwDgEcEuJYgz1lGs4MLkdnQ6pCiDBDJiVCjCTbco5oSc6SGwAwMVCilvgAJiOUJG8hWeJ9xmxG/JKG/TaIqdKpci+TMgca+hhnhz1fZGU5AWHVT5RLDR8gXCi7z2jN6RC9AM0ENKrH4RwOWAFTcXrWZFlZX2soWQDqJGs5+5l4GKpcDbaI2S2OtqjVPyMUIXrPY4l+0h7ozKKb3x2HU2Pju9QlWhtSSXZU6gpHgekX/MBMhmQOONMv+G7Q4M/zy6+DwLnRI5R5Lv9EfoQ2jd4IL4JoR5ZzCyjft0MhAYlS0Lc6FPeYMjPC7lK7npeyCDkGLKCg17DRRA8pMRO0WOCIfn4/gqDEcXFqM8KhFYw8gi/bbWPuRlip5AUu/cN9d2JuMduKhK8vEYK9Nmyszu2atNSpeUsIQ1AOPz3c27W2lAaZE3O48wCnRUmKEx7Z8wcgak18IZzUofagTXJxGHEPcVtUpRVlAqp8JSpDTVHrUOvbHWkLEMeTz5g2WlFAXKsNuzRjeMTsHymZbp6Fm84R3tBSDlrttiWhGMMqPEX3vV11wsmz08aXEOfzJC8tZJ3xKR+OKLshemVXkoClJ2WeDB14ODoq+5XTkciqUfzj45WpHSkcdTNRzQ5LCiRkx5v5BbJYelIFlGf9d3oYiCyxa+wbpNmXpHf1V037ImsMZ+/vby4GvbuFfdYxvTzeShGBnIdLDZpSPeoBszn0Bz0vKFXDjOdIWEdJpqcOPWptw6X1SbXvhEsCA5lni0qvfV/zRZu7XIysBFmOv1dbURgic4Qg4vXffHdxUuwxYWdkjJfKSBfK7YEqFC2zqPEAWz15QRPUyJkXlpTG0k8IoHYbQ+6Vk9RgvynMxQVJJoZ3Y8YxPoHlyVA/wZRptThGDXzVUlrWYt64fqjtCo2tgZoVjXycpnwvQKZm4zNVr60Ny+mOVRlQfcPBe8g2KhNuPFxhGkb+BgZANN0mX/qRuXwpqO55cgqiuffv4OordzGwtWw+/mXUE1758N1TmXVu3VD6n9cVtUkapxuvIt2v7wa/YK4v/cAmrI4Qo9E9WaT3JkHQHQ4G5VuesO5SpkJYDFZ3JrnBXbemMdcFqu4LDQ9qzz2dtdqePFz/3I2Ov3pbPCWKeXZe1SHZfZe8Q56Q4naewe9hwNV7u1ILZwvqScDLJLciqir0enL8z6fnixTamqPSDB8udTBzOXVYGD5sJFiR7yOfX918cPwvD92h0ZXo2F/8Lr/2lk0eHP29upyb9X49G1/dnE1bkfO3g5Oz901l/3R2T/3N10Mh+ZgUhWo1Fqyz6SBy/6PV/0rWtU8z769ON97f1NPj36ave6fN/Pg/NXZ6fms/4+zMVljNL569T0TeI1uAqlGxdsB4amRbR7YjC+j5St4bVkgeEs25pm6jdJkeRrH5MHOyI8XI3r7Llt8m6XLH6K7S4m4qWRL7AOLUwcnzl0l7E3N0ABOek4AeG90jF6gGU0jwNs1x6Kk6yImAVSHtEmEBhfjGUQfXtT68448E0FLkzPwH+kmubtWb85P345oxX8++fjJX7751/FnvNIUW0D4Vba3QdIF0TuVMYaEo7YZ2qSemclI3MFL22CjUmq34LctBTV8NnsuIsAEQ8lco8iwMN3ogTCfCWbZIqFKIfJy2Ca5pY0Ha5Gg+ajDqxPPMw0x8dX0vL0GD9rG2J1tAMQeQUqaBJbsyU4hcGjRArNnyZA/O0i9zV0Adzb3HnPsnTgagcErTVlwb5Sks4Fe8+Eyx0mJRMAmy82utZauNmhvkn/LWVsmjNEetoUH9ZYG2Y5posvJvjEftohcVBsa9pakNKqjGsrx43SEPAtcNSMsS7dc1OkVFJFaLv0JFWuLtrwP6EWoIHMBr02tpwEDpxs0zazoVQI/MmuQjUULkbkhBAUSwycyIZUOYCXtH1CZdKePEKrBOMfeSV3KXDhCFxlTutGwc7Ub1Wd1jPR0ZL2CdB2EgN4bwErHnzDuWKojrF8czViAfZ1A+khQMiN3Yx1HiqUUmvQIdNyetN8d1W5Vl4UPwqbdg46BRQ6rfIn1/r3tuA93BydWvPpnJYuXHDlqrjtesNu/25i0BO/3aXt0FHyaiR5M1aGz50ThO1laFr1K3Siqo8HhTnsrjr0s28Sspyvi6eFSq9mDpXxf7K7dtY+uAvYdbXLEXghDMoei/QVuRouZADoBc9TUvepJlH+Icvm3NPiDveb0OHubS3iVrdGuINfwG7CNeaBKY55AeBOVvSeDD0/GH570vWDvntYJzT9HoD728sOT6NEzyd/dE02t/KMjo6KItvunD5np4lECNSLuuX5kbooeqVh1sQocS+xNkFUO0kNHvNjPQ2wHS35XezVt1k4q4DOKJhRMnnmxn2c4GdS2NaqfrAha2I7XtuqmYfbvDZEd4s4+6on5nu48PrcVQWcEGX0DSD4V90d2wy5o7uO5x6ybOfvdcTJH7w9KiKkZdOlGbPf4v23mkGZmHJboFaji1h2RZ53YeDb1S9OTj9jr0LHTjzmUhHt8w8DD1FH7BMfp2sT8UF3/bO3RHEJc3EYFOML+TbasUol0I0tET0Q/MRjbouOQtCKw14RB8NF/AcfYWw0="], "demand": false}, {"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydPGtz47a13/MrUGaaJb0SV960nY4aJnXW2q0Tr+yx5WRuJUWiJUhiTJEMQdqr2v7vPQ+ABCk5e9OdaUyCwHnhvAE12mZpXgi1U1+s0lwk4VZ2RBYWm45QaZkvpIgSMXZfyThURbSIS1XI3M/icHebpnfKT9KljKPbVx3xSj/62Q7fvhR5uVr1RZL+FvbF2fCy1zvuiNHb3rHowqdEiTQRuERNEsdx/iXjTOZKEBEw2lXRUgq1yKOsUECLTAoRxmmyFg9RsREyXGz0V19c7ooNAPva/ztMLMJkGeZLAZTkYb4DLPHOBwSTZJKs8nQrZrNVWZS5nM1ExMyHSZIWYRGlicJZenSRJoX8VACcauhXldbfU1U9qvI2y9OFVNbQrn4u5DZbRbGsB6Kt1NQs0jiWC8Lth7cLQ9K7MI7D2xj24gzkbT0VaV6tTBZlnoNgfGZImcWjTS7D5WWaxoNPclHWS3BfgR8z7xJe9Zdil0UgW/3hJNl1xBBUYTkqM0Q92mXypzBH6YxEYF5dZ+R4ODZJFqAeSlxJVcaFW6/0+pNEwD+Q/2gjRVoWi3QLf1ciBPq3W9grX8znMs/TfD4XkYLxNJHdOEqk2II8wzVgB/EVuJEg5wUK2WwnQs4lsJ4sQGP6oKkFD6piCaj68DevBgCHNUAYrXfckeWMFoFex8zUUq5QU90jTSrN79BcmrmK07AAcRz3UO+WUUITYMBxYCBaJ2FcjYwGVx8dT3S/1UKqBXNVJrU0BP6PeRJRoeARJ3dI6QGnyMNI4UaFiZCfFjJDxRHRCuaKVRjFyjdyOVuJAiRuwIJkwXzjGPlJCMAKtEnMNS9zMDDQpyVYGkDCyWhvc+Zh7le08kOYr++Bp7GjVwO3K6fb5dnBI/99hlEYvAOkXUIW/BWlUuTuNvzk6pUd0fOPPa8jjIinjGEJ+ks6EJC0/W0KFpom0cL1xGuzAXpqStNqE/Rxy5BE4CXJyiKgremIRZiR2cNKHB3lJaoW6oEKnFyCS1tIoHCxkYu74H0YK+kZ5QmLUgEOROXXCtfSHCRCzwSVePsXAZ7M1SN/CkSPtnaPm28rXj0hvtTe8vL86m2v9xdwlJpV91jTom3CEMN6DX/AEQIwwGiGYZE9vHIetYTHvekz6E5UyCW7Uk3iI/99diwDATSthcQt2rFWoEdjDH5v9WyUyEGNrOUiQZSGcF9lcVQgu8r1xt3jqW3Fxn8wJR2bl47Nr962ij/AppkgVGh9FXavNmXe+P/Fmslu4cUyWia4stvJK1WHHkbUQbmjoFnMaM1MdmVHbNyAwXYyFUVBZSNEDauxVgPgmBf77Mh4lJR1p3xE6trfrfmtbdGj+3pkL/cam1QvIRs00s0gkLm/lTLf9avoNR5PIXZM20LuiDIBZ2TPw0kQdaYgDPS/sN2QcOzqTen5X9MmjOwtyCR8mxPOOYO0fKZQENHVKoKwOKdvc2QLfaImBvYmi2DuPwxj+A2zHMNhtU9/wBs9bCDOgxUXTI/eBdEPBJHpet5hN/BNhcTaS5qlYikzl8RxaB/qDdiG2SwLcxCpjN1VmVBSYcsYdldvB2Z5ql+lFvpLHG2jgqIoMPrXHsl7GS2KMdnJaLqn/fP5I0KCXdLYXHz1nudz2GEKU2UmilTMCfIcBIx5iaoFS4axn624NB8kpUCr0tiSiGYdqXLxkw9Mu3G4vV2GgklxOYNtUuRplj3tDf5Z53a+fgTTA/eUsyg3kKTMtmF+J3NXbcIcLAaHyCGQWEwqNi4wy2EBoRAtGf1fJOMliMjlZJoNCXIcTHALCcEYxFNsQIFR7RA6cJVDJphCzooBmNBW4RyzJwQktpCAi1sp7iEPgK3DrEjeg2aJhxTJ9WmmNnqlM6cyicH7EiIGy/jgOyrqQx4VqAXtKB8lxDToAuaJrvMG38AVQj2AAz6+up4PKge5gsLg9SZP08KAZUzagCrOAnstJS4aC3mjBiJeakkPXfEbzCps7bF2cgBu77oIF3cuqY7CR0t3MErUe4kh2UkgpjhkkK6hA9CkkIlTnulWdHdw8OfZxY+eZ0EkGwV/1xzBf5jtcz6wuPNBPDKfaUJdUwz4nCVLzLihTnkPQ26Wy1X0KXB8SkK6wCtQEFRUeN4+JlKKgBD6qOPNGZwjiovrAQkQpAIjB+ito/2CiiFSCom2+1hhf+6LR1iNQYKmm0wB/+1I2a29qt1SqeQsQgkAc/BfN6NirTalYVr5PPIsILOcjYLLO97mEIjaQL5hQepgObBBnsiMqKa4j/KiDGMhE3hKky0WR7VCr3R0RC+DGo86oMmpWYHMsdySRleKj4nlGyXj1ZvFlny04/nos2a3uwLzGE5q3FtnMuk53vi4X+U1+C9llPea844Ym4cj9F7weaWWEhPKTo3cm1rp4PXfen+zKhKJNZp7dLRCoYMbh7h5QJKXOTpylOOd3IFzWFqchVhn/XB9MRTp7a+wu5WbeYd6Z6pu2E/wGvP5h6uLm8vgMaEai7d+PvfFNadcrcnshlSAMWA+B8mBnLf4SmamUnBYbUeTIaUu1tb+stxmymXGPK/N8+y2VDv31/TWjl2WB2ZmptMXpRECSQhDDC9OB+KHi++BLArs6JSppQD+OqGdACzorbMwshI205ygz+gIiZZ6q5kTB1GA7daAJskrCEHuqxkEFXA0M+yPLCVVvy83SyD754wyxgqHxUytkisShriOy3yLeecql5TIUbtGkZwzmSwxwCB9aMWoBiGEVrUIYwwSV7r/guPbEFs6qBPovkkV5vNFnII/RjH5vg9yWEYKpY3bvZHLMkbgGHpQZnGksJhAdtkUIQJES/BHIM0UKLHA5LIrEwYUIar/pS+zpa6Ffsnl4Y7LwQZL1VxJS3Qjn+nAVMN6HqUUkHNUYOK8nC1AAPKlHkrF2meaZ2aJqRtY23H11eAErRRCVQNEN5bhPeBy0EfokE5uciu3t2B9vgIJnV9c/Hjyr8HJKdY0f+/RVK7P/gE832OzDbefMktdzYWAGvLUEjgaDgan1zPcuWtY72pDQqNyOvrlyqhcNQJWlkLg2FUD38t1lIxgM6qRIbB8mj4kFpTfcGyYFif3YRQ3JiqiBwLQshr+Ib09yfNwNwrV3TmmifgFDOzk3ejspwGQ+mjg3gyHZ8MP1cJ3Fx8vzwcje+j65vpyMDwdnFqThu/PPtxcNWaNLi4vrTnXo5MPg9nFzageOfswPDm311wNrs/+rQeeJwl4mtn7s8H5qSXLI9chRoChs1PMaiq2+BXdK/YjQEAhuEZ8OpVo1zJZoHdxBnG0xhSQxQvvydI8ouzOwSodr1MhG5ZbEil9L7fvLm/o8WOUvMtK8/hRbiHS48sFKMh1eYtu55ZgXkJYjtAcmKbfKmCgBjK/JzNt4UNmaApkDKoLdUi6qN4y0GJU/8YAuKvGewEAcOA9FHrgGQg87PWXgmWiIz85QtDtAp0KhukOOjPwzpRFgYcFR/P+5OZ8NLtCBckl5PzbDPMtXU+BvKjoy1Lymk/IGiTNUB+CA5DLeAcfwWDh8ek8fRAuYI9ZUk+jbXYaqbsnFOeTShd3svCe1gDrzWRy/RrsDDyNqfadpx+xA4dMUbMOwLmXeRqn66cBkJOuPY6uT7dhAW4VQwwSGkOyQ/NBAk+nEO2iBWgGfo6WT8T78hprodMorzH5R5PJWOHHfzokMxNJuQxt9EBa3Q1dY+luiQOpFKnj+c3Vx9no7ONg9v7i6uPJKPizqse/Pxtdj65m54Nh0HPqbl7dy/i616ZhRr1/t1Vl1k+tckqXnBRwcCUGvvlcYVYNIsS6ipIGcbvjQMRlYJSAx6RISO29TRovwc25729GN1cDj48f6vBOr+hCnutwjzk76lKuW1euVYw67ndb7xf3u4AcGCAMPGCeJewY0rgNCsrPDxzj+HkpC+zZ4ovapA/4l0xCp/mYSU6t7IL4Crj4zbHoU3IJD/4qwiQhdpGeb/4Eeue5k8nDay+AP9dHSBIy4XmUUVKyQExhJ15Rw6OJYmw8zpR6X/6vaZS00QDb4jVPC1zfwmGB4jqcLRelyrCNqJxpR4+Q28ecQFu5cqZa1E7H8dq0/QhUEGUJFlPNSsa9g4+0a/QAu1ahpwaYvyrjeIvGhfxISIYySWuwjQPGM1k+ft3BvrVpGjhWidOiRI1x0lTz1bAcfajV1HbMxNyjlBr2qjY7zJ3Gn1N6yuJAsQHsQid2mY60topDnQbZPXgr2KlIbbBPm4B6i5sEfKOxD8gVuCtQqz0kQOU2wS0CgfN2r5xHmv/c7z05JFF6RZHWsUxLhJTJ9LdqITmKMgnW9CTdQL0k85YxYNdWqqB+h7Qn6GadSJ8ovE9z2K7gUVOIW2NEqE1ECz59QPJdzOX9XHcxx1iGGU16gqWxTFyLesivjz3ijUoAYA05aTSomw23cc0cS6cPe0SalT6MkylCcB03AR3zKMi+OXE83WXlCVQ+dGpRygTqsRxEYJP1XGPB+bCU3A9wyB+muoVVZZ94nqKi/8gAkzOrary57H39NTBZn46yPkJYA9fsblJVoPa1dBE1sBkIrD094NqM40Jw1GODFwOaGjzO2EEGzBgLxLz5+twFTR2AiMr16X2zgga6H7sAPGQ5HMnkIS6ofCWJWqUb0gd/xzrZoi3UiaQp9WifWGI0s0qtprhTVfM7BGc828p1yC0B1KRasFAUamLI+XAOov2Q447B7/jT1547/vhhdDn9rnKmDfqx6vEXMopdaom7tHx8DCwfCfdYfPONOO7Bo4MwHB9kJT/pOW+n6PqjlUZO8u+1SV9DDtii2iqsgYF9r0St9F0mqeCkRAdlFeJ69EamOTOfUzoECPrhca/Xfzuf167HkoeSYU4CmUxuYbL7Xb8P8YvMaTLxnkBIR+Ow+5+T7r+nILEHvzs98rzvYNq4H0xh5vI1vB4UXSUrbO7h4RAW6UY2OHa8Jx8Xp9kpy1oWM/JWLrdBmorXyqBoYhXxtG5ZBzeGV+f06uRs+PT+5Oz86ZfTi5+HdEAKs71m27IZlX3qkCms91yuD9s9Sc23Q0X80oph5sMSCzCEbNJirY1NRNp5Ocs8BHe4dA5x8BEYGD1BuTO4+mlwCg/fX1yMni4vfh5cHWKmIqABco8sWx2GF0jg9eXF8BQKqqeb4Y9DkNTT2fCnk3PQiqMKjaa2zJzWtoFvfHnX6iFLyY3PsKLZAoskOhwhWD5Adh3I+gerRXHvmFwGBkYp+gZTCNHaLdUKs+2tBYDErKsIFHW3BRq+XEP5oUtc0MUGxDVTY9kuw/xA6RMkjlM92/JRmD1gMacTb/pv/+XUuyM+42frMTy405JDB43CeKCetO2xPbY7OtPC/1TR1dC17LdAtjJxTiiNT+bUPSrkFuJ001wcTu8dOobQUyszbJkKpcNBU0+8/Slj3v+p6AbWDsJun1BROz24pN721jpaBBv8wrp1haq1v6wZuMc3aNeYn3q4100glTyrDPXRIQsBhWm6McxwqVfZJ+GirHj/jo6QkucmXO2ImIhzKBu+h7mm4+B4fqSW0Rpj9oHzhRZNYwf7gzNzXWBad0Xa/3qE1iJO3yYIP7k91rOuJdgGVdNDxyV6iDoDVOpRULcaMVM7R7BSd0xiscJr9uEIjuNZWqpXYiYrKWVQHWzAB/qQEgb6nHKYds20pb0tQTTSE63Qj0ecpGBXZkBu0WntFYbkfc70cmb+hQUVWfV+WjVQ23q0WSLUaot9YBfr+q9eypv+P/qBUkbBN3Rkb9dbgmyG/Qpm7QKrKwEuAAU/E2JmxtdATKXYtxq/4ypK3NbH0HUC9LCRdCY1N2vnGsGODhq63RrJfI7CgCkqwoMfeR/GZYhNc2oPx3JVYJc+j9Yb67yqSO8klWURnps1KvDxdOx6Xz11pk/jX/Tj0fQ13l6qUPLxCQt3VWF02+ywwPiSWZrxqTbe8KPbUc5XVvKAm43+liolIq2/5yDMd8ebOge2+TaX4d3Li4CLQ6sssnBq64QT3MGBNcguOnaLbxuTC0UJORIzYrZwH1J1Scfc5QBCCDpBrGmD6vlJAzUz0ah46l4GVF/esAZrYlsZzAYbFeQ6moG4A+DzKEyKptpambvv+78Xru2bTAAfm2rmIMm03vWJIV5a2UgOv9gy0b3XRZjg7SU+zWGYc0PTXGC/TZ8yRHjjYVHgARsuxzvGup+sauPriA+Q6uG52yLd3kYJn/2IcJvSZQmpo37r/JBqD0j80yKMZxincbOMe6Bie+pX2MCRO964N/WaXY3D/XHjUTRQ9D91HWbhe8M06BSHvJLpq5sCQ9c7lBIYWvmtGfzalaQBVmWKnc/MtXrtDbYBWQCcv60g1FfJiKdIUbngaqKOLHk26cXzqXhWpHHQ83vHXp8OlqjXI5ap1Jc/wp2+lRopASYiQJw13QZFQILl8TXhgf/OqKYMRK9uv1U7BZoS4l0E2jHX0ecHRvauw+cHx/Sszw6qDanOI8yO2HFI55Ylnp6JRt5FOlSfSOi2WCNz2yMd9YQHa23RsI8MB0ZlPGuljqYMmY0ssIsQHGr6498zpTX1PZPKRTSyDCW1WOpjHbvrCtkcnpAqdihujcCeUwOko/0qthJcc2QzrUl6eW0lAbJEp2NvALJBBlsVNOT2P2EKFt2juAlf87xqSv54eOHQJVzUSK1z5Mds4/sWSivU4G4XDaQnivCODqcFmBCj+lL8rC9fd+nECkRrfAVqN/6+gK5jg4OD7cZLHNpXogYqUIEd3tdCBwiklRj0y0TeS/xZgm4XZHiZBBjhJsq34phAkHoHx45uVrUsu5YlTUYWSef40qkWTm3ijMPS+MWmTO5E8KLDsmaye2VHULmsl/wggvU6/LeafqTRvXljWfyBIpuphHKEH+yKlyQPX5ia/cKcyHuh5tZ+a79+XrcWVYKDb9WzPYGMEunj9J5ttAsFlvPs7VfcVABDBVCEi/hg/H7xXjGqT05tGA7MyHbMu8z3o1CB9JF/muu4SBeOURPp0h+34RoXCHWEn8+5w2MOzcyNPZmk5XrTAW1dhCXlRqS8mADgrwxI0fmO7OIOr1sdDMZUJRassIc6Vta9ggONocayCiCn+fZxt1WdkPrXxUBjFl6vtxoO4rWoLkUcaErVlxUqzM5RbX6VR9tfunLqvFvxtlCiRMrKZy60dWWWkeL0ue6cvNIwJ6+mz06T3eqE/SA6uqahALTK5CJaRQuh2zkarlltATaHU3hsxjes2hlQ83pB41jfkMXZFJ2MWTkqsTkjd+dS51mqQ83vPEzWdBLYPEyk1q37Xb9rmri69Wsauhpis7hT5dbF8xyCSclenD7o/GsDZRSaAo7Alh/zKNTrmYn8fOqTPnQEzkVbhG94ykIU0v33473LZ3xhy21fLuMS3xwdWx0Dr9M86ObpJho3I7ubmJNNAMUdliowK+6vwIeDZ6U0rvt+XJDX7TEqPirUz1V3GnUQCND3oNzf7YH8/jmJBr3O0zJ7oZuI5Ua7l6dhI+bP4sJIbtoctsvA7kC0xFt/7GBNJmAz0tn3wVZk05rVETN9+b0BQl/FaSTRf7YPpCnwmbDdVH87v4GA/UDi1u0LUla+4N41mzFmZqZkaEwKVZKEooYltXfD9JiqT8M6N8WihINxxyC1yGghEq+DCpolkHWS5kTro8PhB2JdhQRPT/avX7XOK3W2oE+bo6Tdz3IN1k6ztK1LWZJBxSlx9vhslz0EhoXfFTU4Tbw9s91qirSvOtAwYA32IS8Gkw/xV0hg9rm5itoBgUSYmBilc/hmTx/LFHMT99kb62ESLz0yIuvyiZrRT0wCk0I0DbXRK+Qzi6qb3e5kVw6RrgM3qwTF13WNU+m3GtyN08194qojJ179bEmUyA0OHSXweYEtfXwPxiRYQshPgFHL2jBNgVarm+lR0pRpZ081/zC8NiwrbJXZEgRpeOCfxLSaf/ps6dCHI1AV/BGHFepaJ8+QE51kGSRNZqa5iYu4ljpkUBcFE4QIMyz6aeyccc479o9BoQJRpv9h/YCMHJD+FU51wt08KWkEIXNi8tlzEhMsZEx34AyWRssX0dfdXpIgwq0PGXACd3TpZyPM13NdlGjgljkeuGHA20Q3Qqp7Vo+TV53JK76rog3JAPM8uiZiZN5KG/QkK3fBpsfv6kA74HN6HVAJzb8qAjdUn3XZGQBVlrnES9D0m1s+waCNeaCEXuYhJdpKkM/R3SY6tgUMDQUltNjYKDOUCp2VdqozXs/cGA3oTJmkpe9nPfIh8bMJXURD8BLFzcKf+eN1DWr4nMg16Ds1/pshU9B0Tzwv0HulOewSLc17/iirP7Qd+1Z8mK6rwfXNx0F9oTagH/80qdSUgGrOZghqNqPsw1zbN81p/UMS/I1x64reIyPGerTWK0CJXMGgzd7zuIYxnbrVy9u+8eyt1nYrDcXfFEz7X5CRmrW9KTWvig0N469OXHPVlZu65v/awcFvqDQQdBXh3qbLMpaNAMhuBPsyOMPTP6XzvC/+CwVZiJo="], "demand": true}]}
    /var/lib/elasticluster-limits/monitor.py:
      mode: '644'
      text: |
        """Detect when the cluster is idle, and keep this node's power-off deadlines up to date.

        Each worker reports its activity to the coordinator node, which replies with the deadlines and whether the
        cluster is idle. This service only writes the deadlines. ``check.sh`` enforces them, even if the service
        hangs.

        Runs on every node. Python 3.8, standard library only.
        """

        from __future__ import annotations

        import contextlib
        import json
        import logging
        import os
        import socket
        import socketserver
        import subprocess
        import threading
        import time
        from pathlib import Path
        from typing import Any, NamedTuple

        STATE = Path("/var/lib/elasticluster-limits")
        RUN = Path("/run/elasticluster-limits")
        HEARTBEAT = Path("/run/elasticluster-controller")
        POLL_SECONDS = 10
        LEASE_SECONDS = 1800  # how long a worker stays on with neither a coordinator nor work
        HEARTBEAT_SECONDS = 600
        JOB_SUPERVISORS = {"sge_shepherd", "condor_starter"}
        USER_IDS = range(1000, 60000)
        BUSY_CPU = 0.1  # of one core
        BUSY_BYTES = 100_000  # per second
        ENCODED_COMMAND = '| base64 -d)"'  # part of every query that ElastiCluster sends
        ACTIVE_FLAG = "elasticluster-active"  # appended to an encoded command that counts as activity

        log = logging.getLogger(__name__)


        class Process(NamedTuple):
            name: str
            parent: int
            uid: int
            terminal: bool
            command: str
            cpu_seconds: float
            transferred: int


        def read_text(path: Path) -> str:
            try:
                return path.read_text(errors="replace")
            except OSError:
                return ""


        def write_text(path: Path, text: str) -> None:
            temporary = path.with_suffix(".tmp")
            with temporary.open("w") as file:
                file.write(text)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def list_processes() -> dict[int, Process]:
            processes = {}
            for directory in Path("/proc").glob("[0-9]*"):
                with contextlib.suppress(OSError, IndexError):  # it has exited
                    name, _, rest = read_text(directory / "stat").partition("(")[2].rpartition(")")
                    fields = rest.split()
                    processes[int(directory.name)] = Process(
                        name=name,
                        parent=int(fields[1]),
                        uid=directory.stat().st_uid,
                        terminal=fields[4] != "0",
                        command=read_text(directory / "cmdline"),
                        cpu_seconds=sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK"),
                        transferred=sum(map(int, read_text(directory / "io").split()[1:4:2])),
                    )
            return processes


        def is_query(process: Process, processes: dict[int, Process]) -> bool:
            """Return whether a process was started by a remote query from `status` or the autoscaler."""
            while ENCODED_COMMAND not in process.command:
                if process.parent not in processes:
                    return False
                process = processes[process.parent]
            return ACTIVE_FLAG not in process.command


        def find_busy_process(before: dict[int, Process], after: dict[int, Process], seconds: float) -> str:
            """Return the name of a process that shows that the node is in use, or an empty string.

            Jobs, remote commands, file transfers and active user processes all count as use.
            """
            for pid, process in after.items():
                earlier, parent = before.get(pid, process), after.get(process.parent, process)
                if process.name.startswith("sshd"):
                    busy = "internal-sftp" in process.command
                else:
                    job = process.name in JOB_SUPERVISORS or process.command.startswith("slurmstepd: [")
                    remote = parent.name.startswith("sshd") and not process.terminal and pid in before
                    working = (
                        process.cpu_seconds - earlier.cpu_seconds > BUSY_CPU * seconds
                        or process.transferred - earlier.transferred > BUSY_BYTES * seconds
                    )
                    user = (process.uid in USER_IDS or process.terminal) and process.name != "systemd"
                    busy = job or remote or (working and user)
                if busy and process.command and not is_query(process, after):
                    return process.name
            return ""


        def has_terminal_input(since: float) -> bool:
            for terminal in Path("/dev/pts").glob("[0-9]*"):
                with contextlib.suppress(OSError):
                    if terminal.stat().st_atime > since - 8:  # the kernel updates it at most every 8 seconds
                        return True
            return False


        def has_jobs(probe: dict[str, Any], now: float) -> bool:
            """Run a role's status or demand script, and return whether it reports any jobs.

            A status script reports running jobs. A demand script reports queued jobs, and is run only while the
            autoscaler can add nodes for them.
            """
            try:
                if probe["demand"] and now - HEARTBEAT.stat().st_mtime > HEARTBEAT_SECONDS:
                    return False
                argv = ["timeout", "--signal=KILL", "30", *probe["argv"]]
                result = json.loads(subprocess.run(argv, capture_output=True, check=False).stdout)
                if probe["demand"]:
                    return bool(result.get("jobs"))
                return any(partition.get("running") for partition in result.get("partitions", ()))
            except (OSError, ValueError, AttributeError, TypeError):  # a broken cluster must pause too
                return False


        class Sampler:
            """Detects activity on this node."""

            def __init__(self, probes: list[dict[str, Any]]) -> None:
                self._probes = probes
                self._processes = list_processes()
                self._sampled, self._probed = time.time(), 0.0

            def find_activity(self, idle_limit: float) -> str:
                before, since = self._processes, self._sampled
                self._processes, self._sampled = list_processes(), time.time()
                if name := find_busy_process(before, self._processes, max(self._sampled - since, POLL_SECONDS)):
                    return f"process {name}"
                if has_terminal_input(since):
                    return "terminal input"
                if abs(self._sampled - self._probed) < min(idle_limit / 6, 60):
                    return ""
                self._probed = self._sampled
                return "jobs" if any(has_jobs(probe, self._sampled) for probe in self._probes) else ""


        def parse_serial(deadlines: str) -> int:
            """Return the serial number from the first line of `deadlines`, which has the form ``serial N``."""
            return int(deadlines.split()[1]) if deadlines else 0


        class Monitor:
            """Tracks the cluster's idle state and power-off deadlines on one node.

            Attributes:
                idle_limit: the ``pause_when_idle`` setting in seconds, or None.
                verdict: when the coordinator declared the cluster idle, or None.
            """

            def __init__(self, config: dict[str, Any], now: float, state: Path = STATE, run: Path = RUN) -> None:
                self.idle_limit: float | None = config["idle"]
                self.verdict: float | None = None
                self._config, self._state, self._run = config, state, run
                self._last_active = now
                self._reported = ""

            def listen(self, address: str = "") -> socketserver.TCPServer:
                """Start and return a server that responds to the workers' polls in a background thread."""
                respond = self._respond

                class Handler(socketserver.StreamRequestHandler):
                    timeout = 5

                    def handle(self) -> None:
                        with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
                            self.wfile.write(respond(json.loads(self.rfile.readline(500))))

                class Server(socketserver.ThreadingTCPServer):
                    allow_reuse_address = daemon_threads = True
                    request_queue_size = 1024

                server = Server((address, self._config["port"]), Handler)
                threading.Thread(target=server.serve_forever, daemon=True).start()
                return server

            def _respond(self, request: dict[str, Any]) -> bytes:
                if request["cluster"] != self._config["cluster"]:
                    return b""
                self._reported = request["activity"] or self._reported
                deadlines = read_text(self._state / "deadlines")
                return json.dumps({"deadlines": deadlines, "idle": self.idle_limit, "verdict": self.verdict}).encode()

            def update(self, activity: str, now: float) -> None:
                """Process one activity sample, and update the file that holds this node's idle power-off time."""
                awake_until = float(read_text(self._state / "awake-until") or 0)
                if self._config["coordinator"] is None:
                    self._decide(activity, awake_until, now)
                    lease_start = now
                else:
                    if self._poll(activity) or activity:
                        self._last_active = now
                    lease_start = self._last_active
                if self.verdict and self.verdict <= awake_until and self.verdict <= self._read_command_time():
                    self.verdict = None  # only a later command cancels a shutdown
                due = self.verdict or lease_start + LEASE_SECONDS
                write_text(self._run / "idle", f"{due:.0f} idle\n" if self.idle_limit else "")

            def _read_command_time(self) -> float:
                return (self._state / "awake-until").stat().st_mtime

            def _is_in_boot_grace(self, now: float) -> bool:
                booted, delays = read_text(self._run / "booted"), read_text(self._state / "delays").split()
                return bool(booted) and not (self._run / "current").exists() and now < int(booted) + int(delays[1])

            def _decide(self, activity: str, awake_until: float, now: float) -> None:
                activity, self._reported = activity or self._reported, ""
                if activity:
                    self._last_active = now
                    write_text(self._run / "activity", f"{time.ctime(now)}: {activity!a}\n")
                if awake_until > now or self._is_in_boot_grace(now):
                    return
                self._last_active = max(self._last_active, awake_until)
                if self.idle_limit and now - self._last_active >= self.idle_limit:
                    self.verdict = self.verdict or now

            def _poll(self, activity: str) -> bool:
                request = json.dumps({"cluster": self._config["cluster"], "activity": activity})
                try:
                    with socket.create_connection((self._config["coordinator"], self._config["port"]), 5) as peer:
                        peer.sendall(f"{request}\n".encode())
                        with peer.makefile() as stream:
                            response = json.loads(stream.read(4096))
                    self.idle_limit, self.verdict = response["idle"], response["verdict"]
                    if parse_serial(response["deadlines"]) > parse_serial(read_text(self._state / "deadlines")):
                        write_text(self._state / "deadlines", response["deadlines"])
                except (OSError, ValueError) as error:
                    log.warning("Cannot get the deadlines from %s: %s", self._config["coordinator"], error)
                    return False
                return True


        def main() -> None:
            config = json.loads(read_text(STATE / "monitor.json"))
            RUN.mkdir(exist_ok=True)
            monitor, sampler = Monitor(config, time.time()), Sampler(config["probes"])
            if config["coordinator"] is None:
                monitor.listen()
            while True:
                activity = sampler.find_activity(monitor.idle_limit) if monitor.idle_limit else ""
                monitor.update(activity and f"{activity} on {socket.gethostname()}", time.time())
                time.sleep(POLL_SECONDS)


        if __name__ == "__main__":
            main()
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer:
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer:
      mode: '644'
      text: ''
  compute001:
    /etc/hostname:
      mode: '644'
      text: |
        compute001
    /etc/os-release:
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd:
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service:
      mode: '644'
      text: |
        [Unit]
        ConditionPathExists=/var/lib/elasticluster-limits/monitor.json
        [Service]
        ExecStart=/usr/bin/env python3 -I /var/lib/elasticluster-limits/monitor.py
        Restart=always
        RestartSec=10
        OOMScoreAdjust=-900
        [Install]
        WantedBy=multi-user.target
    /etc/systemd/system/elasticluster-limits.service:
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer:
      mode: '644'
      text: |
        [Timer]
        OnActiveSec=1
        OnUnitInactiveSec=10
        AccuracySec=1
        [Install]
        WantedBy=timers.target
    /home/admin:
      mode: '755'
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits:
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current:
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock:
      mode: '644'
      text: ''
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        1767227460
    /var/lib/elasticluster-limits/check.sh:
      mode: '644'
      text: |
        #!/bin/sh
        state=/var/lib/elasticluster-limits run=/run/elasticluster-limits
        now=$(date +%s)
        mkdir -p $run
        [ -s $run/booted ] || echo "$now" >$run/booted
        read -r booted <$run/booted
        read -r delay grace <$state/delays
        read -r due reason <<END
        $(grep -hs '^[0-9]' $state/deadlines $run/idle | sort -n)
        END
        [ -n "$due" ] || due=$((now + 86400))
        [ -e $run/current ] || [ "$due" -ge $((booted + grace)) ] || due=$((booted + grace))

        announce() { # once per key
          [ ! -e "$run/announced-$1" ] || return 0
          : >"$run/announced-$1"
          echo "<5>$2"
          echo "$2" | timeout 5 wall
        }

        override() { # UNIT LINE...
          directory=/run/systemd/system/$1.d
          shift
          mkdir -p "$directory"
          printf '%s\n' "$@" >"$directory/limits.conf"
        }

        if [ "$now" -lt "$due" ]; then
          if [ -e $run/stopped ]; then # the deadline moved at the last moment
            xargs systemctl start --no-block <$run/stopped
            rm $run/stopped
          fi
          if [ "$reason" != idle ] && [ $((due - now)) -le 600 ]; then
            announce "$due" "ElastiCluster: the $reason runs out at $(date -d "@$due"). This node will then power off."
          fi
          exit 0
        fi

        announce "$due-now" "ElastiCluster: powering off ($reason). Running jobs will be terminated."
        for unit in slurmctld gridengine-master condor; do
          if systemctl -q is-active $unit; then
            echo $unit >>$run/stopped
            systemctl stop --no-block $unit
          fi
        done
        [ "$now" -ge $((due + delay)) ] || exit 0

        echo "elasticluster-power-off $reason $now" >$run/reason
        echo "$now" >$state/powered-off
        override slurmd.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override gridengine-exec.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override slurmstepd.scope '[Scope]' TimeoutStopSec=5
        override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
        systemctl daemon-reload
        systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
    /var/lib/elasticluster-limits/cluster:
      mode: '644'
      text: |
        3f9b4d97-0aa1-4c52-90ce-c5f7079bad37
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767225660000
        1767261640 budget
        1767312000 lifetime
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        15 900
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "3f9b4d97-0aa1-4c52-90ce-c5f7079bad37", "coordinator": "10.0.0.1", "port": 288, "idle": 7200.0, "probes": []}
    /var/lib/elasticluster-limits/monitor.py:
      mode: '644'
      text: |
        """Detect when the cluster is idle, and keep this node's power-off deadlines up to date.

        Each worker reports its activity to the coordinator node, which replies with the deadlines and whether the
        cluster is idle. This service only writes the deadlines. ``check.sh`` enforces them, even if the service
        hangs.

        Runs on every node. Python 3.8, standard library only.
        """

        from __future__ import annotations

        import contextlib
        import json
        import logging
        import os
        import socket
        import socketserver
        import subprocess
        import threading
        import time
        from pathlib import Path
        from typing import Any, NamedTuple

        STATE = Path("/var/lib/elasticluster-limits")
        RUN = Path("/run/elasticluster-limits")
        HEARTBEAT = Path("/run/elasticluster-controller")
        POLL_SECONDS = 10
        LEASE_SECONDS = 1800  # how long a worker stays on with neither a coordinator nor work
        HEARTBEAT_SECONDS = 600
        JOB_SUPERVISORS = {"sge_shepherd", "condor_starter"}
        USER_IDS = range(1000, 60000)
        BUSY_CPU = 0.1  # of one core
        BUSY_BYTES = 100_000  # per second
        ENCODED_COMMAND = '| base64 -d)"'  # part of every query that ElastiCluster sends
        ACTIVE_FLAG = "elasticluster-active"  # appended to an encoded command that counts as activity

        log = logging.getLogger(__name__)


        class Process(NamedTuple):
            name: str
            parent: int
            uid: int
            terminal: bool
            command: str
            cpu_seconds: float
            transferred: int


        def read_text(path: Path) -> str:
            try:
                return path.read_text(errors="replace")
            except OSError:
                return ""


        def write_text(path: Path, text: str) -> None:
            temporary = path.with_suffix(".tmp")
            with temporary.open("w") as file:
                file.write(text)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def list_processes() -> dict[int, Process]:
            processes = {}
            for directory in Path("/proc").glob("[0-9]*"):
                with contextlib.suppress(OSError, IndexError):  # it has exited
                    name, _, rest = read_text(directory / "stat").partition("(")[2].rpartition(")")
                    fields = rest.split()
                    processes[int(directory.name)] = Process(
                        name=name,
                        parent=int(fields[1]),
                        uid=directory.stat().st_uid,
                        terminal=fields[4] != "0",
                        command=read_text(directory / "cmdline"),
                        cpu_seconds=sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK"),
                        transferred=sum(map(int, read_text(directory / "io").split()[1:4:2])),
                    )
            return processes


        def is_query(process: Process, processes: dict[int, Process]) -> bool:
            """Return whether a process was started by a remote query from `status` or the autoscaler."""
            while ENCODED_COMMAND not in process.command:
                if process.parent not in processes:
                    return False
                process = processes[process.parent]
            return ACTIVE_FLAG not in process.command


        def find_busy_process(before: dict[int, Process], after: dict[int, Process], seconds: float) -> str:
            """Return the name of a process that shows that the node is in use, or an empty string.

            Jobs, remote commands, file transfers and active user processes all count as use.
            """
            for pid, process in after.items():
                earlier, parent = before.get(pid, process), after.get(process.parent, process)
                if process.name.startswith("sshd"):
                    busy = "internal-sftp" in process.command
                else:
                    job = process.name in JOB_SUPERVISORS or process.command.startswith("slurmstepd: [")
                    remote = parent.name.startswith("sshd") and not process.terminal and pid in before
                    working = (
                        process.cpu_seconds - earlier.cpu_seconds > BUSY_CPU * seconds
                        or process.transferred - earlier.transferred > BUSY_BYTES * seconds
                    )
                    user = (process.uid in USER_IDS or process.terminal) and process.name != "systemd"
                    busy = job or remote or (working and user)
                if busy and process.command and not is_query(process, after):
                    return process.name
            return ""


        def has_terminal_input(since: float) -> bool:
            for terminal in Path("/dev/pts").glob("[0-9]*"):
                with contextlib.suppress(OSError):
                    if terminal.stat().st_atime > since - 8:  # the kernel updates it at most every 8 seconds
                        return True
            return False


        def has_jobs(probe: dict[str, Any], now: float) -> bool:
            """Run a role's status or demand script, and return whether it reports any jobs.

            A status script reports running jobs. A demand script reports queued jobs, and is run only while the
            autoscaler can add nodes for them.
            """
            try:
                if probe["demand"] and now - HEARTBEAT.stat().st_mtime > HEARTBEAT_SECONDS:
                    return False
                argv = ["timeout", "--signal=KILL", "30", *probe["argv"]]
                result = json.loads(subprocess.run(argv, capture_output=True, check=False).stdout)
                if probe["demand"]:
                    return bool(result.get("jobs"))
                return any(partition.get("running") for partition in result.get("partitions", ()))
            except (OSError, ValueError, AttributeError, TypeError):  # a broken cluster must pause too
                return False


        class Sampler:
            """Detects activity on this node."""

            def __init__(self, probes: list[dict[str, Any]]) -> None:
                self._probes = probes
                self._processes = list_processes()
                self._sampled, self._probed = time.time(), 0.0

            def find_activity(self, idle_limit: float) -> str:
                before, since = self._processes, self._sampled
                self._processes, self._sampled = list_processes(), time.time()
                if name := find_busy_process(before, self._processes, max(self._sampled - since, POLL_SECONDS)):
                    return f"process {name}"
                if has_terminal_input(since):
                    return "terminal input"
                if abs(self._sampled - self._probed) < min(idle_limit / 6, 60):
                    return ""
                self._probed = self._sampled
                return "jobs" if any(has_jobs(probe, self._sampled) for probe in self._probes) else ""


        def parse_serial(deadlines: str) -> int:
            """Return the serial number from the first line of `deadlines`, which has the form ``serial N``."""
            return int(deadlines.split()[1]) if deadlines else 0


        class Monitor:
            """Tracks the cluster's idle state and power-off deadlines on one node.

            Attributes:
                idle_limit: the ``pause_when_idle`` setting in seconds, or None.
                verdict: when the coordinator declared the cluster idle, or None.
            """

            def __init__(self, config: dict[str, Any], now: float, state: Path = STATE, run: Path = RUN) -> None:
                self.idle_limit: float | None = config["idle"]
                self.verdict: float | None = None
                self._config, self._state, self._run = config, state, run
                self._last_active = now
                self._reported = ""

            def listen(self, address: str = "") -> socketserver.TCPServer:
                """Start and return a server that responds to the workers' polls in a background thread."""
                respond = self._respond

                class Handler(socketserver.StreamRequestHandler):
                    timeout = 5

                    def handle(self) -> None:
                        with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
                            self.wfile.write(respond(json.loads(self.rfile.readline(500))))

                class Server(socketserver.ThreadingTCPServer):
                    allow_reuse_address = daemon_threads = True
                    request_queue_size = 1024

                server = Server((address, self._config["port"]), Handler)
                threading.Thread(target=server.serve_forever, daemon=True).start()
                return server

            def _respond(self, request: dict[str, Any]) -> bytes:
                if request["cluster"] != self._config["cluster"]:
                    return b""
                self._reported = request["activity"] or self._reported
                deadlines = read_text(self._state / "deadlines")
                return json.dumps({"deadlines": deadlines, "idle": self.idle_limit, "verdict": self.verdict}).encode()

            def update(self, activity: str, now: float) -> None:
                """Process one activity sample, and update the file that holds this node's idle power-off time."""
                awake_until = float(read_text(self._state / "awake-until") or 0)
                if self._config["coordinator"] is None:
                    self._decide(activity, awake_until, now)
                    lease_start = now
                else:
                    if self._poll(activity) or activity:
                        self._last_active = now
                    lease_start = self._last_active
                if self.verdict and self.verdict <= awake_until and self.verdict <= self._read_command_time():
                    self.verdict = None  # only a later command cancels a shutdown
                due = self.verdict or lease_start + LEASE_SECONDS
                write_text(self._run / "idle", f"{due:.0f} idle\n" if self.idle_limit else "")

            def _read_command_time(self) -> float:
                return (self._state / "awake-until").stat().st_mtime

            def _is_in_boot_grace(self, now: float) -> bool:
                booted, delays = read_text(self._run / "booted"), read_text(self._state / "delays").split()
                return bool(booted) and not (self._run / "current").exists() and now < int(booted) + int(delays[1])

            def _decide(self, activity: str, awake_until: float, now: float) -> None:
                activity, self._reported = activity or self._reported, ""
                if activity:
                    self._last_active = now
                    write_text(self._run / "activity", f"{time.ctime(now)}: {activity!a}\n")
                if awake_until > now or self._is_in_boot_grace(now):
                    return
                self._last_active = max(self._last_active, awake_until)
                if self.idle_limit and now - self._last_active >= self.idle_limit:
                    self.verdict = self.verdict or now

            def _poll(self, activity: str) -> bool:
                request = json.dumps({"cluster": self._config["cluster"], "activity": activity})
                try:
                    with socket.create_connection((self._config["coordinator"], self._config["port"]), 5) as peer:
                        peer.sendall(f"{request}\n".encode())
                        with peer.makefile() as stream:
                            response = json.loads(stream.read(4096))
                    self.idle_limit, self.verdict = response["idle"], response["verdict"]
                    if parse_serial(response["deadlines"]) > parse_serial(read_text(self._state / "deadlines")):
                        write_text(self._state / "deadlines", response["deadlines"])
                except (OSError, ValueError) as error:
                    log.warning("Cannot get the deadlines from %s: %s", self._config["coordinator"], error)
                    return False
                return True


        def main() -> None:
            config = json.loads(read_text(STATE / "monitor.json"))
            RUN.mkdir(exist_ok=True)
            monitor, sampler = Monitor(config, time.time()), Sampler(config["probes"])
            if config["coordinator"] is None:
                monitor.listen()
            while True:
                activity = sampler.find_activity(monitor.idle_limit) if monitor.idle_limit else ""
                monitor.update(activity and f"{activity} on {socket.gethostname()}", time.time())
                time.sleep(POLL_SECONDS)


        if __name__ == "__main__":
            main()
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer:
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer:
      mode: '644'
      text: ''
