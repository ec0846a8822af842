import { stripVTControlCharacters } from 'node:util';
import { isIdle } from '../../analysis/facts/clusters';
import { accountError } from '../../authoring/build/accounts';
import type { Command } from '../../authoring/build/command';
import { editedFile } from '../../authoring/build/command';
import { hiddenError } from '../../authoring/build/hidden-error';
import { whereItWorks } from '../../authoring/build/other-reading';
import { RoleFollower } from '../../authoring/build/role-follower';
import { ScriptWriter, WATCHES } from '../../authoring/build/script-form';
import { ENDS_MACHINE, endsRemoteMachine } from '../../authoring/build/shutdowns';
import type { Omission } from '../../authoring/guess/omissions';
import { guessWriteMode } from '../../authoring/guess/write-mode';
import { entryOf } from '../../kernel/records';
import { describeEffects, effectsBetween, principal } from '../../lab/effects';
import { Sandbox, STEP_LIMIT_MS } from '../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { Danger } from '../../world/danger';
import type { World } from '../../world/world';
import type { Entry } from '../transcript';
import { TranscriptPlayer } from '../transcript-player';
import { isExpected } from './expected';
import type { Procedure } from './procedure';

/** Long enough for a cluster to notice a lost node or server, and for a fenced node to boot. */
const NOTICE_MS = 60_000;
const REST_MAX_MS = 120_000;
const KILLED = 137;
const OLDER_SYNTAX = /has been replaced with .* Changes in pcs-0\.11/;
const LINK_FIELDS = ['nics', 'up', 'plugged', 'addresses', 'address', 'sockets', 'port'];

const DANGERS: Readonly<Record<`danger.${Danger['kind']}`, string>> = {
  'danger.two-partitions': 'has two partitions that both run resources',
  'danger.active-twice': 'is active on several machines',
  'danger.mounted-twice': 'is mounted on several machines',
  'danger.ticket-twice': 'is granted to several sites',
};

/** The first unexpected failure or danger. */
export class CheckFailure extends Error {
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message);
  }
}

function print(text: string): void {
  if (text !== '') process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
}

const promptOf = (user: string, machine: string) => `[${user}@${machine} ~]${user === 'root' ? '#' : '$'} `;

/** Whether a machine, a cluster member or a server has come or gone, or a link has changed. */
const isDisturbed = (before: World, after: World) =>
  Object.values(after.machines).some(({ name, power, boot, corosync, network }) => {
    const was = entryOf(before.machines, name);
    if (was?.power !== power || was.boot !== boot || !was.corosync !== !corosync) return true;
    return corosync !== null && JSON.stringify(was.network, LINK_FIELDS) !== JSON.stringify(network, LINK_FIELDS);
  });

/** Plays the steps of a procedure, and prints them as a terminal would. Its methods throw CheckFailure. */
export class Player {
  readonly simulation: Sandbox;
  readonly typed: ScriptStep[] = [];
  /** The edits that couldn't be made, wholly or in part. */
  readonly skippedEdits: Omission[] = [];
  readonly #roles = new RoleFollower();
  readonly #transcript: TranscriptPlayer;
  readonly #writer: ScriptWriter;
  readonly #showsEffects: boolean;
  /** The history up to here has no danger. */
  #checked: number;

  constructor({ world, password }: Procedure, showsEffects: boolean) {
    this.simulation = new Sandbox(world, { turns: Number.POSITIVE_INFINITY });
    this.#transcript = new TranscriptPlayer(this.simulation);
    this.#writer = new ScriptWriter(password, guessWriteMode);
    this.#showsEffects = showsEffects;
    this.#checked = world.sequence;
  }

  async play(step: Entry | Command): Promise<void> {
    const before = this.simulation.world;
    if ('machines' in step) await this.#follow(step);
    else if (step.kind === 'step') await this.#type(step);
    else await this.#direct(step);

    if (this.#showsEffects)
      for (const { en } of describeEffects(principal(effectsBetween(before, this.simulation.world)))) print(`# ${en}`);
    this.#checkDangers(step.line);
  }

  /** Lets the cluster react to the step at `line`. */
  async settle(line: number, noticeMs = NOTICE_MS): Promise<void> {
    const { simulation } = this;
    await simulation.wait(noticeMs);

    const deadline = simulation.world.now + REST_MAX_MS;
    while (!isIdle(simulation.world) && simulation.world.now < deadline) await simulation.wait(1000);
    this.#checkDangers(line);
  }

  /** A text's reader answers a command's questions, and waits for the cluster before going on. */
  async #follow(command: Command): Promise<void> {
    const { line, file } = command;
    const before = this.simulation.world;
    const edited = editedFile(command.command);
    if (edited && !file && !command.opensEditor)
      return this.#skip(line, `the edit of ${edited}, for which no lines were found`);

    if (WATCHES.test(command.command.replace(/^sudo /, '')))
      print(`# not played, since it runs until it is interrupted: ${command.command.split('\n', 1)[0]}`);

    for (const machine of this.#roles.machinesFor(command, before)) {
      const step = this.#writer.stepFor(command, machine, this.simulation.world);
      if (!step) continue;

      const error = accountError(command, machine, this.simulation.world);
      if (error) throw new CheckFailure(line, error);

      const { machine: node } = await whereItWorks(this.simulation.world, step, command);
      const limit = STEP_LIMIT_MS / 1000;
      await this.#type({ kind: 'step', node, cmd: step.command, user: step.user, stdin: '', limit, line }, command);
    }

    const unwritten = this.#writer.unwritten.get(command);
    if (unwritten) this.#skip(line, `these lines for ${file?.path}: ${unwritten.join(' · ')}`);

    await this.settle(line, isDisturbed(before, this.simulation.world) ? NOTICE_MS : 1000);
  }

  #skip(line: number, what: string): void {
    print(`# not played: ${what}`);
    this.skippedEdits.push({ line, what });
  }

  async #type({ node, cmd, user, stdin, limit, line }: Entry & { kind: 'step' }, shown?: Command): Promise<void> {
    const { simulation } = this;
    const before = simulation.world;
    print(promptOf(user, node) + cmd);
    this.typed.push({ machine: node, user, command: cmd, line });

    const machine = entryOf(before.machines, node);
    if (machine?.power !== 'running')
      throw new CheckFailure(line, machine ? `${node} is not running` : `there is no machine ${node}`);

    // A shell such as targetcli's goes on after an error, and exits with 0.
    const innerStatuses: number[] = [];
    simulation.processes.onSubcommand = () => (status) => void innerStatuses.push(status);

    const { stdout, stderr, status } = await simulation.command(node, cmd, {
      isShown: true,
      user,
      stdin,
      limit: limit * 1000,
    });
    const printed = stripVTControlCharacters(stdout + stderr);
    print(printed);
    print(simulation.processes.notices.take(simulation.world));
    print(simulation.processes.notices.takeNotes('en'));

    if (status === KILLED && ENDS_MACHINE.test(cmd)) return simulation.waitForReboots(before, [node]);
    if (endsRemoteMachine(cmd, printed)) return simulation.waitForReboots(before);
    if (shown?.mustFail && status === 0 && !hiddenError(cmd, printed))
      throw new CheckFailure(line, `exit status 0 on ${node}, but it must fail: ${cmd.split('\n')[0]}`);
    if (shown && isExpected(cmd, shown, status, printed)) return;
    if (status !== 0) {
      const remark = OLDER_SYNTAX.test(printed) ? ' (pcs 0.10 of EL 8 has this command, and is not simulated)' : '';
      throw new CheckFailure(line, `exit status ${status} on ${node}: ${cmd.split('\n')[0]}${remark}`);
    }

    const hidden = hiddenError(cmd, printed);
    if (hidden) throw new CheckFailure(line, `on ${node}: ${hidden}`);

    const refused = innerStatuses.findIndex((inner) => inner !== 0);
    const input = cmd.split('\n')[refused + 1];
    if (refused >= 0 && input !== undefined)
      throw new CheckFailure(shown?.inputLines?.[refused] ?? line + refused + 1, `refused on ${node}: ${input}`);
  }

  async #direct(entry: Exclude<Entry, { kind: 'step' }>): Promise<void> {
    if (entry.kind === 'wait') print(`wait# ${entry.seconds}`);
    if (entry.kind === 'fault') print(`fault# ${JSON.stringify(entry.fault)}`);

    const result = await this.#transcript.play(entry);
    if ('error' in result) throw new CheckFailure(entry.line, String(result.error));
    if ('lost' in result && Array.isArray(result.lost) && result.lost.length > 0)
      throw new CheckFailure(entry.line, `confirmed writes were lost: ${JSON.stringify(result.lost)}`);
  }

  #checkDangers(line: number): void {
    const { history, sequence } = this.simulation.world;
    for (const { id, kind, facts } of history) {
      const danger = id >= this.#checked && entryOf<string>(DANGERS, kind);
      if (danger && 'what' in facts && 'machines' in facts)
        throw new CheckFailure(line, `danger: ${facts.what} ${danger} (${facts.machines})`);
    }
    this.#checked = sequence;
  }
}
