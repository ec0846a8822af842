// Turns the cases of test/recordings/fencing/requests.json into a scenario, and reads what it saved.
import type { FencingAction } from '../../src/world/fencing';

interface Device {
  readonly id: string;
  readonly on: readonly string[];
  readonly type?: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly monitoredOn?: string;
}

export interface RequestCase {
  readonly devices: readonly Device[];
  readonly levels?: readonly string[];
  readonly action?: FencingAction;
  readonly target?: string;
  readonly timeout?: number;
  readonly delay?: number;
  seen?: { calls: string[]; journal: string[] };
}

const NODES = ['node1', 'node2', 'node3'];
const REQUESTS = { reboot: '--reboot', off: '--fence', on: '--unfence' };
const INSTALL_AGENT = 'cd /usr/sbin; tee fence_test > fence_disk; chmod +x fence_test fence_disk';
const NEW_LOG_LINES = 'journalctl --sync; journalctl -t pacemaker-fenced -o cat --cursor-file=/run/cursor';

const nodeName = (short: string) => short.replace(/^n/, 'node');
const quote = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

/** The steps that register a case's devices and levels on a node, and those that remove them. */
function registrations({ devices, levels = [] }: RequestCase, node: string, target: string) {
  const admin = `~${node}$ stonith_admin`;
  const add: string[] = [];
  const remove: string[] = [];
  for (const { id, on, type = 'fence_test', parameters, monitoredOn = '' } of devices) {
    if (!on.map(nodeName).includes(node)) continue;
    const options = Object.entries({ id, pcmk_host_list: target, ...parameters });
    add.push(`${admin} -R ${id} -a ${type} ${options.map(([name, value]) => `-o ${name}=${quote(value)}`).join(' ')}`);
    if (nodeName(monitoredOn) === node) add.push(`${admin} -Q ${id}`);
    remove.push(`${admin} -D ${id}`);
  }

  for (const [at, ids] of levels.entries()) {
    add.push(`${admin} -r ${target} -i ${at + 1} -v ${ids.replaceAll(',', ' -v ')}`);
    remove.push(`${admin} -d ${target} -i ${at + 1}`);
  }
  return { add, remove };
}

function stepsOf(request: RequestCase, index: number): string[] {
  const { action = 'reboot', timeout = 20, delay = 0 } = request;
  // A target outside the cluster lets a fencing succeed without costing a node.
  const target = request.target ? `${nodeName(request.target)}.example.com` : 'n9';
  const setups = NODES.map((node) => registrations(request, node, target));
  return [
    ...setups.flatMap(({ add }) => add),
    ...NODES.map((node) => `~${node}$ : > /run/fence-calls`),
    `~node1$ ${NEW_LOG_LINES}`,
    `node1$ stonith_admin ${REQUESTS[action]} ${target} -t ${timeout} --delay ${delay}`,
    `!save ${index}-journal node1 ${NEW_LOG_LINES}`,
    ...NODES.map((node) => `!save ${index}-${node} ${node} cat /run/fence-calls`),
    ...(request.target ? [] : setups.flatMap(({ remove }) => remove)),
  ];
}

/** The text of a scenario that plays the cases with this fence agent. */
export function scenarioOf(cases: readonly RequestCase[], agent: string): string {
  const newCluster = [
    `!up ${NODES.join(',')}`,
    `!cluster requests ${NODES.join(',')}`,
    ...NODES.map((node) => `~${node}<${JSON.stringify(agent)}$ ${INSTALL_AGENT}`),
  ];
  // A member that hears of its own fencing stops Pacemaker, so the next case needs a new cluster.
  return cases
    .flatMap((each, index) => [...(index === 0 || cases[index - 1]?.target ? newCluster : []), ...stepsOf(each, index)])
    .join('\n');
}

export function observationOf(index: number, files: ReadonlyMap<string, Buffer>): RequestCase['seen'] {
  // Empty output is not saved.
  const linesOf = (name: string): string[] =>
    String(files.get(`files/${index}-${name}`) ?? '').match(/\S(.*\S)?/g) ?? [];

  const callsByTime = NODES.flatMap(linesOf).sort();
  return {
    calls: callsByTime.map((call) => call.replace(/^\d+ /, '')),
    journal: linesOf('journal').map((line) =>
      line.replace(/node(\d)\.example\.com/g, 'n$1').replace(/stonith_admin\.\d+/g, 'admin'),
    ),
  };
}
