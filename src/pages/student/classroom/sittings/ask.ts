import type { SittingRequests } from '../../../../engine/sittings/requests';
import { engine } from '../../../shared/state/engine';

export function askSitting<Name extends keyof SittingRequests>(
  name: Name,
  ...params: Parameters<SittingRequests[Name]>
) {
  return engine().ask('sitting', [name, ...params]) as ReturnType<SittingRequests[Name]>;
}
