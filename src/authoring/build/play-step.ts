import { isIdle } from '../../analysis/facts/clusters';
import { entryOf } from '../../kernel/records';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import type { Reading } from '../explicit/model';
import { IMPORT } from '../messages';
import { afterIdling, atRest, hasEffect, type Outcome, runStep } from '../run-step';
import type { Step } from '../script-text';
import { accountError } from './accounts';
import { type Command, editedFile } from './command';
import { hiddenError } from './hidden-error';
import { whereItWorks } from './other-reading';
import { chosenAmong, nodesWithRole } from './role-follower';
import type { MachineOutput, StepResult } from './run';
import type { ScriptWriter } from './script-form';
import { endsRemoteMachine } from './shutdowns';

/** The state between two steps. It is never changed. */
export interface Fork {
  readonly world: World;
  readonly writer: ScriptWriter;
  /** The nodes that the last `active` or `standby` has found. */
  readonly roleNodes: readonly string[];
}

export interface ScriptLine extends Step {
  /** What it printed, if it failed. Such a line isn't part of the solution. */
  readonly error?: string;
  /** The line of the command's input that failed. */
  readonly inputAt?: number;
}

export interface PlayedStep {
  readonly after: Fork;
  readonly result: StepResult;
  /** What it adds to the solution. A command that only looks adds nothing. */
  readonly script: readonly ScriptLine[];
  readonly moved?: string;
  readonly ofUser?: string;
  readonly unsimulated?: string;
}

/** A cluster takes a while to notice these, so it can look idle just after them. */
const NOTICED_LATE =
  /(pcs|crm) cluster (start|stop)|crm node fence|(re)?start (corosync|pacemaker)|service (corosync|pacemaker)|--start\b|stonith fence|debug-stop|--force-stop|^ssh .*(reboot|poweroff|shutdown)|sysrq-trigger|virsh (destroy|start|reset|shutdown|reboot)|^(systemctl )?(poweroff|halt|shutdown)|\bp?kill(all)?\b/;
const PAUSE = /^(sudo )?sleep \S+( +#.*)?$/;
const NOT_FOUND = 127;
const ASKS = /^(inactive|disabled|failed|no|0|)\s*$|\n\s*Active: /;
const NOTICE_MS = 40_000;

export const afterNoticing = async (world: World): Promise<World> => atRest(await afterIdling(world, NOTICE_MS));

export function waitBetween(world: World, later: World): Step[] {
  const seconds = Math.round((later.now - world.now) / 1000);
  return seconds > 0 ? [{ machine: 'wait', user: 'root', command: String(seconds) }] : [];
}

async function outcomeOf(world: World, step: Step): Promise<Outcome> {
  const outcome = await runStep(world, step);
  const error = outcome.status === 0 && hiddenError(step.command, outcome.stderr);
  return error ? { ...outcome, status: 1, stderr: error } : outcome;
}

/** Types a command as a reader would, who waits for the cluster before looking at it, and tries again a little later what failed. */
class Typist {
  readonly script: ScriptLine[] = [];
  readonly outputs: MachineOutput[] = [];
  wasRefused = false;
  unsimulated?: string;

  constructor(
    public world: World,
    readonly command: Command,
    readonly action: Reading['action'],
  ) {}

  waitUntil(later: World): void {
    this.script.push(...waitBetween(this.world, later));
    this.world = later;
  }

  async type(planned: Step): Promise<void> {
    const { command, action } = this;
    // A file must not be written before the cluster has mounted its directory.
    if (!/\b(pcs|sleep) /.test(planned.command)) this.waitUntil(await atRest(this.world));

    const step = await whereItWorks(this.world, planned, command);
    const first = await outcomeOf(this.world, step);
    if (first.status === 0 && PAUSE.test(command.command)) return this.waitUntil(first.world);

    const { outcome, isLook } = await this.#patiently(step, first);
    const { status, stdout, stderr } = outcome;
    this.outputs.push({ machine: step.machine, status, text: stdout + stderr });

    const isNormal = status === 0 || isNoFailure(step, outcome, this.world, isLook);
    const isMeant = action === 'fails' ? status !== 0 : action === 'may-fail' && !isNormal;
    // Where no output shows the failure, a misspelt program is hardly what is meant.
    const isRefusal = isMeant && (command.output.length > 0 || action === 'fails' || status !== NOT_FOUND);
    this.wasRefused ||= isRefusal;

    if (status === 0) {
      this.unsimulated ??= stderr.match(/^.*not simulated.*/gm)?.join(' · ');
      this.script.push(...refusedInput(command, step, outcome));
      if (action === 'fails') this.script.push({ ...step, error: 'exit status 0, but it must fail' });
    }

    if (!isNormal && !isRefusal)
      this.script.push({ ...step, error: firstOutputLine(outcome) || `exit status ${status}` });
    else if (!isLook) {
      this.script.push(step);
      this.world = outcome.world;
    }
  }

  async #patiently(step: Step, outcome: Outcome): Promise<{ outcome: Outcome; isLook: boolean }> {
    const { world } = this;
    const isLook = !(await hasEffect(world, outcome.world, step.command));
    const isFinal = outcome.status === 0 ? !isLook || isIdle(world) : this.action === 'fails';
    if (isFinal) return { outcome, isLook };

    const later = await (outcome.status === 0 ? atRest(world) : afterNoticing(world));
    const again = await outcomeOf(later, step);
    if ((again.status === 0) === (this.action === 'fails')) return { outcome, isLook };

    this.waitUntil(later);
    return { outcome: again, isLook: !(await hasEffect(later, again.world, step.command)) };
  }

  get state(): StepResult['state'] {
    if (this.script.some(({ error }) => error !== undefined)) return 'failed';
    if (this.wasRefused) return 'refused';
    return this.script.some(({ machine }) => machine !== 'wait') ? 'changed' : 'looked';
  }
}

export async function playStep(before: Fork, command: Command, reading: Reading): Promise<PlayedStep> {
  const { role, file } = command;
  const writer = before.writer.fork();
  const typist = new Typist(before.world, command, reading.action);
  const { script, outputs } = typist;

  if (role) typist.waitUntil(await atRest(typist.world));
  const roleNodes = role && reading.node !== 'same' ? nodesWithRole(role, typist.world) : before.roleNodes;
  const machines = role ? chosenAmong(roleNodes, command.machines) : command.machines;

  const edited = file ? undefined : editedFile(command.command);
  for (const machine of PAUSE.test(command.command) ? machines.slice(0, 1) : machines) {
    const step = writer.stepFor(command, machine, typist.world);
    if (!step) continue;

    const obstacle = edited ? IMPORT.editor(edited).message.en : accountError(command, machine, typist.world);
    if (obstacle) script.push({ ...step, error: obstacle });
    else await typist.type(step);
  }

  if (NOTICED_LATE.test(command.command) && script.length > 0 && typist.state !== 'failed')
    typist.waitUntil(await afterNoticing(typist.world));

  const error = script.find((line) => line.error)?.error;
  const used = outputs.length > 0 ? outputs.map(({ machine }) => machine) : machines;
  return {
    after: { world: typist.world, writer, roleNodes },
    result: { state: typist.state, outputs, error, unwritten: writer.unwritten.get(command), reading },
    script,
    moved: used.find((machine) => !command.machines.includes(machine)),
    ofUser: writer.ofUsers.get(command),
    unsimulated: typist.unsimulated,
  };
}

/** The end of its machine, or an exit status that only answers a question, as that of `systemctl is-active` does. */
function isNoFailure({ machine, command }: Step, outcome: Outcome, before: World, isLook: boolean): boolean {
  const isRunning = (world: World) => entryOf(world.machines, machine)?.power === 'running';
  if (isRunning(before) && !isRunning(outcome.world)) return true;

  return endsRemoteMachine(command, outcome.stderr) || (isLook && outcome.stderr === '' && ASKS.test(outcome.stdout));
}

/** The lines that a program's own shell refused. It goes on after them, and ends without an error. */
function refusedInput({ input, output }: Command, step: Step, { inputStatuses = [], stderr }: Outcome): ScriptLine[] {
  const typed = input.length > 0 ? input : step.command.split('\n').slice(1);
  const complaints = stderr.split('\n');
  return inputStatuses.flatMap((status, at) => {
    const error = status === 0 ? undefined : complaints.shift();
    if (!error || output.includes(error)) return [];
    const command = typed[at] === undefined ? step.command : `targetcli ${typed[at]}`;
    return { ...step, command, inputAt: typed[at] === undefined ? undefined : at, error };
  });
}
