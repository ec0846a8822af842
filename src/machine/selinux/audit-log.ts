import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { exists, parentPath, readFileIfThere, writeFile } from '../files';
import { contextOf } from './policy';

export const AUDIT_LOG = '/var/log/audit/audit.log';

/** The audit log is limited to this many records, so that repeated denials do not grow the world without bound. */
const RECORDS_MAX = 200;
/** The base of audit serial numbers. Lower ones would belong to record types that are not simulated. */
const FIRST_SERIAL = 180;

/** An access that the SELinux policy denies. */
export interface Denial {
  readonly pid: number;
  readonly command: string;
  readonly domain: string;
  readonly permission: string;
  /** The audit record fields that identify the accessed object, such as `path="/srv/a"`. */
  readonly object: string;
  readonly type: string;
  readonly objectClass: string;
  /** Whether the denial was only logged and not enforced. */
  readonly isPermissive: boolean;
}

export const auditRecords = (machine: Machine): string[] => readFileIfThere(machine, AUDIT_LOG)?.match(/.+/g) ?? [];

export function logDenial(world: World, machine: Machine, denial: Denial): void {
  const { pid, command, domain, permission, object, type, objectClass, isPermissive } = denial;
  const text = `avc:  denied  { ${permission} } for  pid=${pid} comm="${command}" ${object} scontext=system_u:system_r:${domain}:s0 tcontext=${contextOf(type)} tclass=${objectClass} permissive=${Number(isPermissive)}`;
  const records = auditRecords(machine);
  // In permissive mode the kernel reports an access only the first time.
  if (!exists(machine, parentPath(AUDIT_LOG)) || (isPermissive && records.some((line) => line.endsWith(text)))) return;
  const time = world.epoch + world.now;
  const serial = Number(/:(\d+)\)/.exec(records.at(-1) ?? '')?.[1] ?? FIRST_SERIAL) + 1;
  const record = `type=AVC msg=audit(${(time / 1000).toFixed(3)}:${serial}): ${text}`;
  writeFile(machine, AUDIT_LOG, `${[...records, record].slice(-RECORDS_MAX).join('\n')}\n`, { time, mode: 0o600 });
}
