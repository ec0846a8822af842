import type { Catalog } from '../../text/translated';
import type { Symptom } from '../logs/symptoms';

/** Each takes the node that logged the line, and then the names in it. */
export const symptomMessages: Catalog<Record<Symptom, (node: string, first: string, second: string) => string>> = {
  en: {
    noQuorum: (node) => `${node} was in a partition without quorum.`,
    noFenceDevice: () =>
      `The cluster could start no resource, since fencing was enabled and there was no fence device.`,
    configurationErrors: () => 'The scheduler reported errors in the configuration. "crm_verify -LV" lists them.',
    fatalFailure: (_, resource) => `${resource} was barred from all nodes, since its agent reported a fatal error.`,
    hardFailure: (_, resource, node) => `${resource} was barred from ${node} by an error that a retry cannot fix.`,
    toBeFenced: (_, target) => `The scheduler decided to fence ${target}. These files show neither why nor the result.`,
    fenceAsked: (_, target) =>
      `Fencing of ${target} was requested through its "terminate" attribute, as "crm node fence" does.`,
    gaveUp: (node, target) => `${node} gave up fencing ${target} after too many failures.`,
    survivedFencing: (node, by) =>
      `${node} was running when it heard that ${by} had fenced it. Either the device did not reset it, or it was back before the result.`,
    unfencingFailed: (_, target) => `Unfencing ${target} failed.`,
    remoteLost: (node, remote) => `${node} lost its connection to the remote node ${remote}.`,
    fatalExit: (node, daemon) => `Pacemaker on ${node} began to shut down after a fatal failure of ${daemon}.`,
    highLoad: (node) => `Pacemaker reported a high CPU load on ${node}.`,
    staleFencing: (node, target) =>
      `${node} reported an earlier request to fence ${target} as presumed failed, since the fencer that began it had restarted.`,
    noDeviceFor: (_, target) => `No node was left with a device that could fence ${target}.`,
    corosyncLost: (node) => `Pacemaker on ${node} lost its connection to corosync.`,
    retransmits: (node) => `Corosync on ${node} reported retransmissions, as when packets are lost or a node is slow.`,
    noMembership: (node) => `Corosync on ${node} could not form a membership. Check the firewall and the network.`,
    badPackets: (node) => `Corosync on ${node} rejected packets, as when the nodes’ keys or ciphers differ.`,
    fencerLost: (node) => `The controller on ${node} lost its connection to the fencer.`,
    controllerError: (node) => `The controller on ${node} exited after an internal error.`,
    failureNoted: (node, resource) => `${node} had a failure of ${resource} on record, which may be an old one.`,
    corosyncExit: (node, status) => `Corosync on ${node} exited with the error status ${status}.`,
    silentClient: (node, client, ms) =>
      `The quorum server ${node} disconnected ${client} after ${ms} ms without a message.`,
    dlmWaits: (node, name) => `The DLM lockspace ${name} on ${node} was waiting for fencing.`,
    startFailed: (node, name) => `systemd could not start ${name} on ${node}.`,
    slowSbd: (node) => `SBD on ${node} reported that its checks were late.`,
    sbdReset: (node) => `SBD was about to reset or power off ${node}.`,
    sbdMessage: (node, sender) =>
      `${node} was fenced through its SBD disk: ${sender || 'another node or an administrator'} had written the request into its slot.`,
    unitKilled: (node, unit, signal) => `The main process of ${unit}.service on ${node} was killed by SIG${signal}.`,
    outOfMemory: (node, process) => `The kernel on ${node} killed ${process} for lack of memory.`,
    hungTask: (node, process) => `${process} hung in the kernel on ${node}, as when storage does not answer.`,
    lockup: (node) => `The kernel on ${node} reported a stuck CPU (soft lockup).`,
    ioError: (node, device) => `${node} had I/O errors on ${device}.`,
    interfaceDown: (node, name) => `The interface ${name} of ${node} lost its link.`,
    splitBrain: (node) =>
      `DRBD on ${node} found a split brain and disconnected. It stays so until one side gives up its changes with \`drbdadm connect --discard-my-data\`, and the other connects.`,
  },
  ko: {
    noQuorum: (node) => `${node} 노드가 속한 파티션에 쿼럼이 없었습니다.`,
    noFenceDevice: () => `펜싱이 켜져 있는데 펜스 장치가 없어서 클러스터가 리소스를 시작할 수 없었습니다.`,
    configurationErrors: () => '스케줄러가 구성 오류를 보고했습니다. "crm_verify -LV"로 확인할 수 있습니다.',
    fatalFailure: (_, resource) =>
      `에이전트가 치명적 오류를 보고해서 ${resource} 리소스의 실행이 모든 노드에서 금지되었습니다.`,
    hardFailure: (_, resource, node) =>
      `재시도로 해결되지 않는 오류 때문에 ${node}에서 ${resource} 리소스의 실행이 금지되었습니다.`,
    toBeFenced: (_, target) => `스케줄러가 ${target} 노드를 펜싱하기로 했습니다. 이유와 결과는 이 파일에 없습니다.`,
    fenceAsked: (_, target) =>
      `"terminate" 속성으로 ${target} 노드의 펜싱이 요청되었습니다. "crm node fence"가 쓰는 방식입니다.`,
    gaveUp: (node, target) => `실패가 너무 많아 ${node} 노드가 ${target} 노드의 펜싱을 포기했습니다.`,
    survivedFencing: (node, by) =>
      `${node} 노드가 실행 중에 ${by} 노드에 의해 펜싱되었다는 통보를 받았습니다. 장치가 노드를 재시작하지 않았거나, 결과가 나오기 전에 노드가 돌아온 것입니다.`,
    unfencingFailed: (_, target) => `${target} 노드의 언펜싱이 실패했습니다.`,
    remoteLost: (node, remote) => `${node}에서 원격 노드 ${remote}에 대한 연결이 끊겼습니다.`,
    fatalExit: (node, daemon) => `${daemon}의 치명적 오류로 ${node}의 Pacemaker가 종료를 시작했습니다.`,
    highLoad: (node) => `Pacemaker가 ${node}의 CPU 부하가 높다고 보고했습니다.`,
    staleFencing: (node, target) =>
      `펜싱을 시작한 데몬이 재시작되어, ${node} 노드가 ${target} 노드에 대한 이전 펜싱 요청을 실패로 간주했습니다.`,
    noDeviceFor: (_, target) => `${target} 노드를 펜싱할 수 있는 장치를 가진 노드가 남아 있지 않았습니다.`,
    corosyncLost: (node) => `${node}에서 Pacemaker와 corosync의 연결이 끊겼습니다.`,
    retransmits: (node) =>
      `${node}의 corosync가 재전송을 보고했습니다. 패킷이 유실되거나 노드가 느릴 때 생기는 일입니다.`,
    noMembership: (node) => `${node}의 corosync가 멤버십을 구성하지 못했습니다. 방화벽과 네트워크를 확인하십시오.`,
    badPackets: (node) =>
      `${node}의 corosync가 패킷을 거부했습니다. 노드의 키나 암호화 설정이 서로 다를 때 생기는 일입니다.`,
    fencerLost: (node) => `${node}에서 컨트롤러와 펜싱 데몬의 연결이 끊겼습니다.`,
    controllerError: (node) => `${node}의 컨트롤러가 내부 오류로 종료했습니다.`,
    failureNoted: (node, resource) => `${node}에 ${resource} 리소스의 실패 기록이 있었습니다. 오래된 것일 수 있습니다.`,
    corosyncExit: (node, status) => `${node}의 corosync가 오류 상태(${status})로 종료했습니다.`,
    silentClient: (node, client, ms) =>
      `${ms}ms 동안 메시지가 없어서 쿼럼 서버(${node})가 ${client} 클라이언트의 연결을 끊었습니다.`,
    dlmWaits: (node, name) => `${node}의 DLM 록스페이스(${name})가 펜싱을 기다리고 있었습니다.`,
    startFailed: (node, name) => `${node}에서 systemd가 ${name} 서비스를 시작하지 못했습니다.`,
    slowSbd: (node) => `${node}의 SBD가 점검이 늦어졌다고 보고했습니다.`,
    sbdReset: (node) => `SBD가 ${node} 노드를 재시작하거나 끄려고 했습니다.`,
    sbdMessage: (node, sender) =>
      `${node} 노드가 SBD 디스크를 통해 펜싱되었습니다. ${sender ? `${sender} 노드` : '다른 노드나 관리자'}가 그 노드의 슬롯에 요청을 기록했습니다.`,
    unitKilled: (node, unit, signal) =>
      `${node}에서 ${unit}.service의 주 프로세스가 SIG${signal} 시그널로 종료되었습니다.`,
    outOfMemory: (node, process) => `메모리가 부족해서 ${node}의 커널이 ${process} 프로세스를 종료했습니다.`,
    hungTask: (node, process) =>
      `${node}에서 ${process} 프로세스가 커널 안에서 멈췄습니다. 스토리지가 응답하지 않을 때 생기는 일입니다.`,
    lockup: (node) => `${node}의 커널이 CPU 멈춤(soft lockup)을 보고했습니다.`,
    ioError: (node, device) => `${node}의 ${device} 장치에서 I/O 오류가 났습니다.`,
    interfaceDown: (node, name) => `${node}의 ${name} 인터페이스 링크가 끊겼습니다.`,
    splitBrain: (node) =>
      `${node}의 DRBD가 스플릿 브레인을 발견하고 연결을 끊었습니다. 한쪽이 \`drbdadm connect --discard-my-data\`로 자기 변경을 버리고 다른 쪽도 다시 연결할 때까지 끊긴 채로 남습니다.`,
  },
};
