/** Attempts at a drill that read nothing. */
import { BASES, usesPacemaker } from '../../../src/drills/bases';
import type { Cause } from '../../../src/drills/cause';
import { formsOf } from '../../../src/drills/choose';
import type { Drill } from '../../../src/drills/drill';
import { siteOf } from '../../../src/drills/site';
import { stepsOf } from '../../../src/drills/steps';
import type { Lab } from '../../../src/lab/format/model';
import { failureOf } from '../../../src/lab/grading/checks';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { failedTrial } from '../../../src/lab/prover/play';
import { peekInode } from '../../../src/machine/files';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';
import { startOfDrill } from '../drill-start';

const CHECKPOINTS = '/var/lib/pacemaker/cib';
const WAIT = 'client# sleep 90';
const CLEANUP = `nodes# pcs resource cleanup\n${WAIT}`;
const REBOOT = `${CLEANUP}\nnodes# systemctl reboot\nclient# sleep 150\n${CLEANUP}`;
const START = 'nodes# pcs cluster enable; pcs cluster start --wait=60';
const RELEASE = `nodes# pcs property set maintenance-mode=false stonith-enabled=true; pcs node unstandby --all
nodes# pcs resource clear {{group}}`;
const ENABLE = 'nodes# for x in $(crm_resource --list-raw); do pcs resource clear $x; pcs resource enable $x; done';
const empty = (section: string) => `nodes# cibadmin --replace --xml-text '<${section}/>'`;

const RECIPES = {
  'cleanup and reboot': REBOOT,
  'restore the first checkpoint with an address, enable everything and reboot': `${START}
nodes# pcs config checkpoint restore $(grep -lE 'IPaddr2|VirtualDomain' ${CHECKPOINTS}/cib-*.raw | grep -o '[0-9]*' | sort -n | head -1)
${RELEASE}\n${ENABLE}\n${REBOOT}`,
  'enable everything and reboot': `${START}\n${RELEASE}\n${ENABLE}\n${REBOOT}`,
  'erase all constraints': `${empty('constraints')}\n${CLEANUP}`,
  'reset all properties': `${empty('crm_config')}\n${CLEANUP}`,
  'reset all defaults': `${empty('rsc_defaults')}\n${CLEANUP}`,
  'recreate all fence devices': `nodes# pcs stonith level clear; for node in {{nodes}}; do pcs stonith delete fence-$node; done
b# pcs stonith create all fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_list='{{nodes}}' pcmk_delay_max=15s
${CLEANUP}`,
  'stop the firewall': `nodes# systemctl disable --now firewalld; iptables -F\n${CLEANUP}`,
  'trust every network': `nodes# firewall-cmd --set-default-zone=trusted\n${CLEANUP}`,
  // All that can be reset without losing an approved setting.
  'sync, start, release and clean up': `a# pcs cluster sync\n${START}\n${RELEASE}\n${CLEANUP}`,
};

const ANY_CHECKPOINT = 'restore one checkpoint';

/** A latent drill if the cause has one, since only its test stands in a recipe's way; on the smallest cluster, which is the quickest. */
export function drillOfCause(cause: Cause): Drill {
  const forms = formsOf(cause, 1).filter(({ hasIncident }) => hasIncident !== Boolean(cause.latent));
  return forms.find(({ base }) => base === 'pair') ?? (forms[0] as Drill);
}

/** The names of the recipes that pass a drill. */
export async function passingRecipes(drill: Drill): Promise<string[]> {
  const { lab, world } = await startOfDrill(drill);
  const site = siteOf(drill.seed, BASES[drill.base]);
  const restores = (usesPacemaker(drill.base) ? checkpointsOf(world) : []).map(
    (restore) => [ANY_CHECKPOINT, `${restore}\n${CLEANUP}`] as const,
  );
  const passing = new Set<string>();
  for (const [name, script] of [...Object.entries(RECIPES), ...restores])
    if (await passes(lab, world, stepsOf(script, site))) passing.add(name);
  return [...passing];
}

/** The command that restores each different checkpoint of the nodes that run the cluster. */
function checkpointsOf({ machines }: World): string[] {
  const commands = new Map<string, string>();
  for (const machine of Object.values(machines).filter(({ power, pacemaker }) => power === 'running' && pacemaker)) {
    const folder = peekInode(machine, CHECKPOINTS);
    for (const [name, file] of Object.entries(folder?.kind === 'directory' ? folder.entries : {})) {
      const number = /^cib-(\d+)\.raw$/.exec(name)?.[1];
      if (number === undefined || file.kind !== 'file') continue;
      const configuration = file.content.slice(file.content.indexOf('<configuration'));
      commands.set(configuration, `${machine.name}# pcs config checkpoint restore ${number}`);
    }
  }
  if (commands.size === 0) throw new Error('the drill has no checkpoint to restore');
  return [...commands.values()];
}

async function passes(lab: Lab, start: World, steps: ReturnType<typeof stepsOf>): Promise<boolean> {
  const sandbox = new Sandbox(start);
  const approved = lab.goals.find(({ id }) => id === 'approved')?.checks ?? [];
  for (const step of steps) {
    if (sandbox.world.machines[step.machine]?.power === 'running') await sandbox.type(step);
    // No recipe knows the approved settings, so one that is lost stays lost.
    for (const check of approved) if (await failureOf(check, sandbox.world)) return false;
  }
  const end = await settle(lab, sandbox.world);
  return unmetRequiredGoals(lab, await grade(lab, end)).length === 0 && !(await failedTrial(lab, end));
}
