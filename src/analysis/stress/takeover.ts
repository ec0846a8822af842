/** Whether a node can take over: the service is put there in a copy, and a client has to be served. */

import { weakMemoizeBy } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { findNode } from '../facts/clusters';
import type { Baseline } from './baseline';
import type { StressSymptom } from './finding';
import { Fork } from './fork';
import { lostOffers } from './lost-offers';
import { force } from './move';
import { clientSymptoms, failureOn, refusals } from './symptoms';

export interface Takeover {
  readonly machine: string;
  /** `forbidden`: the cluster won't put it there, as with a ban, standby or a lack of capacity. */
  readonly outcome: 'served' | 'offline' | 'forbidden' | 'not-served';
  /** What was seen if a client was not served. */
  readonly symptoms: readonly StressSymptom[];
  /** The copy, if the service has come to run on the machine. */
  readonly moved?: World;
}

/** `resource` is a service or one of its primitives. The cluster's own constraints stay in force. */
export const tryTakeover = weakMemoizeBy(attempt, (resource, machine, _pause?) => `${resource} ${machine}`);

async function attempt(baseline: Baseline, resource: string, machine: string, pause?: Pause): Promise<Takeover> {
  const { world, topology, observation } = baseline;
  const result = (outcome: Takeover['outcome'], symptoms: StressSymptom[] = []) => ({ machine, outcome, symptoms });
  const service = topology.services.find((each) => [each, ...each.primitives].some(({ id }) => id === resource));
  if (!findNode(world, machine)?.node.online) return result('offline');
  if (!service) return result('forbidden');
  // A clone is there already, so what has to move is the address through which clients use it.
  const entrance = observation.addresses.find(({ answers }) => answers.some((each) => each.service === service.id));
  const moved = (service.kind === 'clone' && topology.services.find(({ id }) => id === entrance?.owner)) || service;
  const fork = new Fork(baseline);
  fork.sandbox.runtime.pause = pause ?? baseline.pause;
  const { observer } = fork;
  const holds = (each = service) => observer.stateOf(each).holders.includes(machine);
  try {
    if (!holds(moved)) {
      fork.write();
      if ((await force(fork, moved, machine)) !== null) return result('forbidden');
    }
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return result('not-served', [{ kind: 'unfinished' }]);
  }
  const symptoms =
    holds() && observer.isWell(service)
      ? [...refusals(observer, service), ...lostOffers(observer, service), ...clientSymptoms(fork, service, true)]
      : [failureOn(fork, service, machine)];
  return { ...result(symptoms.length > 0 ? 'not-served' : 'served', symptoms), ...(holds() && { moved: fork.world }) };
}

/** Lost writes are a weakness of their own, which a lab without shared storage tolerates. */
export const isServed = ({ outcome, symptoms }: Takeover): boolean =>
  outcome === 'served' || (outcome === 'not-served' && symptoms.every(({ kind }) => kind === 'lost-writes'));
