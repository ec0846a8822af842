// Turns an agent's states into the commands that a real node and the simulator both run.
import type { Agent, Parameters, State } from './states';

/** Actions that run one after the other, once a state has been brought about. */
export interface Trial {
  readonly arrange: string;
  readonly cells: readonly { readonly action: string; readonly command: string }[];
}

const DEFAULT_TIMEOUT_SECONDS = 12;
/** User-mode Linux is slow. */
const KERNEL_LIMIT_SECONDS = 200;
const OUTPUT = '/run/agent.out';

const COROSYNC_CONF = [
  ...['totem {', 'version: 2', 'cluster_name: table', 'token: 20000', '}'],
  ...['quorum {', 'provider: corosync_votequorum', '}'],
  ...['nodelist {', 'node {', 'name: node1.example.com', 'ring0_addr: 192.168.90.110', 'nodeid: 1', '}', '}'],
];

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

const START_CLUSTER = [
  `printf '%s\\n' ${COROSYNC_CONF.map(quote).join(' ')} > /etc/corosync/corosync.conf`,
  'systemctl start pacemaker',
  "until crm_mon -1 2>&1 | grep -q 'Current DC: node1'; do sleep 3; done",
];

const sequence = (commands: readonly (string | undefined | false)[]) => commands.filter(Boolean).join('\n') || 'true';

export const setupOf = (agent: Agent): string => sequence([...(agent.cluster ? START_CLUSTER : []), agent.setup]);

export const resetOf = (agent: Agent, state: State): string => sequence([state.undo, agent.reset]);

/** The output goes to a file, because a daemon that the agent starts would keep a pipe open. */
function agentCommand(agent: Agent, action: string, parameters: Parameters): string {
  const [provider, type] = agent.name.split(':');
  const seconds = agent.timeout ?? DEFAULT_TIMEOUT_SECONDS;
  const limit = agent.kernel && !agent.retries ? KERNEL_LIMIT_SECONDS : seconds;
  const operation = action === 'probe' ? 'monitor' : action;
  const meta = {
    CRM_meta_name: operation,
    CRM_meta_interval: action === 'monitor' ? 10_000 : 0,
    CRM_meta_timeout: seconds * 1000,
  };
  const keys = Object.entries({ ...meta, ...agent.parameters, ...parameters }).flatMap(([name, value]) =>
    value === null ? [] : `${name === 'OCF_CHECK_LEVEL' ? '' : 'OCF_RESKEY_'}${name}=${quote(String(value))}`,
  );
  return [
    'OCF_ROOT=/usr/lib/ocf OCF_RA_VERSION_MAJOR=1 OCF_RA_VERSION_MINOR=1',
    `OCF_RESOURCE_INSTANCE=r OCF_RESOURCE_PROVIDER=${provider} OCF_RESOURCE_TYPE=${type}`,
    ...keys,
    `timeout -k 2 ${limit} /usr/lib/ocf/resource.d/${provider}/${type} ${operation} < /dev/null > ${OUTPUT} 2>&1`,
  ].join(' ');
}

const observe = (agent: Agent) => `{ ${agent.left?.trim() ?? 'true'}; } 2> /dev/null`;

/** Exits as the agent does, with the agent's output on stderr and what it left behind on stdout. */
function cellCommand(agent: Agent, { parameters, changed, hide = [] }: State, action: string): string {
  return sequence([
    ...hide.map((path) => `mv ${path} ${path}.hidden 2> /dev/null`),
    agentCommand(agent, action, { ...parameters, ...changed }),
    'status=$?',
    ...hide.map((path) => `mv ${path}.hidden ${path} 2> /dev/null`),
    `cat ${OUTPUT} >&2`,
    observe(agent),
    'exit $status',
  ]);
}

/** `validate-all`, a probe and `monitor` change nothing, so they share a trial with `start`. Other actions get a fresh state. */
export function trialsOf(usual: Agent, state: State): Trial[] {
  const agent = { ...usual, timeout: state.timeout ?? usual.timeout, left: state.left ?? usual.left };
  const start = state.started && agentCommand(agent, 'start', state.parameters ?? {});
  const arrange = sequence([start, state.run && `{ ${state.run.trim()}\n} < /dev/null > /dev/null`, observe(agent)]);
  const groups = [
    ['validate-all', 'probe', 'monitor', 'start'],
    ['stop'],
    ...(agent.promotable ? [['promote'], ['demote']] : []),
  ];
  return groups.map((actions) => ({
    arrange,
    cells: actions.map((action) => ({ action, command: cellCommand(agent, state, action) })),
  }));
}
