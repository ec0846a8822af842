import type { ClassRequests } from '../../../engine/class/requests';
import { engine } from '../../shared/state/engine';

/** Asks the engine about results and lectures. */
export function askClass<Name extends keyof ClassRequests>(name: Name, ...params: Parameters<ClassRequests[Name]>) {
  return engine().ask('class', [name, ...params]) as ReturnType<ClassRequests[Name]>;
}
