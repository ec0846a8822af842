/** The services of the repaired cluster, named so that a student's resources may have other ids. */

import type { Primitive } from '../../analysis/facts/primitives';
import { socketsOf } from '../../analysis/judge/listeners';
import type { Observation, ServiceState } from '../../analysis/judge/observe';
import type { Baseline } from '../../analysis/stress/baseline';
import { entryOf } from '../../kernel/records';
import type { CheckFile } from '../../lab/format/schema';
import { asTranslated, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Context } from '../proposals/effect';
import { nameOf } from '../proposals/selectors';
import { DEMANDS, MESSAGES } from './messages';

export interface WatchedService {
  readonly id: string;
  readonly name: Translated;
  /** "The website answers". */
  readonly text: Translated;
  /** Of its last resource, which needs the others. */
  readonly selector: string;
  readonly address?: string;
  /** Passes while it works for its clients. */
  readonly check: CheckFile;
  /** Where it runs at rest, unless it is a clone. */
  readonly holder?: string;
  /** The processes that listen for its clients. */
  readonly servers: readonly string[];
}

/** Each is a chip in every row. */
const SERVICES_MAX = 3;
const WEB_PORT = 80;

/** The context of goals that are proposed before there is a ticket. */
export const contextOf = (world: World, start: World, typed = ''): Context => ({
  world,
  start,
  typed,
  prescribed: new Set(),
  prose: '',
  shown: '',
  asksFor: () => false,
});

/** A student may delete a resource and create it again, so not even one of the start goes by its id. */
export const selectorOf = (primitive: Primitive, world: World): string =>
  nameOf(primitive, contextOf(world, { ...world, machines: {} })).selector;

function watched({ service, holders }: ServiceState, { world, endpoints }: Baseline): WatchedService {
  const selector = selectorOf(service.primitives.at(-1) as Primitive, world);
  const own = endpoints.filter((each) => each.service === service.id);
  const endpoint = own.find(({ port }) => port !== null) ?? own[0];
  const isWebsite = endpoint?.port === WEB_PORT;
  const name =
    isWebsite && endpoints.every(({ address, port }) => port !== WEB_PORT || address === endpoint.address)
      ? MESSAGES.website
      : asTranslated(service.id);

  const machine = entryOf(world.machines, holders[0] ?? '');
  const servers = machine ? [...new Set(socketsOf(machine, service).map(({ process }) => process))] : [];
  const about = { id: service.id, name, selector, servers, ...(service.kind === 'single' && { holder: holders[0] }) };
  if (!endpoint) return { ...about, text: DEMANDS.runs(name), check: { works: selector } };

  const { address, port, client } = endpoint;
  const target = isWebsite ? `http://${address}` : [address, port ?? []].flat().join(':');
  return { ...about, address, text: DEMANDS.answers(name), check: { servedAt: { address: target, from: client } } };
}

/** Those that work, with clients' first. A clone counts only if there is nothing that it could be there for. */
export function servicesIn(baseline: Baseline): WatchedService[] {
  const working = baseline.observation.services.filter(({ service, isUp }) => isUp && !service.isDisabled);
  const all = working.map((state) => watched(state, baseline));
  const single = all.filter(({ address, holder }) => address ?? holder);

  return (single.length > 0 ? single : all)
    .toSorted(
      (one, other) => other.servers.length - one.servers.length || Number(!one.address) - Number(!other.address),
    )
    .slice(0, SERVICES_MAX);
}

/** Another cluster may have the service under another id, and another site has one of the same. */
export function stateOf({ id, address }: WatchedService, { services }: Observation): ServiceState | undefined {
  const alike = services.filter(
    ({ service }) => service.id === id || (address && service.primitives.some((each) => each.address === address)),
  );
  return alike.find(({ isUp }) => isUp) ?? alike[0];
}
