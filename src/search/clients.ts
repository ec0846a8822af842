import { Workload } from '../analysis/clients/workload';
import { type Observation, observe } from '../analysis/judge/observe';
import type { Service } from '../analysis/judge/services';
import { type Assessment, assessTrial, isWell } from '../analysis/recovery/assessment';
import type { RecoveryWatch } from '../analysis/recovery/watch';
import type { Runtime } from '../kernel/runtime';
import type { World } from '../world/world';
import type { Harm } from './harm';

const served = ({ services }: Observation) =>
  services.flatMap((state) => (isWell(state) && !state.service.isDisabled ? state.service : []));

/** The clients of a run and all that they have been told. Like a world, it is never changed. */
export interface Clients {
  /** The services that worked when they connected. */
  readonly expected: readonly Service[];
  readonly workload: Workload;
  readonly observation: Observation;
}

export function connect(runtime: Runtime, before?: Observation): Clients {
  const observation = observe(runtime.world, before);
  const expected = served(observation);
  return { expected, observation, workload: new Workload(runtime, observation, expected) };
}

export const looked = (clients: Clients, world: World): Clients => ({
  ...clients,
  observation: observe(world, clients.observation),
});

/** Each client writes once, and reads back all that it has written. */
export function written(before: Clients, runtime: Runtime): Clients {
  const clients = looked(before, runtime.world);
  const workload = clients.workload.fork(runtime, clients.observation);
  workload.use(clients.observation);
  return { ...clients, workload };
}

export const lostWrites = ({ expected, workload }: Clients): Harm[] =>
  expected
    .flatMap(({ id }) => workload.symptomsOf(id, { isUp: false, mayInterrupt: false }))
    .filter((symptom) => symptom.kind === 'lost-writes');

export function assessed({ expected, observation }: Clients, watch: RecoveryWatch): Assessment {
  const stateOf = ({ id }: Service) =>
    observation.services.find(({ service }) => service.id === id && !service.isDisabled);

  return assessTrial({ expected, stateOf, watch });
}
