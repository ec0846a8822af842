import { spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CommandResult, ENVIRONMENT } from '../cluster/command';
import { mountOverlay } from '../overlay';
import { monotonicNow, secondsSince, sleep } from '../processes';
import type { Workspace } from '../workspace';
import { bootGuest, emptyDrive, type RunInGuest } from './guest';
import type { GuestInstruction } from './read';

const DISK_BYTES = 2 * 1024 ** 3;
const CHANGING_ACTIONS = ['start', 'stop', 'promote', 'demote'];
const NETWORK_SETUP = 'ip link set eth0 up && ip link set eth1 up && ip addr add 192.168.90.110/24 brd + dev eth1';

export async function recordInGuest(workspace: Workspace, instructions: readonly GuestInstruction[]): Promise<void> {
  const run = await bootGuest(workspace, 'node1.example.com', createDevices(workspace.scratch));
  await prepare(run, NETWORK_SETUP);

  const offlineRoot = mountOverlay('offline', join(workspace.root, 'root'), workspace.scratch);
  const player: Record<GuestInstruction['kind'], (...args: string[]) => unknown> = new Player(
    run,
    workspace.output,
    offlineRoot,
  );
  for (const { kind, args } of instructions) await player[kind](...args);
}

/** QEMU's options for five empty SCSI disks, and for two interfaces that lead nowhere. */
function createDevices(scratch: string): string[] {
  const options = ['-smp', '2', '-device', 'virtio-scsi-pci'];
  for (const [index, letter] of [...'abcde'].entries()) {
    options.push('-drive', `${emptyDrive(scratch, `sd${letter}`, DISK_BYTES)},if=none`);
    options.push('-device', `scsi-hd,drive=sd${letter},scsi-id=${index},serial=lab-${letter}`);
  }
  for (const [index, mac] of ['52:54:00:00:00:10', '52:54:00:90:00:10'].entries()) {
    options.push('-netdev', `user,id=eth${index},restrict=on,ipv6=off,ipv4=on`);
    options.push('-device', `virtio-net-pci,netdev=eth${index},mac=${mac},romfile=`);
  }
  return options;
}

async function prepare(run: RunInGuest, command: string, stdin = ''): Promise<void> {
  const { rc, stderr } = await run(command, { stdin });
  if (rc !== 0) throw new Error(`"${command}" ended with status ${rc}:\n${stderr}`);
}

/** Turns an agent's `name=value` into the assignment of its variable. A name in capitals is a variable already. */
function assignment(parameter: string): string {
  const quoted = parameter.replace(/=(.*)/, (whole, value) => (/^[\w@%+=:,./-]+$/.test(value) ? whole : `='${value}'`));
  return /^([A-Z]{2}|__)/.test(parameter) ? quoted : `OCF_RESKEY_${quoted}`;
}

/** Has a method for each kind of instruction. */
class Player {
  #file: string | undefined;
  #note = '';
  #limit = 120;
  #state = { command: '', needsSuccess: false };

  constructor(
    private readonly run: RunInGuest,
    private readonly folder: string,
    private readonly offlineRoot: string,
  ) {}

  output(name: string) {
    this.#file = join(this.folder, `${name}.jsonl`);
  }

  note(text: string) {
    this.#note = text;
  }

  timeout(seconds: string) {
    this.#limit = Number(seconds);
  }

  state(suffix: string, command: string) {
    this.#state = { command, needsSuccess: suffix === '-ok' };
  }

  quiet(command: string) {
    return this.run(command, { limit: this.#limit });
  }

  async step(command: string, note = this.#note) {
    this.#record(command, await this.quiet(command), { note });
  }

  async ocf(agent: string, parameters: string, actions: string) {
    const variables = ['OCF_ROOT=/usr/lib/ocf', 'OCF_RESOURCE_INSTANCE=x', ...(parameters.match(/\S+/g) ?? [])];
    for (const action of actions.split(/ +/)) {
      const command = `${variables.map(assignment).join(' ')} /usr/lib/ocf/resource.d/${agent} ${action}`;
      const result = await this.run(command, { isTerminal: true, limit: this.#limit });
      this.#record(command, result, { stdin_tty: true });

      const showsState = CHANGING_ACTIONS.includes(action) && (result.rc === 0 || !this.#state.needsSuccess);
      if (showsState && this.#state.command)
        await this.step(this.#state.command, `state after ${action}: ${this.#note}`);
    }
  }

  async poll(command: string, pattern: string, seconds: string) {
    const start = monotonicNow();
    let result = await this.quiet(command);
    while (!new RegExp(pattern).test(result.stdout + result.stderr) && secondsSince(start) < Number(seconds)) {
      await sleep(1);
      result = await this.quiet(command);
    }
    const note = `${this.#note} [repeated for ${Math.round(secondsSince(start))} s until /${pattern}/]`;
    this.#record(command, result, { note });
  }

  /** pcs is very slow under emulation, so it edits a file outside the guest. */
  off(words: string) {
    const start = monotonicNow();
    const command = words === 'new' ? 'cibadmin --empty > /root/cib.xml' : `pcs -f /root/cib.xml ${words}`;
    const { stdout, stderr, status } = spawnSync('chroot', [this.offlineRoot, 'bash', '--norc', '-c', command], {
      env: { ...ENVIRONMENT, HOME: '/root' },
      encoding: 'utf8',
    });
    if (words !== 'new') this.#record(command, { stdout, stderr, rc: status ?? 1, secs: secondsSince(start) });
  }

  async push() {
    const cib = readFileSync(join(this.offlineRoot, 'root/cib.xml'), 'utf8');
    for (const scope of ['resources', 'constraints']) {
      const stdin = new RegExp(`<${scope}(/>|>.*?</${scope}>)`, 's').exec(cib)?.[0];
      const { rc, stderr } = await this.run(`cibadmin --replace --scope ${scope} --xml-pipe`, { stdin });
      if (rc !== 0) console.log(`Warning: the ${scope} were not replaced: ${stderr}`);
    }
  }

  put(base64: string, path: string) {
    return prepare(this.run, `base64 -d > ${path} && chmod 755 ${path}`, base64);
  }

  #record(cmd: string, result: CommandResult, details: object = {}) {
    const t = Number((Date.now() / 1000 - result.secs).toFixed(2));
    const line = { t, node: 'node1', cmd, stdin: '', ...result, note: this.#note, ...details };
    if (this.#file) appendFileSync(this.#file, `${JSON.stringify(line)}\n`);
    console.log(`[${result.rc}] ${cmd.slice(-150)}`);
  }
}
