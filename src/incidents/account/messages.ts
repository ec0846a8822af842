import type { Catalog } from '../../text/translated';

/** The words of the summary. Those of single events are in story/messages.ts. */

const en = {
  topic: {
    views: 'The statuses disagree',
    down: 'What was down',
    cause: 'First cause, inferred from the order of events, and what followed',
    response: 'What the cluster did',
    durations: 'Where the time went',
    untimed: 'Lines without times, in the order given',
    lines: 'What other lines say',
    signs: 'Other signs of trouble',
    gravest: 'Reported trouble, gravest first',
    meaning: 'What it means, and what to check',
    unusual: 'Lines not known to be routine',
    next: 'What to fetch next',
    unrecognised: 'Lines not understood',
    others: 'Also in these files',
    recorded: 'Recorded failures and fencing',
    'near-misses': 'Near misses',
    end: 'State at the end',
    wrong: 'Still wrong',
    drbd: 'What DRBD shows',
    inventory: 'What the configuration has',
    review: 'Configuration review',
  },
  opening: 'What the lines show',
  episode: (number: number, of: number, time: string) => `Incident ${number} of ${of}, at ${time}`,
  subject: (names: string, many: boolean, isRole: boolean) => ({
    was: isRole ? `${names} had no promoted instance` : `${names} ${many ? 'were' : 'was'} down`,
    mayHave: isRole ? `${names} may have had no promoted instance` : `${names} may have been down`,
  }),
  about: (time: string) => `for about ${time}`,
  range: (least: string, most: string) => `for ${/^\d+ s$/.test(most) ? least.replace(' s', '') : least} to ${most}`,
  atLeast: (time: string) => `for at least ${time}`,
  atMost: (time: string) => `for up to ${time}`,
  moment: (earliest: string, latest: string) => {
    if (!earliest) return `${latest} or earlier`;
    return earliest === latest ? earliest : `between ${earliest} and ${latest}`;
  },
  outage: (subject: string, duration: string, from: string, to: string) =>
    `${subject} ${duration}, from ${from} until ${to}.`,
  ongoing: (subject: string, from: string, end: string, duration: string) =>
    `${subject} from ${from} until the files end at ${end}${duration && `, ${duration}`}.`,
  unfinished: (subject: string, from: string, until: string, duration: string) =>
    `${subject} from ${from} until ${until} or later${duration && `, ${duration}`}. What came after that isn’t known.`,
  possible: (subject: string, duration: string, from: string, to: string) =>
    `${[subject, duration, from && `from ${from}`].filter(Boolean).join(' ')}${to ? `, and served again by ${to}` : ''}.`,
  notBack: 'These files don’t show it back.',
  ifSilent: (node: string) => `The longer time holds if ${node} served nothing once it had stopped answering.`,
  ifKilled: (unit: string) => `The longer time holds if the service ended when the process of ${unit} was killed.`,
  fromStop: 'The longer time counts from when it was told to stop.',
  untilMonitor: 'It failed at some time before the monitor noticed.',
  noticed: {
    node: (time: string) => `Its node was known to be gone by ${time}.`,
    failure: (time: string) => `Its failure was reported at ${time}.`,
    other: (time: string) => `The first sign of that is at ${time}.`,
  },
  part: {
    noticing: (node: string, time: string) => `Noticing the loss of ${node} took ${time}.`,
    fencing: (node: string, time: string) => `Fencing ${node} took ${time}.`,
    delay: (node: string, time: string) => `The fencing of ${node} had a configured delay of ${time}.`,
    operation: (task: string, name: string, node: string, time: string) =>
      `The ${task} of ${name} on ${node} took ${time}.`,
  },
  coverage: {
    spans: (nodes: string, daemons: string) => `The logs cover ${nodes}, with lines from ${daemons}.`,
    unnamed: 'an unnamed program',
    onlyWarnings: 'They have only warnings and errors, so they would not show a recovery.',
    partial: (nodes: string) => `The lines of ${nodes} are few or filtered, so more may have happened there.`,
    noScheduler: 'They have no decisions, which only the DC logs.',
    noCorosync: 'They have nothing from corosync.',
    year: 'Replace YYYY with the year.',
    fetch: (command: string, nodes: string) =>
      `For more, run "${command}" on every node${nodes && `, including ${nodes}`}.`,
  },
  lastSeen: {
    runs: (names: string, many: boolean, nodes: string) =>
      `${names} ${many ? 'were' : 'was'} last seen running on ${nodes}.`,
    promoted: (names: string, many: boolean, nodes: string) =>
      `${names} ${many ? 'were' : 'was'} last seen promoted on ${nodes}.`,
  },
  earlierFailure: (failure: string, date: string) =>
    `${failure} The scheduler lists this failure${date ? `, dated ${date}` : ' without a date, so it may be an old one'}.`,
  agentSaid: (name: string, node: string, text: string) => `The agent of ${name} on ${node} reported: "${text}"`,
  fenceAgentSaid: (node: string, text: string) => `A fence agent on ${node} reported: "${text}"`,
  unreachable: (node: string, peer: string) => `Corosync on ${node} had no active link to ${peer}.`,
  token: (node: string, isLost: boolean) =>
    `Corosync on ${node} ${isLost ? 'lost the token' : 'had to wait for the token'}.`,
  noMembership: 'These files show no new membership after that.',
  members: (node: string, members: string) => `Corosync on ${node} listed these members: ${members}.`,
  membersLeft: (node: string, members: string) => `Corosync on ${node} reported that ${members} had left.`,
  maybeListed: (node: string) => `It isn’t known whether ${node} is in corosync’s last member list.`,
  unknownWhy: 'It isn’t known why.',
  unreadCause:
    'No first cause is named: an earlier line looks important, but Quorate could not link it to these events.',
  unreadFate: (name: string) =>
    `It isn’t known what became of ${name}: Quorate could not interpret a later line about it.`,
  unrecognised: (count: number) =>
    `${count === 1 ? 'One line looks' : `${count} lines look`} important, but Quorate could not interpret ${count === 1 ? 'it' : 'them'}.`,
  unknownOutage: 'These files are not enough to tell whether a resource was down.',
  unknownResponse: 'These files are not enough to tell what the cluster did about it.',
  unknownEnd: 'These files are not enough to tell whether a problem remains.',
  earlierLoss: (node: string) => `The cluster had lost contact with ${node}. These files don’t show when or why.`,
  noOutage: 'These files show no resource down.',
  unknownCause: 'These files don’t show what began it.',
  noResponse: 'These files show no fencing and no completed action.',
  more: (count: number) => `And ${count} more, in the list of events.`,
  times: (count: number) => `(${count} times)`,
  calm: 'These files show no outage, failure, fencing or loss of quorum.',
  noStatus: 'Without a status, these files cannot show whether anything failed.',
  onlyConf: (nodes: string, token: string) =>
    `corosync.conf lists ${nodes || 'no nodes'}${token && `, with a token timeout of ${token}`}. It cannot show what happened.`,
  seenBy: (dc: string) => `This is the view of ${dc}, whose partition has no quorum.`,
  runs: (names: string, many: boolean, nodes: string) => `${names} ${many ? 'are' : 'is'} running on ${nodes}.`,
  promoted: (names: string, many: boolean, nodes: string) => `${names} ${many ? 'are' : 'is'} promoted on ${nodes}.`,
  online: (nodes: string, many: boolean) => `${nodes} ${many ? 'are' : 'is'} online.`,
  noState: 'These logs don’t show what runs where at their end.',
  fromLogs: 'This is what the logs last show. It may be incomplete.',
  node: {
    unclean: (node: string) => `${node} is unclean: its state is unknown until it is fenced.`,
    pending: (node: string) => `${node} is pending: it is a member of corosync, but its Pacemaker has not joined.`,
    offline: (node: string) => `${node} is offline.`,
    'standby-on-fail': (node: string) => `${node} is in standby until its failures are cleared (on-fail=standby).`,
    gone: (node: string) => `These files don’t show ${node} back in the cluster.`,
  },
  lacksQuorum: (nodes: string) => `These files don’t show ${nodes} with quorum again.`,
  noQuorum: 'The partition has no quorum.',
  maintenance: 'The cluster is in maintenance mode.',
  unmanaged: (names: string) => `The cluster does not manage ${names}.`,
  blocked: (names: string) => `The cluster has blocked ${names}, and waits for an administrator.`,
  stopped: (names: string, many: boolean) => `${names} ${many ? 'are' : 'is'} not running.`,
  stoppedHere: (names: string, many: boolean) => `${names} ${many ? 'are' : 'is'} not running in this partition.`,
  notPromoted: (names: string) => `${names} has no promoted instance.`,
  failed: (names: string, nodes: string) => `${names} has failed on ${nodes}, and has not been recovered.`,
  recordedFailure: (name: string, nodes: string) =>
    `A failure of ${name} on ${nodes} is still recorded. Once its cause is gone, "pcs resource cleanup ${name}" clears it.`,
  brokenDevice: (device: string, node: string) =>
    `The fence device ${device} failed to fence ${node}, and these files don’t show it working since.`,
  notConfirmed: (node: string) => `These files don’t show that the cluster confirmed the fencing of ${node}.`,
  notFenced: (node: string) => `These files don’t show that ${node} was fenced.`,
  unknown: (names: string, many: boolean, isRole: boolean) =>
    `It isn’t known whether ${names} ${isRole ? `${many ? 'have' : 'has'} a promoted instance` : `${many ? 'are' : 'is'} running`}.`,
  unseen: (nodes: string) => `This partition cannot see ${nodes}, so it isn’t known what runs there.`,
  notRecovered: (failure: string) => `${failure} These files don’t show it recovered.`,
  notStopped: (failure: string) =>
    `${failure} These files show neither a later stop nor a fencing, and without one the cluster normally blocks the resource.`,
  forcedAway: (name: string, nodes: string) => `${name} may not run on ${nodes} until its failures are cleared.`,
  linkDown: (link: string, node: string, peer: string) =>
    `These files don’t show corosync’s link ${link} ${peer ? `from ${node} to ${peer}` : `on ${node}`} up again.`,
  noQuorumDevice: (nodes: string) =>
    `${nodes} could not reach the quorum device, and it isn’t known whether that has ended; "pcs quorum device status" shows it.`,
  nothingWrong: 'Quorate recognised no remaining problem in these files. That doesn’t show that there is none.',
  nothingBeyondReview: 'See the configuration review below. Quorate recognised no other problem, but there may be one.',
  unknownBeyondReview:
    'See the configuration review below. These files are not enough to tell whether another problem remains.',
  splitBrain: {
    started: (name: string, node: string, time: string, lost: string) =>
      `${name} started on ${node} at ${time}, while ${lost} was out of contact.`,
    proven: (duration: string, time: string) =>
      `This was a split brain: it ran on both nodes ${duration} before the cluster noticed at ${time}.`,
    possible: 'This may have been a split brain, but these files don’t show whether it kept running on both nodes.',
    promoted: (name: string, node: string, time: string, lost: string) =>
      `${name} was promoted on ${node} at ${time}, while ${lost} was out of contact.`,
    possiblyPromoted:
      'This may have been a split brain, but these files don’t show whether it stayed promoted on both nodes.',
    unnoticed: (duration: string, isPromotion: boolean) =>
      `This was a split brain: it ${isPromotion ? 'was promoted' : 'ran'} on both nodes${duration && ` ${duration}`}.`,
    unlessCloned: (duration: string, _isPromotion: boolean) =>
      `It ran on both nodes${duration && ` ${duration}`}. That was a split brain, unless it is part of a clone or a bundle, which these files don’t rule out.`,
    ongoing: (names: string, nodes: string) =>
      `Last seen active on both ${nodes}: ${names}. The split brain may still be going on.`,
    unfenced: (node: string) =>
      `The cluster took over from ${node}, and these files show no successful fencing then or since. Check stonith-enabled and the fence devices.`,
    refuted: (node: string) =>
      `The cluster took over from ${node} because an administrator declared it down while it was running. Switch a node off before \`pcs stonith confirm\` or \`pcs quorum unblock\`.`,
  },
  evidence: 'Evidence',
  notes: 'Notes',
  title: (cluster: string) => `Incident report${cluster && `: ${cluster}`}`,
  withheld:
    'Written by Quorate from the cluster’s files. The value of a parameter is shown only if it is known to be harmless.',
  commonWords:
    'Quoted messages keep only common words and small numbers. Quorate can’t tell whether one of those is a password, so read them before you share this.',
  timesIn: (zone: string) => `times in ${zone}`,
};

const ko: typeof en = {
  topic: {
    views: '서로 어긋나는 상태 출력',
    down: '중단된 것',
    cause: '최초 원인(이벤트 순서로 추정)과 그 뒤의 일',
    response: '클러스터의 대응',
    durations: '시간이 걸린 곳',
    untimed: '시각이 없는 줄(주어진 순서대로)',
    lines: '그 밖의 줄에 기록된 내용',
    signs: '그 밖의 이상 징후',
    gravest: '로그에 기록된 문제(심각한 순)',
    meaning: '의미와 확인할 점',
    unusual: '일상적인 기록인지 알 수 없는 줄',
    next: '더 수집할 자료',
    unrecognised: '해석하지 못한 줄',
    others: '그 밖의 일',
    recorded: '기록된 실패와 펜싱',
    'near-misses': '장애로 이어질 뻔한 일',
    end: '마지막 상태',
    wrong: '남은 문제',
    drbd: 'DRBD의 상태',
    inventory: '구성에 있는 항목',
    review: '구성 검토',
  },
  opening: '로그에 기록된 내용',
  episode: (number, of, time) => `장애 ${number}/${of}, ${time}`,
  subject: (names, _, isRole) => ({
    was: isRole ? `${names} 리소스에 승격된 인스턴스가 없었습니다` : `${names} 리소스가 중단되었습니다`,
    mayHave: isRole
      ? `${names} 리소스에 승격된 인스턴스가 없었을 수 있습니다`
      : `${names} 리소스가 중단되었을 수 있습니다`,
  }),
  about: (time) => `약 ${time}`,
  range: (least, most) => `${least}~${most}`,
  atLeast: (time) => `최소 ${time}`,
  atMost: (time) => `최대 ${time}`,
  moment: (earliest, latest) => {
    if (!earliest) return `${latest} 또는 그 이전`;
    return earliest === latest ? earliest : `${earliest}~${latest} 사이`;
  },
  outage: (subject, duration, from, to) => `${duration} 동안 ${subject}. 시작은 ${from}, 복구는 ${to}입니다.`,
  ongoing: (subject, from, end, duration) =>
    `${duration && `${duration} 동안 `}${subject}. 시작은 ${from}이고, 파일이 끝나는 ${end}까지 복구되지 않았습니다.`,
  unfinished: (subject, from, until, duration) =>
    `${duration && `${duration} 동안 `}${subject}. 시작은 ${from}이고, ${until} 이후의 상태는 알 수 없습니다.`,
  possible: (subject, duration, from, to) =>
    `${from && `${from}부터 `}${duration && `${duration} 동안 `}${subject}.${to ? ` 늦어도 ${to}에는 다시 동작했습니다.` : ''}`,
  notBack: '복구된 기록은 이 파일에 없습니다.',
  ifSilent: (node) => `${node} 노드가 응답을 멈춘 때부터 서비스하지 못했다면 긴 쪽이 맞습니다.`,
  ifKilled: (unit) => `${unit} 유닛의 프로세스가 강제 종료된 때부터 서비스하지 못했다면 긴 쪽이 맞습니다.`,
  fromStop: '긴 쪽은 중지를 시작한 때부터 센 시간입니다.',
  untilMonitor: '실제로 실패한 때는 모니터가 발견하기 전입니다.',
  noticed: {
    node: (time) => `노드 이탈은 늦어도 ${time}에 확인되었습니다.`,
    failure: (time) => `실패는 ${time}에 보고되었습니다.`,
    other: (time) => `첫 기록은 ${time}입니다.`,
  },
  part: {
    noticing: (node, time) => `${node} 노드의 이탈을 감지하는 데 ${time} 걸렸습니다.`,
    fencing: (node, time) => `${node} 노드를 펜싱하는 데 ${time} 걸렸습니다.`,
    delay: (node, time) => `${node} 노드의 펜싱에는 설정에 따라 ${time}의 지연이 있었습니다.`,
    operation: (task, name, node, time) => `${node}에서 ${name} 리소스의 ${task} 작업에 ${time} 걸렸습니다.`,
  },
  coverage: {
    spans: (nodes, daemons) => `로그의 범위는 ${nodes}이고, ${daemons}의 기록이 들어 있습니다.`,
    unnamed: '이름 없는 프로그램',
    onlyWarnings: '경고와 오류만 있어서 복구되었더라도 나타나지 않습니다.',
    partial: (nodes) => `${nodes}의 로그는 짧거나 걸러져 있어서 다른 일이 더 있었을 수 있습니다.`,
    noScheduler: 'DC만 기록하는 스케줄러의 결정이 없습니다.',
    noCorosync: 'corosync의 기록이 없습니다.',
    year: 'YYYY는 해당 연도로 바꾸십시오.',
    fetch: (command, nodes) =>
      `더 알아보려면 ${nodes && `${nodes} 노드를 포함한 `}모든 노드에서 "${command}" 명령을 실행하십시오.`,
  },
  lastSeen: {
    runs: (names, _, nodes) => `${names} 리소스는 마지막으로 확인된 때에 ${nodes}에서 실행 중이었습니다.`,
    promoted: (names, _, nodes) => `${names} 리소스는 마지막으로 확인된 때에 ${nodes}에서 승격되어 있었습니다.`,
  },
  earlierFailure: (failure, date) =>
    `${failure} 스케줄러가 나열한 실패 기록이며, ${date ? `시각은 ${date}입니다` : '시각이 없어서 오래된 것일 수 있습니다'}.`,
  agentSaid: (name, node, text) => `${node}에서 ${name} 리소스의 에이전트가 남긴 메시지: "${text}"`,
  fenceAgentSaid: (node, text) => `${node}에서 펜스 에이전트가 남긴 메시지: "${text}"`,
  unreachable: (node, peer) => `${node}의 corosync에 ${peer} 노드로 가는 활성 링크가 없었습니다.`,
  token: (node, isLost) => `${node}의 corosync가 토큰을 ${isLost ? '잃었습니다' : '제때 받지 못했습니다'}.`,
  noMembership: '그 뒤에 멤버십이 바뀐 기록은 이 파일에 없습니다.',
  members: (node, members) => `${node}의 corosync가 보고한 멤버는 ${members}입니다.`,
  membersLeft: (node, members) => `${node}의 corosync가 ${members} 노드가 빠졌다고 보고했습니다.`,
  maybeListed: (node) => `corosync의 마지막 멤버 목록에 ${node} 노드가 있는지는 알 수 없습니다.`,
  unknownWhy: '이유는 알 수 없습니다.',
  unreadCause: '중요해 보이는 앞선 줄과의 관계를 알 수 없어 최초 원인을 판단하지 않았습니다.',
  unreadFate: (name) => `${name}에 관한 이후의 줄을 해석하지 못해 그 뒤의 상태는 알 수 없습니다.`,
  unrecognised: (count) => `중요해 보이지만 Quorate가 해석하지 못한 줄이 ${count}개 있습니다.`,
  unknownOutage: '이 파일만으로는 중단된 리소스가 있었는지 알 수 없습니다.',
  unknownResponse: '이 파일만으로는 클러스터가 어떻게 대응했는지 알 수 없습니다.',
  unknownEnd: '이 파일만으로는 문제가 남아 있는지 알 수 없습니다.',
  earlierLoss: (node) => `클러스터와 ${node} 노드의 연락이 끊긴 상태였습니다. 언제, 왜 끊겼는지는 이 파일에 없습니다.`,
  noOutage: '이 파일에는 중단된 리소스가 없습니다.',
  unknownCause: '무엇이 발단이었는지는 이 파일에 없습니다.',
  noResponse: '이 파일에는 펜싱이나 완료된 동작이 없습니다.',
  more: (count) => `그 밖에 ${count}건은 이벤트 목록에 있습니다.`,
  times: (count) => `(${count}번)`,
  calm: '이 파일에는 중단, 실패, 펜싱, 쿼럼 상실이 없습니다.',
  noStatus: '상태 정보가 없어서 실패가 있었는지 알 수 없습니다.',
  onlyConf: (nodes, token) =>
    `corosync.conf의 노드: ${nodes || '없음'}${token && `, 토큰 타임아웃: ${token}`}. 이 파일로는 무슨 일이 있었는지 알 수 없습니다.`,
  seenBy: (dc) => `쿼럼이 없는 파티션의 ${dc} 노드가 본 상태입니다.`,
  runs: (names, _, nodes) => `${names} 리소스는 ${nodes}에서 실행 중입니다.`,
  promoted: (names, _, nodes) => `${names} 리소스는 ${nodes}에서 승격되어 있습니다.`,
  online: (nodes) => `${nodes} 노드가 온라인입니다.`,
  noState: '이 로그로는 마지막에 어느 리소스가 어디서 실행 중이었는지 알 수 없습니다.',
  fromLogs: '로그에 마지막으로 나타난 상태이므로 빠진 것이 있을 수 있습니다.',
  node: {
    unclean: (node) => `${node} 노드는 펜싱되기 전까지 상태를 알 수 없습니다(unclean).`,
    pending: (node) => `${node} 노드는 corosync 멤버이지만 Pacemaker가 아직 합류하지 않았습니다(pending).`,
    offline: (node) => `${node} 노드가 오프라인입니다.`,
    'standby-on-fail': (node) => `${node} 노드는 실패 기록을 지우기 전까지 standby 상태입니다(on-fail=standby).`,
    gone: (node) => `${node} 노드가 클러스터에 돌아온 기록은 이 파일에 없습니다.`,
  },
  lacksQuorum: (nodes) => `${nodes} 노드가 쿼럼을 되찾은 기록은 이 파일에 없습니다.`,
  noQuorum: '파티션에 쿼럼이 없습니다.',
  maintenance: '클러스터가 유지보수 모드입니다.',
  unmanaged: (names) => `클러스터가 ${names} 리소스를 관리하지 않습니다.`,
  blocked: (names) => `클러스터가 ${names} 리소스를 차단하고 관리자의 조치를 기다립니다.`,
  stopped: (names) => `${names} 리소스가 실행 중이 아닙니다.`,
  stoppedHere: (names) => `${names} 리소스는 이 파티션에서 실행 중이 아닙니다.`,
  notPromoted: (names) => `${names} 리소스에 승격된 인스턴스가 없습니다.`,
  failed: (names, nodes) => `${names} 리소스가 ${nodes}에서 실패했고 아직 복구되지 않았습니다.`,
  recordedFailure: (name, nodes) =>
    `${nodes}에서 ${name} 리소스가 실패한 기록이 남아 있습니다. 원인을 해결한 뒤 "pcs resource cleanup ${name}" 명령으로 지울 수 있습니다.`,
  brokenDevice: (device, node) =>
    `펜스 장치 ${device}의 ${node} 노드 펜싱이 실패했고, 그 뒤에 동작한 기록은 이 파일에 없습니다.`,
  notConfirmed: (node) => `클러스터가 ${node} 노드의 펜싱 완료를 확인했는지는 이 파일에 나오지 않습니다.`,
  notFenced: (node) => `${node} 노드가 펜싱되었다는 기록은 이 파일에 없습니다.`,
  unknown: (names, _, isRole) =>
    `${names} ${isRole ? '리소스에 승격된 인스턴스가 있는지' : '리소스가 실행 중인지'} 알 수 없습니다.`,
  unseen: (nodes) => `이 파티션에서는 ${nodes} 노드가 보이지 않으므로 그곳에서 무엇이 실행 중인지 알 수 없습니다.`,
  notRecovered: (failure) => `${failure} 복구된 기록은 이 파일에 없습니다.`,
  notStopped: (failure) =>
    `${failure} 그 뒤에 중지되거나 펜싱된 기록은 이 파일에 없습니다. 이런 경우 클러스터는 보통 리소스를 차단합니다.`,
  forcedAway: (name, nodes) => `${name} 리소스는 실패 기록을 지우기 전까지 ${nodes}에서 실행될 수 없습니다.`,
  linkDown: (link, node, peer) =>
    `${node}에서 ${peer && `${peer} 노드로 가는 `}corosync ${link}번 링크가 복구된 기록은 이 파일에 없습니다.`,
  noQuorumDevice: (nodes) =>
    `${nodes} 노드가 쿼럼 장치에 연결하지 못했고, 다시 연결되었는지는 알 수 없습니다. "pcs quorum device status" 명령으로 확인하십시오.`,
  nothingWrong: 'Quorate가 이 파일에서 찾아낸 남은 문제는 없습니다. 문제가 없다는 뜻은 아닙니다.',
  nothingBeyondReview:
    '아래의 구성 검토를 확인하십시오. 그 밖에 Quorate가 찾아낸 문제는 없지만, 문제가 더 있을 수 있습니다.',
  unknownBeyondReview: '아래의 구성 검토를 확인하십시오. 다른 문제가 남아 있는지는 이 파일만으로 알 수 없습니다.',
  splitBrain: {
    started: (name, node, time, lost) =>
      `${lost} 노드와 연락이 끊긴 상태에서 ${time}에 ${name} 리소스가 ${node}에서 시작되었습니다.`,
    proven: (duration, time) =>
      `클러스터가 ${time}에 발견하기까지 ${duration} 동안 두 노드에서 동시에 실행된 스플릿 브레인입니다.`,
    possible: '스플릿 브레인이었을 수 있지만, 두 노드에서 계속 실행되었는지는 이 파일로 알 수 없습니다.',
    promoted: (name, node, time, lost) =>
      `${lost} 노드와 연락이 끊긴 상태에서 ${time}에 ${name} 리소스가 ${node}에서 승격되었습니다.`,
    possiblyPromoted: '스플릿 브레인이었을 수 있지만, 두 노드에서 승격 상태가 유지되었는지는 이 파일로 알 수 없습니다.',
    unnoticed: (duration, isPromotion) =>
      `${duration && `${duration} 동안 `}두 노드에서 동시에 ${isPromotion ? '승격된' : '실행된'} 스플릿 브레인입니다.`,
    unlessCloned: (duration) =>
      `${duration && `${duration} 동안 `}두 노드에서 동시에 실행되었습니다. 클론이나 번들의 일부가 아니라면 스플릿 브레인이지만, 이 파일로는 구분할 수 없습니다.`,
    ongoing: (names, nodes) =>
      `마지막 기록에서 ${nodes} 양쪽에 활성화되어 있던 리소스: ${names}. 스플릿 브레인이 계속되고 있을 수 있습니다.`,
    unfenced: (node) =>
      `클러스터가 ${node} 노드의 리소스를 넘겨받았지만, 그때나 그 뒤에 펜싱이 성공한 기록은 이 파일에 없습니다. stonith-enabled 속성과 펜스 장치를 확인하십시오.`,
    refuted: (node) =>
      `${node} 노드가 동작 중인데 관리자가 꺼졌다고 선언해서 클러스터가 리소스를 넘겨받았습니다. \`pcs stonith confirm\`이나 \`pcs quorum unblock\`을 실행하기 전에 노드를 먼저 끄십시오.`,
  },
  evidence: '근거',
  notes: '참고',
  title: (cluster) => `장애 보고서${cluster && `: ${cluster}`}`,
  withheld: 'Quorate가 클러스터의 파일로 작성했습니다. 파라미터의 값은 무해하다고 알려진 것만 표시합니다.',
  commonWords:
    '인용한 메시지에는 흔한 단어와 작은 수만 남겼습니다. 그중에 암호가 있는지는 Quorate가 알 수 없으므로 공유하기 전에 읽어 보십시오.',
  timesIn: (zone) => `시각은 ${zone} 기준`,
};

export const accountMessages: Catalog<typeof en> = { en, ko };
