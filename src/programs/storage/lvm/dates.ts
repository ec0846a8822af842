import { machineZone } from '../../../machine/localtime';
import { strftime } from '../../../machine/strftime';
import type { Session } from './session';

/** Unix seconds in the machine's zone; as ctime has them where no format is given. */
export function dateText({ machine }: Session, seconds: number, format = '%a %b %e %T %Y'): string {
  return strftime(format, seconds * 1000, machineZone(machine));
}
