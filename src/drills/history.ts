import { entryOf } from '../kernel/records';
import type { ActionFile } from '../lab/format/schema';
import { approvedChangesOf } from './approved-changes';
import { BASES, type Base, usesPacemaker } from './bases';
import type { Cause } from './cause';
import { type Drill, incidentOf } from './drill';
import type { Site } from './site';
import { actionsOf, type Step, stepsOf } from './steps';

const SCRIPTS = import.meta.glob<string>('../../content/drills/bases/*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The lines of each script that bases are built from, by its name. */
export type BaseScripts = Readonly<Record<string, readonly string[]>>;

export const BASE_SCRIPTS: BaseScripts = Object.fromEntries(
  Object.entries(SCRIPTS).map(([path, text]) => [path.replace(/^.*\/|\.sh$/g, ''), text.split('\n')]),
);

export const baseScriptOf = ({ base }: Pick<Drill, 'base'>, scripts: BaseScripts): string =>
  BASES[base].scripts.flatMap((name) => entryOf(scripts, name) ?? []).join('\n');

/** The incident begins this far into the ticket's minute, and the student arrives this long after its last step. */
const INTO_MINUTE_S = 2;
const ARRIVAL_S = 240;
const SETTLE_S = 45;

const RECONFIGURES = /pcs (resource|constraint|property|stonith) /;

/** What builds a base and lets its service start. A new file system has no labels, and can get them only once it is mounted. */
export function runningBaseOf({ base }: Pick<Drill, 'base'>, scripts = BASE_SCRIPTS): string {
  const { storage, isGuest }: Base = BASES[base];
  return [
    baseScriptOf({ base }, scripts),
    usesPacemaker(base) ? 'a# crm_resource --wait' : 'a# sleep 10',
    ...(storage === 'local' || isGuest ? [] : ['a# restorecon -R {{directory}}']),
  ].join('\n');
}

/** What builds the healthy cluster: the base, the earlier approved changes, and what the causes build on. */
export function setupOf(drill: Drill, site: Site, baseScripts = BASE_SCRIPTS): Step[] {
  const approved = approvedChangesOf(drill, site).earlier.map(({ script }) => script);
  const scripts = [runningBaseOf(drill, baseScripts), ...approved, ...drill.causes.map(({ setup = '' }) => setup)];
  return scripts.flatMap((script) => stepsOf(script, site));
}

/** One action in the history of a drill, with the cause that it belongs to, if any. */
export interface Happening {
  readonly action: ActionFile;
  readonly cause?: Cause;
}

/** What happens to the healthy cluster: the mistakes, one more approved change, the incident, and the time until somebody looks. */
export function historyOf(drill: Drill, site: Site): Happening[] {
  const of = (script = '', cause?: Cause) => actionsOf(script, site).map((action) => ({ action, cause }));
  // By the clock, because how long the commands take depends on the world's seed.
  const until = (time: number) => of(`host# sleep $((${time} - $(date +%s)))`);
  const incident = incidentOf(drill);
  const [lead, ...companions] = drill.causes;
  const later = of(approvedChangesOf(drill, site).later?.script);
  // If the incident is itself a mistake in the configuration, whoever made it went on with the next change.
  const isMistakeLast = !lead.latent && RECONFIGURES.test(incident?.do ?? '');
  return [
    ...until(site.changedAt),
    // Each change finds the cluster at rest, also after one that has restarted it.
    ...[...companions.toReversed(), lead].flatMap((cause) => [...of(cause.change, cause), ...of(`wait# ${SETTLE_S}`)]),
    ...(isMistakeLast ? [] : later),
    ...until(site.incidentAt + INTO_MINUTE_S),
    ...of(incident?.do, lead),
    ...(isMistakeLast ? later : []),
    ...of(incident && `wait# ${ARRIVAL_S}`),
  ];
}
