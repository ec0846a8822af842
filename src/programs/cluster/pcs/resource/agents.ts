import { type Agent, agentName } from '../agents';
import type { Pcs } from '../context';
import { LibraryError, PcsError } from '../errors';
import { compareText, error, warning } from '../reports';
import { PcsUsageError } from '../router';
import { type AgentId, agentNamed, installedAgent, missingAgent, resolveAgent } from './agent';
import { agentOperations, uniqueIntervals } from './operation';
import { oneLine } from './parameter-text';

const byCase = (first: string, second: string) => compareText(first.toLowerCase(), second.toLowerCase());

export function standards(pcs: Pcs, args: string[]): void {
  if (args.length > 0) throw new PcsUsageError();
  for (const name of pcs.installation.agents.standards())
    if (name !== 'stonith' && pcs.profile.resource.standards.includes(name)) pcs.print(name);
}

export function providers(pcs: Pcs, args: string[]): void {
  if (args.length > 0) throw new PcsUsageError();
  for (const name of pcs.installation.agents.providers()) pcs.print(name);
}

/** Full names of agents that aren't fence agents. */
function agentIds(pcs: Pcs): AgentId[] {
  const { agents } = pcs.installation;
  return agents.standards().flatMap((standard): AgentId[] => {
    if (standard === 'stonith') return [];
    if (standard !== 'ocf') return agents.types(standard, null).map((type) => ({ standard, provider: null, type }));
    return agents
      .providers()
      .flatMap((provider) =>
        (agents.listed?.(provider) ?? agents.types('ocf', provider)).map((type) => ({ standard, provider, type })),
      );
  });
}

/** `pcs resource agents [standard[:provider]]`. */
export function agents(pcs: Pcs, args: string[]): void {
  if (args.length > 1) throw new PcsUsageError();
  const [filter] = args;
  const types = agentIds(pcs)
    .filter((id) => {
      if (filter === undefined) return true;
      const [standard, provider] = filter.split(':');
      return id.standard === standard && (provider === undefined || id.provider === provider);
    })
    .map((id) => id.type);
  if (types.length === 0) throw new PcsError(`No agents found${filter === undefined ? '' : ` for ${filter}`}`);
  for (const type of [...types].sort(byCase)) pcs.print(type);
}

const describedAgents = async ({ installation: { agents } }: Pcs) => (await agents.withDescriptions?.()) ?? agents;

const WIDTH = 80;

/** A name and its description, wrapped with the description's own indent. */
function listLine(name: string, description: string | null): string[] {
  if (description === null || description === '') return [name];
  const head = `${name} - `;
  const lines: string[] = [];
  let line = head;
  for (const word of description.split(/\s+/)) {
    const fresh = line === head || line.trim() === '';
    if (!fresh && line.length + 1 + word.length > WIDTH) {
      lines.push(line);
      line = ' '.repeat(head.length) + word;
    } else line += fresh ? word : ` ${word}`;
  }
  lines.push(line);
  return lines;
}

/** `pcs resource list`. */
export async function list(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 1) throw new PcsUsageError();
  const [filter] = args;
  const matching = agentIds(pcs)
    .map((id) => ({ id, name: agentName(id) }))
    .filter(({ name }) => filter === undefined || name.toLowerCase().includes(filter.toLowerCase()));
  if (matching.length === 0) {
    throw new PcsError(
      filter === undefined
        ? 'No resource agents available. Do you have resource agents installed?'
        : 'No resource agents matching the filter.',
    );
  }
  matching.sort((first, second) => compareText(first.name, second.name));
  const source = await describedAgents(pcs);
  for (const { id, name } of matching) {
    const agent = source.agent(id.standard, id.provider, id.type);
    if (pcs.options.has('--nodesc')) pcs.print(name);
    else if (!agent && id.standard === 'ocf') pcs.report(warning(missingAgent(pcs, id)));
    else for (const line of listLine(name, agent?.shortdesc ?? null)) pcs.print(line);
  }
}

/** Programs that are named as fence agents are, and aren't any. */
const NOT_AGENTS: readonly string[] = [
  'ack_manual check kdump_send legacy na node nss_wrapper pcmk sanlockd tool virtd vmware_helper',
].flatMap((names) => names.split(' ').map((name) => `fence_${name}`));

/** `pcs stonith list`. */
export async function listFence(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 1) throw new PcsUsageError();
  const [filter] = args;
  const types = pcs.installation.agents
    .types('stonith', null)
    .filter((type) => !NOT_AGENTS.includes(type))
    .filter((type) => filter === undefined || type.toLowerCase().includes(filter.toLowerCase()))
    .filter((type) => pcs.installation.agents.agent('stonith', null, type) !== undefined);
  if (types.length === 0) {
    throw new PcsError(
      filter === undefined
        ? 'No stonith agents available. Do you have fence agents installed?'
        : 'No stonith agents matching the filter.',
    );
  }
  const source = await describedAgents(pcs);
  for (const type of [...types].sort(byCase)) {
    const agent = source.agent('stonith', null, type);
    if (pcs.options.has('--nodesc')) pcs.print(type);
    else for (const line of listLine(type, agent?.shortdesc ?? null)) pcs.print(line);
  }
}

/** Default operations: the name, then their attributes. */
function operationLines(pcs: Pcs, agent: Agent, standard: string): string[] {
  const operations = uniqueIntervals(pcs, agentOperations(agent, standard, false));
  return operations.flatMap((operation) => [
    `  ${operation.get('name')}:`,
    ...pcs.profile.resource
      .operationLines(
        [...operation]
          .filter(([key]) => key !== 'name')
          .sort(([first], [second]) => compareText(first, second))
          .map(([key, value]) => `${key}=${value}`),
      )
      .map((line) => `    ${line}`),
  ]);
}

/**
 * The agent of that name. A type that none or several agents have is all that is said; a full name that is none is an
 * error like any other, with the closing line.
 */
function describedAgent(pcs: Pcs, name: string): AgentId {
  if (name.includes(':')) return resolveAgent(pcs, name);
  const answer = agentNamed(pcs, name);
  if ('id' in answer) return answer.id;
  throw new PcsError(answer.message);
}

/** `pcs resource describe` and `pcs stonith describe`. */
export function describeAgent(stonith: boolean) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const [name, ...rest] = args;
    if (name === undefined || rest.length > 0) throw new PcsUsageError();
    if (!stonith && name.startsWith('stonith:')) {
      pcs.deprecated(
        "Ability of this command to accept stonith / fence agents is deprecated and will be removed in a future release. Please use 'pcs stonith describe' instead.",
      );
    }
    const id = stonith ? { standard: 'stonith', provider: null, type: name } : describedAgent(pcs, name);
    const agent = installedAgent(pcs, id, await describedAgents(pcs));
    if (!agent) {
      pcs.report(error(missingAgent(pcs, id)));
      throw new LibraryError();
    }
    const title = stonith || id.standard === 'stonith' ? id.type : agentName(id);
    pcs.print(agent.shortdesc === null ? title : `${title} - ${agent.shortdesc}`);
    if (agent.longdesc !== null) {
      pcs.print('');
      pcs.print(oneLine(agent.longdesc));
    }
    const shown = agent.parameters.filter(
      (parameter) => pcs.options.has('--full') || (!parameter.advanced && !parameter.deprecated),
    );
    if (shown.length > 0) {
      pcs.print('');
      pcs.print(stonith || id.standard === 'stonith' ? 'Stonith options:' : 'Resource options:');
      const lines = pcs.profile.resource.parameterLines(shown, id.standard, pcs.options.has('--full'));
      for (const line of lines) pcs.print(line);
    }
    pcs.print('');
    pcs.print('Default operations:');
    for (const line of operationLines(pcs, agent, id.standard)) pcs.print(line);
  };
}
