/** How a student would confirm each kind of headline. The type demands a check of every kind. */
import type { PublicView } from '../../../src/engine/view';
import type { HeadlineKind, Statement } from '../../../src/pages/student/topology/statements/statement';
import { every, ISSUE_CHECKS, pendingFencing, printedSomewhere } from './issue-checks';
import type { Terminal } from './terminal';

/** The view only says where and when to look. */
type Check<K extends HeadlineKind> = (
  statement: Statement<K>,
  terminal: Terminal,
  view: PublicView,
) => Promise<boolean>;

export async function isServed(terminal: Terminal): Promise<boolean> {
  const replies = await terminal.serviceReplies();
  return replies.length > 0 && replies.every((reply) => reply === 'right');
}

/** A service without clients is missed only in `pcs status`. */
async function isNotFailing(terminal: Terminal): Promise<boolean> {
  const { endpoints, resources = [] } = terminal.scene;
  if (endpoints.length > 0) return !(await terminal.serviceReplies()).includes('wrong');

  if ((await terminal.statuses()).length === 0) return false;

  // A lab that is half done lacks some of them.
  return every(
    resources,
    async (id) => !(await terminal.statusShows(`[ :]${id}\\b`)) || terminal.statusShows(`${id}\\b.*Started`),
  );
}

async function isBuiltSoFar({ step, subject: [name], machines }: Statement<'storage-step'>, terminal: Terminal) {
  const shows = (command: string, pattern: string) => printedSomewhere(terminal, command, new RegExp(pattern, 'm'));
  const onEach = (command: string, text: string) =>
    every(machines, async (node) => (await terminal.output(node, command)).includes(text));

  switch (step) {
    case 'none':
      return !(await shows('iscsiadm -m session; drbdadm status', '^tcp|role:'));
    case 'mirror':
      return machines.length > 0
        ? onEach('drbdadm role all', 'Primary')
        : !(await shows('drbdadm role all', '^Primary'));
    case 'partition':
      return shows('lsblk -rno NAME,TYPE,FSTYPE', '^sd[b-z]\\d+ part *$');
    case 'physical-volume':
      return shows('pvs --noheadings -o pv_name,vg_name', '^ *\\S+ *$');
    case 'group':
      return shows('vgs --noheadings -o vg_name,lv_count', `${name} +0`);
    case 'mounted':
      return onEach('findmnt -rno SOURCE', `${name}`);
    default:
      return (
        (await shows('lvs --noheadings -o lv_name', `${name}`)) && !(await shows('findmnt -rno SOURCE', `${name}`))
      );
  }
}

const TROUBLE = /FAILED|UNCLEAN|OFFLINE|Failed Resource|standby|maintenance|unmanaged|WITHOUT quorum/;

const onlineIn = (status: string) => status.match(/Node \S+.*: online/g)?.length ?? 0;

async function isViolated(kind: string, what: readonly string[], terminal: Terminal): Promise<boolean> {
  const twice = async (command: string, pattern: RegExp) =>
    (await terminal.everywhere(command)).filter((text) => pattern.test(text)).length > 1;

  if (kind === 'two-partitions')
    return new Set((await terminal.statuses()).map((text) => /Current DC: \S+/.exec(text)?.[0])).size > 1;
  if (kind === 'ticket-twice') return twice('crm_ticket -L', /granted/);
  if (kind === 'mounted-twice') return twice('findmnt -rn -o SOURCE', /\/dev\/(drbd|sd[b-z]|mapper\/(?!cs|rl))/);
  if (kind === 'diverged')
    return printedSomewhere(terminal, 'drbdadm status', /StandAlone|Connecting|DUnknown|Unconnected/);

  // A node without a cluster of its own can't report on a resource, but its agent or its addresses can.
  return every(what, (id) =>
    twice(
      `ip -o address | grep -q ' ${id}/' && echo active; timeout 1 crm_mon -1 | grep -E "${id}\\b.*(Started|Stopping|FAILED).*$(hostname -s)" && echo active; pidof pacemaker-controld corosync | wc -w | grep -vx 2 >/dev/null && ls /run/resource-agents /run/*.state /run/httpd* 2>/dev/null | grep -q . && echo active`,
      /active/,
    ),
  );
}

async function lostOrders(terminal: Terminal): Promise<number | undefined> {
  const receipts = (await terminal.before().output('node1', 'cat /root/receipts')).match(/^\d+/gm) ?? [];
  const read = 'sleep 31; mount -o ro /dev/disk/by-path/*-lun-0 /mnt && grep -rh order /mnt; mountpoint /mnt';
  const mounted = await terminal.everywhere(
    `mountpoint -q ${terminal.scene.orders} && timeout 1 grep -rh order ${terminal.scene.orders}`,
  );
  const text = mounted.find(Boolean) ?? (await terminal.output('node3', read));

  return text === '' ? undefined : receipts.filter((number) => !text.includes(`order ${number}`)).length;
}

const hasOwnPrompts = (terminal: Terminal, machines: readonly string[]) =>
  every(machines, (name) => terminal.hasPrompt(name));

/** Corosync tells of a lost member only afterwards, in its log. */
const regroupsSoon = (terminal: Terminal, machines: readonly string[]) =>
  every(machines, async (name) => {
    const result = await terminal.run(name, `sleep 40; journalctl -u corosync --since '-60s'`);
    return !result || result.status === 137 || /Token has not been|processor failed|new membership/.test(result.stdout);
  });

const hasBeenFenced = (terminal: Terminal, node: string) =>
  ISSUE_CHECKS.fenced(
    { kind: 'issue', tone: 'warn', subject: [], issue: 'fenced', nodes: [node], isServing: false },
    terminal,
  );

async function hadOutage(terminal: Terminal, { account }: PublicView): Promise<boolean> {
  const from = account?.outages?.[0]?.from;
  if (from === undefined) return false;

  // Most services stop before their resources do, but a disk that is lost needn't show.
  const then = terminal.at(from);
  return (
    !(await isServed(then)) ||
    !(await then.statuses()).every((text) => !/Stopp|Starting|FAILED/.test(text)) ||
    (await hasStuckDisk(then))
  );
}

const hasStuckDisk = (terminal: Terminal) =>
  printedSomewhere(
    terminal,
    `for dir in $(findmnt -rn -o TARGET -t xfs,ext4,gfs2 | grep -vxE '/|/boot'); do (echo x > $dir/.probe && sync && touch /tmp/written) & sleep 1; test -f /tmp/written || echo stuck; done`,
    /stuck/,
  );

/** Each node checks by hand what its own status has started on it. */
const hasDeadResource = (terminal: Terminal) =>
  printedSomewhere(
    terminal,
    `for id in $(crm_mon -1 | grep "(ocf.*Started $(crm_node -n)" | awk '{print $2}'); do timeout 1 crm_resource -r $id --force-check > /dev/null || echo dead; done`,
    /dead/,
  );

const isLoginRefused = async (terminal: Terminal, node: string) =>
  /authorization failure/.test(await terminal.output(node, 'iscsiadm -m node --login 2>&1'));

async function hasAcl(terminal: Terminal, server: string, node: string): Promise<boolean> {
  const name = await terminal.output(node, "sed -n 's/^InitiatorName=//p' /etc/iscsi/initiatorname.iscsi");
  return (await terminal.output(server, 'targetcli ls /iscsi')).includes(`o- ${name.trim()} `);
}

const NOT_RUNNING = 'Stopped|Starting|Stopping|FAILED|UNCLEAN|OFFLINE|Promoting|Demoting';

const PROGRESS = {
  start: 'Starting|Stopped',
  stop: 'Stopping|FAILED|Started',
  promote: 'Promoting|Unpromoted|Slave',
  demote: 'Demoting|Promoted|Master',
};

export const CHECKS: { [K in HeadlineKind]: Check<K> } = {
  // No scene is an exam.
  withheld: async () => false,
  // Nor has one a shop with HTTP customers. test/integration/shop checks these headlines.
  'orders-split': async () => false,
  'shop-closed': async () => false,
  'shop-open': async () => false,
  violation: ({ violation, subject }, terminal) => isViolated(violation, subject, terminal),
  'orders-lost': async ({ count }, terminal) => [count, undefined].includes(await lostOrders(terminal)),
  'orders-missing': ({ subject }, terminal, { orders }) =>
    every(subject, async (node) => {
      const listed = await terminal.output(node, orders?.command ?? '');
      return orders?.orders.some(({ number }) => !listed.includes(String(number))) ?? false;
    }),
  async 'files-lost'(_, terminal) {
    const list = 'timeout 1 ls /srv/* /var/www/html';
    const now = (await terminal.everywhere(list)).join('\n');
    const names = (await terminal.before().everywhere(list)).flatMap((text) => text.split('\n'));
    return names.some((name) => !now.includes(name));
  },
  harm: ({ harm, subject, account }, terminal) =>
    harm === 'lost-writes' || harm === 'stranded'
      ? printedSomewhere(terminal, 'journalctl', /promot|Mounting/i)
      : isViolated(harm, subject, terminal.at(account.harms.find((each) => subject.includes(each.subject))?.from ?? 0)),
  misfire: async ({ shot: { target, hit }, phase }, terminal) =>
    phase === 'missed'
      ? (await hasBeenFenced(terminal, target)) && terminal.hasKeptRunning(target)
      : !(await terminal.hasKeptRunning(hit ?? '')),

  token: async ({ subject, down }, terminal) =>
    (down.length === 0 ||
      (await every(
        down,
        async (node) =>
          !(await terminal.hasPrompt(node)) &&
          terminal.statusShows(`Node ${node}\\b.*: (online|standby|maintenance|pending)`),
      ))) &&
    regroupsSoon(terminal, subject),
  consensus: ({ subject }, terminal) => regroupsSoon(terminal, subject),
  qdevice: ({ subject }, terminal) =>
    every(subject, async (node) =>
      /waiting for quorum device/.test(await terminal.output(node, 'journalctl -u corosync -n 4')),
    ),
  race: async ({ subject }, terminal) =>
    (await hasOwnPrompts(terminal, subject)) && every(subject, (node) => terminal.statusShows(pendingFencing(node))),
  watchdog: ({ subject }, terminal) =>
    every(subject, async (node) => {
      const later = await terminal.run('host', 'sleep 70');
      const isReset =
        later !== null && (await terminal.after(later).bootTime(node)) !== (await terminal.bootTime(node));
      return isReset || /outdated|UNHEALTHY|Latency|lost/.test(await terminal.output(node, 'journalctl -u sbd -n 5'));
    }),
  async fencing({ shot: { by, target }, phase, delayMs }, terminal) {
    const isPending = (await terminal.hasPrompt(by)) && (await terminal.statusShows(pendingFencing(target)));
    if (phase !== 'delayed') return isPending;

    const log = await terminal.output(by, 'journalctl -u pacemaker');
    const seconds = [...log.matchAll(/Delaying .* for (\d+)s/g)].at(-1)?.[1];
    return isPending && Number(seconds) === Math.round(delayMs / 1000);
  },
  unnoticed: async ({ subject: [id], machine }, terminal) =>
    (await terminal.run(machine, `crm_resource -r ${id} --force-check`))?.status !== 0 &&
    !(await terminal.statusShows(`${id}\\b.*FAILED ${machine}`)),
  step: ({ step }, terminal) => terminal.statusShows(`${step.resource}\\b.*(${PROGRESS[step.operation]})`),
  'all-stopped': (_, terminal) => printedSomewhere(terminal, 'crm_attribute -n stop-all-resources -G -q', /true/),
  'needs-fence-device': async (_, terminal) => (await terminal.statuses()).some((text) => !text.includes('stonith:')),

  'two-quorums': async (_, terminal) =>
    new Set(
      (await terminal.everywhere('corosync-quorumtool -s'))
        .filter((text) => /Quorate: +Yes/.test(text))
        .map((text) => /Ring ID.*/.exec(text)?.[0]),
    ).size > 1,
  stalled: async ({ subject: [machine = ''] }, terminal) =>
    !(await terminal.output(machine, `timeout 2 su - postgres -c "psql -c 'CREATE TABLE probe (id int)'"`)).includes(
      'CREATE TABLE',
    ),
  issue: async (statement, terminal) =>
    (await ISSUE_CHECKS[statement.issue](statement, terminal)) && (!statement.isServing || isServed(terminal)),
  async outage({ subject }, terminal, { services, clients }) {
    const isOnlyService = services.length === 1 || clients.some(({ address }) => subject.includes(address));
    if (terminal.scene.endpoints.length > 0 && isOnlyService) return !(await isServed(terminal));

    return (
      (await terminal.statuses()).length === 0 ||
      (await terminal.statusShows(NOT_RUNNING)) ||
      terminal.hasUnreachableNode()
    );
  },
  unusable: async ({ subject }, terminal) =>
    (await every(subject, (id) => terminal.statusShows(`${id}\\b.*(\\n.*)?Started`))) &&
    ((await terminal.serviceReplies()).includes('silent') ||
      (await terminal.hasUnreachableNode()) ||
      hasDeadResource(terminal)),
  'storage-lost': (_, terminal) => hasStuckDisk(terminal),
  'awaits-locks': (_, terminal) => printedSomewhere(terminal, 'dlm_tool ls', /kern_stop|wait/),
  unanswered: async ({ subject: [endpoint = ''], isStarted }, terminal) =>
    (await terminal.reply(endpoint)) === 'silent' &&
    (!isStarted || (await terminal.statuses()).some((text) => /Started/.test(text))),
  async 'wrong-answer'({ subject: [endpoint = ''] }, terminal) {
    const request = `curl -s -m 1 http://${endpoint}`;
    const reply = await terminal.reply(endpoint);
    if (reply !== 'right') return reply === 'wrong';

    return (await terminal.output('host', request)) !== (await terminal.before().output('host', request));
  },
  'order-refused': ({ subject }, terminal, { orders }) =>
    every(subject, async (node) => (await terminal.run(node, `echo x > ${orders?.place}/probe`))?.status !== 0),
  unconfigured: async (_, terminal) =>
    !(await every(terminal.scene.resources ?? [], (id) => terminal.statusShows(`[ :]${id}\\b`))),
  'service-stopped': ({ subject }, terminal) => every(subject, (id) => terminal.statusShows(`${id}\\b.*disabled`)),

  'locks-held': async ({ subject, holders }, terminal) =>
    (await every(subject, async (node) => /wait (fencing|quorum)/.test(await terminal.output(node, 'dlm_tool ls')))) &&
    every(holders, (node) => terminal.statusShows(`${node}\\b.*UNCLEAN`)),
  'writes-refused': ({ subject }, terminal) =>
    every(subject, async (node) =>
      /Key=/.test(await terminal.output(node, 'for disk in /dev/sd[b-z]; do sg_persist -n -r $disk; done')),
    ),
  'fenced-mount': ({ subject }, terminal) =>
    every(subject, async (node) => {
      const isMounted = (await terminal.output(node, 'lsblk -no MOUNTPOINT /dev/sd[b-z]')).includes('/');
      return isMounted && printedSomewhere(terminal, 'pcs stonith history', new RegExp(`of ${node}\\S* successful`));
    }),
  'awaits-grace': (_, terminal) =>
    printedSomewhere(terminal, 'dmesg | grep NFSD | tail -1', /starting .* grace period/),
  'path-lost': ({ subject }, terminal) =>
    every(subject, async (node) => {
      const paths = await terminal.output(node, 'sleep 6; multipath -ll');
      return /active ready/.test(paths) && /failed|faulty|blocked/.test(paths);
    }),
  'local-export': ({ machine, paths }, terminal) =>
    every(paths, async (path) => {
      const isExported = (await terminal.output(machine, 'exportfs')).includes(path);
      return isExported && (await terminal.output(machine, `findmnt -no TARGET -T ${path}`)).trim() === '/';
    }),
  'no-acl': ({ subject, server }, terminal) =>
    every(subject, async (node) => (await isLoginRefused(terminal, node)) && !(await hasAcl(terminal, server, node))),
  'old-initiator-name': ({ subject }, terminal) => every(subject, (node) => isLoginRefused(terminal, node)),
  'writes-fail': ({ subject, path }, terminal) =>
    every(subject, async (node) => {
      const write = `dd if=/dev/zero of=${path}/probe bs=4k count=1 conv=fsync`;
      return (await terminal.run(node, write))?.status !== 0;
    }),
  'owns-group': async ({ subject: [group], machine }, terminal) =>
    (await terminal.output(machine, `vgs --noheadings -o systemid ${group}`)).includes(machine),
  'storage-step': isBuiltSoFar,
  'logged-in': ({ subject }, terminal) =>
    every(subject, async (node) => (await terminal.output(node, 'iscsiadm -m session -P 1')).includes('LOGGED_IN')),
  'sessions-down': ({ subject }, terminal) =>
    every(subject, async (node) =>
      /FAILED|FREE/.test(await terminal.output(node, 'sleep 11; iscsiadm -m session -P 1')),
    ),
  exports: async ({ subject: [server = ''], luns }, terminal) =>
    ((await terminal.output(server, 'targetcli ls /iscsi')).match(/o- lun\d+ /g) ?? []).length === luns,

  'took-over': async ({ subject, fenced }, terminal, view) =>
    (await every(subject, (node) => terminal.statusShows(`(Started|Promoted|Master) ${node}`))) &&
    (fenced.length === 0 || (await every(fenced, (node) => hasBeenFenced(terminal, node)))) &&
    (await isNotFailing(terminal)) &&
    (terminal.scene.endpoints.length === 0 || hadOutage(terminal, view)),
  'came-back': async (_, terminal, view) =>
    terminal.scene.endpoints.length === 0
      ? isNotFailing(terminal)
      : (await isServed(terminal)) && hadOutage(terminal, view),
  formed: async ({ nodes }, terminal) => (await terminal.statuses()).some((text) => onlineIn(text) === nodes),

  healthy: async (_, terminal) => (await isServed(terminal)) && !(await terminal.statusShows(TROUBLE.source)),
  serving: (_, terminal) => isServed(terminal),
  serves: async ({ machine, subject: [address] }, terminal) =>
    (await isServed(terminal)) && (await terminal.output(machine, 'ip -o address')).includes(`${address}/`),
  pings: async ({ machine, subject: [address = ''] }, terminal) =>
    (await terminal.reply(address)) === 'right' &&
    (await terminal.output(machine, 'ip -o address')).includes(`${address}/`),
  answers: (_, terminal) => isServed(terminal),
  // It is only unknown if the lab doesn't say where to ask.
  unverified: async (_, terminal) => terminal.scene.endpoints.length === 0,
  online: async ({ nodes, areAllStarted }, terminal) =>
    (await terminal.statuses()).some(
      (text) => onlineIn(text) === nodes && !(areAllStarted && /Stopped|FAILED/.test(text)),
    ),
  checking: async (_, terminal) => (await terminal.statuses()).length > 0,
  'no-cluster': async (_, terminal) => (await terminal.statuses()).length === 0,
};

export const isTrue = <K extends HeadlineKind>(statement: Statement<K>, terminal: Terminal, view: PublicView) =>
  CHECKS[statement.kind](statement, terminal, view);
