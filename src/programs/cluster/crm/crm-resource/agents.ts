import { absenceOf } from '../../../../agents/absence';
import { findAgent } from '../../../../agents/agents';
import { deviceDescription } from '../../../../agents/describe';
import { isOwnScript, unitPurpose } from '../../../../agents/installed';
import { metadataText } from '../../../../agents/metadata-text';
import { type AgentSource, loadAgentSource } from '../../../../agents/source';
import { fenceAgent } from '../../../../agents/stonith/run';
import { unitMetadata } from '../../../../agents/systemd/metadata';
import type { Process } from '../../../../shell/process';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBXML2 } from '../../../../xml/format';
import { parseXml } from '../../../../xml/parse';
import { fenceMetadata, scriptMetadata } from '../../agents/installed';
import { xml, xmlText } from '../output';
import { EX, type Tool, ToolError } from '../tool';
import { fail } from './context';

const STANDARDS = ['lsb', 'ocf', 'service', 'systemd', 'stonith'];

/** Prints names one a line, or as the `item` elements of `list`. */
function printNames(tool: Tool, names: readonly string[], list: Element, item: string): number {
  for (const name of names) tool.print(`${name}\n`);
  if (tool.release.tools.xmlForAll) tool.elements.push({ ...list, children: names.map((name) => xmlText(item, name)) });
  return EX.ok;
}

/** Standards and providers as the tool lists them. */
export function listStandards(tool: Tool): number {
  const names = ['ocf', ...STANDARDS.filter((each) => each !== 'ocf')];
  return printNames(tool, names, xml('list', { name: 'standards', count: String(names.length) }), 'item');
}

/** What is installed here. Own scripts needn't be asked for their names. */
async function installed(tool: Tool): Promise<AgentSource> {
  const source = await loadAgentSource();
  return source.of(tool.process.world).on({ machine: tool.process.machine, scripts: new Map() });
}

export async function listProviders(tool: Tool): Promise<number> {
  return printNames(tool, (await installed(tool)).providers(), xml('providers', { standard: 'ocf' }), 'provider');
}

export async function listAlternatives(tool: Tool): Promise<number> {
  const agent = tool.args.value('list-ocf-alternatives') ?? '';
  const source = await installed(tool);
  const found = source.providers().filter((provider) => source.types('ocf', provider).includes(agent));
  if (found.length === 0) {
    const absence = absenceOf(tool.process.machine, { standard: 'ocf', type: agent });
    throw new ToolError(absence ?? `No OCF providers found for ${agent}`, EX.noSuch);
  }
  return printNames(tool, found, xml('providers', { for: agent }), 'provider');
}

export async function listAgents(tool: Tool): Promise<number> {
  const [standard = '', provider] = (tool.args.value('list-agents') ?? '').split(':');
  const source = await installed(tool);
  const names =
    standard === 'ocf'
      ? source
          .providers()
          .filter((each) => provider === undefined || each === provider)
          .flatMap((each) => source.listed(each))
      : source.types(standard, null);
  const { noAgents } = tool.release.tools.resource;
  if (names.length === 0 && noAgents) {
    tool.report(noAgents(standard, provider));
    fail('', EX.error);
  }
  if (names.length === 0)
    throw new ToolError(
      `No agents found for standard=${standard}${provider === undefined ? '' : `, provider=${provider}`}`,
      EX.noSuch,
    );
  return printNames(tool, names, xml('agents', { standard, provider }), 'agent');
}

/** Metadata as the agent itself prints it. */
export async function showMetadata(tool: Tool): Promise<number> {
  const name = tool.args.value('show-metadata') ?? '';
  const [standard = '', second = '', third] = name.split(':');
  const ocf = standard === 'ocf';
  if (!STANDARDS.includes(standard) || second === '' || (ocf && (third ?? '') === '')) {
    const message = `'${name}' is not a valid agent specification`;
    if (tool.release.tools.resource.endsWithStatus) fail(message, EX.noSuch);
    throw new ToolError(message, EX.noSuch);
  }
  const [provider, type] = ocf ? [second, third ?? ''] : [null, second];
  const { process } = tool;
  const text =
    provider !== null && isOwnScript(process.machine, provider, type)
      ? await scriptMetadata(process, provider, type)
      : ((standard === 'stonith' ? await deviceMetadata(process, type) : null) ??
        (await known(tool, standard, provider, type)));
  if (text === null) {
    const reason = absenceOf(process.machine, { standard, provider, type }) ?? 'No such device or address';
    return fail(`Metadata query for ${name} failed: ${reason}`, EX.noSuch);
  }
  if (tool.release.tools.xmlForAll) tool.elements.push(xmlText('metadata', text));
  tool.print(text.endsWith('\n') ? text : `${text}\n`);
  return EX.ok;
}

/** A fence agent's own words, as the cluster understands them. */
async function deviceMetadata(process: Process, type: string): Promise<string | null> {
  if (!fenceAgent(process.machine, type)) return null;
  const text = await fenceMetadata(process, type);
  return text === null ? null : formatXml(deviceDescription(parseXml(text)), LIBXML2);
}

async function known(tool: Tool, standard: string, provider: string | null, type: string): Promise<string | null> {
  const { machine } = tool.process;
  if (standard === 'systemd') return unitMetadata(machine, type);
  if (standard === 'service') {
    const script = await known(tool, 'lsb', null, type);
    return script ?? (unitPurpose(machine, type) === undefined ? null : unitMetadata(machine, type));
  }

  const agent = (await installed(tool)).agent(standard, provider, type);
  return agent ? metadataText(agent) : null;
}

/** Whether an agent is there that says what it is. */
export async function isKnownAgent(
  tool: Tool,
  standard: string,
  provider: string | null,
  type: string,
): Promise<boolean> {
  if (standard === 'ocf') return findAgent(tool.process.machine, { class: standard, provider, type }) !== undefined;
  return (await installed(tool)).agent(standard, provider, type) !== undefined;
}
