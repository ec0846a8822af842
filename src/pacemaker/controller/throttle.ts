/** Limits the actions that a transition runs at once: as configured, and while a node is busy, as under the `load` fault. */

import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { checkLoadLater, isLoaded, loadAverages, loadOf } from '../../machine/load-average';
import { settingsOf } from '../../machine/systemd/sysconfig';
import type { ActiveAction, ActiveSynapse, ActiveTransition } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';
import { liveOption } from './options';

/** Default of `load-threshold`, as a fraction of one processor. */
const TARGET = 0.8;
/** Load is high when it exceeds this multiple of load-threshold. */
const HIGH = 2;

function isBusy(world: World, machine: PacemakerMachine): boolean {
  if (machine.load === undefined && machine.loadAverages === undefined) return false;

  const percent = Number.parseFloat(liveOption(machine, 'load-threshold') ?? '');
  const target = percent > 0 ? percent / 100 : TARGET;
  return loadOf(world, machine) > HIGH * target * machine.cpus;
}

/** The controller's regular look at the load of its machine. */
export function checkLoad(world: World, payload: { machine: string }): void {
  const machine = entryOf(world.machines, payload.machine);
  if (!machine || !isLoaded(world, machine)) return;

  checkLoadLater(world, machine);
  if (!hasPacemaker(machine) || machine.pacemaker.remote || !isBusy(world, machine)) return;

  const [minute] = loadAverages(world, machine);
  logMessage(world, machine, 'controld', 'notice', `High CPU load detected: ${minute}0000`);
}

/** The most actions that may be in flight, or 0 for no limit. `configured` is the value of batch-limit. */
function jobLimit(world: World, members: readonly PacemakerMachine[], configured: number): number {
  if (!members.some((machine) => isBusy(world, machine))) return configured;
  const limit = Math.max(1, Math.floor(members.length / 2));
  return configured === 0 ? limit : Math.min(configured, limit);
}

const count = (text: string | undefined): number => Math.max(0, Number.parseInt(text ?? '', 10) || 0);

const isMigration = ({ operation }: ActiveAction): boolean =>
  operation === 'migrate_to' || operation === 'migrate_from';

/** The nodes whose action limit an action counts against. A migration counts on both its source and its target. */
function nodesOf(action: ActiveAction): string[] {
  if (action.kind !== 'rsc_op') return [];
  const { CRM_meta_migrate_source: source, CRM_meta_migrate_target: target } = action.attributes;
  return (isMigration(action) ? [source, target] : [action.node]).flatMap((node) => node ?? []);
}

/** The number of synapses that have fired but not finished. */
export function inFlight({ fired, completed, incomplete }: ActiveTransition): number {
  return fired - completed - incomplete;
}

/** Returns a predicate that tells whether a synapse may fire now, or null if no limit applies to the transition. */
export function throttleOf(
  world: World,
  dc: PacemakerMachine,
  transition: ActiveTransition,
): ((synapse: ActiveSynapse) => boolean) | null {
  const members = partition(world, dc.name);
  const total = jobLimit(world, members, transition.batchLimit);
  const migrations = count(liveOption(dc, 'migration-limit'));
  const usual = liveOption(dc, 'node-action-limit');
  const jobs = new Map<string, number>();
  for (const member of members) {
    const limit = count(settingsOf(member, 'pacemaker').PCMK_node_action_limit ?? usual);
    if (limit > 0) jobs.set(member.pacemaker.nodeName, limit);
  }
  if (total <= 0 && migrations === 0 && jobs.size === 0) return null;

  const hasRoom = (action: ActiveAction, node: string): boolean => {
    const actions = plain(transition.synapses).flatMap((synapse) => synapse.actions);
    const running = actions.filter((each) => each.state === 'fired' && nodesOf(each).includes(node));
    if (running.length >= (jobs.get(node) ?? Number.POSITIVE_INFINITY)) return false;
    return migrations === 0 || !isMigration(action) || running.filter(isMigration).length < migrations;
  };
  return ({ actions }) => {
    if (actions.every(({ kind }) => kind === 'pseudo_event')) return true;
    if (total > 0 && inFlight(transition) >= total) return false;
    return actions.every((action) => nodesOf(action).every((node) => hasRoom(action, node)));
  };
}
