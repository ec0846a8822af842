import { localTime, machineZone } from '../../../machine/localtime';
import { formatTime } from '../../../shell/bash/strftime';
import type { Session } from './session';

/** Unix seconds in the machine's zone; as ctime has them where no format is given. */
export function dateText({ machine }: Session, seconds: number, format = '%a %b %e %T %Y'): string {
  const offset = localTime(seconds * 1000, machineZone(machine)).offsetMinutes * 60_000;
  const zone = (offset < 0 ? '-' : '+') + formatTime('%H%M', Math.abs(offset));
  return formatTime(format.replace('%z', zone), seconds * 1000 + offset);
}
