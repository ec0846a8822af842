import type { Mount } from '../../../storage/mounts';
import type { ParsedArgs } from '../../kit/options';

export const ofType =
  (options: ParsedArgs) =>
  ({ type }: Mount) =>
    options.values('type').every((list) => list.split(',').includes(type));
