name: etcd 14685
about: A member crashes while it defragments, and applies its last writes twice.
run:
  duration: 60s
  settings: { version: v3.5.4 }
every: 6s
steps:
  - ambush: { target: etcd2, point: 'sync:member/snap/db.tmp.#' }
    until: reaction
  - defragment: etcd2
  # This one completes, which shows that the client's fault works.
  - wait: 3s
    defragment: etcd1
