# Wrong ideas that recur across labs. A lab names them in its wrong/misconceptions.yaml: see docs/reference/hints.md.

fencing-off:
  when: same(option('stonith-enabled'), 'false')
  ko: >-
    펜싱을 끄면 클러스터가 기다리지 않으므로 더 잘 작동하는 것처럼 보입니다.
    그러나 응답 없는 노드를 죽었다고 가정할 뿐이어서, 그 노드가 살아 있으면 서비스가 두 곳에서 실행될 수 있습니다.
    펜싱을 켜 두고 제대로 작동하게 하십시오.
  en: >-
    Without fencing the cluster never waits, so it seems to work better.
    But it only assumes that a silent node is dead, and if that node is alive, the service can run twice.
    Keep fencing enabled, and make it work.

devices-unused:
  when: >-
    same(option('stonith-enabled'), 'false') && size(fenceDevices('node1')) > 0 && size(fenceDevices('node2')) > 0
  ko: >-
    펜스 장치를 만들면 펜싱이 작동할 것 같습니다.
    그러나 `stonith-enabled`가 false인 동안 클러스터는 장치를 쓰지 않고, 응답 없는 노드를 죽었다고 가정합니다.
    펜싱도 켜십시오.
  en: >-
    A configured fence device looks like working fencing.
    But while `stonith-enabled` is false, the cluster never uses it, and takes a silent node for dead.
    Enable fencing too.

startup-fencing-off:
  review: startup-fencing-off
  ko: >-
    `startup-fencing`을 끄면 늦게 뜨는 노드가 펜싱되지 않아 좋아 보입니다.
    그러나 아직 보이지 않는 노드가 서비스를 실행 중일 수 있고, 그러면 클러스터가 서비스를 한 번 더 시작합니다.
    이 속성은 켜 두십시오.
  en: >-
    Turning `startup-fencing` off spares a node that is merely late.
    But a node that hasn't been seen may be running the service, and the cluster then starts it a second time.
    Leave it on.

no-delay:
  when: >-
    !same(option('stonith-enabled'), 'false') && size(fenceDevices('node1')) > 0 && size(fenceDevices('node2')) > 0
    && seconds(option('priority-fencing-delay')) == 0
    && resources('stonith').all(d, [d.parameters, d.meta].all(set, set.all(name, !name.contains('delay'))))
  command: fence_
  ko: >-
    곧바로 펜싱하는 것이 가장 빨라 보입니다.
    그러나 통신이 끊기면 두 노드가 동시에 펜싱하여 둘 다 꺼질 수 있습니다.
    살아남아야 할 노드의 펜싱을 지연하십시오.
  en: >-
    Fencing at once seems fastest.
    But after a split both nodes fence at the same moment, and both can lose power.
    Delay the fencing of the node that should survive.

equal-delays:
  when: >-
    size(fenceDevices('node1')) > 0 && size(fenceDevices('node2')) > 0
    && (fenceDevices('node1') + fenceDevices('node2')).all(d, d.minDelay > 0 && d.minDelay == d.maxDelay
    && d.minDelay == fenceDevices('node1')[0].minDelay)
  command: delay
  ko: >-
    지연이 펜스 레이스를 막으므로 두 노드에 모두 주면 더 안전해 보입니다.
    그러나 두 노드가 똑같이 기다린 뒤 여전히 동시에 펜싱합니다.
    살아남아야 할 노드의 펜싱만 지연하십시오.
  en: >-
    A delay prevents a fence race, so one for each node seems safer still.
    But both nodes then wait equally long, and still fence at the same moment.
    Delay only the fencing of the node that should survive.

delay-for-node2:
  when: >-
    size(fenceDevices('node1')) > 0 && size(fenceDevices('node2')) > 0
    && fenceDevices('node2').all(b, fenceDevices('node1').all(a, b.minDelay > a.maxDelay))
  command: delay
  ko: >-
    node2에 지연을 주면 node2가 불리해질 것 같습니다.
    그러나 지연은 펜싱당하는 노드를 보호하므로, node1이 기다리는 동안 node2가 먼저 펜싱합니다.
    살아남아야 할 노드의 펜싱을 지연하십시오.
  en: >-
    A delay for node2 looks like a handicap for node2.
    But a delay protects the node that is to be fenced: node1 has to wait, and node2 strikes first.
    Delay the fencing of the node that should survive.

two-delays:
  when: >-
    size(fenceDevices('node1')) > 0 && size(fenceDevices('node2')) > 0 && fenceDevices('node2').all(b, b.minDelay > 1
    && fenceDevices('node1').all(a, a.minDelay > b.maxDelay))
  command: delay
  ko: >-
    지연을 서로 다르게 주어도 승자는 정해집니다.
    그러나 중요한 것은 두 값의 차이뿐이고, 짧은 쪽 지연은 node2의 장애 복구를 늦추기만 합니다.
    node2는 곧바로 펜싱되게 하십시오.
  en: >-
    Two different delays do pick a winner.
    But only their difference counts, and the shorter one just slows every recovery from node2's failure.
    Let node2 be fenced at once.

random-delay:
  when: >-
    fenceDevices('node1').exists(a, fenceDevices('node2').exists(b, (a.maxDelay > a.minDelay
    || b.maxDelay > b.minDelay) && a.minDelay <= b.maxDelay && b.minDelay <= a.maxDelay))
  command: delay
  ko: >-
    무작위 지연은 동시 펜싱을 드물게 하므로 펜스 레이스를 해결할 것 같습니다.
    그러나 `pcmk_delay_max`는 상한일 뿐이어서 누가 먼저일지는 우연이 정합니다.
    살아남을 노드를 정하려면 그 노드의 펜싱에만 고정 지연을 주십시오.
  en: >-
    A random delay makes a tie unlikely, so it seems to settle the race.
    But `pcmk_delay_max` is only an upper limit, and chance decides who is first.
    To choose the survivor, give its fencing alone a fixed delay.

long-delay:
  when: size(fenceDevices('node1')) > 0 && fenceDevices('node1').all(d, d.minDelay >= 30)
  ko: >-
    지연이 길수록 승자가 확실해질 것 같습니다.
    그러나 클러스터는 통신 단절과 노드 장애를 구별하지 못하므로, node1이 정말 죽었을 때도 그만큼 기다립니다.
    몇 초면 충분합니다.
  en: >-
    A longer delay seems to make the winner more certain.
    But the cluster can't tell a split from a crash, so it waits just as long when node1 has really died.
    A few seconds are enough.

fencing-over-cluster-network:
  when: (fenceDevices('node1') + fenceDevices('node2')).exists(d, same(d.ip, '192.168.90.1'))
  ko: >-
    하이퍼바이저는 클러스터 네트워크에서도 응답하므로 그 주소도 평소에는 작동합니다.
    그러나 이 네트워크에서 끊긴 노드는 정작 필요할 때 펜스 장치에 접근하지 못합니다.
    다른 네트워크로 장치에 접근하십시오.
  en: >-
    The hypervisor answers on the cluster's network too, so that address works in a test.
    But a node that is cut off from this network loses its fence device just when it needs it.
    Reach the device over another network.

crossed-plugs:
  when: fenceDevices('node1').exists(d, d.plug == 'node2') && fenceDevices('node2').exists(d, d.plug == 'node1')
  ko: >-
    펜스 장치에는 노드와 그 노드가 펜싱할 상대를 짝지어 적는다고 생각하기 쉽습니다.
    그러나 짝짓는 것은 펜싱 대상과 그 노드 자신의 머신이므로, 지금 설정은 엉뚱한 머신을 끕니다.
    각 노드를 자신의 머신에 대응시키십시오.
  en: >-
    It may seem that a device pairs a node with the peer that it shall fence.
    But it pairs the target with that node's own machine, so this one switches off the wrong machine.
    Map each node to its own machine.

one-way-fencing:
  when: >-
    !same(option('stonith-enabled'), 'false') && size(fenceDevices('node2')) > 0 && size(fenceDevices('node1')) == 0
    && size(resources('stonith')) == 1
    && resources('stonith').all(d, d.parameters.all(p, !d.parameters[p].contains('node1')))
  ko: >-
    한 노드가 이기게 하려면 상대만 펜싱할 수 있으면 된다고 생각하기 쉽습니다.
    그러나 이길 노드에도 장애는 생기고, 펜싱할 장치가 없는 노드의 리소스는 복구되지 않습니다.
    모든 노드에 펜스 장치가 필요합니다.
  en: >-
    If one node is meant to win, fencing only the other seems enough.
    But the favoured node can fail too, and nothing is recovered from a node that no device can fence.
    Every node needs a device.

device-banned:
  review: fence-device-banned
  ko: >-
    위치 제약 조건은 펜스 장치를 어디서 감시할지만 정하는 것 같습니다.
    그러나 노드는 자신에게 금지된 장치로 펜싱하지 않고, 장애가 난 노드는 스스로를 펜싱하지 못합니다.
    장치는 그 장치가 펜싱하는 노드에서만 금지하십시오.
  en: >-
    A location constraint seems to say only where a fence device is monitored.
    But a node never fences with a device that is banned from it, and a failed node can't fence itself.
    Ban a device at most from the node that it fences.

quorum-ignored:
  when: same(option('no-quorum-policy'), 'ignore')
  ko: >-
    쿼럼을 무시하면 노드가 빠져도 서비스가 계속됩니다.
    그러나 빠진 노드가 끊어진 링크 너머에 살아 있으면 양쪽이 저마다 클러스터로 동작합니다.
    `no-quorum-policy`는 기본값으로 되돌리고, 남아야 할 쪽이 쿼럼을 갖게 하십시오.
  en: >-
    Ignoring quorum keeps the service up when nodes are missing.
    But the missing nodes may be alive behind a broken link, and then both sides carry on as the cluster.
    Restore the default of `no-quorum-policy`, and give the right side quorum instead.

quorum-frozen:
  when: same(option('no-quorum-policy'), 'freeze')
  ko: >-
    `freeze`는 쿼럼 없이도 서비스를 안전하게 유지하는 방법처럼 보입니다.
    그러나 쿼럼을 잃은 쪽이 펜싱되지 않으면, 그쪽이 실행하는 동안 다른 쪽도 서비스를 시작할 수 있습니다.
    여기서는 쿼럼을 잃은 쪽이 리소스를 중지해야 합니다.
  en: >-
    `freeze` looks like a safe way to keep the service up without quorum.
    But unless that side is fenced, it goes on running the service while the other side may start it too.
    Here a side without quorum must stop its resources.

tie-breaker-for-two:
  when: >-
    file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*auto_tie_breaker:\s*1')
    && size(machines.node1.cluster.nodes) == 2
  ko: >-
    `auto_tie_breaker`는 통신이 끊겼을 때 한쪽만 남기므로 두 노드에 알맞아 보입니다.
    그러나 남는 쪽이 늘 같아서, 그 노드가 죽으면 다른 노드도 쿼럼을 잃습니다.
    어느 노드든 혼자 계속할 수 있어야 합니다.
  en: >-
    `auto_tie_breaker` lets only one side go on after a split, which looks ideal for two nodes.
    But it is always the same side, so the other node loses quorum when the favoured one dies.
    Either node must be able to go on alone.

extra-votes:
  when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*quorum_votes:\s*([2-9]|1\d)')
  ko: >-
    한 노드에 표를 더 주면 동률을 간단히 깰 수 있을 것 같습니다.
    그러나 그 노드에 장애가 나면 그 표가 모두 사라지므로, 클러스터가 그 노드에 더 의존하게 됩니다.
    노드마다 한 표씩 두십시오.
  en: >-
    More votes for one node seem a simple way to break a tie.
    But the cluster then depends more on that node, whose failure takes all of its votes away.
    Leave each node one vote.

not-enabled-at-boot:
  when: machines.exists(n, machines[n].cluster.running && !machines[n].units.pacemaker.enabled)
  ko: >-
    지금 실행 중인 클러스터는 완성된 것처럼 보입니다.
    그러나 시작하는 것과 부팅할 때 시작되게 하는 것은 별개여서, 재부팅한 노드는 합류하지 않습니다.
    모든 노드에서 자동 시작도 설정하십시오.
  en: >-
    A cluster that runs now looks finished.
    But starting it doesn't make it start at boot, so a node stays out after a reboot.
    Enable the cluster on every node too.

runtime-firewall:
  when: >-
    machines.exists(n, [machines[n].firewall].exists(f, f.running && (f.runtime.exists(s, !(s in f.permanent))
    || f.runtimePorts.exists(p, !(p in f.permanentPorts)))))
  ko: >-
    방화벽 규칙은 곧바로 적용되므로 끝난 것처럼 보입니다.
    그러나 `--permanent` 없이 넣은 규칙은 다시 읽거나 재부팅하면 사라집니다.
    영구 설정에도 추가하십시오.
  en: >-
    A firewall rule works at once, so it looks done.
    But without `--permanent` it is gone after a reload or a reboot.
    Add it to the permanent configuration too.

service-enabled:
  when: >-
    machines.exists(n, machines[n].cluster.configured && (machines[n].units.httpd.enabled
    || machines[n].units.mariadb.enabled || machines[n].units.mysqld.enabled
    || machines[n].units['nfs-server'].enabled || machines[n].units.drbd.enabled))
  ko: >-
    단일 서버에서는 재부팅 뒤에도 실행되도록 서비스를 enable합니다.
    그러나 클러스터에서는 systemd가 클러스터의 결정과 상관없이 그 노드에서 서비스를 시작하게 됩니다.
    유닛을 disable하고 클러스터만 시작하게 하십시오.
  en: >-
    On a single server, you enable a service so that it returns after a reboot.
    In a cluster, systemd then starts it on that node whatever the cluster has decided.
    Disable the unit, and let only the cluster start it.

fstab:
  review: mount-at-boot
  ko: >-
    단일 서버에서는 `/etc/fstab`으로 마운트를 영구히 설정합니다.
    그러나 클러스터에서는 다른 노드가 쓰고 있는 볼륨을 부팅하는 노드가 마운트하려 하게 됩니다.
    그 줄을 지우고 클러스터만 마운트하게 하십시오.
  en: >-
    On a single server, `/etc/fstab` makes a mount permanent.
    In a cluster, a booting node would try to mount the volume while another is using it.
    Remove the line, and let only the cluster mount it.

selinux-off:
  review: selinux-not-enforcing
  ko: >-
    SELinux를 느슨하게 하면 거부가 곧바로 사라집니다.
    그러나 잘못된 레이블 같은 원인이 있어도 가릴 뿐이고, 서버는 보호받지 못합니다.
    enforcing 모드를 유지하고, 거부가 생기면 그 원인을 고치십시오.
  en: >-
    Relaxing SELinux makes a denial go away at once.
    But a wrong label, for example, is then only hidden, and the server is left unprotected.
    Keep it enforcing, and correct the cause of each denial.

storage-not-ordered:
  review: storage-not-ordered
  ko: >-
    같은 노드에서 실행되는 리소스는 이미 서로 맞물린 것처럼 보입니다.
    그러나 필수 순서가 맞아야만 필요한 스토리지를 기다렸다가 시작하고, 그보다 먼저 중지합니다.
    그룹에서든 순서 제약 조건에서든 필요한 쪽을 앞에 두십시오.
  en: >-
    Resources that run on the same node seem to belong together already.
    But only a mandatory order makes one wait for the storage that it needs, and stop before that goes away.
    Put what is needed first, in a group or an order constraint.

shared-initiator-name:
  when: >-
    machines.exists(a, machines.exists(b, a != b && machines[a].initiator.name != ''
    && machines[a].initiator.name == machines[b].initiator.name))
  ko: >-
    노드들이 디스크를 공유하므로 이니시에이터 이름도 하나면 된다고 생각하기 쉽습니다.
    그러나 타깃은 이름으로 이니시에이터를 구별하므로, 한 노드가 로그인하면 다른 노드의 세션이 끊깁니다.
    노드마다 고유한 이름과 ACL을 주십시오.
  en: >-
    The nodes share the disks, so one initiator name for all seems natural.
    But the target tells initiators apart by name, and one node's login ends another's session.
    Give each node its own name and ACL.

target-not-saved:
  review: target-not-saved
  ko: >-
    targetcli에서 바꾼 내용은 곧바로 적용되므로 끝난 것처럼 보입니다.
    그러나 커널에만 있을 뿐이어서, 재부팅하면 마지막으로 저장한 상태로 돌아갑니다.
    마지막 변경 뒤에 설정을 저장하십시오.
  en: >-
    A change in targetcli works at once, so it looks done.
    But it lives only in the kernel, and a reboot restores what was last saved.
    Save the configuration after your last change.

target-not-restored:
  when: machines.exists(n, machines[n].target.saved && !machines[n].units.target.enabled)
  review: target-not-restored
  ko: >-
    타깃 설정을 저장했으면 재부팅해도 괜찮을 것 같습니다.
    그러나 부팅할 때 그 설정을 읽는 것은 `target` 서비스인데, 자동 시작이 꺼져 있습니다.
    이 서비스를 enable하십시오.
  en: >-
    A saved target configuration seems safe from a reboot.
    But only the service `target` loads it at boot, and that service isn't enabled.
    Enable it.

drbd-discards:
  when: >-
    ['node1', 'node2'].exists(n, [machines[n].drbd.options.r0].exists(o, o.exists(name, name.startsWith('after-sb')
    && o[name].matches('^discard-[^z]'))))
  ko: >-
    `after-sb` 정책을 쓰면 스플릿 브레인이 저절로 해결됩니다.
    그러나 확정된 주문까지 포함해 한쪽의 쓰기를 버리는 방식입니다.
    대신 펜싱 정책으로 사본이 갈라지지 않게 하십시오.
  en: >-
    An `after-sb` policy ends a split brain without anyone's help.
    But it does so by throwing one side's writes away, confirmed orders included.
    Keep the copies from diverging instead, with a fencing policy.

drbd-two-primaries:
  when: >-
    ['node1', 'node2'].exists(n, [machines[n].drbd.options.r0].exists(o, 'allow-two-primaries' in o
    && o['allow-two-primaries'] != 'no'))
  ko: >-
    Primary를 둘 허용하면 충돌이 없어질 것 같습니다.
    그러나 데이터가 합쳐지지는 않으며, 두 노드가 이 파일 시스템을 동시에 마운트하면 손상됩니다.
    Primary는 하나만 두고, 뒤처진 사본의 승격을 막으십시오.
  en: >-
    Allowing two Primaries seems to remove the conflict between them.
    But it merges nothing, and two nodes that mount this file system at once corrupt it.
    Keep one Primary, and bar the stale copy from promotion.

drbd-policy-alone:
  when: >-
    ['node1', 'node2'].exists(n, [machines[n].drbd.options.r0].exists(o, 'fencing' in o
    && o.fencing.startsWith('resource-') && !('fence-peer' in o)))
  ko: >-
    `fencing` 정책만 설정하면 보호될 것 같습니다.
    그러나 정책은 핸들러를 호출하라는 뜻일 뿐이어서, 핸들러가 없으면 뒤처진 사본을 막지 못합니다.
    Pacemaker용 핸들러도 지정하십시오.
  en: >-
    A `fencing` policy sounds like the protection itself.
    But it only tells DRBD to call a handler, and without one nothing bars the stale copy.
    Name the handlers for Pacemaker too.

drbd-handlers-alone:
  when: >-
    ['node1', 'node2'].exists(n, [machines[n].drbd.options.r0].exists(o, 'fence-peer' in o && !('fencing' in o
    && o.fencing.startsWith('resource-'))))
  ko: >-
    실제 일은 핸들러가 하므로 핸들러만 지정하면 된다고 생각하기 쉽습니다.
    그러나 DRBD는 `fencing` 정책이 있어야 핸들러를 호출하며, 기본값은 `dont-care`입니다.
    정책도 설정하십시오.
  en: >-
    The handlers do the work, so naming them seems enough.
    But DRBD calls them only under a `fencing` policy, and the default is `dont-care`.
    Set the policy too.

drbd-no-unfence:
  when: >-
    ['node1', 'node2'].exists(n, [machines[n].drbd.options.r0].exists(o, 'fence-peer' in o && !('unfence-peer' in o)
    && !('after-resync-target' in o) && 'fencing' in o && o.fencing.startsWith('resource-')))
  ko: >-
    `fence-peer`가 뒤처진 사본을 막으므로 그것으로 충분해 보입니다.
    그러나 그 제약 조건은 사본이 따라잡은 뒤에도 남아 다음 페일오버를 막습니다.
    제약 조건을 지우는 핸들러도 추가하십시오.
  en: >-
    `fence-peer` bars the stale copy, which seems to be all that is needed.
    But its constraint stays after the copy has caught up, and blocks the next failover.
    Add the handler that removes it.

watchdog-not-trusted:
  when: >-
    machines.node1.units.sbd.active && size(machines.node1.sbd.disks) == 0 && size(resources('stonith')) == 0
    && machines.node1.cluster.dc != '' && same(option('stonith-watchdog-timeout'), '0')
  ko: >-
    sbd가 실행 중이면 고립된 노드가 스스로 리셋하므로 펜싱이 완성된 것 같습니다.
    그러나 다른 노드는 그 사실을 전달받지 못하므로, 얼마나 기다리면 되는지 알려 주지 않으면 계속 기다립니다.
    `stonith-watchdog-timeout`을 설정하십시오.
  en: >-
    With sbd running, a lost node resets itself, so fencing looks complete.
    But the others get no word of that, and wait for ever unless they are told how long a reset takes.
    Set `stonith-watchdog-timeout`.

address-before-export:
  ko: >-
    주소를 먼저 올리면 클라이언트가 더 빨리 돌아올 것 같습니다.
    그러나 클라이언트는 아직 내보내기가 없는 서버에 접속하게 되어, 기다리는 대신 오류를 받습니다.
    주소는 내보내기 뒤에 시작하십시오.
  en: >-
    With the address up first, clients seem to get back sooner.
    But they then reach a server that has no export yet, and get errors instead of waiting.
    Start the address after the export.

gfs2-quorum-ignored:
  when: same(option('no-quorum-policy'), 'ignore')
  ko: >-
    `ignore`도 `freeze`처럼 성공할 수 없는 GFS2 중지를 피하게 해 줍니다.
    그러나 소수 쪽이 리소스를 시작하고 다수 쪽을 펜싱하는 것까지 허용합니다.
    쿼럼을 잃은 노드는 모든 것을 그대로 두어야 합니다.
  en: >-
    Like `freeze`, `ignore` spares GFS2 a stop that can't succeed.
    But it also lets a minority start resources and fence the majority.
    A node without quorum must leave everything as it is.

too-few-journals:
  ko: >-
    파일 시스템을 공유하므로 저널도 함께 쓸 수 있을 것 같습니다.
    그러나 GFS2를 마운트하는 노드마다 저널이 하나씩 필요하고, 남은 저널이 없는 노드는 마운트하지 못합니다.
    노드 수만큼 저널을 두십시오.
  en: >-
    The nodes share one file system, so it seems that they can share its journals.
    But each node that mounts GFS2 needs one of its own, and a node that finds none can't mount.
    Provide one for each node.

no-ticket-constraint:
  ko: >-
    Booth가 티켓을 한 사이트에만 주므로 서비스도 그곳에서만 실행될 것 같습니다.
    그러나 티켓은 제약 조건으로 묶은 리소스에만 적용되고, 두 사이트는 CIB를 공유하지 않습니다.
    두 사이트 모두에 티켓 제약 조건을 추가하십시오.
  en: >-
    Booth gives the ticket to one site, so the service seems limited to that site.
    But a ticket binds only the resources that a constraint ties to it, and the sites share no CIB.
    Add the ticket constraint at both.

sites-swapped:
  when: machines.node3.site.role == 'PRIMARY' && machines.node1.site.role == 'RECOVERY'
  ko: >-
    `set-recovery-site`는 복구 사이트에서 실행하는 명령처럼 보입니다.
    그러나 명령을 입력한 사이트가 Primary가 되고, 지정한 사이트가 Recovery가 됩니다.
    역할은 주 사이트에서 지정하십시오.
  en: >-
    `set-recovery-site` sounds like a command for the recovery site.
    But the site where you type it becomes Primary, and the one that you name becomes Recovery.
    Assign the roles from the primary site.

alert-agent-on-one-node:
  ko: >-
    알림은 클러스터에 한 번만 등록하므로 스크립트도 한 곳에만 있으면 된다고 생각하기 쉽습니다.
    그러나 CIB에는 경로만 있고, 각 노드가 자기 스크립트를 실행합니다.
    모든 노드를 준비하십시오.
  en: >-
    An alert is registered once for the whole cluster, so one copy of its script seems enough.
    But the CIB holds only the path, and each node runs its own copy.
    Prepare every node.

drbd-any-role:
  when: >-
    resources('linbit:drbd').exists(r, r.parents.exists(p, cib('node1', "//rsc_colocation[@with-rsc='" + p + "']")))
    && ['Promoted', 'Master'].all(role, !cib('node1', "//rsc_colocation[@with-rsc-role='" + role + "']"))
  review: storage-not-colocated
  ko: >-
    DRBD 클론과 코로케이션하면 데이터가 있는 노드에서 실행될 것 같습니다.
    그러나 클론은 Secondary에서도 실행되고, 그곳에서는 장치를 마운트할 수 없습니다.
    클론의 `Promoted` 역할과 코로케이션하십시오.
  en: >-
    A colocation with the DRBD clone seems to put a resource where its data is.
    But the clone also runs on a Secondary, where the device can't be mounted.
    Colocate with the clone's `Promoted` role.

drbd-after-start:
  when: >-
    resources('linbit:drbd').exists(r, r.parents.exists(p, cib('node1', "//rsc_order[@first='" + p + "']")))
    && !cib('node1', "//rsc_order[@first-action='promote']") && !cib('node1', "//resource_set[@action='promote']")
  review: storage-not-ordered
  ko: >-
    DRBD가 시작되면 장치를 쓸 수 있을 것 같습니다.
    그러나 DRBD는 Secondary로 시작하며, 승격은 그 뒤의 별도 작업입니다.
    마운트는 클론의 `promote` 뒤에 시작하게 하십시오.
  en: >-
    Once DRBD has started, its device seems ready for use.
    But it starts as a Secondary, and promotion is a separate, later action.
    Order the mount after the clone's `promote`.

disk-not-in-devices-file:
  review: disk-not-in-devices-file
  ko: >-
    공유 디스크는 한 노드에서 LVM에 추가하면 모든 노드가 쓸 수 있을 것 같습니다.
    그러나 각 노드의 LVM은 자기 장치 파일에 있는 디스크만 사용하는데, 이 디스크가 빠진 노드가 있습니다.
    그 노드에서 `lvmdevices --adddev`로 추가하십시오.
  en: >-
    A shared disk that LVM uses on one node seems ready on all of them.
    But each node's LVM uses only the disks in its own devices file, and at least one node's file lacks a disk.
    Add it there with `lvmdevices --adddev`.

mount-only-colocated:
  when: >-
    resources('Filesystem').exists(r, resources('LVM-activate').exists(v,
    r.parameters.device.contains(v.parameters.vgname) && follows(r.id, v.id)
    && !waitsFor(r.id, v.id) && !waitsFor(v.id, r.id)))
    && !cib('node1', "//rsc_order[@kind='Optional' or @kind='Serialize' or @score='0']")
  review: storage-not-ordered
  ko: >-
    마운트를 볼륨 그룹과 같은 노드에 두면 다 된 것 같습니다.
    그러나 코로케이션은 위치만 정하고 순서는 정하지 않으므로, 볼륨 그룹이 활성화되기 전에 마운트를 시도할 수 있습니다.
    필수 순서 제약 조건도 필요합니다.
  en: >-
    Keeping a mount with its volume group seems to cover everything.
    But a colocation says only where, not when, so the mount may be tried before the volume group is active.
    It needs a mandatory order too.

unlabelled-pages:
  when: >-
    machines.exists(m, file(m, '/sys/fs/selinux/enforce').startsWith('1') && label(m, '/var/www/html') == 'unlabeled_t')
  ko: >-
    누구나 읽을 수 있는 페이지라면 Apache도 읽을 수 있을 것 같습니다.
    그러나 새 파일 시스템에는 레이블이 없어 SELinux가 접근을 거부합니다.
    볼륨이 마운트된 노드에서 문서 루트에 `restorecon -R`을 실행하십시오.
  en: >-
    A page that everyone may read seems readable to Apache too.
    But a new file system has no labels, so SELinux denies it access.
    Run `restorecon -R` on the document root, on the node that has mounted the volume.

unlabelled-database:
  when: >-
    machines.exists(m, file(m, '/sys/fs/selinux/enforce').startsWith('1')
    && ['/var/lib/mysql', '/var/lib/pgsql/data'].exists(path, label(m, path) == 'unlabeled_t'))
  ko: >-
    소유자만 맞으면 데이터베이스가 새 볼륨을 쓸 수 있을 것 같습니다.
    그러나 새 파일 시스템에는 레이블이 없어 SELinux가 접근을 거부합니다.
    볼륨이 마운트된 노드에서 데이터 디렉터리에 `restorecon -R`을 실행한 뒤 실패 기록을 지우십시오.
  en: >-
    With the right owner, a database seems able to use a new volume.
    But a new file system has no labels, so SELinux denies it access.
    Run `restorecon -R` on the data directory, on the node that has mounted the volume, and clean up the failures.

monitors-disabled:
  when: cib('node1', "//primitive[@class!='stonith']//op[@name='monitor'][@enabled='false']")
  review: no-monitor
  ko: >-
    monitor를 끄면 실패가 표시되지 않아 좋아 보입니다.
    그러나 클러스터는 monitor로만 장애를 발견하므로 복구도 하지 못합니다.
    monitor를 다시 켜십시오.
  en: >-
    With its monitor disabled, a resource never shows a failure.
    But then the cluster can't find one either, and recovers nothing.
    Enable the monitor.

cloned-filesystem:
  when: >-
    cib('node1', "//clone//primitive[@type='Filesystem']//nvpair[@name='fstype'][@value='xfs' or @value='ext4']")
  ko: >-
    클론으로 만들면 어느 노드든 넘겨받을 수 있을 것 같습니다.
    그러나 클론은 모든 노드에서 동시에 실행되고, 이 파일 시스템은 한 노드만 마운트할 수 있습니다.
    일반 그룹도 페일오버합니다.
  en: >-
    A clone seems to let any node take over.
    But it runs on all nodes at once, and only one may mount this file system.
    A plain group fails over too.

one-system-id:
  when: lvm('node1').systemId != '' && lvm('node1').systemId in [lvm('node2').systemId, lvm('node3').systemId]
  ko: >-
    볼륨을 공유하므로 시스템 ID도 같아야 할 것 같습니다.
    그러나 ID가 같은 노드는 모두 소유자여서 동시에 활성화할 수 있습니다.
    노드마다 다른 ID를 주십시오.
  en: >-
    Nodes that share a volume seem to need one system ID.
    But then each of them is its owner, and may activate it.
    Give each node its own.

system-id-too-late:
  ko: >-
    `lvm.conf`에 시스템 ID를 설정하면 모든 볼륨 그룹이 보호될 것 같습니다.
    그러나 소유자는 볼륨 그룹을 만들 때 정해지는데, 이 그룹에는 소유자가 없습니다.
    `vgchange`로 지정하십시오.
  en: >-
    Setting the system ID in `lvm.conf` seems to protect every volume group.
    But a group gets its owner when it is created, and this one has none.
    Give it one with `vgchange`.

finite-colocation:
  ko: >-
    코로케이션 점수가 크면 충분할 것 같습니다.
    그러나 유한한 점수는 선호일 뿐이어서 다른 점수에 밀릴 수 있습니다.
    규칙이 되는 것은 `INFINITY`와 `-INFINITY`뿐입니다.
  en: >-
    A large colocation score seems enough.
    But a finite score is only a preference, which other scores can outweigh.
    Only `INFINITY` or `-INFINITY` makes it a rule.

order-without-colocation:
  ko: >-
    차례로 시작하는 리소스는 같은 노드에서 실행될 것 같습니다.
    그러나 순서 제약 조건은 시점만 정하고 위치는 정하지 않습니다.
    코로케이션도 추가하십시오.
  en: >-
    Resources that start in order seem to belong on one node.
    But an order says only when, not where.
    Add a colocation too.

optional-order:
  ko: >-
    `Optional`도 순서를 정해 주는 것 같습니다.
    그러나 두 리소스가 마침 함께 시작할 때만 적용됩니다.
    필요한 리소스를 기다리게 하려면 필수 순서를 쓰십시오.
  en: >-
    An `Optional` order looks like any other.
    But it counts only when both resources happen to start together.
    Make it mandatory.

firewall-stopped:
  when: >-
    machines.exists(n, machines[n].running && !machines[n].booting && machines[n].units.firewalld.enabled
    && !machines[n].units.firewalld.active)
  command: stop firewalld
  ko: >-
    firewalld를 중지하면 곧바로 모든 연결이 허용됩니다.
    그러나 다음 부팅 때 규칙과 함께 돌아옵니다.
    방화벽은 켜 두고, 서비스를 영구히 허용하십시오.
  en: >-
    Stopping firewalld lets everything through at once.
    But it returns with its rules at the next boot.
    Keep it running, and admit the service permanently.

started-not-enabled:
  ko: >-
    지금 실행 중인 서비스는 완성된 것처럼 보입니다.
    그러나 시작한다고 부팅할 때도 시작되는 것은 아닙니다.
    enable도 하십시오.
  en: >-
    A service that runs now looks finished.
    But starting it doesn't make it start at boot.
    Enable it too.

open-target:
  when: >-
    machines.exists(n, file(n, '/etc/target/saveconfig.json').contains('"generate_node_acls": 1'))
  ko: >-
    모든 이니시에이터를 허용하면 로그인 거부가 사라집니다.
    그러나 포털에 닿는 어떤 머신이든 클러스터의 디스크에 접근할 수 있습니다.
    노드마다 ACL로 허용하십시오.
  en: >-
    Admitting every initiator makes a refused login go away.
    But any machine that reaches the portal can then get at the cluster's disks.
    Admit each node by an ACL of its own.

ramdisk:
  review: volatile-storage
  command: ramdisk create
  ko: >-
    램디스크는 다른 백스토어처럼 작동하고 파일도 필요 없습니다.
    그러나 데이터가 메모리에만 있어 서버를 재부팅하면 사라집니다.
    데이터는 파일이나 디스크에 두십시오.
  en: >-
    A ramdisk works like any other backstore, and needs no file.
    But its data is only in memory, and is gone when the server reboots.
    Keep the data in a file or on a disk.

ticket-frozen:
  ko: >-
    `loss-policy=freeze`는 티켓을 잃어도 서비스를 안전하게 유지하는 방법처럼 보입니다.
    그러나 티켓을 얻은 사이트도 서비스를 시작하므로 두 곳에서 실행됩니다.
    티켓을 잃은 사이트는 서비스를 중지해야 합니다.
  en: >-
    `loss-policy=freeze` looks like a safe way to keep the service up when the ticket is lost.
    But that site then goes on running it, while the site that gets the ticket starts it too.
    A site that loses the ticket must stop the service.
