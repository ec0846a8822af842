import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { startWorld } from '../../lab/worlds';
import { writeFile } from '../../machine/files';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { ConformanceResult } from './recording';

/** An entry of the course's `commands.yaml`. */
interface CourseCommand {
  id: string;
  chapter: { slug: string };
  run_on: string[];
  run: string;
  expect: 'ok' | 'error' | 'warning' | 'output-only' | 'interactive';
  message?: string;
  hint?: string;
  edit?: { file: string; replace?: string; by?: string; content?: string; set?: Record<string, string> };
}

/** Where a chapter begins: a start world, and what is typed before (on node1 unless it says otherwise). */
interface ChapterStart {
  readonly world: string;
  readonly before: readonly [machine: string, command: string][];
}

const full = (numbers: string) => [...numbers].map((n) => `node${n}.example.com`).join(' ');
const auth: [string, string] = ['node1', `pcs host auth -u hacluster -p centos ${full('1234')}`];
const setup = (numbers: string): [string, string] => [
  'node1',
  `pcs cluster setup ha_cluster_lab ${full(numbers)} --enable --start --wait=120`,
];

const qnetd: [string, string] = ['qdevice', 'dnf -y --enablerepo=highavailability install corosync-qnetd'];

/** A cluster on the SAN with LVM's system IDs, and with what the chapters on services take for granted on every node. */
const serving = (preparation: string): ChapterStart => ({
  world: 'san',
  before: [
    auth,
    setup('1234'),
    ['node1', 'pcs property set stonith-enabled=false'],
    ...[...'1234'].map((n): [string, string] => [
      `node${n}`,
      `sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; ${preparation}`,
    ]),
  ],
});

const everywhere = (line: string) => [...'1234'].map((n): [string, string] => [`node${n}`, line]);
const USE_LVMLOCKD = "sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf";
const SCSI_FENCING = [
  auth,
  setup('1234'),
  ...everywhere('dnf -y --enablerepo=highavailability install fence-agents-scsi'),
];

/** The chapter on GFS2 needs fencing, and on node4 the daemons that only the chapter after it starts. */
const locking: ChapterStart = {
  world: 'san',
  before: [
    ...SCSI_FENCING,
    [
      'node1',
      `pcs stonith create scsi fence_scsi pcmk_host_list='${full('1234')}' devices=/dev/sdd meta provides=unfencing --wait=90`,
    ],
    ...everywhere('dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd'),
    ['node4', `${USE_LVMLOCKD}; systemctl start dlm lvmlockd`],
  ],
};

const REACH_BARE = `echo 127.0.0.1 bare >> /etc/hosts; ssh-keygen -N '' -f ~/.ssh/id_rsa
cp .ssh/id_rsa.pub .ssh/authorized_keys; ssh-keyscan bare > .ssh/known_hosts`;

/** Chapters that are simulated, in the order of the course; a chapter without a start goes on where the last one ended. */
const chapters: readonly [slug: string, start: ChapterStart | null][] = [
  ['drbd', { world: 'bare', before: [] }],
  // Its lines need node2, and the host under the name `bare`, with a key to get in.
  ['ipmi', { world: 'bare', before: [['host', REACH_BARE]] }],
  // The course never starts libvirtd, and its lines need it.
  ['vm-prepare', { world: 'empty', before: [['host', 'dnf -y install libvirt-daemon; systemctl start libvirtd']] }],
  ['vm-network', null],
  ['vm-image', null],
  ['snapshot', { world: 'bare', before: [] }],
  ['net', { world: 'bare', before: [] }],
  ['ntp', null],
  ['hosts-ssh', null],
  ['first-cluster', { world: 'ready', before: [] }],
  ['iscsi-server', { world: 'ready', before: [] }],
  ['iscsi-acl', null],
  ['iscsi-chap', null],
  ['iscsi-client', null],
  // The course has it before the clients, whose packages it needs and whose error it is about.
  ['iscsid-error', null],
  ['ha-firewall', { world: 'san', before: [] }],
  ['ha-rebuild', null],
  [
    'fencing',
    {
      world: 'san',
      before: [auth, setup('1234'), ['node4', 'mkdir -p .ssh; ssh-keyscan node{1..4} > .ssh/known_hosts']],
    },
  ],
  ['fence-recover', null],
  ['add-vm', { world: 'ready', before: [auth, setup('123')] }],
  ['node-add', { world: 'ready', before: [auth, setup('124')] }],
  ['node-remove', { world: 'ready', before: [auth, setup('1234')] }],
  ['node-cmd', { world: 'ready', before: [auth, setup('1234')] }],
  ['property', null],
  ['qdevice', { world: 'qdevice', before: [auth, setup('1234'), qnetd] }],
  ['lvm', { world: 'san', before: SCSI_FENCING }],
  ['nfs', serving('dnf -y install nfs-utils; systemctl start rpcbind')],
  ['apache-prep', serving('dnf -y install httpd')],
  ['apache', null],
  ['gfs2', locking],
  ['dlm', null],
];

const LIMIT_MS = 3_600_000;

/** What a reader types in place of a line, where the slides have it too early, twice, as an option, or on the wrong nodes. */
const AMENDED: Readonly<Record<string, (line: string) => ChapterStart['before']>> = {
  c255: (line) => [['node1', line], ...everywhere('partprobe')],
  c260: () => [],
  c264: (line) => [['node1', line]],
  c268: () => [],
  c272: () => [],
  c278: () => [],
  c280: (line) => [['node2', `${line}; lvcreate -l 100%FREE -n lv_nfs vg_nfs`]],
  c291: () => [],
  c316: (line) => [['node2', `${line}; lvcreate -l 100%FREE -n lv_httpd vg_httpd`]],
  c320: everywhere,
  c322: (line) => [['node2', line]],
  c323: (line) => [['node2', line]],
  c330: everywhere,
  c333: (line) => [['node4', line], ...everywhere('partprobe')],
  c338: (line) => [['node4', `${line}\nlvchange -an vg_gfs2`]],
};

/** Lines that are offered instead of the one before them, and what undoes that one and meets their needs. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  c260: `vgremove -y vg_ha_lvm; ${USE_LVMLOCKD}`,
  c317: `vgremove -y vg_httpd; ${USE_LVMLOCKD}`,
  // vgcreate has started the lockspace already; the daemons that c340 starts hold the module.
  c336: 'vgchange --lock-stop vg_gfs2',
  c344: 'systemctl stop lvmlockd dlm',
};

/** After these a reader waits until the cluster shows the result. */
const AWAITED = /^reboot$|fence_scsi|^pcs (stonith fence|cluster start node|resource create)/;
const PAUSE_MS = 90_000;

/** Where the course prints the WWN of its own fence disk, a reader types that of the last LUN. */
function withOwnDisk(world: World, line: string): string {
  return line.replace(/6001405\w{25}/, (printed) => world.machines.node1?.devices?.sdd?.drive?.wwn ?? printed);
}

/**
 * Types every command of the simulated chapters where the course has it, and compares with what `commands.yaml`
 * expects there: the exit status, and each line of the message. What follows sees the correct form of every line before.
 */
export async function runCourseConformance(
  data: string,
  options: { filter?: string } = {},
): Promise<ConformanceResult> {
  const { commands } = parse(readFileSync(join(data, 'commands.yaml'), 'utf8')) as { commands: CourseCommand[] };
  const failures: { id: string; detail: string }[] = [];
  let total = 0;
  let world = await startWorld('bare', 1);
  for (const [slug, start] of chapters) {
    if (start) world = await begin(start);
    for (const command of commands.filter((each) => each.chapter.slug === slug).map(inPowerShell)) {
      if (options.filter !== undefined && !`${slug} ${command.id}`.includes(options.filter)) {
        world = await typeCorrectly(world, command);
        continue;
      }
      if (command.expect !== 'interactive' && isTyped(command)) {
        total++;
        const problem = await judge(world, command);
        if (problem !== null)
          failures.push({ id: command.id, detail: `${command.run_on[0]}# ${command.run}\n${problem}` });
      }
      world = await typeCorrectly(world, command);
    }
  }
  return { area: 'course', passed: total - failures.length, total, failures };
}

/** The lines for a Hyper-V host are typed at the hypervisor's PowerShell prompt. */
function inPowerShell(command: CourseCommand): CourseCommand {
  return command.run_on[0] === 'hyper-v host'
    ? { ...command, run_on: ['host'], run: `pwsh <<'END'\n${command.run}\nEND` }
    : command;
}

/** Edits, and what is meant for a browser, aren't typed on any of the lab's machines. */
function isTyped(command: CourseCommand): boolean {
  return (
    command.run_on.every((name) => name === 'host' || /^(node\d|qdevice)$/.test(name)) && command.edit === undefined
  );
}

async function begin(start: ChapterStart): Promise<World> {
  const simulation = new Simulation(await startWorld(start.world, 1));
  for (const [machine, command] of start.before) {
    const result = await simulation.command(machine, command, { limit: LIMIT_MS });
    if (result.status !== 0) throw new Error(`${command}: ${result.stderr}`);
  }
  return simulation.world;
}

async function judge(world: World, command: CourseCommand): Promise<string | null> {
  const simulation = Simulation.ofFork(world);
  for (const machine of command.run_on) {
    const undoing = ALTERNATIVES[command.id];
    if (undoing) await simulation.command(machine, undoing);
    const result = await simulation.command(machine, withOwnDisk(world, command.run), { limit: LIMIT_MS });
    // A shell that isn't interactive says which line it was.
    const output = (result.stdout + result.stderr).replace(/^bash: line \d+: /gm, 'bash: ');
    // `reboot` ends the session that it was typed in: it has worked if the machine goes down.
    const failed =
      command.run === 'reboot' ? simulation.world.machines[machine]?.shutdown !== 'reboot' : result.status !== 0;
    // A pipe into grep that finds nothing is no error of the course's.
    const wantsFailure = command.expect === 'error';
    if (command.expect !== 'output-only' && failed !== wantsFailure) {
      return `on ${machine}: status ${result.status}, but it should ${wantsFailure ? 'fail' : 'work'}\n${output}`;
    }
    const missing = messageLines(command.message ?? '').find((line) => !line.test(output));
    if (missing) return `on ${machine}: no line like ${missing.source} in\n${output}`;
  }
  return null;
}

/** The lines of a message as patterns: `…` stands for anything, `<word>` for a value; remarks in brackets aren't output. */
function messageLines(message: string): RegExp[] {
  return message
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && line !== '…' && !line.startsWith('(') && !line.startsWith('…('))
    .map((line) => {
      const source = line
        .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
        .replace(/…(\\\(.*\\\))?/g, '.*')
        .replace(/<[^>]+>/g, '(?:\\S+|<[^>]+>)')
        // Whichever node answers first is asked to reload.
        .replace(/^\S+(?=: Corosync configuration reloaded)/, '\\S+')
        .replace(/\s+/g, '\\s+');
      return new RegExp(source);
    });
}

/** Types the correct form of a line for what follows, and makes the edits that a reader makes in an editor. */
async function typeCorrectly(world: World, command: CourseCommand): Promise<World> {
  const simulation = Simulation.ofFork(world);
  const { edit } = command;
  for (const machine of command.run_on) {
    if (!simulation.world.machines[machine]) continue;
    if (edit) {
      simulation.runtime.transact((draft) => applyEdit(draft, machine, edit));
      continue;
    }
    const correct = command.expect === 'ok' || command.expect === 'output-only' ? command.run : command.hint;
    if (correct !== undefined && !correct.startsWith('('))
      for (const [node, line] of AMENDED[command.id]?.(correct) ?? [[machine, correct]])
        await simulation.command(node, withOwnDisk(world, line), { limit: LIMIT_MS });
    if (AWAITED.test(correct ?? '')) await simulation.runtime.run(simulation.world.now + PAUSE_MS);
  }
  return simulation.world;
}

function applyEdit(world: World, name: string, edit: NonNullable<CourseCommand['edit']>): void {
  const machine = world.machines[name];
  if (!machine) return;
  const time = world.epoch + world.now;
  const settings = Object.entries(edit.set ?? {}).map((pair) => pair.join(' = '));
  writeFile(machine, edit.file, edit.content ?? `${edit.by ?? settings.join('\n')}\n`, {
    time,
    makeParents: true,
    append: edit.content === undefined,
  });
}
