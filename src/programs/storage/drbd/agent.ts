import { agentLog } from '../../../agents/ocf/agent-log';
import { missingCommand } from '../../../agents/ocf/commands';
import { remembered } from '../../../kernel/remembered';
import { setAttribute } from '../../../pacemaker/attributes/attributes';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../../pacemaker/executor/agent';
import type { Outcome } from '../../../storage/drbd/denials';
import { down } from '../../../storage/drbd/requests';
import { demote, promote } from '../../../storage/drbd/roles';
import { type Side, sidesOn, volumesOf } from '../../../storage/drbd/side';
import { connectionsOf, hasQuorum, isDrbd9, statesOf } from '../../../storage/drbd/states';
import { CommandError } from '../../kit/errors';
import { CONFIG_FILE, readConfig } from './config';
import { loadDrbd } from './module';
import { type Plan, plansFor } from './plans';
import { adjust, ask, type Result } from './steps';

const RUN_MS = 100;
/** The agent tries until the operation's time is up. */
const RETRY_IN_A_SECOND = { again: 1000 };
type Answer = AgentResult | typeof RETRY_IN_A_SECOND;

const cachedConfig = remembered(readConfig, ({ name }, path) => `${name} ${path}`);

function caught<T>(work: () => T): T | CommandError {
  try {
    return work();
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

/** From 0 up: consistent only, good at a peer only, good but alone, good. */
function rankOf({ resource }: Side): number {
  const { role, disk } = statesOf(resource);
  const peers = connectionsOf(resource).map((connection) => statesOf(resource, connection).pdsk);
  if (role === 'Secondary' && !hasQuorum(resource)) return -1;
  if (disk === 'UpToDate') return role === 'Secondary' && peers.every((state) => state === 'DUnknown') ? 2 : 3;
  return peers.includes('UpToDate') ? 1 : disk === 'Consistent' ? 0 : -1;
}

/** One action of ocf:linbit:drbd. */
class Action {
  readonly name: string;
  readonly file: string;

  constructor(readonly call: AgentCall) {
    this.name = call.parameters.drbd_resource ?? '';
    this.file = call.parameters.drbdconf ?? CONFIG_FILE;
  }

  get side(): Side | undefined {
    return sidesOn(this.call.world, this.call.machine).find(({ resource }) => resource.name === this.name);
  }

  /** It has a logger of its own, which names it also when it is run by hand. */
  log(level: 'WARNING' | 'ERROR', text: string): void {
    const { log, resource, machine } = this.call;
    if (log) log(`drbd(${resource.id})[${machine.nextPid}]: ${level}: ${text}\n`);
    else agentLog(this.call, level, text);
  }

  #report(verb: string, { status, message }: CommandError): void {
    if (this.call.scratch.reported === message) return;
    this.call.scratch.reported = message;
    for (const line of [
      `Called drbdadm -c ${this.file} ${verb} ${this.name}`,
      `Exit code ${status}`,
      'Command output: ',
      `Command stderr: ${message}`,
    ])
      this.log('ERROR', `${this.name}: ${line}`);
  }

  #ask(verb: string, request: (side: Side) => Outcome): Result {
    const { side } = this;
    const result = side && ask(side, verb, request);
    if (result instanceof CommandError) this.#report(verb, result);
    return result;
  }

  /** The better its data, the more a node wants to be promoted. Its worst volume counts. */
  #score(): AgentResult {
    const { world, machine, resource, parameters } = this.call;
    const { side } = this;
    const rank = side ? Math.min(...volumesOf(side).map(rankOf)) : -1;
    const score = Number((parameters.adjust_master_score ?? '0 10 1000 10000').split(/\s+/)[rank]);
    if (machine.pacemaker)
      setAttribute(
        world,
        machine.name,
        machine.pacemaker.nodeName,
        `master-${resource.id}`,
        score ? String(score) : null,
      );
    return { rc: OCF.ok };
  }

  /** What is wrong with the clone that it runs in. */
  #misconfiguration(): string | undefined {
    const { parameters, action, machine } = this.call;
    const meta = (name: string) => parameters[`CRM_meta_${name.replaceAll('-', '_')}`];
    const limits = [
      ['clone-max', '-le', isDrbd9(machine) ? 32 : 2],
      ['clone-node-max', '=', 1],
      ['master-node-max', '=', 1],
      ['master-max', '-le', 2],
    ] as const;
    const wrong = limits.find(([name, , most]) => !(Number(meta(name)) <= most));
    if (wrong)
      return `meta parameter misconfigured, expected ${wrong.join(' ')}, but found ${meta(wrong[0]) ?? 'unset'}.`;
    return action === 'start' ? this.#missingNotifications() : undefined;
  }

  #missingNotifications(): string | undefined {
    const { CRM_meta_notify, ignore_missing_notifications } = this.call.parameters;
    return [CRM_meta_notify, ignore_missing_notifications].some((value) => /^(true|yes|on|1)$/i.test(value ?? ''))
      ? undefined
      : 'you really should enable notify when using this RA (or set ignore_missing_notifications=true)';
  }

  #start(plans: readonly Plan[]): Answer {
    const { world, machine, scratch, parameters } = this.call;
    if (!loadDrbd(world, machine)) return { rc: OCF.notInstalled, reason: 'Cannot load the drbd module.' };
    const result = scratch.since
      ? undefined
      : caught(() => plans.map((plan) => adjust(world, machine, plan)).find(Boolean));
    if (result === 'blocked') return RETRY_IN_A_SECOND;
    if (result) {
      this.#report('adjust', result);
      if (!result.message.includes("'drbdmeta ")) return { rc: OCF.error };

      this.#ask('down', down);
      return { rc: OCF.error, reason: 'failed to attach' };
    }
    // The peer may have newer data: give it a moment before asking to be promoted.
    scratch.since ??= String(world.now);
    const isPatient = world.now < Number(scratch.since) + 1000 * Number(parameters.wfc_timeout ?? 5);
    return isPatient && !(this.side && connectionsOf(this.side.resource).every(({ peer }) => peer))
      ? RETRY_IN_A_SECOND
      : this.#score();
  }

  /** A start ends as secondary, also where it finds a primary. */
  #startAsSecondary(plans: readonly Plan[]): Answer {
    if (this.side?.resource.role === 'Primary') {
      this.log('WARNING', `${this.name} already Primary, demoting.`);
      if (this.#ask('secondary', demote)) return RETRY_IN_A_SECOND;
    }
    return this.#start(plans);
  }

  #promote(): Answer {
    if (!this.side) return { rc: OCF.error, reason: 'cannot promote a resource that was not started' };

    const result = this.#ask('primary', (side) => promote(side));
    if (result instanceof CommandError && result.status === 17) return { rc: OCF.error };
    return result ? RETRY_IN_A_SECOND : this.#score();
  }

  #demote(): Answer {
    if (this.side) return this.#ask('secondary', demote) ? RETRY_IN_A_SECOND : this.#score();

    // The real agent says "promote" here too.
    this.log('ERROR', 'Trying to promote a resource that was not started');
    return { rc: OCF.error };
  }

  #stop(): Answer {
    return this.#ask('down', down) ? RETRY_IN_A_SECOND : this.#score();
  }

  #withoutConfiguration(refusal: CommandError): Answer {
    const reason = `DRBD resource ${this.name} not found in configuration file ${this.file}.`;
    if (this.call.action !== 'stop') return { rc: OCF.notInstalled, reason };
    this.call.log?.(`ocf-exit-reason:${reason}\n`);
    this.log(
      'ERROR',
      `validate error '${OCF.notInstalled}' on stop! Trying 'drbdsetup down ${this.name}' directly to avoid fencing...`,
    );
    if ('again' in this.#stop()) return RETRY_IN_A_SECOND;
    this.log('ERROR', 'fencing of this node narrowly avoided. FIX YOUR SETUP!');
    this.#report('down', refusal);
    return { rc: OCF.ok };
  }

  run(): Answer {
    const { machine, action, intervalMs, log, parameters } = this.call;
    const missingTool = missingCommand(this.call, 'drbdadm');
    if (missingTool) return missingTool;

    const isProbeByHand = parameters.CRM_meta_interval === '0';
    const isProbe = action === 'monitor' && (log ? isProbeByHand : intervalMs === 0);
    if (isProbe && !parameters.CRM_meta_clone_max) return { rc: OCF.notConfigured, reason: this.#misconfiguration() };

    // The cluster probes every node, also those that are never to have a copy.
    if (isProbe && !this.side) return { rc: OCF.notRunning };
    const isChecked = action === 'start' || (action === 'monitor' && (!this.side || !log));
    const reason = this.name === '' ? 'No resource name specified!' : isChecked && this.#misconfiguration();
    if (reason && action !== 'stop') return { rc: OCF.notConfigured, reason };
    const plans = caught(() => plansFor(machine, cachedConfig(machine, this.file), this.name));
    if (plans instanceof CommandError) return this.#withoutConfiguration(plans);

    const changesRole = action === 'promote' || action === 'demote';
    const refusal = changesRole && this.#missingNotifications();
    if (refusal) return { rc: OCF.notConfigured, reason: refusal };

    switch (action) {
      case 'start':
        return this.#startAsSecondary(plans);
      case 'reload':
        return this.#start(plans);
      case 'stop':
        return this.#stop();
      case 'promote':
        return this.#promote();
      case 'demote':
        return this.#demote();
      case 'monitor':
        this.#score();
        return { rc: this.side ? (this.side.resource.role === 'Primary' ? OCF.promoted : OCF.ok) : OCF.notRunning };
      case 'notify':
        return this.#score();
      default:
        return { rc: action === 'validate-all' ? OCF.ok : OCF.unimplemented };
    }
  }
}

/** ocf:linbit:drbd: started is secondary, promoted is primary. */
export const agent: AgentBehaviour = {
  begin(call) {
    if (call.log && !call.parameters.crm_feature_set)
      new Action(call).log('WARNING', 'You may be disappointed: This RA is intended for pacemaker 1.0 or better!');
    return RUN_MS;
  },
  finish: (call) => new Action(call).run(),
};
