import { entryOf } from '../kernel/records';
import { profileOf } from '../machine/distribution/profile';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { DescribedAgent, MetadataProblem } from './describe';
import { NOT_IN_EL } from './facts/not-in-el';
import {
  fenceTypes,
  initScripts,
  isOwnFenceAgent,
  isOwnScript,
  ocfProviders,
  ocfTypes,
  originOf,
  unitPurpose,
  unitTypes,
} from './installed';
import { hasInitFile, hasInitScript } from './lsb';
import {
  type AgentAction,
  type AgentCatalogue,
  type AgentDescriptions,
  type AgentMetadata,
  loadAgents,
} from './metadata';
import { asPackagedOn } from './packaged-metadata';
import { hasStandIn, isRecordedAgent } from './stand-ins/choice';
import { standInMetadata } from './stand-ins/metadata';

/** Actions that the executor itself offers for units; all of them take up to 100 s. */
const unitActions = (suffix: string): readonly AgentAction[] => [
  ...['start', 'stop', 'status'].map((name) => ({ name, timeout: `100${suffix}` })),
  { name: 'monitor', timeout: `100${suffix}`, interval: `60${suffix}` },
  { name: 'meta-data', timeout: `5${suffix}` },
];

/** Actions that the executor assumes of every init script. */
const INIT_ACTIONS: readonly AgentAction[] = [
  { name: 'meta-data', timeout: '5' },
  ...['start', 'stop', 'status', 'restart', 'force-reload'].map((name) => ({ name, timeout: '15' })),
  { name: 'monitor', timeout: '15', interval: '15' },
];

function withDescriptions(agent: AgentMetadata, [short, long, parameters]: AgentDescriptions): DescribedAgent {
  return {
    ...agent,
    shortdesc: short ?? null,
    longdesc: long ?? null,
    parameters: agent.parameters.map(({ unique, ...parameter }) => ({
      ...parameter,
      uniqueGroup: parameter.uniqueGroup ?? (unique ? `__pcs_unique_group_${parameter.name}` : null),
      shortdesc: null,
      longdesc: entryOf(parameters, parameter.name) ?? null,
      advanced: false,
    })),
  };
}

function isAgent(found: DescribedAgent | MetadataProblem | undefined): found is DescribedAgent {
  return found !== undefined && 'parameters' in found;
}

/** The agents of one machine: what is installed there, and what its own scripts said of themselves. */
export interface Installed {
  readonly machine: Machine;
  /** By full name. */
  readonly scripts: ReadonlyMap<string, DescribedAgent | MetadataProblem>;
}

/** The installed agents, as configuration tools ask for them. Without a machine: all that are known. */
export class AgentSource {
  readonly #catalogue: AgentCatalogue;
  readonly #installed: Installed | null;

  constructor(catalogue: AgentCatalogue, installed: Installed | null = null) {
    this.#catalogue = catalogue;
    this.#installed = installed;
  }

  /** The same agents as a world's tool set has them. */
  of(world: Pick<World, 'tools'>): AgentSource {
    return new AgentSource(this.#catalogue.of(world), this.#installed);
  }

  async withDescriptions(): Promise<AgentSource> {
    return new AgentSource(await this.#catalogue.withDescriptions(), this.#installed);
  }

  /** The same facts for what is installed on a machine. */
  on(installed: Installed): AgentSource {
    return new AgentSource(this.#catalogue, installed);
  }

  /** Undefined: not installed, or it doesn't describe itself. */
  agent(standard: string, provider: string | null, type: string): DescribedAgent | undefined {
    const machine = this.#installed?.machine;
    const agent = { class: standard, provider, type };
    const described = this.#described(standard, provider, type);
    if (!machine || !isRecordedAgent(machine, agent) || !hasStandIn(machine, agent)) return described;
    const found = this.#catalogue.agent(standard, provider, type);
    const known = found && withDescriptions(found, this.#catalogue.descriptions(standard, provider, type));
    return standInMetadata(machine, agent, described ?? known);
  }

  #described(standard: string, provider: string | null, type: string): DescribedAgent | undefined {
    const machine = this.#installed?.machine;
    if (
      machine &&
      (standard === 'lsb' ? hasInitFile(machine, type) : standard === 'service' && hasInitScript(machine, type))
    )
      return { standard, provider: null, type, parameters: [], actions: INIT_ACTIONS, shortdesc: type, longdesc: null };
    if (standard === 'systemd' || standard === 'service') return this.#unit(standard, type);
    if (machine && standard === 'ocf' && provider !== null) {
      if (!ocfTypes(machine, provider).includes(type)) return undefined;
      if (isOwnScript(machine, provider, type)) {
        const said = this.#installed?.scripts.get(`ocf:${provider}:${type}`);
        return isAgent(said) ? said : undefined;
      }

      const origin = originOf(machine, provider, type);
      const original = this.#packaged(standard, origin.provider, origin.type);
      return original && { ...original, provider, type };
    }
    if (machine && standard === 'stonith') {
      if (!this.types(standard, null).includes(type)) return undefined;
      const said = this.#installed?.scripts.get(`stonith:${type}`);
      if (said) return isAgent(said) ? said : undefined;
    }
    return this.#packaged(standard, provider, type);
  }

  #packaged(standard: string, provider: string | null, type: string): DescribedAgent | undefined {
    const machine = this.#installed?.machine;
    const packaged = this.#catalogue.agent(standard, provider, type);
    const found = packaged && machine ? asPackagedOn(machine, packaged) : packaged;
    return found && withDescriptions(found, this.#catalogue.descriptions(standard, provider, type));
  }

  /** Any name may be a unit where no machine can be asked. */
  #unit(standard: string, type: string): DescribedAgent {
    const machine = this.#installed?.machine;
    const actions = unitActions(machine && profileOf(machine).pacemaker.bareSeconds ? '' : 's');
    const unit = { standard, provider: null, type, parameters: [], actions };
    if (!machine) return { ...unit, shortdesc: null, longdesc: null };
    return { ...unit, shortdesc: `systemd unit file for ${type}`, longdesc: unitPurpose(machine, type) ?? null };
  }

  /** Why a script's own metadata can't be used. */
  problem(standard: string, provider: string | null, type: string): MetadataProblem | undefined {
    const said = this.#installed?.scripts.get(`${standard}:${provider}:${type}`);
    return said === undefined || isAgent(said) ? undefined : said;
  }

  standards(): readonly string[] {
    return ['lsb', 'ocf', 'service', 'stonith', 'systemd'];
  }

  providers(): readonly string[] {
    if (this.#installed) return ocfProviders(this.#installed.machine);
    return ['heartbeat', 'openstack', 'pacemaker'].filter((name) =>
      this.#catalogue.names.some((agent) => agent.startsWith(`ocf:${name}:`)),
    );
  }

  /** The OCF agents that tools list. Those that the distribution lacks work by name, so that guides for others can be followed. */
  listed(provider: string): readonly string[] {
    const machine = this.#installed?.machine;
    const types = this.types('ocf', provider);
    if (!machine || provider !== 'heartbeat' || profileOf(machine).pacemaker.allAgents) return types;
    return types.filter((type) => !NOT_IN_EL.has(type) || isOwnScript(machine, provider, type));
  }

  types(standard: string, provider: string | null): readonly string[] {
    const machine = this.#installed?.machine;
    if (machine && standard === 'ocf' && provider !== null)
      return ocfTypes(machine, provider).filter(
        (type) => !this.#catalogue.isRemoved(`ocf:${provider}:${type}`) || isOwnScript(machine, provider, type),
      );
    if (machine && standard === 'lsb') return initScripts(machine);
    if (machine && standard === 'systemd') return unitTypes(machine);
    if (machine && standard === 'service') return [...new Set([...initScripts(machine), ...unitTypes(machine)])].sort();
    const prefix = provider === null ? `${standard}:` : `${standard}:${provider}:`;
    const known = this.#catalogue.names
      .filter((name) => name.startsWith(prefix))
      .map((name) => name.slice(prefix.length));
    if (!machine || standard !== 'stonith') return known;
    const plugins = profileOf(machine).pacemaker.gluePlugins ? known.filter((type) => !type.startsWith('fence_')) : [];
    const present = fenceTypes(machine).filter((type) => known.includes(type) || isOwnFenceAgent(machine, type));
    return [...plugins, ...present].sort();
  }
}

export async function loadAgentSource(): Promise<AgentSource> {
  return new AgentSource(await loadAgents());
}
