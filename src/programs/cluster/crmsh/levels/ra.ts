import { absenceOf } from '../../../../agents/absence';
import { type DescribedAgent, readMetadata } from '../../../../agents/describe';
import { fenceTypes, initScripts, ocfProviders, ocfTypes, unitTypes } from '../../../../agents/installed';
import { notSimulated } from '../../../../kernel/support';
import type { Machine } from '../../../../world/machine';
import { refuse } from '../../../kit/errors';
import { printColumns } from '../columns';
import { providerOf } from '../configure/configuration';
import type { Completion, Level } from '../level';
import type { Session } from '../session';
import { agentInfo } from './agent-info';

const CLASSES = ['lsb', 'ocf', 'service', 'stonith', 'systemd'];
const DAEMONS = /^(pengine|crmd|cib|stonithd|cluster|pacemaker-\w+)$/;

type AgentId = Pick<DescribedAgent, 'standard' | 'provider' | 'type'>;

const fullName = ({ standard, provider, type }: AgentId) => [standard, provider, type].filter(Boolean).join(':');

function providersOf(machine: Machine, type: string): string[] {
  return ocfProviders(machine)
    .filter((provider) => ocfTypes(machine, provider).includes(type))
    .sort();
}

function typesOf(machine: Machine, standard: string, provider?: string): string[] {
  if (standard === 'ocf')
    return (provider ? [provider] : ocfProviders(machine)).flatMap((each) => ocfTypes(machine, each));
  if (standard === 'stonith') return fenceTypes(machine);

  return [...(standard === 'systemd' ? [] : initScripts(machine)), ...(standard === 'lsb' ? [] : unitTypes(machine))];
}

function agentNames({ machine }: Completion): string[] {
  const ocf = ocfProviders(machine).flatMap((each) => ocfTypes(machine, each).map((type) => `ocf:${each}:${type}`));
  return [...ocf, ...fenceTypes(machine).map((type) => `stonith:${type}`)];
}

/** Completes `[class:[provider:]]type`. Among several providers, heartbeat is the default. */
function agentId(machine: Machine, name: string): AgentId {
  const parts = name.split(':');
  const type = parts.pop() ?? '';
  const [standard = 'ocf', named] = parts;
  if (standard !== 'ocf') return { standard, provider: null, type };

  return { standard, provider: named ?? providerOf(machine, type), type };
}

export async function describeAgent(session: Session, name: string): Promise<DescribedAgent> {
  const id = agentId(session.process.machine, name);
  const { stdout } = await session.process.capture(['crm_resource', '--show-metadata', fullName(id)]);
  const agent = readMetadata(id, stdout);
  if (!('reason' in agent)) return agent;

  const reason = absenceOf(session.process.machine, id) ?? 'got no meta-data, does this RA exist?';
  await session.error(`${fullName(id)}: ${reason}`);
  refuse();
}

/** The command that calls an OCF agent directly. `parameters` are `name=value`. */
export function agentCall(agent: AgentId, action: string, parameters: readonly string[], instance?: string): string[] {
  if (agent.standard !== 'ocf') refuse(notSimulated(`calling an agent of the class ${agent.standard}`));

  return [
    'env',
    'OCF_ROOT=/usr/lib/ocf',
    ...(instance === undefined ? [] : [`OCF_RESOURCE_INSTANCE=${instance}`]),
    ...parameters.map((pair) => `OCF_RESKEY_${pair.includes('=') ? pair : `${pair}=`}`),
    `/usr/lib/ocf/resource.d/${agent.provider}/${agent.type}`,
    action,
  ];
}

export const ra: Level = {
  summary: 'Look up resource agents and fence agents.',
  commands: {
    classes: {
      usage: '',
      summary: 'Show the classes of agents, and the providers of OCF agents.',
      parameters: '',
      run(session) {
        const providers = ocfProviders(session.process.machine).sort().join(' ');
        return session.print(CLASSES.map((name) => (name === 'ocf' ? `ocf / ${providers}` : name)).join('\n'));
      },
    },
    list: {
      usage: '<class> [<provider>]',
      summary: 'Show the installed agents of a class.',
      parameters: 'class_ [provider_]',
      complete: ({ machine, args }) => (args.length === 0 ? CLASSES : ocfProviders(machine)),
      run(session, [standard = '', provider]) {
        const { machine } = session.process;
        if (!CLASSES.includes(standard)) refuse(`class ${standard} does not exist`);
        if (provider && !(standard === 'ocf' && ocfProviders(machine).includes(provider)))
          refuse(`there is no provider ${provider} for class ${standard}`);

        return printColumns(session, [...new Set(typesOf(machine, standard, provider))].sort());
      },
    },
    providers: {
      usage: '<type> [<class>]',
      summary: 'Show who provides an agent of this name.',
      parameters: 'ra_type [ra_class]',
      async run(session, [type = '', standard = 'ocf']) {
        if (standard !== 'ocf') await session.error(`no providers for class ${standard}`);
        await session.print(standard === 'ocf' ? providersOf(session.process.machine, type).join(' ') : '');
      },
    },
    info: {
      usage: '[<class>:[<provider>:]]<type>',
      summary: "Show an agent's parameters and advised timeouts.",
      aliases: ['meta'],
      complete: agentNames,
      async run(session, [type, ...qualifiers]) {
        if (type === undefined) refuse('Expected [<class>:[<provider>:]]<type>');
        if (DAEMONS.test(type)) refuse(notSimulated(`the description of ${type}`, 'man pacemaker'));

        const agent = await describeAgent(session, [...qualifiers, type].join(':'));
        await session.print(agentInfo(fullName(agent), agent));
      },
    },
    validate: {
      usage: '<agent> [<name>=<value> ...]',
      summary: 'Let an agent check a set of parameters.',
      parameters: 'agentname [params ...]',
      complete: agentNames,
      async run(session, [name = '', ...parameters]) {
        const agent = await describeAgent(session, name);
        const { status, stdout, stderr } = await session.process.capture(agentCall(agent, 'validate-all', parameters));

        for (const line of `${stdout}${stderr}`.split('\n').filter(Boolean)) await session.info(line);
        return status === 0;
      },
    },
  },
};
