# Commands that were refused, or that did harm while they ran. src/explain/rules/README.md describes the fields.

property:
  - error: .*invalid (resource|stonith) options?:? '(migration-threshold|failure-timeout|resource-stickiness|priority|target-role|is-managed|allow-migrate|provides|clone-max|interleave|notify)'.*
    ko: Pacemaker가 읽는 옵션은 `meta` 뒤에 씁니다. 이 단어가 없으면 pcs는 에이전트의 파라미터로 받아들입니다.
    en: Options for Pacemaker itself go after `meta`. Without that word, pcs takes them for the agent's parameters.

  - error: .*invalid (resource|stonith) options?:? '(interval|timeout|on-fail)'.*
    ko: 작업의 옵션은 `op`와 작업 이름 뒤에 씁니다. 아니면 pcs는 에이전트의 파라미터로 받아들입니다.
    en: An operation's options go after `op` and its name. Otherwise pcs takes them for the agent's parameters.

  - error: "Error: (invalid .*option|unknown cluster property).*"
    ko: pcs는 이름과 위치가 정확한 옵션만 인식하며, 모르는 옵션이 하나라도 있으면 `--force` 없이는 명령 전체를 거부합니다.
    en: pcs knows an option only by its exact name and place. Without `--force`, one unknown option makes it refuse the whole command.

resource:
  - error: "Error: required .*option.*"
    ko: 필수 옵션이 하나라도 빠지면 pcs는 `--force` 없이는 아무것도 만들지 않습니다.
    en: Without `--force`, pcs creates nothing until all required options are given.

  - error: "Error: .*already exists.*"
    ko: 같은 것을 다시 만들어도 대체되지 않습니다. 기존 것을 수정하거나 먼저 삭제해야 합니다.
    en: Creating something again doesn't replace it. Update the existing one, or delete it first.

  - error: "Error: .*(Agent .* is not installed|Unable to find agent).*"
    ko: 에이전트는 노드에 설치되어 있어야 하고, `pcs resource list`나 `pcs stonith list`에 나오는 이름으로 써야 합니다.
    en: An agent must be installed on the node, and named as `pcs resource list` or `pcs stonith list` shows it.

  - error: "Error: .*(resource.* (does not|do not|doesn't) exist|unable to find (a )?resource).*"
    ko: 명령에는 이미 있는 리소스의 정확한 ID만 쓸 수 있습니다. 클론의 ID는 보통 `-clone`으로 끝납니다.
    en: A command can name only resources that exist already, by their exact ids. A clone's id normally ends in `-clone`.

  - seen: .*(interrupted|This happened at).*
    command: pcs resource .*--(before|after) .*
    ko: 그룹 중간에 리소스를 넣으면 그 뒤의 멤버가 재시작됩니다. 맨 끝에 넣으면 아무 영향이 없습니다.
    en: Inserting a resource into a group restarts the members after it. At the group's end, it disturbs none.

  - seen: .*(interrupted|This happened at).*
    command: pcs resource (restart|disable|delete|remove) .*
    ko: 이 명령은 리소스와 거기에 의존하는 모든 것을 중지합니다. 작업이나 메타 속성의 변경에는 재시작이 필요 없습니다.
    en: This command stops the resource, and all that depends on it. Changing operations or meta attributes needs no restart.

maintenance:
  - seen: .*(interrupted|This happened at).*
    command: pcs (cluster stop|node standby).*
    ko: 노드를 중지하거나 스탠바이로 바꾸면 그 노드의 리소스가 중지되고, 다시 실행될 때까지 클라이언트가 기다립니다.
    en: Stopping a node, or putting it into standby, stops its resources, and clients wait until they run again.

stonith:
  - command: pcs stonith confirm.*
    ko: "`confirm`은 펜싱을 하지 않습니다. 사실이든 아니든 노드가 꺼졌다고 클러스터에 알릴 뿐입니다."
    en: "`confirm` fences nothing. It only tells the cluster that the node is off, true or not."

split:
  - command: pcs quorum update.*
    error: .*running.*
    ko: pcs는 모든 노드에서 클러스터가 중지되어 있을 때만 쿼럼 옵션을 바꿉니다.
    en: pcs changes quorum options only while the cluster is stopped on all nodes.

sbd:
  - error: .*stonith-watchdog-timeout.*sbd is disabled.*
    ko: "`stonith-watchdog-timeout`은 SBD가 실행된 뒤에 설정합니다. SBD를 실행하려면 활성화한 뒤 클러스터를 재시작해야 합니다."
    en: Set `stonith-watchdog-timeout` only once SBD runs, which takes a cluster restart after enabling it.

first-cluster:
  - error: .*not known to pcs.*
    ko: pcs는 바로 그 이름으로 `pcs host auth`를 마친 호스트에만 접속합니다.
    en: pcs contacts a host only after `pcs host auth` for exactly that name.

  - command: pcs .*
    error: .*(unable to get cib|cluster is not (currently running|available)).*
    ko: pcs는 명령을 입력한 머신의 클러스터를 바꾸므로, 그 머신에서 클러스터가 실행 중이어야 합니다.
    en: pcs changes the cluster of the machine on which it is typed, so the cluster must be running there.

hosts-ssh:
  - seen: .*(served other|admits another source).*
    command: firewall-cmd .*--add-(port|service)[= ].*
    ko: 열린 포트는 존의 모든 출발지를 허용하며, 존에 출발지를 추가해도 제한되지 않습니다. 리치 규칙이나 별도의 존을 씁니다.
    en: An open port admits its whole zone, and adding a source restricts nothing. Use a rich rule, or a separate zone.

  - error: .*(No match for argument|Unable to find a match).*
    ko: dnf는 활성화된 저장소에서만 패키지를 찾으며, 하나라도 없으면 아무것도 설치하지 않습니다.
    en: dnf looks for packages only in the enabled repositories. If one is missing, it installs none.

  - error: .*command not found.*
    ko: 명령은 이름이 정확하고 그 머신에 패키지가 설치되어 있어야 실행됩니다.
    en: A command runs only under its exact name, on a machine where its package is installed.

  - error: .*Unit .*(not found|does not exist).*
    ko: 패키지의 유닛은 그 패키지를 설치해야 생기며, 그 이름은 패키지 이름과 다를 수 있습니다.
    en: systemd knows a package's unit only once that is installed, and the unit's name may differ from the package's.

  - error: .*INVALID_(SERVICE|PORT|PROTOCOL).*
    ko: firewalld에서 서비스는 `--get-services`에 나오는 이름으로, 포트는 `번호/tcp`나 `번호/udp`로 씁니다.
    en: firewalld takes a service by a name from `--get-services`, and a port as `NUMBER/tcp` or `NUMBER/udp`.
