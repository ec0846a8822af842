# Web servers, NFS, databases and guests. src/explain/rules/README.md describes the fields.

apache:
  - key: setting httpd SetHandler for *|parameter statusurl
    ko: 에이전트는 자기 노드에서 `statusurl`(보통 `/server-status`)을 요청합니다. 지정한 페이지를 Apache가 제공하지 않으면 시작이 실패합니다.
    en: The agent fetches `statusurl`, normally `/server-status`, on its own node. If it is set and Apache doesn't serve it, the start fails.

  - key: setting httpd Require for *
    ko: Apache는 `Require`가 허용하지 않는 요청에 403으로 응답합니다. 에이전트의 요청은 그 노드 자신에게서 옵니다.
    en: Apache answers 403 to anyone whom `Require` doesn't admit. The agent's requests come from the node itself.

  - key: setting httpd Listen
    ko: Apache는 `Listen` 줄의 주소와 포트에서만 응답하며, 포트마다 한 줄씩 필요합니다.
    en: Apache answers only at the addresses and ports of its `Listen` lines, and needs one line for each.

  - key: setting httpd (*/)?(DocumentRoot|DirectoryIndex|Alias)
    ko: Apache는 `DocumentRoot` 아래의 파일을 제공하며, 디렉터리를 요청하면 `DirectoryIndex`의 파일을 보냅니다.
    en: Apache serves the files below `DocumentRoot`, and for a folder the one that `DirectoryIndex` names.

  - key: setting nginx **(listen|root)
    ko: nginx는 `server` 블록이 수신하는 곳에서만, 그 `root` 아래의 파일로 응답합니다.
    en: nginx answers only where a `server` block listens, with the files below its `root`.

  - key: parameter (configfile|config)
    ko: 에이전트는 시작하는 노드에서 `{name}` 파일을 읽으므로, 모든 노드의 바로 그 경로에 파일이 있어야 합니다.
    en: The agent reads `{name}` on the node where it starts, so every node needs a file at that exact path.

nfs:
  - key: parameter clientspec
    has: "[\\d.]+/(?!32).+"
    wants: "[^/]+(/32)?"
    ko: 마스크가 붙은 `{has}` 값은 그 네트워크 전체를 뜻합니다. 머신 한 대는 주소만 씁니다.
    en: With a mask, `{has}` means its whole network. An address alone means one machine.

  - key: parameter clientspec
    ko: "`clientspec`에 맞는 클라이언트만 마운트할 수 있습니다. 주소는 머신 한 대, 마스크를 붙이면 네트워크, `*`는 모두입니다."
    en: "Only clients that match `clientspec` may mount: an address is one machine, with a mask its network, `*` everyone."

  - key: parameter options
    agent: exportfs
    has: (.*,)?async(,.*)?
    review: async-export

  - key: parameter options
    agent: exportfs
    ko: "`options`는 그 내보내기의 모든 클라이언트에 적용됩니다. `rw`가 없으면 읽기 전용이고, `no_root_squash`가 없으면 root가 nobody로 바뀝니다."
    en: "`options` applies to all of an export's clients. Without `rw` they only read, and without `no_root_squash` root becomes nobody."

  - key: parameter directory
    seen: .*(volume|shared|failover|takeover).*
    agent: exportfs
    ko: 클라이언트는 `directory`의 파일을 받으며, 이 디렉터리가 공유 볼륨에 있어야 페일오버 때 파일도 따라갑니다.
    en: Clients get the files in `directory`, which follow a failover only if it is on the shared volume.

  - key: parameter fsid
    ko: 내보내는 디렉터리마다 고유한 `fsid`가 필요합니다. NFSv4 클라이언트에는 `fsid=0`인 디렉터리가 `/`로 보입니다.
    en: Each exported directory needs its own `fsid`. NFSv4 clients see the one with `fsid=0` as `/`.

  - key: parameter nfs_shared_infodir
    ko: "`nfs_shared_infodir`가 공유 볼륨에 있어야 페일오버 뒤에 클라이언트가 잠금을 되찾을 수 있습니다."
    en: Clients can reclaim their locks after a failover only if `nfs_shared_infodir` is on the shared volume.

  - key: parameter (source_host|nfs_no_notify)
    ko: 클라이언트는 마운트한 주소에서 온 재시작 통지만 받아들이므로, `nfsnotify`가 가상 IP에서 통지해야 합니다.
    en: Clients heed a restart notice only from the address that they mounted, so `nfsnotify` sends it from the virtual IP.

  - key: export *|parameter clientspec
    when: exported-by-hand
    ko: 클러스터는 `exportfs` 리소스에 적힌 대로 내보냅니다. 직접 또는 /etc/exports에서 바꾼 것은 페일오버를 따라가지 않습니다.
    en: The cluster exports what its `exportfs` resources say. A change by hand, or in /etc/exports, doesn't follow a failover.

  - key: export *
    when: only-running
    command: .*/etc/exports.*
    ko: /etc/exports에서 줄을 지워도 내보내기는 끝나지 않습니다. 실행 중인 서버에는 `exportfs -u`로 해제할 때까지 남습니다.
    en: Deleting a line from /etc/exports doesn't end its export. A running server keeps that until `exportfs -u`.

  - key: export *
    wants: .+
    command: .*/etc/exports.*
    ko: /etc/exports에는 디렉터리마다 `클라이언트(옵션)`을 적으며, `exportfs -r`을 실행하거나 서버를 시작해야 적용됩니다.
    en: /etc/exports lists each directory with its `client(options)`, and takes effect with `exportfs -r` or the server's start.

  - key: mount * server
    ko: 클라이언트는 노드의 주소가 아니라 가상 IP로 마운트해야 페일오버를 따라갑니다.
    en: A client follows a failover only if it has mounted the virtual IP, not a node's own address.

databases:
  - key: parameter (datadir|pgdata)|setting mysqld datadir
    ko: 데이터베이스의 내용은 데이터 디렉터리에 있는 것뿐이므로, 공유되거나 복제되는 디렉터리를 지정해야 합니다.
    en: A database has only what is in its data directory, so that must be the shared or replicated one.

  - key: setting (mysqld (bind.address|port|skip.networking)|postgres (listen_addresses|port))
    ko: 데이터베이스는 수신 중인 주소와 포트에서만 연결을 받으며, `{option}` 설정이 이를 제한합니다.
    en: A database accepts connections only at the addresses and port on which it listens, which `{option}` limits.

  - key: setting postgres pg_hba **
    ko: pg_hba.conf에서는 처음 맞는 줄이 적용되고, 맞는 줄이 없으면 거부됩니다. 복제에는 별도의 줄이 필요합니다.
    en: The first matching line of pg_hba.conf decides, and without one PostgreSQL refuses. Replication needs a line of its own.

  - key: file /var/lib/tomcat/webapps/*
    ko: Tomcat은 `webapps` 디렉터리의 아카이브를 그 이름의 경로로 제공하며, ROOT.war는 `/`로 제공합니다.
    en: Tomcat serves each archive in its `webapps` folder under that archive's name, and ROOT.war as `/`.

final:
  - key: (service|package) php-fpm( running)?
    wants: .+
    ko: 기본 설정의 Apache는 PHP 페이지를 php-fpm에 넘기므로, 같은 노드에서 php-fpm이 실행되어야 합니다.
    en: By default, Apache hands PHP pages to a local php-fpm, so that must run on the same node.

  - key: file */wp-config.php content
    ko: WordPress는 wp-config.php의 호스트, 데이터베이스, 사용자, 암호로 로그인하므로 이 값이 데이터베이스와 맞아야 합니다.
    en: WordPress logs in with the host, database, user and password in wp-config.php, which must match the database's.

replication:
  - key: parameter rep_mode|setting postgres synchronous_(commit|standby_names)
    ko: 동기 복제만 대기 서버에 기록된 뒤에 커밋을 완료합니다. 아니면 페일오버 때 커밋된 행을 잃을 수 있습니다.
    en: Only synchronous replication confirms a commit after the standby has it. Otherwise a failover can lose confirmed rows.

  - key: parameter master_ip|setting postgres primary_conninfo
    ko: 에이전트는 대기 서버를 `master_ip`에 연결합니다. 이 주소는 주 서버를 따라가야 하고, 다른 설정이 덮어쓰면 안 됩니다.
    en: The agent points each standby at `master_ip`, so that address must follow the primary, and nothing may override it.

  - key: parameter node_list
    ko: "`node_list`에는 복제에 참여하는 모든 노드를 클러스터의 이름 그대로 공백으로 구분해 적습니다."
    en: "`node_list` names all replicating nodes as the cluster does, separated by spaces."

  - key: setting postgres hot_standby
    ko: 대기 서버는 `hot_standby = on`일 때만 에이전트의 모니터를 비롯한 쿼리에 응답합니다.
    en: A standby answers queries, the agent's monitor included, only with `hot_standby = on`.

  - key: setting postgres wal_(sender|receiver)_timeout
    ko: PostgreSQL은 `{option}` 시간이 지나면 응답 없는 복제 연결을 끊습니다.
    en: PostgreSQL gives up a silent replication connection after `{option}`.

  - key: setting postgres wal_keep_size
    ko: 대기 서버는 놓친 WAL이 남아 있어야 따라잡을 수 있습니다. `wal_keep_size`는 남겨 둘 양입니다.
    en: A standby can catch up only while the WAL that it missed still exists. `wal_keep_size` keeps that much.

  - key: setting postgres wal_log_hints
    ko: "`wal_log_hints`나 데이터 체크섬이 켜져 있어야 `pg_rewind`로 이전 주 서버를 대기 서버로 되돌릴 수 있습니다."
    en: "`pg_rewind` can turn a former primary into a standby only if `wal_log_hints` or data checksums were on."

  - key: file */PGSQL.lock
    ko: PGSQL.lock은 데이터가 갈라졌을 수 있는 이전 주 서버의 시작을 막습니다. 다시 동기화한 뒤에 파일을 지웁니다.
    en: PGSQL.lock keeps a former primary from starting, since its data may have diverged. Resynchronize it before removing the file.

guests:
  - key: meta allow-migrate
    ko: 게스트는 `allow-migrate=true`일 때만 라이브 마이그레이션됩니다. 아니면 옮길 때마다 종료했다가 다시 부팅합니다.
    en: A guest migrates live only with `allow-migrate=true`. Otherwise each move shuts it down and boots it again.

  - key: guest *
    wants: ""
    cure: virsh undefine .*
    ko: 클러스터의 게스트는 클러스터만 시작해야 합니다. libvirt에 정의되어 있으면 거기서도 중복으로 시작될 수 있습니다.
    en: Only the cluster may start its guest. One that is defined in libvirt can also be started there, a second time.

  - key: parameter (migration_transport|hypervisor)
    ko: 라이브 마이그레이션 때 libvirt는 `migration_transport` 방식으로 상대 노드에 접속하며, 암호를 입력할 수는 없습니다.
    en: For a live migration, libvirt connects to the other node by `migration_transport`, without being able to type a password.
