import { namesIn } from '../../../kernel/support';
import { unknownKeyWarning } from '../../../machine/systemd/directives';

/** Properties of units and of the manager that are named after no setting. */
const STATE_PROPERTIES = `AssertResult BoundBy ConflictedBy ConsistsOf CPUUsageNSec Environment EnvironmentFiles Features
  Following FreezerState GID InvocationID Job LastTriggerUSec MemoryAvailable NextElapseUSecRealtime NFailedJobs
  NFailedUnits NInstalledJobs NJobs NNames Options Perpetual RebootWatchdogUSec ReloadResult RequisiteOf
  RuntimeWatchdogUSec StatusErrno StatusText Tainted TimersCalendar TimersMonotonic Transient TriggeredBy Triggers UID
  UnitPath Virtualization What Where`;

/** Whether systemd has a property of this name. `systemctl show` passes over other names in silence. */
export function isRealProperty(name: string): boolean {
  if (namesIn(STATE_PROPERTIES).includes(name) || /^Can[A-Z]|(Timestamp|Monotonic|Current)$/.test(name)) return true;
  const setting = name.replace(/^Default|Soft$/g, '').replace('USec', 'Sec');
  return ['Unit', 'Service', 'Timer', 'Path'].some((section) =>
    [name, setting].some((each) => unknownKeyWarning(section, each) === null),
  );
}
