# Fence devices, levels, delays and SBD. src/explain/rules/README.md describes the fields.

stonith:
  - key: property stonith-enabled
    when: no-fence-device
    wants: "false"
    ko: 펜싱이 켜져 있는데 펜스 장치도 SBD도 없으면 클러스터는 리소스를 시작하지 않습니다.
    en: While fencing is enabled with neither a fence device nor SBD, the cluster starts no resources.

  - key: property stonith-enabled
    has: false|no|n|off|0
    ko: "`stonith-enabled=false`이면 응답 없는 노드를 펜싱하지 않고 죽었다고 가정하므로, 리소스가 두 곳에서 실행될 수 있습니다."
    en: "With `stonith-enabled=false`, a silent node is assumed dead without being fenced, so its resources can run twice."

  - key: meta target-role
    agent: fence_.*
    review: fence-device-disabled

  - key: constraint location * *
    agent: fence_.*
    has: .*-INFINITY.*
    review: fence-device-banned

  - key: parameter pcmk_host_(list|check)
    ko: "`pcmk_host_list`에는 장치가 실행될 노드가 아니라 펜싱할 노드를, 클러스터의 노드 이름 그대로 적습니다."
    en: "`pcmk_host_list` names the nodes that a device can fence, exactly as the cluster spells them, not where it runs."

  - key: parameter pcmk_host_map
    ko: "`pcmk_host_map`은 세미콜론으로 구분한 `노드:플러그` 쌍입니다. 앞은 클러스터의 노드 이름, 뒤는 장치가 그 노드를 부르는 이름입니다."
    en: "`pcmk_host_map` has `node:plug` pairs between semicolons: first the cluster's name for a node, then the device's name for it."

  - key: parameter (plug|port)
    agent: fence_.*
    ko: "`{name}` 값을 고정하면 장치는 펜싱 대상이 어느 노드이든 그 머신의 전원을 조작합니다."
    en: With a fixed `{name}`, the device switches that machine, whichever node is to be fenced.

  - key: parameter (ip|ipaddr)
    when: address-of-node
    agent: fence_.*
    ko: 펜스 에이전트는 노드가 아니라 대상의 전원을 제어하는 장비에 접속하며, 장치마다 자신의 `{name}` 값을 씁니다.
    en: A fence agent connects to whatever controls the target's power, at that device's own `{name}`, not to the node.

  - key: parameter (username|login|password|passwd)
    agent: fence_.*
    ko: 펜스 에이전트는 하이퍼바이저, BMC, PDU의 계정으로 로그인하며, 로그인에 실패하면 펜싱할 수 없습니다.
    en: A fence agent logs in with an account of the hypervisor, BMC or PDU, and can't fence if that fails.

  - key: parameter (password|passwd)
    agent: fence_.*
    wants: ""
    ko: update는 지정하지 않은 파라미터를 그대로 둡니다. 암호는 값 없이 `{name}=`만 써야 지워집니다.
    en: An update keeps the parameters that it doesn't name. `{name}=` with no value removes the password.

  - key: parameter (password_script|passwd_script|identity_file)
    ko: "`{name}` 파라미터를 쓰면 CIB에 암호가 남지 않습니다. 그 파일은 펜싱을 실행할 모든 노드에 있어야 합니다."
    en: "`{name}` keeps the password out of the CIB. It names a file, which every node that fences needs."

  - key: file **
    when: password-script
    ko: "`password_script`는 펜싱하는 노드가 직접 실행하므로, 모든 노드에서 실행 가능해야 하고 암호를 출력해야 합니다."
    en: The node that fences runs `password_script` itself, so on every node it must be executable and print the password.

  - key: property stonith-action|parameter (pcmk_(reboot|off)_action|action)
    agent: "|fence_.*"
    ko: 펜싱된 노드를 재부팅할지 꺼 둘지는 `stonith-action`이 정합니다. 장치의 `pcmk_reboot_action`은 재부팅 동작을 대체합니다.
    en: "`stonith-action` decides whether a fenced node reboots or stays off. A device's `pcmk_reboot_action` replaces its reboots."

  - key: parameter pcmk_(reboot|off)_action
    has: (?!off$|reboot$).+
    agent: fence_.*
    ko: "`{name}={has}`이면 장치가 그 동작을 대신 실행하고, 그것이 성공하면 펜싱된 것으로 간주합니다."
    en: With `{name}={has}`, the device runs that action instead, and its success counts as fencing.

  - key: parameter (pcmk_delay_base|delay)
    agent: fence_.*
    ko: 장치의 지연은 그 장치가 펜싱하는 노드를 보호합니다. 펜스 레이스에서는 지연이 더 긴 쪽 노드가 살아남습니다.
    en: "A device's delay protects the node that it fences: the node with the longer delay wins a fence race."

  - key: parameter (pcmk_delay_base|delay)
    when: equal-delays
    ko: 두 노드의 지연이 같으면 펜스 레이스가 늦게 시작될 뿐입니다. 실제 장애가 났을 때의 복구도 그만큼 늦어집니다. 살아남을 노드의 펜싱만 몇 초 지연시키십시오.
    en: One delay for both nodes only postpones the race, and every recovery. Delay only the survivor's fencing, by a few seconds.

  - key: parameter (pcmk_delay_base|delay)
    when: lowered
    ko: 장치의 지연은 대상 노드의 모든 펜싱을 늦추므로, 그 노드에 실제로 장애가 났을 때의 복구도 늦어집니다.
    en: A device's delay postpones every fencing of its target, and with it the recovery when that node really fails.

  - key: parameter pcmk_delay_max
    ko: "`pcmk_delay_max`는 지연을 무작위로 만들므로 누가 앞설지 보장하지 않습니다. 고정 지연은 `pcmk_delay_base`입니다."
    en: "`pcmk_delay_max` makes the delay random, so it doesn't guarantee a head start. `pcmk_delay_base` is fixed."

  - key: property stonith-timeout|parameter pcmk_(reboot|off)_timeout
    ko: 장치가 `{name}`보다 오래 걸리면 펜싱은 실패로 처리됩니다. 장치가 응답하지 않으면 클러스터가 그 시간만큼 기다릴 수 있습니다.
    en: Fencing counts as failed if the device needs longer than `{name}`, and a silent device may take that long.

  - key: property stonith-max-attempts
    ko: 펜싱이 `stonith-max-attempts`번 실패하면 클러스터는 더 이상 곧바로 재시도하지 않습니다.
    en: After `stonith-max-attempts` failures, the cluster no longer retries a node's fencing immediately.

  - key: (meta|default) requires
    ko: "`requires`가 `nothing`이나 `quorum`이면 이전 노드가 펜싱되기 전에 리소스가 시작되어 두 곳에서 실행될 수 있습니다."
    en: With `requires=nothing` or `quorum`, a resource can start before its old node is fenced, and so run twice.

  - key: package fence-*
    wants: .+
    ko: 펜스 에이전트는 펜싱을 수행하는 노드에서 실행되므로 모든 노드에 설치해야 합니다.
    en: A fence agent runs on the node that does the fencing, so every node needs it installed.

ipmi:
  - key: parameter lanplus
    ko: IPMI 2.0만 쓰는 BMC는 `lanplus=1`일 때만 응답합니다.
    en: A BMC that speaks only IPMI 2.0 answers only with `lanplus=1`.


outages:
  - key: property startup-fencing
    review: startup-fencing-off

  - key: property dc-deadtime
    ko: "`dc-deadtime`은 시작하는 노드가 다른 노드를 기다리는 시간일 뿐, 그 노드의 상태를 확인해 주지 않습니다."
    en: "`dc-deadtime` only sets how long a starting node waits for the others. It proves nothing about them."

fence-levels:
  - key: node fencing level *
    when: pattern-hidden
    ko: 노드 이름으로 지정한 레벨이 있으면 패턴이나 속성으로 지정한 레벨은 모두 가려집니다. 둘은 합쳐지지 않습니다.
    en: "Levels for a node's name hide all those for a pattern or an attribute: they are never combined."

  - key: node fencing level *
    when: level-shared
    ko: 한 레벨은 장치({devices})가 모두 성공해야 성공합니다. 따라서 예비 장치는 별도의 레벨에 두어야 합니다.
    en: All devices of a level must succeed (here {devices}), so a fallback needs a level of its own.

  - key: node fencing level *
    when: level-split
    ko: 펜싱은 처음 성공한 레벨에서 끝나므로, 함께 동작해야 하는 장치는 한 레벨에 넣어야 합니다.
    en: Fencing ends with the first level that succeeds, so devices that must act together belong in one level.

  - key: node fencing level *
    ko: 레벨은 노드마다 따로 있습니다. 낮은 번호부터 시도하며, 레벨에 없는 장치는 쓰지 않습니다.
    en: Each node has its own levels. They are tried from the lowest number up, and no other device is.

  - key: property priority-fencing-delay
    ko: "`priority-fencing-delay`는 리소스의 `priority` 합이 가장 높은 노드의 펜싱을 늦춥니다. 장치 자체의 지연은 여기에 더해집니다."
    en: "`priority-fencing-delay` delays the fencing of the node whose resources have the highest `priority`. The devices' own delays are added."

  - key: (meta|default) priority
    when: priority-fencing
    ko: "`priority-fencing-delay`는 리소스의 `priority` 합이 가장 높은 노드를 보호합니다. 숫자가 클수록 우선순위가 높습니다."
    en: "`priority-fencing-delay` protects the node whose resources' `priority` adds up highest. A larger number is a higher priority."

  - key: parameter pcmk_delay_base
    when: priority-fencing
    ko: 장치의 지연은 리소스가 어디에 있든 같으며, 리소스를 따라가는 `priority-fencing-delay`에 더해집니다.
    en: A device's delay is the same wherever the resources run, and adds to `priority-fencing-delay`, which follows them.

  - key: parameter pcmk_delay_max
    when: priority-fencing
    ko: "`pcmk_delay_max`의 무작위 지연은 `priority-fencing-delay`에 더해지므로, 훨씬 짧지 않으면 승자를 바꿀 수 있습니다."
    en: The random delay of `pcmk_delay_max` adds to `priority-fencing-delay`, and can change the winner unless it is much shorter.

  - key: agent|parameter ping_targets
    agent: fence_heuristics_ping
    ko: "`fence_heuristics_ping`은 아무것도 끄지 않습니다. 같은 레벨의 다음 장치를 실행할지만 결정합니다."
    en: "`fence_heuristics_ping` switches nothing off. It only decides whether the next device of its level may act."

fencing:
  - key: parameter devices
    agent: fence_(scsi|mpath)
    ko: 스토리지 펜싱은 `devices`에 적힌 공유 디스크만 차단하며, 그 이름은 모든 노드에서 같은 디스크를 가리켜야 합니다.
    en: Storage fencing cuts a node off only from the shared disks in `devices`, which all nodes must name alike.

  - key: meta provides
    ko: "`provides=unfencing`이 있으면 노드는 리소스를 시작하기 전에 디스크에 자신의 키를 등록합니다."
    en: With `provides=unfencing`, a node registers its key with the disks before it starts any resource.

sbd:
  - key: parameter devices|setting sbd SBD_DEVICE
    agent: "|fence_sbd"
    ko: SBD는 디스크에 쓴 메시지로 펜싱하므로, `fence_sbd`와 모든 노드의 SBD가 같은 공유 디스크를 써야 합니다.
    en: SBD fences by a message on a disk, so `fence_sbd` and every node's SBD must use the same shared one.

  - key: property stonith-watchdog-timeout|setting sbd SBD_WATCHDOG_TIMEOUT
    ko: 디스크가 없으면 Pacemaker는 `stonith-watchdog-timeout`이 있어야 자체 펜싱을 인정하며, 이 값은 SBD의 워치독 타임아웃보다 길어야 합니다.
    en: Without a disk, Pacemaker counts on self-fencing only with `stonith-watchdog-timeout`, which must be longer than SBD's watchdog timeout.

  - key: setting sbd SBD_DELAY_START
    ko: "`SBD_DELAY_START`는 리셋된 노드가 펜싱이 끝나기 전에 다시 합류하지 못하게 합니다."
    en: "`SBD_DELAY_START` keeps a reset node from rejoining before the others have finished fencing it."

  - key: setting sbd SBD_WATCHDOG_DEV
    ko: SBD는 멈춘 노드를 리셋해 주는 워치독 장치에 의존합니다.
    en: SBD relies on a watchdog device, which resets a node that hangs.

  - key: setting sbd SBD_TIMEOUT_ACTION
    ko: "`SBD_TIMEOUT_ACTION`은 스스로 펜싱한 노드가 재부팅할지 꺼진 채로 있을지 정합니다."
    en: "`SBD_TIMEOUT_ACTION` decides whether a node that fences itself reboots or stays off."

  - key: service sbd *|setting sbd *
    when: unapplied
    ko: SBD는 클러스터와 함께 시작하며 그때만 설정을 읽으므로, 변경한 뒤에는 클러스터를 재시작해야 합니다.
    en: SBD starts, and reads its settings, only together with the cluster, so a change needs a cluster restart.

  - key: service sbd (running|enabled)
    wants: .+
    ko: SBD는 모든 노드에서 활성화해야 하며, 클러스터를 재시작할 때 함께 시작됩니다.
    en: SBD must be enabled on every node, and starts when the cluster is restarted.
