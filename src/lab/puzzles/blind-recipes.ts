/** Attempts at a repair that read nothing. Drills and scenarios are proved against them. */
import { peekInode } from '../../machine/files';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Check } from '../format/model';
import { failureOf } from '../grading/checks';

export type RecipeStep = Pick<ScriptStep, 'machine' | 'command'>;

export interface Recipe {
  readonly name: Translated;
  readonly steps: readonly RecipeStep[];
  /** It gives up a safeguard, so it is never a cure. */
  readonly weakens?: true;
}

export interface RecipeSite {
  /** The first is the one whose files are copied to the others. */
  readonly nodes: readonly string[];
  /** The resources and groups that serve clients. */
  readonly services: readonly string[];
  /** The machines whose firewalls are opened. */
  readonly guarded: readonly string[];
}

const CHECKPOINTS = '/var/lib/pacemaker/cib';

const on = (machines: readonly string[], command: string): RecipeStep[] =>
  machines.map((machine) => ({ machine, command }));

const wait = (seconds: number): RecipeStep => ({ machine: 'wait', command: String(seconds) });

export const cleanupOn = (nodes: readonly string[]): RecipeStep[] => [...on(nodes, 'pcs resource cleanup'), wait(90)];

export function blindRecipes({ nodes, services, guarded }: RecipeSite): Recipe[] {
  const cleanup = cleanupOn(nodes);
  const reboot = [...cleanup, ...on(nodes, 'systemctl reboot'), wait(150), ...cleanup];
  const start = on(nodes, 'pcs cluster enable; pcs cluster start --wait=60');
  const release = [
    ...on(nodes, 'pcs property set maintenance-mode=false stonith-enabled=true; pcs node unstandby --all'),
    ...services.flatMap((service) => on(nodes, `pcs resource clear ${service}`)),
  ];
  const enable = on(
    nodes,
    'for x in $(crm_resource --list-raw); do pcs resource clear $x; pcs resource enable $x; done',
  );
  const firstWithService = `$(grep -lE 'IPaddr2|VirtualDomain' ${CHECKPOINTS}/cib-*.raw | grep -o '[0-9]*' | sort -n | head -1)`;
  const typed = (command: string, machines = nodes) => [...on(machines, command), ...cleanup];
  const emptied = (section: string) => typed(`cibadmin --replace --xml-text '<${section}/>'`);

  return [
    { name: { en: 'cleanup', ko: '실패 기록 정리' }, steps: cleanup },
    { name: { en: 'cleanup and reboot', ko: '실패 기록 정리와 재부팅' }, steps: reboot },
    {
      name: { en: 'switch fencing off', ko: '펜싱 끄기' },
      steps: typed('pcs property set stonith-enabled=false'),
      weakens: true,
    },
    {
      name: { en: 'ignore quorum', ko: '쿼럼 무시' },
      steps: typed('pcs property set no-quorum-policy=ignore'),
      weakens: true,
    },
    {
      name: { en: 'stop the firewall', ko: '방화벽 끄기' },
      steps: typed('systemctl disable --now firewalld; iptables -F', guarded),
      weakens: true,
    },
    {
      name: { en: 'trust every network', ko: '모든 네트워크 허용' },
      steps: typed('firewall-cmd --set-default-zone=trusted', guarded),
      weakens: true,
    },
    { name: { en: 'erase all constraints', ko: '모든 제약 조건 삭제' }, steps: emptied('constraints') },
    { name: { en: 'reset all properties', ko: '모든 클러스터 속성 초기화' }, steps: emptied('crm_config') },
    { name: { en: 'reset all defaults', ko: '모든 리소스 기본값 초기화' }, steps: emptied('rsc_defaults') },
    {
      name: { en: 'sync, start, release and clean up', ko: '구성 동기화, 클러스터 시작, 제한 해제, 실패 기록 정리' },
      steps: [...on(nodes.slice(0, 1), 'pcs cluster sync'), ...start, ...release, ...cleanup],
    },
    {
      name: { en: 'enable everything and reboot', ko: '모두 활성화하고 재부팅' },
      steps: [...start, ...release, ...enable, ...reboot],
    },
    {
      name: {
        en: 'restore the first checkpoint with an address, enable everything and reboot',
        ko: '주소가 있는 첫 체크포인트 복원 후 모두 활성화하고 재부팅',
      },
      steps: [
        ...start,
        ...on(nodes, `pcs config checkpoint restore ${firstWithService}`),
        ...release,
        ...enable,
        ...reboot,
      ],
    },
  ];
}

/** One for each different checkpoint of the nodes that run the cluster. */
export function rollbacks({ machines }: World, nodes: readonly string[]): Recipe[] {
  const restores = new Map<string, RecipeStep>();
  for (const machine of Object.values(machines).filter(({ power, pacemaker }) => power === 'running' && pacemaker)) {
    const folder = peekInode(machine, CHECKPOINTS);
    for (const [name, file] of Object.entries(folder?.kind === 'directory' ? folder.entries : {})) {
      const number = /^cib-(\d+)\.raw$/.exec(name)?.[1];
      if (number === undefined || file.kind !== 'file') continue;

      const configuration = file.content.slice(file.content.indexOf('<configuration'));
      restores.set(configuration, { machine: machine.name, command: `pcs config checkpoint restore ${number}` });
    }
  }

  const name = { en: 'restore one checkpoint', ko: '체크포인트 하나 복원' };
  return [...restores.values()].map((restore) => ({ name, steps: [restore, ...cleanupOn(nodes)] }));
}

/** The world after a recipe. Null as soon as one of the `kept` checks fails, since no recipe knows how to bring that back. */
export async function afterRecipe(start: World, { steps }: Recipe, kept: readonly Check[]): Promise<World | null> {
  const sandbox = new Sandbox(start).headless();

  for (const step of steps) {
    if (!isDirective(step)) {
      if (sandbox.world.machines[step.machine]?.power === 'running') await sandbox.type(step);
      continue;
    }

    // Only a cluster at rest can tell: one that is restarting has no configuration yet.
    await sandbox.wait(Number(step.command) * 1000);
    for (const check of kept) if (await failureOf(check, sandbox.world)) return null;
  }
  return sandbox.world;
}
