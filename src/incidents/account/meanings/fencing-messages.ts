/** Fence agents, SBD and the storage that depends on them. */

export const fencingMeanings = [
  {
    pattern: /Unable to obtain correct plug status/,
    en: 'The fence agent got no state for the machine that it asked about. Compare the output of its "list" action with plug or pcmk_host_map, and check the address and login.',
    ko: '펜스 에이전트가 대상 머신의 상태를 얻지 못했습니다. "list" 작업의 결과를 plug나 pcmk_host_map과 비교하고, 주소와 로그인 정보를 확인하십시오.',
  },
  {
    pattern: /Unable to connect\/login to fencing device/,
    en: 'The fence agent could not reach its device or log in. Run it by hand with "-o status -v" to check the address, credentials and TLS.',
    ko: '펜스 에이전트가 장치에 접속하거나 로그인하지 못했습니다. "-o status -v"로 직접 실행해 주소, 인증 정보, TLS를 확인하십시오.',
  },
  {
    pattern: /Timed out waiting to power ON/,
    en: 'The device did not report the power as on in time. In a reboot the power was already cut, so the fencing counts as done, but the node may still be off. Check its power, and power_timeout.',
    ko: '장치가 전원이 켜졌다고 제때 보고하지 않았습니다. 재부팅이라면 전원은 이미 끊었으므로 펜싱은 성공으로 처리되지만, 노드는 아직 꺼져 있을 수 있습니다. 노드의 전원과 power_timeout을 확인하십시오.',
  },
  {
    pattern: /Timed out waiting to power OFF/,
    en: 'The device did not report the new power state in time. Check power_timeout, and that it cuts the power instead of asking for a shutdown.',
    ko: '장치가 바뀐 전원 상태를 제때 보고하지 않았습니다. power_timeout과, 장치가 종료 요청 대신 전원을 끊는지 확인하십시오.',
  },
  {
    pattern: /Couldn't find anyone to fence/,
    en: 'The fencer has no device left to try. If one was tried and failed, the error of its agent is the cause. If none was, check "stonith_admin --list NODE", pcmk_host_list and pcmk_host_map.',
    ko: '펜싱 데몬이 더 시도할 장치가 없습니다. 시도했다가 실패한 장치가 있으면 그 에이전트의 오류가 원인입니다. 없으면 "stonith_admin --list NODE", pcmk_host_list, pcmk_host_map을 확인하십시오.',
  },
  {
    pattern: /(?:Operation '?|terminated \()(?:reboot|off)\b.*: No such device/,
    en: 'The fencer found no usable device for the target. Check "stonith_admin --list NODE", pcmk_host_list and pcmk_host_map.',
    ko: '펜싱 데몬이 대상에 쓸 수 있는 장치를 찾지 못했습니다. "stonith_admin --list NODE", pcmk_host_list, pcmk_host_map을 확인하십시오.',
  },
  {
    pattern:
      /Unable to read header from|No longer found a valid header|Servant \/\S+ is outdated|Majority of devices lost/,
    en: 'SBD got no valid answer from a disk in time. Without most of its disks, a node resets itself unless Pacemaker reports it healthy and quorate. With two_node, it must also still see its peer. Try "sbd -d DEVICE dump".',
    ko: 'SBD가 디스크에서 유효한 응답을 제때 받지 못했습니다. 디스크 과반수를 잃은 노드는 Pacemaker가 정상 상태와 쿼럼을 확인해 주지 않으면 스스로 재시작합니다. two_node에서는 상대 노드를 잃어도 재시작합니다. "sbd -d DEVICE dump"로 확인하십시오.',
  },
  {
    pattern: /Cannot open watchdog device/,
    en: 'The watchdog is missing or in use by another program. "sbd query-watchdog" lists the devices.',
    ko: '워치독이 없거나 다른 프로그램이 쓰고 있습니다. "sbd query-watchdog"으로 장치를 확인하십시오.',
  },
  {
    pattern: /think about enabling SBD_SYNC/,
    en: 'This is advice, not a failure. SBD_SYNC_RESOURCE_STARTUP makes Pacemaker wait for SBD before it starts resources.',
    ko: '장애가 아니라 권고입니다. SBD_SYNC_RESOURCE_STARTUP을 켜면 Pacemaker가 SBD를 기다린 뒤 리소스를 시작합니다.',
  },
  {
    pattern: / wait for (?:fencing|quorum)$/,
    en: 'DLM grants no new locks until there is quorum and lost nodes are fenced, so whatever needs one on GFS2 or shared LVM waits. Check that fencing works.',
    ko: 'DLM은 쿼럼이 있고 이탈한 노드가 펜싱될 때까지 새 잠금을 내주지 않으므로, GFS2와 공유 LVM에서 새 잠금이 필요한 작업은 기다립니다. 펜싱이 되는지 확인하십시오.',
  },
  {
    pattern: /stateful merge/,
    en: 'Nodes met again after a split without having been fenced, and DLM cannot merge their locks. One side has to be rebooted.',
    ko: '분리되었던 노드들이 펜싱 없이 다시 만났고, DLM은 잠금을 합칠 수 없습니다. 한쪽을 재부팅해야 합니다.',
  },
  {
    pattern: /lock start in progress/,
    en: 'The shared volume group’s lockspace was still starting, so it could not be used yet. Check the order of the resources that use it.',
    ko: '공유 볼륨 그룹의 록스페이스가 시작 중이어서 아직 쓸 수 없었습니다. 이를 쓰는 리소스들의 순서를 확인하십시오.',
  },
  {
    pattern: /Split-Brain detected(?: but unresolved|, dropping)/,
    en: 'The DRBD copies diverged while apart. Back up both, choose whose changes to give up, and reconnect that side as a secondary with --discard-my-data.',
    ko: '연결이 끊긴 동안 DRBD 사본이 서로 달라졌습니다. 양쪽을 백업하고, 변경을 버릴 쪽을 secondary로 바꿔 --discard-my-data로 연결하십시오.',
  },
  {
    pattern: /Unrelated data, aborting/,
    en: 'The DRBD copies have no history in common, as when both were forced to be primary after create-md. Check that the disks are the right ones. Then back up both, and create the metadata again on the side whose data you give up.',
    ko: 'DRBD 사본 사이에 공통된 이력이 없습니다. create-md 후 양쪽을 강제로 primary로 만들면 이렇게 됩니다. 디스크가 맞는지 확인하고 양쪽을 백업한 뒤, 데이터를 버릴 쪽의 메타데이터를 다시 만드십시오.',
  },
  {
    pattern:
      /Different (?:verify|csums)-alg settings|incompatible (?:protocol|after-sb-\dpri|allow-two-primaries|data-integrity-alg) settings/,
    en: 'The DRBD peers refused each other, because the setting that this line names differs between them. Compare "drbdadm dump" on both, make it equal, and run "drbdadm adjust".',
    ko: '이 줄에 나온 설정이 서로 달라 DRBD가 연결을 거부했습니다. 양쪽의 "drbdadm dump"를 비교해 설정을 맞추고 "drbdadm adjust"를 실행하십시오.',
  },
  {
    pattern: /Refusing to be Primary while peer is not outdated/,
    en: 'The fencing policy of DRBD forbids a promotion until the lost peer is known to be outdated. Check that the fence-peer handler is set, and how it exited.',
    ko: 'DRBD의 펜싱 정책은 연결이 끊긴 상대가 Outdated로 확인될 때까지 승격을 거부합니다. fence-peer 핸들러의 설정과 종료 코드를 확인하십시오.',
  },
  {
    pattern: /Need access to UpToDate data|Refusing to be Primary/,
    en: 'DRBD refused the change because it could not be sure of having current data. Check the disk and connection states with "drbdadm status".',
    ko: '최신 데이터가 있는지 확신할 수 없어 DRBD가 변경을 거부했습니다. "drbdadm status"로 디스크와 연결 상태를 확인하십시오.',
  },
  {
    pattern: /Multiple primaries not allowed/,
    en: 'DRBD refused a promotion while its peer was primary. The peer has to be demoted first.',
    ko: '상대가 primary여서 DRBD가 승격을 거부했습니다. 상대를 먼저 강등해야 합니다.',
  },
  {
    pattern: /Device is held open by someone/,
    en: 'DRBD could not give up its device, which was still in use. Whatever is mounted or activated on it has to stop first.',
    ko: '장치가 사용 중이어서 DRBD가 해제하지 못했습니다. 그 위에 마운트하거나 활성화한 것을 먼저 중지해야 합니다.',
  },
  {
    pattern: /quorum\( yes -> no \)/,
    en: 'The DRBD device lost quorum, because it reached too few of its peers. Until quorum returns, its I/O fails or waits, as on-no-quorum says, and it can’t be promoted.',
    ko: '연결된 상대 노드가 부족해 DRBD 장치가 쿼럼을 잃었습니다. 쿼럼을 되찾을 때까지 on-no-quorum 설정에 따라 I/O가 실패하거나 대기하고, 승격할 수도 없습니다.',
  },
  {
    pattern: /\bsusp\( 0 -> 1 \)|\bsusp-io\( no -> /,
    en: 'DRBD suspended its I/O, so whatever used the device had to wait. "drbdsetup status --verbose" shows whether it still waits, and for what: fencing, quorum or current data.',
    ko: 'DRBD가 I/O를 일시 중단해 장치를 쓰는 프로그램이 대기했습니다. 지금도 대기 중인지와 그 이유(펜싱, 쿼럼, 최신 데이터)는 "drbdsetup status --verbose"로 확인하십시오.',
  },
  {
    pattern: /\bdisk\( \w+ -> Failed \)/,
    // DRBD 8 passes through this state in every orderly detach too.
    en: 'DRBD gave up its local disk, after an I/O error or on request. Without it, the data is available only through a peer. Check the kernel’s lines before this one.',
    ko: 'I/O 오류나 요청에 따라 DRBD가 로컬 디스크를 분리했습니다. 디스크가 없으면 상대 노드를 통해서만 데이터에 접근할 수 있습니다. 바로 앞의 커널 로그를 확인하십시오.',
  },
  {
    pattern: /PingAck did not arrive in time|conn\( \w+ -> (?:NetworkFailure|BrokenPipe|Timeout) /,
    unlessAfter: /Split-Brain detected|Unrelated data|(?:Different|incompatible) \S+ settings/,
    en: 'DRBD’s connection to its peer broke. Check the peer and the replication network.',
    ko: 'DRBD와 상대 노드의 연결이 끊겼습니다. 상대 노드와 복제 네트워크를 확인하십시오.',
  },
];
