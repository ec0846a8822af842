after: web
text:
  - ko: |
      CIB는 모든 노드에 복제되지만 복제는 백업이 아닙니다. 실수로 리소스를 삭제하면 그 삭제도 1초 안에 모든 노드에 퍼지고 서비스가 멈춥니다. 그래서 무엇이 바뀌었는지 보는 방법, 되돌리는 방법, 큰 변경을 조금씩 적용하지 않고 미리 준비하는 방법이 필요합니다.

      `pcs config`는 Pacemaker의 설정과 Corosync 설정의 일부를 읽기 쉬운 형태로 출력합니다. 중요한 변경 전에는 이 출력을 저장해 두십시오. 복원에 쓸 수 있는 사본은 세 종류입니다.
    en: |
      The CIB is replicated to every node, but replication is not a backup. If you delete a resource by mistake, the deletion reaches all nodes within a second, and the service stops. You need ways to see what changed, to undo it, and to prepare a large change without applying it piece by piece.

      `pcs config` prints Pacemaker's configuration, and part of Corosync's, in readable form. Save its output before you change anything important. There are three kinds of copy that you can restore.
  - diagram:
      ko: 사본마다 용도가 다릅니다. 어느 것에도 애플리케이션의 데이터는 들어 있지 않습니다.
      en: Each kind of copy has its own purpose. None of them contains your application's data.
    rows:
      - - {id: a, text: {ko: "체크포인트\n자동 생성, CIB만", en: "Checkpoint\nautomatic, CIB only"}}
        - {id: b, text: {ko: 실수 되돌리기, en: Undo a mistake}, tone: accent}
      - - {id: c, text: {ko: "CIB 파일\npcs cluster cib", en: "CIB file\npcs cluster cib"}}
        - {id: d, text: {ko: 변경 미리 준비하기, en: Prepare a change}, tone: accent}
      - - {id: e, text: {ko: "백업\nCIB, corosync.conf, 키", en: "Backup\nCIB, corosync.conf, keys"}}
        - {id: f, text: {ko: 클러스터 재구축, en: Rebuild the cluster}, tone: accent}
    links:
      - {from: a, to: b}
      - {from: c, to: d}
      - {from: e, to: f}
  - ko: |
      ### 체크포인트

      Pacemaker는 설정의 이전 버전을 자동으로 보관합니다. 목록은 `pcs config checkpoint`로 봅니다. `view`, `diff`, `restore`에는 체크포인트 번호를 주며, 모두 클러스터가 실행 중일 때 쓸 수 있습니다.
    en: |
      ### Checkpoints

      Pacemaker keeps earlier versions of the configuration automatically. `pcs config checkpoint` lists them. `view`, `diff` and `restore` take a checkpoint's number, and work while the cluster is running.
  - type: |
      node1# pcs config
  - show: node1# pcs config checkpoint | tail -3
    notes:
      - at: checkpoint
        ko: "`view`, `diff`, `restore`에 넘길 번호입니다. 시각을 보고 마지막으로 정상이던 버전을 찾습니다."
        en: The number to pass to `view`, `diff` or `restore`. Use the time to find the last good version.
  - ko: |
      ### 사본에서 작업하기

      실행 중인 CIB는 고칠 때마다 즉시 적용되므로 여러 명령이 필요한 변경은 미완성 상태를 거치게 됩니다. 이를 피하려면 CIB를 파일로 저장하고 `pcs -f`로 그 파일을 고친 뒤 한 번에 반영합니다. 반영했을 때 클러스터가 할 일은 `crm_simulate`로 미리 볼 수 있습니다.
    en: |
      ### Work on a copy

      Each edit of the live CIB takes effect at once, so a change that needs several commands passes through half-finished states. To avoid that, save the CIB to a file, edit the file with `pcs -f`, and push it back in one step. `crm_simulate` can tell you beforehand what the cluster would do.
  - type: |
      node1# pcs cluster cib plan.xml; pcs -f plan.xml constraint location web prefers node3=500
  - show: node1# crm_simulate -Rx plan.xml | grep -A1 'Transition Summary'
    notes:
      - at: Move
        ko: 이 파일을 반영하면 web이 옮겨 가면서 잠깐 중단됩니다. 아직은 아무 일도 일어나지 않았습니다.
        en: Pushing this file will move web, with a short outage. Nothing has happened yet.
  - type: |
      node1# pcs cluster cib-push plan.xml --config
  - ko: |
      `--config`는 설정만 반영하고 클러스터의 현재 상태는 건드리지 않습니다. 작업하는 동안 다른 사람도 클러스터를 바꿀 수 있다면, 저장한 파일의 원본 사본을 남겨 두었다가 `diff-against=사본`으로 반영합니다. 그러면 내가 바꾼 부분만 적용됩니다.
    en: |
      `--config` pushes only the configuration, and leaves the cluster's current status alone. If others may change the cluster while you work, keep an untouched copy of the saved file and push with `diff-against=COPY` instead. Only your own changes are applied then.
  - figure: copy
  - ko: |
      ### 어느 사본을 쓸까

      방금 한 실수라면 `pcs config checkpoint view`로 최근 체크포인트를 살펴보고 마지막 정상 버전을 복원합니다. pcs 0.11.5의 `diff`는 리소스와 제약 조건의 변경을 놓치므로 그 결과를 믿으면 안 됩니다(pcs 0.12에서는 수정되었습니다). 계획된 변경에는 파일을 씁니다. 노드를 모두 잃었다면 다시 설치한 뒤 백업을 복원합니다. 체크포인트 복원과 파일 반영도 설정 변경이므로 클러스터는 그 내용에 맞추어 즉시 리소스를 시작하고 중지하고 옮깁니다.
    en: |
      ### Which copy should you use?

      For a mistake that you made a minute ago, inspect the last checkpoints with `pcs config checkpoint view`, and restore the last good one. Don't rely on `diff` in pcs 0.11.5, which misses changes to resources and constraints (pcs 0.12 has fixed that). For a planned change, use a file. After losing all nodes, reinstall them and restore a backup. Restoring a checkpoint or pushing a file is a configuration change like any other: the cluster immediately starts, stops and moves resources to match it.
  - ko: |
      ### 전체 백업

      `pcs config backup`은 corosync.conf와 비밀 키까지 담은 압축 파일을 만듭니다. 클러스터 밖의 안전한 곳에 보관하십시오. 복원은 클러스터를 중지한 상태에서만 할 수 있습니다. 따라서 아래 둘째 줄은 모든 서비스를 중지하고 모든 노드의 설정을 교체합니다.
    en: |
      ### Full backups

      `pcs config backup` writes an archive that also contains corosync.conf and the secret keys. Store it safely, outside the cluster. It can be restored only while the cluster is stopped. The second line below therefore stops every service, and replaces the configuration of all nodes.
  - type: |
      node1# pcs config backup /root/cluster
      node1# pcs cluster stop --all; pcs config restore /root/cluster.tar.bz2; pcs cluster start --all --wait
mistakes:
  ko: |
    - **`/var/lib/pacemaker/cib`의 파일을 직접 고치는 것.** Pacemaker가 체크섬으로 변경을 감지해 그 파일을 거부합니다.
    - **오래된 CIB 파일을 반영하는 것.** `--config`로 반영하면 CIB의 설정 전체가 교체되므로 그사이 다른 사람이 바꾼 내용도 사라집니다.
  en: |
    - **Editing the files in `/var/lib/pacemaker/cib`.** Pacemaker detects the change by a checksum and rejects the file.
    - **Pushing an old CIB file.** With `--config`, it replaces the CIB's whole configuration, including what others have changed since you saved it.
summary:
  ko: |
    - 최근의 실수는 체크포인트로 되돌립니다.
    - 여러 변경을 한 번에 적용하려면 `pcs -f`와 `cib-push`를 씁니다.
    - 백업은 CIB, corosync.conf, 클러스터의 키를 복원합니다. 데이터와 알림 스크립트 같은 다른 파일은 따로 백업해야 합니다.
  en: |
    - Checkpoints undo recent mistakes.
    - `pcs -f` and `cib-push` apply several changes at once.
    - A backup restores the CIB, corosync.conf and the cluster's keys. Back up data and other files, such as alert scripts, separately.
explainers:
  - id: copy
    title: {ko: 저장한 CIB와 실행 중인 CIB, en: A saved CIB and the live CIB}
    after: web
    story:
      ko: 저장한 파일은 실수를 되돌리는 데도 쓸 수 있습니다. CIB를 saved.xml에 저장한 뒤 node1에서 실행 중인 web을 실수로 삭제했습니다. web을 되살려 보십시오.
      en: A saved file can also undo a mistake. You have saved the CIB as saved.xml, and then deleted web, which ran on node1. Try to get it back.
    knob: {ko: 명령, en: Command}
    stops:
      - {value: pcs resource refresh, label: refresh}
      - {value: pcs -f saved.xml resource enable web, label: enable}
      - {value: pcs cluster cib-push saved.xml --config, label: cib-push}
    play: |
      node1# pcs cluster cib saved.xml
      node1# pcs resource delete web
      node1# {{knob}}
      wait# 5
      node1# pcs resource
    picture: false
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcs resource refresh
        gives: ""
        because:
          ko: "`refresh`는 있는 리소스를 다시 확인할 뿐입니다. 삭제는 이미 모든 노드에 반영되었습니다."
          en: "`refresh` rechecks existing resources. The deletion has already reached every node."
      - value: pcs cluster cib-push saved.xml --config
        gives: node1
        because:
          ko: 저장해 둔 설정이 제약 조건까지 복원되어 클러스터가 web을 시작합니다.
          en: The saved configuration is live again, with its constraints, so the cluster starts web.
      - value: pcs -f saved.xml resource enable web
        gives: ""
        because:
          ko: "`-f`는 파일만 바꿉니다. push하기 전에는 클러스터에 영향이 없습니다."
          en: "`-f` changes only the file. The cluster is unaffected until you push it."
questions:
  - id: config-backup
    task:
      ko: corosync.conf를 포함한 클러스터 설정 전체를 `/root/safe.tar.bz2`로 백업하십시오.
      en: Save a full backup of the cluster's configuration, including corosync.conf, as `/root/safe.tar.bz2`.
    machine: node1
    solution: pcs config backup /root/safe
    wrong: pcs config > /root/safe.tar.bz2
    check: |
      node1# tar tf /root/safe.tar.bz2 | grep corosync.conf
    because:
      ko: 압축 파일에 CIB와 corosync.conf, 키가 들어 있습니다.
      en: The archive contains the CIB, corosync.conf and the keys.
