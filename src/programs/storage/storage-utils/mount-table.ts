import type { Mount } from '../../../storage/mounts';
import type { Given } from '../../kit/options';

export const ofType =
  (options: Given) =>
  ({ type }: Mount) =>
    options.values('type').every((list) => list.split(',').includes(type));
